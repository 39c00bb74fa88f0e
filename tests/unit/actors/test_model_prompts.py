"""What a language model is given, for an answer and for a line of the talk: once, marked, and short."""

import json

import pytest

from actors.card.card import CardFold
from actors.card.memories import voice_id
from actors.card.supersession import fold_preferences
from actors.chat.prompt import checked, messages, quotable, usurps
from actors.chat.question_context import Asked
from actors.voting.cues.relations import note_of
from actors.voting.cues.remarks import remarks_in, withheld_by
from ingestion.statements.reader import Said, statements
from parley.preferences import KnownPreference, PreferenceCard
from parley.records import Evidence, EvidenceSource
from tests.unit.actors.cards import NOW, SAID, at, card, said
from tests.unit.actors.test_cues import wrote
from tests.unit.statements.test_llm_reader import ANA, read, tells


def own(id: str, quote: str, day: int = 1, source: EvidenceSource = "document") -> Evidence:
    return Evidence(id=id, source=source, whose="own", quote=quote, valid_from=at(day, month=5))


def shown(known: PreferenceCard, *evidence: Evidence) -> list[dict[str, object]]:
    asked = Asked("And now?", known, NOW, evidence, asker="ana")
    system = messages(asked, quotable(asked))[0].content
    fenced = system.split("\n<evidence>\n")[1].removesuffix("\n</evidence>")
    return [json.loads(line) for line in fenced.splitlines()]


def test_a_sentence_is_shown_once_in_the_longest_text_that_holds_it() -> None:
    told = shown(card(), own("short", "I like tea."), own("long", "It rained. I like tea. So we stayed in."))
    assert [each["id"] for each in told] == ["long"]


def test_a_limit_from_a_list_is_not_lost_in_a_text_that_has_its_word() -> None:
    known = card(said("dealbreaker", "peanuts", -1, 1.0, quote="peanuts", id="limit"))
    told = shown(known, own("story", "My sister shared her peanuts with a squirrel."))
    assert {each["id"] for each in told} == {"limit", "story"}


def test_the_same_sentence_of_two_people_is_shown_under_both() -> None:
    theirs = Evidence(id="theirs", source="context", whose="other", speaker="ben", quote="I like tea.")
    assert {each["by"] for each in shown(card(), own("mine", "I like tea."), theirs)} == {"you", "ben"}


def test_newer_evidence_stands_before_older() -> None:
    told = shown(card(), own("old", "I live in Porto.", 2), own("new", "I live in Faro.", 9))
    assert [each["id"] for each in told] == ["new", "old"]


def test_what_was_only_asked_of_the_twin_is_no_evidence() -> None:
    asked, stated = own("asked", "Where do I live?", source="chat"), own("stated", "I live in Faro.", source="chat")
    assert [each["id"] for each in shown(card(), asked, stated)] == ["stated"]


def test_what_no_longer_holds_is_marked_also_inside_a_document() -> None:
    steak = said("like", "steak", 1, quote="I love steak.", until=at(1))
    known = card(steak, said("dislike", "steak", -1, quote="Steak is not for me."))
    (told,) = shown(known, own("diary", "Sunny day. I love steak. Slept well."))
    assert told["overtaken"] == ["I love steak."]


def test_what_was_only_said_again_is_not_marked_as_overtaken() -> None:
    known = card(said("like", "tea", 1, quote="I like tea.", until=at(1)), said("like", "tea", 1, quote="Tea again!"))
    (told,) = shown(known, own("diary", "I like tea."))
    assert "overtaken" not in told


def test_what_is_private_is_marked_and_nothing_else_is() -> None:
    known = card(said("fact", "see a therapist", 0, quote="I see a therapist.", private=True))
    told = shown(known, own("secret", "So tired (I see a therapist)."), own("open", "I like tea."))
    assert {each["id"]: each.get("private") for each in told} == {"secret": True, "open": None}


def test_the_model_is_told_who_asks() -> None:
    guest, owner = (messages(Asked("Hi?", card(), NOW, asker=asker), ())[0].content for asker in ("ben", "ana"))
    assert "Somebody else is asking: ben" in guest and "would rather not say" in guest
    assert "Ana is asking" in owner and "would rather not say" not in owner and "use the rest" in owner


def test_of_a_list_only_the_item_that_ended_is_marked() -> None:
    quote = "I love steak, figs and tea."
    known = card(said("like", "steak", 1, quote=quote, until=at(1)), said("like", "figs", 1, quote=quote))
    (told,) = shown(known, own("diary", quote))
    assert told["overtaken"] == ["steak"]


def test_an_allergy_that_is_told_again_in_other_words_is_not_overtaken() -> None:
    told = statements("I'm allergic to peanuts. I have a peanut allergy.", ANA, Said(at=NOW, by="message"))
    known = card(*fold_preferences({str(at): each.stored() for at, each in enumerate(told)}))
    assert len(known.preferences) > len(known.current) == 1
    assert not any("overtaken" in each for each in shown(known, own("diary", "Sunny. I'm allergic to peanuts.")))


async def test_a_year_in_a_sentence_is_not_told_as_the_day_it_was_written() -> None:
    text, written = "No boats for me since 2019.", Said(at=at(20, 12, month=5), by="message")
    by_model = (await read(text, tells("refuse", "boats", text), said=written)).found
    for (found,) in (by_model, statements("I have been vegan since 2019.", ANA, written)):
        (told,) = shown(card(KnownPreference(evidence_id="limit", preference=found.stored())))
        assert (found.valid_from.year, told["since"], note_of(found, "UTC")[:10]) == (2019, "2026-05-20", "2026-05-20")


def test_a_twin_may_say_in_the_askers_language_that_it_does_not_know() -> None:
    asked = Asked("Wo wohnst du? Ich weiß es nicht.", card(), NOW, asker="ben")
    assert 'begin with "I don' not in messages(asked, ())[0].content
    assert not usurps("Ich weiß es nicht.", asked, ())
    assert not checked("Je ne sais pas.", [own("home", "I live in Faro.")]).known


@pytest.mark.parametrize(
    ("message", "is_evidence"),
    [
        ("find me a quiet pub", False),
        ("Please recommend a thriller.", False),
        ("Such mir ein Hotel", False),
        ("is there anything I cannot eat", False),
        ("我住在哪里\uff1f", False),
        ("Find me a pub, I moved to Faro.", True),
        ("Book club is on Thursdays.", True),
    ],
)
def test_a_request_to_the_twin_is_no_evidence(message: str, is_evidence: bool) -> None:
    assert bool(quotable(Asked("And now?", card(), NOW, [own("typed", message, source="chat")]))) is is_evidence


def test_a_citation_of_the_voice_is_one_and_leaves_the_text() -> None:
    reply = checked("I write briefly. [voice/ana]", [own(voice_id("ana"), "Ana writes short sentences.")])
    assert (reply.answer, reply.known) == ("I write briefly.", True)


def test_a_note_does_not_tell_the_day_of_an_upload_as_the_day_of_writing() -> None:
    dated = said("like", "figs", 1, at=at(2, 12)).preference
    assert note_of(dated, "UTC").startswith("2026-06-02 like")
    assert note_of(dated.model_copy(update={"dated_by": "upload"}), "UTC").startswith("by 2026-06-02 like")
    pages = [wrote("Figs again.", sha256=each) for each in ("dated", "not")]
    remarks = remarks_in(pages, withheld_by(CardFold("ana", "Ana", "UTC")), {"not": SAID})
    assert [note_of(each, "UTC").startswith("by ") for each in remarks] == [False, True]


def test_a_note_tells_a_leaning_from_a_time_that_is_taken() -> None:
    rather, taken = (note_of(said("availability", "mondays", -1, each).preference, "UTC") for each in (0.5, 1))
    assert "would rather keep free: mondays" in rather and "is not free: mondays" in taken
