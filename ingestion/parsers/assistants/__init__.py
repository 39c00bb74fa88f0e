"""Exported conversations with AI assistants."""
