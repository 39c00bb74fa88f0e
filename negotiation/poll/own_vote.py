"""What one person has told a room themselves, as it applies to the room's current options.

An answer lapses when its option is removed. A veto stays with that time or label. A "no" to what may break one of
the person's limits answers the question whether it is possible for them, and so is a veto.
"""

from collections.abc import Hashable, Iterable, Iterator, Mapping
from typing import NamedTuple

from negotiation.shared.consent import NO_CONSENT, Consent, IssueDiff, Listing
from negotiation.shared.opinions import Target
from negotiation.shared.submissions import Submissions
from parley.issues import Issue
from parley.options import REFUSED_BELOW, Candidate
from parley.rooms.ballots import Rating
from parley.rooms.submissions import BallotAccepted, CandidateAnswer, Left, Mark, Removed, Submission, Vote


class OwnMark(NamedTuple):
    """A mark on a current candidate.

    Attributes:
        evidence_id: The journal ID of its submission.
        question: The ID of the question that it answers. None in a vote.
        origin: Set if it is a veto that the candidate inherits: `IssueDiff.identify` of the one that it was cast on.
        is_implied: It is the "impossible" that follows from a "no", and so ends when that is changed.
    """

    mark: Mark
    evidence_id: str
    question: str | None
    consent: Consent
    origin: Hashable | None = None
    is_implied: bool = False


class OwnVote:
    """One person's current vote and answers.

    Attributes:
        marks: The latest mark that counts, on each candidate.
        possibilities: The latest mark on whether a candidate is possible. A later low score does not take it back.
        cast: The scores of their vote. Answers to questions and inherited vetoes are not in it.
        unseen_times: The times that were added after their vote, and that they have yet to answer.
        removed_vetoes: What they have vetoed and the organiser has removed, each with the journal ID of the veto.
        is_given: The person has voted or answered about a candidate.
        has_delegated: They leave it to their twin, whatever leads.
        has_responded: They have voted or accepted their ballot, even if that no longer holds.
    """

    def __init__(self, person: str, submissions: Submissions) -> None:
        self.person = person
        self._log = submissions.log
        self._version = submissions.version
        self._consents: dict[Target, Consent] = {}
        self._missed_drops = False
        self._confirmed = _index_confirmed(submissions.get_own(person).values())

        self.marks: dict[Target, OwnMark] = {}
        self.possibilities: dict[Target, OwnMark] = {}
        self.cast: dict[Target, float] = {}
        self.unseen_times: set[Target] = set()
        self.removed_vetoes: dict[Hashable, tuple[Listing, str]] = {}

        self.has_delegated = False
        self.has_responded = False
        self._acceptance: str | None = None
        self._read_responses(submissions)

        standing = self._read(submissions)
        self.is_given = bool(standing)
        for own in standing:
            if own.origin is None:
                self._add_current(own)
            else:
                self._set_latest(own)

    @property
    def has_voted(self) -> bool:
        """Whether the person has rated a candidate."""
        return any(own.mark.is_rating for own in self.marks.values())

    @property
    def is_outdated(self) -> bool:
        """Whether, since the person's vote, a time was added that they have not answered, or what to drop changed."""
        return bool(self.unseen_times) or self._missed_drops

    def favours(self, target: Target) -> bool:
        """Return whether the person chose a candidate, or scored it above neutral."""
        return target in self.marks and self.marks[target].mark.is_in_favour

    def get_consent(self, target: Target) -> Consent:
        """Return the limits despite which the person accepts a candidate."""
        return self._consents.get(target, NO_CONSENT)

    def list_unaccepted(self, target: Target, rating: Rating) -> frozenset[str]:
        """Return the evidence IDs of the limits in the twin's `rating` that `get_consent` does not cover."""
        consent = self.get_consent(target)
        return (rating.violations - consent.violations) | (set(rating.unknown_limits) - consent.doubts)

    def drop_confirmed(self, target: Target, rating: Rating) -> Rating:
        """Return the twin's `rating` without the doubts that the person has settled by answering a question."""
        return Consent(doubts=frozenset(self._confirmed.get(target, ()))).settle(rating)

    def passes_over(self, issue: Issue, candidate: Candidate) -> bool:
        """Return whether the person chose a rival of the candidate."""
        target = issue.name, candidate.id
        if issue.picks_several or target in self.marks or self.has_missed(target):
            return False

        return any(own.mark.says == "chosen" and own.mark.issue == issue.name for own in self.marks.values())

    def has_missed(self, target: Target) -> bool:
        """Return whether the person has voted, but only before this came onto the ballot."""
        ratings = [own for own in self.marks.values() if own.mark.is_rating]
        if not ratings or (target in self.marks and self.marks[target].origin is None):
            return False
        return not any(self._log.was_shown(own.evidence_id, target, self._version) for own in ratings)

    def has_accepted(self, targets: Iterable[Target]) -> bool:
        """Return whether the person has said "Looks right" to a ballot that showed all of these."""
        id = self._acceptance
        return id is not None and all(self._log.was_shown(id, target, self._version) for target in targets)

    def is_new(self, target: Target) -> bool:
        """Return whether this came onto the ballot after the person voted or said "Looks right"."""
        if self.has_accepted([target]):
            return False
        return self.has_missed(target) if self.has_voted else self._acceptance is not None

    @property
    def _listings(self) -> dict[Target, Listing]:
        """The candidates of the current version of the issues."""
        return self._log.compare(self._version, self._version).after

    def _read_responses(self, submissions: Submissions) -> None:
        """Replay what the person has accepted, or left to their twin."""
        for id, submission in submissions.get_own(self.person).items():
            self.has_responded |= isinstance(submission, Vote | BallotAccepted)
            match submission:
                case BallotAccepted(question="", is_delegated=False):
                    self._acceptance = id
                case BallotAccepted():
                    self.has_delegated = True
                case Left() | Removed():
                    self._acceptance = None
                    self.has_delegated = False
                    self.has_responded = False

    def _read(self, submissions: Submissions) -> list[OwnMark]:
        """Replay the person's votes and answers, and return the marks that nothing has replaced, oldest first.

        This also sets `unseen_times` and `removed_vetoes`.
        """
        standing: list[OwnMark] = []
        for id, submission in submissions.get_own(self.person).items():
            if (standing or self.removed_vetoes) and isinstance(submission, Vote | CandidateAnswer):
                accepted = self._identify_accepted(id, submission)
                standing = [own for own in standing if own.origin not in accepted]
                self.removed_vetoes = {key: veto for key, veto in self.removed_vetoes.items() if key not in accepted}
                standing = self._drop_implied(standing, id, submission)

            match submission:
                case Vote():
                    new = list(self._follow_marks(id, submission))
                    marked = {own.mark.target for own in new}
                    standing = [own for own in standing if self._outlasts_vote(own, marked)] + new
                    self._note_edits_since(id)
                case CandidateAnswer(question=question):
                    standing = [own for own in standing if own.question != question]
                    standing += self._follow_marks(id, submission)
                case Left() | Removed(discards_vetoes=True):
                    standing = []
                    self.unseen_times = set()
                    self._missed_drops = False
                    self.removed_vetoes = {}
        return standing

    def _outlasts_vote(self, own: OwnMark, marked: set[Target]) -> bool:
        """Return whether an earlier mark still stands after a new vote on the `marked` targets.

        A vote replaces the last one. But leaving out a time or a task does not take back "I cannot".
        """
        if own.question is not None or own.mark.says == "impossible":
            return True
        if own.mark.target in marked or (own.mark.is_rating and own.mark.score >= REFUSED_BELOW):
            return False
        return self._may_bind(own.mark.target)

    def _may_bind(self, target: Target) -> bool:
        """Return whether a no to the candidate may be a veto, as for a time or a task.

        An unlisted candidate counts too: a twin may have proposed it as a time.
        """
        listing = self._listings.get(target)
        return listing is None or listing.issue.decides_time or listing.issue.subject_kind != "option"

    def _compare_since(self, id: str) -> IssueDiff:
        """Return how the issues have changed since the submission with this ID."""
        return self._log.compare(self._log.get_version(id), self._version)

    def _identify_accepted(self, id: str, submission: Vote | CandidateAnswer) -> set[Hashable]:
        """Return the identities (`IssueDiff.identify`) of the candidates that a submission accepts.

        A veto that its person has taken back is not inherited.
        """
        diff = self._compare_since(id)
        return {diff.identify(mark.target) for mark in submission.marks if mark.is_in_favour or mark.says == "fine"}

    def _follow_marks(self, id: str, submission: Vote | CandidateAnswer) -> Iterator[OwnMark]:
        """Yield a submission's marks on candidates that remain, and the vetoes that added candidates inherit.

        Vetoes of removed candidates are noted in `removed_vetoes`.
        """
        diff = self._compare_since(id)
        question = submission.question if isinstance(submission, CandidateAnswer) else None
        implied = list(self._imply_vetoes(id, submission)) if isinstance(submission, Vote) else []
        for mark in (*implied, *submission.marks):
            is_implied = mark in implied and mark not in submission.marks
            if mark.target not in diff.removed:
                yield OwnMark(mark, id, question, self._find_consent(id, mark), is_implied=is_implied)
            if mark.target in diff.before and self._is_veto(mark, diff.before[mark.target]):
                if mark.target in diff.removed:
                    self.removed_vetoes[diff.identify(mark.target)] = diff.before[mark.target], id
                for issue, candidate in diff.list_heirs(mark.target):
                    inherited = mark.replace(issue=issue, candidate=candidate)
                    yield OwnMark(inherited, id, question, NO_CONSENT, diff.identify(mark.target), is_implied)

    def _imply_vetoes(self, id: str, vote: Vote) -> Iterator[Mark]:
        """Yield "impossible" for all that a vote refuses and that may break a limit, unless they called it possible."""
        listings = self._compare_since(id).before
        for target in _list_refused(vote, listings):
            listing = listings.get(target)
            if listing and (not listing.can_be_vetoed or listing.candidate.is_only_a_time(listing.issue.subject_kind)):
                continue  # A no to a time only means that they cannot come.
            if self._log.list_doubts(id, self.person, target) - self._confirmed.get(target, set()):
                issue, candidate = target
                yield Mark(issue=issue, candidate=candidate, says="impossible")

    def _drop_implied(self, standing: list[OwnMark], id: str, submission: Vote | CandidateAnswer) -> list[OwnMark]:
        """Return the marks without the implied vetoes of what a submission marks anew."""
        targets = {mark.target for mark in submission.marks}
        changed = {*targets, *map(self._compare_since(id).identify, targets)}
        return [own for own in standing if not own.is_implied or changed.isdisjoint((own.mark.target, own.origin))]

    def _find_consent(self, id: str, mark: Mark) -> Consent:
        """Return the limits despite which a mark accepts its candidate."""
        if mark.is_in_favour:
            return self._log.find_vote_consent(id, mark.target)
        if mark.says == "fine":
            return self._log.find_answer_consent(id, mark.target, mark.evidence)
        return NO_CONSENT

    def _is_veto(self, mark: Mark, listing: Listing) -> bool:
        """Return whether it says "impossible", or no to a time or to a task of the person's own."""
        is_own_task = listing.issue.subject_kind == "task" and listing.issue.commits(self.person, listing.candidate)
        return mark.says == "impossible" or (mark.score < REFUSED_BELOW and (listing.is_time or is_own_task))

    def _note_edits_since(self, id: str) -> None:
        """Note the times and reversals that came after the vote with this ID."""
        diff = self._compare_since(id)
        self.unseen_times = {listing.target for listing in diff.added.values() if listing.is_time}
        changed = (*diff.added.values(), *diff.removed.values())
        self._missed_drops = any(listing.candidate.given_up for listing in changed)

    def _add_current(self, own: OwnMark) -> None:
        """Take in a mark that was made on this very candidate, with its score and its consent."""
        mark = own.mark
        target = own.mark.target
        if own.question is None and mark.is_rating:
            self.cast[target] = mark.score

        self.unseen_times.discard(target)
        if mark.says == "fine" and target in self.marks and self.marks[target].origin is not None:
            del self.marks[target]
            self.possibilities.pop(target, None)

        earlier = self._consents.get(target)
        self._consents[target] = Consent.join([earlier, own.consent]) if earlier else own.consent
        if not (mark.says == "fine" and mark.evidence):  # that an option is safe says nothing about liking it
            self._set_latest(own)

    def _set_latest(self, own: OwnMark) -> None:
        """Make a mark the one that counts for its candidate."""
        self.marks[own.mark.target] = own
        if not own.mark.is_rating:
            self.possibilities[own.mark.target] = own


def _index_confirmed(submissions: Iterable[Submission]) -> dict[Target, set[str]]:
    """Return the limits despite which a person has answered that each candidate is possible."""
    answers = {given.question: given for given in submissions if isinstance(given, CandidateAnswer)}
    confirmed: dict[Target, set[str]] = {}
    for answer in answers.values():
        for mark in answer.marks:
            if mark.says == "fine":
                confirmed.setdefault(mark.target, set()).update(mark.evidence)
    return confirmed


def _list_refused(vote: Vote, listings: Mapping[Target, Listing]) -> Iterator[Target]:
    """Yield what a vote says no to: by a low score, or by choosing its issue's "no" or "none of these"."""
    marked = {mark.target for mark in vote.marks}
    for mark in vote.marks:
        if mark.is_rating and mark.score < REFUSED_BELOW:
            yield mark.target
        elif mark.is_in_favour and mark.target in listings:
            issue, chosen = listings[mark.target]
            if issue.declines(chosen) or chosen.attributes.stands_for == "none":
                rivals = ((issue.name, candidate.id) for candidate in issue.candidates)
                yield from (rival for rival in rivals if rival not in marked)
