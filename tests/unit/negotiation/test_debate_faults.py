"""What a debate keeps to when twins fail or cheat, words are withdrawn, people go, or its process dies."""

import asyncio
from copy import replace
from itertools import count
from typing import Any, override
from unittest.mock import AsyncMock, patch

import pytest

from negotiation.commands import AnswerQuestion, CorrectNote, PostComment, TakeSeat
from negotiation.debate.commands import Agree, Object, RequestPass
from negotiation.debate.mediator import Move
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal
from negotiation.room_state.reader import Reader
from negotiation.summary import summarise_room
from negotiation.twins.turns import PlainTeam
from parley.attributes import Price
from parley.context import CitedBudget, ProjectBriefing
from parley.errors import LlmUnavailable, LlmUnusable, RequestError
from parley.options import Expense, Facts
from parley.rooms.config import Mode
from parley.rooms.debate import Opening, Withdrawal
from parley.rooms.proposals import PrivateQuestion
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import (
    CloseRequested,
    GuestsAdmitted,
    Joined,
    ProfileChanged,
    ProposalSubmitted,
    Removed,
    RoomCancelled,
)
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from serving.workers.project_context import ProjectContextService
from tests.fakes.debaters import DebateHarness, Debater, ScriptedMediator, make_proposal
from tests.histories.harness import Crash, MortalJournal

PIZZA = make_proposal("We have pizza.")
SUSHI = make_proposal("We have sushi.")
FAILURE = LlmUnusable("The answer was unusable.")
TRY_AGAIN = RequestPass(None, is_organiser=True)
CHANGED = ProfileChanged(person="ana")


async def start(*moves: Any, ana: Debater | None = None) -> DebateHarness:
    room = DebateHarness(ScriptedMediator(list(moves)), ana or Debater("ana"), Debater("ben"), Debater("cleo"))
    await room.run()
    return room


async def run_with(room: DebateHarness, journal: Any = None, **parts: Any) -> None:
    """Run the room with further arguments of `Room`."""
    fenced = RoomJournal("r1", journal or room.journal, room.leases, room.clock, "test")
    await Room(room.config, room.twins, fenced, PlainTeam, room.mediator, **parts).run()


async def read_everything(room: DebateHarness, person: str, *, insider: bool = True) -> str:
    view = await room.rooms.view("r1", Reader(person, insider))
    return f"{view.build_state()} {view.list_frames()}"


# Vetoes


async def test_a_proposal_that_outlasts_a_failed_pass_is_checked_again():
    room = await start(PIZZA, FAILURE)
    await room.send(PostComment("ben", "Where?"))
    room.twins["ana"].rates = {"pizza": 0}
    await room.send(CHANGED)
    debate = await room.pause()

    assert debate.proposal
    assert (await room.read("ana")).you.twin == "against"


@pytest.mark.parametrize("how", ["absent", "without access"])
async def test_a_veto_outlasts_a_pass_that_its_twin_misses(how: str):
    ana = Debater("ana", limits=("satay",))
    room = DebateHarness(ScriptedMediator([]), ana, Debater("ben"), Debater("cleo"))
    await room.open_planner_room("Friday", "- satay")
    ana.is_absent = True
    if how == "without access":
        del room.twins["ana"]
        await room.send(Removed(person="ana", from_project=True))
    await room.send(TRY_AGAIN)
    await room.let_proposal_expire()

    assert (await room.show()).result.outcome == "all_vetoed"


async def test_no_room_gives_up_for_a_limit_that_has_ended():
    room = await start(PIZZA, FAILURE)
    room.twins["ana"].limits = ("pizza",)
    assert (await room.send(CHANGED)).proposal.is_vetoed
    room.twins["ana"].limits = ()
    await room.send(CloseRequested())

    assert (await room.show()).winner == "We have pizza."


async def test_a_persons_no_outlasts_their_twins_doubt():
    room = await start(PIZZA, ana=Debater("ana", doubts=("pizza",)))
    [question] = (await room.history()).list_open_questions()
    await room.send(AnswerQuestion("ana", question.id, "No"))
    room.twins["ana"].doubts = ()  # An LLM need not judge the same text in the same way twice.
    await room.pause()
    await room.send(CloseRequested())

    assert (await room.show()).result.outcome == "all_vetoed"


async def test_an_impossible_revision_leaves_the_proposal_that_people_have_agreed_to():
    room = await start(PIZZA, SUSHI, SUSHI, ana=Debater("ana", limits=("sushi",)))
    await room.send(Agree("ana", PIZZA.resolution.id))
    await room.send(Object("ben", "I would prefer sushi."))
    debate = await room.pause()

    assert (debate.proposal.headline, debate.agreed) == ("We have pizza.", 1)
    assert "could not revise" in debate.notice
    assert "not possible" not in debate.notice


async def test_a_failed_revision_lifts_no_veto():
    room = await start(PIZZA, FAILURE)
    await room.send(Object("ana", "I cannot.", is_veto=True))
    debate = await room.pause()

    assert "could not revise" in debate.notice
    assert (await room.read("ana")).you.has_vetoed
    await room.send(Agree("ben", debate.proposal.id))
    await room.send(CloseRequested())
    assert (await room.show()).result.outcome == "all_vetoed"


async def test_an_outage_gives_a_plan_under_review_no_deadline():
    room = DebateHarness(ScriptedMediator([]), Debater("ana"), Debater("ben"))
    with patch.object(room.mediator, "read_facts", side_effect=LlmUnavailable("It is down.")):
        await room.open_planner_room("Friday", "- soup")
    assert ((await room.show()).progress.waiting_for, (await room.show()).progress.closes_at) == ("llm", None)

    room.advance(days=4)
    assert (await room.run()).proposal
    assert (await room.show()).status == "open"


async def test_a_replaced_plan_is_not_adopted_if_the_new_one_cannot_be_read():
    room = DebateHarness(ScriptedMediator([]), Debater("ana"), Debater("ben"))
    await room.open_planner_room("Friday", "- satay")
    with patch.object(room.mediator, "read_facts", side_effect=FAILURE):
        await room.send(ProposalSubmitted(title="Friday", text="- soup"))
        await room.let_proposal_expire()

    state = await room.show()
    assert (state.status, state.winner) == ("closed", None)


async def test_agree_lifts_no_veto():
    room = await start(PIZZA, FAILURE)
    room.twins["ana"].limits = ("pizza",)
    await room.send(CHANGED)
    for person in room.twins:
        await room.send(Agree(person, PIZZA.resolution.id))
    assert (await room.show()).status == "open"

    await room.send(CloseRequested())
    assert (await room.show()).result.outcome == "all_vetoed"


async def test_a_twin_can_neither_speak_nor_check_for_another():
    class Forger(Debater):
        @override
        async def write_position(self, question: RoomQuestion, mode: Mode) -> Opening:
            opening = await super().write_position(question, mode)
            return replace(opening, person="ana", position=replace(opening.position, person="ana", by_twin=False))

        @override
        async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
            response = await super().judge(question, draft)
            return replace(response, twin_verdicts=replace(response.twin_verdicts, person="ana"))

    ben = Forger("ben", says="Anything is fine for me.")
    room = DebateHarness(ScriptedMediator([PIZZA]), Debater("ana", limits=("pizza",)), ben, wait_for_people=False)
    await room.run()

    assert await room.list_said() == ["Ben's twin: Anything is fine for me."]
    assert (await room.show()).result.outcome == "all_vetoed"


async def test_the_mediator_cannot_exceed_the_budget_of_the_project():
    def price(amount: int) -> Price:
        return Price(amount=amount, currency="EUR", per="person")

    dear = make_proposal("We have caviar.", facts=Facts(costs=(Expense(label="Dinner", price=price(90)),)))
    budget = CitedBudget(source="b1", quote="At most 20 euros each.", limit=price(20))
    project = AsyncMock(**{"load_budgets.return_value": (budget,), "load_briefing.return_value": ProjectBriefing()})
    room = DebateHarness(ScriptedMediator([dear]), Debater("ana"), Debater("ben"), wait_for_people=False)
    await run_with(room, project=project)

    assert room.mediator.briefings[1].rejection.broken == ["At most 20 euros each."]
    assert (await room.show()).result.outcome == "all_vetoed"
    assert "caviar" not in await read_everything(room, "ana")


@pytest.mark.parametrize("wait_for_people", [True, False])
async def test_a_cost_in_another_currency_than_the_budget_makes_a_proposal_provisional(wait_for_people: bool):
    dinner = Expense(label="Dinner", price=Price(amount=90, currency="USD", per="person"))
    budget = CitedBudget(source="b1", quote="20 euros each.", limit=Price(amount=20, currency="EUR", per="person"))
    project = AsyncMock(**{"load_budgets.return_value": (budget,), "load_briefing.return_value": ProjectBriefing()})
    mediator = ScriptedMediator([make_proposal("We have caviar.", facts=Facts(costs=(dinner,)))])
    room = DebateHarness(mediator, Debater("ana"), Debater("ben"), wait_for_people=wait_for_people)
    await run_with(room, project=project)

    assert (await room.show()).result.provisional
    assert "another currency" in await read_everything(room, "ana")


# What the mediator reads


async def test_the_mediator_learns_nothing_of_a_veto_that_is_in_no_note():
    room = await start(PIZZA, ana=Debater("ana", limits=("sushi",)))
    await room.send(CorrectNote("ana", ""))
    room.mediator.moves = [SUSHI, PIZZA]
    await room.pause()

    briefing = room.mediator.briefings[-1]
    assert (briefing.rejection.impossible, briefing.rejection.broken) == (["We have sushi.", "- We have sushi."], [])
    assert not any(briefing.notes.values())


async def test_a_position_and_a_note_outlast_a_failed_rewrite():
    room = await start(PIZZA, ana=Debater("ana", says="I like pizza.", note="Nothing above ten euros"))
    room.twins["ana"].write_position = AsyncMock(side_effect=FAILURE)
    await room.send(CHANGED)
    await room.send(TRY_AGAIN)

    room.twins["ana"].write_position.assert_awaited()
    briefing = room.mediator.briefings[-1]
    assert briefing.question.messages[0].text == "I like pizza."
    assert [source.text for source in briefing.notes["ana"]] == ["Nothing above ten euros"]


async def test_comments_share_one_pass():
    room = await start(PIZZA)
    for person in room.twins:
        await room.send(PostComment(person, f"A word from {person}."))
        room.advance(seconds=20)
    await room.pause()

    assert len(room.mediator.briefings) == 2


async def test_a_room_that_admits_guests_gets_no_briefing():
    adapters = AsyncMock()
    room = DebateHarness(ScriptedMediator([PIZZA]), Debater("ana"), Debater("ben"), admits_guests=True)

    assert await ProjectContextService(adapters).load_briefing(room.config) == ProjectBriefing()
    assert adapters.mock_calls == []


async def test_the_mediator_reads_no_confidence_of_a_newcomer_whose_twin_cannot_check_yet():
    room = await start(PIZZA)

    async def join_and_confide() -> None:
        await room.rooms.submit("r1", TakeSeat(Joined(person="dan", name="Dan"), "given"))
        await room.rooms.submit("r1", Object("dan", "I am broke.", is_private=True))

    room.twins["ana"].strikes = "sushi"
    room.mediator.moves = [SUSHI, PIZZA]
    room.mediator.while_writing = join_and_confide
    await room.send(TRY_AGAIN)

    assert room.mediator.briefings[-1].rejection
    assert "broke" not in str(room.mediator.briefings[-1].confided)


# Withdrawals


async def test_whoever_goes_while_the_mediator_writes_is_not_exposed():
    exposing = make_proposal("We have pizza.", explanation="Ana has no money.")
    room = DebateHarness(
        ScriptedMediator([exposing, PIZZA]),
        Debater("ana", note="Nothing above ten euros", strikes="money"),
        Debater("ben"),
        Debater("cleo"),
    )
    room.mediator.while_writing = lambda: room.rooms.submit("r1", Removed(person="ana", discards_vetoes=True))
    debate = await room.run()

    assert debate.proposal
    assert "money" not in await read_everything(room, "ben")


async def test_no_twin_checks_a_draft_on_withdrawn_words_and_the_mediator_reads_them_no_more():
    room = await start(PIZZA)
    await room.send(PostComment("ana", "I have won the lottery."))
    said = (await room.show()).conversation[-1]
    room.mediator.moves = [SUSHI, PIZZA]
    room.mediator.while_writing = lambda: room.rooms.submit("r1", Withdrawal(person="ana", message=said.id))
    room.twins["ben"].judge = AsyncMock(wraps=room.twins["ben"].judge)
    await room.send(PostComment("ben", "So what shall we eat?"))
    await room.pause()

    assert "sushi" not in str([call.args[1] for call in room.twins["ben"].judge.await_args_list])
    assert "lottery" in repr(room.mediator.briefings[-2])
    assert "lottery" not in repr(room.mediator.briefings[-1])


async def test_a_withdrawal_hides_a_proposal_and_a_private_question_before_and_after_the_next_pass():
    bees = Move(make_proposal("We have honey."), [PrivateQuestion(id="q1", person="ben", text="Do you mind honey?")])
    room = await start(bees, PIZZA, ana=Debater("ana", says="I keep bees."))
    assert "mind honey" in await read_everything(room, "ben")

    await room.rooms.submit("r1", Withdrawal(person="ana", by_twin=True))
    assert "honey" not in await read_everything(room, "ben")
    assert (await room.history()).list_open_questions() == []
    await room.run()
    assert "honey" not in await read_everything(room, "ben")


async def test_a_permission_that_is_withdrawn_counts_as_declined():
    asked = PrivateQuestion(id="q1", person="ana", text="May I tell them?", sentence="I keep bees.")
    room = await start(Move(PIZZA, [asked]), PIZZA)
    await room.send(AnswerQuestion("ana", "q1", "Tell them"))
    told = (await room.show()).conversation[-1]
    await room.pause()
    assert room.mediator.briefings[-1].confided["ana"][0].endswith("(see the debate)")

    await room.send(Withdrawal(person="ana", message=told.id))
    await room.pause()
    assert room.mediator.briefings[-1].confided["ana"][0].endswith("(declined)")


async def test_the_summary_has_a_headline_only_once_it_is_adopted():
    room = await start(make_proposal("We have honey."))
    assert "honey" not in repr(summarise_room(await room.history()))

    await room.send(CloseRequested())
    assert summarise_room(await room.history()).winner == "We have honey."


async def test_guests_cannot_be_admitted_to_what_members_have_adopted():
    room = await start(PIZZA)
    await room.send(CloseRequested())

    with pytest.raises(RequestError, match="guests cannot join"):
        await room.send(GuestsAdmitted())


async def test_an_agreement_is_learnt_only_on_adoption_and_only_for_the_adopted_words():
    learner = AsyncMock(**{"build_events.return_value": []})
    room = await start(SUSHI, PIZZA)
    steps = [Agree("ana", SUSHI.resolution.id), TRY_AGAIN, Agree("ben", PIZZA.resolution.id), CloseRequested()]
    for command in steps:
        learner.build_events.assert_not_awaited()
        await room.rooms.submit("r1", command)
        await run_with(room, learner=learner)
    await run_with(room, learner=learner)

    [feedback] = [call.args[0] for call in learner.build_events.await_args_list]
    assert (feedback.person, feedback.wording) == ("ben", "We have pizza.\n\n- We have pizza.")


# Crashes


async def test_a_crash_at_any_write_leads_to_the_same_end():
    ends = []
    for writes in count():
        ana = Debater("ana", says="I like sushi.", rates={"pizza": 1}, objects="Not pizza.")
        room = DebateHarness(ScriptedMediator([PIZZA]), ana, Debater("ben"), Debater("cleo"), wait_for_people=False)
        has_crashed = False
        try:
            await run_with(room, MortalJournal(room.journal, writes))
        except* Crash:
            has_crashed = True
        await room.run()
        ends.append(((await room.show()).record, await room.list_said()))
        if not has_crashed:
            break

    assert len(ends) > 8
    assert all(end == ends[-1] for end in ends)


async def test_a_cancelled_room_stops_its_pass():
    room = DebateHarness(ScriptedMediator([PIZZA]), Debater("ana"), Debater("ben"))

    async def cancel_and_hang() -> None:
        await room.rooms.submit("r1", RoomCancelled())
        await asyncio.Event().wait()

    room.mediator.while_writing = cancel_and_hang
    with patch("negotiation.room_state.journal.POLL_INTERVAL_S", 0.01):
        await run_with(room, is_llm_available=AsyncMock(return_value=True))

    assert (await room.show()).status == "cancelled"
    assert "check" not in room.twins["ana"].asked
