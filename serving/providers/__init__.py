"""The outside services that get people's text: which LLM is in use, and telling everybody when that changes."""
