"""What a planner is told about a count: the disclosed findings, and an LLM's changes and additions."""
