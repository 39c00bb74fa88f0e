"""From files and messages to what a model is shown of them, and to what stays on the card."""

import json
from collections.abc import AsyncIterator, Sequence
from dataclasses import replace
from typing import Any, cast

import pytest

from actors.card.supersession import fold_preferences
from actors.chat import retrieval
from parley.language.caches import clear_caches
from parley.language.words import folded
from parley.ports import ChatMessage
from tests.unit.actors.cards import at, said
from tests.unit.actors.village import Village

NAMES = {"ana": "Ana Sousa", "ben": "Ben Okafor"}
CHAT = "".join(
    f"30/04/2026, 10:0{minute} - {name}: Stop number {minute} it is.\n"
    for minute, name in enumerate([*NAMES.values()] * 3)
)


class Listener:
    prompt = ""

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        self.prompt = messages[0].content
        yield "I don't know."


@pytest.fixture
def village() -> Village:
    return Village(NAMES, cast(Any, Listener()))


async def shown(village: Village, question: str = "Which is stop 3?", asker: str = "ana") -> list[dict[str, Any]]:
    await village.ask("ana", question, str(len(question)), asker)
    lines = cast(Listener, village.ports.model).prompt.splitlines()
    return [line for line in (json.loads(each) for each in lines if each[:1] == "{") if "record" not in line["by"]]


async def test_a_small_memory_is_shown_whole_in_order_and_a_guest_none_of_it(
    village: Village, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(retrieval, "MEMORIES", 1)
    await village.upload("ana", "chat.txt", CHAT, shared=False)
    await village.upload("ana", "notes.txt", "Between us, the shed leaks.", shared=False)
    *chat, note = await shown(village)
    assert [each["text"] for each in chat] == [f"Stop number {number} it is." for number in range(6)]
    assert (note["since"], note["private"]) == (None, True)
    assert await shown(village, asker="ben") == []
    village.ports = replace(village.ports, evidence_tokens=170)
    assert len(await shown(village, "And which is stop 3?")) == 3


async def test_what_several_shared_is_shown_once_and_under_a_name(village: Village) -> None:
    await village.upload("ben", "note.txt", "The gate sticks.")
    for uid in NAMES:
        await village.upload(uid, "plan.txt", "The bus leaves from the square.")
    told = sorted((each["by"], each["text"]) for each in await shown(village))
    assert told == [("Ben Okafor", "The gate sticks."), ("The project", "The bus leaves from the square.")]


async def test_what_was_only_asked_is_neither_evidence_nor_voice(village: Village) -> None:
    await village.talk("ana", "Describe me to a stranger.", "whats my locker number")
    assert await shown(village) == []
    assert (await (await village.twin("ana")).voice()).sentences == 0


async def test_a_later_entry_of_a_diary_ends_an_earlier_one() -> None:
    village = Village(NAMES)
    diary = "3 May 2024\nMy gym is FitBase.\n\n9 June 2025\nI changed gyms, I train at Iron Hall now.\n"
    await village.upload("ana", "diary.txt", diary, shared=False)
    [answer] = await village.talk("ana", "Which gym do I go to?")
    assert "Iron Hall" in answer and "FitBase" not in answer


@pytest.mark.parametrize("request_", ["Keep my allergy private.", "Please don't tell anyone about my allergies"])
async def test_what_was_said_on_another_day_is_kept_private_on_request(village: Village, request_: str) -> None:
    await village.upload("ana", "me.txt", "I am allergic to peanuts. I love jazz.")
    await village.ask("ana", request_, "not his to ask", "ben")
    assert "peanuts" in str(await shown(village, "Any limits?", "ben"))
    [answer] = await village.talk("ana", request_)
    assert answer.startswith('I\'ll keep this private: "peanuts".')
    told = str(await shown(village, "Any limits now?", "ben"))
    assert "jazz" in told and "peanuts" not in told


@pytest.mark.parametrize(("kind", "polarity", "holds"), [("dislike", -1, True), ("like", 1, False)])
def test_a_refusal_outlasts_a_dislike_but_not_a_liking(kind: str, polarity: int, holds: bool) -> None:
    both = said("dealbreaker", "pork", -1), said(kind, "pork", polarity)
    dated = {str(day): each.preference.model_copy(update={"valid_from": at(day)}) for day, each in enumerate(both, 1)}
    assert (fold_preferences(dated)[0].superseded_at is None) is holds


def test_no_function_remembers_a_text_once_memos_are_cleared() -> None:
    folded("My locker is 42.")
    clear_caches()
    assert folded.cache_info().currsize == 0


async def test_a_request_for_silence_that_repeats_the_words_hides_the_earlier_ones_too(village: Village) -> None:
    await village.upload("ana", "me.txt", "I'm allergic to nuts")
    assert "nuts" in str(await shown(village, "Any limits?", "ben"))
    await village.talk("ana", "Don't tell anyone that I'm allergic to nuts")
    assert "nuts" not in str(await shown(village, "Any limits now?", "ben"))


async def test_a_model_reads_a_file_as_it_was_written(village: Village) -> None:
    text = "I'm so tired today. The roof was mended after last year's storm."
    await village.upload("ana", "diary.md", f"Date: 2026-03-02\n\n{text}", shared=False)
    await village.talk("ana", "Keep it short for me.")
    assert any(text in each["text"] for each in await shown(village, "When was the roof mended?"))


async def test_with_a_model_no_wish_of_a_file_is_taken_for_a_mood(village: Village) -> None:
    chat = CHAT + "30/04/2026, 10:09 - Ana Sousa: I really want a pizza, I'm starving.\n"
    kept: list[bool] = []
    for each in (village, Village(NAMES)):
        await each.upload("ana", "chat.txt", chat)
        card = await (await each.twin("ana")).current_card()
        kept.append(any("pizza" in known.preference.object for known in card.current))
    assert kept == [True, False]


@pytest.mark.parametrize(
    ("said", "kept"), [("I only want padel now.", True), ("I really want a pizza right now.", False)]
)
async def test_a_bare_now_makes_no_mood_of_a_wish_in_a_file(said: str, kept: bool) -> None:
    village = Village(NAMES)
    await village.upload("ana", "chat.txt", f"{CHAT}30/04/2026, 10:09 - Ana Sousa: {said}\n")
    card = await (await village.twin("ana")).current_card()
    assert any(known.preference.quote == said for known in card.current) is kept


async def test_what_another_shared_without_a_date_is_not_shown_as_written_today(village: Village) -> None:
    await village.upload("ben", "note.txt", "The gate sticks.")
    await village.upload("ben", "chat.txt", CHAT)
    since = {each["text"]: each["since"] for each in await shown(village)}
    assert (since["The gate sticks."], since["Stop number 1 it is."]) == (None, "2026-04-30")
