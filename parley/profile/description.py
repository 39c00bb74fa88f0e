"""English descriptions of profile values, for people and for prompts. They are never parsed."""

from calendar import day_name
from collections.abc import Sequence
from datetime import date, time, timedelta
from zoneinfo import ZoneInfo

from parley.profile.values import (
    AccessFeature,
    AccessNeed,
    Allergy,
    Availability,
    Capacity,
    Conditional,
    Diet,
    Knowledge,
    Offer,
    Opinion,
    PersonalFact,
    Preference,
    PriceLimit,
    ProfileValue,
    Relationship,
    Skill,
    TextConstraint,
)
from parley.schedule import Interval, Recurrence

ACCESS_LABELS: dict[AccessFeature, str] = {
    "step_free": "step-free access",
    "limited_walking": "short walking distances",
    "hearing": "hearing support",
    "vision": "support for low vision",
    "quiet": "a quiet place",
    "assistance_animal": "access for an assistance animal",
}
_STATES = {
    "unavailable": "Unavailable",
    "only": "Only available",
    "available": "Available",
    "preferred": "Prefers",
    "avoided": "Would rather avoid",
}
_ROUTINES = {"sleep": " (asleep)", "work": " (working hours)", None: ""}
_LEVELS = {"none": "No skill at", "beginner": "A beginner at", "competent": "Good at", "expert": "An expert at"}
_WEEKDAYS = {name[:2].upper(): name for name in day_name}
_MONTHS = {str(month): f"{date(2000, month, 1):%B}" for month in range(1, 13)}
_PERIODS = {"DAILY": "day", "WEEKLY": "week", "MONTHLY": "month", "YEARLY": "year"}
_ORDINALS = {"1": "first", "2": "second", "3": "third", "4": "fourth", "5": "fifth", "-1": "last"}
_DAYS = _WEEKDAYS | {
    number + code: f"{ordinal} {name}" for number, ordinal in _ORDINALS.items() for code, name in _WEEKDAYS.items()
}
_STRONG_SCORE = 0.85


def describe_value(value: ProfileValue, timezone: str = "UTC") -> str:
    """Describe a value in one line without a subject, such as "Allergic to peanut".

    Args:
        value: The value to describe.
        timezone: The person's IANA time zone, in which times are shown.
    """
    match value:
        case Allergy():
            return f"Allergic to {value.allergen}"
        case Diet():
            return _describe_diet(value)
        case AccessNeed():
            return f"Needs {ACCESS_LABELS[value.need]}"
        case Availability():
            return f"{_STATES[value.state]} {describe_times(value, timezone)}{_ROUTINES[value.routine]}"
        case PriceLimit():
            return f"Pays at most {describe_price_limit(value)}"
        case Capacity():
            unit = value.unit.removesuffix("s") if value.amount == 1 else value.unit
            period = "in total" if value.per == "total" else f"per {value.per}"
            return f"Can take on at most {value.amount:g} {unit} {period}"
        case Skill():
            return f"{_LEVELS[value.level]} {value.name}"
        case Preference():
            return _describe_preference(value)
        case Opinion():
            verb = "Agrees" if value.agreement > 0 else "Disagrees" if value.agreement < 0 else "Undecided"
            return f"{verb}: {value.statement}"
        case Relationship():
            return ": ".join(filter(None, [_capitalise(value.relation), value.name]))
        case Conditional():
            return f"{_capitalise(value.subject)} only if {value.condition}"
        case TextConstraint() | PersonalFact():
            return _capitalise(value.text)
        case Knowledge():
            return f"{_capitalise(value.subject)}: {describe_knowledge(value, timezone)}"
        case Offer():
            return f"Can {value.text}" + (f" ({value.subject})" if value.subject else "")


def describe_knowledge(fact: Knowledge, timezone: str = "UTC") -> str:
    """Describe what is known without its subject, such as "has a terrace, 30 EUR per person"."""
    parts = [fact.text or {True: "available", False: "not available", None: ""}[fact.available]]
    if fact.intervals or fact.recurrences:
        parts.append(describe_times(Availability(intervals=fact.intervals, recurrences=fact.recurrences), timezone))
    if fact.price is not None:
        parts.append(describe_price_limit(PriceLimit(amount=fact.price, currency=fact.currency)))
    return ", ".join(filter(None, parts))


def describe_price_limit(limit: PriceLimit) -> str:
    """Describe the amount and what it is for, such as "120 GBP per night for lodging"."""
    amount = f"{limit.amount:.2f}".removesuffix(".00")
    purpose = limit.category and f"for {limit.category}"
    return " ".join(filter(None, [amount, limit.currency, f"per {limit.per}", purpose]))


def describe_times(availability: Availability, timezone: str) -> str:
    """Describe the times without their state, such as "every Thursday 19:00-21:00"."""
    zone = ZoneInfo(availability.timezone or timezone)
    times = [describe_interval(interval, zone) for interval in availability.intervals]
    text = "; ".join([*times, *map(describe_recurrence, availability.recurrences)])
    if availability.exceptions:
        text += f", except {_join([describe_interval(interval, zone) for interval in availability.exceptions])}"
    return text if zone.key == timezone else f"{text} ({zone.key})"


def _describe_diet(diet: Diet) -> str:
    name = diet.name and diet.name.replace("_", "-")
    exclusions = f"no {_join(diet.excludes, 'or')}" if diet.excludes else None
    return _capitalise(", ".join(filter(None, [name, exclusions])))


def _describe_preference(preference: Preference) -> str:
    rank = f" (choice {preference.rank})" if preference.rank else ""
    if preference.score == 0:
        return f"Neutral about {preference.subject}{rank}"
    if preference.over and preference.score > 0:
        return f"Prefers {preference.subject} to {preference.over}{rank}"
    mild, strong = ("Likes", "Loves") if preference.score > 0 else ("Dislikes", "Hates")
    return f"{strong if abs(preference.score) >= _STRONG_SCORE else mild} {preference.subject}{rank}"


def describe_interval(interval: Interval, zone: ZoneInfo) -> str:
    """Describe an interval in a time zone, such as "Tuesday 16 March 2027 09:00-10:00"."""
    start, end = interval.start.astimezone(zone), interval.end.astimezone(zone)
    if start.time() == end.time() == time.min:
        first, last = _describe_day(start), _describe_day(end - timedelta(days=1))
        return first if first == last else f"{first} to {last}"
    if start.date() == end.date():
        return f"{_describe_day(start)} {start:%H:%M}-{end:%H:%M}"
    return f"{_describe_day(start)} {start:%H:%M} to {_describe_day(end)} {end:%H:%M}"


def describe_recurrence(recurrence: Recurrence) -> str:
    """Describe a recurrence, such as "every Monday 10:00-11:00 from Monday 1 March 2027"."""
    parts = [
        _describe_rule(recurrence.rrule),
        _describe_hours(recurrence.start_time, recurrence.end_time),
        f"({describe_zone(recurrence.timezone)})" if recurrence.timezone else "",
        f"from {_describe_day(recurrence.first_day)}" if recurrence.first_day else "",
        f"until {_describe_day(recurrence.last_day)}" if recurrence.last_day else "",
    ]
    return " ".join(filter(None, parts))


def describe_zone(name: str) -> str:
    """Return an IANA name as it is, but "UTC+2" for "Etc/GMT-2", whose sign is inverted."""
    return name.replace("Etc/GMT-", "UTC+").replace("Etc/GMT+", "UTC-")


def _describe_rule(rrule: str) -> str:
    """Put common rules into words. Any other rule is shown as it is, so that no part of it is hidden."""
    parts = (part.partition("=") for part in rrule.upper().removeprefix("RRULE:").split(";") if part)
    fields = {name: value for name, _, value in parts}
    verbatim = f"on the days of {rrule}"
    try:
        period, step = _PERIODS[fields.pop("FREQ")], fields.pop("INTERVAL", "1")
        days = _join([_DAYS[code] for code in fields.pop("BYDAY", "").split(",") if code])
        months = _join([_MONTHS[number] for number in fields.pop("BYMONTH", "").split(",") if number])
    except KeyError:
        return verbatim
    if step != "1":
        text = f"every {step} {period}s" + (f" on {days}" if days else "")
    else:
        text = f"every {days} of the month" if days and period == "month" else f"every {days or period}"
    count = f" ({fields.pop('COUNT')} times)" if "COUNT" in fields else ""
    return verbatim if fields else text + (f" in {months}" if months else "") + count


def _describe_hours(start: time | None, end: time | None) -> str:
    if start and end:
        return f"{start:%H:%M}-{end:%H:%M}"
    return f"after {start:%H:%M}" if start else f"before {end:%H:%M}" if end else ""


def _describe_day(day: date) -> str:
    return f"{day:%A} {day.day} {day:%B %Y}"


def _join(items: Sequence[str], conjunction: str = "and") -> str:
    return f"{', '.join(items[:-1])} {conjunction} {items[-1]}" if len(items) > 1 else "".join(items)


def _capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]
