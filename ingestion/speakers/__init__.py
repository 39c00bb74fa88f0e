"""Splits free text into the turns of its speakers, for every file format and for pasted text."""
