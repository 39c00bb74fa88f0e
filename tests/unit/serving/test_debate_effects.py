"""What follows from a debate outside its room: erasure, notifications, calendars, new checks and the graph's votes."""

from collections.abc import Sequence
from copy import replace
from datetime import timedelta
from typing import Any, cast
from unittest.mock import AsyncMock, Mock

import pytest

from graph.projection import build_project_facts
from negotiation.commands import AnswerQuestion, LeaveToTwin, PostComment
from negotiation.debate.commands import Agree, Object
from negotiation.debate.mediator import Move
from negotiation.debate.state import Debate
from negotiation.room_state.state import RoomHistory
from parley.errors import LlmError
from parley.events.twin import EntriesLinked, TwinEvent
from parley.journal import NewEvent, StoredEvent
from parley.options import Facts, Meeting, Task
from parley.profile.calendars import Slot
from parley.profile.tastes import Preference
from parley.rooms.debate import Withdrawal
from parley.rooms.proposals import PrivateQuestion
from parley.rooms.submissions import CloseRequested, DeadlineChanged
from parley.schedule import Period
from scenarios.simulation.room import build_stored_event
from serving.erasure.redaction import HiddenWords, Pseudonym, remove_evidence
from serving.notifications.calendar_events import list_events, render_icalendar
from serving.notifications.content import describe_debate, describe_notification
from serving.notifications.rules import derive_notifications
from serving.projection.recounts import RecountScheduler
from serving.stores.room_index import ListedRoom
from tests.fakes.debaters import DebateHarness, Debater, ScriptedMediator, make_proposal
from tests.fakes.events import make_stated, make_time_booked
from tests.fakes.room_people import OPENED_AT
from tests.fakes.twin_handle import make_handle
from tests.profiles import make_entry
from tests.unit.wording import Containing

pytestmark = pytest.mark.usefixtures("without_autogen")

START = OPENED_AT + timedelta(days=7)
FACTS = Facts(
    meetings=(Meeting(label="Dinner", start=START, end=START + timedelta(hours=2)),),
    tasks=(Task(label="Book a table", owner="ben", hours=1, days=Period(start=OPENED_AT.date(), end=START.date())),),
)
PIZZA = make_proposal("We have pizza.", "- It costs little.", "Because of zqxreason.", FACTS)
SUSHI = make_proposal("We have sushi.", "- It is fresh.")
QUESTION = PrivateQuestion(id="q1", person="ben", text="Is zqxasked right?", sentence="I keep zqxsentence.")


def make_room(*moves: Any, **ana: Any) -> DebateHarness:
    twins = Debater("ana", says="I like zqxsaid.", **ana), Debater("ben", says="I am hungry.")
    room = DebateHarness(ScriptedMediator([*moves]), *twins)
    room.config = replace(room.config, question=replace(room.config.question, opened_by="ben"))
    return room


async def erase_ana(room: DebateHarness) -> list[StoredEvent]:
    """Return the room's events as an erasure of Ana's entries leaves them."""
    sources = ("ana-view", "ana-note", "ana-secret", "no-pizza")
    await room.submit(Withdrawal(person="ana", sources=sources, is_erasure=True))
    hidden = HiddenWords(await room.history())
    return [stored.with_event(remove_evidence(hidden.redact(stored), "ana", sources)) for stored in await room.events()]


def list_markers(events: Sequence[StoredEvent], *markers: str) -> list[str]:
    stored = "".join(event.model_dump_json() for event in events)
    return [marker for marker in markers if marker in stored]


async def list_told(room: DebateHarness, kind: str) -> dict[str, int]:
    told = derive_notifications(await room.events(), room.clock.now()).notifications
    return {notice.person: notice.version for notice in told if notice.kind == kind}


async def test_an_erasure_takes_the_proposal_and_the_questions_from_an_open_debate_but_no_answer_of_another() -> None:
    room = make_room(Move(PIZZA, to_people=(QUESTION,)), rates={"pizza": 1}, confides="zqxconfided")
    await room.run()
    await room.send(AnswerQuestion("ben", "q1", "Yes, zqxanswered."))
    markers = ("zqxsaid", "zqxreason", "We have pizza", "zqxasked", "zqxsentence", "zqxanswered", "zqxconfided")
    assert list_markers(await room.events(), *markers) == list(markers)

    events = await erase_ana(room)

    assert list_markers(events, *markers) == ["zqxanswered"]
    debate = Debate(RoomHistory(events))
    assert (debate.proposal, debate.questions) == (None, {})
    assert RoomHistory(events).current.verdicts_by_person["ana"].verdicts[0].against == ("(erased)",)


async def test_an_erasure_takes_a_blocked_proposal_from_the_question_that_quotes_it() -> None:
    room = make_room(PIZZA, limits=("pizza",))
    await room.run()
    assert "We have pizza" in (await room.history()).list_open_questions("ana")[0].text

    events = await erase_ana(room)

    assert (await room.history()).list_open_questions() == [], "it is hidden before it is erased"
    assert list_markers(events, "We have pizza", "Cannot have") == []
    assert RoomHistory(events).current.verdicts_by_person["ana"].verdicts[0].vetoes[0].evidence_id == "(erased)"


async def test_a_closed_debate_keeps_only_its_resolution_and_takes_a_pseudonym() -> None:
    room = make_room(Move(PIZZA, to_people=(QUESTION,)))
    await room.run()
    await room.send(Agree("ben", PIZZA.resolution.id))
    await room.submit(CloseRequested())
    await room.run()

    events = await erase_ana(room)
    assert list_markers(events, "zqxreason", "zqxasked", "It costs little") == ["It costs little"]

    pseudonym = Pseudonym.for_room(RoomHistory(events), "ben", "former")
    events = [stored.with_event(pseudonym.apply(stored.event)) for stored in events]
    assert list_markers(events, '"ben"') == []
    assert ListedRoom.from_events(events).closing.winner.facts.tasks[0].owner == "former"


async def test_a_question_goes_with_its_person_even_if_nothing_else_does() -> None:
    room = make_room(Move(PIZZA, to_people=(QUESTION,)))
    await room.run()
    pseudonym = Pseudonym.for_room(await room.history(), "ben", "former")
    events = [stored.with_event(pseudonym.apply(stored.event)) for stored in await room.events()]
    assert list_markers(events, "zqxasked", "zqxreason") == ["zqxreason"]


async def test_people_hear_of_a_proposal_once_and_then_of_what_has_changed() -> None:
    room = make_room(PIZZA, PIZZA, SUSHI)
    await room.run()
    first = await list_told(room, "proposed")
    assert first.keys() == {"ana", "ben"}
    texts = {person: describe_debate("proposed", person, await room.history(), "UTC")[1] for person in first}
    assert ["Book a table" in text for text in (texts["ana"], texts["ben"])] == [False, True]

    await room.send(Object("ben", "Too greasy."))
    await room.pause()
    assert await list_told(room, "proposed") == {"ana": first["ana"]}

    await room.send(Object("ben", "Still too greasy."))
    await room.pause()
    assert min((await list_told(room, "proposed")).values()) > first["ana"]
    heading, text = describe_debate("proposed", "ben", await room.history(), "UTC")
    assert heading == "Changed since you answered"
    assert text.splitlines()[:3] == [
        "Changed: We have sushi. (was: We have pizza.)",
        "New: It is fresh.",
        "Dropped: It costs little.",
    ]


async def read_notice(room: DebateHarness, kind: str, person: str = "ana") -> list[str]:
    plans = Mock(journal=room.journal, load=AsyncMock(return_value=await room.read_plan()))
    listed = ListedRoom.from_events(await room.events())
    content = await describe_notification(Mock(kind=kind, person=person, subject=None), listed, Mock(), plans, "UTC")
    return content.text.splitlines()


async def test_an_invitation_quotes_the_question_behind_a_title() -> None:
    room = make_room(PIZZA)
    room.config = replace(room.config, title="Dinner")
    await room.run()
    assert "The question: “Which one?”" in await read_notice(room, "invited")


async def test_only_its_person_hears_of_a_private_question() -> None:
    room = make_room(Move(to_people=(replace(QUESTION, person="ana"),)))
    await room.run()
    assert (await list_told(room, "question")).keys() == {"ana"}
    assert await list_told(room, "proposed") == {}
    assert "zqx" not in str(describe_debate("question", "ana", await room.history(), "UTC")), "e-mail has this text"


async def test_a_question_that_was_answered_is_not_asked_in_place_of_a_proposal_again() -> None:
    asking = Move(to_people=(QUESTION,))
    room = make_room(asking, asking, PIZZA)
    await room.run()
    await room.send(AnswerQuestion("ben", "q1", "I would rather not say"))
    assert (await room.pause()).proposal.headline == "We have pizza."
    assert room.mediator.briefings[-1].must_propose


@pytest.mark.parametrize(("move", "asked"), [(PIZZA, {"ana", "ben"}), (LlmError("It failed."), {"ben"})])
async def test_the_organiser_hears_that_no_proposal_came_about(move: Any, asked: set[str]) -> None:
    room = make_room(move, limits=("pizza",))
    await room.run()
    assert (await list_told(room, "question")).keys() == asked
    heading, text = describe_debate("question", "ben", await room.history(), "UTC")
    assert heading == "No proposal"
    assert "pizza" not in text


async def test_whoever_agreed_to_a_withdrawn_revision_is_told_once_that_the_earlier_one_is_back() -> None:
    room = make_room(PIZZA, SUSHI, PIZZA)
    await room.run()
    await room.send(Agree("ana", PIZZA.resolution.id))
    await room.send(PostComment("ben", "Sushi?"))
    await room.pause()
    of_revision = (await list_told(room, "proposed"))["ana"]
    await room.send(Agree("ana", SUSHI.resolution.id))
    [comment] = [message for message in (await room.show()).conversation if message.kind == "comment"]
    await room.send(Withdrawal(person="ben", message=comment.id))

    told = await list_told(room, "proposed")
    assert told["ana"] > of_revision
    await room.pause()
    assert await list_told(room, "proposed") == told


async def test_a_plan_notifies_nobody_until_it_is_put_to_the_people() -> None:
    room = make_room(PIZZA, doubts=("pizza",))
    await room.open_planner_room("Dinner", "We have pizza.")
    assert derive_notifications(await room.events(), room.clock.now()).notifications == ()
    assert ListedRoom.from_events(await room.events()).summary.is_under_review

    await room.submit(DeadlineChanged(closes_at=START))
    await room.run()
    assert (await list_told(room, "proposed")).keys() == {"ana", "ben"}


async def test_the_result_says_what_is_left_to_whoever_did_not_answer() -> None:
    room = make_room(PIZZA)
    await room.run()
    await room.send(Agree("ana", (await room.read()).proposal.id))
    await room.send(CloseRequested())
    *_, offer, challenge = await read_notice(room, "decided", "ben")
    assert offer == Containing("“Book a table”", "only offered")
    assert "you can challenge this" in challenge
    assert not {offer, challenge} & set(await read_notice(room, "decided", "ana"))


async def test_an_answer_ends_an_invitation() -> None:
    room = make_room(PIZZA)
    await room.run()
    assert (await list_told(room, "invited")).keys() == {"ana"}
    await room.send(Agree("ana", (await room.read()).proposal.id))
    assert await list_told(room, "invited") == {}


@pytest.mark.parametrize(("move", "told"), [(SUSHI, {"ben"}), (PIZZA, {"ana", "ben"})])
async def test_an_approval_is_no_news_to_whoever_gave_it_unless_it_has_facts(move: Move, told: set[str]) -> None:
    room = make_room(move)
    room.config = replace(room.config, asks_approval=True)
    await room.run()
    await room.send(Agree("ana", (await room.read()).proposal.id))
    await room.send(LeaveToTwin("ben"))
    assert (await list_told(room, "decided")).keys() == told


async def test_a_notice_does_not_repeat_its_title() -> None:
    room = make_room(SUSHI)
    room.config = replace(room.config, title="We have sushi.")
    await room.run()
    await room.send(Agree("ana", (await room.read()).proposal.id))
    await room.send(CloseRequested())
    assert await read_notice(room, "decided") == []


async def test_a_calendar_gets_the_meetings_and_the_readers_own_due_dates() -> None:
    room = make_room(PIZZA)
    await room.run()
    await room.send(Agree("ben", (await room.read()).proposal.id))
    await room.send(CloseRequested())
    [decision] = (await room.read_plan()).decisions
    assert [event.start for event in list_events(decision, "ana")] == [START]
    _, due = list_events(decision, "ben")
    assert (due.summary, due.start) == ("Due: Book a table", START.date())
    assert b"TRANSP:TRANSPARENT" in render_icalendar([due])


def book(hours_later: int) -> TwinEvent:
    start = START + timedelta(hours=hours_later)
    return make_time_booked(room="other", slots=[Slot(start=start, end=start + timedelta(hours=1))])


@pytest.mark.parametrize(
    ("event", "has_new_limits", "is_checked"),
    [
        (make_stated(make_entry(Preference(subject="pizza", score=-1))), False, True),
        (book(1), True, True),
        (book(100), True, False),
        (EntriesLinked.model_construct(), False, False),
        (EntriesLinked.model_construct(), True, True),
    ],
)
async def test_a_twin_checks_again_only_after_news_that_can_matter(
    event: TwinEvent, has_new_limits: bool, is_checked: bool
) -> None:
    room = make_room(PIZZA)
    await room.run()
    ana = room.twins["ana"]
    ana.limits = ("prawns",) if has_new_limits else ()
    ana.asked.clear()

    class Journal:
        read = room.journal.read
        read_room = room.journal.read_room
        append = room.journal.append
        find_rooms = AsyncMock(return_value=["room/r1"])

    scheduler = RecountScheduler(cast(Any, Journal()), room.clock, lambda _: make_handle(ana), AsyncMock())
    cast(Any, ana).memory = Mock(check_reading=AsyncMock(return_value=Mock(is_long=False)))
    new = NewEvent.model_construct(stream="twin/ana", key="1", occurred_at=OPENED_AT, event=event)
    await scheduler.handle_events([build_stored_event(new, OPENED_AT)])

    assert ana.asked == [], "there is no trial"
    assert (await room.history()).has_new_submissions == is_checked


async def test_the_graph_tells_verdicts_from_answers_and_gets_no_words() -> None:
    room = make_room(PIZZA, rates={"pizza": 1})
    await room.run()
    await room.send(Agree("ana", PIZZA.resolution.id))
    facts = build_project_facts("p", await room.events())
    own = [fact for fact in facts if fact.relation == "VOTED" and fact.source.key == "ana"]
    assert [(fact.attributes["cast_by"], fact.attributes["choice"]) for fact in own] == [
        ("twin", "against"),
        ("person", "for"),
    ]
    assert own[0].slot != own[1].slot
    assert "We have pizza" not in str(facts)


async def test_the_graph_gets_no_verdict_on_a_blocked_proposal() -> None:
    room = make_room(PIZZA, limits=("pizza",))
    await room.run()
    assert Debate(await room.history()).list_twin_verdicts()
    assert build_project_facts("p", await room.events()) == []
