"""What every reader is given and gives back: when a text was said, and its statements.

The slot. A later statement supersedes an earlier one of the same slot. A slot is the object lower-cased and stemmed,
without articles and degrees; likes, dislikes, dealbreakers and interests share it, so that "I love fish" and "I don't
eat fish any more" are about one thing. What answers another question has a prefix: `allergy:`, `diet:` (all
animal-food diets are one slot), `budget`, `skill:`, `relation:`, `availability:`, `fact:`. Liking peanuts does not
cure a peanut allergy; only "I'm not allergic to peanuts any more" does, which is a weak like in the allergy's slot.
A diet that is over is such a like without a sign: nobody is fond of what they gave up.
Polarity +1 of a dealbreaker is a requirement ("vegetarian", "parking"), -1 something refused ("peanuts").
"""

from datetime import date, timedelta

from pydantic import AwareDatetime

from parley.preferences import DatedBy, PreferenceKind, PrivateMatter
from parley.records import Value


class Said(Value):
    """When a text was said: `at` is the message's own time, a date from its header, or the upload (`by` tells which).

    `turn`: a chat message of the person, where a greeting by name addresses the twin and not the person.
    `before`: what was said right before, by whomever, where the text is an answer: it helps to understand "thai pls".
    """

    at: AwareDatetime
    by: DatedBy
    timezone: str = "UTC"
    turn: bool = False
    before: str = ""
    uploaded: date | None = None

    @property
    def latest_entry(self) -> date:
        """The last day that an entry without a year can mean: a diary goes on after the date at its head."""
        head = self.at.date()
        return head + min(max((self.uploaded or head) - head, timedelta()), timedelta(days=183))


class Statement(Value):
    """One statement. [start, end) are bytes of the text's utf-8 form, and `quote` is exactly what stands there."""

    kind: PreferenceKind
    object: str
    slot: str
    polarity: int
    strength: float
    quote: str
    start: int
    end: int
    valid_from: AwareDatetime
    dated_by: DatedBy
    valid_until: AwareDatetime | None = None
    over: str | None = None
    private: bool = False
    confided: bool = True
    private_about: PrivateMatter | None = None
    ranked: int | None = None


class Own(Value):
    """A block of a text that is its owner's own words: chars [start, end), since when, and the line before it."""

    start: int
    end: int
    before: str
    valid_from: AwareDatetime
    dated_by: DatedBy
