"""A room waits for a slow LLM, and redoes by itself what it did during an outage."""

import asyncio
from collections.abc import Callable, Coroutine
from typing import Any, cast

import pytest

from actors.remote import Invocation
from negotiation.config import restore_parse_request
from negotiation.debate import take_turns
from negotiation.journal import RoomJournal
from negotiation.parsing.interface import ParsedQuestion, ParseRequest
from negotiation.parsing.offline.parser import parse_question
from negotiation.plans.reading import parse_plan
from negotiation.results.headline import describe_progress
from negotiation.results.summary import WILL_RECOUNT
from negotiation.room import Room, RoomLlm
from negotiation.tally.explanation import LLM_UNAVAILABLE
from parley.arguments import Comment
from parley.ballots import SealedPosition
from parley.debate import Speech, Turn
from parley.errors import LlmError, LlmUnavailable
from parley.events.room import RecordWritten
from parley.fallback import Fallback
from parley.llm.deadline import get_llm_time, limit_llm_time
from parley.llm.job import Job
from parley.llm.state import LlmState
from parley.proposals import Proposal
from parley.questions.request import IssueRequest, ItemRequest, OptionRequest, PlanRequest
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import CloseRequested, IssuesReviewed, RoomCancelled, Submission
from parley.verdicts import Verdict
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, view_openly

PEOPLE = ("ana", "ben", "cara")
OUTAGE = Fallback(job="parse", reason="down", retryable=True)


class Scene(RoomHarness):
    """A room and its LLM. With the LLM the twins prefer rice, and without it soup."""

    def __init__(self, error: LlmError | None = None, **terms: object) -> None:
        super().__init__(make_config(PEOPLE, {"question": "Dinner: soup or rice?"}).replace(**terms))
        self.error, self.state = error, LlmState(status="ok")
        self.has_budget = True
        self.delays: dict[str, float] = {}
        self.is_waiting = asyncio.Event()

    async def ask(self, step: str) -> Fallback | None:
        async def call(_: object) -> None:
            if step in self.delays:
                self.is_waiting.set()
                await asyncio.sleep(self.delays[step])
            if self.error:
                raise self.error

        return (await Job("match", llm=call, offline=lambda: asyncio.sleep(0)).run(cast(Any, self))).fallback

    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        return parse_question(request.about("Dinner: soup, rice or stew?", *request.issues)).replace(
            fallback=await self.ask("parse")
        )

    async def parse_plan(self, given: PlanRequest, config: RoomConfig) -> ParsedQuestion:
        fallback = await self.ask("parse")
        if fallback:
            return await parse_plan(given, restore_parse_request(config), cast(Any, self))
        understood = given.replace(text="", items=(ItemRequest(label="laksa"),))
        return await parse_plan(understood, restore_parse_request(config), None)

    async def complete(self, *_: object, **__: object) -> str:
        raise self.error or AssertionError("only a failure is scripted")

    async def run(self, write_record: Callable[[], Coroutine[Any, Any, RecordWritten]] | None = None) -> Verdict:
        journal = RoomJournal(self.config.proposal.room, self.journal, self.leases, self.clock, "test")
        llm = RoomLlm(
            self, self.parse_plan, lambda: asyncio.sleep(0, self.state), lambda: asyncio.sleep(0, self.has_budget)
        )
        twins = {person: LlmTwin(person, self) for person in PEOPLE}
        return await Room(self.config, twins, journal, take_turns, llm=llm, write_record=write_record).run()


class LlmTwin(ScriptedTwin):
    def __init__(self, person: str, scene: Scene) -> None:
        super().__init__(person, adds={} if "debate" not in scene.delays else {"Dinner": "stew"})
        self.scene = scene

    async def take_position(self, proposal: Proposal) -> SealedPosition:
        fallback = await self.scene.ask(self.person)
        self.likes = {"soup": 5, "rice": 3, "stew": 1} if fallback else {"soup": 3, "rice": 5, "stew": 1}
        return (await super().take_position(proposal)).replace(fallback=fallback)

    async def speak(self, turn: Turn) -> Speech:
        return Speech(fallback=await self.scene.ask("debate"))


async def test_waiting_for_the_llm_is_not_part_of_a_twins_time() -> None:
    scene = Scene(answer_s=0.001)
    scene.delays["ana"] = 0.05
    verdict = await scene.run()
    assert verdict.is_firm and not verdict.fallbacks and not verdict.certificate.absences


async def test_at_the_deadline_twins_vote_offline_instead_of_being_absent() -> None:
    scene = Scene(deadline_s=1e-9)
    verdict = await scene.run()
    assert (verdict.certificate.present, verdict.provisional, (await scene.history()).status) == (3, True, "open")


async def test_a_debate_that_runs_out_of_time_spoils_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    scene = Scene()
    scene.delays["debate"] = 3600
    left = property(lambda _: 0 if scene.is_waiting.is_set() else 0.05)
    monkeypatch.setattr("negotiation.deliberation.Deliberation.seconds_left", left)
    verdict = await scene.run()
    assert scene.is_waiting.is_set() and verdict.is_firm and not verdict.fallbacks


async def test_a_degraded_room_says_so_and_heals_when_the_llm_is_back() -> None:
    scene = Scene(LlmUnavailable("down"))
    scene.state = LlmState(status="down")
    assert not (await scene.run()).is_firm
    state = view_openly(await scene.events()).build_state()
    assert (state.status, state.phase) == ("open", "done")
    assert state.headline == "Soup leads. Waiting for the LLM, which is unavailable."
    assert state.verdict and {LLM_UNAVAILABLE, WILL_RECOUNT} <= set(state.verdict.summary.lines)

    scene.advance(hours=5)
    await scene.run()
    assert len((await scene.history()).rounds) == 1

    scene.error, scene.state = None, LlmState(status="ok")
    verdict = await scene.run()
    assert verdict.winner and (verdict.winner.label, verdict.is_firm, verdict.fallbacks) == ("rice", True, ())
    assert (await scene.history()).closed_by == "twins"


async def test_a_room_waits_for_its_budget_to_renew() -> None:
    scene = Scene(LlmUnavailable("over budget"))
    scene.has_budget = False
    for _ in range(3):
        await scene.run()
        scene.advance(hours=8)
    assert len((await scene.history()).rounds) == 1
    scene.error, scene.has_budget = None, True
    assert (await scene.run()).is_firm


async def test_retries_back_off() -> None:
    scene = Scene(LlmUnavailable("over budget"))
    for _ in range(20):
        await scene.run()
        scene.advance(minutes=1)
    assert len((await scene.history()).rounds) == 5


@pytest.mark.parametrize("closer", ["organiser", "deadline"])
async def test_a_room_that_must_close_during_an_outage_is_provisional(closer: str) -> None:
    scene = Scene(LlmUnavailable("down"))
    scene.state = LlmState(status="down")
    await scene.run()
    if closer == "organiser":
        await scene.submit(CloseRequested())
    else:
        scene.advance(days=4)
    assert (await scene.run()).provisional
    assert (await scene.history()).closed_by == closer


async def test_an_unfit_model_does_not_keep_a_room_open() -> None:
    scene = Scene(LlmError("failed the ability test"))
    assert (await scene.run()).fallbacks
    assert (await scene.history()).status == "closed"


@pytest.mark.parametrize(("submission", "status"), [(RoomCancelled(), "cancelled"), (CloseRequested(), "closed")])
async def test_the_organiser_does_not_wait_for_a_call(
    submission: Submission, status: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("negotiation.journal.POLL_INTERVAL_S", 0.001)
    monkeypatch.setattr("negotiation.deadline.CLOSING_S", 0.001)
    scene = Scene()
    scene.delays["cara"] = 3600
    running = asyncio.create_task(scene.run())
    while len((history := await scene.history()).current.positions) < 2 and not running.done():
        await asyncio.wait([running], timeout=0.001)
    assert describe_progress(history, LlmState(status="limited")) == "2 of 3 twins have voted; waiting for the LLM."
    await scene.submit(submission)
    await asyncio.wait_for(running, 60)
    assert (await scene.history()).status == status


@pytest.mark.parametrize(("is_confirmed", "options"), [(False, 3), (True, 2)])
async def test_a_question_is_read_again_unless_somebody_relied_on_it(is_confirmed: bool, options: int) -> None:
    scene = Scene(LlmUnavailable("down"), fallbacks=(OUTAGE,))
    await scene.run()
    if is_confirmed:
        await scene.submit(IssuesReviewed())
    scene.error = None
    scene.advance(minutes=1)
    verdict, history = await scene.run(), await scene.history()
    assert (history.status, len(history.current.options), verdict.is_firm) == ("closed", options, True)
    assert bool(verdict.fallbacks) == is_confirmed


async def test_a_planners_issues_are_read_before_the_first_ballot_if_the_llm_was_only_busy() -> None:
    given = IssueRequest(name="Dish", options=(OptionRequest(label="soup"), OptionRequest(label="rice")))
    scene = Scene(fallbacks=(OUTAGE,), unread_issues=(given,))
    verdict, history = await scene.run(), await scene.history()
    assert (verdict.fallbacks, len(history.completed_rounds)) == ((), 1)
    assert [each.name for each in history.get_config().proposal.issues] == ["Dish"]


async def test_a_plan_waits_until_the_llm_has_read_it() -> None:
    given = PlanRequest(title="Menu", text="We start with laksa.")
    scene = Scene(LlmUnavailable("down"), fallbacks=(OUTAGE,), unread_plan=given)
    offline = await scene.parse_plan(given, scene.config)
    scene.config = scene.config.apply_review(offline.issues)
    await scene.run()
    scene.error = None
    scene.advance(minutes=1)
    verdict, plan = await scene.run(), (await scene.history()).get_config().proposal.plan
    assert not verdict.fallbacks
    assert plan and [each.label for each in plan.items] == ["laksa"]


async def test_a_new_reading_keeps_the_planners_goal_and_rules() -> None:
    scene = Scene(fallbacks=(OUTAGE,), given_goal="give_up")
    scene.config = scene.config.replace(proposal=scene.config.proposal.replace(rules={"max_tasks_each": 2}))
    await scene.run()
    config = (await scene.history()).get_config()
    assert (config.fallbacks, config.unused, config.proposal.issues[0].goal) == ((), (), "give_up")


async def test_the_record_is_written_again_after_an_outage() -> None:
    scene, results = Scene(), [RecordWritten(), RecordWritten(fallback=OUTAGE)]
    await scene.submit(Comment(person="ana", id="c1", text="Rice is quick."))
    for left in (1, 0, 0):
        await scene.run(lambda: asyncio.sleep(0, results.pop()))
        assert len(results) == left
        scene.advance(minutes=5)
    assert len((await scene.history()).current.writing_attempts) == 2


async def test_a_remote_call_has_its_own_callers_deadline() -> None:
    class Target:
        async def read(self) -> float | None:
            return get_llm_time()

    unlimited = Invocation.of(Target.read)
    with limit_llm_time(0):
        limited = Invocation.of(Target.read)
        assert await unlimited.run(Target()) is None
    assert await limited.run(Target()) == 0


async def test_the_summary_mentions_ballots_that_will_not_be_redone() -> None:
    scene = Scene(LlmError("invalid output"))
    await scene.run()
    verdict = view_openly(await scene.events()).build_state().verdict
    assert verdict and "judged without the LLM" in " ".join(verdict.summary.lines)
