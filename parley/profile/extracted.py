"""The base of the compact JSON in which an LLM writes profile values. Each family has its own claims.

Written tokens are the slow and expensive ones. So each kind has only the fields that it needs, rare fields are in
`more`, and a quote is only a few words. The docstrings of these models are part of the prompt.
"""

from datetime import date
from decimal import Decimal

from pydantic import AliasChoices, Field

from parley.profile.base import Audience, Importance
from parley.records import Value
from parley.schedule import SUPPORTED_YEARS

# An unknown field is ignored, which must not happen to this one under another name.
_PRIVACY_MARKS = AliasChoices("private", "is_private", "privacy", "confidential", "secret", "sensitive")


class More(Value):
    """Rare fields."""

    n: int | None = Field(default=None, description="The number of its text, if another text also has the quote")
    replaces: tuple[int, ...] = Field(default=(), description="Known entries it ends, corrects or stands in for")
    replaced_by: int | None = Field(default=None, description="A newer known entry that has ended this")
    written: str | None = Field(default=None, description="The date of its diary entry, if not that of the text")
    since: str | None = Field(default=None, description="Its first day, or local day and time, if stated")
    until: str | None = Field(default=None, description="Its last day, or local day and time, if stated")
    over: str | None = Field(default=None, description="What a like is preferred to")
    rank: int | None = Field(default=None, description="Its place in the author's own ranking, from 1")
    because: str | None = Field(default=None, description="The reason for a taste or an opinion, copied exactly")
    only_if: str | None = Field(default=None, description='Its condition, in English, to follow "if"')
    importance: Importance | None = Field(default=None, description="How much it matters to them, if they say so")
    soft: bool = Field(default=False, description="A price, diet or intolerance that is not strict")
    occasion: str | None = Field(default=None, description='The only kind of occasion that it is for, to follow "for"')
    project: int | None = Field(default=None, description="The number of the only project in which it holds")
    everywhere: bool = Field(default=False, description="A limit in a post also holds outside that project")


class ExtractedClaim(Value):
    """The fields that every kind has."""

    quote: str
    audience: Audience | None = None
    wording: str | None = None
    private: bool = Field(default=False, validation_alias=_PRIVACY_MARKS)
    more: More = Field(default_factory=More)


def parse_day(text: str) -> date:
    """Parse an ISO 8601 date. Raises ValueError, also for a year outside 1900 to 2199."""
    day = date.fromisoformat(text.strip())
    if day.year not in SUPPORTED_YEARS:
        raise ValueError("the year is out of range")
    return day


def parse_amount(amount: float) -> Decimal:
    """Convert a JSON number to the decimal that was written."""
    return Decimal(str(amount).removesuffix(".0"))
