"""Whether a debate reaches its proposal: in a large team, and with an LLM that often gives unusable answers."""
