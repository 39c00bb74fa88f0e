"""Show who is coming. Twins' ballots are in no count, so subtracting the public answers leaves nothing."""

from collections.abc import Iterator
from functools import cached_property
from typing import Literal, override

from negotiation.people.mandate import ACCEPTED_SCORE
from negotiation.people.own_input import OwnInput
from negotiation.people.replies import find_reply
from negotiation.results.presenter import Presenter
from negotiation.results.sides import DISLIKED_BELOW
from parley.public.pictures import AttendancePicture, Invitee, Reply
from parley.public.verdicts import VerdictSummary
from parley.questions.attendance import AttendanceIssue

_SECRET_STEP = 3
_SECRET_MARGIN = 2  # the reader's own answer, and one more
_HEADINGS: dict[Reply | None, str] = {"yes": "Coming", "maybe": "Maybe", "no": "Not coming", None: "Not answered"}


def round_head_count(coming: int, answered: int) -> int:
    """Return a lower bound on `coming` from which nobody can tell another's answer, even with their own.

    It is rounded down, and stays below `answered`, so that it never shows that all others came or that none did.
    """
    return max(0, min(coming, answered - _SECRET_MARGIN)) // _SECRET_STEP * _SECRET_STEP


class AttendancePresenter(Presenter[AttendanceIssue]):
    """Names people to the readers who see votes by hand. The others get a rounded count, and their own answer."""

    @override
    def draw(self) -> AttendancePicture:
        replies, is_exact = self._replies, self.visibility.shows_votes
        given = list(filter(None, replies.values()))
        people = []
        for person, reply in replies.items():
            if is_exact or person == self.visibility.reader.person:
                people.append(Invitee(person=person, answer=reply, estimate=None if reply else self._estimate(person)))
        return AttendancePicture(
            issue=self.issue.name,
            people=tuple(people),
            invited=len(replies),
            coming=given.count("yes") if is_exact else round_head_count(given.count("yes"), len(given)),
            is_exact=is_exact,
            minimum=self.issue.min_attendees or None,
        )

    @override
    def reword(self, summary: VerdictSummary) -> VerdictSummary:
        sentences = [] if self.is_open else [self.describe_lead()]
        if self.visibility.shows_votes:
            sentences += self._name_people()
        return summary.replace(works_for=" ".join(sentences), for_you=self._address_reader())

    @override
    def describe_lead(self) -> str:
        picture = self.draw()
        count = f"{picture.coming} of {picture.invited} said yes"
        if not picture.is_exact:
            count = f"At least {count}" if picture.coming else "The head count is not shown, as it could reveal answers"
        return f"{count}; the minimum is {picture.minimum}." if picture.minimum else f"{count}."

    @cached_property
    def _replies(self) -> dict[str, Reply | None]:
        invited = filter(self.issue.concerns, self.visibility.config.electors)
        return {each: find_reply(OwnInput(each, self.visibility.submissions), self.issue.name) for each in invited}

    def _estimate(self, person: str) -> Literal["likely", "unlikely"] | None:
        """Being free is not enough to be likely."""
        position = self.visibility.record.positions.get(person)
        if position is None or not self.visibility.shows(person):
            return None
        stance = position.index_stances().get((self.issue.name, "yes"))
        if stance is None or self.visibility.config.get_autonomy(person) == "advise" or not stance.is_clear:
            return None
        if stance.score < DISLIKED_BELOW:
            return "unlikely"
        return "likely" if stance.score > ACCEPTED_SCORE and not stance.unknown_constraints else None

    def _name_people(self) -> Iterator[str]:
        for reply, heading in _HEADINGS.items():
            people = [person for person, given in self._replies.items() if given == reply]
            if people:
                yield f"{heading}: {self.visibility.config.format_names(people)}."

    def _address_reader(self) -> str:
        person = self.visibility.reader.person
        if person is None or person not in self._replies:
            return ""
        reply = self._replies[person]
        if reply is None:
            return "You have not answered, and your twin does not promise for you."
        if reply != "yes":
            return f"You said {reply}, so nothing is booked for you."
        if any(each.person == person and each.is_binding for each in self.verdict.questions):
            return "You said yes, but your twin has found a conflict. You are not booked until it is settled."
        return "You said yes."
