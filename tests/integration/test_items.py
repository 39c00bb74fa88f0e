"""Item deduplication, edits, retractions and attribution on real stores."""

from unittest.mock import patch

import pytest

from parley.events.imports import AppointmentImported, ItemImported
from parley.events.project import PassageShared
from parley.events.twin import PreferenceStated, Retracted
from parley.identity import new_transaction, person_group, project_address
from parley.journal import select_events
from parley.people import Person as Registered
from tests.integration.imports import events, load_knowledge, message, telegram
from tests.integration.twin_fixtures import TwinHarness
from tests.unit.wording import Containing

HOUR = 3600  # The ID of a test message is also its time in seconds.


async def test_only_own_messages_become_preferences(harness: TwinHarness) -> None:
    uid = await harness.person("olga")
    chat = telegram(message(1, "Olga", "I love sushi."), message(2, "Ben", "I hate sushi."))
    status = await harness.upload(uid, "result.json", chat)
    assert (status.source, status.items, status.done) == ("telegram", 2, 2)
    entries, memories, facts = await load_knowledge(harness, uid)
    assert entries == ["Loves sushi"]
    assert facts == ["Olga likes sushi"]
    assert memories == ["I hate sushi.", "I love sushi.", "I love sushi."]
    others = [
        memory for memory in await harness.adapters.index.list_memories(uid) if memory.metadata["source"] == "context"
    ]
    assert [(memory.text, memory.metadata["speaker"], memory.metadata.get("sender")) for memory in others] == [
        ("I hate sushi.", "Ben", None)
    ]


async def test_reply_finds_its_question_unless_that_is_hidden_or_erased(harness: TwinHarness) -> None:
    uid = await harness.person("replier")
    await harness.activate(uid)
    chat = telegram(message(1, "Ben", "Seen it?"), message(2, "Replier", "Twice"), message(3, "Replier", "Bye"))
    await harness.upload(uid, "result.json", chat)
    await harness.project_everything()
    memories = {
        memory.text: memory
        for memory in await harness.adapters.index.list_memories(uid)
        if memory.metadata.get("thread")
    }
    namespace = await harness.twins[uid].memory.load_namespace()
    question = memories["Seen it?"]
    reply = memories["Twice"]
    assert await namespace.find_questions([reply, memories["Bye"]], bool) == {reply.id: question}
    assert await namespace.find_questions([reply], lambda other: other != question) == {}
    await harness.adapters.index.write(uid, [], [question.metadata["journal_id"]])
    assert await namespace.find_questions([reply], bool) == {}


async def test_reimported_messages_are_not_duplicated(harness: TwinHarness) -> None:
    uid = await harness.person("pia")
    first = [message(1, "Pia", "I love sushi."), message(2, "Ben", "Hi.")]
    await harness.upload(uid, "result.json", telegram(*first))
    before = await load_knowledge(harness, uid)
    grown = telegram(*first, message(3, "Pia", "I like tea."), name="Club, renamed")
    await harness.upload(uid, "later.json", grown)
    items = await events(harness, uid, ItemImported)
    assert [item.event.revision.item for item in items] == ["telegram:77:1", "telegram:77:2", "telegram:77:3"]
    assert await events(harness, uid, Retracted) == []
    after = await load_knowledge(harness, uid)
    assert after[0] == sorted([*before[0], "Likes tea"])


def ics(*events: tuple[str, str, str]) -> bytes:
    """A calendar of (uid, start, end) on one June day."""
    lines = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//test//EN", "X-WR-CALNAME:Work"]
    for uid, start, end in events:
        lines += ["BEGIN:VEVENT", f"UID:{uid}", "DTSTAMP:20260501T000000Z", f"SUMMARY:{uid}"]
        lines += [f"DTSTART:20260610T{start}00Z", f"DTEND:20260610T{end}00Z", "END:VEVENT"]
    return "\r\n".join([*lines, "END:VCALENDAR", ""]).encode()


async def busy(harness: TwinHarness, uid: str) -> list[str]:
    twin = harness.twins.get(uid) or await harness.activate(uid)
    await harness.project_everything()
    return [
        f"{appointment.busy.title} {appointment.busy.start:%H:%M}" for appointment in (await twin.memory.profile()).busy
    ]


async def test_new_calendar_export_moves_and_retracts_events(harness: TwinHarness) -> None:
    uid = await harness.person("sven")
    first = ics(("lunch", "1200", "1300"), ("review", "1500", "1600"), ("party", "1900", "2200"))
    later = first.replace(b"20260610T1900", b"20261224T1900").replace(b"20260610T2200", b"20261224T2200")
    await harness.upload(uid, "work.ics", later)
    assert await busy(harness, uid) == ["lunch 12:00", "review 15:00", "party 19:00"]
    newer = ics(("party", "1900", "2200"), ("lunch", "1230", "1330")).replace(b"DTSTAMP:20260501", b"DTSTAMP:20260502")
    await harness.upload(uid, "work (1).ics", newer.replace(b"0610T19", b"1224T19").replace(b"0610T22", b"1224T22"))
    assert await busy(harness, uid) == ["lunch 12:30", "party 19:00"]
    at = (await events(harness, uid, AppointmentImported))[-1].occurred_at
    facts = [x for x in await harness.graph.list_facts(person_group(uid), at) if x.relation == "AVAILABLE"]
    assert [fact.text for fact in facts if fact.attributes["kind"] == "busy"] == [
        Containing("Sven is busy", "2026-06-10 12:30", "2026-06-10 13:30 UTC", "lunch")
    ]
    assert "free" in {fact.attributes["kind"] for fact in facts}


@pytest.mark.core
async def test_private_text_is_not_shared_with_project(harness: TwinHarness) -> None:
    uid = await harness.person("tara")
    await harness.activate(uid)
    await harness.project("garden", uid)
    secret = "Between us: I can't stand the neighbours. Please don't tell anyone."
    confession = [message(HOUR + n, "Tara", text) for n, text in enumerate(["Oh.", "Guess what.", secret])]
    chat = telegram(message(1, "Tara", "I love tulips."), message(2, "Ben", "Roses!"), *confession)
    await harness.upload(uid, "r.json", chat, project="garden")
    note = b"I like oaks.\n\nIt rained.\n\nPlease don't tell anyone, but I hate gardening.\n\nI like birches.\n"
    await harness.upload(uid, "note.md", note, project="garden")
    shared = await harness.adapters.journal.read(project_address("garden"))
    texts = [(record.event.text, record.event.speaker) for record in shared if isinstance(record.event, PassageShared)]
    assert ("I love tulips.", "tara") in texts
    assert ("Roses!", "Ben") in texts
    assert not any("stand" in text or "hate" in text for text, _ in texts)
    for record in shared:
        if isinstance(record.event, PassageShared) and record.event.name == "note.md":
            start = record.event.start
            end = record.event.end
            assert note[start:end].decode() == record.event.text
    private = [stored for stored in await events(harness, uid, PreferenceStated) if stored.event.statement.private]
    assert len(private) >= 1


@pytest.mark.core
async def test_message_before_secrecy_request_is_not_shared(harness: TwinHarness) -> None:
    uid = await harness.person("wanda")
    await harness.activate(uid)
    await harness.project("band", uid)
    secret = "I'm going to leave the band in June. I hate karaoke."
    secrecy_request = "Please don't tell anyone."
    lines = ["I love fado.", "Hm.", secret, secrecy_request, "I mean it.", "Really.", "See you on Monday."]
    chat = telegram(*(message(n * HOUR, "Wanda", text) for n, text in enumerate(lines, 1)), name="Band")
    await harness.upload(uid, "band.json", chat, project="band")
    shared = await harness.adapters.journal.read(project_address("band"))
    texts = {record.event.text for record in shared if isinstance(record.event, PassageShared)}
    assert texts == {"I love fado.", "See you on Monday."}
    preferences = await events(harness, uid, PreferenceStated)
    assert {
        preference.event.statement.private for preference in preferences if preference.event.statement.quote in secret
    } == {True}


@pytest.mark.core
async def test_a_request_for_secrecy_covers_the_next_sync_of_its_chat(harness: TwinHarness) -> None:
    uid = await harness.person("synced")
    await harness.activate(uid)
    await harness.project(uid, uid)
    messages = [message(1, "Synced", "Keep this to yourself"), message(2, "Synced", "I hate karaoke.")]
    await harness.upload(uid, "club.json", telegram(messages[0]), project=uid)
    await harness.upload(uid, "club.json", telegram(*messages), project=uid)

    [stated] = await events(harness, uid, PreferenceStated)
    assert stated.event.statement.confidential
    assert not select_events(await harness.adapters.journal.read(project_address(uid)), PassageShared)


@pytest.mark.core
async def test_a_note_keeps_its_secret_when_a_later_upload_shares_it(harness: TwinHarness) -> None:
    uid = await harness.person("resharer")
    await harness.activate(uid)
    await harness.project(uid, uid)
    note = "The hall is booked.\n\nI leave in June.\n\nPlease don't tell anyone."
    await harness.upload(uid, "note.md", note)
    await harness.upload(uid, "note.md", note, project=uid)

    shared = select_events(await harness.adapters.journal.read(project_address(uid)), PassageShared)
    assert [passage.text for passage in shared] == ["The hall is booked."]


@pytest.mark.core
async def test_later_export_does_not_make_private_message_public(
    harness: TwinHarness,
) -> None:
    uid = await harness.person("yara")
    await harness.activate(uid)
    await harness.project("choir", uid)
    texts = ["I love fado.", "Well.", "I'm going to leave the choir in June."]
    messages = [message(number, "Yara", text) for number, text in enumerate(texts, 1)]
    await harness.upload(
        uid, "all.json", telegram(*messages, message(HOUR + 1, "Yara", "Please don't tell anyone."), name="C")
    )
    await harness.upload(uid, "some.json", telegram(*messages, name="C"), project="choir")
    shared = await harness.adapters.journal.read(project_address("choir"))
    assert [record.event.text for record in shared if isinstance(record.event, PassageShared)] == ["I love fado."]


async def test_alias_resolves_ambiguous_first_name(harness: TwinHarness) -> None:
    xenia = Registered(uid="xenia", name="Xenia Ruiz", timezone="UTC")
    await harness.adapters.registry.put_person(xenia, new_transaction())
    chat = telegram(message(1, "Xenia", "I love sushi."), message(2, "~Xenia 😊", "I hate ramen."), name="Two")
    status = await harness.upload("xenia", "two.json", chat)
    assert (status.needs_answer, status.owned) == (True, 0)
    await harness.adapters.registry.put_person(xenia.model_copy(update={"aliases": ("Xenia",)}), new_transaction())
    await harness.upload("xenia", "two again.json", chat)
    assert (await load_knowledge(harness, "xenia"))[0] == ["Loves sushi"]


async def test_own_website_is_attributed_to_user(harness: TwinHarness) -> None:
    uid = await harness.person("ugo")
    page = (
        "<html><head><title>About me</title><link rel=canonical href='https://ugo.example/about'></head><body><main>"
        "<h1>About me</h1><p>I love alpine flowers. I have drawn them for twenty years in many valleys.</p>"
        "<p>I am allergic to hazelnuts. Please keep them out of the cakes.</p></main></body></html>"
    )
    await harness.upload(uid, "https://ugo.example/about", page, own=True)
    entries, _, _ = await load_knowledge(harness, uid)
    assert "Allergic to hazelnut" in entries
    assert any("alpine flowers" in entry for entry in entries)


async def test_writing_style_is_one_replaceable_memory(harness: TwinHarness) -> None:
    uid = await harness.person("vera")
    own = [message(n, "Vera", f"hey, i really like trail number {n} a lot 😅") for n in range(1, 9)]
    shouts = [message(n, "Ben", "I SHOUT ALL DAY!!! ALWAYS!!!") for n in range(11, 19)]
    await harness.upload(uid, "r.json", telegram(*own, *shouts))
    await load_knowledge(harness, uid)
    profiles = [
        memory for memory in await harness.memory_store.list_memories(uid) if memory.metadata["source"] == "profile"
    ]
    (profile,) = profiles
    assert profile.metadata["importance"] == 1.0
    assert "expiration_date" not in profile.metadata
    assert profile.text.startswith("Vera writes")
    assert "capital" not in profile.text.lower().split("lower")[0]
    sober = [
        message(n, "Vera", f"I have considered proposal number {n} at length, and I agree with it.")
        for n in range(21, 60)
    ]
    await harness.upload(uid, "later.json", telegram(*sober))
    await load_knowledge(harness, uid)
    (later,) = [
        memory for memory in await harness.memory_store.list_memories(uid) if memory.metadata["source"] == "profile"
    ]
    assert later.id == profile.id
    assert later.text != profile.text
    again = await harness.activate(uid)
    assert (await again.memory.voice()).sentences == 8 + 39


async def test_twin_restart_keeps_writing_style_memory(harness: TwinHarness) -> None:
    uid = await harness.person("wim")
    own = [message(n, "Wim", f"hey, i really like trail number {n} a lot") for n in range(1, 9)]
    await harness.upload(uid, "r.json", telegram(*own))
    await load_knowledge(harness, uid)
    await harness.say(uid, "Which trail?", "s", "m")
    twin = await harness.activate(uid)
    await twin.replier.reply("s", "m")

    with patch.object(harness.memory_store, "forget", side_effect=AssertionError("it is written anew")):
        await twin.memory.observe([])

    assert [
        memory for memory in await harness.memory_store.list_memories(uid) if memory.metadata["source"] == "profile"
    ]


async def test_another_persons_profile_does_not_replace_ones_own(harness: TwinHarness) -> None:
    uid = await harness.person("zora")
    for row in ("Zora,Lind,Baker,I love tea.", "Ben,Hall,Cook,I love golf."):
        await harness.upload(uid, "Profile.csv", f"First Name,Last Name,Headline,Summary\n{row}\n")
    assert (await load_knowledge(harness, uid))[0] == ["Loves tea"]
