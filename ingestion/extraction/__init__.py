"""Extraction of typed statements from text, with an LLM."""
