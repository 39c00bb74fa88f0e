"""Studies of negotiations among the twins of the library, with an LLM."""
