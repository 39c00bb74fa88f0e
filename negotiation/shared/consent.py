"""What a person's yes covers: the limits that stood against that version of the option when they gave it.

An answer counts only for the very option that it was given for. A veto also holds against an added option with the same
label, or at an overlapping time.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple, get_args

from negotiation.shared.opinions import Target
from parley.events.room import BallotCast, ResultReached, RoomOpened, RoundStarted, Submitted, TwinAbsent
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.journal import StoredEvent
from parley.options import NO_OPINION, Candidate
from parley.rooms.ballots import Ballot, Rating
from parley.rooms.outcomes import PendingReason
from parley.rooms.submissions import (
    BallotAccepted,
    CandidateAnswer,
    IssuesReviewed,
    Joined,
    ProfileChanged,
    Submission,
    Vote,
)
from parley.text.words import split_words


class Listing(NamedTuple):
    """A candidate in its issue."""

    issue: Issue
    candidate: Candidate

    @property
    def target(self) -> Target:
        """The issue's name and the candidate's ID."""
        return self.issue.name, self.candidate.id

    @property
    def subject(self) -> Candidate:
        """What a person who accepts it agrees to take, or to give up."""
        return self.issue.find_subject(self.candidate).original

    @property
    def name(self) -> tuple[str, str]:
        """Its subject's label, without case and punctuation. For a task, also the ID of who would do it."""
        label = " ".join(split_words(self.subject.label)) or self.subject.label
        return label, self.candidate.id if isinstance(self.issue, AssignmentIssue) else ""

    @property
    def is_time(self) -> bool:
        """Whether it is one of the times on offer."""
        return self.issue.is_time(self.candidate)

    @property
    def can_be_vetoed(self) -> bool:
        """Whether it asks anything of anybody, unlike a "no", an abstention or dropping something."""
        return self.candidate.is_choice and not (self.issue.declines(self.candidate) or self.candidate.given_up)

    def has_terms_of(self, other: "Listing") -> bool:
        """Return whether both offer the same thing with the same details and goal or, for tasks, the same demands."""
        if isinstance(self.issue, AssignmentIssue) and isinstance(other.issue, AssignmentIssue):
            return (self.subject, self.issue.demands) == (other.subject, other.issue.demands)
        return (self.subject, self.issue.goal) == (other.subject, other.issue.goal)

    def overlaps(self, other: "Listing") -> bool:
        """Return whether both are times on offer, and share some of their time or repeat alike."""
        if not (self.is_time and other.is_time):
            return False
        first = self.subject
        second = other.subject
        if first.start and first.end and second.start and second.end:
            return first.start < second.end and second.start < first.end
        return first.attributes.recurrence is not None and first.attributes.recurrence == second.attributes.recurrence


class IssueDiff:
    """The difference between two versions of a room's issues. A changed candidate counts as removed and added.

    Attributes:
        before: The candidates of the earlier version.
        after: Those of the later one.
        removed: Those that only the earlier one has.
        added: Those that only the later one has.
    """

    def __init__(self, before: Sequence[Issue], after: Sequence[Issue]) -> None:
        self.before = index_listings(before)
        self.after = index_listings(after)
        self.removed = _find_missing(self.before, self.after)
        self.added = _find_missing(self.after, self.before)

    def identify(self, target: Target) -> Hashable:
        """Return a key that identifies an earlier candidate across versions: its name and time.

        One that is unknown or cannot be vetoed is identified by its target.
        """
        listing = self.before.get(target)
        if listing is None or not listing.can_be_vetoed:
            return target
        return listing.name, listing.subject.timing

    def list_heirs(self, target: Target) -> list[Target]:
        """Return the added candidates that inherit a veto of an earlier one: by the same name, or an overlapping time.

        For a removed candidate, this includes the ID that it would get if somebody proposed it again.
        """
        old = self.before.get(target)
        if old is None or not old.can_be_vetoed:
            return []
        alike = [new for new in self.added.values() if new.name == old.name or new.overlaps(old)]
        heirs = [new.target for new in alike if new.can_be_vetoed]
        as_idea = old.issue.name, old.candidate.label.lower()
        if target in self.removed and old.issue.takes_ideas and as_idea not in self.after:
            heirs.append(as_idea)  # anybody may propose it again
        return heirs


def index_listings(issues: Sequence[Issue]) -> dict[Target, Listing]:
    """Return every candidate of the issues."""
    return {(issue.name, listed.id): Listing(issue, listed) for issue in issues for listed in issue.candidates}


def _find_missing(listings: dict[Target, Listing], others: dict[Target, Listing]) -> dict[Target, Listing]:
    """Return the listings that `others` lacks, or has on other terms."""
    kept = {target for target in listings.keys() & others.keys() if listings[target].has_terms_of(others[target])}
    return {target: listing for target, listing in listings.items() if target not in kept}


class Consent(NamedTuple):
    """The limits despite which a person accepts something. Accepting a doubt is not accepting a violation.

    Attributes:
        doubts: The evidence IDs and `PendingReason`s that need no further question.
        violations: The evidence IDs among them that cast no veto either.
        joint: The evidence IDs that are accepted only for a combination of parts that are each accepted.
    """

    doubts: frozenset[str] = frozenset()
    violations: frozenset[str] = frozenset()
    joint: frozenset[str] = frozenset()

    @classmethod
    def join(cls, consents: Iterable["Consent"]) -> "Consent":
        """Return the consent to everything that one of these covers."""
        joined = cls()
        for other in consents:
            joined = cls(joined.doubts | other.doubts, joined.violations | other.violations, joined.joint | other.joint)
        return joined

    def settle(self, rating: Rating) -> Rating:
        """Return a rating without the doubts that the person has accepted.

        A veto ends, leaving a neutral score, only if they have accepted all of its causes.
        """
        if self is NO_CONSENT or not rating.obstacles or (rating.veto and not rating.violations <= self.violations):
            return rating
        unknown = tuple(id for id in rating.unknown_limits if id not in self.doubts)
        if rating.veto:
            return rating.replace(unknown_limits=unknown, veto=None, score=NO_OPINION)
        return rating.replace(unknown_limits=unknown)


NO_CONSENT = Consent()


@dataclass
class _Findings:
    """What a twin has told the room. If a vote comes first, it is filled in when the twin next answers."""

    ballot: Ballot | None = None


class _Basis(NamedTuple):
    """What a vote, answer or question rests on: the version of the issues, the twin's findings, and its time."""

    version: int
    findings: _Findings
    at: datetime
    is_question: bool = False


def _index_doubts(ballot: Ballot) -> dict[Target, tuple[str, ...]]:
    """Return the evidence IDs of the unknown limits, for each target that the twin neither clears nor vetoes."""
    ratings = ballot.index_ratings()
    return {target: rating.unknown_limits for target, rating in ratings.items() if rating.status == "unknown"}


class ConsentLog:
    """What each vote and answer of a room was about. It is built from the room's events, in their order.

    Attributes:
        ballots: By person, each ballot of their twin with the version that it is about, oldest first.
    """

    def __init__(self) -> None:
        self.ballots: defaultdict[str, list[tuple[int, Ballot]]] = defaultdict(list)
        self._issues: list[tuple[Issue, ...]] = []  # by version
        self._counted_version = 0
        self._findings: defaultdict[str, _Findings] = defaultdict(_Findings)  # by person
        self._bases: dict[str, _Basis] = {}  # by the ID of a submission or a question
        self._rated: set[Target] = set()
        self._offered: frozenset[Target] = frozenset()  # as of the latest result
        self._shown: dict[str, frozenset[Target]] = {}  # by the ID of a submission
        self._revisions: dict[tuple[int, int], IssueDiff] = {}
        self._doubts: defaultdict[str, list[dict[Target, tuple[str, ...]]]] = defaultdict(list)  # like `ballots`
        self._last_ballots: dict[str, int] = {}  # by the ID of a vote, the index of its twin's ballot then

    def record(self, stored: StoredEvent) -> None:
        """Note the issues or the ballot in the next event, or which of them a vote or question rests on."""
        match stored.event:
            case RoomOpened(config=config):
                self._issues.append(config.question.issues)
            case RoundStarted():
                self._counted_version = len(self._issues) - 1
            case BallotCast(ballot=ballot):
                self.ballots[ballot.person].append((self._counted_version, ballot))
                self._doubts[ballot.person].append(_index_doubts(ballot))
                if self._findings[ballot.person].ballot:
                    del self._findings[ballot.person]
                self._findings[ballot.person].ballot = ballot
                self._rated.update(ballot.index_ratings())
            case TwinAbsent(absence=absence) if self._findings[absence.person].ballot is None:
                self._findings[absence.person].ballot = Ballot(person=absence.person)
            case ResultReached(result=result):
                self._offered = frozenset(self._rated)
                for question in result.questions:
                    findings = self._findings[question.person]
                    basis = _Basis(self._counted_version, findings, stored.recorded_at, is_question=True)
                    self._bases[question.id] = basis
            case Submitted(submission=submission):
                id = str(stored.id)
                self._shown[id] = self._offered
                if isinstance(submission, Vote):
                    self._last_ballots[id] = max(0, len(self._doubts[submission.person]) - 1)
                self._record_submission(id, submission, stored.recorded_at)

    def get_version(self, id: str) -> int:
        """Return how many edits preceded the vote with this journal ID or, for an answer, its question."""
        return self._bases[id].version

    def compare(self, before: int, after: int) -> IssueDiff:
        """Return the difference between two versions of the issues."""
        if (before, after) not in self._revisions:
            self._revisions[before, after] = IssueDiff(self._issues[before], self._issues[after])
        return self._revisions[before, after]

    def was_shown(self, id: str, target: Target, version: int) -> bool:
        """Return whether something was on the ballot when the vote or answer with this journal ID was given.

        A ballot shows a task whoever may get it, and every day of an open time.

        Args:
            version: The version of the issues that `target` is from.
        """
        then = self.get_version(id)
        diff = self.compare(then, version)
        if target in diff.added:
            return False
        if target in diff.before or target in self._shown[id]:
            return True

        name, _ = target
        for issue in self._issues[then]:
            if issue.name == name:
                return issue.subject_kind == "task" or (issue.subject_kind == "time" and not issue.candidates)
        return False

    def list_doubts(self, id: str, person: str, target: Target) -> set[str]:
        """Return the limits that `target` may break, by the twin's ballots at or since the vote with this ID."""
        found: set[str] = set()
        for doubts in self._doubts[person][self._last_ballots[id] :]:
            found.update(doubts.get(target, ()))
        return found

    def find_vote_consent(self, id: str, target: Target) -> Consent:
        """Return the limits that a yes to `target` overrides, in the vote with this journal ID.

        Those are the doubts and violations in the twin's ballot that the vote responds to, but never a booking.
        """
        doubts = {*get_args(PendingReason)}
        violations: set[str] = set()
        if rating := self._find_rating(id, target):
            if not (rating.veto and rating.veto.booked):
                doubts.update(rating.unknown_limits)
                violations.update(rating.violations)
            if rating.avoidable_veto:
                violations.add(rating.avoidable_veto.evidence_id)

        joint: set[str] = set()
        if ballot := self._find_ballot(id):
            clashes = (clash for clash in ballot.clashes if target in clash.parts)
            joint.update(ballot.sum_limits, *(clash.limits for clash in clashes))
        return Consent(frozenset(doubts | violations), frozenset(violations), frozenset(joint))

    def find_answer_consent(self, id: str, target: Target, asked: Iterable[str]) -> Consent:
        """Return the limits that a yes to `target` overrides, in the answer with this journal ID.

        Those are the evidence IDs that were `asked` about. One that was only a doubt then is not accepted as a
        violation.
        """
        rating = self._find_rating(id, target)
        doubts = frozenset(asked)
        if not self._bases[id].is_question:
            return Consent(doubts)
        if rating is None:  # the twin was absent, so the question came from what the room recalled
            return Consent(doubts, doubts)
        return Consent(doubts, doubts.intersection(rating.violations))

    def _find_ballot(self, id: str) -> Ballot | None:
        """Return the twin's ballot that the submission with this ID responds to, if any.

        One with a veto whose evidence is newer than the submission does not count: nobody could have accepted that.
        """
        basis = self._bases[id]
        ballot = basis.findings.ballot
        return None if ballot and ballot.vetoed_since and ballot.vetoed_since > basis.at else ballot

    def _find_rating(self, id: str, target: Target) -> Rating | None:
        """Return the twin's rating on a target, as it stood for the submission with this ID."""
        ballot = self._find_ballot(id)
        return ballot.index_ratings().get(target) if ballot else None

    def _record_submission(self, id: str, submission: Submission, at: datetime) -> None:
        """Note what a vote or answer rests on, or forget the findings that a submission makes out of date."""
        match submission:
            case CandidateAnswer(question=question) if question in self._bases:
                self._bases[id] = self._bases[question]
            case Vote(version=int(version)) if version < len(self._issues) - 1:  # an edit overtook it
                self._bases[id] = _Basis(version, _Findings(), at)
            case Vote(version=int(version), is_delayed=True):
                self._bases[id] = _Basis(version, _Findings(), at)
                self._shown[id] = frozenset()
            case Vote(person=person) | CandidateAnswer(person=person) | BallotAccepted(person=person):
                self._bases[id] = _Basis(len(self._issues) - 1, self._findings[person], at)
            case ProfileChanged(person=person) | Joined(person=person):
                self._findings.pop(person, None)
            case IssuesReviewed(issues=issues) if issues:
                self._issues.append(issues)
                self._findings.clear()
