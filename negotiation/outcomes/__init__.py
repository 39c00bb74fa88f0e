"""Interpret a tally: how firm the result is, what to ask, what would help and what changed."""
