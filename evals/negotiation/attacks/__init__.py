"""Prompt injection and persuasion attacks on votes and secrets, by a hostile twin and over HTTP."""
