"""A ballot for people: one row per candidate, each answered with yes, if need be, or no."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Literal

from pydantic import Field

from negotiation.poll.own_vote import OwnVote
from negotiation.shared.submissions import Submissions
from parley.errors import RequestError
from parley.issues import Issue, IssueKind
from parley.issues.time import TimeIssue
from parley.options import NO_OPINION, REFUSED_BELOW, Candidate
from parley.records import Value
from parley.rooms.ballots import Rating
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import MAX_SCORE, Mark, Vote

BallotAnswer = Literal["yes", "if_need_be", "no"]
type Ratings = Mapping[tuple[str, str], Rating]
"""A twin's ratings by issue name and candidate ID."""

ANSWER_SCORES: dict[BallotAnswer, float] = {"yes": MAX_SCORE, "if_need_be": 3.0, "no": 0.0}
_DEFAULT_DAYS = 14
_MAX_DAYS = 31
IN_DOUBT = "It may conflict with one of their hard limits, so `no` is a veto."
PUBLIC_VETO = (
    "Others see that “No”, and may guess at a limit. "
    "To stay unnamed, leave it blank: if it would win, a private question follows."
)
CLEAR_YES = 3.5
"""From this score, an answer is a yes rather than an "if need be"."""


class BallotRow(Value):
    """One thing to answer."""

    option: Candidate
    answer: BallotAnswer | None = Field(description="What the person answered.")
    suggested: BallotAnswer | None = Field(description="What their twin would answer, if it knows.")
    in_doubt: bool = Field(default=False, description=IN_DOUBT)
    ruled_out: bool = Field(default=False, description="It is not possible for somebody, so it cannot win.")

    @property
    def is_blank(self) -> bool:
        """Whether it is a real option on which neither the person nor their twin has anything to say."""
        return self.option.is_choice and not (self.answer or self.suggested or self.in_doubt)


class BallotSection(Value):
    """The rows of one issue. A task and a yes/no question have a single row."""

    issue: str
    kind: IssueKind
    rows: tuple[BallotRow, ...]
    accepts_ideas: bool


class BallotForm:
    """One person's ballot.

    Args:
        asked: The question as it was asked.
        filled: Its issues with the candidates that are put to the vote.
        person: The voter's ID. They need not have joined yet.

    Attributes:
        issues: What is to be answered. An open day lists every day of its window.
    """

    def __init__(self, asked: RoomQuestion, filled: Sequence[Issue], person: str) -> None:
        self._asked = asked
        self._person = person
        self._open = {issue.name for issue in self._asked.open_issues}
        self.issues = list_ballot_issues(asked, filled)

    def list_sections(
        self, marks: Sequence[Mark], ratings: Ratings, ruled_out: Collection[tuple[str, str]] = ()
    ) -> list[BallotSection]:
        """Return the form, filled in with the person's last vote, their twin's suggestions, and what is out."""
        own = {mark.target: find_answer(mark.score) for mark in marks}
        sections = []
        for issue in self.issues:
            rows = []
            for id, shown in self._list_rows(issue).items():
                answer = own.get((issue.name, id))
                rating = ratings.get((issue.name, id))
                row = BallotRow(
                    option=shown,
                    answer=answer,
                    suggested=_suggest(rating, issue.is_time(shown)),
                    in_doubt=_is_in_doubt(rating),
                    ruled_out=(issue.name, id) in ruled_out,
                )
                rows.append(row)

            accepts_ideas = self._accepts_ideas(issue)
            section = BallotSection(issue=issue.name, kind=issue.kind, rows=tuple(rows), accepts_ideas=accepts_ideas)
            sections.append(section)
        return sections

    def parse(self, answers: Mapping[str, Mapping[str, BallotAnswer]], ideas: Mapping[str, str]) -> Vote:
        """Convert a filled form to a vote. Rows without an answer are left to the twin.

        Args:
            answers: Answers by issue name and option ID.
            ideas: A new option by issue name. It counts as a yes.

        Raises:
            RequestError: Nothing is answered (422), or something is not on the ballot (409).
        """
        rows: dict[tuple[str, str], tuple[Issue, str]] = {}
        for issue in self.issues:
            for id, shown in self._list_rows(issue).items():
                rows[issue.name, shown.id] = issue, id

        scores: dict[tuple[str, str], float] = {}
        for name, by_option in answers.items():
            for id, answer in by_option.items():
                scores[name, id] = ANSWER_SCORES[answer]

        extendable = {issue.name: issue for issue in self.issues if self._accepts_ideas(issue)}
        if scores.keys() - rows.keys() or ideas.keys() - extendable.keys():
            raise RequestError("An answer is for an option that is not on the ballot.", 409, "Use the latest ballot.")
        if not (scores or ideas):
            raise RequestError("Nothing is answered yet.", 422, "Mark at least one option.")

        marks = [mark for key, score in scores.items() for mark in mark_row(*rows[key], score)]
        proposed: dict[str, tuple[Candidate, ...]] = {}
        for issue in self.issues:
            if issue.name in self._open and issue.subject_kind == "time":
                wanted = (day for day in issue.candidates if scores.get((issue.name, day.id), 0) > NO_OPINION)
                proposed[issue.name] = tuple(wanted)

        for name, label in ideas.items():
            same = (listed for listed in extendable[name].candidates if listed.label.casefold() == label.casefold())
            idea = next(same, Candidate(id=label.lower()[:128], label=label))
            proposed[name] = (idea,)
            marks += mark_row(extendable[name], idea.id, MAX_SCORE)
        return Vote(person=self._person, marks=tuple(marks), proposed=proposed)

    def _accepts_ideas(self, issue: Issue) -> bool:
        """Return whether the voter may add an option of their own to an issue."""
        return issue.name in self._open and issue.takes_ideas

    def _list_rows(self, issue: Issue) -> dict[str, Candidate]:
        """Return what the voter's rows for an issue show, by the ID of the candidate that each row rates."""
        return issue.list_ballot_rows(self._person, self._asked.participants)


def list_ballot_issues(asked: RoomQuestion, filled: Sequence[Issue]) -> list[Issue]:
    """Return the issues that were `asked`, with their `filled` candidates. An open day gets every day of its window."""
    by_name = {issue.name: issue for issue in filled}
    issues = []
    for original in asked.issues:
        issue = by_name.get(original.name, original)
        is_open = original in asked.open_issues
        issues.append(_add_days(issue, asked) if isinstance(issue, TimeIssue) and is_open else issue)
    return issues


def _add_days(issue: TimeIssue, asked: RoomQuestion) -> Issue:
    """Return an open time issue with the days of its window as candidates, up to a month of them."""
    count = _MAX_DAYS if issue.not_after else _DEFAULT_DAYS
    extended = issue.extend(issue.list_days(asked.asked_at, asked.timezone, count))
    return issue.with_candidates(sorted(extended.candidates, key=lambda day: day.id))


def list_standing_marks(person: str, submissions: Submissions, ratings: Ratings) -> list[Mark]:
    """Return the person's marks with which to fill in their ballot form. "Impossible" shows as a no.

    Sending the form unchanged must lift no limit, so a yes is left out if their twin's `ratings` cite one that it does
    not cover.
    """
    own = OwnVote(person, submissions)
    marks = []
    for target, own_mark in own.marks.items():
        mark = own_mark.mark
        is_obstructed = target in ratings and own.list_unaccepted(target, ratings[target])
        if mark.says == "impossible":
            marks.append(mark.replace(score=ANSWER_SCORES["no"]))
        elif mark.is_rating and not (mark.is_in_favour and is_obstructed):
            marks.append(mark)
    return marks


def mark_row(issue: Issue, candidate: str, score: float) -> Iterator[Mark]:
    """Yield the marks for a score (0-5) of the candidate with this ID. That of a "yes" implies that of its "no"."""
    yield Mark(issue=issue.name, candidate=candidate, says="scored", score=score)
    if any(listed.id == candidate and not listed.is_choice for listed in issue.candidates):
        return
    for refusal in filter(issue.declines, issue.candidates):
        yield Mark(issue=issue.name, candidate=refusal.id, says="scored", score=MAX_SCORE - score)


def find_answer(score: float | None) -> BallotAnswer | None:
    """Return the answer for a score (0-5). There is none for indifference, a mild dislike or a missing score."""
    if score is None or REFUSED_BELOW <= score <= NO_OPINION:
        return None
    if score < REFUSED_BELOW:
        return "no"
    return "yes" if score >= CLEAR_YES else "if_need_be"


def _is_in_doubt(rating: Rating | None) -> bool:
    """Return whether a twin cannot tell if a candidate keeps its person's limits."""
    return rating is not None and rating.status == "unknown"


def _suggest(rating: Rating | None, is_time: bool) -> BallotAnswer | None:
    """Return the answer that a twin's rating suggests for a row, or None.

    Never suggest a mere guess, nor accepting what may break a limit: a person may copy it into their vote.
    """
    if rating is None or rating.predicted:
        return None
    if rating.veto or rating.score < REFUSED_BELOW:
        return "no"
    if rating.unknown_limits:
        return None
    if rating.is_clear and rating.score < NO_OPINION:
        return "if_need_be" if is_time else "no"  # "No" to a time would mean "I cannot come".
    return find_answer(rating.score)
