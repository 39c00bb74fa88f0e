"""Language jobs, and the LLM behind them.

A `job` gets checked `answers` through these layers: `cached`, `metered` (budgets), `model` (which one is asked),
`endpoint`, `queued` (turns and retries) and `provider`, which alone imports Pydantic AI, at the first request.
"""
