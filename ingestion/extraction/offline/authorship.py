"""Recognise layouts in which only the meaning tells whose words a text holds.

An LLM decides these cases. The offline extractor records nothing from them, and says so.
"""

import re

from ingestion.extraction.attribution import refers_to_author
from ingestion.extraction.offline.fields import is_field
from ingestion.voices.names import is_about_others, is_person_name
from parley.extraction import Author, SourceText
from parley.text.quotation import FIRST_PERSON

_LEAD_IN = re.compile(r"\s*(?P<lead>[^\n]{1,300}?(?::|\?[^\n]{0,100}\n))[ \r]*\n\s*(?![\s*•-]|\d+[.)] )")
_INLINE_LEAD_IN = re.compile(r"[^\n:.!]{1,120}: ")
_SIGNATURE = re.compile(r"(?:^[^\n]{2,25},\r?\n|^(?:\u2014|\u2013|--) ?)(?P<name>\w+(?: \w+)?)\Z", re.MULTILINE)
_ORIGIN = re.compile(r"^\W{0,4}(?:source|url)\W{1,6}https?://", re.IGNORECASE | re.MULTILINE)
_EDGE_CHARS = 400
_MAX_HEADING_WORDS = 6


def find_unclear_start(source: SourceText, author: Author) -> int:
    """Return the character offset from which a text may be pasted or saved, or its length if there is no such sign.

    The signs are prose below a request to an assistant, prose beside a request that names another person, another
    person's signature, and a web clipper's source field.
    """
    text = source.text
    is_prompt = source.to_twin or source.to_assistant
    if is_prompt and (match := _LEAD_IN.match(text)) and not _is_own_heading(match["lead"].strip()):
        return match.end()
    if is_prompt and (match := _INLINE_LEAD_IN.match(text)) and _names_another(match[0], author):
        return 0
    *above, request = text.strip().split("\n\n")
    if is_prompt and above and request.endswith("?") and _names_another(request, author):
        return 0
    is_sent = source.dated_by == "message" and not is_prompt  # Its sender is known, and may sign with a nickname.
    is_copy = _ORIGIN.search(text, 0, _EDGE_CHARS) or _is_signed_by_another(text, author)
    return 0 if is_copy and not is_sent else len(text)


def _is_own_heading(lead: str) -> bool:
    """Return True for a heading such as "Allergies:" or "A few things about me:"."""
    words = lead.rstrip(":?").split()
    if len(words) > _MAX_HEADING_WORDS or is_about_others(lead) or any(map(is_person_name, filter(str.istitle, words))):
        return False
    return lead.endswith(":") and bool(is_field(lead[:-1]) or FIRST_PERSON.search(lead))


def _names_another(text: str, author: Author) -> bool:
    names = (word for word in text.split() if word[0].isupper() and is_person_name(word))
    return any(not refers_to_author(name, author) for name in names)


def _is_signed_by_another(text: str, author: Author) -> bool:
    match = _SIGNATURE.search(text.rstrip()[-_EDGE_CHARS:])
    name = match["name"] if match else ""
    return name.istitle() and is_person_name(name) and not refers_to_author(name, author)
