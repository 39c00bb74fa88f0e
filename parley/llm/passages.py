"""Find and replace the pieces of people's text in a prompt, whichever job wrote it.

A passage is a string in a line of JSON, or the words between the tags of any other line.
"""

import json
import re
from collections.abc import Sequence

from parley.llm.masking import is_json
from parley.llm.prompts import SET_ASIDE
from parley.text.sentences import split_sentences

_JSON_STRING = re.compile(r'"(?:[^"\\]|\\.)*"')
_TAG = re.compile(r"</?[a-z][^<>]*>")
_PHRASE_BORDER = re.compile(r'[:;] |["“”()]')
_MIN_DISTINCT_CHARS = 20  # Anything shorter may be part of a harmless sentence.


def list_passages(content: str) -> list[str]:
    """Return the passages of a message in order."""
    passages: list[str] = []
    for line in content.split("\n"):
        passages += map(json.loads, _JSON_STRING.findall(line)) if is_json(line) else _TAG.split(line)
    return _trim(passages)


def split_passage(text: str) -> list[str]:
    """Return the next smaller pieces of a text: its lines, else its sentences, else its phrases, else none.

    A phrase is what remains without the speaker or the quotation marks that a prompt has added.
    """
    sentences = [text[start:end] for start, end in split_sentences(text, 0, len(text))]
    for parts in (text.split("\n"), sentences, _PHRASE_BORDER.split(text)):
        pieces = _trim(parts)
        if pieces and pieces != [text]:
            return pieces
    return []


def holds(text: str, piece: str) -> bool:
    """Return whether a text has this piece. A short one must stand alone, so that "kill" is not found in "skills"."""
    if piece not in text:
        return False
    if len(piece) >= _MIN_DISTINCT_CHARS or piece == text:
        return True
    passages = list_passages(text)
    parts = split_passage(text) if passages == [text] else passages
    return any(holds(part, piece) for part in parts)


def leave_out(content: str, pieces: Sequence[str]) -> str:
    """Return a message with a placeholder for each of these pieces. Its JSON stays valid."""

    def edit(text: str) -> str:
        for piece in pieces:
            if holds(text, piece):
                text = text.replace(piece, SET_ASIDE)
        return text

    def edit_string(literal: re.Match[str]) -> str:
        """Edit a JSON string. It still cannot close a tag around it."""
        text = json.loads(literal[0])
        edited = edit(text)
        return literal[0] if edited == text else json.dumps(edited, ensure_ascii=False).replace("<", "\\u003c")

    lines = [_JSON_STRING.sub(edit_string, line) if is_json(line) else edit(line) for line in content.split("\n")]
    return "\n".join(lines)


def _trim(texts: Sequence[str]) -> list[str]:
    """Return the texts that are not blank, without the white space around them."""
    return [text.strip() for text in texts if text.strip()]
