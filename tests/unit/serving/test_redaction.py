"""Redaction of room events, sentences and logs."""

from collections.abc import Sequence
from copy import replace
from pathlib import Path

import pytest

from memory.erasure.payloads import dump_event
from memory.erasure.sentences import SentenceRedactor
from negotiation.commands import CastVote
from negotiation.poll.state import Poll
from negotiation.room_state.state import RoomHistory
from parley.events.room import RoomOpened, Submitted
from parley.events.twin import ChoiceMade
from parley.journal import StoredEvent
from parley.options import Dish, Facts, Option, make_option
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.requests import OptionRequest
from parley.rooms.submissions import Vote
from serving.erasure.eraser import erase_from_logs
from serving.erasure.redaction import HiddenWords, Pseudonym, remove_evidence
from tests.fakes.room_people import (
    OPENED_AT,
    RoomHarness,
    ScriptedTwin,
    make_config,
    make_list,
    make_room_stream,
    make_time,
)


def erase(person: str, room: Sequence[StoredEvent]) -> RoomHistory:
    withdrawal = Submitted(submission=Withdrawal(person=person, by_twin=True))
    history = RoomHistory([*room, replace(room[-1], version=room[-1].version + 1, key="last", event=withdrawal)])
    hidden = HiddenWords(history, person)
    pseudonym = Pseudonym.for_room(history, person, "former")
    return RoomHistory(replace(stored, event=pseudonym.apply(hidden.redact(stored))) for stored in room)


def propose(idea: Option, person: str = "ana") -> Submitted:
    return Submitted(submission=Vote(person=person, proposed={"place": (idea,)}))


def test_redaction_spares_codes_dates_and_namesakes() -> None:
    names = {"star": "June Star", "lima": "June Lima"}
    config = make_config(
        [*names], {"lists": [make_list("day", make_time("13 June", 290), make_time("14 June", 314))]}, names=names
    )
    said = Message(id="m", person="lima", text="June Star and June Lima like 13 June.")
    room = erase("star", make_room_stream(RoomOpened(config=config), Submitted(submission=said)))
    assert room.get_config().rule == "star"
    assert room.get_config().names == {"former": "A former member", "lima": "June Lima"}
    assert room.conversation.list_messages()[0].text == "A former member and June Lima like 13 June."


@pytest.mark.parametrize("uid", ["star", "count", "chosen", "ballot", "room"])
async def test_room_stays_valid_whatever_the_erased_person_is_called(uid: str) -> None:
    request = {"lists": [make_list("At Al " * 33 + "or", "a", "b")]}
    harness = RoomHarness(make_config([uid, "ben"], request, names={uid: "Al", "ben": "Ben"}))
    await harness.submit(CastVote(uid, "a"))
    await harness.room(ScriptedTwin(uid, {"a": 5}), ScriptedTwin("ben", {"a": 4})).run()
    room = erase(uid, await harness.events())
    assert room.get_config().names == {"former": "A former member", "ben": "Ben"}
    assert room.current.result.winner.label == "a"
    assert room.current.result.tally.lists[0].name == room.get_config().question.lists[0].name


def test_an_option_loses_a_name_or_is_withdrawn_and_keeps_its_id() -> None:
    config = make_config(["ana"], {"lists": [make_list("place", make_time("At Ana's place", 290), "Park")]})
    idea = make_option("Karaoke")
    room = erase("ana", make_room_stream(RoomOpened(config=config), propose(idea)))

    renamed = room.get_config().question.options[0]
    assert (renamed.id, renamed.label) == (config.question.options[0].id, "At A former member's place")
    assert "Ana" not in str(renamed)
    assert room.get_submissions().select(Vote)[0].proposed["place"] == (replace(idea, text="Withdrawn option 1"),)


def test_facts_of_an_option_cannot_block_an_erasure() -> None:
    stew = OptionRequest(text="Stew", facts=Facts(dishes=[Dish(label="Al " * 40, contains=["Al " * 40])]))
    config = make_config(["al"], {"lists": [make_list("food", stew, "Rice")]})
    room = erase("al", make_room_stream(RoomOpened(config=config)))
    assert room.get_config().question.options[0].facts.dishes[0].contains[0].startswith("A former member " * 5)


async def test_no_word_of_a_withdrawn_option_remains() -> None:
    place = make_list("place", "Park", "Pub", takes_ideas=True)
    harness = RoomHarness(make_config(["ana", "ben"], {"lists": [place], "expected": 3}))
    idea = make_option("Karaoke\nin my cellar", Facts(dishes=[Dish(label="Fondue")]))
    await harness.submit(propose(idea).submission)
    twins = ScriptedTwin("ana", {"Karaoke": 5}), ScriptedTwin("ben", {"Karaoke": 5}, unchecked=frozenset({"Karaoke"}))
    await harness.room(*twins).run()
    await harness.submit(CastVote("ben", answers={"Park": "yes", "Karaoke": "no"}))
    await harness.room(*twins).run()

    events = [stored.event for stored in erase("ana", await harness.events()).events]
    left = str([event for event in events if event.kind != "verdicts"])  # A scripted twin's IDs spell out labels.
    assert "Withdrawn option 1" in left
    assert not [word for word in (" Karaoke", "'Karaoke", "“Karaoke", "cellar", "Fondue") if word in left]


async def test_an_erased_limit_leaves_its_veto_and_the_mark_that_overrules_it() -> None:
    harness = RoomHarness(make_config(["ana"], {"lists": [make_list("place", "Park", "Pub")], "expected": 2}))
    ana = ScriptedTwin("ana", rules_out=frozenset({"Park", "Pub"}))
    await harness.room(ana).run()
    await harness.submit(CastVote("ana", answers={"Pub": "yes"}))
    await harness.room(ana).run()

    events = [x.with_event(remove_evidence(x.event, "ana", {"no-Pub"})) for x in await harness.events()]
    poll = Poll(RoomHistory(events))
    assert "no-Pub" not in str(events)
    assert [bool(poll.get_verdict("ana", option).vetoes) for option in poll.question.options] == [True, False]


async def test_somebody_who_stays_away_is_not_named() -> None:
    request = {"lists": [make_list("when", make_time("Friday", 100), kind="times")], "optional": ["zora"]}
    harness = RoomHarness(make_config(["ben", "zora"], request))
    await harness.room(ScriptedTwin("ben", {"Friday": 5}), ScriptedTwin("zora", busy_at=frozenset({"Friday"}))).run()
    room = erase("zora", await harness.events())
    assert room.current.result.absent == {1: ("former",)}
    assert "zora" not in str([stored.event for stored in room.events]).lower()


def test_sentence_is_found_in_the_own_words_of_a_choice() -> None:
    decision = {"subject": "s", "question": "Tea?", "options": [{"label": "no", "score": 5}], "at": OPENED_AT}
    choice = ChoiceMade(decision=decision, own_words="I have an ulcer.")
    assert "ulcer" not in str(SentenceRedactor([choice.own_words]).redact(dump_event(choice), near=False))


def test_sentence_is_blanked_bytewise_and_only_when_complete() -> None:
    sentences = SentenceRedactor(["I like thé"])
    text = "Ça va. I like\nthé, a lot. I like thé cakes."
    assert sentences.redact({"text": text}, near=False) == {"text": f"Ça va. {' ' * 11}, a lot. I like thé cakes."}
    assert sentences.find_spans(text.encode(), near=False) == [(8, 19)]


def test_only_the_exact_uid_is_erased_from_logs(tmp_path: Path) -> None:
    (log := tmp_path / "parley.log").write_text('{"twin": "ana"} {"twin": "ana-b"} twin/ana banana\'s twin')
    assert erase_from_logs(tmp_path, "ana") == 2
    assert log.read_text() == '{"twin": "***"} {"twin": "ana-b"} twin/*** banana\'s twin'


def test_nested_and_rotated_logs_are_erased(tmp_path: Path) -> None:
    logs = [tmp_path / name for name in ("graph/falkordb.log", "store.logs/old/server.log.1")]
    for log in logs:
        log.parent.mkdir(parents=True)
        log.write_text("Created 0 virtual keys for graph person-ana\n")
    (tmp_path / "empty.log").touch()
    assert erase_from_logs(tmp_path, "ana") == 2
    assert {log.read_text() for log in logs} == {"Created 0 virtual keys for graph person-***\n"}


async def test_a_twins_idea_is_erased_with_its_person_unless_it_was_adopted() -> None:
    harness = RoomHarness(make_config(["ana", "ben"], {"lists": [make_list("food", kind="choice")]}))
    ana = ScriptedTwin("ana", {"pizza": 5}, proposes={"food": ["sushi", "pizza"]})
    await harness.room(ana, ScriptedTwin("ben", {"pizza": 5})).run()
    assert "sushi" in str(await harness.events())

    room = erase("ana", await harness.events())
    assert "sushi" not in str(room.events)
    assert room.current.result.winner.label == "pizza"
