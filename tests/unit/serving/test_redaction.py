"""Redaction of room events, sentences and logs."""

from collections.abc import Sequence
from pathlib import Path

import pytest

from memory.erasure.payloads import dump_event
from memory.erasure.sentences import SentenceRedactor
from negotiation.shared.state import RoomHistory
from parley.events.room import CandidatesParsed, RoomOpened, Submitted
from parley.events.twin import ChoiceMade
from parley.identity import room_address
from parley.issues.request import IssueRequest
from parley.journal import StoredEvent
from parley.options import Candidate
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import Vote
from serving.erasure.eraser import erase_from_logs
from serving.erasure.redaction import HiddenWords, Pseudonym
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, issue, make_config, make_room_stream
from tests.unit.privacy.group import Group


def erase(person: str, room: Sequence[StoredEvent]) -> RoomHistory:
    withdrawal = Submitted(submission=Withdrawal(person=person, by_twin=True))
    history = RoomHistory([*room, room[-1].replace(version=room[-1].version + 1, key="last", event=withdrawal)])
    hidden = HiddenWords(history, person)
    pseudonym = Pseudonym(history, person, "former")
    return RoomHistory(stored.replace(event=pseudonym.apply(hidden.redact(stored))) for stored in room)


def propose(candidate: Candidate) -> Submitted:
    return Submitted(submission=Vote(person="ana", proposed={"place": (candidate,)}))


def test_redaction_spares_codes_dates_and_namesakes() -> None:
    names = {"star": "June Star", "lima": "June Lima"}
    config = make_config([*names], {"issues": [issue("day", "13 June", "14 June")]}, names=names)
    said = Message(id="m", person="lima", text="June Star and June Lima like 13 June.")
    room = erase("star", make_room_stream(RoomOpened(config=config), Submitted(submission=said)))
    assert room.get_config().rule == "star"
    assert room.get_config().names == {"former": "A former member", "lima": "June Lima"}
    assert room.conversation.list_messages()[0].text == "A former member and June Lima like 13 June."


@pytest.mark.parametrize("uid", ["star", "count", "chosen", "ballot", "room"])
async def test_room_stays_valid_whatever_the_erased_person_is_called(uid: str) -> None:
    request = {"issues": [issue("At Al " * 33 + "or", "a", "b")]}
    harness = RoomHarness(make_config([uid, "ben"], request, names={uid: "Al", "ben": "Ben"}))
    await harness.submit(harness.paper.parse_vote(uid, "a", {}))
    await harness.room(ScriptedTwin(uid, {"a": 5}), ScriptedTwin("ben", {"a": 4})).run()
    room = erase(uid, await harness.events())
    assert room.get_config().names == {"former": "A former member", "ben": "Ben"}
    assert room.current.result.winner.parts == {(room.get_config().question.issues[0].name, "a")}


async def test_an_erased_position_no_longer_tells_what_it_was_for() -> None:
    group = await Group.create(ana="I love sushi.", ben="")
    await group.allow_everything("ana")
    events = await group.world.journal.read(room_address(await group.decide("sushi", "pizza")))
    assert RoomHistory(events).conversation.messages[0].content.stances
    assert not erase("ana", events).conversation.messages[0].content.stances


def test_timed_option_is_redacted_or_withdrawn() -> None:
    timed = {"start": "2026-06-13T19:00:00Z", "end": "2026-06-13T21:00:00Z"}
    options = [{"label": "At Ana's place", **timed}, {"label": "Park", **timed}]
    config = make_config(["ana"], {"issues": [{"name": "place", "options": options}]})
    proposed = propose(Candidate(id="b", label="Karaoke", **timed))
    room = erase("ana", make_room_stream(RoomOpened(config=config), proposed))
    assert room.get_config().question.issues[0].candidates[0].label == "At A former member's place"
    assert room.get_submissions().select(Vote)[0].proposed["place"][0].label == "Withdrawn option 1"


def test_attributes_of_an_option_cannot_block_an_erasure() -> None:
    option = {"label": "Stew", "attributes": {"contains": ["Al " * 99], "diets": {"vegan": True}}}
    request = {"issues": [{"name": "food", "options": [option, {"label": "Rice"}]}]}
    room = erase("vegan", make_room_stream(RoomOpened(config=make_config(["vegan"], request, names={"vegan": "Al"}))))
    attributes = room.get_config().question.issues[0].candidates[0].attributes
    assert attributes.diets == {"vegan": True}
    assert attributes.contains[0].startswith("A former member " * 18)


def test_no_word_of_a_withdrawn_option_remains() -> None:
    config = make_config(["ana"], {"issues": [issue("place", "Park", "Pub")]})
    hers = Candidate(id="karaoke", label="Karaoke", facts=["my cellar"], attributes={"contains": ["yodelling"]})
    proposed = propose(hers)
    parsed = CandidatesParsed(issues=[config.question.issues[0].with_candidates([hers])])
    room = erase("ana", make_room_stream(RoomOpened(config=config), proposed, parsed))
    left = repr([room.current, room.submissions]).lower()
    assert left.count("withdrawn option 1") == 2
    assert not [word for word in ("karaoke", "cellar", "yodelling") if word in left]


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


async def test_a_persons_idea_that_was_left_out_of_a_set_is_erased_with_them() -> None:
    group = await Group.create(ana="I love sushi. I love pizza.", ben="I am allergic to fish. I love pizza.")
    await group.allow_everything("ana")
    room = await group.decide(issues=(IssueRequest(name="food", kind="subset"),), question="What food shall we serve?")
    events = await group.world.journal.read(room_address(room))
    assert "sushi" in str(RoomHistory(events).current.result.members).lower()
    assert "sushi" not in str(erase("ana", events).current.result).lower()
