"""Find out what each participant allows now of all that a room has from them."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection, Sequence

from negotiation.state import RoomHistory, RoundRecord
from negotiation.visibility import RoomPermissions
from negotiation.withdrawal.tracing import TakenBack
from parley.ballots import SealedCandidates
from parley.debate import MEDIATOR
from parley.disclosure import Permissions, collect_evidence, list_ratings
from parley.errors import RequestError, TwinError
from parley.identity import is_pseudonym
from parley.messages import Message

log = logging.getLogger(__name__)

type PermissionResolver = Callable[[str, Sequence[Collection[str]]], Awaitable[list[Permissions]]]
"""A twin's `resolve_permissions`."""


async def load_permissions(
    history: RoomHistory, find_resolver: Callable[[str], PermissionResolver], among: Collection[str] | None = None
) -> RoomPermissions:
    """Ask each twin that has disclosed anything, once for all rounds. An unavailable twin is left out.

    Args:
        find_resolver: Takes a person's ID.
        among: Ask only these people.
    """
    project = history.get_config().proposal.project
    permissions: dict[int, dict[str, Permissions]] = {record.number: {} for record in history.rounds}

    async def ask(person: str) -> None:
        cited = {record.number: list_cited_evidence(history, record, person) for record in history.rounds}
        unique = list(dict.fromkeys(cited.values()))
        try:
            allowed = await find_resolver(person)(project, unique)
        except (TwinError, RequestError) as error:
            log.warning("A twin is unavailable; its part is not shown", extra={"twin": person}, exc_info=error)
            return
        for number, ids in cited.items():
            permissions[number][person] = allowed[unique.index(ids)]

    await asyncio.gather(*(ask(person) for person in _list_disclosing(history) if among is None or person in among))
    return permissions


async def load_taken_back(
    history: RoomHistory, find_resolver: Callable[[str], PermissionResolver] | None, among: Collection[str]
) -> TakenBack:
    """Find what these people are known to have taken back. Unlike a reader, a room must not act on a twin's outage."""
    known = await load_permissions(history, find_resolver, among) if find_resolver else None
    return TakenBack(history, assume_permissions(history, known))


def assume_permissions(history: RoomHistory, known: RoomPermissions | None = None) -> RoomPermissions:
    """Complete the `known` permissions as if everybody else, unless erased, still allowed all that they once did."""
    people = _list_disclosing(history)
    permissions = {}
    for record in history.rounds:
        allowed = dict(known[record.number]) if known else {}
        for person in people:
            if person not in allowed:
                allowed[person] = Permissions.allow(list_cited_evidence(history, record, person))
        permissions[record.number] = allowed
    return permissions


def _list_disclosing(history: RoomHistory) -> set[str]:
    """Return who has sent the room anything that needs their twin's permission to be shown."""
    people = {each.person for each in history.get_submissions().select(Message) if each.entry_ids}
    for record in history.ballot_records:
        people.update(move.speaker for move in record.moves)
        people.update(
            each.person for each in record.candidates.values() if each.sources or each.read or not each.secret
        )
        people.update(each.person for each in record.positions.values() if each.quotes or not each.secret)
        people.update(each.person for each in record.counted.values() if not each.secret)
    return {person for person in people if person != MEDIATOR and not is_pseudonym(person)}


def list_cited_evidence(history: RoomHistory, record: RoundRecord, person: str) -> frozenset[str]:
    """Return the IDs of a person's evidence that a round cites or may repeat, and of all that they released."""
    cited = set[str]()
    for submission in history.get_submissions().get_own(person).values():
        if isinstance(submission, Message):
            cited |= submission.entry_ids
    for move in record.moves:
        if move.speaker == person:
            cited.update(move.evidence, (each.id for each in move.echoed))
    for answer in record.list_answers(person):
        if isinstance(answer, SealedCandidates):
            cited.update(answer.read, *(source.evidence for source in answer.sources))
        else:
            cited |= collect_evidence(list_ratings(answer))
    if person in record.positions:
        cited.update(each.evidence_id for each in record.positions[person].quotes)
    if person in record.positions:
        cited.update(record.positions[person].named_limits)
    return frozenset(cited)
