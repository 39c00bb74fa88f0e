"""Extraction, with an LLM and without."""
