"""What a person's yes covers: the constraints that stood against that version of the option when they gave it."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple, get_args

from negotiation.people.listings import IssueDiff, Target
from parley.ballots import Ballot, CountedBallot, Rating
from parley.events.room import (
    BallotCast,
    BallotCounted,
    PoolBuilt,
    ResultReached,
    RoomOpened,
    RoundStarted,
    Submitted,
    TwinAbsent,
)
from parley.journal import Episode
from parley.options import NO_OPINION, Option
from parley.outcomes import PendingReason
from parley.questions import Issue
from parley.rooms.submissions import CandidateAnswer, IssuesReviewed, Joined, ProfileChanged, Submission, Vote


class Consent(NamedTuple):
    """The constraints despite which a person accepts something. Accepting a doubt is not accepting a violation.

    Attributes:
        doubts: The evidence IDs and `PendingReason`s that need no further question.
        violations: The evidence IDs among them that cast no veto either.
    """

    doubts: frozenset[str] = frozenset()
    violations: frozenset[str] = frozenset()

    @classmethod
    def join(cls, consents: Iterable["Consent"]) -> "Consent":
        """Return the consent to everything that one of these covers."""
        joined = cls()
        for each in consents:
            joined = cls(joined.doubts | each.doubts, joined.violations | each.violations)
        return joined

    def settle(self, rating: Rating) -> Rating:
        """Return a rating on a candidate without what is covered. A veto ends only if all of its causes are."""
        if not rating.obstacles or (rating.veto and not rating.violations <= self.violations):
            return rating
        unknown = tuple(id for id in rating.unknown_constraints if id not in self.doubts)
        if rating.veto:
            return rating.replace(unknown_constraints=unknown, veto=None, score=NO_OPINION, reasons=())
        return rating.replace(unknown_constraints=unknown)


@dataclass
class _Findings:
    """What a twin has told the room. If a vote comes first, it is filled in when the twin next answers."""

    position: Ballot | None = None
    ballot: CountedBallot | None = None


class _Basis(NamedTuple):
    version: int
    findings: _Findings
    at: datetime
    is_question: bool = False


class ConsentLog:
    """What each vote and answer of a room was about. It is built from the room's events, in their order.

    Attributes:
        options: Everything that was ever put to the vote, by ID.
        positions: By person, each position of their twin with the version that it is about, oldest first.
    """

    def __init__(self) -> None:
        self.options: dict[str, Option] = {}
        self.positions = defaultdict[str, list[tuple[int, Ballot]]](list)
        self._issues: list[tuple[Issue, ...]] = []  # by version
        self._counted_version = 0
        self._findings = defaultdict[str, _Findings](_Findings)  # by person
        self._bases: dict[str, _Basis] = {}  # by the ID of a submission or a question
        self._revisions: dict[tuple[int, int], IssueDiff] = {}

    def record(self, episode: Episode) -> None:
        """Take in the next event of the room's stream."""
        match episode.event:
            case RoomOpened(config=config):
                self._issues.append(config.proposal.issues)
            case RoundStarted():
                self._counted_version = len(self._issues) - 1
            case PoolBuilt(pool=pool):
                self.options |= {option.id: option for option in pool.options}
            case BallotCast(position=position):
                self.positions[position.person].append((self._counted_version, position))
                if self._findings[position.person].position:
                    del self._findings[position.person]
                self._findings[position.person].position = position
            case BallotCounted(ballot=ballot):
                self._findings[ballot.person].ballot = ballot
            case TwinAbsent(absence=absence) if self._findings[absence.person].position is None:
                self._findings[absence.person].position = Ballot(person=absence.person)
            case ResultReached(verdict=verdict):
                for question in verdict.questions:
                    findings = self._findings[question.person]
                    self._bases[question.id] = _Basis(
                        self._counted_version, findings, episode.recorded_at, is_question=True
                    )
            case Submitted(submission=submission):
                self._record_submission(str(episode.id), submission, episode.recorded_at)
            case _:
                pass

    def get_version(self, id: str) -> int:
        """Return how many edits preceded the vote with this journal ID or, for an answer, its question."""
        return self._bases[id].version

    def compare(self, before: int, after: int) -> IssueDiff:
        """Return the difference between two versions of the issues."""
        if (before, after) not in self._revisions:
            self._revisions[before, after] = IssueDiff(self._issues[before], self._issues[after])
        return self._revisions[before, after]

    def find_vote_consent(self, id: str, target: Target) -> Consent:
        """Return what a yes to a candidate covers in the vote with this journal ID. It never covers a booking."""
        doubts, violations = {*get_args(PendingReason)}, set[str]()
        findings = self._bases[id].findings
        if findings.position and not findings.position.importing:
            doubts.remove("import")  # Text that waits now may be newer than the vote.
        rating, ballot = self._find_rating(id, target), findings.ballot
        if rating and not (rating.veto and rating.veto.booked):
            doubts.update(rating.unknown_constraints)
            violations.update(rating.violations)
            if rating.score == 0:  # such as a dish against a diet, which vetoes only a menu with nothing else
                violations.update(set(rating.evidence) - doubts)
        for whole in ballot.ratings if ballot else ():
            if whole.joint_constraints and target in self.options[whole.option].parts:
                doubts.update(whole.joint_constraints)
        return Consent(frozenset(doubts | violations), frozenset(violations))

    def find_answer_consent(self, id: str, target: Target, asked: Iterable[str]) -> Consent:
        """Return what the answer with this journal ID covers: the evidence that was `asked` about, as it was."""
        rating, doubts = self._find_rating(id, target), frozenset(asked)
        if not self._bases[id].is_question:
            return Consent(doubts)
        if rating is None:  # the twin was absent, so the question came from what the room recalled
            return Consent(doubts, doubts)
        return Consent(doubts, doubts & rating.violations)

    def _find_rating(self, id: str, target: Target) -> Rating | None:
        basis = self._bases[id]
        position = basis.findings.position
        if position is None or (position.vetoed_since and position.vetoed_since > basis.at):
            return None
        return position.index_ratings().get(target)

    def _record_submission(self, id: str, submission: Submission, at: datetime) -> None:
        match submission:
            case CandidateAnswer(question=question) if question in self._bases:
                self._bases[id] = self._bases[question]
            case Vote(version=int(version)) if version < len(self._issues) - 1:  # an edit overtook it
                self._bases[id] = _Basis(version, _Findings(), at)
            case Vote(version=int(version), is_delayed=True):
                self._bases[id] = _Basis(version, _Findings(), at)
            case Vote(person=person) | CandidateAnswer(person=person):
                self._bases[id] = _Basis(len(self._issues) - 1, self._findings[person], at)
            case ProfileChanged(person=person) | Joined(person=person):
                self._findings.pop(person, None)
            case IssuesReviewed(issues=issues) if issues:
                self._issues.append(issues)
                self._findings.clear()
            case _:
                pass
