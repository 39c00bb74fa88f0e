"""The characters that steer a terminal, or reorder the text around them."""

import re

CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")
"""Not tab and newline, nor the joiners and direction marks that Persian, Hebrew and emoji need."""


def strip_control_characters(text: str) -> str:
    """Remove control characters and bidi overrides, so that nobody's text can move the cursor or disguise words."""
    return CONTROL.sub("", text)
