"""Project a room's debate: the versions of its proposal and the moves that led from one to the next.

The graph gets no words of a move, because people can withdraw them later. A secret move, a request for help and a
promise of help also get no speaker and no subject.
"""

from collections.abc import Iterator, Mapping, Sequence

from parley.debate import MEDIATOR

from graph.ontology import Label, Relation, proposal, twin
from parley.ballots import Move, ProposalVersion
from parley.events.room import MoveMade, PoolBuilt, ProposalAmended, RoomOpened, RoundStarted
from parley.identity import project_group
from parley.journal import Episode, select
from parley.records import Attribute, Entity, Fact
from parley.rooms.pool import Pool


def build_debate_facts(episodes: Sequence[Episode], names: Mapping[str, str], since: int = 0) -> list[Fact]:
    """Convert a room's events to facts of its project's group. A version holds from the moment it is put to the vote.

    Args:
        episodes: One whole stream. Any other than a room's gives no facts.
        names: Display names by person ID.
        since: Omit the facts of events before this stream version.
    """
    openings = select(episodes, RoomOpened)
    if not openings:
        return []
    asked = openings[0].event.config.proposal
    fold = _DebateFold(asked.project, asked.id, names)
    return [fact for episode in episodes for fact in fold.apply(episode) if episode.version >= since]


class _DebateFold:
    def __init__(self, project: str, proposal_id: str, names: Mapping[str, str]) -> None:
        self._group, self._proposal, self._names = project_group(project), proposal(proposal_id), names
        self._round, self._version = 1, ProposalVersion(number=1, changes=())
        self._version_node: Entity | None = None
        self._moves: list[tuple[Move, Entity]] = []

    def apply(self, episode: Episode) -> Iterator[Fact]:
        match episode.event:
            case RoundStarted(number=number, incremental=True):
                self._round = number
            case RoundStarted(number=number):
                self._round, self._version = number, ProposalVersion(number=1, changes=())
                self._moves.clear()
            case ProposalAmended(version=version):
                self._version = version
            case PoolBuilt(pool=pool):
                yield from self._add_version(episode, pool)
            case MoveMade(move=move):
                yield from self._add_move(episode, move)
            case _:
                pass

    def _add_version(self, episode: Episode, pool: Pool) -> Iterator[Fact]:
        number, options = self._version.number, tuple(option.id for option in pool.options)
        self._version_node = node = Entity(
            label=Label.PROPOSAL_VERSION,
            key=f"{self._proposal.key}:{self._round}:{number}",
            name=f"version {number}",
            attributes={"proposal": self._proposal.key, "round": self._round, "number": number, "options": options},
        )
        yield self._link(
            episode, self._proposal, Relation.HAS_VERSION, node, f"{node.name} is put to the vote", "version"
        )
        causes = list(map(_identify_move, self._version.changes))
        for move, cause in self._moves:
            if _identify_move(move) in causes:
                yield self._link(episode, cause, Relation.LED_TO, node, f"{cause.name} led to {node.name}")

    def _add_move(self, episode: Episode, move: Move) -> Iterator[Fact]:
        is_named = not (move.secret or move.need or move.commitment)
        attributes: dict[str, Attribute] = {"proposal": self._proposal.key, "kind": move.kind}
        if is_named:
            attributes |= {"speaker": move.speaker, "option": move.option or ""}
        node = Entity(label=Label.MOVE, key=str(episode.id), name=f"a move to {move.kind}", attributes=attributes)
        self._moves.append((move, node))
        if version := self._version_node:
            yield self._link(episode, node, Relation.DEBATES, version, f"{node.name} in the debate of {version.name}")
        if is_named and move.speaker != MEDIATOR:
            speaker = twin(move.speaker, self._names.get(move.speaker, move.speaker))
            yield self._link(episode, speaker, Relation.MADE, node, f"{speaker.name} made {node.name}")

    def _link(
        self, episode: Episode, source: Entity, relation: Relation, target: Entity, text: str, slot: str = ""
    ) -> Fact:
        return Fact(
            group=self._group,
            source=source,
            relation=relation,
            target=target,
            text=text,
            slot=slot,
            valid_at=episode.occurred_at,
            evidence_id=str(episode.id),
        )


def _identify_move(move: Move) -> object:
    """A version holds copies of its moves, in which the status of a claim or a commitment may have changed."""
    return move.speaker, move.kind, move.choices, move.term and move.term.key
