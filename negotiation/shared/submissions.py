"""The submissions that a round includes."""

from collections.abc import Iterator, Mapping
from itertools import pairwise
from typing import override

from negotiation.shared.consent import ConsentLog
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import (
    ContextChanged,
    IssuesReviewed,
    Left,
    ProfileChanged,
    Removed,
    RoomAnswer,
    Submission,
    Vote,
)


class Submissions(Mapping[str, Submission]):
    """A room's submissions up to some point, by journal ID and oldest first.

    Attributes:
        log: What each vote and answer was about.
        version: How often the issues have been edited.
    """

    def __init__(self, by_id: Mapping[str, Submission], log: ConsentLog) -> None:
        self._by_id = by_id
        self.log = log
        self.version = sum(bool(review.issues) for review in self.select(IssuesReviewed))
        self._by_person: dict[str | None, dict[str, Submission]] = {}
        for id, submission in by_id.items():
            self._by_person.setdefault(submission.person, {})[id] = submission

    @override
    def __getitem__(self, id: str) -> Submission:
        return self._by_id[id]

    @override
    def __iter__(self) -> Iterator[str]:
        return iter(self._by_id)

    @override
    def __len__(self) -> int:
        return len(self._by_id)

    def select[Selected](self, kind: type[Selected]) -> list[Selected]:
        """Return the submissions of one type, oldest first."""
        return [submission for submission in self._by_id.values() if isinstance(submission, kind)]

    def get_own(self, person: str | None) -> Mapping[str, Submission]:
        """Return the submissions that concern one person, or the whole room if None."""
        return self._by_person.get(person, {})

    def list_input(self, person: str) -> list[Submission]:
        """Return a person's submissions other than messages and withdrawals, oldest first.

        The change of profile that is stored with a comment is a part of that message.
        """
        given: list[Submission] = []
        for submission, following in pairwise([*self.get_own(person).values(), None]):
            is_comment = isinstance(submission, ProfileChanged) and following and following.kind == "comment"
            if submission and not (is_comment or isinstance(submission, Message | Withdrawal)):
                given.append(submission)
        return given

    def list_votes(self, person: str | None) -> list[Vote]:
        """Return a person's own votes, oldest first. `OwnVote` says what still counts."""
        return [submission for submission in self.get_own(person).values() if isinstance(submission, Vote)]

    @property
    def answered_questions(self) -> set[str]:
        """The IDs of the questions that have been answered. Leaving a room takes one's answers back."""
        answered: dict[str, str] = {}
        for submission in self._by_id.values():
            if isinstance(submission, RoomAnswer):
                answered[submission.question] = submission.person
            elif isinstance(submission, Left) or (isinstance(submission, Removed) and submission.discards_vetoes):
                answered = {id: person for id, person in answered.items() if person != submission.person}
        return set(answered)

    @property
    def has_confirmed_context(self) -> bool:
        """Whether the planner has reviewed the room since the project's context last changed."""
        steps = [step for step in self._by_id.values() if isinstance(step, IssuesReviewed | ContextChanged)]
        last = steps[-1] if steps else None
        return isinstance(last, IssuesReviewed) and not last.is_reversal
