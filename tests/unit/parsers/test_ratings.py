"""Ratings as graded preferences."""

import pytest

from tests.unit.parsers.sources import GOODREADS, maps_places, ods, own_words, parse

LETTERBOXD = "Date,Name,Year,Letterboxd URI,Rating\n2026-01-02,Dune,1984,u,0.5\n2026-01-02,Dune,2021,u,4.5\n"
YELP = "<tr><th>Business Name</th><th>Rating</th></tr><tr><td>Lumen</td><td>4.0</td></tr>"
EXPORTS = {
    "goodreads.csv": (GOODREADS, {"The Salt Orchard": 1, "Winter Ledger": -1}),
    "letterboxd.csv": (LETTERBOXD, {"Dune (1984)": -1, "Dune (2021)": 0.75}),
    "deleted/diary.csv": (LETTERBOXD, {}),
    "imdb.csv": ("Const,Your Rating,Title,IMDb Rating\ntt1,4,Tides,9.1\n", {"Tides": -0.33}),
    "netflix.csv": ("Profile Name,Title Name,Thumbs Value\nAna,Tides,2\nBen,Golf,3\n", {"Tides": 0.6}),
    "trakt.json": ([{"rated_at": "2026-01-02", "rating": 10, "movie": {"title": "Tides"}}], {"Tides": 1}),
    "Reviews.json": (maps_places({"Lumen": 5, "Gull": 2}), {"Lumen": 1, "Gull": -0.5}),
    "Saved Places.json": (maps_places({"I love golf": None}), {}),
    "user_review.html": (f"<html><table>{YELP}</table></html>", {"Lumen": 0.5}),
    "anime.xml": (
        "<myanimelist><a><series_title>Tides</series_title><my_score>1</my_score><my_status/></a></myanimelist>",
        {"Tides": -1},
    ),
    "mine.ods": (ods(Food=[["Restaurant", "My rating"], ["Lumen", "4/10"]]), {"Lumen": -0.33}),
    "ratings.csv": ("Title;Stars\nTides;4,5\nGolf;\n", {"Tides": 0.75}),
    "library.csv": ("Title,Author,Rating,Shelf\nTides,Mette Sand,4,read\n", {"Tides": 0.5}),
    "albums.csv": ("Album,My Score\nTides,10\nMud,1\n", {"Tides": 1, "Mud": -1}),
    "halves.csv": ("Title,My rating\nTides,\u2605\u2605\u2605\u00bd\n", {"Tides": 0.25}),
    "scale.csv": ("Title,My rating\nTides,4 out of 10\n", {"Tides": -0.33}),
    "hotels.csv": ("Hotel,Stars\nLumen,5\n", {}),
    "average-ratings.csv": ("Title,Rating\nTides,4.3\n", {}),
    "shop-reviews.csv": ("Product,Rating,Customer\nClub,5,Ben\n", {}),
}


@pytest.mark.parametrize("name", EXPORTS)
def test_only_the_users_own_ratings_become_preferences(name: str) -> None:
    content, expected = EXPORTS[name]
    document = parse(name, content)
    assert {fact.value.subject: fact.value.score for fact in document.stated} == expected
    assert not own_words(document)


def test_ratings_are_dated_and_quoted_and_unrated_rows_stay_searchable() -> None:
    document = parse("a.csv", GOODREADS)
    fact = document.stated[0]
    assert document.text.encode()[fact.start : fact.end] == b"I rated the book The Salt Orchard 5 out of 5."
    assert str(fact.since) == "2026-05-02"
    assert "Paper Lanterns" in document.text


def test_ratings_of_unknown_origin_are_reported() -> None:
    assert "My rating" in " ".join(parse("places.csv", "Restaurant,Rating\nLumen,5\n").left_out)
    assert not parse("places.csv", "Restaurant,Seats\nLumen,5\n").left_out
