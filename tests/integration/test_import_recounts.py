"""An open room that was counted during an import is counted again, once, when the import ends."""

from copy import replace
from typing import Any, cast, override

from memory.journal.uploads import FileKey, NewFile, NewUpload
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from serving.projection.recounts import RecountScheduler
from tests.fakes.room_people import ScriptedTwin, make_config, make_list
from tests.integration.twin_fixtures import TwinHarness


class ReadingTwin(ScriptedTwin):
    """Its import is a small one, for which a room waits."""

    @override
    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        return ResponseToDraft(
            twin_verdicts=replace((await super().judge(question, draft)).twin_verdicts, awaits_text=self.importing)
        )


async def test_even_a_failed_import_ends_the_wait(harness: TwinHarness) -> None:
    await harness.person("ana")
    adapters = harness.adapters
    documents = harness.adapters.documents
    config = make_config(("ana", "ben"), {"expected": 3, "lists": [make_list("film", "a", "b")]})
    recounts = RecountScheduler(adapters.journal, adapters.clock, cast(Any, None), cast(Any, None))

    async def run_round() -> tuple[int, bool]:
        await recounts.follow_imports(documents.check_imports)
        ana = ReadingTwin("ana", importing=await documents.has_unfinished_import("ana"))
        room_journal = RoomJournal("r1", adapters.journal, adapters.leases, adapters.clock, "test")
        result = await Room(config, {"ana": ana, "ben": ScriptedTwin("ben", {"a": 5, "b": 1})}, room_journal).run()
        return room_journal.history.current.number, result.waiting_for == "text"

    upload = await documents.create_upload(NewUpload("ana", None, [NewFile("n.md", "text/plain", b"Hello")], "t"))
    results = [await run_round(), await run_round()]
    job = await documents.start_file(FileKey(upload=upload, place=0))
    assert job
    await documents.dead_letter_file(job, "SYNC_ERROR", "It cannot be read.")
    results += [await run_round(), await run_round()]
    assert results == [(1, True), (1, True), (2, False), (2, False)]
