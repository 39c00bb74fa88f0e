"""Code's wording of a statement, for when no LLM has written one. It uses the typed value, never the quote."""

from copy import replace
from datetime import timedelta
from typing import cast
from zoneinfo import ZoneInfo

from parley.description import capitalise, format_day, join_phrases
from parley.profile.access import ACCESS_LABELS, AccessNeed
from parley.profile.base import BaseValue
from parley.profile.conditions import Conditional, Offer, TextLimit
from parley.profile.entries import Statement
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.tastes import STRONG_SCORE, Leaning, Opinion, Preference
from parley.profile.time import Availability
from parley.profile.work import Capacity, Skill

_IMPORTANCE = {"high": " That matters a lot to me.", "low": " That matters little to me."}
_TIMES = {
    "unavailable": "I am not free",
    "only": "I am only free",
    "available": "I am free",
    "preferred": "I prefer",
    "avoided": "I would rather avoid",
}
_LEVELS = {"none": "I have no experience of", "beginner": "I am new to", "expert": "I am an expert in"}


def word_statement(statement: Statement, timezone: str) -> str:
    """Return a statement in the first person and without its reason, with times in an IANA zone."""
    value = statement.value
    zone = ZoneInfo(timezone)
    may_quote = statement.wording == statement.free_text or (statement.origin == "form" and not statement.private)
    if isinstance(value, TextLimit | Conditional) and not may_quote:
        text = _word_without_free_text(value)
    else:
        text = _word_value(value, timezone).rstrip(".")

    if statement.scope.occasion and statement.scope.occasion not in text:
        text += f" for {statement.scope.occasion}"
    if statement.begins_later:
        text += f" from {format_day(statement.valid_from.astimezone(zone))}"
    if statement.valid_until:
        text += f" until {format_day((statement.valid_until - timedelta(seconds=1)).astimezone(zone))}"

    if not isinstance(value, Leaning):
        return f"{text}."
    if value.condition:
        text += f", if {value.condition}"
    return f"{text}.{_IMPORTANCE[value.importance] if value.importance else ''}"


def fill_wording[S: Statement](statement: S, timezone: str) -> S:
    """Return a statement with code's wording in an IANA zone, if it has none but its free text.

    Code's wording is never stored, so it follows the value and the person's time zone.
    """
    if statement.wording and statement.wording != statement.free_text:
        return statement
    return cast("S", replace(statement, wording=word_statement(statement, timezone)))


def is_worded_plainly(statement: Statement) -> bool:
    """Return whether it is a taste, opinion or skill in code's wording, so that its value says no more than that.

    The free text of any other value may hold what the wording leaves out.
    """
    return isinstance(statement.value, Leaning | Skill) and statement.wording == word_statement(statement, "UTC")


def _word_without_free_text(limit: TextLimit | Conditional) -> str:
    """Word a limit in the first person, without its free text.

    Free text may hold the cause, as in "No ladders until the knee has healed".
    """
    if isinstance(limit, Conditional):
        return f"I can do {limit.subject} only under a condition"
    if limit.excludes:
        return f"I have to rule out {join_phrases(limit.excludes)}"
    return "I have a hard limit" if limit.topic == "other" else f"I have a hard limit on {limit.topic}"


def _word_value(value: BaseValue, timezone: str) -> str:
    """Word a value in the first person, such as "I need a quiet place". Other types get their description."""
    description = value.describe(timezone)
    continued = description[0].lower() + description[1:]

    match value:
        case Preference():
            text = _word_taste(value)
        case Opinion():
            text = _word_opinion(value)
        case Skill():
            text = f"{_LEVELS.get(value.level, 'I am good at')} {value.name}"
        case Allergy():
            text = f"I {'would rather avoid' if value.soft else 'cannot have any'} {value.allergen}"
        case Diet():
            text = f"My diet is {continued}" if value.name else f"{description} for me"
        case AccessNeed():
            text = f"I need {ACCESS_LABELS[value.need]}"
        case PriceLimit(soft=False):
            text = f"I can pay at most {value.describe_amount()}"
        case Availability():
            text = f"{_TIMES[value.state]} {value.describe_times(timezone)}"
        case _:
            text = f"I {continued}" if isinstance(value, PriceLimit | Capacity | Offer) else description
    return text


def _word_taste(taste: Preference) -> str:
    """Word a like or dislike in the first person, such as "I love Thai food"."""
    if taste.is_tolerance or taste.score == 0:
        return f"I do not mind {taste.subject}"
    if taste.over and taste.score > 0:
        return f"I prefer {taste.subject} to {taste.over}"
    mild, strong = ("like", "love") if taste.score > 0 else ("do not like", "strongly dislike")
    return f"I {strong if abs(taste.score) >= STRONG_SCORE else mild} {taste.subject}"


def _word_opinion(opinion: Opinion) -> str:
    """Word an opinion: as the claim itself if the person agrees, or else as their disagreement or indecision."""
    claim = opinion.statement.rstrip(".")
    if opinion.agreement > 0:
        return capitalise(claim)
    return f"I {'disagree with' if opinion.agreement else 'am undecided about'} “{claim}”"
