"""Have an LLM find the entries that repeat or end each other. Start at `consolidator`."""
