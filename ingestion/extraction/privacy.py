"""The privacy filter: requests for secrecy, credentials, and a person's health, money, beliefs and legal trouble.

It sets the audience of what is read without an LLM. With one, it only keeps raw text from being shared.
An allergy, a diet or a price limit is not private by itself.
"""

from collections.abc import Callable, Sequence
from functools import cached_property, lru_cache

from ingestion.extraction import privacy_patterns as patterns
from ingestion.extraction.spans import CharSpan, flatten, merge_spans, overlaps
from ingestion.parsers.blocks import Block, BlockKind, split_blocks
from parley.profile.entries import Statement
from parley.text.credentials import find_credentials
from parley.text.quotation import QUOTATION
from parley.text.sentences import split_sentences

_MAX_SENTENCE_CHARS = 3_000
_MAX_REQUEST_CHARS = 90
_MAX_REQUEST_WORDS = 9


class PrivacyFilter:
    """Marks the statements that were extracted from the private parts of one text."""

    def __init__(self, text: str) -> None:
        self._text = text

    def apply(self, statement: Statement, start: int, end: int) -> Statement:
        """Return the statement made private if its quote, the characters [start, end), touches private text.

        A request for secrecy or a credential also makes it confidential. An existing mark is never cleared.
        """
        if not overlaps(self._private, start, end):
            return statement
        return statement.make_private(confidential=overlaps(self._confidential_spans, start, end))

    @cached_property
    def _private(self) -> list[CharSpan]:
        """The character ranges with a sensitive topic or a credential, or under a request for secrecy."""
        return find_private_spans(self._text)

    @cached_property
    def _confidential_spans(self) -> list[CharSpan]:
        """The character ranges with a credential, or under a request for secrecy."""
        return find_confidential_spans(self._text)


def is_private(text: str) -> bool:
    """Check whether a text asks for secrecy, has credentials, or tells of health, money, beliefs or legal trouble."""
    return bool(find_private_spans(text))


def is_private_entry(description: str) -> bool:
    """Check whether an entry from a form names a health condition, or is otherwise `is_private`.

    It is about its author even without an "I" or "my".
    """
    return patterns.HEALTH.search(_normalize(description)) is not None or is_private(description)


def find_private_spans(text: str) -> list[CharSpan]:
    """Find sensitive topics, credentials and what the author asks to keep secret, as sorted, disjoint character ranges.

    A bare request such as "Please don't tell anyone." covers the sentence before it. At the start of a paragraph it
    covers the next sentence and the previous paragraph; at the start of a section, the next paragraph.
    """
    return _find_spans(text, lambda sentence: _requests_secrecy(sentence) or _is_sensitive(sentence))


def find_confidential_spans(text: str) -> list[CharSpan]:
    """Find only the credentials and the text for which the author requested secrecy."""
    return _find_spans(text, _requests_secrecy)


def requests_secrecy(text: str) -> bool:
    """Check whether a sentence or a clause asks to keep something private."""
    return _requests_secrecy(_normalize(text))


def contains_secrecy_request(message: str) -> bool:
    """Check whether any sentence of a message asks to keep something private."""
    return any(requests_secrecy(message[start:end]) for start, end in split_sentences(message, 0, len(message)))


def opens_with_secrecy_request(message: str) -> bool:
    """Check whether a message starts with a request that refers to the previous message.

    "Don't tell anyone." does. "Don't tell anyone, but I hate karaoke." tells its own secret.
    """
    opening = _normalize(message[: 2 * _MAX_REQUEST_CHARS]).strip()
    if not patterns.REQUEST_OPENING.match(opening):
        return False
    first = opening[slice(*split_sentences(opening, 0, len(opening))[0])]
    return any(_is_bare_request(text) and not _has_own_subject(text) for text in (opening, first))


def is_amendment(message: str) -> bool:
    """Check whether a message corrects the previous one, with "I meant" or "make that" near its start.

    It then inherits that message's confidentiality.
    """
    opening = _normalize(message[:_MAX_REQUEST_CHARS])
    return any(marker in opening for marker in ("i meant ", "make that ", "ich meinte "))


def _normalize(sentence: str) -> str:
    """Prepare a sentence for the patterns: in lower case, without markup, and with semicolons for dashes."""
    words = flatten(sentence[:_MAX_SENTENCE_CHARS]).lower().replace("\u2014", " - ").split()
    return " ".join(";" if not word.strip("-") else word for word in words)


@lru_cache(maxsize=4096)
def _requests_secrecy(sentence: str) -> bool:
    """Check whether a normalised sentence asks to keep something private."""
    return patterns.SECRECY_REQUEST.search(sentence) is not None


def _is_bare_request(sentence: str) -> bool:
    """Check whether a normalised sentence is a short request for secrecy, such as "don't tell anyone"."""
    is_short = len(sentence) < _MAX_REQUEST_CHARS and len(sentence.split()) <= _MAX_REQUEST_WORDS
    return is_short and patterns.REQUEST_OPENING.match(sentence) is not None and _requests_secrecy(sentence)


def _has_own_subject(request: str) -> bool:
    """Check whether a request for secrecy also tells the secret, as in "don't tell anyone, but I hate karaoke"."""
    subject = patterns.OWN_SUBJECT.search(request)
    return subject is not None and not _requests_secrecy(subject[0])


@lru_cache(maxsize=4096)
def _is_sensitive(sentence: str) -> bool:
    """Check whether a normalised sentence is about somebody's health, money, beliefs or legal trouble."""
    always = (patterns.SENSITIVE_FIELD, patterns.MONEY, patterns.BELIEFS, patterns.LEGAL)
    if any(pattern.search(sentence) for pattern in always):
        return True
    return bool(
        patterns.HEALTH.search(sentence)
        and patterns.PERSON.search(sentence)
        and not patterns.NOT_HEALTH.search(sentence)
    )


def _find_spans(text: str, matches: Callable[[str], bool]) -> list[CharSpan]:
    """Find credentials, private sections, sentences that `matches` accepts, and what requests for secrecy cover."""
    flat = flatten(text)
    secrets = merge_spans(span for version in {text, flat} for span in find_credentials(version))
    found = [*secrets]

    private_level: int | None = None
    previous: Block | None = None
    covers_next = False
    for block in split_blocks(text):
        line = flat[block.start : block.end]
        is_heading = block.kind is BlockKind.HEADING
        if is_heading and (private_level is None or block.level <= private_level):
            private_level = block.level if patterns.PRIVATE_HEADING.fullmatch(line.strip(" :#")) else None
        if private_level is not None:
            found.append((block.start, block.end))
            continue

        spans = _find_in_block(flat, block, secrets, matches)
        if any(_covers_whole_text(_normalize(flat[start:end])) for start, end in spans):
            return [(0, len(text))]
        found += spans

        is_request = opens_with_secrecy_request(line)
        if covers_next and not is_request:
            found.append((block.start, block.end))
        if is_request and previous is not None:
            found.append((previous.start, previous.end))
        leads = is_request and (previous is None or is_heading) and _is_bare_request(_normalize(line))
        covers_next = leads or (covers_next and is_heading)
        previous = None if is_heading else block

    return _extend_to_quotations(flat, merge_spans(found))


def _covers_whole_text(sentence: str) -> bool:
    """Check whether a normalised sentence asks to keep the entire text secret."""
    return patterns.WHOLE_TEXT.search(sentence) is not None and _requests_secrecy(sentence)


def _find_in_block(
    flat: str, block: Block, secrets: Sequence[CharSpan], matches: Callable[[str], bool]
) -> list[CharSpan]:
    """Find a block's sentences that match or hold a credential, and those that a bare request refers to.

    A label such as "Private:" covers the whole block.
    """
    label, colon, _ = flat[block.start : block.end].partition(":")
    if colon and patterns.PRIVATE_HEADING.fullmatch(label.strip()):
        return [(block.start, block.end)]

    spans = split_sentences(flat, block.start, block.end)
    found: list[CharSpan] = []
    for index, (start, end) in enumerate(spans):
        sentence = _normalize(flat[start:end])
        if matches(sentence) or overlaps(secrets, start, end):
            found.append((start, end))
            if _is_bare_request(sentence):
                found += spans[index - 1 : index] if index else spans[1:2]
    return found


def _extend_to_quotations(flat: str, spans: Sequence[CharSpan]) -> list[CharSpan]:
    """Widen the spans to the quotations that they touch. The rest of one would read as the author's own words."""
    quotations = (match.span() for match in QUOTATION.finditer(flat))
    return merge_spans([*spans, *(span for span in quotations if overlaps(spans, *span))]) if spans else []
