"""Separate a reasoning model's answer from the reasoning that some servers put in front of it."""

_TAGS = {"<think>": "</think>", "<thinking>": "</thinking>", "<thought>": "</thought>", "[THINK]": "[/THINK]"}
_UNOPENED_END = "</think>"


def strip_reasoning(text: str, *, partial: bool = False) -> str:
    """Return the text after a leading reasoning block, or "" if that block is not closed.

    Args:
        text: The model's output.
        partial: More output may follow, so text that could become an opening tag is held back.
    """
    text = text.lstrip()
    for opening, closing in _TAGS.items():
        if text.startswith(opening) or (partial and opening.startswith(text)):
            return text.partition(closing)[2].lstrip()
    return text.partition(_UNOPENED_END)[2].lstrip() if has_unopened_reasoning(text) else text


def has_unopened_reasoning(text: str) -> bool:
    """Return whether reasoning lacks its opening tag, which some chat templates put in the prompt."""
    return _UNOPENED_END in text and not text.lstrip().startswith((*_TAGS, "{", "```"))
