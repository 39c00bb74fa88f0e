"""What a club has agreed holds until it agrees on something else. Its twins and rooms are real, its LLM is scripted.

It is Monday, 1 June 2026.
"""

from collections.abc import Sequence
from copy import replace
from datetime import date
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest
import recurring_ical_events
from icalendar import Calendar

from negotiation.commands import Command, PostComment
from negotiation.debate.commands import Agree, RequestPass
from negotiation.rooms import Rooms
from negotiation.view import RoomState
from parley.events.project import LineMarked
from parley.profile.food import Allergy
from parley.profile.tastes import Preference
from parley.rooms.submissions import CloseRequested, DeadlineChanged, ProposalSubmitted
from parley.testing import Call, Move, Scenario
from serving.notifications.calendar_events import render_feed
from serving.workers.project_context import ProjectContextService
from tests.fakes.room_people import make_config
from tests.ledgers import append_entry
from tests.unit.actors.world import PROJECT
from tests.unit.privacy.group import Group, add_entry

MEMBERS = ("ana", "ben", "cem")
WEEKLY = "FREQ=WEEKLY;BYDAY=TU"
REHEARSALS = "We rehearse every Tuesday from 19:00 to 21:00, from 2 June"


def meeting(label: str, day: int, repeats: str = "") -> dict[str, str]:
    start, end = (f"2026-06-{day:02}T{hour}:00" for hour in (19, 21))
    return {"label": label, "start": start, "end": end, "repeats": repeats}


def task(label: str, owner: str, day: int) -> dict[str, str]:
    return {"label": label, "owner": owner, "last_day": f"2026-06-{day:02}"}


def resolve(*lines: str, ends: tuple[str, ...] = (), **facts: list[dict[str, str]]) -> Move:
    """Return the mediator's move for a decision with these points. A fact is stated in the line that has its label."""
    return Move("Agreed", "\n".join(f"- {line}" for line in lines), facts=facts, ends=ends)


CONCERT = resolve(
    "The concert is on 19 June.",
    "Ben prints the posters by 5 June.",
    "Cem sells the tickets by 10 June.",
    meetings=[meeting("concert", 19)],
    tasks=[task("posters", "Ben", 5), task("tickets", "Cem", 10)],
)


class Club:
    """A project that has a plan, but neither notes nor a conversation."""

    def __init__(self, group: Group) -> None:
        self.group = group
        self.world = world = group.world
        self.llm = world.llm
        self._rooms = Rooms(world.journal, world.clock)
        self._opened = 0
        adapters = SimpleNamespace(postgres=None, journal=world.journal, plans=world.plans, registry=world)
        self._context = context = ProjectContextService(adapters)
        context.load_budgets = context.load_notes = context._load_conversation = AsyncMock(return_value=())
        context._load_concessions = AsyncMock(return_value=())

    async def open(self, question: str, ends: Sequence[str] = (), proposal: ProposalSubmitted | None = None) -> str:
        """Open a debate that waits for all members, or with a `proposal` a planner's room."""
        self._opened += 1
        room = f"room{self._opened}"
        terms = {"project": PROJECT, "question": question, "mode": "debate", "wait_for_people": True, "ends": ends}
        config = make_config(MEMBERS, terms, room=room, model="scripted", asked_at=self.world.clock.now())
        await self._rooms.open(replace(config, is_plan=bool(proposal)), planner_proposal=proposal)
        await self.send(room)
        return room

    async def propose(self, question: str, move: Move, ends: Sequence[str] = ()) -> str:
        self.llm.play(Scenario(question=question, moves=[move]))
        return await self.open(question, ends)

    async def adopt(self, question: str, move: Move, ends: Sequence[str] = ()) -> None:
        assert (await self.agree(await self.propose(question, move, ends), *MEMBERS)).winner == move.headline

    async def send(self, room: str, *commands: Command) -> RoomState:
        for command in commands:
            await self._rooms.submit(room, command)
        await self.group.run((await self.group.get_history(room)).opening, project=self._context)
        return await self.group.read(room, "ana")

    async def agree(self, room: str, *people: str) -> RoomState:
        proposal = (await self.group.read(room, "ana")).debate.proposal
        return await self.send(room, *(Agree(person, proposal.id) for person in people))

    async def find_holding(self, words: str = "") -> dict[str, str]:
        """Return by ID the lines that hold and have these words."""
        lines = (await self.world.read_plan()).lines.values()
        return {line.id: line.text for line in lines if line.state == "holds" and words in line.text}

    async def list_tasks(self) -> list[tuple[str, str]]:
        lines = (await self.world.read_plan()).lines.values()
        return sorted((line.task.label, line.state) for line in lines if line.task and line.state != "ended")

    async def finish(self, member: str, label: str) -> None:
        [line] = (line for line in (await self.world.read_plan()).list_tasks() if line.task.label == label)
        mark = LineMarked(line=line.id, mark="done", member=member)
        await append_entry(self.world.journal, PROJECT, mark, self.world.clock.now())


@pytest.fixture
async def club() -> Club:
    return Club(await Group.create(**{member: [Preference(subject="eating out", score=0.6)] for member in MEMBERS}))


# --- the plan changes only by a decision or a mark


async def test_a_done_task_stays_done_when_other_dates_of_its_decision_move(club: Club) -> None:
    await club.adopt("How do we hold the concert?", CONCERT)
    await club.finish("ben", "posters")

    later = resolve("The concert is on 20 June.", ends=("The concert is",), meetings=[meeting("concert", 20)])
    await club.adopt("Can it be the 20th?", later, [*await club.find_holding("The concert is")])
    longer = resolve("Cem sells the tickets by 11 June.", ends=("tickets",), tasks=[task("tickets", "Cem", 11)])
    await club.adopt("Can Cem have one more day?", longer, [*await club.find_holding("tickets")])

    holding = await club.find_holding()
    assert sorted(holding.values()) == ["Cem sells the tickets by 11 June.", "The concert is on 20 June."]
    assert await club.list_tasks() == [("posters", "done"), ("tickets", "holds")]


@pytest.mark.parametrize(
    "text",
    [
        "- Each of us pays 10 euros a month into an account, which Ben opens by 12 June.",
        "- Each of us pays 10 euros a month.\n- Ben opens the account by 12 June.",
    ],
    ids=["one line", "two lines"],
)
async def test_a_planners_dues_outlive_the_opening_of_their_account(club: Club, text: str) -> None:
    dues = {"label": "Dues", "amount": 10, "currency": "EUR", "per": "month", "line": "Each of us"}
    account = task("account", "Ben", 12) | {"line": text.splitlines()[-1][2:12]}
    club.llm.play(Scenario(planner_facts={"costs": [dues], "tasks": [account]}))
    room = await club.open("Dues", proposal=ProposalSubmitted(title="Dues", text=text))
    await club.send(room, DeadlineChanged(closes_at="2026-06-05T12:00:00Z"))  # That puts it to the people.
    await club.agree(room, *MEMBERS)

    await club.finish("ben", "account")
    [line] = (await club.find_holding()).values()
    assert "10" in line


SKIPS = {
    "an exception": {
        f"{REHEARSALS}, except on 16 June.": meeting("We rehearse", 2, f"{WEEKLY}\nEXDATE:20260616T190000")
    },
    "two series": {
        f"{REHEARSALS} to 9 June.": meeting("We rehearse", 2, f"{WEEKLY};COUNT=2"),
        "Then we meet every Tuesday, from 23 June.": meeting("Then we meet", 23, WEEKLY),
    },
}


@pytest.mark.parametrize("series", SKIPS.values(), ids=SKIPS)
async def test_a_skipped_week_is_free_and_the_others_stay_booked(club: Club, series: dict[str, dict[str, str]]) -> None:
    await club.adopt("When do we rehearse?", resolve(f"{REHEARSALS}.", meetings=[meeting("We rehearse", 2, WEEKLY)]))
    await club.adopt("Shall we skip 16 June?", resolve(*series, ends=("rehearse",), meetings=[*series.values()]))

    feed = Calendar.from_ical(render_feed((await club.world.read_plan()).decisions, "ana"))
    events = recurring_ical_events.of(feed).between(date(2026, 6, 1), date(2026, 7, 1))
    assert sorted(event.start.day for event in events if event.status != "CANCELLED") == [2, 9, 23, 30]

    for day, is_free in ((16, True), (23, False)):
        opera = resolve(f"We hear an opera on {day} June.", meetings=[meeting("opera", day)])
        room = await club.propose(f"Out on the {day}?", opera)
        assert bool((await club.group.read(room, "ana")).debate.proposal) == is_free


# --- rooms see each other


async def test_a_room_reads_what_was_decided_while_it_waited(club: Club) -> None:
    first = await club.propose("Which venue?", resolve("We sing in the hall."))
    second = await club.propose("Where is the concert?", resolve("We sing in the church."))
    for room in (first, second):
        assert (await club.agree(room, *MEMBERS)).status == "closed"

    assert any("sing in the hall" in prompt for prompt in club.llm.list_prompts("Judgements", "sing in the church"))


async def test_a_task_that_is_done_meanwhile_is_not_given_again(club: Club) -> None:
    await club.adopt("How do we hold the concert?", CONCERT)
    handover = resolve("Cem does the printing by 8 June.", ends=("posters",), tasks=[task("printing", "Cem", 8)])
    room = await club.propose("Who takes over?", handover, [*await club.find_holding("posters")])
    await club.agree(room, "ana", "cem")

    await club.finish("ben", "posters")
    assert (await club.send(room, CloseRequested())).status == "closed"
    assert await club.list_tasks() == [("posters", "done"), ("tickets", "holds")]


# --- nobody is bound to what they did not read, and a failure costs only its own part


async def test_no_next_step_is_added_under_an_agreement(club: Club) -> None:
    luigi = resolve("We eat at Luigi.")
    steps = "### Next steps\n- Cem pays the deposit of 300 euros by Wednesday."
    club.llm.play(Scenario(moves=[luigi, Move(luigi.headline, luigi.decision, steps, when="deposit")]))
    room = await club.open("Where shall we eat?")
    await club.agree(room, "ana", "cem")

    await club.send(room, PostComment("ben", "They want a deposit of 300 euros. Cem could see to that."))
    await club.group.list_quotes("ben")  # No pass is held until his twin has read the comment.
    await club.send(room, RequestPass(None, is_organiser=True))
    assert club.llm.list_prompts("MediatorText", "deposit")

    state = await club.agree(room, "ben")
    assert not (state.winner and "Cem pays" in state.record.text)


async def test_one_twins_unusable_check_does_not_stop_the_debate(club: Club) -> None:
    def miscount(call: Call) -> object:
        judgement = {"options": [1], "rating": 4, "against": [0]}
        return {"judgements": [judgement], "struck": []} if "peanut" in call.prompt.lower() else None

    await club.group.allow("cem", mode="speak_for_me")
    await add_entry(club.group, "cem", Allergy(allergen="peanut"), disclosed=False)
    club.llm.play(Scenario(moves=[resolve("We eat at Luigi.")], answers={"Judgements": miscount}))
    room = await club.open("Where shall we eat?")

    assert (await club.group.read(room, "ana")).debate.proposal.is_provisional
    first, *_, last = club.llm.list_prompts("MediatorText")
    assert ("peanut" in first.lower(), "peanut" in last.lower()) == (True, False)
