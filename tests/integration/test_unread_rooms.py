"""What rooms make of text that waits, was skipped or has no known author, on real stores."""

from collections.abc import Sequence
from copy import replace
from dataclasses import dataclass
from unittest.mock import AsyncMock, Mock

import pytest

from actors.representing.judging.judge import Judge
from actors.twin import Twin
from ingestion.pipeline import IngestionPipeline
from memory.journal.text_queue import TextQueue, TextState
from memory.journal.uploads import NewFile
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal
from negotiation.room_state.reader import Reader
from negotiation.view import RoomState, RoomView
from parley.errors import LlmOverBudget
from parley.events.twin import PreferenceStated, WordsPosted
from parley.identity import new_transaction, room_address, twin_address
from parley.journal import NewEvent, StoredEvent
from parley.profile.entries import Statement
from parley.profile.food import Allergy
from parley.profile.tastes import Preference
from parley.profile.values import ProfileValue
from parley.rooms.outcomes import Question
from serving.api.profile_view import list_twin_questions
from serving.workers.ingestion_composition import build_ingestion_stores
from serving.workers.recounts import RoomChecks
from tests.fakes.extraction import ScriptedExtraction
from tests.fakes.room_people import ScriptedTwin, make_config, make_list
from tests.fakes.twin_handle import make_handle
from tests.integration.imports import build_file, drain, message, receive, telegram
from tests.integration.twin_fixtures import TwinHarness

HISTORY = [f"Look at photo number {number}." for number in range(40)]
PEANUTS = Allergy(allergen="peanuts")


@dataclass
class Member:
    """A person with one room, in which Ben wants the first option."""

    harness: TwinHarness
    uid: str
    twin: Twin
    queue: TextQueue
    checks: RoomChecks
    options: tuple[str, ...] = ("snack", "peanuts", "apples")
    waits_for_people: bool = False

    async def upload(self, file: NewFile | None = None) -> None:
        """Journal a file, by default a long history, and leave its text waiting."""
        place = await receive(self.harness, self.uid, file or build_file("export", self.uid, *HISTORY))
        await IngestionPipeline(build_ingestion_stores(self.harness.adapters)).import_file(place)

    async def find(self, value: ProfileValue) -> None:
        """Journal a statement as a batch of an import does."""
        adapters = self.harness.adapters
        now = adapters.clock.now()
        statement = Statement(value=value, quote=value.describe(), origin="llm", stated_at=now, valid_from=now)
        event = PreferenceStated(statement=statement, is_held=True)
        new = NewEvent(stream=twin_address(self.uid), key=new_transaction(), occurred_at=now, event=event)
        await self._follow(await adapters.journal.append([new], new.key))

    async def _follow(self, events: Sequence[StoredEvent]) -> None:
        """Run the job that the projector queues for new events."""
        await self.checks.run_job({"stream": events[0].stream, "first": events[0].version, "last": events[-1].version})

    async def finish_reading(self) -> None:
        await drain(self.harness, self.uid, ScriptedExtraction())
        await self.checks.run_job({"person": self.uid})

    async def list_questions(self) -> list[Question]:
        services = Mock(adapters=self.harness.adapters, twin=lambda _: make_handle(self.twin))
        return await list_twin_questions(services, self.uid)

    async def confirm(self) -> None:
        [question] = await self.list_questions()
        position = self.twin.memory.fold.position
        await self.twin.editor.confirm_limits(int(question.id.rpartition(":")[2]))
        events = await self.harness.adapters.journal.read(twin_address(self.uid), after=position)
        await self._follow(events)

    async def count(self) -> RoomState:
        """Run the room, and return it as Ben sees it."""
        adapters = self.harness.adapters
        twins = {
            self.uid: self.twin.representative,
            "ben": ScriptedTwin("ben", {self.options[1]: 5, self.options[2]: 3}),
        }
        config = make_config(
            tuple(twins), {"wait_for_people": self.waits_for_people, "lists": [make_list(*self.options)]}, keyless=True
        )
        question = replace(config.question, room=self.uid, project=self.uid)

        await self.checks.follow_queues()
        journal = RoomJournal(self.uid, adapters.journal, adapters.leases, adapters.clock, "test")
        await Room(replace(config, question=question), twins, journal).run()
        return RoomView(await adapters.journal.read(room_address(self.uid)), Reader("ben", insider=True)).build_state()


@pytest.fixture
async def ana(harness: TwinHarness, monkeypatch: pytest.MonkeyPatch) -> Member:
    monkeypatch.setattr("memory.journal.reading.LARGE_IMPORT_CHARS", 900)
    uid = await harness.person(f"p{new_transaction()[-12:]}")
    await harness.project(uid, uid)
    twin = await harness.activate(uid, check_imports=harness.adapters.documents.check_imports)
    checks = RoomChecks(harness.adapters, Mock(twin=lambda _: make_handle(twin)))
    return Member(harness, uid, twin, TextQueue(harness.adapters.postgres, uid), checks)


@pytest.mark.parametrize("state", ["waiting", "paused", "skipped", "failed"])
async def test_a_history_leaves_a_meal_provisional_and_its_person_is_asked(ana: Member, state: TextState) -> None:
    await ana.upload()
    await ana.queue.move("waiting", state)
    room = await ana.count()
    [question] = await ana.list_questions()
    assert room.status == "closed"
    assert [(check.kind, check.person) for check in room.result.pending] == [("unread", None)]
    assert ("still reading" in room.record.model_dump_json()) == (state == "waiting")
    assert "everything in result.json" in question.text

    await ana.confirm()
    assert (await ana.count()).progress.rounds == room.progress.rounds

    await ana.queue.move(state, "skipped")
    assert not await ana.list_questions()


async def test_a_history_leaves_any_other_room_provisional_too(ana: Member) -> None:
    ana.options = ("logo", "round", "square")
    await ana.upload()
    room = await ana.count()
    assert room.status == "closed"
    assert [check.kind for check in room.result.pending] == ["unread"]


async def test_a_file_without_a_known_author_is_unread(ana: Member) -> None:
    data = telegram(message(1, "Kit", "Prawns harm me."), message(2, "Robin", "I know."))
    await ana.upload(NewFile("result.json", "application/json", data))
    [question] = await ana.list_questions()
    assert "everything in result.json" in question.text
    assert (await ana.count()).result.provisional


@pytest.mark.parametrize("end", ["pause", "allowance"])
async def test_a_note_beside_a_history_is_awaited_while_it_can_be_read(ana: Member, end: str) -> None:
    await ana.upload()
    await ana.confirm()
    await ana.upload(build_file("note", ana.uid, "It rained."))
    assert (await ana.count()).progress.waiting_for == "text"

    if end == "pause":
        await ana.queue.move("waiting", "paused")
    else:
        await ana.harness.adapters.documents.report_allowance(ana.uid, is_spent=True)
    room = await ana.count()
    assert room.status == "closed"
    assert room.result.provisional


async def test_a_post_over_budget_does_not_prolong_the_wait(ana: Member, monkeypatch: pytest.MonkeyPatch) -> None:
    adapters = ana.harness.adapters
    monkeypatch.setattr(
        "actors.knowing.recording.Recorder.record", AsyncMock(side_effect=LlmOverBudget("It is spent."))
    )
    post = WordsPosted(project=ana.uid, text="Good morning.")
    new = NewEvent(stream=twin_address(ana.uid), key="post", occurred_at=adapters.clock.now(), event=post)
    await adapters.journal.append([new], new_transaction())
    await ana.queue.add_messages([str(new.id)])

    await ana.upload(build_file("note", ana.uid, "It rained."))
    assert (await ana.count()).status == "open"

    await ana.finish_reading()
    assert (await ana.count()).status == "closed"


async def test_a_known_limit_vetoes_while_its_twin_reads(ana: Member) -> None:
    await ana.upload()
    await ana.find(PEANUTS)
    assert (await ana.count()).result.winner.label == "apples"


async def test_the_doubt_of_an_open_room_ends_once_all_is_read(ana: Member) -> None:
    ana.waits_for_people = True
    await ana.upload()
    assert (await ana.count()).result.provisional

    await ana.finish_reading()
    assert not await ana.list_questions()
    assert not (await ana.count()).result.provisional


async def test_a_decision_is_not_counted_again_once_all_is_read(ana: Member) -> None:
    await ana.upload()
    closed = await ana.count()
    await ana.finish_reading()
    assert (await ana.count()).progress.rounds == closed.progress.rounds
    assert not await ana.list_questions()


async def test_a_note_brings_no_question_and_no_verdicts(ana: Member, monkeypatch: pytest.MonkeyPatch) -> None:
    ana.waits_for_people = True
    await ana.count()
    judge = AsyncMock(wraps=ana.twin.representative._judge.judge)
    monkeypatch.setattr(Judge, "judge", judge)

    await ana.upload(build_file("note", ana.uid, "It rained."))
    await ana.checks.run_job({"person": ana.uid})
    assert not await ana.list_questions()

    await ana.finish_reading()
    await ana.count()
    assert judge.await_count == 0


async def test_a_late_allergy_brings_a_notice_and_leaves_the_decision_to_people(ana: Member) -> None:
    await ana.upload()
    await ana.count()
    await ana.find(PEANUTS)
    assert ana.uid in await ana.checks.conflicts.store.list_notified(room_address(ana.uid))

    await ana.finish_reading()
    room = await ana.count()
    assert room.result.winner.label == "peanuts"
    assert room.result.provisional


async def test_only_a_new_limit_costs_verdicts_during_a_history(ana: Member, monkeypatch: pytest.MonkeyPatch) -> None:
    ana.waits_for_people = True
    await ana.count()
    await ana.upload()
    await ana.find(Preference(subject="jazz", score=1))
    assert "A twin is still reading" in (await ana.count()).record.headline

    await ana.find(PEANUTS)
    assert (await ana.count()).result.ruled_out == ("peanuts",)

    judge = AsyncMock(wraps=ana.twin.representative._judge.judge)
    monkeypatch.setattr(Judge, "judge", judge)
    await ana.find(PEANUTS)
    await ana.find(Preference(subject="apples", score=1))
    await ana.count()
    assert judge.await_count == 0

    await ana.finish_reading()
    assert not (await ana.count()).progress.is_reading
    assert judge.await_count == 1
