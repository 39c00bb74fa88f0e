"""Reads the texts that an import or a chat has queued into entries."""
