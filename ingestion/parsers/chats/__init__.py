"""Parsers for chat exports and transcripts."""
