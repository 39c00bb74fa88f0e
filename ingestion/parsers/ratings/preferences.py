"""Turn records with ratings into searchable lines and graded preferences."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from ingestion.parsers.base import ParseOptions, StructuredFact
from ingestion.parsers.ratings.services import DATE_FIELDS, RATER_FIELDS, Fields, RatingLayout, parse_rating
from ingestion.parsers.text_builder import TextBuilder, clean_line, clean_text
from parley.profile.tastes import Preference

_SERIES = re.compile(r"(?<=\S) \([^()]*#[\d.-]+\)$")  # Goodreads: "Mort (Discworld, #4)"
_MAX_LISTED = 10


class _RatedThing(NamedTuple):
    subject: str
    rating: float
    rater: str
    layout: RatingLayout
    fields: Fields

    @property
    def score(self) -> float:
        """From -1 for one star through 0 in the middle of the scale to 1."""
        linear = max(-1, round(2 * (self.rating - 1) / (self.layout.best - 1) - 1, 2))
        return (self.layout.scores or {}).get(self.rating, linear)


def normalize_field(name: str) -> str:
    """Spell a column name or JSON key as `services` does."""
    return clean_line(name).lower().replace("_", " ")


def add_ratings(
    builder: TextBuilder, records: Sequence[Fields], layouts: Sequence[RatingLayout], options: ParseOptions
) -> list[StructuredFact]:
    """Write a line for every record, rated or not, and return a preference for each of the user's ratings.

    If the records name who rated, as on a shared Netflix account, only those with the user's name are theirs.

    Args:
        builder: The document text to append the lines to.
        records: The rows of a ratings export, each as values by field name.
        layouts: The export formats that the rows may have. Each names the fields with the rated thing and the rating.
    """
    things = [_read_rating(record, layouts) for record in records]
    rated = [thing for thing in things if thing]
    raters = {thing.rater.casefold() for thing in rated}
    names = {name.casefold() for name in options.names if name.strip()}
    own_raters = raters if raters == {""} else raters & names or {name.split()[0] for name in names}
    for line in _describe_extremes(rated) if raters == {""} else ():
        builder.add_line(f"{line}\n")
    editions = Counter(subject for subject, _ in {(thing.subject, _get_edition(thing.fields)) for thing in rated})
    facts: dict[str, StructuredFact] = {}
    for record, thing in zip(records, things, strict=True):
        if thing is None:
            builder.add_line(f"{_format_fields(record)}\n")
            continue
        layout, edition = thing.layout, _get_edition(record)
        subject = f"{thing.subject} ({edition})" if edition and editions[thing.subject] > 1 else thing.subject
        who = "I" if raters == {""} else thing.rater or "Somebody"
        start, end = builder.add(f"{who} rated the {layout.noun} {subject} {thing.rating:g} out of {layout.best}.")
        builder.add_line(f" {_format_fields(record, layout.rating)}\n")
        if thing.rater.casefold() in own_raters:
            day = _find_date(record, options.now.date())
            slot = f"{layout.noun}:{subject}:{day}"
            value = Preference(subject=subject, score=thing.score, category=layout.category)
            facts[slot] = StructuredFact(value=value, slot=slot, start=start, end=end, since=day)
    return list(facts.values())


def _read_rating(record: Fields, layouts: Sequence[RatingLayout]) -> _RatedThing | None:
    for layout in layouts:
        subject = _SERIES.sub("", clean_line(record.get(layout.subject, ""), 200))
        if subject and 0 < (rating := parse_rating(record.get(layout.rating, ""))) <= layout.best:
            return _RatedThing(subject, rating, _get_field(record, RATER_FIELDS), layout, record)
    return None


def _describe_extremes(things: Sequence[_RatedThing]) -> Iterator[str]:
    """Name the best and the worst, which a search over single ratings cannot find."""
    scores = {thing.score for thing in things}
    for word, score in (("highest", max(scores)), ("lowest", min(scores))) if len(scores) > 1 else ():
        tied = [thing for thing in things if thing.score == score]
        subjects = list(dict.fromkeys(thing.subject for thing in tied))
        more = f" and {len(subjects) - _MAX_LISTED:,} more" if len(subjects) > _MAX_LISTED else ""
        yield f"The {tied[0].layout.noun} I rated {word}: {', '.join(subjects[:_MAX_LISTED])}{more}."


def _format_fields(record: Fields, omitted: str = "") -> str:
    pairs = (f"{key.capitalize()}: {value}" for key, value in record.items() if key != omitted and value.strip('=" '))
    return " ".join(clean_text(", ".join(pairs)).split())


def _get_field(record: Fields, names: Sequence[str]) -> str:
    return clean_line(next(filter(None, map(record.get, names)), ""), 60)


def _get_edition(record: Fields) -> str:
    """Return what tells things of the same name apart."""
    return _get_field(record, ("year", "movie.year", "author", "brewery name", "winery", "location.address"))


def _find_date(record: Fields, today: date) -> date | None:
    try:
        day = date.fromisoformat(_get_field(record, DATE_FIELDS)[:10].replace("/", "-"))
    except ValueError:
        return None
    return min(day, today) if day.year >= 1900 else None
