"""A text is paid for once: across saving and loading, edits, and passages that were set aside."""

import json
import re
from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock

import pytest

from memory.encoders.caching import CachingEmbedder
from parley import Twin, decide
from parley.errors import LlmError
from parley.events.imports import ChunkImported
from parley.journal import select
from parley.testing import ScriptedLlm
from parley.testing.scripted.scenario import Scenario, entry
from scenarios.demo.story import CATALOGUE
from scenarios.library.saved import read_twin

pytestmark = pytest.mark.filterwarnings("ignore:.*did not understand all")

HOBBIES = ("chess", "rowing", "opera", "pottery", "baking", "jazz", "hiking", "poetry", "tennis", "gardening")
DIARY = "\n\n".join(f"I love {hobby}." for hobby in HOBBIES)
REFUSED = "I love judo, since the assault."


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "twins/ana.twin"


def test_a_loaded_twin_knows_the_same_and_goes_on_as_a_copy(file: Path) -> None:
    ana = Twin("Ana", CATALOGUE / "barbecue/ana/calendar.ics", aliases=["Annie"], timezone="Europe/Lisbon")
    ana.learn("I like tea. That sauce put me in hospital.", "The spare key is under the mat.")
    ana.ask("Forget that I like tea.")
    ana.ask("I love satay. I like pizza.")
    ana.save(str(file))

    loaded = Twin.load(file)
    assert loaded.profile == ana.profile
    assert loaded.unread == ana.unread

    loaded.learn("I hate satay.")
    assert "under the mat" in loaded.ask("Where is the spare key?").text
    assert decide("Satay or pizza?", [loaded]).winner == "pizza"
    assert decide("Satay or pizza?", [ana]).winner == "Satay"


def test_loading_embeds_no_text_again(file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    chat = tmp_path / "WhatsApp Chat with Ben.txt"
    chat.write_text("13/01/2026, 10:00 - Ana: The kayak is in the boathouse.\n13/01/2026, 10:01 - Ben: Thanks!\n")
    Twin("Ana", chat, "I like tea. The spare key is under the mat.").save(file)

    embed = Mock(side_effect=CachingEmbedder.embed)
    monkeypatch.setattr(CachingEmbedder, "embed", lambda *arguments: embed(*arguments))
    loaded = Twin.load(file)
    assert set(loaded.snapshot().vectors) == set(read_twin(file).vectors)
    assert [text for call in embed.call_args_list for text in call.args[1] if "writes" not in text] == []
    assert "boathouse" in loaded.ask("Where is the kayak?").text


def test_a_saved_twin_has_no_vector_of_a_text_with_a_forgotten_sentence() -> None:
    ana = Twin("Ana", "I like pizza. The spare key is under the flowerpot.", "I like tea.")
    before = ana.snapshot()
    with_key, without = (str(stored.id) for stored in select(before.events, ChunkImported))
    assert {with_key, without} <= {id for vector in before.vectors for id in vector.journal_ids}

    ana.ask("Forget that the spare key is under the flowerpot.")
    assert {with_key, without} & {id for vector in ana.snapshot().vectors for id in vector.journal_ids} == {without}


@pytest.mark.parametrize("tell", [Twin.learn, Twin.ask])
def test_a_saved_twin_holds_nothing_that_was_forgotten(file: Path, tell: Callable[[Twin, str], object]) -> None:
    ana = Twin("Ana")
    tell(ana, "I love karaoke and I am allergic to peanuts. I like pizza. The spare key is under the flowerpot.")
    ana.ask("What do I like?")
    ana.recommend("What shall I do tonight?")
    decide("What shall we do tonight?", [ana])
    ana.ask("Forget that I love karaoke.")
    ana.ask("Forget that the spare key is under the flowerpot.")
    ana.save(file)

    text = file.read_text().lower()
    assert re.findall(".{0,150}(?:karaoke|flowerpot)", text) == []
    loaded = Twin.load(file)
    assert loaded.profile.entries == ana.profile.entries
    assert [limit.value.allergen for limit in loaded.profile.limits] == ["peanut"]

    loaded.ask("Forget that I like pizza.")
    loaded.save(file)
    assert "pizza" not in file.read_text().lower()


def test_a_loaded_twin_keeps_what_was_undone_and_does_not_relearn_what_was_not(file: Path, tmp_path: Path) -> None:
    diary = tmp_path / "diary.md"
    diary.write_text("I love chess. I love karaoke.")
    ana = Twin("Ana", diary)
    for message in ("Forget that I love chess.", "Undo", "Forget that I love karaoke."):
        ana.ask(message)
    ana.save(file)

    diary.write_text("I love karaoke. I love rowing.")
    loaded = Twin.load(file)
    with pytest.warns(UserWarning, match="replace the earlier one"):
        loaded.learn(diary)
    loaded.keep_both("diary.md")
    assert {entry.quote for entry in loaded.profile.current} == {"I love chess.", "I love rowing."}
    assert "replace" not in repr(loaded)


@pytest.mark.parametrize(("words", "asks"), [("I love karaoke.", False), ("I am allergic to peanuts.", True)])
def test_only_a_forgotten_limit_brings_a_question_when_a_file_repeats_it(file: Path, words: str, asks: bool) -> None:
    diary = file.parent.with_name("diary.md")
    diary.write_text(f"I love chess. {words}")
    ana = Twin("Ana", diary)
    ana.ask(f"Forget that {words}")
    if asks:
        ana.ask("1")  # A hard limit must be picked from a list.
    ana.save(file)

    diary.write_text(f"I love chess. {words} I love rowing.")
    loaded = Twin.load(file)
    loaded.learn(diary)
    assert {entry.quote for entry in loaded.profile.current} == {"I love chess.", "I love rowing."}
    assert loaded.profile.has_unread == asks


def test_a_loaded_twin_extracts_and_consolidates_nothing(llm: ScriptedLlm, file: Path) -> None:
    Twin("Ana", DIARY).save(file)
    assert llm.list_prompts("Consolidation")
    llm.calls.clear()

    ana = Twin.load(file)
    ana.learn()
    assert llm.calls == []
    assert "Ana's twin" in decide("What shall we do?", [ana]).debate
    assert not llm.list_prompts("ExtractionResponse")
    assert not llm.list_prompts("Consolidation")


def test_an_edited_file_is_read_only_where_it_changed(llm: ScriptedLlm, file: Path, tmp_path: Path) -> None:
    diary = tmp_path / "diary.md"
    diary.write_text(DIARY)
    Twin("Ana", diary).save(file)
    llm.calls.clear()

    diary.write_text(DIARY.replace("I love jazz.", "I love jazz. I love sailing."))
    ana = Twin.load(file)
    ana.learn(diary)

    (call,) = [call for call in llm.calls if call.schema == "ExtractionResponse"]
    assert [hobby for hobby in HOBBIES if hobby in call.texts] == ["baking", "jazz", "hiking"]
    assert sorted(entry.quote for entry in ana.profile.current) == sorted([*DIARY.split("\n\n"), "I love sailing."])


def test_a_failed_save_leaves_the_earlier_private_file(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    Twin("Ana", "I love pizza.").save(file)
    monkeypatch.setattr("os.fsync", Mock(side_effect=OSError("No space left")))
    with pytest.raises(OSError, match="No space"):
        Twin("Ana").save(file)

    assert "pizza" in str(Twin.load(file))
    assert list(file.parent.iterdir()) == [file]
    assert file.stat().st_mode & 0o777 == 0o600


def drop_first_event(text: str) -> str:
    saved = json.loads(text)
    del saved["events"][0]
    return json.dumps(saved)


@pytest.mark.parametrize(
    ("damage", "words"),
    [
        (lambda _: "I love pizza.", "not a saved twin"),
        (lambda text: text[:-20], "cut off"),
        (lambda text: text.replace('"parley_twin":3', '"parley_twin":4'), "Upgrade Parley"),
        (lambda text: text.replace('"parley_twin":3', '"parley_twin":1'), r"with 0.6.0 \(commit 0c1ab866\)"),
        (lambda text: text.replace("preference_stated", "wish_made"), "damaged"),
        (drop_first_event, "damaged"),
    ],
)
def test_a_bad_file_is_explained_without_its_text(file: Path, damage: Callable[[str], str], words: str) -> None:
    Twin("Ana", "I love pizza.").save(file)
    file.write_text(damage(file.read_text()))
    with pytest.raises(ValueError, match=words) as caught:
        Twin.load(file)
    assert "pizza" not in str(caught.value)


@pytest.mark.parametrize("is_confirmed", [False, True])
def test_a_passage_stays_set_aside_until_a_retry_reads_it(llm: ScriptedLlm, file: Path, is_confirmed: bool) -> None:
    llm.refused = "the assault"
    with pytest.warns(UserWarning, match="retry_set_aside"):
        ana = Twin("Ana", f"I love chess. {REFUSED}", "I love rowing.")
    if is_confirmed:
        ana.confirm_limits()
    ana.save(file)

    ana = Twin.load(file)
    assert ana.set_aside == [f"I love chess. {REFUSED}"]
    assert Twin("Ben").set_aside == []
    assert ana.retry_set_aside() == [f"I love chess. {REFUSED}"]

    llm.refused = None
    llm.calls.clear()
    assert ana.retry_set_aside() == []
    assert sorted(entry.quote for entry in ana.profile.entries) == ["I love chess.", REFUSED, "I love rowing."]
    assert not ana.unread
    assert "rowing" not in str(llm.list_prompts("ExtractionResponse"))


def test_a_retry_reads_a_refused_message(llm: ScriptedLlm) -> None:
    llm.refused = "the assault"
    ana = Twin("Ana")
    with pytest.raises(LlmError):
        ana.ask(REFUSED)

    llm.refused = None
    assert ana.retry_set_aside() == []
    assert [entry.quote for entry in ana.profile.current] == [REFUSED]
    assert ana.unread == []


def test_teammates_and_the_links_to_them_are_saved(file: Path, llm: ScriptedLlm) -> None:
    colleague, trust = "Julia is my colleague.", "I trust Ben with money."
    sentences = {
        colleague: entry("relation", "colleague", detail="Julia", more={"member": 1}),
        trust: entry("agree", "Ben can be trusted with money", more={"member": 2}),
    }
    llm.play(Scenario(sentences=sentences))
    Twin("Ana", colleague, teammates=["Ana", "Julia Weber", "Ben Okafor"]).save(file)

    loaded = Twin.load(file)
    loaded.ask(trust)

    profile = loaded.profile
    assert [profile.teammates[known.member] for known in profile.current] == ["Julia Weber", "Ben Okafor"]
    with pytest.raises(ValueError, match="list"):
        Twin("Ana", teammates="Julia")
