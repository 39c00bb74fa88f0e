"""Removes a person's text or identity from a room's events, keeping scores and the decision."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from datetime import date

from negotiation.people.participation import list_all_participants
from parley.events.room import MoveMade
from parley.journal import Episode, select
from parley.text.times import parse_time_pattern
from serving.erasure.payloads import Payload, collect_strings, get_event_id, map_strings, walk_objects

FORMER_MEMBER = "A former member"
ERASED = "(erased)"

_AUTHOR_FIELDS = ("person", "speaker", "by")
_TEXT_FIELDS = ("reasons", "unknowns", "reason", "text", "why", "note", "suggestion")
# Never redacted, even if a person's UID is "star" or "pass".
_CODE_FIELDS = frozenset(
    ("kind", "rule", "round", "mode", "outcome", "status", "phase", "code", "disclosure", "autonomy", "on_unknown")
) | {"project", "room", "timezone", "what", "read_by", "model", "source", "whose", "dated_by", "shared_in", "job"}
_CODE_FIELDS |= {"categories", "per", "currency", "rrule", "origin", "type", "ended_by"}
_ID_FIELDS = frozenset(("id", "option", "candidate", "candidates"))
_MAX_LENGTHS = {"label": 300, "reason": 200, "name": 200, "issue": 200}
_TEXT_LENGTHS = {"speaker": 600, "evidence_id": 300, "available": 300}
"""The longest `text` of a move, a term and a fact, by a field that identifies them."""


class RoomRedaction:
    """The changes that remove one person's data from one room.

    Args:
        room: All of the room's events.
        person: The person's UID.
        is_erased: Whether an event ID has been erased. Text that cites such an event is removed.
        pseudonym: If given, all of the person's text is removed, and this replaces their UID.
    """

    def __init__(
        self, room: Sequence[Episode], person: str, is_erased: Callable[[str], bool], pseudonym: str | None = None
    ) -> None:
        self._person, self._is_erased, self._pseudonym = person, is_erased, pseudonym
        self._payloads = [each.payload for each in room]
        names = list_all_participants(room)
        self._participants = {*names}
        self._own_texts = {
            text for part in self._find_affected_parts(self._payloads) for text in _collect_phrases(part)
        }
        withdrawn = self._find_withdrawn(room)
        self._ids = {id: f"withdrawn-{number}" for number, (id, _) in withdrawn.items()}
        self._replacements = {
            spelling: f"Withdrawn option {number}"
            for number, (_, label) in withdrawn.items()
            for spelling in (label, label.lower())
        }
        self._replacements |= self._build_replacements(names)
        self._replacements |= {
            each["label"]: each["label"] for each in _find_candidates(self._payloads) if _is_date(each)
        }
        longest_first = "|".join(map(re.escape, sorted(filter(None, self._replacements), key=len, reverse=True)))
        self._pattern = re.compile(rf"(?<!\w)(?:{longest_first or '(?!)'})(?!\w)")

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to change."""
        return not (self._pseudonym or self._own_texts or self._ids)

    def redact_payload(self, episode: Episode) -> Payload:
        """Return a redacted copy of the payload of a room event, or of a twin's event about the room."""
        payload = deepcopy(episode.payload)
        parts = list(self._find_affected_parts(payload))
        for answer in payload.keys() & {"proposed", "position", "ballot"} if parts else ():
            payload[answer]["secret"] = True  # its scores would still show what was erased
        for part in parts:
            part |= {name: [] if isinstance(part[name], list) else ERASED for name in _TEXT_FIELDS if part.get(name)}
            if part.get("fact"):
                part["fact"] = None
        for candidate in [candidate for candidate in _find_candidates(payload) if candidate["id"] in self._ids]:
            candidate.pop("attributes", None)
        for part in walk_objects(payload):
            if self._pseudonym and self._person in part and part.keys() <= self._participants:
                part[self._pseudonym] = part.pop(self._person)
            for name in part.keys() & self._list_issue_names():  # Some mappings are keyed by issue name.
                part[self._redact_text("issue", name)] = part.pop(name)
        payload = map_strings(payload, self._redact_text)
        for part in walk_objects(payload):  # a replacement may be longer than the name
            if part.get("text") and (limit := next((_TEXT_LENGTHS[x] for x in _TEXT_LENGTHS if x in part), None)):
                part["text"] = part["text"][:limit]
        return payload

    def _list_issue_names(self) -> set[str]:
        return {issue["name"] for issue in self._payloads[0]["config"]["proposal"]["issues"]}

    def _redact_text(self, field: str, text: str) -> str:
        if field in _CODE_FIELDS:
            return text
        if text == self._person:
            return self._pseudonym or text
        if field in _ID_FIELDS:
            return self._ids.get(text, text)
        return self._pattern.sub(lambda found: self._replacements[found[0]], text)[: _MAX_LENGTHS.get(field)]

    def _find_affected_parts(self, tree: object) -> Iterator[Payload]:
        """Yield the person's stances, vetoes, moves and questions whose text must be removed."""
        for part in walk_objects(
            [each for each in walk_objects(tree) if self._person in map(each.get, _AUTHOR_FIELDS)]
        ):
            evidence = collect_strings([part.get("evidence"), part.get("evidence_id")])
            if self._pseudonym or any(self._is_erased(get_event_id(id)) for id in evidence):
                yield part

    def _build_replacements(self, names: Mapping[str, str]) -> dict[str, str]:
        """Map the person's quoted phrases and name to placeholders, sparing others' words and names."""
        others = [each for each in walk_objects(self._payloads) if _get_author(each) not in (None, self._person)]
        shared = {text for part in walk_objects(others) for text in _collect_phrases(part)}
        name = names.get(self._person, self._person)
        display_name = FORMER_MEMBER if self._pseudonym else name
        replacements = {f"{name} {text}": f"{display_name} {ERASED}" for text in self._own_texts}
        replacements |= {text: ERASED for text in self._own_texts - shared if " " in text}
        if self._pseudonym:
            replacements |= dict.fromkeys(
                [name, *(word for word in name.split() if word.istitle() and word[2:])], display_name
            )
            replacements |= {other: other for other in names.values() if other != name}
        return replacements

    def _find_withdrawn(self, room: Sequence[Episode]) -> dict[int, tuple[str, str]]:
        """Return (ID, label) by placeholder number for losing candidates that only this person proposed."""
        by_ownership: dict[bool, list[object]] = {
            True: [],
            False: [each.get("winner") for each in walk_objects(self._payloads)],
        }
        for each in (x[name] for x in self._payloads for name in x.keys() & {"config", "proposed", "submission"}):
            by_ownership[_get_author(each) == self._person] += map(
                each.get, ("proposal", "candidates", "proposed", "issues")
            )
        known = {each["id"] for each in _find_candidates([*by_ownership.values()])}
        for move in (episode.event.move.model_dump(mode="json") for episode in select(room, MoveMade)):
            new = [each for each in _find_candidates(move) if each["id"] not in known]
            known.update(each["id"] for each in new)
            by_ownership[_get_author(move) == self._person] += new
        kept = {candidate["id"] for candidate in _find_candidates(by_ownership[False])} | self._participants
        judged = {part.get("option") for part in self._find_affected_parts(self._payloads)}
        all_ids = sorted({candidate["id"] for candidate in _find_candidates(self._payloads)})
        first = 1 + max((int(id[10:]) for id in all_ids if re.fullmatch(r"withdrawn-\d+", id)), default=0)
        own = {
            str(each["id"]): each["label"]
            for each in _find_candidates(by_ownership[True])
            if each["id"] not in kept and not _is_date(each) and (self._pseudonym or each["id"] in judged)
        }
        return dict(enumerate(sorted(own.items()), first))


def _is_date(candidate: Payload) -> bool:
    """Check whether the label is only a date, which is kept even if a person is called June."""
    return bool(candidate.get("start")) and not parse_time_pattern(candidate["label"], date(2000, 1, 1)).rest


def _get_author(part: Payload) -> str | None:
    return part.get("person") or part.get("speaker")


def _collect_phrases(part: Payload) -> Iterable[str]:
    return (
        text.rstrip(".")
        for text in collect_strings([part.get(name) for name in _TEXT_FIELDS])
        if text not in ("", ERASED)
    )


def _find_candidates(tree: object) -> Iterable[Payload]:
    return (each for each in walk_objects(tree) if "id" in each and "label" in each)
