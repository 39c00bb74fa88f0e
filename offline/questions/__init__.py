"""Parse plain English questions and listed options without an LLM."""
