"""A poll among real twins, with a short notation for people's votes."""

from typing import Any, Self

from negotiation.poll.ballot_form import BallotAnswer, BallotForm
from parley.events.twin import TimeBooked
from parley.journal import select
from parley.rooms.results import Result
from parley.rooms.submissions import CloseRequested, Vote
from tests.unit.privacy.group import Group

PEOPLE = ("ana", "ben", "cem", "dev", "eva", "fay", "gus")
ANSWERS: dict[str, BallotAnswer] = {"y": "yes", "i": "if_need_be", "n": "no"}


def make_issue(name: str, *labels: str, **fields: Any) -> dict[str, Any]:
    return {"name": name, "options": [{"label": label} for label in labels], **fields}


FILMS = make_issue("film", "Alien", "Heat")


class Poll:
    def __init__(self, group: Group, room: str) -> None:
        self.group = group
        self.room = room

    @classmethod
    async def open(cls, *issues: dict[str, Any], size: int = 3, ana: str = "", **terms: Any) -> Self:
        group = await Group.create(**dict.fromkeys(PEOPLE[:size], "") | {"ana": ana})
        return cls(group, await group.decide(issues=issues, **{"question": "What do we do?"} | terms))

    async def vote(self, ballots: str) -> Result:
        """Cast one word per person, with a letter of `ANSWERS` or "-" for each row of their form."""
        question = (await self.group.get_history(self.room)).get_config().question
        votes = list[Vote]()
        for person, letters in zip(PEOPLE, ballots.split(), strict=False):
            form = BallotForm(question, question.issues, person)
            rows = [(section.issue, row.option.id) for section in form.list_sections([], {}) for row in section.rows]
            answers: dict[str, dict[str, BallotAnswer]] = {}
            for (issue, id), letter in zip(rows, letters, strict=True):
                if letter != "-":
                    answers.setdefault(issue, {})[id] = ANSWERS[letter]
            if answers:
                votes.append(form.parse(answers, {}))
        return await self.group.submit(self.room, *votes)

    async def accept(self, result: Result) -> Result:
        return await self.group.submit(self.room, CloseRequested(accept=result.best_attended[0].option), reopen=False)

    async def count_slots(self) -> list[int]:
        """Return how many times each person has booked."""
        counts = []
        for person in self.group.twins:
            bookings = list(select(await self.group.world.journal.read(f"twin/{person}"), TimeBooked))
            counts.append(len(bookings[-1].event.booking.slots) if bookings else 0)
        return counts


def name_result(result: Result) -> str:
    return result.winner.label if result.winner else result.outcome
