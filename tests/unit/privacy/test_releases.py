"""A twin speaks from a source only where it is released. The scripted LLM repeats every marked word that it reads."""

from copy import replace
from typing import Any
from unittest.mock import AsyncMock, patch

import pytest

from actors.chatting.interface import AnswerRequest, Reply, TextSink
from actors.hosting.jobs import LlmTwinJobs
from actors.knowing.profile.forms import Form
from actors.knowing.profile.releases import ReleaseOverview, SourceRelease
from parley.chat import Answer
from parley.events.imports import FilesLinked
from parley.events.room import ResultReached, VerdictsGiven
from parley.events.twin import PreferenceStated, TwinEvent
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent, select
from parley.profile.entries import Statement
from parley.profile.facts import PersonalFact
from parley.profile.scope import Scope
from parley.profile.sources import TOLD, identify_connection, identify_source
from parley.profile.tastes import Preference
from parley.records import Span
from parley.rooms.debate import Withdrawal
from parley.rooms.question import RoomQuestion
from serving.api.disclosure_log import collect_words, read_speech
from tests.fakes.echo import EchoModel, find_markers
from tests.unit.actors.world import NOW, PROJECT
from tests.unit.matching.requests import ScriptedModel
from tests.unit.privacy.group import DIARY, Group

SUSHI = "I love sushi, because of zqxreason."
KARAOKE = "I love karaoke, because of zqxdrunk."


class Ana:
    """Ana lets her twin speak for her in a project with Ben."""

    def __init__(self, group: Group) -> None:
        self.group = group

    async def append(self, event: TwinEvent, upload: str = "diary.md") -> str:
        new = NewEvent(stream=twin_address("ana"), key=new_transaction(), occurred_at=NOW, event=event)
        await self.group.world.journal.append([new], upload)
        return str(new.id)

    async def read(self, statement: Statement, upload: str = "diary.md", **origin: str) -> str:
        """Journal a statement as that of an upload's only file, whose hash is its name."""
        located = replace(statement, source_file=f"zqxfile {upload}", span=Span(document=upload, start=0, end=1))
        return await self.append(PreferenceStated(statement=located, **origin), upload)

    async def list_heard(self, project: str = PROJECT, room: RoomQuestion | None = None) -> list[str]:
        await self.group.twins["ana"].memory.refresh()
        policy = await self.group.twins["ana"].policies.load(project, room)
        return [entry.wording for entry in policy.list_entries("group")]

    async def open_room(self) -> RoomQuestion:
        history = await self.group.get_history(await self.group.decide("Sushi", "Pizza"))
        return history.get_config().question

    async def has_withdrawn(self, room: RoomQuestion) -> bool:
        history = await self.group.get_history(room.room)
        return bool(history.get_submissions().select(Withdrawal))

    async def describe(self, source: str = DIARY) -> SourceRelease:
        return await self.group.twins["ana"].editor.get_release(source, {})


def like(subject: str, wording: str) -> Statement:
    """Return a taste as an LLM extracts it for the group."""
    return Statement(
        value=Preference(subject=subject, score=1),
        quote=f"{subject} zqxraw",
        origin="llm",
        stated_at=NOW,
        valid_from=NOW,
        audience="group",
        wording=wording,
    )


@pytest.fixture
async def ana() -> Ana:
    group = await Group.create(ana="", ben="")
    await group.allow("ana", mode="speak_for_me")
    return Ana(group)


class EchoAnswerer:
    """Answers with all that a generator is given of the person."""

    async def answer(self, request: AnswerRequest, sink: TextSink) -> Reply:
        return Reply(kind="generated", text=f"{request.profile} {request.passages}")

    async def conclude(self, answer: Answer, last_words: str, sink: TextSink) -> Answer:
        return answer


@pytest.mark.parametrize(("projects", "told"), [({PROJECT: True}, {"zqxreason"}), ({"another": True}, set())])
async def test_every_way_of_speaking_follows_the_release(ana: Ana, projects: dict[str, bool], told: set[str]) -> None:
    await ana.read(like("sushi", SUSHI))
    await ana.group.release("ana", **projects)
    room = await ana.open_room()
    world = ana.group.world
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(EchoModel()), answerer=EchoAnswerer())
    twin = await world.twin("ana")

    said = {
        "poll": await ana.group.read_everything(room.room, "ben"),
        "position and note": await twin.representative.write_position(room, "debate"),
        "brief": await twin.informant.brief(PROJECT, "sushi"),
        "inquiry": await twin.informant.answer_inquiry(PROJECT, "Sushi?", "ben"),
        "chat": await world.ask("ana", "Do you like sushi?", "m1", asker="ben"),
    }
    assert {way: find_markers(str(words)) for way, words in said.items()} == dict.fromkeys(said, told)


def shortlist_sushi(data: Any) -> object:
    return {"chances": [], "note": [number for number, line in data["confidential"].items() if "sushi" in line]}


async def test_an_unreleased_entry_votes_and_is_noted_bare_if_it_bears(ana: Ana) -> None:
    await ana.read(like("sushi", SUSHI))
    await ana.read(like("static typing", "Types help."))
    await ana.read(
        replace(like("sushi", "I had sushi with my lover."), value=PersonalFact(text="Had sushi with a lover"))
    )
    room = await ana.open_room()
    assert (await ana.group.find_scores(room.room, "ana"))["Sushi"] > 4

    world = ana.group.world
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(ScriptedModel(shortlist_sushi)))
    opening = await (await world.twin("ana")).representative.write_position(room, "debate")
    assert opening.position is None
    assert [source.text for source in opening.note] == ["I love sushi."]


async def test_a_shared_file_is_used_only_among_its_projects_members(ana: Ana) -> None:
    await ana.read(like("sushi", SUSHI), project=PROJECT)
    room = await ana.open_room()
    assert await ana.list_heard(room=room) == [SUSHI]

    for elsewhere in (replace(room, admits_guests=True), replace(room, project="another")):
        opening = await ana.group.twins["ana"].representative.write_position(elsewhere, "debate")
        assert (opening.position, opening.note) == (None, ())


async def test_a_private_repetition_neither_unsays_a_released_view_nor_adds_its_reason(ana: Ana) -> None:
    await ana.group.world.chat("ana", "I love sushi.")
    ana.group.twins["ana"] = await ana.group.world.twin("ana")
    later = NOW.replace(year=NOW.year + 1)
    await ana.read(replace(like("sushi", SUSHI), stated_at=later, valid_from=later))
    assert await ana.list_heard() == ["I love sushi."]

    await ana.group.release("ana", TOLD, **{PROJECT: False})
    assert await ana.list_heard() == []


async def test_taking_a_release_back_hides_the_position_in_that_project_only(ana: Ana) -> None:
    await ana.read(like("sushi", SUSHI))
    await ana.group.release("ana")
    room = await ana.open_room()
    await ana.group.release("ana", another=False)
    assert not await ana.has_withdrawn(room)

    await ana.group.release("ana", **{PROJECT: False})
    assert await ana.has_withdrawn(room)
    assert "zqxreason" not in await ana.group.read_everything(room.room, "ben")


async def test_a_guests_release_holds_in_its_room_alone(ana: Ana) -> None:
    await ana.read(like("sushi", SUSHI))
    room = await ana.open_room()
    await ana.group.release("ana", room=room.room)
    assert await ana.list_heard(room=room) == [SUSHI]
    assert await ana.list_heard(room=replace(room, room="next")) == []
    assert await ana.list_heard() == []


async def test_one_release_covers_every_sync_of_a_connection(ana: Ana) -> None:
    await ana.group.release("ana", identify_connection("twitter/ana"))
    await ana.read(like("sushi", SUSHI), "sync 1", connection="twitter/ana")
    await ana.read(like("karaoke", KARAOKE), "sync 2", connection="telegram/friends")
    await ana.read(like("jazz", "Jazz!"), "sync 3", connection="twitter/ana")
    assert sorted(await ana.list_heard()) == [SUSHI, "Jazz!"]


async def test_a_newer_version_has_its_own_choice_and_is_taken_back_with_the_earlier(ana: Ana) -> None:
    await ana.read(like("sushi", SUSHI))
    await ana.group.release("ana")
    await ana.read(like("karaoke", KARAOKE), "new.md")
    await ana.append(FilesLinked(sha256="new.md", earlier="diary.md"))
    assert await ana.list_heard() == [SUSHI]

    await ana.group.release("ana", identify_source("new.md"), **{PROJECT: False})
    assert await ana.list_heard() == []


async def test_releasing_a_newer_version_does_not_release_what_it_left_out(ana: Ana) -> None:
    await ana.read(like("karaoke", KARAOKE))
    await ana.read(like("sushi", SUSHI), "new.md")
    await ana.append(FilesLinked(sha256="new.md", earlier="diary.md"))
    await ana.group.release("ana", identify_source("new.md"))
    assert await ana.list_heard() == [SUSHI]


@pytest.mark.parametrize("origin", [{}, {"project": "another"}], ids=["private", "shared"])
async def test_an_edited_entry_keeps_its_source(ana: Ana, origin: dict[str, str]) -> None:
    entry = await ana.read(like("karaoke", KARAOKE), **origin)
    edited = replace(like("karaoke", "Karaoke is fine."), origin="form")
    form = Form(statements=[edited], transaction="edit", replaces=entry, sets_audience=True)
    await ana.group.twins["ana"].editor.save_form(form)
    assert await ana.list_heard() == []

    if not origin:
        await ana.group.release("ana")
    assert await ana.list_heard(origin.get("project", PROJECT)) == ["Karaoke is fine."]


async def test_a_large_source_is_one_choice_with_a_few_examples(ana: Ana) -> None:
    for number in range(60):
        await ana.read(like(f"dish {number}", f"I love dish {number}."))
    before = await ana.describe()
    assert (before.entries, len(before.examples), before.released_to, before.has_chosen) == (60, 5, (), False)

    await ana.group.release("ana")
    assert await ana.describe() == replace(before, released_to=[PROJECT], has_chosen=True)


async def test_what_bears_on_the_project_is_shown_first_and_all_on_request(ana: Ana) -> None:
    for number in range(9):
        await ana.read(like(f"dish {number}", f"I love dish {number}."))
    await ana.read(like("gardens", "I love gardens."))
    await ana.read(like("chairing", "I like to chair.").limit_to(Scope(project="choir")))
    await ana.read(like("coding", "I like to code.").limit_to(Scope(project=PROJECT)))

    editor = ana.group.twins["ana"].editor
    few = await editor.get_release(DIARY, {PROJECT: "A map of gardens"})
    everything = await editor.get_release(DIARY, {PROJECT: "A map of gardens"}, None)
    assert few.examples[:2] == ("I like to code.", "I love gardens.")
    assert (everything.examples[:5], len(everything.examples)) == (few.examples, 12)


async def test_the_inbox_describes_only_the_sources_that_it_asks_about(ana: Ana) -> None:
    for number in range(8):
        await ana.read(like(f"dish {number}", f"I love dish {number}."), f"{number}.md")
    await ana.read(like("sushi", SUSHI))
    await ana.group.release("ana", **{PROJECT: False})

    with patch.object(ReleaseOverview, "describe", autospec=True, side_effect=ReleaseOverview.describe) as describe:
        asked = await ana.group.twins["ana"].editor.list_unanswered_releases(2)
    assert [release.has_chosen for release in asked] == [False, False]
    assert describe.call_count == 2


@pytest.mark.parametrize("is_released", [True, False])
async def test_the_log_finds_a_twins_words_without_verdicts_or_results(ana: Ana, is_released: bool) -> None:
    await ana.read(like("sushi", SUSHI))
    await ana.group.release("ana")
    room = (await ana.open_room()).room
    await ana.group.release("ana", **{PROJECT: is_released})
    history = await ana.group.get_history(room)
    events = await ana.group.world.journal.read(f"room/{room}")
    journal = AsyncMock()
    journal.read_kinds.side_effect = lambda _, kinds: select(events, *kinds)

    conversation, _ = await read_speech(journal, history.get_config())
    words = collect_words(conversation, "ana")
    assert words == collect_words(history.conversation, "ana")
    assert (SUSHI in words.said) == is_released
    assert {VerdictsGiven, ResultReached}.isdisjoint(journal.read_kinds.call_args.args[1])
