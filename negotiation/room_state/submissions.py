"""The submissions that a round includes."""

from collections.abc import Mapping
from itertools import pairwise

from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import (
    Left,
    ProfileChanged,
    Removed,
    RoomAnswer,
    Submission,
)


class Submissions:
    """A room's submissions up to some point, by journal ID and oldest first."""

    def __init__(self, by_id: Mapping[str, Submission]) -> None:
        self._by_id = by_id
        self._by_person: dict[str | None, dict[str, Submission]] = {}
        for id, submission in by_id.items():
            self._by_person.setdefault(submission.person, {})[id] = submission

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
