"""Replace withdrawn candidates wherever a room's events mention them."""

import re
from collections.abc import Collection, Mapping, Sequence

from parley.options import Candidate
from parley.records import Value

LOST_WORDING = "(The wording is no longer shown, because it may repeat something that was taken back.)"
"""Stands for a paragraph. Without any, a written answer to a yes/no question would be taken for a plain yes or no."""

_ID_FIELDS = ("id", "option", "candidate", "candidates")
_TEXT_FIELDS = ("label", "text", "explanation", "answers", "previous_leader", "before_debate")


class Placeholders:
    """Stand-ins for some of a room's `candidates`.

    Args:
        lost: The IDs of those to replace.
        paragraphs: What remains of each wording that is taken back, for the candidates that keep their labels.
    """

    def __init__(self, candidates: Sequence[Candidate], lost: Collection[str], paragraphs: Mapping[str, str]) -> None:
        self._paragraphs = paragraphs
        gone = [each for each in candidates if each.id in lost]
        numbers = {id: number for number, id in enumerate(dict.fromkeys(each.id for each in gone), 1)}
        self._ids = {id: f"withdrawn-proposal-{number}" for id, number in numbers.items()}
        self._labels = {each.label: f"Withdrawn proposal {numbers[each.id]}" for each in gone}
        self._labels |= {each.label: each.label for each in candidates if each.id not in numbers}
        self._labels = dict(paragraphs) | self._labels
        longest_first = sorted(self._labels, key=len, reverse=True)  # a label that stays may contain one that goes
        self._pattern = re.compile(rf"(?<!\w)(?:{'|'.join(map(re.escape, longest_first))})(?!\w)")

    def rebuild[T: Value](self, record: T) -> T:
        """Return a record in which every reference to a withdrawn candidate is one to its placeholder."""
        kind: type[T] = type(record)
        fields = {}
        for name, value in record:
            constraints = kind.model_fields[name].metadata
            limit = next((each.max_length for each in constraints if hasattr(each, "max_length")), None)
            fields[name] = self._convert(value, name, limit)
        return kind.model_validate(fields, by_name=True)

    def _convert(self, value: object, field: str, limit: int | None = None) -> object:
        match value:
            case Candidate() if value.id in self._ids:  # only its time and price stay, because the count rests on them
                id, label = self._ids[value.id], self._reword(value.label)
                text = value.text and LOST_WORDING
                return Candidate(id=id, label=label, text=text, start=value.start, end=value.end, price=value.price)
            case Candidate() if value.text in self._paragraphs:
                return value.replace(text=self._paragraphs[value.text])
            case Value():
                return self.rebuild(value)
            case tuple():
                return tuple(self._convert(each, field) for each in value)
            case dict():
                return {key: self._convert(each, field) for key, each in value.items()}
            case str() if field in _ID_FIELDS:
                return self._ids.get(value, value)
            case str() if field in _TEXT_FIELDS:
                return self._reword(value)[:limit]
            case _:
                return value

    def _reword(self, text: str) -> str:
        return self._pattern.sub(lambda found: self._labels[found[0]], text)
