"""Read `preference` and `correction` events, including those written before profile values were typed.

The journal is never rewritten: legacy events are converted whenever they are read. A legacy dealbreaker always
becomes a hard constraint, a `TextConstraint` if no other type fits. The tables here describe a closed format.
"""

import re
from collections import defaultdict
from collections.abc import Mapping
from datetime import date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, BaseModel, ValidationError

from parley.profile.entries import Correction, Statement
from parley.profile.values import (
    AccessNeed,
    Allergy,
    Availability,
    Capacity,
    Category,
    ConstraintTopic,
    Diet,
    DietName,
    PersonalFact,
    Preference,
    PriceLimit,
    ProfileValue,
    Relationship,
    Skill,
    TextConstraint,
)
from parley.schedule import Recurrence
from parley.text.foods import find_foods, translate_food
from parley.text.prices import parse_prices
from parley.text.temporal.weekdays import take_weekdays
from parley.text.times import parse_times
from parley.text.words import split_words, stem

_MAX_PHRASE = 300
_FIRM_STRENGTH = 0.65
_EXPERT_STRENGTH = 0.85
_NEED_SLOTS = ("allergy:", "diet:", "mobility:")
_QUIT_SLOTS = ("given up:", "freed:")
_DIET_BY_SLOT: dict[str, DietName] = {
    "diet:halal": "halal",
    "diet:kosher": "kosher",
    "diet:gluten": "gluten_free",
    "diet:dairy": "dairy_free",
    "diet:alcohol": "alcohol_free",
}
_DIET_BY_PREFIX: dict[str, DietName] = {"vegan": "vegan", "plant": "vegan", "pes": "pescatarian", "veg": "vegetarian"}
_BUDGET_PURPOSES: dict[Category, str] = {
    "lodging": "hotel room hostel accommodation unterkunft ubernachtung",
    "travel": "holiday vacation trip travel flight getaway retreat urlaub reise",
    "food": "dinner lunch breakfast brunch meal restaurant food takeaway essen mittagessen abendessen",
    "item": "gift present buy purchase geschenk kaufen",
    "other": "rent apartment gym groceries clothes phone laptop miete wohnung",
    "activity": "ticket concert outing activity event workshop course class party wedding kurs ausflug feier",
}
_ABSENCE_WORDS = "i i'm can't cannot do make have go to at on every my the because of"
_HABIT_WORDS = "every each month monthly always never jeden immer nie"
_BARE_DAY = re.compile(r"\b([12]?[1-9]|[123]0|31)(?:(?:st|nd|rd|th)\b|\.(?!\d))")
_CHANGE_WORDS = "anymore longer again stopped quit gave ended cured outgrown outgrew until mehr wieder vorbei"


class _LegacyPreference(BaseModel):
    """An untyped preference. `object` is free text, and the prefix of `slot` is its subtype."""

    kind: str
    object: str
    slot: str
    polarity: int
    strength: float
    quote: str
    valid_from: AwareDatetime
    written_at: AwareDatetime | None = None
    valid_until: AwareDatetime | None = None
    over: str | None = None
    ranked: int | None = None

    @property
    def ends_need(self) -> bool:
        """The end of an allergy, a diet or an access need was stored as a like in the need's slot."""
        if self.kind != "like" or not self.slot.startswith(_NEED_SLOTS):
            return False
        return self.valid_until != self.valid_from or _reports_change(self.quote)


def read_statement(payload: Mapping[str, Any], timezone: str = "UTC") -> Statement:
    """Read the payload of a `preference` event in either format.

    Args:
        payload: The payload. Keys that are not part of a statement, such as `project`, are ignored.
        timezone: The person's IANA time zone, in which the dates of a legacy event are placed.
    """
    if "value" in payload:
        return Statement.model_validate(payload, extra="ignore")
    old = _LegacyPreference.model_validate(payload)
    stated_at = min(old.valid_from, old.written_at or old.valid_from)
    value = _convert_value(old, ZoneInfo(timezone))
    converted = {
        "value": value,
        "origin": "migration",
        "stated_at": stated_at,
        "valid_until": stated_at if old.ends_need else old.valid_until or _find_expiry(old, value),
        "confided": payload.get("private", False) and payload.get("confided", True),
        "legacy_slot": old.slot,
    }
    return Statement.model_validate({**payload, **converted}, extra="ignore")


def read_correction(payload: Mapping[str, Any], timezone: str = "UTC") -> Correction:
    """Read the payload of a `correction` event of a twin's stream in either format."""
    status = {"status": "confirmed"} if payload["change"] == "confirm" else {}
    statements = {key: read_statement(each | status, timezone) for key, each in payload.get("preferences", {}).items()}
    return Correction.model_validate({**payload, "preferences": statements})


def link_legacy_endings(statements: Mapping[str, Statement]) -> dict[str, Statement]:
    """Fill in `supersedes` where one migrated statement ended another whose typed key is different."""
    migrated = [(key, each.legacy_slot, each) for key, each in statements.items() if each.legacy_slot]
    linked = dict(statements)
    by_slot: dict[str, dict[str, Statement]] = defaultdict(dict)
    for entry_id, slot, later in sorted(migrated, key=lambda item: (item[2].stated_at, item[0])):
        ended = [earlier for earlier in by_slot[slot].values() if _replaces_in_slot(later, earlier)]
        if slot.startswith(_QUIT_SLOTS):
            ended += [earlier for group in by_slot.values() for earlier in group.values() if _was_quit(later, earlier)]
        if freed := _list_freed_times(later):
            ended += [earlier for group in by_slot.values() for earlier in group.values() if _is_within(earlier, freed)]
        if keys := sorted({earlier.value.key for earlier in ended if earlier.stated_at < later.stated_at}):
            linked[entry_id] = later.model_copy(update={"supersedes": tuple(keys)})
        by_slot[slot][later.value.key] = later
    return linked


def _replaces_in_slot(later: Statement, earlier: Statement) -> bool:
    if not earlier.value.is_hard or (later.legacy_slot or "").startswith("availability:"):
        return True
    match later.value:
        case Preference(score=score):  # "I eat fish again" ended "I don't eat fish".
            return score > 0 and _reports_change(later.quote)
        case Diet(name=name) if later.legacy_slot == "diet:animal":
            return later.is_ending and name == "vegetarian" and _mentions(later.quote, "meat fleisch not longer nicht")
        case TextConstraint() if isinstance(earlier.value, Diet):
            return False
        case _:
            return later.is_ending


def _was_quit(ending: Statement, earlier: Statement) -> bool:
    """Whether a slot such as "freed:the thursday choir" names this pastime, or the only reason for this absence."""
    slot = ending.legacy_slot or ""
    activity = _stem_words(slot.partition(":")[2]) - {"the", "my", "on"}
    match earlier.value:
        case Preference(subject=subject, score=score):
            return score > 0 and activity == _stem_words(subject)
        case Availability(state="unavailable", intervals=dates):
            times, quoted = _stem_words(earlier.legacy_slot or ""), _stem_words(earlier.quote)
            reason = quoted - times - _stem_words(_ABSENCE_WORDS)
            named = activity - times - _stem_words(_ABSENCE_WORDS)
            if activity & times:
                has_one_reason = not _mentions(earlier.quote, "and after before then und nach vor")
                return bool(named) and (named == reason or (named < reason and has_one_reason))
            is_final = slot.startswith("given up:") or _mentions(ending.quote, "ended folded")
            return is_final and not dates and named == reason != set()
        case _:
            return False


def _list_freed_times(statement: Statement) -> tuple[Recurrence, ...]:
    """List the repeating times of "Thursdays are fine again". Without "again", it ended only its own slot."""
    if not isinstance(value := statement.value, Availability):
        return ()
    is_free_again = value.state == "available" and "days" in statement.quote and _mentions(statement.quote, "again")
    return value.recurrences if statement.is_ending or is_free_again else ()


def _is_within(statement: Statement, freed: tuple[Recurrence, ...]) -> bool:
    """Whether it is a repeating absence, and all of it is on whole days that were freed."""
    if not isinstance(value := statement.value, Availability) or value.state != "unavailable" or value.intervals:
        return False
    return all(Recurrence(rrule=each.rrule) in freed for each in value.recurrences)


def _find_expiry(old: _LegacyPreference, value: ProfileValue) -> datetime | None:
    """A single date that cannot be placed is over within a year."""
    is_unplaced = isinstance(value, TextConstraint) and value.topic == "time"
    return old.valid_from + timedelta(days=366) if is_unplaced and _is_one_off(old) else None


def _is_one_off(old: _LegacyPreference) -> bool:
    names_date = _BARE_DAY.search(old.object) is not None or _mentions(old.object, "next this easter ostern")
    goes_on = old.object.startswith(("from ", "ab ")) or take_weekdays(f" {old.object} ")[0]  # "2nd Tuesday"
    return names_date and not goes_on and not _mentions(old.quote, _HABIT_WORDS)


def _add_months(text: str, today: date) -> str:
    """Give each day of "28th to the 3rd" the next month that has it."""
    day = today

    def add_month(match: re.Match[str]) -> str:
        nonlocal day
        while day.day != int(match[1]):
            day += timedelta(days=1)
        return f"{day.day} {day:%B %Y}"

    return _BARE_DAY.sub(add_month, text)


def _convert_value(old: _LegacyPreference, zone: ZoneInfo) -> ProfileValue:
    try:
        if old.kind == "dealbreaker" or old.ends_need:
            return _convert_dealbreaker(old, zone)
        return _convert_other(old, zone)
    except ValidationError:
        return _keep_as_text(old, "other") if old.kind == "dealbreaker" else PersonalFact(text=_shorten(old.quote))


def _convert_dealbreaker(old: _LegacyPreference, zone: ZoneInfo) -> ProfileValue:
    match old.slot.partition(":"):
        case "allergy", ":", _:
            return _convert_allergy(old)
        case "diet", ":", _:
            return _convert_diet(old)
        case "mobility", ":", _:
            return AccessNeed(need="step_free")
        case "budget", _, subtype:
            return (None if subtype == "floor" else _convert_budget(old)) or _keep_as_text(old, "money")
        case _ if times := _convert_times(old, zone):
            return times
        case _ if old.polarity > 0:
            return TextConstraint(text=_shorten(f"Needs {old.object}"))
        case _ if find_foods(old.object) or _mentions(old.quote, "eat drink esse trinke"):
            return Diet(excludes=_split_names(old.object))
        case _:
            return TextConstraint(text=_shorten(f"No {old.object}"), excludes=(old.object,))


def _convert_allergy(old: _LegacyPreference) -> ProfileValue:
    allergens = _split_names(old.object)
    if len(allergens) == 1:
        return Allergy(allergen=allergens[0])
    return TextConstraint(text=_shorten(f"Allergic to {old.object}"), topic="food", excludes=allergens)


def _convert_diet(old: _LegacyPreference) -> ProfileValue:
    name = _DIET_BY_SLOT.get(old.slot)
    if old.slot == "diet:animal":
        named = split_words(old.object)[::-1]  # A translation, if there is one, comes last.
        name = next((diet for word in named for start, diet in _DIET_BY_PREFIX.items() if word.startswith(start)), None)
    return Diet(name=name) if name else TextConstraint(text=_shorten(f"Diet: {old.object}"), topic="food")


def _convert_budget(old: _LegacyPreference) -> PriceLimit | None:
    """Return None if the amount or its purpose is unclear: a limit for one thing must not replace another's."""
    prices, text = parse_prices(old.object), f"{old.object} {old.quote}"
    purposes: list[Category] = [category for category, names in _BUDGET_PURPOSES.items() if _mentions(text, names)]
    if not prices or len(purposes) > 1 or (not purposes and "(for " in old.object):
        return None
    price, category = prices[0], next(iter(purposes), None)
    return PriceLimit(amount=price.amount, currency=price.currency, per=price.per or "person", category=category)


def _convert_other(old: _LegacyPreference, zone: ZoneInfo) -> ProfileValue:
    match old.kind:
        case "skill" if old.polarity < 0:
            return Skill(name=old.object, level="none")
        case "skill":
            return Skill(name=old.object, level="expert" if old.strength >= _EXPERT_STRENGTH else "competent")
        case "relation":
            return Relationship(relation="knows", name=old.object)
        case "fact" if old.slot == "workload" and (hours := re.search(r"\d+(?:\.\d+)?", old.object)):
            return Capacity(amount=float(hours[0]), per="week" if _mentions(old.quote, "week woche") else "total")
        case "fact":
            return PersonalFact(text=old.object)
        case _ if times := _convert_times(old, zone):
            return times
        case "availability" if _classify_times(old) in ("unavailable", "only"):
            return _keep_as_text(old, "time")
        case _:
            return Preference(subject=old.object, score=old.polarity * old.strength, rank=old.ranked, over=old.over)


def _convert_times(old: _LegacyPreference, zone: ZoneInfo) -> Availability | None:
    """Return None unless the text is a time and nothing else."""
    today = old.valid_from.astimezone(zone).date()
    times = parse_times(old.object, today, zone)
    is_bare_day = _BARE_DAY.match(times.rest.removeprefix("the "))
    if is_bare_day and _is_one_off(old) and not parse_times(old.quote, today, zone).intervals:
        times = parse_times(_add_months(old.object, today), today, zone)
    unread = set(split_words(times.rest)) - {"only", "on", "in", "at", "the", "and", "or", "work", "working"}
    if unread or not (times.intervals or times.recurrences):
        return None
    fields = {"state": _classify_times(old), "intervals": times.intervals, "recurrences": times.recurrences}
    return Availability.model_validate(fields)


def _classify_times(old: _LegacyPreference) -> str:
    is_firm = old.kind == "dealbreaker" or (old.kind == "availability" and old.strength >= _FIRM_STRENGTH)
    if not is_firm:
        return "preferred" if old.polarity > 0 else "avoided"
    if old.polarity <= 0:
        return "unavailable"
    return "only" if old.kind == "dealbreaker" or _mentions(old.object, "only nur") else "available"


def _keep_as_text(old: _LegacyPreference, topic: ConstraintTopic) -> TextConstraint:
    """Use the object, not the quote: the quote may also give a reason that others must not hear."""
    return TextConstraint(text=_shorten(old.object if old.polarity > 0 else f"Not {old.object}"), topic=topic)


def _split_names(text: str) -> tuple[str, ...]:
    """Split "eggs and mariscos (shellfish)" into distinct English names."""
    names = (name.strip() for name in re.split(r"[,;/&()]| (?:and|or|und|oder) ", text))
    return tuple(dict.fromkeys(translate_food(name) for name in names if name))


def _reports_change(quote: str) -> bool:
    has_marker = _mentions(quote, _CHANGE_WORDS) or "any more" in quote.casefold()
    return has_marker and not _mentions(quote, "still never haven't hasn't didn't noch nie")


def _mentions(text: str, names: str) -> bool:
    """Whether the text has one of the space-separated `names`, in the singular or plural."""
    return any(word in (name, f"{name}s") for word in split_words(text) for name in names.split())


def _stem_words(text: str) -> set[str]:
    return {stem(word) for word in split_words(text)}


def _shorten(text: str) -> str:
    return text.strip()[:_MAX_PHRASE]
