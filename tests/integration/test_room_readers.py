"""Lists, the inbox, chat and advice read rooms from outside, and mostly from their summaries alone."""

from collections.abc import AsyncIterator
from copy import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock, Mock

import pytest

from actors.representing.judging.answers import record_answer
from memory.notifications.addresses import AddressStore
from memory.notifications.conflicts import ConflictStore
from memory.notifications.inbox import NOTIFICATION_KINDS, InboxStore
from memory.notifications.outbox import NewNotification, NotificationOutbox, QueuedRoom, RoomNotifications
from negotiation.debate.mediator import Move
from negotiation.plan.conflicts import RoomConflict, build_decision_query
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal, build_submission_events
from negotiation.room_state.state import RoomHistory
from negotiation.twins.turns import PlainTeam
from parley.errors import VoteError
from parley.events.base import Event
from parley.events.twin import ChoiceMade, Disclosed, Forgotten, Retracted
from parley.journal import NewEvent
from parley.llm.cause import Priority, current_cause
from parley.options import Facts, Task, make_option
from parley.rooms.debate import Withdrawal
from parley.rooms.proposals import PrivateQuestion
from parley.rooms.submissions import CloseRequested, Joined, RoomCancelled, Submission
from parley.settings import Settings
from serving.api.conflicts import report_conflicts
from serving.api.disclosure_log import list_disclosures
from serving.api.notifications import list_notifications
from serving.api.people import PersonIn, ProjectIn, put_person, put_project
from serving.api.privacy import OwnVerdict, list_notices
from serving.api.profiles import CorrectionIn, EntriesIn, add_entries, correct_entry
from serving.api.project_plan import TaskMarkIn, get_plan, mark_task
from serving.api.proposals import list_open_proposals
from serving.api.questions import list_questions
from serving.api.recommendations import RecommendationIn, recommend
from serving.api.rooms import list_rooms
from serving.auth.access import Access
from serving.auth.tokens import Caller
from serving.composition import Adapters
from serving.notifications.worker import NotificationWorker
from serving.projection.recounts import ConflictNotifier
from serving.services import Services
from serving.stores.room_index import load_listed_rooms
from serving.twins.chat_workspace import ChatWorkspace
from serving.workers.recounts import RoomChecks
from serving.workers.tasks import Dispatcher
from tests.contracts.journal_events import event
from tests.fakes.debaters import Debater, ScriptedMediator, make_proposal
from tests.fakes.events import make_appointment
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list, make_time
from tests.fakes.twin_handle import make_handle
from tests.integration.twin_fixtures import TwinHarness, open_harness
from tests.mail import MailServer, read_text
from tests.unit.wording import Containing

pytestmark = pytest.mark.core


async def notify(adapters: Adapters) -> None:
    worker = NotificationWorker(adapters.settings, adapters.postgres, adapters.journal, adapters.plans)
    await worker.notify_due()
    if worker.sending:
        await worker.sending


class Ana:
    """She is in a closed room and an open one. Each has her doubt, and both positions."""

    def __init__(self, harness: TwinHarness) -> None:
        self.harness = harness
        self.adapters = adapters = harness.adapters
        services = Services(adapters, listens=False)
        self.calls = services, Access(Caller("ana", "ana"), adapters.postgres, services.limiter)
        self.chat = ChatWorkspace(adapters)

    async def run_room(self, id: str, **terms: object) -> None:
        adapters = self.adapters
        likes = {"up": 5, "heat": 0}
        config = make_config(("ana", "ben"), {"lists": [make_list("film", "up", "heat")], **terms}, room=id)
        twins = {
            "ana": ScriptedTwin("ana", likes, unchecked=frozenset(likes), says="Up is short.", note="No guns."),
            "ben": ScriptedTwin("ben", likes, says="I love balloons.", note="Nothing loud."),
        }
        await Room(
            config, twins, RoomJournal(id, adapters.journal, adapters.leases, adapters.clock, "test"), PlainTeam
        ).run()

    async def run_debate(self, id: str, move: Move, *, wait_for_people: bool) -> None:
        adapters = self.adapters
        terms = {"lists": [make_list("dinner", "pizza", "sushi")], "mode": "debate", "wait_for_people": wait_for_people}
        config = make_config(("ana", "ben"), terms, room=id, model="scripted")
        twins = {person: Debater(person, says="I am hungry.") for person in ("ana", "ben")}
        journal = RoomJournal(id, adapters.journal, adapters.leases, adapters.clock, "test")
        await Room(config, twins, journal, PlainTeam, mediator=ScriptedMediator([move])).run()
        await notify(adapters)

    async def submit(self, submission: Submission, room: str = "closed") -> None:
        history = RoomHistory(await self.adapters.journal.read(f"room/{room}"))
        await self.adapters.journal.append(build_submission_events(history, submission, "s", self.adapters.clock), "t")


@pytest.fixture
async def ana(
    tmp_path: Path, database: str, falkordb_socket: str, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[Ana]:
    async with open_harness(tmp_path, database, falkordb_socket) as harness:
        await harness.project("p", await harness.person("ana"), await harness.person("ben"))
        monkeypatch.setattr(type(harness.adapters), "stores", harness)  # A twin host would outlive this database.
        monkeypatch.setattr("serving.workers.hosts.Hosts.start_room", AsyncMock())
        monkeypatch.setattr(Services, "twin", Mock(return_value=make_handle(await harness.activate("ana"))))
        monkeypatch.setattr("serving.api.questions.load_evidence", AsyncMock(return_value=[]))  # of a scripted twin
        ana = Ana(harness)
        adapters = harness.adapters
        await ana.run_room("closed")
        await ana.run_room("open", expected=3)
        await notify(adapters)
        await harness.projector().rebuild_project("p")
        yield ana


async def test_lists_inbox_chat_and_conflict_checks_replay_no_events(ana: Ana, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        "negotiation.room_state.state.apply_event", Mock(side_effect=AssertionError("a room was replayed"))
    )
    rooms = await list_rooms(*ana.calls, "p")
    assert [(room.status, room.winner) for room in rooms] == [("closed", "up"), ("open", "up")]
    assert await list_rooms(*ana.calls, person="ana") == rooms
    assert [proposal.room_id for proposal in await list_open_proposals(*ana.calls)] == ["open"]
    assert "Provisional" in [
        notification.heading for notification in (await list_notifications(*ana.calls, "ana")).notifications
    ]
    assert [question.kind for question in await list_questions(*ana.calls, "ana")] == ["unknown", "unknown"]
    assert await report_conflicts(*ana.calls, "ana", ["new"]) == await list_notices(*ana.calls, "ana") == []
    assert (len(await ana.chat.list_targets("ana")), len(await ana.chat.list_waiting("ana"))) == (3, 3)


async def test_the_disclosure_log_names_a_guest_who_joined_after_the_twin_spoke(ana: Ana) -> None:
    said = Disclosed(record={"project": "p", "room": "closed", "audience": ["ben"]})
    new = NewEvent(stream="twin/ana", key="said", occurred_at=ana.adapters.clock.now(), event=said)
    await ana.adapters.journal.append([new], "t")
    await ana.harness.person("gus")
    await ana.submit(Joined(person="gus", name="Gus"))

    [logged] = await list_disclosures(*ana.calls, "ana")
    assert (logged.audience, logged.audience_names) == (["ben", "gus"], ["Ben", "Gus"])


async def test_the_inbox_quotes_a_private_question_only_to_its_person(ana: Ana) -> None:
    own = PrivateQuestion(id="q1", person="ana", text="May I tell them?", sentence="I keep bees.")
    other = PrivateQuestion(id="q2", person="ben", text="Is your knee better?")
    await ana.run_debate("dinner", Move(make_proposal("Pizza."), to_people=(own, other)), wait_for_people=True)

    notices = (await list_notifications(*ana.calls, "ana")).notifications
    assert Containing(own.text, "others would be told", own.sentence) in [notice.text for notice in notices]
    assert "knee" not in str(notices)


async def assign_tasks(ana: Ana) -> dict[str, str]:
    """Decide three tasks of Ana's, due on 10 and 12 June and never, and one of Ben's. Return their IDs by label."""
    tasks = [
        {"label": "Flyers", "owner": "ana", "days": {"start": "2026-06-02", "end": "2026-06-12"}},
        {"label": "Hosting", "owner": "ana", "days": {"start": "2026-06-02", "end": "2026-06-10"}},
        {"label": "Tidying", "owner": "ana"},
        {"label": "Driving", "owner": "ben", "days": {"start": "2026-06-02", "end": "2026-06-10"}},
    ]
    proposal = make_proposal("Pizza.", facts=Facts(tasks=tuple(map(Task.model_validate, tasks))))
    await ana.run_debate("dinner", Move(proposal), wait_for_people=False)
    lines = {task.label: task.id for task in (await get_plan(*ana.calls, "p")).tasks}
    for label in ("Flyers", "Hosting", "Tidying"):
        await mark_task(*ana.calls, "p", lines[label], TaskMarkIn(is_mine=True))
    return lines


async def end_line(ana: Ana, line: str) -> None:
    """Adopt a poll that ends a line of the plan."""
    listed = make_list("film", "up", "heat", changes=["up"])
    adapters = ana.adapters
    config = make_config(("ana", "ben"), {"lists": [listed], "expected": 2}, room="change")
    context = replace(config.question.project_context, ends=(line,))
    room = RoomHarness(replace(config, question=replace(config.question, project_context=context)))
    room.journal = adapters.journal
    room.leases = adapters.leases
    await room.submit(CloseRequested())
    await room.room(ScriptedTwin("ana", {"up": 5, "heat": 0}), ScriptedTwin("ben", {"up": 5, "heat": 0})).run()


async def test_the_chat_offers_free_tasks_and_links_no_room_for_an_added_one(ana: Ana) -> None:
    await assign_tasks(ana)
    await ana.chat.add_task("ana", "p", "Posters", None)
    tasks = {task.label: task for task in await ana.chat.list_tasks("ana")}
    assert [label for label, task in tasks.items() if task.is_free] == ["Driving"]
    assert [label for label, task in tasks.items() if task.cited.link is None] == ["Posters"]

    await ana.chat.mark_task("ana", tasks["Driving"], is_mine=True)
    assert "Your task: “Driving”" in str(await ana.chat.list_waiting("ana"))


async def test_the_plate_has_exactly_the_open_tasks_of_its_person(ana: Ana) -> None:
    async def list_plate() -> list[str]:
        texts = [result.text for result in await ana.chat.list_waiting("ana")]
        return [text for text in texts if any(label in text for label in lines)]

    lines = await assign_tasks(ana)
    await remind(ana, "06-09")
    assert await list_plate() == [
        Containing("Your task", "Hosting", "“p”", "Wednesday 10 June 2026"),
        Containing("Your task", "Flyers", "“p”", "Friday 12 June 2026"),
        Containing("Your task", "Tidying", "“p”", "without a date"),
    ]
    assert "Hosting" in str([target.fields for target in await ana.chat.list_targets("ana")])

    hosting, *_ = await ana.chat.list_tasks("ana")
    await ana.chat.mark_task("ana", hosting, is_done=True)
    await end_line(ana, lines["Flyers"])
    assert await list_plate() == [Containing("Your task", "Tidying", "“p”", "without a date")]
    assert [(task.label, task.is_done) for task in await ana.chat.list_tasks("ana")] == [
        ("Driving", False),  # It is only offered to Ben, so she could take it.
        ("Tidying", False),
        ("Hosting", True),
    ]
    assert "A later decision has ended" in (await ana.chat.report_room("ana", "dinner")).result.text
    assert "Waiting for you: “Which one?”" in str(await ana.chat.list_waiting("ana"))


async def remind(ana: Ana, day: str, mail: MailServer | None = None) -> list[str]:
    """Run a new worker at noon on a day of 2026, as after a restart, and return the reminders in Ana's inbox."""
    adapters = ana.adapters
    settings = Settings(now=f"2026-{day}T12:00:00Z", smtp=mail.settings if mail else {}, public_url="https://p.example")
    worker = NotificationWorker(settings, adapters.postgres, adapters.journal, adapters.plans)
    await worker.remind_due()
    await worker.notify_due()
    if worker.sending:
        await worker.sending
    inbox = await list_notifications(*ana.calls, "ana")
    return [f"{notice.heading}: {notice.title}" for notice in inbox.notifications if notice.task]


async def test_each_task_is_mailed_the_day_before_and_once_when_it_is_overdue(ana: Ana) -> None:
    await assign_tasks(ana)
    addresses = AddressStore(ana.adapters.postgres)
    await addresses.request("ana", "ana@example.org", "token")
    await addresses.confirm("token")
    await addresses.set_muted("ana", {kind for kind in NOTIFICATION_KINDS if not kind.startswith("task")})

    with MailServer() as mail:
        assert await remind(ana, "06-08", mail) == []
        for day in ("06-09", "06-09", "06-10"):
            assert await remind(ana, day, mail) == ["Due soon: Hosting"]
        assert sorted(await remind(ana, "06-11", mail)) == ["Due soon: Flyers", "Overdue: Hosting"]
        for day in ("06-13", "06-14"):
            assert await remind(ana, day, mail) == ["Overdue: Flyers", "Overdue: Hosting"]

    subjects = sorted(message["Subject"] for message in mail.messages)
    assert subjects == ["Due soon: Flyers", "Due soon: Hosting", "Overdue: Flyers", "Overdue: Hosting"]
    assert "Wednesday 10 June 2026" in read_text(mail.messages[0])
    assert await NotificationOutbox(ana.adapters.postgres).list_due_checks(datetime(2026, 6, 15, tzinfo=UTC), 9) == []


async def test_a_reminder_goes_when_its_task_is_done_or_ended_and_is_never_new_again(ana: Ana) -> None:
    lines = await assign_tasks(ana)
    assert sorted(await remind(ana, "06-20")) == ["Overdue: Flyers", "Overdue: Hosting"]  # after a downtime
    await mark_task(*ana.calls, "p", lines["Hosting"], TaskMarkIn(is_done=True))
    assert await remind(ana, "06-20") == ["Overdue: Flyers"]
    await end_line(ana, lines["Flyers"])
    assert await remind(ana, "06-20") == []

    await InboxStore(ana.adapters.postgres).mark_read("ana", ana.adapters.clock.now())
    await mark_task(*ana.calls, "p", lines["Hosting"], TaskMarkIn(is_done=False))
    assert await remind(ana, "06-20") == ["Overdue: Hosting"]
    assert (await list_notifications(*ana.calls, "ana")).unread == 0


async def test_chat_dates_rooms_in_its_persons_time_zone(ana: Ana) -> None:
    await ana.run_debate("dinner", Move(make_proposal("Pizza.")), wait_for_people=False)
    await put_person(*ana.calls, "ana", PersonIn(name="Ana", timezone="Pacific/Honolulu"))  # where it is not yet June

    assert "2026-05-31" in str(await ana.chat.list_targets("ana"))


async def test_questions_are_paged_by_room(ana: Ana) -> None:
    whole = await list_questions(*ana.calls, "ana")
    assert [await list_questions(*ana.calls, "ana", limit=1, offset=n) for n in (0, 1)] == [whole[:1], whole[1:]]


async def test_the_unread_count_stops_at_100(ana: Ana) -> None:
    rooms = [f"room/{n}" for n in range(120)]
    await ana.adapters.journal.append([event(listed, "any") for listed in rooms], "t")
    news = RoomNotifications(project="p", notifications=(NewNotification(person="ana", kind="decided", version=1),))
    for room in rooms:
        await NotificationOutbox(ana.adapters.postgres).finish_room(QueuedRoom(stream=room, version=1), news, 0)
    assert (await list_notifications(*ana.calls, "ana", limit=0)).unread == 100


async def test_a_list_shows_a_submission_that_is_not_counted_yet(ana: Ana) -> None:
    await ana.submit(RoomCancelled(), "open")
    assert await list_open_proposals(*ana.calls) == []


async def test_chat_reads_the_words_that_its_person_may_read_now(ana: Ana, monkeypatch: pytest.MonkeyPatch) -> None:
    verdict = OwnVerdict(
        option="1", label="heat", rating=1, status="possible", reason="It is too long.", evidence=[], limits=[]
    )
    monkeypatch.setattr("serving.twins.chat_workspace.list_own_verdicts", AsyncMock(return_value=[verdict]))
    report = await ana.chat.report_room("ana", "closed")
    assert all(words in str(report.words) for words in ("Ben's twin: I love balloons.", "Up is short."))
    assert "Nothing loud" not in str(report)
    assert str(report.words) == Containing("“heat” 1 of 5", verdict.reason)
    assert list(report.result.quoted_rooms) == ["closed"]
    assert "No guns" not in str(await ana.chat.report_room("ben", "closed"))
    await ana.submit(Withdrawal(person="ben", sources=("ben-view",)))
    assert "balloons" not in str(await ana.chat.report_room("ana", "closed"))


async def test_advice_knows_the_description_and_each_decision_once(ana: Ana, monkeypatch: pytest.MonkeyPatch) -> None:
    await put_project(*ana.calls, "p", ProjectIn(title="p", members=["ana", "ben"], description="A film club."))
    twin = Mock(call=AsyncMock(side_effect=InterruptedError))
    monkeypatch.setattr(Services, "twin", Mock(return_value=twin))
    monkeypatch.setattr(type(ana.adapters), "model", None)
    monkeypatch.setattr(type(ana.adapters.llm), "name", "a model")
    with pytest.raises(InterruptedError):
        await recommend(*ana.calls, RecommendationIn(person="ana", project="p", context="What next?", options=[]))
    notes = twin.call.call_args.args[1].notes
    assert [note.quote for note in notes[-2:]] == [Containing("Which one?", "not firmly", "- up"), "A film club."]
    assert len({note.source for note in notes}) == len(notes)


async def test_news_is_checked_against_exactly_the_decisions_that_it_can_break(ana: Ana) -> None:
    adapters = ana.adapters
    twin = ana.calls[0].twin("ana")
    checked = list[str]()
    start = adapters.clock.now() + timedelta(days=400)
    hour = timedelta(hours=1)
    times = [make_time(label, in_hours=400 * 24 + n) for n, label in enumerate(["up", "heat"])]
    await ana.run_room("meeting", lists=[make_list("when", *times, kind="times")])

    async def call(method: Any, *arguments: Any) -> Any:
        checked.extend(argument.question.room for argument in arguments)
        return await twin.call(method, *arguments)

    async def list_checked(event: Event | None = None) -> set[str]:
        checked.clear()
        notifier = ConflictNotifier(
            ConflictStore(adapters.postgres),
            adapters.journal,
            adapters.plans,
            adapters.clock,
            lambda _: Mock(call=call),
            AsyncMock(),
        )
        await notifier.follow_twin("ana", [event or (await adapters.journal.read("twin/ana"))[-1].event], None)
        return set(checked)

    async def state(subject: str, score: float) -> str:
        entry = {"value": {"type": "preference", "subject": subject, "score": score}}
        return (await add_entries(*ana.calls, "ana", EntriesIn.model_validate({"entries": [entry]}))).entries[0].id

    dislike = await state("opera", -1)
    assert await list_checked() == {"closed", "meeting"}
    await state("chess", 1)
    assert await list_checked() == set()
    assert await list_checked(make_appointment(start=start, end=start + hour, title="Dentist")) == {"meeting"}
    assert await list_checked(make_appointment(start=start + 48 * hour, end=start + 49 * hour, title="Gym")) == set()
    await correct_entry(*ana.calls, "ana", dislike, CorrectionIn(change="do_not_use"))
    assert await list_checked() == {"closed", "meeting"}

    async def list_rechecked(event: Event) -> set[str]:
        for room_id in ("closed", "meeting"):
            [room] = await load_listed_rooms(adapters.journal, [f"room/{room_id}"])
            asked = room.closing.question
            decision = (await adapters.plans.load("p")).find_decision(room_id)
            conflict = RoomConflict(build_decision_query(room.closing, decision, asked, "ana"), (), room.title)
            await ConflictStore(adapters.postgres).put("ana", asked, conflict.keys)
        return await list_checked(event)

    def accept(label: str) -> ChoiceMade:
        return ChoiceMade(decision=record_answer(make_option(label), [dislike], start, possible=True))

    assert await list_rechecked(accept("heat")) == set()
    assert "closed" in await list_rechecked(accept("up"))
    assert await list_rechecked(Retracted(ids=())) == {"meeting"}

    later = adapters.clock.now() + timedelta(days=31)
    for query in ("current_rooms", "asking_rooms"):
        rooms = await adapters.journal.find_rooms(query, person="ana", now=later, limit=None, offset=0)
        assert set(rooms) == {"room/open", "room/meeting"}


async def test_a_twin_that_objects_to_a_decision_is_asked_once(ana: Ana) -> None:
    [room] = await load_listed_rooms(ana.adapters.journal, ["room/closed"])
    ask_twin = AsyncMock(return_value=[Mock(option=make_option("up").id, kind="violated", ids=["new"])])
    assert await room.find_conflict("ana", ask_twin, ana.adapters.journal, await ana.adapters.plans.load("p"))
    ask_twin.assert_awaited_once()


class Checks:
    """Follows Ana's events, and notes in which rooms her twin is asked for conflicts, and how urgently."""

    def __init__(self, ana: Ana) -> None:
        self.ana = ana
        self.asked = dict[str, Priority]()
        self.fails = False
        self.twins = Mock(twin=lambda _: self)

    async def call(self, method: Any, *arguments: Any) -> Any:
        if method.__name__ == "find_conflicts":
            self.asked[arguments[0].question.room] = current_cause().priority
            if self.fails:
                raise VoteError("broken", retryable=False)
        return await self.ana.calls[0].twin("ana").call(method, *arguments)

    async def state(self, subject: str, score: float) -> None:
        entry = {"value": {"type": "preference", "subject": subject, "score": score}}
        await add_entries(*self.ana.calls, "ana", EntriesIn.model_validate({"entries": [entry]}))
        await self._follow()

    async def append(self, event: Event) -> str:
        new = NewEvent(
            stream="twin/ana", key=type(event).__name__, occurred_at=self.ana.adapters.clock.now(), event=event
        )
        await self.ana.adapters.journal.append([new], "t")
        await self._follow()
        return str(new.id)

    async def _follow(self) -> None:
        self.asked.clear()
        events = await self.ana.adapters.journal.read("twin/ana")
        job = {"stream": "twin/ana", "first": events[-1].version, "last": events[-1].version}
        await RoomChecks(self.ana.adapters, self.twins).run_job(job)


async def test_a_failed_check_is_repeated_with_the_next_event(ana: Ana) -> None:
    checks = Checks(ana)
    checks.fails = True
    await checks.state("opera", -1)
    checks.fails = False
    await checks.state("chess", 1)
    assert "closed" in checks.asked
    await checks.state("golf", 1)
    assert not checks.asked


async def test_forgetting_an_answer_has_decisions_checked_again(ana: Ana) -> None:
    checks = Checks(ana)
    await checks.state("opera", -1)
    answer = record_answer(make_option("up"), ["limit"], ana.adapters.clock.now(), possible=True)
    id = await checks.append(ChoiceMade(decision=answer))
    assert not checks.asked
    await checks.append(Forgotten(ids=(id,)))
    assert "closed" in checks.asked


async def test_older_decisions_are_checked_in_the_background(ana: Ana, monkeypatch: pytest.MonkeyPatch) -> None:
    checks = Checks(ana)
    enqueue = AsyncMock()
    monkeypatch.setattr("serving.projection.recounts._ROOMS_AT_ONCE", 0)
    monkeypatch.setattr("serving.workers.tasks.build_directory", lambda _: checks.twins)
    monkeypatch.setattr(ana.adapters.postgres, "enqueue", enqueue)
    await checks.state("opera", -1)
    assert not checks.asked
    [job] = enqueue.call_args.args[0]
    assert not (await Dispatcher(ana.adapters)(job.task, job.args)).again
    assert checks.asked == {"closed": Priority.BACKGROUND}
