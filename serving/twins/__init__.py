"""Gives a twin what it needs on a server: its stores, its LLM, and the operations that its chat tools call."""
