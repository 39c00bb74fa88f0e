"""When entries are consolidated, what the LLM is shown, and what becomes of its answer."""

import json
from collections.abc import AsyncIterator, Callable, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from actors.chatting.request import build_request
from actors.chatting.retrieval import RetrievalRequest, Retrieved
from actors.knowing.consolidation.batches import SMALL_REQUEST_CHARS
from actors.knowing.consolidation.consolidator import MANY_ENTRIES, MAX_FAILURES_IN_A_ROW, MAX_REQUEST_CHARS
from actors.knowing.profile.corrections import build_correction
from actors.knowing.profile.disclosure import DisclosurePolicy
from parley.errors import LlmRefusal, LlmTooLarge, LlmUnavailable
from parley.events.twin import EntriesLinked, PreferenceStated
from parley.identity import new_transaction
from parley.journal import NewEvent, select_events
from parley.ports import ChatMessage
from parley.profile.entries import Statement
from parley.profile.extraction import Author
from parley.profile.tastes import Preference
from scenarios.library.in_memory.importing import GivenFile
from scenarios.library.in_memory.twin import PROJECT, InMemoryTwin
from tests.fakes.echo import extract
from tests.graph_fixtures import WordsEmbedder
from tests.unit.actors.world import ManualClock

NOW = datetime(2026, 3, 2, 12, tzinfo=UTC)
DIARY = "I love karting.\n\nI am allergic to celery."


class Model:
    """Extracts plain sentences, and consolidates as `answer` says. It keeps the `requests` to consolidate."""

    def __init__(self) -> None:
        self.answer: Callable[[str], object] = lambda _: {}
        self.requests: list[str] = []
        self.extractions: list[str] = []

    async def complete(self, messages: Sequence[ChatMessage], *, schema: Any = None) -> str:
        request = messages[-1].content
        if schema.__name__ == "ExtractionResponse":
            self.extractions.append(request)
            return json.dumps(extract(request))

        self.requests.append(request)
        answer = self.answer(request)
        if isinstance(answer, Exception):
            raise answer
        return json.dumps(answer)

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        raise AssertionError("nothing streams")


class Ana(InMemoryTwin):
    def __init__(self) -> None:
        self.llm = Model()
        self.time = ManualClock(NOW)
        super().__init__(Author(uid="ana", name="Ana"), WordsEmbedder(), self.time, self.llm)
        self.memory = self.twin.memory

    async def like(self, *subjects: str, is_held: bool = False, project: str | None = None, **fields: Any) -> list[str]:
        events = []
        for subject in subjects:
            at = self.tick()
            value = Preference(subject=subject, score=1)
            statement = Statement(value=value, quote=subject, origin="llm", stated_at=at, valid_from=at, **fields)
            stated = PreferenceStated(statement=statement, is_held=is_held, project=project)
            events.append(NewEvent(stream="twin/ana", key=new_transaction(), occurred_at=at, event=stated))
        await self.append(events)
        return [str(new.id) for new in events]

    async def upload(self, text: str) -> frozenset[str]:
        return (await self.import_files([GivenFile("diary.md", text.encode())])).cautions

    async def load_policy(self) -> DisclosurePolicy:
        return await self.twin.policies.load(PROJECT.id)

    async def list_links(self) -> list[EntriesLinked]:
        return select_events(await self.journal.read_all("twin/ana"), EntriesLinked)


@pytest.fixture
async def ana() -> Ana:
    return await Ana().activate()


async def copy_events(twin: InMemoryTwin) -> list[NewEvent]:
    events = await twin.journal.read_all("twin/ana")
    return [NewEvent(stream=old.stream, key=old.key, occurred_at=old.occurred_at, event=old.event) for old in events]


def list_hobbies(count: int, first: int = 0) -> list[str]:
    return [f"hobby{number} with its club{number} and its gear{number}" for number in range(first, first + count)]


async def test_wrong_numbers_and_categories_do_not_cost_the_rest(ana: Ana) -> None:
    karting, _, walks = await ana.like("karting", "chess", "quiet walks")
    pairs = [{"earlier": earlier, "later": later} for earlier, later in [(1, 9), (0, 2), (2, 2), (3, 2), (1, 3)]]
    filed = [{"category": "Travel", "lines": [1, 9]}, {"category": "games", "lines": [2]}]
    ana.llm.answer = lambda _: {"ends": [*pairs, {"later": 2}], "categories": filed}

    await ana.consolidate()
    await ana.consolidate()

    assert await ana.list_links() == [EntriesLinked(earlier=karting, later=walks, relation="ends")]
    assert [entry.category for entry in ana.memory.fold.profile.entries] == ["travel", "other", "other"]
    assert len(ana.llm.requests) == 1


async def test_a_repeated_secret_is_kept_although_its_numbers_are_swapped(ana: Ana) -> None:
    await ana.like("casinos", audience="group", wording="I like casinos.", is_held=True)
    await ana.like("roulette", private=True, confidential=True)
    ana.llm.answer = lambda _: {"repeats": [{"earlier": 2, "later": 1}]}
    await ana.consolidate()

    assert not (await ana.load_policy()).list_sayable()


async def test_a_single_line_needs_no_request(ana: Ana) -> None:
    await ana.like("karting")
    await ana.consolidate()
    assert not ana.llm.requests


async def test_a_disowned_entry_does_not_return_in_other_words(ana: Ana) -> None:
    disowned = await ana.like("motor sport")
    await ana.append(build_correction(ana.memory.fold, disowned, "not_me", "key", ana.tick()))
    ana.llm.answer = lambda _: {"repeats": [{"earlier": 1, "later": 2}]}
    await ana.upload("I love karting.")

    assert ana.llm.requests[0].count(". !") == 1
    assert not ana.memory.fold.profile.current


async def test_a_forgotten_entry_and_its_repetition_do_not_return_with_a_newer_file(ana: Ana) -> None:
    diary = "I love karting.\n\nI love motor sport."
    ana.llm.answer = lambda _: {"repeats": [{"earlier": 1, "later": 2}]}
    await ana.upload(diary)

    offline = await InMemoryTwin(ana.person, WordsEmbedder(), ana.time).activate()
    await offline.append(await copy_events(ana))
    await offline.chat("Forget that I love motor sport.")
    await ana.append(await copy_events(offline))

    ana.llm.answer = lambda _: {}
    await ana.upload(f"{diary}\n\nI really love karting.\n\nI love chess.")
    assert [entry.quote for entry in ana.memory.fold.profile.entries] == ["I love chess."]


async def test_a_days_entries_cost_one_small_request_with_their_neighbours(ana: Ana) -> None:
    await ana.like("indoor karting races", *list_hobbies(400))
    await ana.consolidate()
    await ana.like("no more karting races", "tea")
    assert await ana.memory.consolidate_next() == "idle"

    ana.time.advance(timedelta(days=1))
    assert await ana.memory.consolidate_next() == "compared"
    assert await ana.memory.consolidate_next() == "idle"
    assert "indoor karting" in ana.llm.requests[-1]
    assert SMALL_REQUEST_CHARS * 0.9 < len(ana.llm.requests[-1]) <= SMALL_REQUEST_CHARS


async def test_a_small_request_has_the_secrets_however_far_they_are(ana: Ana) -> None:
    await ana.like("roulette", private=True, confidential=True, filed_under="money")
    await ana.like(*list_hobbies(600), filed_under="leisure")
    await ana.consolidate()
    await ana.like("the casino with its tables and its bar", filed_under="leisure")
    await ana.consolidate()

    assert "roulette" in ana.llm.requests[-1]


async def test_a_line_names_the_last_day_on_which_it_holds(ana: Ana) -> None:
    await ana.like("karting", "chess", valid_until=datetime(2026, 3, 9, tzinfo=UTC))
    await ana.consolidate()
    assert "until Sunday 8 March" in ana.llm.requests[0]


async def test_a_large_profile_is_read_in_parts_that_reach_across_categories(ana: Ana) -> None:
    await ana.like("indoor karting races", *list_hobbies(700), filed_under="leisure")
    await ana.like(*list_hobbies(700, 700), "no more karting races", filed_under="work")
    await ana.consolidate()

    assert max(map(len, ana.llm.requests)) <= MAX_REQUEST_CHARS
    assert sum(request.count(". *") for request in ana.llm.requests) == 1402
    assert any(request.count("karting") == 2 for request in ana.llm.requests)


async def test_a_large_unfiled_profile_is_filed_and_then_compared_by_category(ana: Ana) -> None:
    def answer(request: str) -> object:
        numbers = [line.partition(".")[0] for line in request.splitlines() if "hobby" not in line]
        pairs = [{"earlier": numbers[0], "later": numbers[-1]}] if numbers else []
        return {"categories": [{"category": "money", "lines": numbers}], "ends": pairs}

    first, *_, last = await ana.like("splashing out", *list_hobbies(1200), "thrift")
    ana.llm.answer = answer
    await ana.consolidate()
    assert await ana.list_links() == [EntriesLinked(earlier=first, later=last, relation="ends")]


async def test_a_running_import_is_consolidated_whenever_it_has_doubled_the_profile(ana: Ana) -> None:
    results = []
    for batch in range(4):
        await ana.like(*list_hobbies(MANY_ENTRIES // 2, batch * 1000), is_held=True)
        results.append(await ana.memory.consolidate_next(more_to_come=True))
    assert results == ["idle", "compared", "idle", "compared"]


async def test_imported_entries_vote_at_once_and_are_spoken_once_consolidated(ana: Ana) -> None:
    await ana.like("chess", audience="group", wording="I like chess.")
    ana.llm.answer = lambda _: LlmUnavailable("down")
    with pytest.raises(LlmUnavailable):
        await ana.upload(DIARY)

    policy = await ana.load_policy()
    assert "chess" not in ana.llm.extractions[0]
    assert len(policy.profile.current) == 3
    assert [entry.wording for entry in policy.list_sayable()] == ["I like chess."]
    assert [entry.wording for entry in policy.list_entries("mediator")] == ["I am allergic to celery."]

    ana.llm.answer = lambda _: {}
    await ana.upload(DIARY)
    assert len((await ana.load_policy()).list_sayable()) == 2


async def test_a_chat_message_is_read_with_the_entries_that_it_may_correct(ana: Ana) -> None:
    await ana.like("indoor karting races", *list_hobbies(1000))
    message = await ana.build_message("No more karting races.", "chat", ana.tick())
    await ana.append([message])
    await ana.memory.read_messages([str(message.id)])

    assert "indoor karting" in ana.llm.extractions[0]
    assert ana.llm.extractions[0].count("hobby") < 400


async def test_a_request_that_is_too_large_is_halved(ana: Ana) -> None:
    await ana.like(*list_hobbies(200), filed_under="leisure")
    ana.llm.answer = lambda request: LlmTooLarge("too long") if len(request) > 6000 else {}

    assert not await ana.consolidate()
    assert sum(request.count(". *") for request in ana.llm.requests if len(request) <= 6000) == 200


async def test_what_cannot_be_compared_votes_and_stays_unspoken_until_a_later_import(ana: Ana) -> None:
    ana.llm.answer = lambda _: LlmRefusal("no")
    assert await ana.upload(DIARY) == {"not_compared"}

    policy = await ana.load_policy()
    assert len(policy.profile.current) == 2
    assert not policy.list_sayable()

    ana.llm.answer = lambda _: {}
    await ana.upload("I love chess.")
    assert len((await ana.load_policy()).list_sayable()) == 2


async def test_a_lasting_failure_costs_few_requests_and_is_tried_again_the_next_day(ana: Ana) -> None:
    await ana.like(*list_hobbies(300), is_held=True, filed_under="leisure")
    ana.llm.answer = lambda _: LlmRefusal("no")
    await ana.consolidate()
    assert len(ana.llm.requests) == MAX_FAILURES_IN_A_ROW
    assert await ana.memory.consolidate_next() == "idle"

    ana.llm.answer = lambda _: {}
    ana.time.advance(timedelta(days=1))
    await ana.memory.consolidate_next()
    assert not ana.memory.fold.state.consolidation.held


async def test_a_guest_hears_of_a_shared_entry_only_once_it_is_consolidated(ana: Ana) -> None:
    await ana.like("chess", audience="group", is_held=True, project="club")
    search = RetrievalRequest("What does she like?", "chat", "1", "bo", frozenset(["club"]))
    assert not build_request(search, Retrieved(), ana.memory.fold, NOW).profile.entries

    await ana.consolidate()
    assert build_request(search, Retrieved(), ana.memory.fold, NOW).profile.entries


async def test_a_held_entry_is_spoken_if_its_person_gives_it_to_the_group(ana: Ana) -> None:
    ids = await ana.like("chess", audience="group", wording="I like chess.", is_held=True)
    await ana.append(build_correction(ana.memory.fold, ids, "group", "key", ana.tick()))
    assert [entry.id for entry in (await ana.load_policy()).list_sayable()] == ids


@pytest.mark.parametrize("confidential", [False, True])
async def test_a_note_tells_what_is_secret_unless_the_person_asked_for_secrecy(ana: Ana, confidential: bool) -> None:
    note = "I need Wednesdays, but nobody should ask why."
    await ana.like("Wednesdays", private=True, confidential=confidential, audience="mediator", wording=note)
    await ana.like("a weekly slot")
    await ana.consolidate()
    assert (note in ana.llm.requests[0]) != confidential
