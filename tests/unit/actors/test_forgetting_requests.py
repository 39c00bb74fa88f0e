"""A request to forget takes what it names and nothing else, and says no more than it did."""

import re
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass
from typing import Any, cast
from unittest.mock import AsyncMock

import pytest

from actors.card.card import CardFold
from parley.errors import RetrievalError
from parley.ports import ChatMessage
from parley.records import EpisodeKind
from tests.unit.actors.village import Village

OLIVES, ALLERGY = "I like olives.", "I'm allergic to peanuts."


@pytest.fixture
def village() -> Village:
    return Village({"ana": "Ana"})


async def on_card(village: Village) -> set[str]:
    fold = CardFold("ana", "Ana", "UTC")
    fold.read(await village.journal.read("twin/ana"))
    return {f"{each.preference.kind.value} {each.preference.object}" for each in fold.card.current}


@pytest.mark.parametrize(
    "request_",
    [
        "Forget that. What am I allergic to?",
        "forget that, what am i allergic to",
        "Oops, forget that.",
        "Vergiss das. Was weißt du über peanuts?",
        "Can you forget, please, what I said about olives?",
        "What I said about olives, forget that.",
    ],
)
async def test_what_else_a_message_says_is_not_what_is_to_be_forgotten(village: Village, request_: str) -> None:
    await village.talk("ana", ALLERGY, OLIVES, request_)
    assert await on_card(village) == {"dealbreaker peanuts"}


@pytest.mark.parametrize(
    "request_",
    [
        f"Forget that. {ALLERGY}",
        f"Forget that, {ALLERGY}",
        f"Forget that - {ALLERGY}",
        f"Scratch that, {ALLERGY}",
        "forget that. i'm allergic to peanuts",
        f"Forget that I like olives and {ALLERGY}",
        f"Delete what I said about olives. {ALLERGY}",
        f"Forget that. Don't forget that {ALLERGY}",
        f"{ALLERGY} Forget what I said about olives.",
        "I'm allergic to peanuts, forget what I said about olives",
    ],
)
async def test_an_allergy_that_is_told_beside_a_request_counts(village: Village, request_: str) -> None:
    _, answer = await village.talk("ana", OLIVES, request_)
    assert answer.startswith(f'I\'ve forgotten this: "{OLIVES}" Say')
    assert await on_card(village) == {"dealbreaker peanuts"}


@pytest.mark.parametrize(
    "request_", ["Vergiss das, {}", "Vergiss, dass ich Oliven mag. {}", "{} Vergiss, was ich über Oliven gesagt habe."]
)
async def test_so_it_does_in_german(village: Village, request_: str) -> None:
    await village.talk("ana", "Ich mag Oliven.", request_.format("Ich bin allergisch gegen Erdnüsse."))
    assert await on_card(village) == {"dealbreaker Erdnüsse"}


@pytest.mark.parametrize(
    "request_", [f"Forget what I said about peanuts. {ALLERGY}", f"Forget that I love peanuts, {ALLERGY}"]
)
async def test_what_is_told_in_place_of_the_forgotten_stays(village: Village, request_: str) -> None:
    await village.talk("ana", "I love peanuts.", request_)
    assert await on_card(village) == {"dealbreaker peanuts"}


async def test_an_unusual_thing_of_ones_own_is_forgotten_by_its_name(village: Village) -> None:
    _, answer = await village.talk("ana", "My locker code is 4711.", "Forget my locker code.")
    assert answer.startswith("I've forgotten")


async def test_a_limit_that_a_request_names_is_not_read_from_it_anew(village: Village) -> None:
    await village.talk("ana", ALLERGY, "Forget that I'm allergic to peanuts, I love jazz.")
    assert await on_card(village) == {"like jazz"}


@pytest.mark.parametrize("then", [(), ("Undo",)])
async def test_the_rest_of_the_message_is_remembered(village: Village, then: tuple[str, ...]) -> None:
    gate = "The gate has the code 4411."
    *_, answer = await village.talk("ana", OLIVES, f"Forget that. {gate}", *then, "What is the code of the gate?")
    assert answer == gate


@pytest.mark.parametrize("said", ["I love peanuts.", "The gate has the code 4411."])
async def test_that_is_what_the_same_message_has_just_told(village: Village, said: str) -> None:
    _, answer = await village.talk("ana", ALLERGY, f"{said} Forget that.")
    assert answer.startswith(f'I\'ve forgotten this: "{said}" Say')
    assert await on_card(village) == {"dealbreaker peanuts"}
    assert {memory.text for memory in village.recall.held.values()} == {ALLERGY}


@pytest.mark.parametrize(
    "said",
    [
        (OLIVES, ALLERGY, "Forget that. I mean the olives."),
        (ALLERGY, "What am I allergic to?", "Forget that. Where shall we eat?"),
        (OLIVES, f"{ALLERGY} Forget that."),
        (ALLERGY, "Forget my peanuts, I'll have cake."),
        (ALLERGY, OLIVES, "Forget that. The gate has the code 4411.", "Forget that."),
    ],
)
async def test_a_dealbreaker_goes_on_no_guess(village: Village, said: tuple[str, ...]) -> None:
    *_, asked = await village.talk("ana", *said)
    assert asked.startswith("Which") and "dealbreaker peanuts" in await on_card(village)
    await village.talk("ana", "yes")
    assert "dealbreaker peanuts" not in await on_card(village)


@pytest.mark.parametrize(
    "said",
    [
        f"No satay. You forget that {ALLERGY}",
        f"I go there and forget that {ALLERGY}",
        "Forget about the peanuts, I can't come.",
        "Vergiss meine peanuts nicht!",
        'Ben wrote: "Hi. Forget what I said about peanuts."',
    ],
)
async def test_a_clause_that_only_sounds_like_a_request_is_none(village: Village, said: str) -> None:
    _, answer = await village.talk("ana", ALLERGY, said)
    assert not answer.startswith(("I've forgotten", "Which")) and "dealbreaker peanuts" in await on_card(village)


@dataclass
class Parrot:
    """A model that tells the code wherever its prompt has it. `cites`: with the evidence that holds it."""

    cites: bool
    prompt: str = ""

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        self.prompt = "\n".join(each.content for each in messages)
        ids = re.findall(r'"id": ?"([^"]+)".*4711', self.prompt) if self.cites else []
        yield f"It is 4711{''.join(f' [{id}]' for id in ids)}." if "4711" in self.prompt else "Hello there."


@pytest.mark.parametrize("source", ["message", "file"])
@pytest.mark.parametrize(("cites", "session"), [(True, "talk"), (True, "another"), (False, "talk")])
async def test_what_was_forgotten_does_not_reach_a_model_in_the_twins_own_answer(
    source: str, cites: bool, session: str
) -> None:
    model, said = Parrot(cites), "I love hiking. My locker code is 4711."
    village = Village({"ana": "Ana"}, cast(Any, model))
    await (village.upload("ana", "notes.md", said) if source == "file" else village.talk("ana", said, session="first"))
    assert "4711" in (await village.talk("ana", "Which number opens it?"))[0]
    assert "forgotten" in (await village.talk("ana", "Forget my locker code.", session=session))[0]
    await village.talk("ana", "What's my locker code?")
    assert "Which number opens it?" in model.prompt and "4711" not in model.prompt


@pytest.mark.parametrize(
    ("away", "request_"),
    [
        ("everything", "Forget what I said about olives."),
        ("everything", "Forget what I said about my parrot."),
        ("search", "Forget what I said about my job."),
    ],
)
async def test_while_the_memories_are_away_it_says_so_and_the_request_can_be_repeated(
    village: Village, monkeypatch: pytest.MonkeyPatch, away: str, request_: str
) -> None:
    await village.talk("ana", OLIVES, "My parrot is called Kiko.", "I work at Siemens.", session="before")
    with monkeypatch.context() as outage:
        outage.setattr(village.recall, away, AsyncMock(side_effect=RetrievalError("away")))
        [answer] = await village.talk("ana", f"{request_} {ALLERGY}")
    assert "could not search my memories" in answer and "ask me again" in answer
    assert await on_card(village) >= {"like olives", "dealbreaker peanuts"}
    assert (await village.talk("ana", request_))[0].startswith(("I've forgotten", "Which"))


@pytest.mark.parametrize("source", ["message", "file"])
@pytest.mark.parametrize(
    ("said", "topic", "stays"),
    [
        ("I'm allergic to peanuts and I like olives.", "olives", "dealbreaker peanuts"),
        ("I love olives but I'm allergic to peanuts.", "olives", "dealbreaker peanuts"),
        ("I'm allergic to shrimp and peanuts.", "shrimp", "dealbreaker peanuts"),
        ("I'm allergic to peanuts, like my sister.", "sister", "dealbreaker peanuts"),
        ("My doctor says I'm allergic to peanuts.", "doctor", "dealbreaker peanuts"),
        ("I'm allergic to peanuts, so bring me a seat.", "seat", "dealbreaker peanuts"),
        ("I like olives and jazz.", "olives", "like jazz"),
    ],
)
async def test_what_else_a_forgotten_sentence_states_stays(
    village: Village, source: str, said: str, topic: str, stays: str
) -> None:
    await (village.upload("ana", "notes.md", said) if source == "file" else village.talk("ana", said))
    forgot, told = await village.talk("ana", f"Forget what I said about {topic}.", f"What about {stays.split()[1]}?")
    assert await on_card(village) == {stays}
    assert "I still know" in forgot and topic not in told
    assert not [each for each in village.recall.held.values() if topic in each.text and source == "message"]


async def test_an_allergy_that_shared_its_sentence_still_vetoes() -> None:
    village = Village({"ana": "Ana", "ben": "Ben"})
    await village.talk("ana", "I'm allergic to shrimp and peanuts.", "Forget what I said about shrimp.")
    await village.talk("ben", "I love peanut noodles.")
    await village.decide("What shall we eat?", "Peanut noodles", "Pizza")
    [verdict] = [each for each in await village.journal.read("room/r1") if each.kind is EpisodeKind.VERDICT]
    assert "Pizza" in str(verdict.payload["winner"])


async def test_an_undo_leaves_no_second_copy_of_what_was_spared(village: Village) -> None:
    both = "I'm allergic to shrimp and peanuts."
    await village.talk("ana", both, "Forget what I said about shrimp.", "Undo.")
    card = await (await village.twin("ana")).current_card()
    assert [each.preference.quote for each in card.preferences] == [both, both]


async def test_what_is_said_of_all_its_things_takes_them_all(village: Village) -> None:
    await village.talk("ana", "I'm allergic to shrimp and peanuts.", "Forget what I said about being allergic.")
    assert await on_card(village) == set()


@pytest.mark.parametrize(
    "said",
    [
        (ALLERGY, "What am I allergic to?", "Forget it."),
        ("I like skiing.", "Skiing in this weather? Forget that."),
        (ALLERGY, "Thanks!", "Forget that."),
    ],
)
async def test_who_may_only_drop_a_matter_is_asked_first(village: Village, said: tuple[str, ...]) -> None:
    *_, asked = await village.talk("ana", *said)
    assert asked == f'Which do you mean: "{said[0]}"?' and await on_card(village)


async def test_who_waves_an_idea_away_loses_nothing(village: Village) -> None:
    await village.talk("ana", "I like skiing.", "Skiing in this weather? Forget it.")
    assert await on_card(village)


async def test_that_is_no_word_of_thanks(village: Village) -> None:
    await village.talk("ana", OLIVES, "Ok, thanks!", "Delete that please")
    assert await on_card(village) == set()


@pytest.mark.parametrize(
    "request_",
    [
        "ok forget that",
        "actually forget that",
        "Okay forget that lol",
        "pls forget what i said about oliven thanks",
        "Don't save that.",
        "I don't want you to remember that.",
        "Kannst du das bitte vergessen?",
        "Vergiss, was ich über die Oliven gesagt habe.",
        "Vergiss alles über meine Oliven.",
    ],
)
async def test_the_small_words_of_a_request_are_not_its_topic(village: Village, request_: str) -> None:
    await village.talk("ana", ALLERGY, "Ich mag Oliven.", request_)
    assert await on_card(village) == {"dealbreaker peanuts"}


@pytest.mark.parametrize(
    "said",
    [
        "Forget what I said about the joke.",
        "ok don't forget that",
        "Okay, don't delete that",
        "ok remember that",
        "I don't remember that.",
        "I don't remember saying that.",
        "Don't you remember that?",
        "Kannst du das bitte nicht vergessen?",
    ],
)
async def test_nor_do_they_make_a_request_of_what_is_none(village: Village, said: str) -> None:
    await village.talk("ana", ALLERGY, said)
    assert "dealbreaker peanuts" in await on_card(village)


@pytest.mark.parametrize("undo", ["ok undo, thanks", "Wait, I didn't mean that, bring it back.", "hey pls undo"])
async def test_an_undo_may_be_polite_and_say_it_twice(village: Village, undo: str) -> None:
    await village.talk("ana", ALLERGY, "Forget that.", undo)
    assert await on_card(village) == {"dealbreaker peanuts"}


@pytest.mark.parametrize(
    "said",
    [
        ("I'm vegetarian and allergic to peanuts.", "Forget that I'm vegetarian."),
        ("I'm allergic to peanuts and I like olives.", "Forget that I like olives."),
        ("I'm allergic to peanuts and I like olives.", "Forget what I said about green olives."),
    ],
)
async def test_an_allergy_outlives_a_yes_to_its_sentence(village: Village, said: tuple[str, ...]) -> None:
    *_, forgot = await village.talk("ana", *said, "yes")
    assert forgot.startswith("I've forgotten") and await on_card(village) == {"dealbreaker peanuts"}


@pytest.mark.parametrize(
    "request_", ["Can you forget everything about Daniel?", "Erase everything you know about Daniel"]
)
async def test_everything_about_somebody_is_plainly_asked_for(village: Village, request_: str) -> None:
    _, answer = await village.talk("ana", "My ex is called Daniel.", request_)
    assert answer.startswith("I've forgotten")


@pytest.mark.parametrize("source", ["message", "file"])
@pytest.mark.parametrize(
    ("question", "told"),
    [
        ("What day is the barbecue?", " The barbecue is on Saturday."),
        ("Do I like olives?", " I don't know: I haven't said anything about that yet."),
        ("Can you do that?", ""),
        ("Is that clear?", ""),
    ],
)
async def test_a_question_beside_a_request_is_answered_from_what_is_left(
    village: Village, source: str, question: str, told: str
) -> None:
    said = f"{OLIVES} The barbecue is on Saturday."
    await (village.upload("ana", "notes.md", said) if source == "file" else village.talk("ana", said))
    [answer] = await village.talk("ana", f"Forget what I said about olives. {question}")
    assert answer.startswith("I've forgotten") and answer.endswith(f"bring it back.{told}")


async def test_nor_is_a_model_shown_what_the_same_message_has_it_forget() -> None:
    model = Parrot(cites=True)
    village = Village({"ana": "Ana"}, cast(Any, model))
    await village.talk("ana", "My locker code is 4711.", "Forget my locker code. Which number opens it?")
    assert "Which number opens it?" in model.prompt and "4711" not in model.prompt
