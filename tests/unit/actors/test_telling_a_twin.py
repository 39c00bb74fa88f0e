"""What a person tells their twin is taken as it was meant, and they hear what became of it."""

import pytest

from actors.card.card import CardFold
from actors.chat.conversation import VETOES_NOTHING
from actors.voting.recommendation import Advice, Recommending, Shown, option_meant, turned_down
from parley.ballots import Stance
from tests.unit.actors.cards import SAID
from tests.unit.actors.village import Village

ALLERGY, TASTE = "I'm allergic to peanuts.", "I love peanuts."


async def told(*messages: str) -> tuple[str, set[str]]:
    """The last answer, and the kinds of statements that count in a room afterwards."""
    village, fold = Village({"ana": "Ana"}), CardFold("ana", "Ana", "UTC")
    answers = await village.talk("ana", *messages)
    fold.read(await village.journal.read("twin/ana"))
    return answers[-1], {each.preference.kind.value for each in fold.open_card.current}


@pytest.mark.parametrize(
    ("what", "left"),
    [
        ("that I love", {"dealbreaker"}),
        ("that I like", {"dealbreaker"}),
        ("that I'm allergic to", {"like"}),
        ("what I said about", set()),
    ],
)
async def test_a_named_claim_is_forgotten_alone(what: str, left: set[str]) -> None:
    answer, kinds = await told(ALLERGY, TASTE, f"Forget {what} peanuts.")
    assert answer.startswith("I've forgotten") and kinds == left


async def test_a_taste_that_shares_its_sentence_with_a_dealbreaker_is_asked_about() -> None:
    answer, kinds = await told("I'm vegan and I love peanuts.", "Forget that I love peanuts.")
    assert answer.startswith("Which") and "dealbreaker" in kinds


async def test_asking_for_silence_is_not_asking_to_forget() -> None:
    said = "Keep this confidential: I can't do 12 January, I have a job interview at Google."
    assert await told(said) == ("Noted.", {"availability", "dealbreaker"})


@pytest.mark.parametrize("said", ["Mondays never work for me.", "Allergies: kiwi, soy", ALLERGY])
async def test_what_was_stored_is_noted(said: str) -> None:
    assert (await told(said))[0] == "Noted."


@pytest.mark.parametrize("said", [[f"Between us, {ALLERGY}"], [ALLERGY, "Keep it between us, please."]])
async def test_who_confides_a_dealbreaker_hears_that_it_vetoes_nothing(said: list[str]) -> None:
    answer, kinds = await told(*said)
    assert answer.endswith(VETOES_NOTHING.format(uid="ana")) and not kinds


@pytest.mark.parametrize("cue", ["anything but", "not", "except", "alles außer", "anything other than", "keine"])
def test_what_a_choice_leaves_out_is_not_chosen(cue: str) -> None:
    assert option_meant(f"{cue} tacos", ["Tacos", "Sushi"]) is None
    assert option_meant(f"sushi, {cue} tacos", ["Tacos", "Sushi"]) == "Sushi"
    asked = Recommending(id="r", context="Dinner?", options=None, project=None, asked_at=SAID)
    shown = Shown(request=asked, advice=(Advice(label="Tacos", stance=Stance(option="t", score=4, confidence=1)),))
    refusal = turned_down(shown, f"{cue} tacos", "", SAID)
    assert refusal and refusal.told == 'I turned down "Tacos" for "Dinner?".'
    assert turned_down(shown, f"ramen, {cue} tacos", "", SAID) is None


def test_nothing_but_one_option_is_that_option() -> None:
    assert option_meant("nothing but tacos", ["Tacos", "Sushi"]) == "Tacos"


@pytest.mark.parametrize(
    ("message", "noted"),
    [
        ("find me a quiet pub near the station", []),
        ("Such mir ein ruhiges Hotel", []),
        ("Find me a pub, I love jazz.", ["jazz"]),
        ("Find me a restaurant without peanuts, I'm allergic", ["peanuts"]),
        ("Give me a quiet pub any day.", ["quiet pub"]),
    ],
)
async def test_what_a_twin_is_asked_to_find_is_no_taste(message: str, noted: list[str]) -> None:
    village = Village({"ana": "Ana"})
    await village.talk("ana", message)
    assert [
        each.payload["object"] for each in await village.journal.read("twin/ana") if "slot" in each.payload
    ] == noted
