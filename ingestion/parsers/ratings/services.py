"""Where each service's export keeps the user's own rating, and on which scale.

Field names are lower case with spaces for underscores. Nested JSON keys are joined by dots.
"""

import re
from collections.abc import Mapping, Sequence
from pathlib import PurePosixPath
from typing import NamedTuple

from parley.attributes import Category

type Fields = Mapping[str, str]


class RatingLayout(NamedTuple):
    """The fields of one export.

    Attributes:
        marker: A field that identifies the service.
        subject: The field with the name of what was rated.
        rating: The field with the rating. Zero or empty means none.
        best: The highest possible rating.
        noun: What the service's users rate.
        category: The category of the resulting preferences.
        scores: The score of each rating, if the scale is not linear.
    """

    marker: str
    subject: str
    rating: str
    best: int
    noun: str
    category: Category | None = None
    scores: Mapping[float, float] | None = None


_SERVICES = {
    "Goodreads": RatingLayout("exclusive shelf", "title", "my rating", 5, "book"),
    "StoryGraph": RatingLayout("read status", "title", "star rating", 5, "book"),
    "LibraryThing": RatingLayout("primary author", "title", "rating", 5, "book"),
    "BookWyrm": RatingLayout("author text", "title", "rating", 5, "book"),
    "Calibre": RatingLayout("author sort", "title", "rating", 5, "book"),
    "Letterboxd": RatingLayout("letterboxd uri", "name", "rating", 5, "film"),
    "IMDb": RatingLayout("const", "title", "your rating", 10, "film"),
    "IMDb until 2017": RatingLayout("const", "title", "you rated", 10, "film"),
    "TMDB": RatingLayout("tmdb id", "name", "your rating", 10, "film"),
    "MovieLens": RatingLayout("average rating", "title", "rating", 5, "film"),
    "Netflix": RatingLayout("profile name", "title name", "thumbs value", 3, "film", None, {1: -0.6, 2: 0.6, 3: 1}),
    "Netflix until 2017": RatingLayout("profile name", "title name", "star value", 5, "film"),
    "Trakt films": RatingLayout("rated at", "movie.title", "rating", 10, "film"),
    "Trakt episodes": RatingLayout("rated at", "episode.title", "rating", 10, "episode"),
    "Trakt series": RatingLayout("rated at", "show.title", "rating", 10, "series"),
    "MyAnimeList": RatingLayout("my status", "series title", "my score", 10, "series"),
    "Rate Your Music": RatingLayout("rym album", "title", "rating", 10, "album"),
    "Discogs": RatingLayout("release id", "title", "rating", 5, "album"),
    "BoardGameGeek": RatingLayout("objectid", "objectname", "rating", 10, "game"),
    "Untappd": RatingLayout("brewery name", "beer name", "rating score", 5, "beer", "drink"),
    "Vivino": RatingLayout("winery", "wine name", "your rating", 5, "wine", "drink"),
    "Google Maps": RatingLayout("location.name", "location.name", "five star rating published", 5, "place"),
    "Google Maps until 2023": RatingLayout("published", "location.business name", "star rating", 5, "place"),
    "Google Play": RatingLayout("review.starrating", "review.document.title", "review.starrating", 5, "app"),
}
RATER_FIELDS = (
    "profile name",
    "reviewer",
    "reviewer name",
    "rated by",
    "user",
    "username",
    "user name",
    "person",
    "who",
)
DATE_FIELDS = (
    *("date rated", "rated at", "date read", "last date read", "date", "published", "created at", "event utc ts"),
    *("review.creationtime", "date added"),
)
_SUBJECT_FIELD = re.compile(
    r"title|(?:business|place|product|restaurant|hotel|book|film|movie|game|album|show|recipe|wine|beer|item)"
    r" ?(?:name|title)?"
)
_RATING_FIELD = re.compile(r"(?P<own>(?:my|your|personal) ?)?(?:(?:star ?)?rating|stars|(?(own)score|(?!)))")
_SCALE = re.compile(r"(?:/|out of) ?(\d{1,3})\b")
_PERSONAL_FIELD = re.compile(r"(?:my|your) .*|shelf|date (?:read|watched|rated|visited)|rated at")
_OTHER_PEOPLE_FIELD = re.compile(r"(?:user|customer|reviewer|guest|member|author).*|name|votes|reviews|review ?count")


def find_layouts(name: str, records: Sequence[Fields]) -> list[RatingLayout]:
    """Return the layouts that fit a file's records, or none if they are not a person's ratings."""
    path = PurePosixPath(name.lower())
    if path.parent.name == "deleted":  # Letterboxd also exports what the user has deleted.
        return []
    fields = list(dict.fromkeys(field for record in records for field in record))
    known = [each for each in _SERVICES.values() if {each.marker, each.subject, each.rating}.issubset(fields)]
    return known or _infer_layouts(path.stem, fields, records)


def parse_rating(text: str) -> float:
    """Read "4", "4.5", "4,5", "4/5" or a row of stars. Anything else is 0, which means no rating."""
    number = re.match(r"\d{1,3}(?:[.,]\d+)?\b", text)
    return float(number[0].replace(",", ".")) if number else _count_stars(text)


def has_ratings(records: Sequence[Fields]) -> bool:
    """Return whether a column holds ratings, whoever gave them."""
    return any(
        _RATING_FIELD.fullmatch(field) and parse_rating(cell) for each in records for field, cell in each.items()
    )


def _count_stars(text: str) -> float:
    return text.count("\u2605") + text.count("\u2b50") + text.count("\u00bd") / 2


def _infer_layouts(stem: str, fields: Sequence[str], records: Sequence[Fields]) -> list[RatingLayout]:
    """Read an unknown service's export.

    A column called only "Rating" may be an average or somebody else's. It counts if the file is named for ratings or
    reviews or has a personal column such as "Date read", has whole or half stars, and names no other people.
    """
    subject = next(filter(_SUBJECT_FIELD.fullmatch, fields), "name")
    column = max(filter(None, map(_RATING_FIELD.fullmatch, fields)), key=lambda each: bool(each["own"]), default=None)
    if column is None or subject not in fields:
        return []
    cells = [record.get(column[0], "") for record in records]
    ratings = list(map(parse_rating, cells))
    others = set(filter(_OTHER_PEOPLE_FIELD.fullmatch, fields)) - {subject, *RATER_FIELDS}
    if is_log := any(map(_PERSONAL_FIELD.fullmatch, fields)):
        others -= {"author", "authors"}  # Of the book, not of the review.
    is_personal = (
        (is_log or "rating" in stem or "review" in stem) and not others and not any(each % 0.5 for each in ratings)
    )
    if not (is_personal or (column["own"] and "name" not in others)):
        return []
    highest = max(ratings + [int(scale) for cell in cells for scale in _SCALE.findall(cell)])
    return [RatingLayout(subject, subject, column[0], best, "item") for best in (5, 10, 100) if highest <= best][:1]
