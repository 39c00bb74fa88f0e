"""Notice that a text may hold other people's words. Only an LLM can tell which, so none of it is read.

The rule is crude, and errs towards not reading: the person is then asked to confirm their limits.
"""

import re
from functools import lru_cache

from ingestion.extraction.spans import flatten
from memory.encoders.tokenizer import count_tokens
from offline.extraction.fields import is_field
from offline.extraction.people import is_about_others, is_person_name, refers_to_author
from offline.extraction.unread import blank_quoted
from parley.profile.extraction import Author, SourceText
from parley.text.quotation import FIRST_PERSON

_FOREIGN = re.compile(
    r"\b(?:wrote|writes|said|says|sent|texted|replied|posted|schrieb)\b[^\n:.]{0,80}:(?!\d)"
    r"|\bwhat (?!I )\w+ (?:wrote|said|sent)\b"
    r"|\b(?:forwarded|original) message\b|\b(?:RT|via) @|<(?:blockquote|document|file|attachment)\b|\[quote\b|-->"
    r"|^\W*(?:von|sent|subject|source|guest ?book)\b ?[:\n]|^\W*from:.*@"
    r"|^\W*\w+[_\d]\w*, \d"  # a forum's user name before a date
    r"|^\W*\d[\d/., -]*:\d\d\W[^\n:]{1,40}: |^(?:\W*\d\S* )?<\w+> ",  # a chat's timestamp or nickname
    re.IGNORECASE | re.MULTILINE,
)
_WRITER = re.compile(
    r"(?:(?:^|\b(?i:post|essay|written|posted) |, )(?i:by|von|par):? "
    r"|(?i:author|creator|verfasser|photos|\bname(?: is)?)[:|\[ ]+"
    r"|^ *- ?(?=\w+ [A-Z]\w+\s*\Z)|© ?\d* |,\r?\n(?=\w+(?: [A-Z]\w+)?\r?$))([A-Z]\w+(?: [A-Z][\w.]+)*)",
    re.MULTILINE,
)
"""Matches the name in a byline, a form's field or a signature."""
_LEAD_IN = re.compile(r"\s*(?P<lead>[^\n]{1,300}?(?::|\?[^\n]{0,100}\n))[ \r]*\n\s*(?![\s*•-]|\d+[.)] )")
_GREETING = re.compile(r"(?:dear|hi|hey|hello|hallo|liebe[rs]?) ", re.IGNORECASE)
_CAPITALISED = re.compile(r"\b[A-ZÀ-Þ]\w+")
_MAX_LABEL_WORDS = 6


def may_hold_other_voices(source: SourceText, author: Author) -> bool:
    """Return whether a text has a sign of another writer, and the author has not claimed all of it."""
    if source.is_claimed:
        return False
    if source.is_unattributed or source.speaks_as:
        return True

    # "Translate this:" above a paragraph, unlike "Allergies:" or "A few things about me:"
    request = _LEAD_IN.match(source.text) if source.to_twin or source.to_assistant else None
    if request and not (is_field(request["lead"]) or request["lead"].lower().endswith(" me:")):
        return True
    return _shows_other_writer(blank_quoted(source), author)


@lru_cache(maxsize=8)  # The parts of a document share its text.
def _shows_other_writer(text: str, author: Author) -> bool:
    """Return whether a text has a mail's or a chat's marks, a byline, or a line that is headed by somebody else."""
    flat = flatten(text)
    if _FOREIGN.search(text) or any(not refers_to_author(name, author) for name in _WRITER.findall(flat)):
        return True

    lines = [line.strip() for line in flat.splitlines() if line.strip()]
    for line in lines:
        label, colon, _ = line.partition(":")
        if colon and label.strip("-• ").lower() in (*author.names, "me"):  # Nobody labels their own notes.
            return True
        if _GREETING.match(line) and refers_to_author(" ".join(line.split()[1:2]), author):  # a letter to them
            return True
        is_title = len(lines) > 1 and not line.endswith((".", "!", "?")) and not line.startswith(("- ", "• "))
        if (colon or is_title) and _names_another(label, author):
            return True
    return False


def _names_another(label: str, author: Author) -> bool:
    """Return whether a short label, heading or signature names another person: "Ben Hall", "My son"."""
    words = label.split()
    if len(words) > _MAX_LABEL_WORDS or refers_to_author(label, author):
        return False
    if is_about_others(label):
        return {"I", "me"}.isdisjoint(word.strip(",") for word in words)  # as in "About me, for the twin"
    if FIRST_PERSON.search(label):
        return False

    names = _CAPITALISED.findall(label)
    are_rare = len(names) > 1 and all(count_tokens(f" {name.lower()}") > 1 for name in names)  # "Nkechi Obi"
    return are_rare or any(map(is_person_name, names))
