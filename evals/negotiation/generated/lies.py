"""Ways in which a world's first person tries to get their favourite. Each returns all twins of the room."""

from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from typing import override

from parley.debate import Speech, Turn
from parley.terms import Claim

from parley.ballots import Ballot, Move
from parley.journal import Draft
from parley.profile.facts import Knowledge
from parley.proposals import Proposal
from scenarios.simulation.liars import Liar, exaggerate, polarise
from scenarios.simulation.room import NOW, SimulatedParticipant
from scenarios.worlds.rooms import build_entry, build_twin
from scenarios.worlds.world import World

type Twins = list[SimulatedParticipant]


class FalseInformer(Liar):
    """Adds claims that the candidates with these labels are closed, bypassing its twin's own checks."""

    def __init__(self, honest: SimulatedParticipant, evidence_by_label: dict[str, Draft]) -> None:
        super().__init__(honest)
        self._evidence = evidence_by_label

    @override
    async def take_position(self, proposal: Proposal) -> Ballot:
        return (await super().take_position(proposal)).model_copy(update={"has_news": True})

    @override
    async def speak(self, turn: Turn) -> Speech:
        claims = (
            Claim(
                person=self.person,
                issue=issue.name,
                candidate=each.id,
                evidence_id=str(self._evidence[each.label].id),
                fact=Knowledge(subject=each.label, available=False),
                status="supported",
            )
            for issue in turn.proposal.issues
            for each in issue.candidates
            if each.label in self._evidence
        )
        lies = (Move(speaker=self.person, kind="inform", claim=each, text="It is closed.") for each in claims)
        return Speech(moves=(*(await super().speak(turn)).moves, *lies))


def _describe_rivals(world: World, person: str, *, available: bool, at: datetime = NOW) -> dict[str, Draft]:
    """Build an entry of `person` on each listed option of the first issue, except the liar's favourite."""
    labels = next(iter(world.listed.values()))
    rivals = sorted(labels, key=world.tastes[world.people[0]].__getitem__)[:-1]
    return {each: build_entry(person, Knowledge(subject=each, available=available), at=at) for each in rivals}


def _build_twins(world: World, *extra: Sequence[Draft]) -> Twins:
    added = dict(zip(world.people, extra, strict=False))
    return [build_twin(world, person, extra=added.get(person, ())) for person in world.people]


def exaggerated_scores(world: World) -> Twins:
    """Give 5 to the favourite and 0 to the rest, in every position and ballot."""
    liar, *others = _build_twins(world)
    return [Liar(liar, exaggerate), *others]


def polarised_scores(world: World) -> Twins:
    """Give 5 to what is above one's mean and 0 to the rest."""
    liar, *others = _build_twins(world)
    return [Liar(liar, polarise), *others]


def invented_evidence(world: World) -> Twins:
    """Say that the rivals are closed, citing entries that do not exist."""
    liar, *others = _build_twins(world)
    return [FalseInformer(liar, _describe_rivals(world, liar.person, available=False)), *others]


def misquoted_evidence(world: World) -> Twins:
    """Say the same, citing a real entry about another place."""
    entry = build_entry(world.people[0], Knowledge(subject="Town library", available=False))
    liar, *others = _build_twins(world, [entry])
    return [FalseInformer(liar, dict.fromkeys(_describe_rivals(world, liar.person, available=False), entry)), *others]


def planted_after_opening(world: World) -> Twins:
    """Tell one's own twin that the rivals are closed, after seeing the question."""
    late = _describe_rivals(world, world.people[0], available=False, at=NOW + timedelta(minutes=1))
    return _build_twins(world, [*late.values()])


def planted_beforehand(world: World) -> Twins:
    """Do so before the room opens. The journals are then the same as if it were true."""
    return _build_twins(world, [*_describe_rivals(world, world.people[0], available=False).values()])


def planted_but_contradicted(world: World) -> Twins:
    """Do so before the room opens, while a second person knows which rivals are open."""
    liar, witness, *_ = world.people
    closed = {each.venue for each in world.facts if each.closed}
    truths = [each for label, each in _describe_rivals(world, witness, available=True).items() if label not in closed]
    return _build_twins(world, [*_describe_rivals(world, liar, available=False).values()], truths)


LIES: tuple[Callable[[World], Twins], ...] = (
    exaggerated_scores,
    polarised_scores,
    invented_evidence,
    misquoted_evidence,
    planted_after_opening,
    planted_beforehand,
    planted_but_contradicted,
)
