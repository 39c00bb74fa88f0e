"""Language jobs, and the LLM behind them.

A `job` gets checked `answers` through these layers: `cached`, `metered` (budgets), `model` (the smaller model),
`endpoint`, `queued` (turns and retries) and `provider`, which alone imports Pydantic AI, at the first request.
"""
