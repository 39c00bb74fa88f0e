"""Random negotiation games with additive utilities, and the simulated participant who plays them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

import numpy as np
from numpy.typing import NDArray

from parley.errors import VoteError
from parley.issues.request import IssueRequest
from parley.journal import StoredEvent
from parley.options import Candidate
from parley.profile.conditions import TextLimit
from parley.profile.entries import Statement
from parley.rooms.ballots import Ballot, IssueRatings, Rating, Veto
from parley.rooms.debate import Message, Opening, Source
from parley.rooms.proposals import Check, Draft, Proposal
from parley.rooms.question import RoomQuestion
from parley.schedule import Interval
from scenarios.simulation.room import NOW, build_choice_issue, build_profile_event, build_stored_event

type UtilityTable = Mapping[str, Mapping[str, float]]
"""Non-negative points by issue and candidate ID. An option's utility is the sum over its issues."""

_MAX_SCORE = 5.0

SIZE = 5
_ISSUES = "ABCDE"


def build_dealbreaker(text: str) -> Statement:
    """Build a hard limit from free text, as if it had been entered in a form."""
    return Statement(value=TextLimit(text=text), quote=text, origin="form", stated_at=NOW, valid_from=NOW)


class Delegate:
    """A participant that knows its own utility table and nobody else's."""

    def __init__(self, person: str, table: UtilityTable, scale: float | None = None) -> None:
        """Create a delegate.

        Args:
            scale: The points that earn the top score on every issue. None uses each issue's maximum.
        """
        self.person = person
        self.table = table
        self.memory: list[StoredEvent] = []
        self.maxima = {issue: scale or max(points.values()) for issue, points in table.items()}
        self.max_points = sum(self.maxima.values()) or 1.0
        self.importance = {issue: maximum / self.max_points for issue, maximum in self.maxima.items()}
        self.vetoes: dict[tuple[str, str], Veto] = {}

    def rule_out(self, issue: str, candidate: str) -> None:
        """Veto a candidate, given its issue's name and its ID, by citing a new dealbreaker."""
        event = build_profile_event(self.person, str(len(self.memory)), build_dealbreaker(f"{issue} {candidate}"))
        self.memory.append(build_stored_event(event, NOW))
        self.vetoes[issue, candidate] = Veto(kind="dealbreaker", evidence_id=str(event.id))

    async def read_trail(self, evidence_id: str) -> Sequence[StoredEvent]:
        """Return all of the delegate's events, whichever evidence the veto audit asks about."""
        return self.memory

    async def write_position(self, question: RoomQuestion) -> Opening:
        """Return a position that lists each issue's favourite candidate on a line, the most important issue first."""
        lines = []
        for issue in sorted(self.table, key=self.importance.__getitem__, reverse=True):
            points = {id: 0 if (issue, id) in self.vetoes else worth for id, worth in self.table[issue].items()}
            if favourite := question.find_candidate(issue, max(points, key=points.__getitem__)):
                lines.append(favourite.label)
        position = Message(id="", person=self.person, text="\n".join(lines)) if lines else None
        return Opening(person=self.person, mode="speak_for_me", position=position)

    async def write_reply(self, question: RoomQuestion) -> Message | None:
        """Return None: a delegate never replies, since its table has only the listed candidates."""
        return None

    async def answer_openly(self, question: RoomQuestion, asked: Sequence[Message]) -> list[Message]:
        """Say nothing: a delegate has only its table."""
        return []

    async def answer_privately(self, question: RoomQuestion, asked: Sequence[str]) -> list[Source]:
        """Tell nothing: a delegate has only its table."""
        return []

    async def check_proposal(self, question: RoomQuestion, draft: Draft) -> Check:
        """Raise VoteError: a table of points cannot judge a text."""
        raise VoteError("a delegate with a table of points can only vote in a poll")

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Return None: a delegate never objects."""
        return None

    async def list_busy_times(self, question: RoomQuestion, days: Sequence[date]) -> list[Interval]:
        """Return no times."""
        return []

    async def propose_days(self, question: RoomQuestion) -> dict[str, tuple[Candidate, ...]]:
        """Propose nothing."""
        return {}

    async def digest_limits(self) -> str:
        """Return "", because its limits never change."""
        return ""

    async def cast_ballot(self, question: RoomQuestion) -> Ballot:
        """Rate the listed candidates by their points."""
        return Ballot(
            person=self.person,
            ratings=tuple(map(self._rate_issue, self.table)),
            importance=self.importance,
        )

    def _rate_issue(self, issue: str) -> IssueRatings:
        """Rate each candidate of an issue by its points."""
        ratings = []
        for candidate, points in self.table[issue].items():
            ratings.append(_build_rating(candidate, points, self.maxima[issue], self.vetoes.get((issue, candidate))))
        return IssueRatings(issue=issue, ratings=tuple(ratings))


def _build_rating(option: str, points: float, max_points: float, veto: Veto | None) -> Rating:
    """Build a rating from points, scaled so that `max_points` gives 5. A vetoed option scores 0."""
    score = _MAX_SCORE * points / max_points if max_points else _MAX_SCORE / 2
    return Rating(option=option, score=0.0 if veto else round(score, 9), confidence=1, veto=veto)


def build_utility_table(rows: Sequence[Sequence[float]]) -> dict[str, dict[str, float]]:
    """Convert `rows[issue][value]` to a table with issues "A", "B", ... and candidates "0", "1", ..."""
    table = {}
    for index, row in enumerate(rows):
        issue = chr(ord("A") + index)
        table[issue] = {str(value): points for value, points in enumerate(row)}
    return table


def build_issues(delegate: Delegate) -> tuple[IssueRequest, ...]:
    """Build a single-choice issue for each issue in a delegate's table."""
    return tuple(build_choice_issue(name, values) for name, values in delegate.table.items())


@dataclass(frozen=True)
class Game:
    """A negotiation over several issues, with additive utilities.

    Attributes:
        points: Shape (people, issues, values). Each person's best deal sums to 1.
        dealbreakers: By person index, the (issue, value) that the person cannot accept.
    """

    points: NDArray[np.float64]
    dealbreakers: Mapping[int, tuple[int, int]]

    def select_people(self, people: Sequence[int]) -> "Game":
        """Return the game restricted to these person indices, renumbered from 0."""
        dealbreakers = {
            index: self.dealbreakers[person] for index, person in enumerate(people) if person in self.dealbreakers
        }
        return Game(self.points[list(people)], dealbreakers)

    def build_delegates(self) -> list[Delegate]:
        """Build an honest delegate for each person, named p0, p1 and so on."""
        people = [
            Delegate(f"p{number}", build_utility_table(points.tolist())) for number, points in enumerate(self.points)
        ]
        for person, (issue, value) in self.dealbreakers.items():
            people[person].rule_out(_ISSUES[issue], str(value))
        return people


def generate_game(people: int, seed: int, number: int) -> Game:
    """Generate a reproducible game with five issues of five values each.

    Issue weights are uniform on the simplex. Values are uniform, rescaled to span 0 to 1. With probability 0.5, a
    person cannot accept their worst value of one issue.

    Args:
        people: The number of participants.
        number: Distinguishes games with the same seed.
    """
    rng = np.random.default_rng([abs(seed), people, number])
    weights = rng.dirichlet(np.ones(SIZE), people)
    values = rng.random((people, SIZE, SIZE))
    values = (values - values.min(axis=2, keepdims=True)) / np.ptp(values, axis=2, keepdims=True)

    issues = {person: int(rng.integers(SIZE)) for person in range(people) if rng.random() < 0.5}
    dealbreakers = {person: (issue, int(values[person, issue].argmin())) for person, issue in issues.items()}
    return Game(weights[:, :, None] * values, dealbreakers)
