"""What one person has told a room themselves, as it applies to the room's current options.

A yes holds for the version of the candidate that it was given for, typos aside. A no follows its candidate through
edits. Either way, the person is asked again after an edit.
"""

from collections.abc import Iterator
from typing import NamedTuple

from negotiation.people.consent import Consent
from negotiation.people.revisions import Change, IssueDiff, Listing, Target
from negotiation.people.submissions import Submissions
from parley.ballots import SealedStance
from parley.options import NO_OPINION, REFUSED_BELOW, Choice, Option, make_option
from parley.rooms.submissions import ApprovalAnswer, CandidateAnswer, Left, Mark, Removed, Vote


class OwnMark(NamedTuple):
    """A mark on a current candidate.

    Attributes:
        evidence_id: The journal ID of its submission.
        question: The ID of the question that it answers. None in a vote.
        change: What has happened to the candidate since.
    """

    mark: Mark
    evidence_id: str
    question: str | None
    change: Change
    consent: Consent


class OwnScore(NamedTuple):
    """A score (0-5) of a whole option, with the journal ID of its vote."""

    score: float
    evidence_id: str
    parts: frozenset[Target]
    consent: Consent


class OwnInput:
    """One person's current vote and answers.

    Attributes:
        marks: The latest mark that counts, on each candidate.
        possibilities: The latest mark on whether a candidate is possible. A later low score does not take it back.
        cast: The scores of their vote, on the candidates that are unchanged. Answers to questions are not in it.
        scores: By option ID.
        edited: What needs a new answer: candidates edited or replaced since they answered, and added times.
        approves: Whether the twin may vote as it would. None if the person has not said.
        is_given: The person has voted or answered about a candidate or an option.
    """

    def __init__(self, person: str, submissions: Submissions) -> None:
        self._person, self._log, self._version = person, submissions.log, submissions.version
        self._consents: dict[Target, Consent] = {}
        self._lapsed: dict[Target, OwnMark] = {}
        self._missed_drops = False
        self.marks: dict[Target, OwnMark] = {}
        self.possibilities: dict[Target, OwnMark] = {}
        self.cast: dict[Target, float] = {}
        self.scores: dict[str, OwnScore] = {}
        self.edited: set[Target] = set()
        self.approves: bool | None = None
        standing = self._read(submissions)
        self.is_given = bool(standing or self.scores)
        for own in standing:
            if own.change == "same":
                self._add_current(own)
            else:
                self._add_outdated(own)

    @property
    def has_voted(self) -> bool:
        """Whether the person has rated a candidate or an option."""
        return bool(self.scores) or any(each.mark.is_rating for each in self.marks.values())

    @property
    def is_outdated(self) -> bool:
        """Whether an edit or a reversal needs the person's reply."""
        return bool(self.edited) or self._missed_drops

    def favours(self, target: Target) -> bool:
        """Return whether the person chose a candidate, or scored it above neutral."""
        return target in self.marks and self.marks[target].mark.is_in_favour

    def get_consent(self, target: Target, option: str = "") -> Consent:
        """Return despite what the person accepts a candidate, alone or within the option with the ID `option`."""
        consent = self._consents.get(target, Consent())
        if option in self.scores:
            return Consent.join([consent, self.scores[option].consent])
        return consent

    def list_unaccepted(self, target: Target, stance: SealedStance, option: str = "") -> frozenset[str]:
        """Return the evidence IDs of the constraints in the twin's `stance` that `get_consent` does not cover."""
        consent = self.get_consent(target, option)
        return (stance.violations - consent.violations) | (set(stance.unknown_constraints) - consent.doubts)

    def has_chosen_in(self, issue: str) -> bool:
        """Return whether the person chose a candidate of the issue with this name over the others."""
        return any(each.mark.issue == issue and each.mark.says == "chosen" for each in self.marks.values())

    @property
    def _listings(self) -> dict[Target, Listing]:
        return self._log.compare(self._version, self._version).listings

    def _read(self, submissions: Submissions) -> list[OwnMark]:
        """Return the marks that nothing has replaced, oldest first, and set `scores` and `approves`."""
        standing: list[OwnMark] = []
        for id, submission in submissions.get_own(self._person).items():
            match submission:
                case Vote(card=str()):
                    standing += self._follow_marks(id, submission)
                case Vote():
                    new = list(self._follow_marks(id, submission))
                    marked = {each.mark.target for each in new}
                    standing = [each for each in standing if self._outlasts_vote(each, marked)] + new
                    self.scores = {key: each for key, each in self.scores.items() if self._keeps_score(each, marked)}
                    self._add_scores(id, submission)
                case CandidateAnswer(question=question):
                    standing = [each for each in standing if each.question != question]
                    standing += self._follow_marks(id, submission)
                case ApprovalAnswer(approves=approves):
                    self.approves = approves
                case Left() | Removed(discards_vetoes=True):
                    standing, self.scores, self.edited, self.approves = [], {}, set(), None
                    self._missed_drops = False
                case _:
                    pass
        return standing

    def _outlasts_vote(self, own: OwnMark, marked: set[Target]) -> bool:
        """A vote replaces the last one. But leaving out a time or a task does not take back "I cannot"."""
        if own.question is not None or own.mark.says == "impossible":
            return True
        if own.mark.target in marked or (own.mark.is_rating and own.mark.score >= REFUSED_BELOW):
            return False
        return self._may_bind(own.mark.target)

    def _keeps_score(self, own: OwnScore, marked: set[Target]) -> bool:
        return own.score < REFUSED_BELOW and marked.isdisjoint(own.parts) and any(map(self._may_bind, own.parts))

    def _may_bind(self, target: Target) -> bool:
        """Whether a no to the candidate may be a veto. One that a twin proposed may be a time."""
        listing = self._listings.get(target)
        return listing is None or listing.issue.decides_time or listing.issue.subject_kind != "option"

    def _follow_marks(self, id: str, submission: Vote | CandidateAnswer) -> Iterator[OwnMark]:
        revision = self._log.compare(self._log.get_version(id), self._version)
        question = submission.question if isinstance(submission, CandidateAnswer) else None
        for mark in submission.marks:
            consent = Consent()
            if mark.is_in_favour and isinstance(submission, Vote) and submission.card:
                consent = Consent(doubts=frozenset(mark.evidence))
            elif mark.is_in_favour:
                consent = self._log.find_vote_consent(id, mark.target)
            elif mark.says == "fine":
                consent = self._log.find_answer_consent(id, mark.target, mark.evidence)
            for (issue, candidate), change in revision.follow(mark.target).items():
                yield OwnMark(mark.replace(issue=issue, candidate=candidate), id, question, change, consent)

    def _add_scores(self, id: str, vote: Vote) -> None:
        revision = self._log.compare(self._log.get_version(id), self._version)
        added = revision.list_added_times()
        self._missed_drops = any(issue.concerns(self._person) for issue in revision.list_changed_drops())
        self.edited = {target for target in added if self._listings[target].issue.concerns(self._person)}
        for option_id, score in vote.scores.items():
            option, consent = self._log.options[option_id], Consent()
            if score > NO_OPINION:
                consent = Consent.join(self._log.find_vote_consent(id, part) for part in option.parts)
            current = _follow_option(option, revision)
            if current:
                self.scores[current.id] = OwnScore(score, id, current.parts, consent)
            elif score <= NO_OPINION:
                self.scores[option.id] = OwnScore(score, id, option.parts, consent)
            for part in option.parts:
                self.edited.update(target for target, change in revision.follow(part).items() if change != "same")

    def _add_current(self, own: OwnMark) -> None:
        mark, target = own.mark, own.mark.target
        if own.question is None and mark.is_rating:
            self.cast[target] = mark.score
        if target in self.edited:
            self.edited.remove(target)
            if mark.says == "fine":
                self.marks.pop(target, None)
                self.possibilities.pop(target, None)
        self._consents[target] = Consent.join([self.get_consent(target), own.consent])
        lapsed = self._lapsed.pop(target, None)
        if mark.says == "fine" and lapsed:
            self.marks[target] = lapsed
        elif not (mark.says == "fine" and mark.evidence):  # that an option is safe says nothing about liking it
            self._count(own)

    def _add_outdated(self, own: OwnMark) -> None:
        mark, listing = own.mark, self._listings[own.mark.target]
        if not listing.issue.commits(self._person, listing.candidate):
            if mark.is_in_favour:  # it is a no to doing something
                self._count(own)
            return
        self.edited.add(mark.target)
        refuses_task = listing.issue.subject_kind == "task" and mark.score < REFUSED_BELOW
        if (mark.says == "impossible" or refuses_task) and own.change != "moved":
            self._count(own)
        elif mark.is_in_favour and own.change == "edited":
            self._lapsed[mark.target] = own
        elif mark.is_rating and own.change == "edited":
            self._count(own)

    def _count(self, own: OwnMark) -> None:
        self.marks[own.mark.target] = own
        if not own.mark.is_rating:
            self.possibilities[own.mark.target] = own


def _follow_option(option: Option, revision: IssueDiff) -> Option | None:
    """Return an option with its current IDs, or None unless all of its parts are the same."""
    choices = []
    for choice in option.choices:
        issue, candidates = choice.issue, []
        for candidate in choice.candidates:
            successors = revision.follow((choice.issue, candidate.id))
            if list(successors.values()) != ["same"]:
                return None
            [(issue, id)] = successors
            candidates.append(candidate.replace(id=id))
        choices.append(Choice(issue=issue, candidates=tuple(candidates)))
    return make_option(choices)
