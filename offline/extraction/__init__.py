"""Extraction without an LLM, from plain first-person statements, forms and short replies."""
