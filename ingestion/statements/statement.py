"""What every reader is given and gives back: when a text was said, and its statements.

The slot. A later statement supersedes an earlier one of the same slot. A slot is the object lower-cased and stemmed,
without articles and degrees; likes, dislikes, dealbreakers and interests share it, so that "I love fish" and "I don't
eat fish any more" are about one thing. What answers another question has a prefix: `allergy:`, `diet:` (all
animal-food diets are one slot), `budget`, `skill:`, `relation:`, `availability:`, `fact:`. Liking peanuts does not
cure a peanut allergy; only "I'm not allergic to peanuts any more" does, which is a weak like in the allergy's slot.
A diet that is over is such a like without a sign: nobody is fond of what they gave up.
Polarity +1 of a dealbreaker is a requirement ("vegetarian", "parking"), -1 something refused ("peanuts").
"""

import logging
from datetime import date, timedelta
from typing import Self

from pydantic import AwareDatetime, ValidationError

from ingestion.statements.grammar.noted import Noted
from parley.preferences import DatedBy, Preference
from parley.records import Span, Value

log = logging.getLogger(__name__)


class Said(Value):
    """When a text was said: `at` is the message's own time, a date from its header, or the upload (`by` tells which).

    `turn`: a chat message of the person, where a greeting by name addresses the twin and not the person.
    `before`: what was said right before, by whomever, where the text is an answer: it helps to understand "thai pls".
    `context`: more of that for a model: what others wrote since the person last did, under their names.
    `hearsay`: somebody else wrote it, so only what it tells of the person counts.
    """

    at: AwareDatetime
    by: DatedBy
    timezone: str = "UTC"
    turn: bool = False
    before: str = ""
    context: str = ""
    uploaded: date | None = None
    hearsay: bool = False

    @property
    def today(self) -> date:
        """Nothing in the text was written later."""
        return self.uploaded or self.at.date()

    @property
    def latest_entry(self) -> date:
        """The last day that an entry without a year can mean: a diary goes on after the date at its head."""
        head = self.at.date()
        return head + min(max((self.uploaded or head) - head, timedelta()), timedelta(days=183))


class Statement(Preference):
    """A preference with its place in the text that was read: `quote` is exactly the utf-8 bytes [start, end)."""

    start: int
    end: int

    @classmethod
    def of(cls, noted: Noted, **fields: object) -> Self | None:
        """What was noted, with its quote, date and privacy; `fields` outweigh the note's own.

        None, and a line in the log, where it fits no preference: an amount of 400 digits, an endless name.
        """
        known = {name: getattr(noted, name) for name in cls.model_fields if hasattr(noted, name)}
        try:
            return cls.model_validate(known | fields)
        except ValidationError as error:
            wrong = sorted({str(each["loc"][0]) for each in error.errors(include_input=False) if each["loc"]})
            log.warning("a wish is left out: it fits no preference", extra={"kind": noted.kind.value, "fields": wrong})
            return None

    def stored(self, source_file: str | None = None, span: Span | None = None, *, hushed: bool = False) -> Preference:
        """As the journal keeps it. `hushed`: its author asked for silence about it beside the text it stands in."""
        told = self.model_dump(exclude={"start", "end"}) | {"source_file": source_file, "span": span}
        return Preference.model_validate(told | ({"private": True, "confided": True} if hushed else {}))


class Own(Value):
    """A block of a text that is its owner's own words: chars [start, end), with a list's number or box; since when."""

    start: int
    end: int
    valid_from: AwareDatetime
    dated_by: DatedBy
