"""What somebody affirms on a form, or notes in their calendar, vetoes in a room and is known to their twin."""

import pytest

from actors.matching.domains import Domain
from actors.matching.preference_match import Offer, impression
from parley.records import EpisodeKind
from tests.unit.actors.cards import card, said
from tests.unit.actors.village import Village

CALENDAR = (
    "BEGIN:VCALENDAR\nX-WR-CALNAME:Ana\nBEGIN:VEVENT\nUID:1\nDTSTART:20200506T180000Z\nDTEND:20200506T190000Z\n"
    "SUMMARY:Café\n{}DESCRIPTION:Tell them that I am allergic to crab.\nEND:VEVENT\nEND:VCALENDAR\n"
)


async def vetoes(name: str, text: str, dish: str) -> bool:
    village = Village({"ana": "Ana", "ben": "Ben"})
    await village.upload("ana", name, text, shared=False)
    await village.decide("What do we eat?", dish, "Apples")
    [position] = [each.payload for each in await village.journal.read("room/r1") if each.key == "position:ana"]
    return any(each["veto"] for each in position["stances"][0]["stances"])


@pytest.mark.parametrize(
    ("form", "dish", "vetoed"),
    [
        ("Are you allergic to nuts?\nYes", "Walnut cake", True),
        ("Are you allergic to nuts?\nNo", "Walnut cake", False),
        ("Benötigen Sie halal? Ja", "Roast pork", True),
        ("Do you eat fish? No", "Grilled salmon", True),
    ],
)
async def test_a_reply_vetoes_as_its_statement(form: str, dish: str, vetoed: bool) -> None:
    assert await vetoes("form.txt", form, dish) is vetoed


@pytest.mark.parametrize("question", ["Do I have any allergies?", "What am I allergic to?"])
async def test_the_twin_tells_the_allergy_that_was_affirmed(question: str) -> None:
    village = Village({"ana": "Ana"})
    await village.upload("ana", "form.txt", "Are you allergic to nuts? Y\nAre you allergic to fish? N", shared=False)
    [answer] = await village.talk("ana", question)
    assert "nuts" in answer
    assert "fish" not in answer


@pytest.mark.parametrize(("organiser", "vetoed"), [("", True), ("ORGANIZER;CN=Otto:mailto:otto@example.org\n", False)])
async def test_a_note_on_an_event_is_its_organisers(organiser: str, vetoed: bool) -> None:
    assert await vetoes("ana.ics", CALENDAR.format(organiser), "Crab cakes") is vetoed


async def test_a_note_in_a_shared_calendar_stays_with_its_owner() -> None:
    village = Village({"ana": "Ana", "ben": "Ben"})
    await village.upload("ana", "ana.ics", CALENDAR.format(""), shared=True)
    assert "crab" in await village.ask("ana", "Do I have any allergies?", "m1", "ana")
    assert "crab" not in await village.ask("ana", "Do you have any allergies?", "m2", "ben")


async def wishes_of(note: str, more: str = "") -> list[str]:
    village = Village({"ana": "Ana"})
    await village.upload("ana", "ana.ics", CALENDAR.format(more).replace("Tell them that I am allergic to crab.", note))
    return [
        each.payload["slot"] for each in await village.journal.read("twin/ana") if each.kind is EpisodeKind.PREFERENCE
    ]


async def test_what_others_may_have_written_in_a_note_is_not_read() -> None:
    assert await wishes_of(r"Table at 7.\nI am vegan.\nOtto wrote:\n> I am allergic to crab.") == ["diet:animal"]
    assert await wishes_of(r"From: Otto Brandt\nSubject: dinner\n\nHi Ana. I am allergic to crab.") == []
    assert await wishes_of("I am vegan.", "ATTENDEE:mailto:otto@example.org\n") == []
    assert await wishes_of(f"{'Go. ' * 94}I am allergic to peanuts, says Otto.") == []


@pytest.mark.parametrize("note", ["I can't spend more than 20 euros.", "I must not eat dairy before the scan."])
async def test_a_limit_of_one_event_does_not_outlast_it(note: str) -> None:
    assert await wishes_of(note) == []


@pytest.mark.parametrize(
    ("limit", "venue", "vetoed"),
    [
        ("shellfish", "Harbour House: shellfish feast", True),
        ("shellfish", "Harbour House: shellfish feast, or pasta", False),
        ("shellfish", "Oyster bar, no vegan option", False),
        ("coeliac", "Luigi's, no gluten-free option", True),
        ("coeliac", "Luigi's pizzeria (no gluten free options)", True),
        ("coeliac", "Luigi's, gluten-free options", False),
        ("vegan", "Grill, no vegetarian option", True),
        ("vegetarian", "Grill, no vegan option", False),
    ],
)
def test_a_venue_that_says_it_has_nothing_for_somebody_is_vetoed(limit: str, venue: str, vetoed: bool) -> None:
    [known] = card(said("dealbreaker", limit, -1 if limit == "shellfish" else 1)).preferences
    found = impression(known, Offer(venue, Domain.VENUE, "Where do we eat?"), lambda *_: 0.0)
    assert bool(found and found.veto) is vetoed
