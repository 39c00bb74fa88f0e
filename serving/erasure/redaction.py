"""Removes a person's text or identity from a room's events, keeping scores and the decision."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date

from negotiation.withdrawal.events import remove_words
from negotiation.withdrawal.permissions import assume_permissions, list_cited_evidence
from negotiation.withdrawal.placeholders import LOST_WORDING
from negotiation.withdrawal.tracing import TakenBack

from negotiation.people.participation import list_all_participants
from negotiation.state import RoomHistory
from parley.disclosure import Permissions
from parley.events import JournalEvent
from parley.events.room import (
    BallotCast,
    BallotCounted,
    CandidatesProposed,
    MoveMade,
    PlanAdvised,
    RecordWritten,
    RoomOpened,
    Submitted,
)
from parley.journal import Episode, select
from parley.options import MAX_PROPOSAL_LENGTH
from parley.text.times import parse_time_pattern
from serving.erasure.payloads import Payload, collect_strings, dump_event, get_event_id, map_texts, walk_objects

FORMER_MEMBER = "A former member"
ERASED = "(erased)"

_AUTHOR_FIELDS = ("person", "speaker", "by")
_TEXT_FIELDS = ("reasons", "unknowns", "reason", "text", "why", "note", "suggestion", "excerpt")
_CODE_FIELDS = frozenset(
    (
        "rule",
        "code",
        "project",
        "room",
        "revises",
        "timezone",
        "model",
        "source",
        "categories",
        "currency",
        "unit",
        "rrule",
    )
)
"""Never redacted, even if a person's UID is "star"."""
_ID_FIELDS = frozenset(("id", "option", "candidate", "candidates"))
_MAX_LENGTHS = {"label": 300, "issue": 200}  # also where they are copied, so that references still match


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
        history = RoomHistory(room)
        self._taken_back = self._trace(history)
        self._payloads = [dump_event(remove_words(each.event, self._taken_back)) for each in room]
        self._has_lost_words = self._payloads != [dump_event(each.event) for each in room]
        self._issue_names = {issue.name for issue in room[0].narrow(RoomOpened).event.config.proposal.issues}
        names = list_all_participants(room)
        self._participants = {*names}
        self._own_texts = {
            text for part in self._find_affected_parts(self._payloads) for text in _collect_phrases(part)
        }
        chosen = _list_chosen(history)
        withdrawn = self._find_withdrawn(room, chosen)
        self._ids = {id: f"withdrawn-{number}" for number, (id, _) in withdrawn.items()}
        self._replacements = {
            spelling: f"Withdrawn option {number}"
            for number, (_, label) in withdrawn.items()
            for spelling in (label, label.lower())
        }
        personal, self._paragraphs = self._build_replacements(names), self._taken_back.reduce_paragraphs(chosen)
        self._replacements |= personal
        for paragraph, remainder in self._paragraphs.items():
            redacted = _compile(personal).sub(lambda found: personal[found[0]], remainder)
            self._replacements.setdefault(paragraph, redacted[:MAX_PROPOSAL_LENGTH])
        for each in _find_candidates(self._payloads):
            if each["id"] in chosen:  # a label that stays may contain one that goes
                label = _compile(personal).sub(lambda found: personal[found[0]], each["label"])
                self._replacements.setdefault(each["label"], label)
        self._replacements |= {
            each["label"]: each["label"] for each in _find_candidates(self._payloads) if _is_date(each)
        }
        self._pattern = _compile(self._replacements)

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to change."""
        return not (self._pseudonym or self._own_texts or self._ids or self._has_lost_words or self._paragraphs)

    def redact(self, event: JournalEvent) -> JournalEvent:
        """Return a redacted copy of a room's event, or of a twin's event about the room."""
        if isinstance(event, PlanAdvised) and not self.is_empty:
            return PlanAdvised()
        payload = dump_event(remove_words(event, self._taken_back))
        parts = list(self._find_affected_parts(payload))
        for part in parts:
            part |= {name: [] if isinstance(part[name], list) else ERASED for name in _TEXT_FIELDS if part.get(name)}
            if part.get("fact"):
                part["fact"] = None
            if self._pseudonym and part.get("working_hours"):
                part["working_hours"] = part["coarse_hours"] = None
        for candidate in list(_find_candidates(payload)):
            if candidate["id"] in self._ids:
                if candidate.get("text"):
                    candidate["text"] = LOST_WORDING
                candidate.pop("attributes", None)
                candidate.pop("facts", None)
        redacted = map_texts(event.model_validate(payload), self._redact_text, self._redact_key)
        return _make_secret(redacted) if parts else redacted

    def _trace(self, history: RoomHistory) -> TakenBack:
        """Find what readers would lose if the person took back what is erased, so that the journal loses the same."""
        remaining = {}
        for record in history.rounds:
            cited = list_cited_evidence(history, record, self._person)
            kept = frozenset(id for id in cited if not self._is_erased(get_event_id(id)))
            allowed = Permissions.allow(kept).replace(open_ballot=kept == cited)
            remaining[record.number] = {self._person: Permissions() if self._pseudonym else allowed}
        erased = self._person if self._pseudonym else None
        return TakenBack(history, assume_permissions(history, remaining), erased)

    def _redact_key(self, key: str) -> str:
        """Some mappings are by person, and some by issue name."""
        return self._redact_text("issue", key) if key == self._person or key in self._issue_names else key

    def _redact_text(self, field: str, text: str) -> str:
        if field in _CODE_FIELDS:
            return text
        if text == self._person:
            return self._pseudonym or text
        if field in _ID_FIELDS:
            return self._ids.get(text, text)
        return self._pattern.sub(lambda found: self._replacements[found[0]], text)[: _MAX_LENGTHS.get(field)]

    def _find_affected_parts(self, tree: object) -> Iterator[Payload]:
        """Yield the person's ratings, vetoes, moves and questions whose text must be removed."""
        for part in walk_objects(
            [each for each in walk_objects(tree) if self._person in map(each.get, _AUTHOR_FIELDS)]
        ):
            if _is_candidate(part):  # a move can hold those of others
                continue
            evidence = collect_strings([part.get("evidence"), part.get("evidence_id")])
            if self._pseudonym or any(map(self._is_gone, evidence)):
                yield part

    def _is_gone(self, evidence_id: str) -> bool:
        """A position goes with an erased entry, and so do the facts that were copied from it."""
        return self._is_erased(get_event_id(evidence_id)) or evidence_id in self._taken_back.remarks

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

    def _find_withdrawn(self, room: Sequence[Episode], chosen: set[str]) -> dict[int, tuple[str, str]]:
        """Return (ID, label) by placeholder number for losing candidates that rest on what is erased."""
        proposed, kept = list[Payload](), self._participants | chosen
        for person, candidates in _list_proposals(room):
            if person == self._person:
                proposed += candidates
            else:
                kept.update(each["id"] for each in candidates)
        judged = {part.get("option") for part in self._find_affected_parts(self._payloads)}
        all_ids = sorted({candidate["id"] for candidate in _find_candidates(self._payloads)})
        first = 1 + max((int(id[10:]) for id in all_ids if re.fullmatch(r"withdrawn-\d+", id)), default=0)
        own = {
            str(each["id"]): each["label"]
            for each in proposed
            if each["id"] not in kept and not _is_date(each) and (self._pseudonym or each["id"] in judged)
        }
        lost = self._taken_back.candidates - chosen
        for each in _find_candidates(self._payloads):
            if each["id"] in lost and not (_is_date(each) or each["id"].startswith("withdrawn-")):
                own[each["id"]] = each["label"]
        return dict(enumerate(sorted(own.items()), first))


def remove_prose(event: JournalEvent) -> JournalEvent:
    """Return a room's event without the arguments, advice and record that an LLM wrote. Quotes and options stay."""
    if isinstance(event, RecordWritten | PlanAdvised):
        return type(event)()
    payload = dump_event(event)
    for part in walk_objects(payload):
        if part.get("argument"):
            part["argument"]["text"] = ""
    return event.model_validate(payload)


def _compile(phrases: Iterable[str]) -> re.Pattern[str]:
    longest_first = "|".join(map(re.escape, sorted(filter(None, phrases), key=len, reverse=True)))
    return re.compile(rf"(?<!\w)(?:{longest_first or '(?!)'})(?!\w)")


def _list_chosen(history: RoomHistory) -> set[str]:
    """Return the IDs of the candidates with which a room has closed, or that lead now."""
    chosen = set[str]()
    for record in (*history.closings, history.last_count, history.current):
        verdict = record.verdict or record.tally
        if verdict and verdict.winner:
            chosen.update(id for _, id in verdict.winner.parts)
    return chosen


def _list_proposals(room: Sequence[Episode]) -> list[tuple[str | None, list[Payload]]]:
    """Return who brought which candidates into a room. None stands for its organiser."""
    proposals: list[tuple[str | None, list[Payload]]] = []
    for episode in room:
        match episode.event:
            case RoomOpened():
                person = None
            case CandidatesProposed(proposed=given) | Submitted(submission=given):
                person = given.person
            case _:
                continue
        proposals.append((person, list(_find_candidates(dump_event(episode.event)))))
    known = {each["id"] for _, candidates in proposals for each in candidates}
    for episode in select(room, MoveMade):
        new = [each for each in _find_candidates(dump_event(episode.event)) if each["id"] not in known]
        known.update(each["id"] for each in new)
        proposals.append((episode.event.move.speaker, new))
    return proposals


def _make_secret(event: JournalEvent) -> JournalEvent:
    """The scores of an open answer would still show what was erased."""
    match event:
        case CandidatesProposed(proposed=proposed):
            return CandidatesProposed(proposed=proposed.replace(secret=True))
        case BallotCast(position=position):
            return BallotCast(position=position.replace(secret=True))
        case BallotCounted(ballot=ballot):
            return BallotCounted(ballot=ballot.replace(secret=True))
        case _:
            return event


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
    return filter(_is_candidate, walk_objects(tree))


def _is_candidate(part: Payload) -> bool:
    return "id" in part and "label" in part
