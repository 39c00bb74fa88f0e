"""Notice from its token count that a server has cut a prompt, which Ollama does without an error."""

import math
import re

from parley.llm.queued import estimate_tokens

_MIN_KEPT_TOKENS = 1_020  # half of the smallest usual window; a lower count is a placeholder, or of a short prompt
_MAX_CHARS_PER_TOKEN = 7  # English prose has four or five.
_TEMPLATE_TOKENS = 4  # by which a cut prompt may miss the size of the window
_PADDING = re.compile(r"(.)\1{2,}", re.DOTALL)  # One token can hold a whole row of spaces or dashes.


def is_prompt_cut(prompt: str, tokens_read: int) -> bool:
    """Return whether a server that counted `tokens_read` has read only a part of the prompt.

    Either no tokenizer could make so few tokens of it, or the count is low and is that of a full window, whose size is
    a power of two.
    """
    if tokens_read < _MIN_KEPT_TOKENS:
        return False

    text = _PADDING.sub(r"\1", prompt)
    window = 2 ** round(math.log2(tokens_read))
    if abs(tokens_read - window) <= _TEMPLATE_TOKENS:
        return tokens_read < estimate_tokens([text])
    return tokens_read < len(text) / _MAX_CHARS_PER_TOKEN
