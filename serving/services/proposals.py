"""Operations for open proposals and their versions, moves and votes, as stored in the graph."""

from collections.abc import Iterator
from functools import partial
from typing import Annotated

from pydantic import Field

from graph import ontology
from graph.ontology import Relation
from negotiation.deadline import find_deadline
from negotiation.outcomes.turnout import get_turnout
from negotiation.state import RoomHistory
from parley.errors import RequestError
from parley.events.room import BallotCounted, MoveMade
from parley.identity import project_group
from parley.journal import Episode, select
from parley.proposals import format_option
from parley.records import Fact
from parley.rooms.config import RoomConfig
from parley.schedule import Timestamp
from serving.auth.access import Access
from serving.auth.rules import SIGNED_IN, in_proposal
from serving.projection.recounts import read_listed_room, read_stream
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.rooms import MoveOut, OpenProposal, ProposalStatus, VersionOut, VoteOut
from serving.services.operation import operation
from serving.views.room_view import RoomView, identify_reader

_MAX_OWN_ROOMS = 1_000


@operation(SIGNED_IN)
async def list_open_proposals(replica: Replica, access: Access, project: Uid | None = None) -> list[OpenProposal]:
    """List the proposals of open rooms, oldest first: in all your projects or in one."""
    proposals: list[OpenProposal] = []
    project_ids = {each.id for each in await access.list_projects()}
    own_rooms = await replica.adapters.journal.list_person_rooms(access.caller.person or "", _MAX_OWN_ROOMS)
    for opening in await replica.adapters.journal.list_room_configs(undecided=True):
        config = opening.event.config
        if project not in (None, config.proposal.project):
            continue
        if config.proposal.project not in project_ids and opening.stream not in own_rooms:
            continue
        history = RoomHistory(await read_listed_room(replica.adapters.journal, opening.stream))
        if history.status != "open":
            continue
        proposal = config.proposal
        proposals.append(
            OpenProposal(
                proposal_id=proposal.id,
                room_id=proposal.room,
                project=proposal.project,
                question=proposal.question,
                phase=history.phase,
                closes_at=find_deadline(history),
                turnout=get_turnout(history),
            )
        )
    return proposals


@operation(in_proposal("pid"))
async def get_proposal_status(
    replica: Replica,
    access: Access,
    pid: Uid,
    as_of: Annotated[Timestamp | None, Field(description="The time of interest. Defaults to now.")] = None,
) -> ProposalStatus:
    """Get a proposal's outcome, version, and visible votes and moves, now or at an earlier time."""
    config, episodes = await _load_proposal(pid, replica)
    at = as_of or max(replica.adapters.clock.now(), episodes[-1].occurred_at)
    list_facts = partial(replica.stores.graph.list_facts, project_group(config.proposal.project), at)
    facts = await list_facts(relation=Relation.VOTED)
    versions = await list_facts(relation=Relation.HAS_VERSION, source=ontology.proposal(pid))
    moves, effects = await list_facts(relation=Relation.DEBATES), await list_facts(relation=Relation.LED_TO)
    view = await RoomView.load(
        episodes, await identify_reader(RoomHistory(episodes).get_config(), access), replica.twin
    )
    state = view.rewind_to(max((each.version for each in episodes if each.occurred_at <= at), default=1)).build_state()
    options = (option for record in view.history.ballot_records for option in record.options)
    labels = {option.id: format_option(option, state.issues) for option in options}
    ballots = select(view.episodes, BallotCounted)
    visible = {str(each.id) for each in ballots if view.find_round(each).visibility.shows(each.event.ballot.person)}
    votes = [_present_vote(fact, labels) for fact in facts if fact.slot == pid and fact.evidence_id in visible]
    return ProposalStatus(
        proposal_id=pid,
        room_id=config.proposal.room,
        question=config.proposal.question,
        status=state.verdict.outcome if state.verdict and state.status == "closed" else state.status,
        provisional=state.verdict is not None and state.verdict.provisional,
        best_guess=state.verdict is not None and state.verdict.best_guess,
        as_of=at,
        votes=sorted(votes, key=lambda vote: vote.person),
        version=_present_version(versions[-1], labels) if versions else None,
        moves=list(_present_moves(moves, effects, view)),
        winner=state.winner,
    )


def _present_version(fact: Fact, labels: dict[str, str]) -> VersionOut:
    attributes = fact.target.attributes
    ids = attributes["options"]
    assert isinstance(ids, tuple)
    return VersionOut(
        round=int(str(attributes["round"])),
        number=int(str(attributes["number"])),
        options={id: label for id, label in labels.items() if id in ids},
        valid_from=fact.valid_at,
        invalid_at=fact.invalid_at,
    )


def _present_moves(moves: list[Fact], effects: list[Fact], view: RoomView) -> Iterator[MoveOut]:
    """The graph says which moves had been made. Their content comes from the room, as this reader may see it today."""
    episodes = {str(episode.id): episode for episode in select(view.episodes, MoveMade)}
    led_to = {fact.source.key: int(str(fact.target.attributes["number"])) for fact in effects}
    for fact in moves:
        episode = episodes.get(fact.evidence_id)
        published = view.find_round(episode).publish_move(episode.event.move) if episode else None
        if published:
            yield MoveOut(
                round=int(str(fact.target.attributes["round"])),
                at=fact.valid_at,
                move=published,
                led_to=led_to.get(fact.source.key),
            )


def _present_vote(fact: Fact, labels: dict[str, str]) -> VoteOut:
    attributes = fact.target.attributes
    choice = str(attributes.get("choice", ""))
    ids, points = attributes.get("options", []), attributes.get("scores", [])
    assert isinstance(ids, (list, tuple)) and isinstance(points, (list, tuple))
    return VoteOut(
        person=fact.source.key,
        choice=choice,
        label=labels.get(choice, "none of the options"),
        confidence=float(str(attributes.get("confidence", 0.0))),
        scores={str(id): float(str(score)) for id, score in zip(ids, points, strict=True)},
        valid_from=fact.valid_at,
        invalid_at=fact.invalid_at,
    )


async def _load_proposal(pid: str, replica: Replica) -> tuple[RoomConfig, list[Episode]]:
    for opening in await replica.adapters.journal.list_room_configs(proposal=pid):
        config = opening.event.config
        return config, await read_stream(replica.adapters.journal, opening.stream)
    raise RequestError(f"There is no proposal {pid!r}.", 404, "Open a room: POST /rooms.")
