"""Find the parts of a time that reached no value, so that the planner is asked about them."""

import re
from collections.abc import Iterator, Sequence
from datetime import date

from dateutil.tz import datetime_exists

from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.offline.lists import remove, search
from negotiation.parsing.offline.series import COUNT, LENGTH, read_cadence
from negotiation.parsing.offline.times import DATE, DAYS, has_skipped_time, is_qualifier, list_meanings, read_time
from parley.options import Candidate
from parley.text.durations import parse_minutes
from parley.text.locale import date_word
from parley.text.temporal.hours import CLOCK, DAY_MINUTES
from parley.text.temporal.zones import find_zones
from parley.text.zone_names import list_abbreviations, look_up_zone

_PLACE_AFTER_CLOCK = re.compile(rf"(?i:{CLOCK}) \(?(?:in )?([A-Z]\w+(?: [A-Z]\w+)?)\)?")
_BOUND = "|".join(map(date_word, ("until", "from", "starting", "before", "after")))
_QUANTITY = (
    rf"\b(?:{COUNT}|half(?: a)?|per|every)[ -](?:(?:day|week|month|year)s?|fortnight)\b|(?:week|month)ly|\btwice\b"
)


def find_unread_zones(request: ParseRequest) -> Iterator[str]:
    """Yield the names of zones that are unknown or ambiguous."""
    given = (" ".join((x.label, *x.facts)) for issue in request.issues for x in issue.options if not x.start)
    for text in (request.question, *given):
        yield from (each.text for each in find_zones(text) if len(list_meanings(each, request.timezone)) != 1)
        for place in _PLACE_AFTER_CLOCK.finditer(text):  # "9am in Tokyo" may or may not be Tokyo's time
            zones = look_up_zone(f"{place[1]} time")
            if zones and not find_zones(text) and list_abbreviations(zones[0]) != list_abbreviations(request.timezone):
                yield place[0]


def find_unread_times(options: Sequence[Candidate], context: Sequence[str], request: ParseRequest) -> Iterator[str]:
    """Yield the options of a choice of times, and the texts around it, that say more than the options' values."""
    has_several_zones = len({each.zones for each in find_zones(request.question)}) > 1
    for each in options:
        zones = len(find_zones(each.description))
        if zones > 1 or (has_several_zones and not zones) or _is_partly_read(each, request.today):
            yield each.description
    yield from (text for text in context if _says_more(text, options, request.today))


def _is_partly_read(option: Candidate, today: date) -> bool:
    pattern = read_time(LENGTH.sub(" ", option.label) if option.series else option.label, today)
    lost_date = search(DATE, option.label) and not pattern.dates  # 30 February
    minutes = parse_minutes(option.description)  # "14h30" is read as a length, which a whole day does not use
    lost_hours = (search(CLOCK, option.label) or (minutes and minutes < DAY_MINUTES)) and not _has_hours(option)
    is_midnight = search(r"(?<!to )(?<!til )(?<!-)midnight", option.label)  # at the start or the end of that day?
    is_in_clock_change = option.start and not datetime_exists(option.start)
    if pattern.rest or lost_date or lost_hours or is_midnight or is_in_clock_change:
        return True
    if has_skipped_time(option.description, today):
        return True
    if option.series:
        return not all(is_qualifier(fact, today) for fact in option.facts)
    return read_cadence(option.description).repeats or bool(
        search(_QUANTITY, read_time(option.description, today).rest)
    )


def _says_more(text: str, options: Sequence[Candidate], today: date) -> bool:
    if options and all(each.series for each in options):
        rest = read_time(LENGTH.sub(" ", text), today).rest
        return bool(search(rf"{_QUANTITY}|\b(?:{COUNT}|{_BOUND})\b(?![:-])", rest))
    rest = read_time(text if any(map(_has_hours, options)) else remove(DAYS, text), today).rest
    return read_cadence(text).repeats or bool(options and search(_QUANTITY, rest))


def _has_hours(option: Candidate) -> bool:
    if recurrence := option.attributes.recurrence:
        return bool(recurrence.start_time or recurrence.end_time)
    return any(each and (each.hour or each.minute) for each in (option.start, option.end))
