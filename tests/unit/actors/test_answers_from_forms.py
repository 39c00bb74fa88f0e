"""A filled-in form or a calendar answers questions: each line by itself, however few words it has."""

import pytest

from parley.records import Evidence
from tests.unit.actors.cards import card
from tests.unit.actors.test_passages import ask
from tests.unit.actors.village import Village

FORM = Evidence(
    id="form",
    source="document",
    whose="own",
    quote="Do you own a tent? Yes\n"
    "Do you hold a boating licence? Yes, inland waters, valid until June 2031\n"
    "Can you cook for twenty? Yes\n"
    "Who should we call in an emergency? Wilhelmina",
)


@pytest.mark.parametrize(
    ("question", "answer"),
    [
        ("Until when is my boating licence valid?", "June 2031"),
        ("Who should be called in an emergency?", "Wilhelmina"),
        ("Do I own a tent?", "tent? Yes"),
        ("Did I say that I could cook for twenty?", "twenty? Yes"),
    ],
)
async def test_the_answer_is_told_with_its_question(question: str, answer: str) -> None:
    assert answer in (await ask(question, card(), FORM)).answer


async def test_no_yes_is_told_without_its_question() -> None:
    village = Village({"nora": "Nora"})
    form = "Are you allergic to nuts?\nYes\nAre you allergic to fish?\nNo\nDo you drive?\nNo"
    await village.upload("nora", "form.txt", form, shared=False)
    [answer] = await village.talk("nora", "What am I allergic to?")
    assert answer.count("Yes") == answer.count("nuts? Yes")


async def test_an_appointments_notes_are_found_by_its_day() -> None:
    quotes = (
        "Night duty: 2026-05-06 21:00 UTC to 2026-05-07 06:00 UTC",
        "Night duty (2026-05-06): Standing in for Wilhelmina",
    )
    entries = (FORM.model_copy(update={"id": quote, "quote": quote}) for quote in quotes)
    assert "Wilhelmina" in (await ask("Who am I standing in for on 6 May?", card(), *entries)).answer
