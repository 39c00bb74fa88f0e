"""Recognise layouts in which only the meaning tells whose words a text holds.

An LLM decides these cases. The offline extractor records nothing from them, and says so.
"""

import re

from ingestion.extraction.attribution import refers_to_author
from ingestion.extraction.bylines import shows_other_writer
from ingestion.extraction.fields import is_field
from ingestion.speakers.labels import is_about_others, is_person_name
from parley.profile.extraction import Author, SourceText
from parley.text.quotation import FIRST_PERSON

_LEAD_IN = re.compile(r"\s*(?P<lead>[^\n]{1,300}?(?::|\?[^\n]{0,100}\n))[ \r]*\n\s*(?![\s*•-]|\d+[.)] )")
_INLINE_LEAD_IN = re.compile(r"[^\n:.!]{1,120}: ")
_ENDING = re.compile(r"\n\n.*\?\Z|(?:,\r?\n|\n(?:\u2014|\u2013|--) ?)\w+(?: \w+)?\Z")  # A request or a signature.
_MAX_HEADING_WORDS = 6


def find_unclear_start(source: SourceText, author: Author) -> int:
    """Return the character from which a text may be somebody else's, or its length.

    In a document, the signs are a byline and an unknown chat layout. In a message to a twin or AI, they are prose
    below a request, prose beside a request that names another person, and their signature.
    """
    text = source.text
    if source.is_unattributed or source.speaks_as:
        return 0
    if source.part and not source.is_claimed and shows_other_writer(text, author):
        return 0
    if not (source.to_twin or source.to_assistant):
        return len(text)
    if (match := _LEAD_IN.match(text)) and not _is_own_heading(match["lead"].strip()):
        return match.end()
    beside = (match[0] for match in (_INLINE_LEAD_IN.match(text), _ENDING.search(text.rstrip())) if match)
    return 0 if any(_names_another(words, author) for words in beside) else len(text)


def _is_own_heading(lead: str) -> bool:
    """Return True for a heading such as "Allergies:" or "A few things about me:"."""
    words = lead.rstrip(":?").split()
    if len(words) > _MAX_HEADING_WORDS or is_about_others(lead) or any(map(is_person_name, filter(str.istitle, words))):
        return False
    return lead.endswith(":") and bool(is_field(lead[:-1]) or FIRST_PERSON.search(lead))


def _names_another(text: str, author: Author) -> bool:
    """Return whether a text has the name of a person other than the author."""
    names = (word for word in text.split() if word[0].isupper() and is_person_name(word))
    return any(not refers_to_author(name, author) for name in names)
