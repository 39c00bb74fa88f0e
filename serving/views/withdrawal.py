"""Hides a twin's proposal in a room's events once its source entries may no longer be named."""

import re
from collections.abc import Iterator, Sequence

from negotiation.publication import RoomPermissions
from negotiation.state import RoomHistory, RoundRecord
from parley.ballots import Move
from parley.disclosure import Permissions
from parley.events.room import CandidatesProposed, MoveMade, RoomOpened, Submitted
from parley.journal import Episode
from parley.options import Candidate
from serving.erasure.payloads import map_strings, walk_objects

_ID_FIELDS = ("id", "option", "candidate", "candidates")
_TEXT_FIELDS = {
    "label": 300,
    "text": 600,
    "explanation": None,
    "answers": None,
    "previous_leader": None,
    "before_debate": None,
    "alternative": None,
}
"""The fields that can hold a label, and their maximum length."""


def withdraw_proposals(episodes: Sequence[Episode], permissions: RoomPermissions) -> Sequence[Episode]:
    """Return the events with a placeholder for each withdrawn candidate.

    Candidates that a person supplied, and the current winner, are never withdrawn.
    """
    if not any(map(_proposes_candidates, episodes)):
        return episodes
    withdrawn = _find_withdrawn(episodes, permissions)
    if not withdrawn:
        return episodes
    ids = {id: f"withdrawn-proposal-{number}" for number, id in enumerate(withdrawn, 1)}
    candidates = (each for each in walk_objects([one.payload for one in episodes]) if "id" in each and "label" in each)
    labels = {each["label"]: each["label"] for each in candidates if each["id"] not in ids}  # they may contain another
    for number, spellings in enumerate(withdrawn.values(), 1):
        labels = dict.fromkeys(spellings, f"Withdrawn proposal {number}") | labels
    pattern = re.compile(rf"(?<!\w)(?:{'|'.join(map(re.escape, sorted(labels, key=len, reverse=True)))})(?!\w)")

    def replace(field: str, text: str) -> str:
        if field in _TEXT_FIELDS:
            return pattern.sub(lambda found: labels[found[0]], text)[: _TEXT_FIELDS[field]]
        return ids.get(text, text) if field in _ID_FIELDS else text

    def rewrite(episode: Episode) -> Episode:
        payload = map_strings(episode.payload, replace)
        for candidate in [each for each in walk_objects(payload) if each.get("id") in ids.values()]:
            candidate.pop("attributes", None)
        return episode.model_copy(update={"payload": payload})

    return [episodes[0], *map(rewrite, episodes[1:])]


def _proposes_candidates(episode: Episode) -> bool:
    event = episode.event
    if isinstance(event, CandidatesProposed):
        return bool(event.proposed.sources)
    return isinstance(event, MoveMade) and bool(event.move.choices)


def _find_withdrawn(episodes: Sequence[Episode], permissions: RoomPermissions) -> dict[str, set[str]]:
    """Return the labels, by ID, of the candidates that nobody who proposed them may name any more."""
    history = RoomHistory(episodes)
    verdict = history.completed_rounds[-1].verdict if history.completed_rounds else None
    winner = verdict.winner.model_dump(mode="json") if verdict and verdict.winner else None
    given = [each.event.model_dump(mode="json") for each in episodes if isinstance(each.event, RoomOpened | Submitted)]
    kept, withdrawn = {each.get("id") for each in walk_objects([winner, *given])}, dict[str, set[str]]()
    for record in history.rounds:
        for person, position in record.candidates.items():
            named = permissions.get(record.number, {}).get(person, Permissions()).named
            unnamed = {source.candidate for source in position.sources if named.isdisjoint(source.evidence)}
            for candidate in (each for proposed in position.candidates.values() for each in proposed):
                if candidate.id in unnamed:
                    withdrawn.setdefault(candidate.id, set()).add(candidate.label)
                else:
                    kept.add(candidate.id)
        for move, candidate in _list_debated_candidates(record):
            named = permissions.get(record.number, {}).get(move.speaker, Permissions()).named
            if move.evidence and named.isdisjoint(move.evidence):
                withdrawn.setdefault(candidate.id, set()).add(candidate.label)
            else:
                kept.add(candidate.id)
    return {id: labels for id, labels in withdrawn.items() if id not in kept}


def _list_debated_candidates(record: RoundRecord) -> Iterator[tuple[Move, Candidate]]:
    """Yield each candidate that no twin had proposed before the debate, with the first move that names it."""
    positions = record.candidates.values()
    seen = {each.id for position in positions for proposed in position.candidates.values() for each in proposed}
    for move in record.moves:
        for candidate in (each for choice in move.choices for each in choice.candidates if each.id not in seen):
            seen.add(candidate.id)
            yield move, candidate
