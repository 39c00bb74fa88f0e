"""Questions that contradict standing decisions. Every model answer here is scripted."""

import asyncio
from collections.abc import Sequence
from datetime import datetime, timedelta
from unittest.mock import AsyncMock

import pytest

from memory.journal.decisions import DecisionStore
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from negotiation.context.reader import ContextReader
from negotiation.view import RoomState, RoomView
from negotiation.visibility import Reader
from parley.context import UNCHECKED_DECISIONS, ContextSource
from parley.decisions import END_OF_TIME, LoggedDecision
from parley.issues.plan import Plan, PlanIssue
from parley.options import Candidate
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import Reopened
from serving.decision_log import DecisionLog, ProjectLog, derive_entries
from serving.project_context import DecisionQuery, select_sources
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, make_candidates, make_config
from tests.unit.actors.world import ManualClock
from tests.unit.negotiation.scripted_parsing import Json, ScriptedModel

PEOPLE = ("ana", "ben", "cleo")
REQUIRE = "Should we require a photo?"
OPTIONAL = "Should photos stay optional?"
CITY = "City: Lisbon or Porto?"
YES = {"yes": 5, "no": 0}
NO = {"yes": 0, "no": 5}
LISBON = {"lisbon": 5, "porto": 1}
PORTO = {"lisbon": 1, "porto": 5}


class Team:
    """A project whose log is derived from its rooms. It is too small to be searched."""

    def __init__(self, postgres: Postgres) -> None:
        self.postgres = postgres
        self.reader = ContextReader()
        self.rooms = list[RoomHarness]()
        self.is_down = False
        self.clock = ManualClock(OPENED_AT)

    def script(self, *rules: Json) -> None:
        defaults = {"source": 1, "type": "revisited", "quote": "Decided", "issues": [1]}
        self.reader = ContextReader(ScriptedModel(*({"context": [defaults | rule]} for rule in rules)))

    def open(self, question: str, items: Sequence[str] = (), **request: object) -> RoomHarness:
        config = make_config(PEOPLE, {"question": question, **request}, room=f"r{len(self.rooms)}")
        if items:
            plan = Plan(items=make_candidates(*items))
            subject = Candidate(id="plan", label="Launch")
            issue = PlanIssue(name="Launch", subject=subject, plan=plan)
            config = config.replace(proposal=config.proposal.with_issues([issue]))
        self.clock.advance(timedelta(minutes=1))
        self.rooms.append(RoomHarness(config, self.clock))
        return self.rooms[-1]

    async def vote(self, room: RoomHarness, scores: dict[str, int]) -> RoomState:
        ideas = {"hotel": make_candidates(*scores)}
        await room.room(*(ScriptedTwin(person, scores, proposes=ideas) for person in PEOPLE), project=self).run()
        await self.load_log()
        return RoomView(await room.events()).build_state()

    async def decide(self, question: str, scores: dict[str, int], **request: object) -> RoomState:
        return await self.vote(self.open(question, (), **request), scores)

    async def draw(self) -> None:
        twins = map(ScriptedTwin, PEOPLE, (LISBON, PORTO, {"lisbon": 4, "porto": 4}))
        assert (await self.open(CITY).room(*twins, project=self).run()).outcome == "tied"

    async def load_log(self) -> ProjectLog:
        for room in self.rooms:
            await PostgresJournal(self.postgres, self.clock).append(await room.events(), "t")
        log = DecisionLog(DecisionStore(self.postgres, derive_entries), AsyncMock(), AsyncMock())
        return await log.open(self.rooms[0].config.proposal.project)

    async def list_decisions(self, at: datetime) -> list[LoggedDecision]:
        return [decision.resolve(at) for decision in reversed(await (await self.load_log()).list_held(at, 99))]

    async def list_binding(self) -> list[str]:
        standing = await self.list_decisions(END_OF_TIME)
        return [
            f"{decision.room_id} {', '.join(decision.items) or decision.result}"
            for decision in standing
            if decision.binding
        ]

    async def load_decisions(self, config: RoomConfig) -> Sequence[ContextSource]:
        if self.is_down:
            return [UNCHECKED_DECISIONS]
        asked = config.proposal
        cited = [x.decision for x in asked.project_context.precedents]
        absent = set(PEOPLE) - set(asked.participants)
        query = DecisionQuery([], cited, absent, asked.room, with_unsettled=not asked.plan)
        return await select_sources(await self.load_log(), query)

    async def load_room_sources(self, config: RoomConfig) -> Sequence[ContextSource]:
        return await self.load_decisions(config)


@pytest.fixture
async def team(postgres: Postgres) -> Team:
    await postgres.run(lambda connection: connection.execute("TRUNCATE stream, decision, decision_backlog CASCADE"))
    return Team(postgres)


@pytest.mark.parametrize("secret", [False, True])
@pytest.mark.parametrize(
    ("violated", "scores", "standing", "effect"),
    [
        ("yes", YES, ["r1 yes"], "This supersedes"),
        ("yes", NO, ["r0 yes", "r1 no"], "still stands"),
        ("no", NO, ["r1 no"], "This supersedes"),
    ],
)
async def test_only_the_contradicting_answer_supersedes(
    team: Team, secret: bool, violated: str, scores: dict[str, int], standing: list[str], effect: str
) -> None:
    await team.decide(REQUIRE, YES)
    team.script({"violated": [violated]})
    room = await team.decide(OPTIONAL, scores, secret=secret)
    assert f"Choosing “{violated}” contradicts a standing decision: “{REQUIRE}" in room.understanding.text
    assert effect in str(room.record)
    assert await team.list_binding() == standing
    guest = RoomView(await team.rooms[1].events(), Reader("ana", insider=True, is_guest=True)).build_state()
    assert "contradicts a standing decision." in guest.understanding.text
    assert REQUIRE not in guest.model_dump_json()


@pytest.mark.parametrize(
    ("question", "replaces"),
    [(CITY, [True]), ("Porto or Lisbon?", [True]), ("Airport: Lisbon or Porto?", [None]), ("Tea or coffee?", [])],
)
async def test_offline_only_a_repeated_question_supersedes(team: Team, question: str, replaces: list[object]) -> None:
    await team.decide(CITY, LISBON)
    room = await team.decide(question, PORTO)
    assert [decision.replaces for decision in room.understanding.decisions] == replaces
    assert ("r0 Lisbon" in await team.list_binding()) == (replaces != [True])


async def test_new_ideas_respect_a_decision_that_the_question_builds_on(team: Team) -> None:
    await team.decide(CITY, LISBON)
    team.script({"type": "requirement"}, {"type": "requirement", "violated": ["ribeira"], "met": ["alfama"]})
    await team.decide("Which hotel should we book?", {"ribeira": 5, "alfama": 4})
    assert await team.list_binding() == ["r0 Lisbon", "r1 alfama"]


async def test_neither_a_draw_nor_a_part_of_the_team_supersedes(team: Team) -> None:
    await team.decide(CITY, LISBON)
    await team.draw()
    alone = await team.decide(CITY, PORTO, participants=["ben"])
    assert "It stays whatever wins" in alone.understanding.text
    assert "does not bind" in alone.record.model_dump_json()
    assert await team.list_binding() == ["r0 Lisbon"]


async def test_a_draw_rules_nothing_out_and_gives_way_to_any_later_result(team: Team) -> None:
    await team.draw()
    await team.draw()
    team.script(*[{"type": "requirement", "quote": CITY, "violated": ["ribeira"]}] * 2)
    await team.decide("Which hotel should we book?", {"ribeira": 5, "alfama": 4})
    team.script({})
    room = await team.decide("Destination: Faro or Braga?", {"faro": 5, "braga": 1})
    assert f"revisits an earlier result: “{CITY} Not binding" in room.understanding.text
    assert [decision.result for decision in await team.list_decisions(END_OF_TIME)] == ["ribeira", "Faro"]


async def test_offline_a_refused_subject_blocks_the_item_that_repeats_it(team: Team) -> None:
    await team.decide("Should profiles show income?", NO)
    review = (await team.vote(team.open("Shall we launch?", ["Voice intros", "Show income"]), YES)).review
    assert [(finding.label, finding.causes) for finding in review.findings if finding.blocks] == [
        ("Show income", ("decision",))
    ]


async def test_a_question_that_was_repeated_without_the_log_has_one_answer(team: Team) -> None:
    for scores in (LISBON, PORTO):
        await team.open(CITY).room(*(ScriptedTwin(person, scores) for person in PEOPLE)).run()
    assert await team.list_binding() == ["r1 Porto"]


async def test_of_two_simultaneous_rooms_one_stands(team: Team) -> None:
    await asyncio.gather(team.decide(CITY, LISBON), team.decide(CITY, PORTO))
    assert len(await team.list_binding()) == 1


async def test_a_decision_holds_again_if_its_successor_is_reversed(team: Team) -> None:
    await team.decide(REQUIRE, YES)
    team.script({"violated": ["yes"]})
    await team.decide(OPTIONAL, YES)
    room = team.rooms[1]
    between = team.clock.now()
    team.clock.advance(timedelta(hours=1))
    await room.submit(Reopened())
    assert await team.list_binding() == ["r1 yes"]
    await team.vote(room, NO)
    assert await team.list_binding() == ["r0 yes", "r1 no"]
    assert [decision.question for decision in await team.list_decisions(between)] == [OPTIONAL]


async def test_deleting_the_middle_of_a_succession_revives_nothing(team: Team) -> None:
    for scores in (LISBON, PORTO, PORTO):
        await team.decide(CITY, scores)
    await team.load_log()
    del team.rooms[1]
    deletion = "DELETE FROM outbox; DELETE FROM event WHERE stream = 'room/r1'"
    await team.postgres.run(lambda connection: connection.execute(deletion))
    assert await team.list_binding() == ["r2 Porto"]


async def test_overturning_an_item_keeps_the_rest_of_the_plan(team: Team) -> None:
    await team.vote(team.open("Shall we launch?", ["chat", "photos"]), YES)
    team.script({"source": 3, "violated": ["yes"]})
    await team.decide(OPTIONAL, YES)
    assert await team.list_binding() == ["r0 chat", "r1 yes"]


async def test_no_plan_is_accepted_while_the_log_is_down(team: Team) -> None:
    team.is_down = True
    plan = team.open("Shall we launch?", ["chat"])
    review = (await team.vote(plan, YES)).review
    assert review.status != "accepted"
    assert "were not checked" in review.explanation
    assert "were not checked" in (await team.decide(CITY, LISBON)).record.model_dump_json()
    team.is_down = False
    await plan.submit(Reopened())
    assert (await team.vote(plan, YES)).review.status == "accepted"


@pytest.mark.parametrize(("task", "standing"), [("paint", 2), ("dig", 1)])
async def test_a_split_replaces_only_one_of_the_same_work(team: Team, task: str, standing: int) -> None:
    scores = {"ana": 5, "ben": 3, "cleo": 3}
    for name in ("dig", task):
        state = await team.decide("Who does what in the garden?", scores, issues=[{"name": name, "hours": 2}])
    assert len(await team.list_binding()) == standing
    assert bool(state.understanding.decisions) == (task == "dig")


async def test_closing_rooms_wait_for_the_llm_together_and_still_see_each_other(team: Team) -> None:
    await team.decide(CITY, LISBON)
    team.load_room_sources = AsyncMock(return_value=[])  # as if that was decided during their rounds
    both = asyncio.Barrier(2)
    model = AsyncMock()

    async def answer(*_: object, schema: object) -> str:
        if model.complete.call_count <= 2:
            await both.wait()
        return '{"context": [{"source": 1, "type": "revisited", "quote": "Decided", "issues": [1]}]}'

    model.complete.side_effect = answer
    team.reader = ContextReader(model)
    await asyncio.wait_for(asyncio.gather(team.decide(CITY, PORTO), team.decide(CITY, LISBON)), 60)
    assert (len(await team.list_binding()), model.complete.call_count) == (1, 3)


@pytest.mark.parametrize(("voters", "standing"), [(PEOPLE, ["r1 Venue"]), (PEOPLE[:2], ["r0 Venue", "r1 Venue"])])
async def test_only_those_who_accepted_a_plan_replace_it_with_a_copy(
    team: Team, voters: Sequence[str], standing: list[str]
) -> None:
    await team.vote(team.open("Should we launch?", ["Venue"]), {"yes": 5, "no": 0})
    await team.vote(team.open("Should we launch?", ["Venue"], participants=voters), {"yes": 5, "no": 0})
    assert await team.list_binding() == standing
