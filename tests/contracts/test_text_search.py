"""The search of a project's texts, in Postgres and in memory."""

from copy import replace
from typing import Any
from uuid import uuid4

import pytest

from memory.erasure.rewrite import JournalRewrite
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.clock import FixedClock
from parley.events.project import MessagePosted, NoteAdded, PassageShared, PassagesReplaced, SentencesWithheld
from parley.journal import StoredEvent
from parley.posts import FoundText, TextQuery, build_withdrawal_events
from parley.rooms.debate import Message
from scenarios.library.in_memory.journal import InMemoryLeases
from tests.contracts.journal_events import OCCURRED_AT, event_of
from tests.fakes.events import FILE
from tests.fakes.project_journal import ProjectJournal


class Project:
    def __init__(self, journal: PostgresJournal | ProjectJournal) -> None:
        self.journal = journal
        self.id = uuid4().hex

    async def add(self, event: Any) -> StoredEvent[Any]:
        return (await self.journal.append([event_of(f"project/{self.id}", uuid4().hex, event)], "t"))[0]

    async def post(self, by: str | None, text: str) -> StoredEvent[Any]:
        return await self.add(MessagePosted(message=Message(id="m", person=by or "bot", text=text), by=by))

    async def share(self, person: str, text: str) -> StoredEvent[Any]:
        return await self.add(PassageShared(**FILE, person=person, speaker=person, text=text, start=0, end=len(text)))

    async def find(
        self, scope: Any, text: str = "", limit: int = 9, reader: str = "ana", **more: Any
    ) -> list[FoundText]:
        return await self.journal.search_texts(TextQuery(self.id, scope, limit, text, reader, **more))

    async def read(self, *arguments: Any, **more: Any) -> list[str]:
        return [hit.stored.event.text for hit in await self.find(*arguments, **more)]


@pytest.fixture(params=["postgres", "in_memory"])
def project(request: pytest.FixtureRequest, journal: PostgresJournal) -> Project:
    return Project(
        journal if request.param == "postgres" else ProjectJournal(FixedClock(OCCURRED_AT), InMemoryLeases())
    )


async def test_rare_words_come_first_and_then_the_newest_of_the_scope(project: Project) -> None:
    first = await project.post("ben", "red ferry")
    await project.share("ben", "old van")
    for by, text in [("ana", "blue van"), (None, "green van"), ("ana", "hello"), ("ben", "goodbye")]:
        await project.post(by, text)
    await project.add(NoteAdded(text="a trip", by="ana", is_description=True))
    foreign = await Project(project.journal).post("ben", "ferry")

    assert await project.read("all", "ferries or vans", 5) == [
        "red ferry",
        "green van",
        "blue van",
        "old van",
        "a trip",
    ]
    assert await project.read("own", "van") == ["blue van", "hello"]
    assert await project.read("heard", "van") == ["green van"]
    assert await project.read("passages", "ferry") == ["old van"]
    assert await project.read("ids", ids=[str(first.id), str(foreign.id)]) == ["red ferry"]


@pytest.mark.parametrize("word", ["cafe", "Omar", "寿司", "москва", "tram"])
async def test_words_match_in_any_spelling(project: Project, word: str) -> None:
    await project.post("ben", "Omar's “Café”, Москва: bus/tram. 私は寿司が好き")
    assert await project.read("heard", word)


async def test_withdrawn_and_replaced_texts_take_no_place(project: Project) -> None:
    await project.post("ben", "a van that stays here")
    passage = await project.share("ben", "shared van")
    note = await project.add(NoteAdded(text="van"))
    await project.journal.append(build_withdrawal_events(await project.post(None, "van"), OCCURRED_AT), "t")
    await project.add(NoteAdded(text="bus", replaces=[str(note.id)]))
    replaced = PassagesReplaced(person="ben", sha256="b" * 64, ids=[str(passage.id)])
    await project.add(replaced)
    assert await project.read("all", "van", 1) == ["a van that stays here"]
    await project.add(replace(replaced, is_undone=True))
    assert await project.read("passages") == ["shared van"]


async def test_a_file_that_two_share_is_found_once_with_what_either_withholds(project: Project) -> None:
    first = await project.share("uma", "van")
    second = await project.share("vic", "van")
    for person, cause, key in [("uma", first.id, "lifted"), ("uma", first.id, "kept"), ("eve", uuid4(), "foreign")]:
        await project.add(SentencesWithheld(person=person, cause=str(cause), fingerprints=[key]))
    for reader, copy in [("ana", first), ("vic", second)]:
        [found] = await project.find("all", "van", reader=reader)
        assert (found.stored.id, found.is_common, found.withheld) == (copy.id, True, {"kept"})


async def test_erased_words_leave_the_index(journal: PostgresJournal, postgres: Postgres) -> None:
    project = Project(journal)
    note = await project.add(NoteAdded(text="van secret"))
    message = await project.post("ben", "hidden")

    async def erase(connection: Any) -> list[tuple[str]]:
        await JournalRewrite(connection).replace(note, NoteAdded(text="van"))
        await JournalRewrite(connection).blank([str(message.id)])
        return await (await connection.execute("SELECT term FROM posting WHERE stream = %s", [note.stream])).fetchall()

    assert await postgres.run(erase) == [("van",)]
