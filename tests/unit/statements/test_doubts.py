"""The frame around the tagger: what it lets through, what it holds back, and what it adds."""

import pytest

from ingestion.statements.reader import statements
from tests.unit.statements.scores import ANA, SAID

type Read = list[tuple[str, int, str]]


def read(text: str) -> Read:
    return [(each.kind.value, each.polarity, each.object) for each in statements(text, ANA, SAID)]


def limits(text: str) -> list[tuple[int, str]]:
    return [(polarity, thing) for kind, polarity, thing in read(text) if kind == "dealbreaker"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("I wish I liked olives.", []),
        ("I'm not sure I like oysters.", []),
        ("I'd ski every weekend if I could.", [("like", 1, "ski")]),
        ("It would have been fine if the bus had come, I hate waiting.", [("dislike", -1, "waiting")]),
    ],
)
def test_an_if_does_not_silence_a_plain_taste(text: str, expected: Read) -> None:
    assert read(text) == expected


def test_praise_is_irony_or_not_by_what_its_writer_goes_on_to_say() -> None:
    praise, liked = "I do love coach trips.", ("like", 1, "coach trips")
    assert liked not in read(f"{praise} Nothing like twelve hours without a toilet.")
    assert liked in read(f"{praise} You see a lot and I can read.")
    assert liked in read(f"{praise}\n\n> Nothing like twelve hours without a toilet.")


def test_those_from_whom_something_is_kept_are_not_refused() -> None:
    assert read("do not tell Ines or Marta, ever.") == []
    assert read("Don't tell Greta, but I can't stand opera.") == [("dislike", -1, "opera")]


@pytest.mark.parametrize(
    ("text", "trades"),
    [
        ("I've been a plumber for nine years.", ["plumber"]),
        ("I've been a widower for nine years.", []),
        ("Profession: landscape architect, part time", ["landscape architect"]),
        ("I've been a member for nine years.", []),
        ("I own a scooter.", []),
    ],
)
def test_a_trade_is_a_skill(text: str, trades: list[str]) -> None:
    assert [thing for kind, _, thing in read(text) if kind == "skill"] == trades


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("I have a vegan brother.", []),
        ("Ich habe einen Sohn mit Zöliakie.", []),
        ("Ich lebe seit Jahren mit Zöliakie.", [(1, "Zöliakie (coeliac)")]),
        ("Ich bin eine Frau mit Zöliakie.", [(1, "Zöliakie (coeliac)")]),
        ("No egg allergy here.", []),
        ("I'm seriously allergic", []),
        ("I can't do maths to save my life.", []),
        ("I can't do stairs.", [(-1, "stairs")]),
        ("I'm allergic to eggs and love figs.", [(-1, "eggs")]),
        ("I don't eat lamb and the waiter gave me a look.", [(-1, "lamb")]),
        ("Is there sesame in the bread? I'm allergic.", [(-1, "sesame")]),
        ("No allergies apart from latex.", [(-1, "latex")]),
        ("It has to be without gluten.", [(-1, "gluten")]),
        ("It must be nothing but vegan food.", [(1, "vegan")]),
        ("mehr als 30 euro zahl ich dafür nich", [(-1, "more than 30 euro")]),
    ],
)
def test_a_limit_is_the_owners_and_names_the_thing(text: str, expected: list[tuple[int, str]]) -> None:
    assert limits(text) == expected


def test_hours_are_of_the_day_that_was_named_before_them() -> None:
    times = [thing for _, _, thing in read("Orchestra is Friday evenings this year, 7:15 to 10, and I can't miss it.")]
    assert times
    assert all("friday" in each for each in times)


def test_hours_that_are_never_free_stay_so_on_every_day() -> None:
    assert ("availability", -1, "before 9") in read("I can't do Monday, and never before 9.")
    assert ("availability", -1, "after 6pm") in read("I told Tom on Friday that I can't work after 6pm.")


def test_a_day_that_is_refused_beside_an_end_stays_refused() -> None:
    assert ("availability", -1, "mondays") in read("I quit the Monday choir and can't do Mondays because of work.")


def test_a_number_of_people_is_no_thing() -> None:
    assert read("It has to be the four of us.") == []


def test_a_listed_thing_may_have_a_clause_of_its_own() -> None:
    assert ("like", 1, "film where nobody is shot") in read("Favourites: rowing, a film where nobody is shot")


def test_a_post_is_no_part_of_the_subject_above_it() -> None:
    post = (
        "Re: What do you all cook on Sundays\nhonestly i love a slow lamb stew, could eat it all winter and never tire"
    )
    assert any("stew" in thing for _, _, thing in read(post))
