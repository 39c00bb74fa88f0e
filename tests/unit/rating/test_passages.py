"""Which of a person's words reach the matcher."""

from datetime import UTC, datetime, timedelta
from uuid import uuid4

import pytest

from actors.knowing.passages import MAX_PASSAGES, Passage, retrieve_passages
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.visibility import Use
from actors.representing.judging.evidence import present_evidence
from memory.retrieval.namespace import Namespace
from parley.errors import RetrievalError
from parley.events.twin import Forgotten
from parley.journal import NewEvent
from parley.profile.withheld import fingerprint_sentence
from parley.records import Memory
from scenarios.simulation.room import build_profile_event, build_stored_event
from tests.profiles import NOW, make_entry, make_profile
from tests.unit.matching.requests import make_request
from tests.unit.memory.namespaces import build_namespace
from tests.unit.rating.fixtures import like

PAGE_ID = str(uuid4())
KAYAK = "Kayaking was misery."
POTTERY = "Pottery was bliss."


def make_memory(text: str, **metadata: object) -> Memory:
    usual = {"journal_id": PAGE_ID, "source": "document", "domain": "passage", "whose": "own", "importance": 0.5}
    return Memory(id=text, person="ana", text=text, metadata=usual | {"created_at": NOW.isoformat()} | metadata)


def retract(**fields: list[str]) -> NewEvent:
    return NewEvent(stream="twin/ana", key="r", occurred_at=NOW, event=Forgotten(**fields))


def state(score: float, **fields: object) -> NewEvent:
    return build_profile_event("ana", str(score), make_entry(like("kayaking", score), **fields))


async def retrieve(
    memories: list[Memory], *events: NewEvent, use: Use = "value_summary", importing: bool = False
) -> tuple[Passage, ...]:
    async def load() -> Namespace:
        return await build_namespace("ana", memories)

    fold = ProfileFold("ana", "Ana", "UTC")
    fold.is_importing = importing
    fold.read(build_stored_event(event, NOW, version) for version, event in enumerate(events, 1))
    return await retrieve_passages(load, fold, ["day", "kayaking"], NOW, use=use)


@pytest.mark.parametrize(
    ("metadata", "counts"),
    [
        ({}, [1, 1, 1]),
        ({"private": True}, [0, 1, 1]),
        ({"source": "chat", "domain": "chat"}, [0, 1, 1]),
        ({"source": "chat", "domain": "chat", "may_count": True}, [1, 1, 1]),
        ({"whose": "other"}, [0, 0, 0]),
        ({"calendar": True}, [0, 0, 0]),
    ],
)
async def test_what_counts_for_each_use(metadata: dict[str, object], counts: list[int]) -> None:
    assert [
        len(await retrieve([make_memory(KAYAK, **metadata)], use=x)) for x in ("value_summary", "ballot", "advice")
    ] == counts


@pytest.mark.parametrize("text", ["Can we avoid stairs, my knee is bad", "Could we skip the hike? Remember my knee?"])
async def test_a_question_reaches_a_ballot_whole(text: str) -> None:
    [passage] = await retrieve([make_memory(text, source="chat", domain="chat")], use="ballot")
    assert passage.evidence.quote == text


async def test_a_shared_page_without_a_first_person_is_labelled_as_perhaps_not_their_own() -> None:
    [passage] = await retrieve([make_memory("The roast is on Friday.", project="trip", chunk=0)], use="ballot")
    assert passage.evidence.whose == "unknown"


@pytest.mark.parametrize(
    "events",
    [
        [retract(silenced=[fingerprint_sentence(KAYAK)])],
        [state(-1, quote=KAYAK, private=True)],
        [state(-1, quote="Between us, I hate kayaking.", private=True)],
    ],
)
async def test_forgotten_and_private_sentences_are_removed(events: list[NewEvent]) -> None:
    [passage] = await retrieve([make_memory(f"{KAYAK}\n\n{POTTERY}")], *events)
    assert passage.evidence.quote == POTTERY


@pytest.mark.parametrize(
    "events",
    [
        [state(-1, quote=KAYAK, scope={"project": "choir"})],
        [state(-1, quote=KAYAK, valid_until=NOW.replace(year=2027))],
        [state(-1, quote=KAYAK), state(1, stated_at=NOW.replace(hour=10), valid_from=NOW.replace(hour=10))],
    ],
)
async def test_a_narrow_or_superseded_sentence_gives_way_to_the_entry_that_holds(events: list[NewEvent]) -> None:
    memories = [make_memory(f"{KAYAK}\n\n{POTTERY}")]
    [passage] = await retrieve(memories, *events, use="ballot")
    assert passage.evidence.quote == POTTERY
    assert passage.updates == (str(events[-1].id),)
    assert await retrieve(memories, *events, use="value_summary") == ()


async def test_a_sentence_that_ends_a_view_stays_in_its_passage() -> None:
    text = "I will paddle all summer. I have given up kayaking."
    [passage] = await retrieve([make_memory(text)], state(1, quote="I have given up kayaking.", valid_until=NOW))
    assert passage.evidence.quote == text


async def test_an_ending_gives_way_to_the_view_that_was_taken_up_again() -> None:
    ending = state(1, quote="I have given up kayaking.", valid_until=NOW)
    resumed = state(0.8, stated_at=NOW.replace(hour=10), valid_from=NOW.replace(hour=10))
    [passage] = await retrieve([make_memory("I have given up kayaking. Never again.")], ending, resumed, use="ballot")
    assert passage.updates == (str(resumed.id),)


async def test_forgotten_memories_are_not_even_used_for_the_owner() -> None:
    memories = [make_memory(KAYAK)]
    assert await retrieve(memories, retract(ids=[PAGE_ID]), use="advice") == ()


@pytest.mark.parametrize(("private", "question"), [(False, "Kayaking?"), (True, "")])
async def test_a_reply_comes_with_its_question_unless_that_is_private(private: bool, question: str) -> None:
    chat = {"domain": "message", "thread": "Jo", "source_file": "chat.txt"}
    asked = make_memory("Kayaking?", **chat, journal_id="1", start=0, source="context", whose="other", private=private)
    [passage] = await retrieve([asked, make_memory("Never again.", **chat, journal_id="2", start=20, sender="ana")])
    assert (passage.question, passage.evidence.quote) == (question, "Never again.")


@pytest.mark.parametrize(
    ("events", "shown"),
    [([], f"> {KAYAK}\nSame here."), ([retract(silenced=[fingerprint_sentence(KAYAK)])], "Same here.")],
)
async def test_a_message_comes_with_what_it_quotes_unless_that_is_forgotten(events: list[NewEvent], shown: str) -> None:
    quoted = make_memory(f"> {KAYAK}", domain="message", part=0, whose="other")
    passages = await retrieve([quoted, make_memory("Same here.", domain="message", part=1)], *events, use="ballot")
    [source] = present_evidence(make_request(make_profile(), passages=passages), ())
    assert source.fields["passage"] == shown


async def test_each_option_finds_its_passage_in_a_large_memory() -> None:
    diary = [make_memory(f"Day {number}: page{number} of the diary.") for number in range(200)]
    quotes = [passage.evidence.quote for passage in await retrieve([*diary, make_memory(KAYAK)])]
    assert KAYAK in quotes[:2]
    assert len(quotes) <= MAX_PASSAGES


async def test_a_memory_store_that_is_down_gives_no_passages() -> None:
    async def load() -> Namespace:
        raise RetrievalError("down")

    assert await retrieve_passages(load, ProfileFold("ana", "Ana", "UTC"), ["day"], NOW, use="ballot") == ()


async def test_a_repeated_statement_stays_true_and_is_shown_with_its_strength_and_local_date() -> None:
    events = state(-0.6, quote=KAYAK), state(-0.7, quote="No kayaks.", stated_at=NOW + timedelta(hours=1))
    [passage] = await retrieve([make_memory(KAYAK)], *events)
    evidence = passage.evidence.model_copy(update={"valid_from": datetime(2026, 11, 19, 15, tzinfo=UTC)})
    fold = ProfileFold("ana", "Ana", "Asia/Tokyo")
    fold.read(build_stored_event(event, NOW, version) for version, event in enumerate(events, 1))
    entry, text = present_evidence(make_request(fold.profile, "Kayak", passages=[Passage(evidence=evidence)]), ())
    assert (entry.fields["strength"], text.fields) == ("0.7", {"passage": KAYAK, "written": "Fri 2026-11-20"})


async def test_deferred_message_counts_once_it_is_known_not_to_be_private() -> None:
    memories = [make_memory(f"{KAYAK}\n\n{POTTERY}", deferred=True, sha256="file", start=0, end=40)]
    secret = state(-1, quote=KAYAK, private=True, span={"document": "file", "start": 0, "end": 20})
    assert await retrieve(memories)
    assert await retrieve(memories, secret, importing=True, use="advice")
    assert await retrieve(memories, importing=True) == await retrieve(memories, secret) == ()
