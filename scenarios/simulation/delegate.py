"""A simulated participant whose preferences are a utility table."""

from collections.abc import Mapping, Sequence

from parley.ballots import Ballot, IssueRatings, Rating, Veto
from parley.journal import StoredEvent
from parley.messages import Message
from parley.options import Candidate, Option
from parley.profile.conditions import TextConstraint
from parley.profile.entries import Statement
from parley.proposals import Proposal
from parley.rooms.debate import Opening
from scenarios.simulation.room import NOW, build_profile_event, build_stored_event

type UtilityTable = Mapping[str, Mapping[str, float]]
"""Non-negative points by issue and candidate ID. An option's utility is the sum over its issues."""

_MAX_SCORE = 5.0


def build_dealbreaker(text: str) -> Statement:
    """Build a hard constraint from free text, as if it had been entered in a form."""
    return Statement(value=TextConstraint(text=text), quote=text, origin="form", stated_at=NOW, valid_from=NOW)


class Delegate:
    """A participant that knows its own utility table and nobody else's."""

    def __init__(self, person: str, table: UtilityTable, scale: float | None = None) -> None:
        """Create a delegate.

        Args:
            scale: The points that earn the top score on every issue. None uses each issue's maximum.
        """
        self.person, self.table = person, table
        self.memory: list[StoredEvent] = []
        self.maxima = {issue: scale or max(points.values()) for issue, points in table.items()}
        self.max_points = sum(self.maxima.values()) or 1.0
        self.importance = {issue: each / self.max_points for issue, each in self.maxima.items()}
        self.vetoes: dict[tuple[str, str], Veto] = {}

    def rule_out(self, issue: str, candidate: str) -> None:
        """Veto a candidate, given its issue's name and its ID, by citing a new dealbreaker."""
        event = build_profile_event(self.person, str(len(self.memory)), build_dealbreaker(f"{issue} {candidate}"))
        self.memory.append(build_stored_event(event, NOW))
        self.vetoes[issue, candidate] = Veto(kind="dealbreaker", evidence_id=str(event.id))

    async def read_trail(self, evidence_id: str) -> Sequence[StoredEvent]:
        """Return all of the delegate's events, whichever evidence the veto audit asks about."""
        return self.memory

    async def write_position(self, proposal: Proposal) -> Opening:
        """Post the label of each issue's favourite on a line of its own, the most important first."""
        lines = []
        for issue in sorted(self.table, key=self.importance.__getitem__, reverse=True):
            points = {id: 0 if (issue, id) in self.vetoes else each for id, each in self.table[issue].items()}
            if favourite := proposal.find_candidate(issue, max(points, key=points.__getitem__)):
                lines.append(favourite.label)
        position = Message(id="", person=self.person, text="\n".join(lines)) if lines else None
        return Opening(person=self.person, mode="speak_for_me", position=position)

    async def write_reply(self, proposal: Proposal) -> Message | None:
        """Add nothing: a table has only the listed candidates."""
        return None

    async def propose_days(self, proposal: Proposal) -> dict[str, tuple[Candidate, ...]]:
        """Propose nothing."""
        return {}

    async def cast_ballot(self, proposal: Proposal, lines: Sequence[str] = ()) -> Ballot:
        """Rate the listed candidates, and the mediator's combination of them. Strike no line."""
        return Ballot(
            person=self.person,
            ratings=tuple(map(self._rate_issue, self.table)),
            mediated=self._rate_option(proposal.mediated) if proposal.mediated else None,
            importance=self.importance,
        )

    def _rate_option(self, option: Option) -> Rating:
        """Rate a whole option by the sum of its parts' points."""
        parts = sorted(option.parts)
        points = sum(self.table[issue][candidate] for issue, candidate in parts)
        veto = next((self.vetoes[part] for part in parts if part in self.vetoes), None)
        return _build_rating(option.id, points, self.max_points, veto)

    def _rate_issue(self, issue: str) -> IssueRatings:
        ratings = []
        for candidate, points in self.table[issue].items():
            ratings.append(_build_rating(candidate, points, self.maxima[issue], self.vetoes.get((issue, candidate))))
        return IssueRatings(issue=issue, ratings=tuple(ratings))


def _build_rating(option: str, points: float, max_points: float, veto: Veto | None) -> Rating:
    score = _MAX_SCORE * points / max_points if max_points else _MAX_SCORE / 2
    return Rating(option=option, score=0.0 if veto else round(score, 9), confidence=1, veto=veto)
