"""Polls under default settings, in which people fill in the ballot as on the page."""

from typing import Any, Self

from negotiation.commands import AnswerQuestion
from negotiation.view import RoomState
from parley.rooms.requests import ListRequest
from parley.rooms.submissions import Submission
from tests.unit.privacy.group import Group, Knowledge

_ANSWERS = {"y": "yes", "~": "if_need_be", "n": "no"}


class Poll:
    """A room that waits for Ana, Ben and Cem."""

    def __init__(self, group: Group, room: str) -> None:
        self.group = group
        self.room = room

    @classmethod
    async def open(cls, *lists: ListRequest, ana: Knowledge = "", **terms: Any) -> Self:
        """Open a poll of Ana, Ben and Cem. `ana` is what her twin knows; the other twins know nothing."""
        group = await Group.create(ana=ana, ben="", cem="")
        return cls(group, await group.decide(lists=lists, **{"question": "Which?", "expected": 3} | terms))

    async def vote(self, **ballots: str) -> None:
        """Cast each person's ballot.

        A ballot has one character per row: y, n, ~ for "if need be", or - to leave it to the twin.
        """
        for person, marks in ballots.items():
            sections = (await self.group.view(self.room, person)).own.fill_ballot()
            rows = [row.option.id for section in sections for row in section.rows]
            answers = {id: _ANSWERS[mark] for id, mark in zip(rows, marks, strict=False) if mark in _ANSWERS}
            await self.group.vote(self.room, person, answers=answers)

    async def answer(self, person: str, text: str) -> None:
        """Answer the one question that waits for a person."""
        history = await self.group.get_history(self.room)
        [question] = history.list_open_questions(person)
        await self.submit(AnswerQuestion(person, question.id, text).read(history).submission)

    async def submit(self, submission: Submission) -> None:
        await self.group.submit(self.room, submission)

    async def read(self, person: str) -> RoomState:
        return await self.group.read(self.room, person, insider=person in self.group.twins)

    async def read_text(self, person: str) -> list[str]:
        record = (await self.read(person)).record
        return [record.headline, *(line for section in record.sections for line in section.lines)]
