"""Separate a reasoning model's answer from the reasoning that some servers put in front of it."""

_TAGS = {
    **{f"<{name}>": f"</{name}>" for name in ("think", "thinking", "thought", "reasoning", "seed:think")},
    "[THINK]": "[/THINK]",  # Mistral
    "\u25c1think\u25b7": "\u25c1/think\u25b7",  # Kimi
    "<|START_THINKING|>": "<|END_THINKING|>",  # Cohere
    "<|channel>thought": "<channel|>",  # Gemma
    "<|channel|>analysis": "<|channel|>final<|message|>",  # gpt-oss
}
_UNOPENED_END = "</think>"


def strip_reasoning(text: str, *, partial: bool = False) -> str:
    """Return the text after the leading reasoning blocks, or "" if one is not closed.

    Args:
        text: The model's output.
        partial: More output may follow, so text that could become an opening tag is held back.
    """
    text = text.lstrip()
    if has_unopened_reasoning(text):
        text = text.partition(_UNOPENED_END)[2].lstrip()
    while opening := next(filter(text.startswith, _TAGS), None):
        text = text.partition(_TAGS[opening])[2].lstrip()
    return "" if partial and any(opening.startswith(text) for opening in _TAGS) else text


def has_unopened_reasoning(text: str) -> bool:
    """Return whether reasoning lacks its opening tag, which some chat templates put in the prompt."""
    return _UNOPENED_END in text and not text.lstrip().startswith((*_TAGS, "{", "```"))
