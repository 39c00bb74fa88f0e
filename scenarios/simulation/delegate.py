"""A simulated participant whose preferences are a utility table.

It debates with the same code as a twin. Only the matching of options is replaced by the table.
"""

from collections.abc import Mapping, Sequence
from heapq import nlargest
from operator import itemgetter

from actors.moves.interface import MoveRequest
from actors.moves.offline import OfflinePolicy
from parley.debate import Speech, Turn

from parley.ballots import Ballot, CountedBallot, IssueRatings, Rating, SealedCandidates, Veto
from parley.journal import Episode
from parley.options import Candidate, Choice, Option, make_option
from parley.profile.conditions import TextConstraint
from parley.profile.entries import Statement
from parley.proposals import Proposal
from parley.questions import Issue
from scenarios.simulation.room import NOW, build_episode, build_profile_draft

type UtilityTable = Mapping[str, Mapping[str, float]]
"""Non-negative points by issue and candidate ID. An option's utility is the sum over its issues."""

_MAX_SCORE = 5.0
_MAX_PROPOSALS = 3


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
        self.memory: list[Episode] = []
        self.maxima = {issue: scale or max(points.values()) for issue, points in table.items()}
        self.max_points = sum(self.maxima.values()) or 1.0
        self.importance = {issue: each / self.max_points for issue, each in self.maxima.items()}
        self.vetoes: dict[tuple[str, str], Veto] = {}

    def rule_out(self, issue: str, candidate: str) -> None:
        """Veto a candidate, citing a new dealbreaker.

        Args:
            issue: The issue's name.
            candidate: The candidate's ID.
        """
        event = build_profile_draft(self.person, str(len(self.memory)), build_dealbreaker(f"{issue} {candidate}"))
        self.memory.append(build_episode(event, NOW))
        self.vetoes[issue, candidate] = Veto(kind="dealbreaker", evidence_id=str(event.id), reason="a dealbreaker")

    async def read_trail(self, evidence_id: str) -> Sequence[Episode]:
        """Return all of the delegate's events, whichever evidence the veto audit asks about."""
        return self.memory

    def sum_points(self, picks: Mapping[str, str]) -> float:
        """Return the utility of a deal, given as candidate IDs by issue. Unknown issues count as 0."""
        return sum(self.table[issue][candidate] for issue, candidate in picks.items() if issue in self.table)

    def list_favourites(self) -> list[dict[str, str]]:
        """Return the three best deals without a vetoed candidate, best first, as candidate IDs by issue."""
        best: list[tuple[float, dict[str, str]]] = [(0.0, {})]
        for issue, points in self.table.items():
            allowed = nlargest(
                _MAX_PROPOSALS, (x for x in points if (issue, x) not in self.vetoes), key=points.__getitem__
            )
            extended = [(total + points[each], {**picks, issue: each}) for total, picks in best for each in allowed]
            best = nlargest(_MAX_PROPOSALS, extended, key=itemgetter(0))
        return [picks for _, picks in best]

    def build_rating(self, option: str, points: float, max_points: float, veto: Veto | None) -> Rating:
        """Scale points to a score from 0 to 5. A veto scores 0; a `max_points` of 0 gives the neutral 2.5.

        Args:
            option: The ID of the option or candidate.
            points: Its utility to the person.
            max_points: The utility that scores 5.
        """
        score = 0.0 if veto else _MAX_SCORE * points / max_points if max_points else _MAX_SCORE / 2
        return Rating(option=option, score=round(score, 9), confidence=1, veto=veto)

    async def propose_candidates(self, proposal: Proposal) -> SealedCandidates:
        """Propose nothing: the candidates are given."""
        return SealedCandidates(person=self.person)

    async def take_position(self, proposal: Proposal) -> Ballot:
        """Score every candidate and propose the three best deals."""
        candidates = {(issue.name, each.id): each for issue in proposal.issues for each in issue.candidates}
        proposed = (
            [Choice(issue=pick[0], candidates=(candidates[pick],)) for pick in each.items()]
            for each in self.list_favourites()
        )
        return Ballot(
            person=self.person,
            ratings=tuple(map(self._score_issue, self.table)),
            proposals=tuple(map(make_option, proposed)),
            importance=self.importance,
        )

    def _score_issue(self, issue: str) -> IssueRatings:
        candidate_points = self.table[issue].items()
        ratings = (
            self.build_rating(each, points, self.maxima[issue], self.vetoes.get((issue, each)))
            for each, points in candidate_points
        )
        return IssueRatings(issue=issue, ratings=tuple(ratings))

    async def vote(self, proposal: Proposal, options: Sequence[Option]) -> CountedBallot:
        """Score the options from the table.

        Args:
            proposal: The room's question and its issues.
            options: The complete answers to vote on. Each has one choice for every issue.
        """
        return CountedBallot(person=self.person, ratings=tuple(map(self._score_option, options)))

    def _score_option(self, option: Option) -> Rating:
        picks = {choice.issue: choice.candidates[0].id for choice in option.choices}
        points = self.sum_points(picks)
        veto = next((self.vetoes[pick] for pick in picks.items() if pick in self.vetoes), None)
        return self.build_rating(option.id, points, self.max_points if self.table else 0.0, veto)

    async def speak(self, turn: Turn) -> Speech:
        """Choose moves by the same rules as a twin."""
        return await OfflinePolicy().choose(MoveRequest(turn, (), frozenset(), turn.index_ratings(), _suggest_nothing))


async def _suggest_nothing(issue: Issue) -> Sequence[Candidate]:
    """A utility table has only the listed candidates."""
    return ()
