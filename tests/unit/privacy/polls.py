"""Polls under default settings, in which people fill in the ballot as on the page."""

from typing import Any, Self

from negotiation.poll.ballots import build_ballot_form
from negotiation.view import RoomState
from parley.issues.request import IssueRequest, OptionRequest
from parley.rooms.submissions import Submission
from tests.unit.privacy.group import Group

_ANSWERS = {"y": "yes", "~": "if_need_be", "n": "no"}


def ask(name: str, *labels: str, **fields: Any) -> IssueRequest:
    return IssueRequest(name=name, options=tuple(OptionRequest(label=label) for label in labels), **fields)


class Poll:
    """A room that waits for Ana, Ben and Cem."""

    def __init__(self, group: Group, room: str) -> None:
        self.group = group
        self.room = room

    @classmethod
    async def open(cls, *issues: IssueRequest, ana: str = "", **terms: Any) -> Self:
        """Open a poll of Ana, Ben and Cem. `ana` is her diary; the other twins know nothing."""
        group = await Group.create(ana=ana, ben="", cem="")
        return cls(group, await group.decide(issues=issues, **{"question": "Which?", "expected": 3} | terms))

    async def vote(self, **ballots: str) -> None:
        """Cast each person's ballot.

        A ballot has one character per row: y, n, ~ for "if need be", or - to leave it to the twin.
        """
        for person, marks in ballots.items():
            form = build_ballot_form(await self.group.get_history(self.room), person)
            rows = [(section.issue, row.option.id) for section in form.list_sections((), {}) for row in section.rows]
            answers: dict[str, Any] = {}
            for (issue, id), mark in zip(rows, marks, strict=False):
                if mark in _ANSWERS:
                    answers.setdefault(issue, {})[id] = _ANSWERS[mark]
            await self.submit(form.parse(answers, {}))

    async def submit(self, submission: Submission) -> None:
        await self.group.submit(self.room, submission, reopen=False)

    async def read(self, person: str) -> RoomState:
        return await self.group.read(self.room, person, insider=person in self.group.twins)

    async def read_text(self, person: str) -> list[str]:
        record = (await self.read(person)).record
        return [record.headline, *(line for section in record.sections for line in section.lines)]
