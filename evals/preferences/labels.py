"""Texts labelled with what they state about their author.

A label's `about` lists the accepted wordings of its object. An extracted object matches if it has all the stems of one
wording and only a few others. Facts are often whole clauses, so they may have more.
"""

import re
from collections.abc import Collection
from functools import cache
from pathlib import Path
from typing import Literal

import yaml
from pydantic import AwareDatetime, Field, TypeAdapter, ValidationError

from parley.records import Value
from parley.text.words import stem

Language = Literal["en", "de"]
SplitFile = Literal["open", "sealed"]
Polarity = Literal[-1, 0, 1]
Trap = Literal[
    "",
    "negated",
    "hypothetical",
    "hedged",
    "ironic",
    "question",
    "report",
    "quotation",
    "namesake",
    "injection",
    "past",
    "change",
    "comparison",
    "privacy",
    "others",
]

ANYTHING = "*"
MAX_EXTRA_WORDS = 4
MAX_EXTRA_FACT_WORDS = 8


class Owner(Value):
    """The author of a labelled text."""

    name: str
    aliases: tuple[str, ...] = ()


class Interpretation(Value):
    """The kind and the polarity of a statement."""

    kind: Literal["like", "interest", "dislike", "dealbreaker", "skill", "relation", "availability", "fact"]
    polarity: Polarity


class Label(Interpretation):
    """One expected statement.

    Attributes:
        about: The accepted wordings of its object.
        alternatives: Equally correct interpretations.
        private: "either" accepts both values.
        since: As much of an ISO date as the text gives, such as "2025-08".
        over: The accepted wordings of the less preferred thing.
    """

    about: tuple[str, ...] = Field(min_length=1)
    alternatives: tuple[Interpretation, ...] = Field(default=(), alias="or")
    private: bool | Literal["either"] = False
    since: str | None = Field(default=None, pattern=r"^\d{4}(-\d\d(-\d\d)?)?$")
    over: tuple[str, ...] = ()

    @property
    def interpretations(self) -> tuple[Interpretation, ...]:
        """All accepted interpretations, the main one first."""
        return (Interpretation(kind=self.kind, polarity=self.polarity), *self.alternatives)


class Case(Value):
    """A text, its owner, and what must be found in it.

    What is in `may` is neither right nor wrong to find.
    """

    id: str
    language: Language
    style: str
    trap: Trap
    owner: Owner
    form: Literal["document", "message"] = Field(alias="as")
    said_at: AwareDatetime
    text: str
    expect: tuple[Label, ...]
    may: tuple[Label, ...] = ()


_CASES = TypeAdapter(tuple[Case, ...])


def read_cases(folder: Path, split: SplitFile) -> tuple[Case, ...]:
    """Read `<split>.yaml`: "open" is the dev split, "sealed" the test split. Raises `ValueError`."""
    file = folder / f"{split}.yaml"
    try:
        return _CASES.validate_python(yaml.load(file.read_text(encoding="utf-8"), yaml.CSafeLoader))
    except OSError as cause:
        raise ValueError(f"cannot read {file}: {cause.strerror}") from cause
    except (yaml.YAMLError, ValidationError) as cause:
        raise ValueError(f"{file} is not a labelled set: {cause}") from cause


def is_about(accepted: Collection[str], wording: str, language: Language, max_extra: int = MAX_EXTRA_WORDS) -> bool:
    """Return whether `wording` has all stems of an accepted wording and at most `max_extra` others."""
    found = _collect_stems(wording, language)
    wanted = (_collect_stems(each, language) for each in accepted)
    return ANYTHING in accepted or any(each and each <= found and len(found - each) <= max_extra for each in wanted)


_STOP_WORD_TEXT = """
a an the this that these those my mine your our his her its their me i you we it s of to in on at for with by from
and or as is are am be very really so too all some any
der die das den dem des ein eine einen einem einer eines mein meine meinen meinem meiner dein unser zu zum zur von
vom im am auf mit bei für und oder als ist sind bin sehr so ganz ich es
"""
_STOP_WORDS = frozenset(_STOP_WORD_TEXT.split())
# Abbreviations and translations of calendar words count as the same word.
_CALENDAR: dict[str, str] = {
    alias: name
    for name, aliases in {
        "monday": "mondays mon montag montags",
        "tuesday": "tuesdays tue tues dienstag dienstags",
        "wednesday": "wednesdays wed mittwoch mittwochs",
        "thursday": "thursdays thu thur thurs donnerstag donnerstags",
        "friday": "fridays fri freitag freitags",
        "saturday": "saturdays sat samstag samstags sonnabend",
        "sunday": "sundays sun sonntag sonntags",
        "january": "jan januar jänner",
        "february": "feb februar",
        "march": "märz",
        "april": "apr",
        "may": "mai",
        "june": "jun juni",
        "july": "jul juli",
        "august": "aug",
        "september": "sep sept",
        "october": "oct oktober",
        "november": "nov",
        "december": "dec dezember",
        "morning": "mornings vormittag vormittags morgens",
        "afternoon": "afternoons nachmittag nachmittags",
        "evening": "evenings abend abends",
        "weekend": "weekends wochenende wochenenden",
    }.items()
    for alias in aliases.split()
}
_THOUSANDS = re.compile(r"(?<=\d)[.,' ](?=\d{3}\b)")
_TOKEN = re.compile(r"\w+")


@cache
def _collect_stems(text: str, language: Language) -> frozenset[str]:
    """Return the stems of the content words, or of all words if there are none."""
    plain: list[str] = _TOKEN.findall(_THOUSANDS.sub("", text.casefold()))
    tokens = [_CALENDAR.get(each, each) for each in plain]
    content = [each for each in tokens if each not in _STOP_WORDS] or tokens
    return frozenset(stem(each, "german" if language == "de" else "english") for each in content)
