"""Traversal and redaction of JSON payloads, so that erasure also finds text in fields that are added later."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from enum import Enum
from typing import Any, TypeAliasType, cast, get_args

from parley.events.base import Event
from parley.records import Value
from parley.text.quotation import split_quotable
from parley.text.words import PIECE

type Payload = dict[str, Any]
_MIN_DISTINCTIVE_WORDS = 3  # A shorter sentence, such as "Yes.", means something else in another context.
_TEXT_FIELDS = frozenset(("text", "content", "quote", "title", "why", "own_words", "rewrite", "context"))


def dump_event(event: Event) -> Payload:
    """Return a copy of an event as a JSON tree. `event.model_validate` turns the changed tree into an event again."""
    return event.model_dump(mode="json")


def walk_objects(value: object) -> Iterator[Payload]:
    """Yield every dict in a JSON tree, parents before their children."""
    if isinstance(value, dict):
        yield (found := cast(Payload, value))
        yield from walk_objects(list(found.values()))
    elif isinstance(value, list):
        for each in cast(list[object], value):
            yield from walk_objects(each)


def map_strings(value: object, transform: Callable[[str, str], str], field: str = "") -> Any:
    """Copy a JSON tree, replacing each string value with `transform(field name, string)`.

    Args:
        field: The field name to pass for `value` itself. Items of a list get the name of the list's field.
    """
    if isinstance(value, dict):
        return {name: map_strings(each, transform, name) for name, each in cast(Payload, value).items()}
    if isinstance(value, list):
        return [map_strings(each, transform, field) for each in cast(list[object], value)]
    return transform(field, value) if isinstance(value, str) else value


def map_texts[Record: Value](
    record: Record, transform: Callable[[str, str], str], rename: Callable[[str], str] = str
) -> Record:
    """Copy a record, replacing each text in it, at any depth, with `transform(field name, text)`.

    So that the copy is valid, enumerated values are no texts, and a result is cut to its field's maximum length.
    `rename` replaces the keys of mappings.
    """

    def convert(value: object, name: str, annotation: object) -> object:
        if isinstance(value, Value):
            return map_texts(value, transform, rename)
        if isinstance(value, Mapping):
            keys = [key if _enumerates(annotation, key) else rename(key) for key in value]
            return {key: convert(each, name, annotation) for key, each in zip(keys, value.values(), strict=True)}
        if isinstance(value, (tuple, list, frozenset)):
            return [convert(each, name, annotation) for each in value]
        if not isinstance(value, str) or isinstance(value, Enum) or _enumerates(annotation, value):
            return value
        return transform(name, value)[: _find_max_length(annotation)]

    model: type[Value] = type(record)
    changes = {}
    for name, field in model.model_fields.items():
        value = getattr(record, name)
        # The field's own limit is on the number of items, unless it holds a single text.
        changes[name] = convert(value, name, field.rebuild_annotation() if isinstance(value, str) else field.annotation)
    return record.replace(**changes)


def _enumerates(annotation: object, value: str) -> bool:
    """Return whether a type has the value in one of its `Literal`s."""
    if isinstance(annotation, TypeAliasType):
        return _enumerates(annotation.__value__, value)
    return annotation == value or any(_enumerates(each, value) for each in get_args(annotation))


def _find_max_length(annotation: object) -> int | None:
    """Return the first length limit in a type, at any depth."""
    inner = filter(None, map(_find_max_length, get_args(annotation)))
    return getattr(annotation, "max_length", None) or next(inner, None)


def collect_strings(value: object) -> list[str]:
    """List all string values in a JSON tree."""
    found: list[str] = []
    map_strings(value, lambda _, text: found.append(text) or text)
    return found


def get_event_id(evidence_id: str) -> str:
    """Return the event ID of an evidence ID, which is either `EVENT` or `EVENT:PART`."""
    return evidence_id.partition(":")[0]


class SentenceRedactor:
    """Matches the sentences of some texts.

    Pass `near=True` for the message or file that they came from. Elsewhere matching is stricter: short sentences are
    ignored, and "I like tea" does not match "I like tea cakes".

    Attributes:
        filters: For each sentence, an SQL `LIKE` pattern of its words, which any JSON with the sentence matches.
    """

    def __init__(self, texts: Iterable[str]) -> None:
        sentences = {part.strip() for text in texts for part in split_quotable(text) if re.search(r"\w", part)}
        self.filters = ["%".join(["", *PIECE.findall(sentence), ""]) for sentence in sentences]
        self._longest_words: set[str] = {max(PIECE.findall(sentence), key=len) for sentence in sentences}
        escaped = {each: r"\s+".join(map(re.escape, each.split())) for each in sorted(sentences, key=len, reverse=True)}
        near = [pattern + r"(?!\w)" * each[-1].isalnum() for each, pattern in escaped.items()]
        far = [
            pattern + r"(?! *\w)" * each[-1].isalnum()
            for each, pattern in escaped.items()
            if len(each.split()) >= _MIN_DISTINCTIVE_WORDS
        ]
        self._patterns = {
            is_near: re.compile(rf"(?<!\w)(?:{'|'.join(patterns) or '(?!)'})")
            for is_near, patterns in ((True, near), (False, far))
        }

    def redact(self, payload: Payload, *, near: bool) -> Payload:
        """Return a copy of the payload with the sentences blanked in its text fields.

        Set `near` for the message or file that the sentences came from, where matching is less strict.
        """

        def blank(field: str, text: str) -> str:
            return (
                self._patterns[near].sub(lambda hit: " " * len(hit[0].encode()), text)
                if field in _TEXT_FIELDS
                else text
            )

        return map_strings(payload, blank)

    def find_spans(self, data: bytes, *, near: bool) -> list[tuple[int, int]]:
        """Return the byte ranges [start, end) of the sentences in UTF-8 data.

        Set `near` for the message or file that the sentences came from, where matching is less strict.
        """
        if not any(word.encode() in data for word in self._longest_words):
            return []
        text = data.decode(errors="surrogateescape")

        def offset(chars: int) -> int:
            return len(text[:chars].encode(errors="surrogateescape"))

        return [(offset(hit.start()), offset(hit.end())) for hit in self._patterns[near].finditer(text)]
