"""Estimate the cost of expanding a calendar before any library parses it.

Three lines can request a billion events, or one on 30 February that is searched for until the year 9999.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from ingestion.parsers.base import RejectedInputError

MAX_EVENTS = 100_000  # VEVENT and VTODO components, before expansion.
_MAX_DATES = 50_000  # RDATE and EXDATE of all events
_MAX_ZONES = 2_000
_MAX_STEPS = 8_000_000  # About 15 seconds.
_MAX_DEPTH = 4  # VCALENDAR, VEVENT, VALARM and one more
_MAX_RULE_LENGTH = 1_000
_LAST_YEAR = 9999

_LINE = re.compile(
    r"^(?P<name>BEGIN|END|DTSTART|DUE|RRULE|EXRULE|RDATE|EXDATE)(?:;[^:\r\n]{0,300})?:(?P<value>[^\r\n]*)",
    re.IGNORECASE | re.MULTILINE,
)
_PERIODS_PER_YEAR = {"YEARLY": 1, "MONTHLY": 12, "WEEKLY": 53, "DAILY": 366, "HOURLY": 8784}
_BASIC_PARTS = frozenset({"FREQ", "INTERVAL", "COUNT", "UNTIL", "WKST"})
_KNOWN_FILTERS = frozenset({"BYDAY", "BYMONTH", "BYMONTHDAY", "BYSETPOS", "BYHOUR", "BYMINUTE", "BYSECOND"})
_STEPS_PER_YEAR = 50  # Cost of building dateutil's masks for one year.


def unfold_lines(text: str) -> str:
    """Join iCalendar continuation lines, which start with a space or tab."""
    return re.sub(r"\r?\n[ \t]", "", text)


def estimate_expansion_steps(name: str, text: str, last_year: int) -> int:
    """Return an upper bound on the steps (microseconds each) to expand all events until `last_year`.

    Raises:
        RejectedInputError: For deep nesting, or too many events, dates or steps.
    """
    estimator = _CostEstimator(name, last_year)
    for line in _LINE.finditer(unfold_lines(text)):
        estimator.feed(line["name"].upper(), line["value"].strip())
        if estimator.events > MAX_EVENTS or estimator.dates > _MAX_DATES or estimator.zone_rules > _MAX_ZONES:
            raise RejectedInputError("too_large", f"{name!r} has too many events or dates.", "Export a shorter period.")

    if estimator.steps > _MAX_STEPS:
        raise RejectedInputError(
            "too_large",
            f"{name!r} has rules that take too long to expand.",
            "Export a shorter period, or fewer events.",
        )
    return estimator.steps


def is_expandable(line: str) -> bool:
    """Return whether the rule in a content line is safe to expand: not too long, too frequent or without a step."""
    try:
        _estimate_rule_steps("", line.partition(":")[2], "", _LAST_YEAR)
    except RejectedInputError:
        return False
    return True


@dataclass
class _CostEstimator:
    """Running totals over a calendar's lines."""

    name: str
    last_year: int
    steps: int = 0
    events: int = 0
    dates: int = 0
    zone_rules: int = 0
    stack: list[str] = field(default_factory=list[str])
    start: str = ""
    rules: list[str] = field(default_factory=list[str])

    def feed(self, kind: str, value: str) -> None:
        """Add one content line to the totals. `kind` is its name, such as "RRULE".

        Raises `RejectedInputError` for deep nesting or an implausible time zone rule.
        """
        match kind:
            case "BEGIN":
                self._begin(value.upper())
            case "END" if self.stack:
                if self.stack.pop() in ("VEVENT", "VTODO"):
                    self.steps += sum(
                        _estimate_rule_steps(self.name, rule, self.start, self.last_year) for rule in self.rules
                    )
            case "DTSTART":
                self.start = value
            case "DUE":
                self.start = self.start or value
            case "RRULE" | "EXRULE" if "VTIMEZONE" in self.stack:
                self.zone_rules += 1
                _check_zone(self.name, value)
            case "RRULE" | "EXRULE" if is_expandable(f"{kind}:{value}"):
                self.rules.append(value)
            case "RDATE" | "EXDATE":
                self.dates += value.count(",") + 1

    def _begin(self, part: str) -> None:
        """Enter a component, and reject the calendar if it is nested too deeply."""
        self.stack.append(part)
        if len(self.stack) > _MAX_DEPTH:
            raise _malformed_error(self.name, "nests its parts too deeply")
        if part in ("VEVENT", "VTODO"):
            self.events += 1
            self.start = ""
            self.rules = []


def _estimate_rule_steps(name: str, rule: str, start: str, last_year: int) -> int:
    """Estimate the steps needed to expand one recurrence rule from `start` until `last_year`.

    Raises `RejectedInputError` if the rule is too long, too frequent or has an invalid interval.
    """
    parts = _parse_rule(name, rule)
    frequency = parts.get("FREQ", "YEARLY")
    known_frequencies = (*_PERIODS_PER_YEAR, "MINUTELY", "SECONDLY")
    if "FREQ" in parts and not any(known in _normalize_rule(rule) for known in known_frequencies):
        return 0  # An unknown frequency is never expanded.

    if (
        frequency not in _PERIODS_PER_YEAR
        or len(_get_values(parts, "BYSECOND")) > 1
        or len(_get_values(parts, "BYMINUTE")) > 12
    ):
        raise RejectedInputError(
            "malformed", f"{name!r} repeats an event every minute or second.", "Remove it from the calendar."
        )  # fmt: skip

    interval = _parse_interval(name, parts)
    first_year = int(start[:4]) if start[:4].isascii() and start[:4].isdigit() else last_year
    searched_until = last_year if _matches_regularly(frequency, interval, parts) else _LAST_YEAR
    years = max(searched_until - first_year, 0) + 1
    times_per_day = max(len(_get_values(parts, "BYHOUR")), 1) * max(len(_get_values(parts, "BYMINUTE")), 1)
    return years * (_PERIODS_PER_YEAR[frequency] * times_per_day // interval + _STEPS_PER_YEAR)


def _matches_regularly(frequency: str, interval: int, parts: dict[str, str]) -> bool:
    """Return whether a rule is certain to match every few years, unlike "31 June"."""
    filters = set(parts) - _BASIC_PARTS
    if not filters:
        return True

    bounds = (("BYMONTHDAY", 28), ("BYSETPOS", 4), ("BYMONTH", 12))
    if not filters <= _KNOWN_FILTERS:
        return False
    if not all(_is_within(_get_values(parts, key), maximum) for key, maximum in bounds):
        return False
    if "BYMONTHDAY" in filters and "BYDAY" in filters:
        return False

    match frequency:
        case "DAILY":
            return interval == 1 and "BYSETPOS" not in filters
        case "WEEKLY":
            return not filters & {"BYMONTHDAY", "BYSETPOS"} and (interval == 1 or "BYMONTH" not in filters)
        case "MONTHLY":
            return interval == 1 or "BYMONTH" not in filters
        case _:
            return frequency == "YEARLY"


def _is_within(values: list[str], maximum: int) -> bool:
    """Return whether all values are integers from 1 to `maximum`, ignoring their sign."""
    return all(re.fullmatch(r"[+-]?\d{1,2}", value) and 1 <= abs(int(value)) <= maximum for value in values)


def _parse_interval(name: str, parts: dict[str, str]) -> int:
    """Return a rule's INTERVAL, which defaults to 1. Reject the file if it is not a positive integer."""
    value = parts.get("INTERVAL", "1")
    if not value.isascii() or not value.isdigit() or len(value) > 9 or int(value) < 1:
        raise _malformed_error(name, "has an invalid recurrence interval")
    return int(value)


def _parse_rule(name: str, rule: str) -> dict[str, str]:
    """Split a recurrence rule into its values by name. Reject the file if the rule is too long."""
    if len(rule) > _MAX_RULE_LENGTH:
        raise _malformed_error(name, "has a rule that is too long")
    pairs: Iterator[tuple[str, str, str]] = (part.partition("=") for part in _normalize_rule(rule).split(";") if part)
    return {key.strip(): value.strip() for key, _, value in pairs}


def _normalize_rule(rule: str) -> str:
    """Return a rule in upper case, without whitespace and backslashes."""
    return re.sub(r"[\s\\]", "", rule).upper()


def _get_values(parts: dict[str, str], key: str) -> list[str]:
    """Return the comma-separated values of one part of a rule."""
    return parts[key].split(",") if parts.get(key) else []


def _check_zone(name: str, rule: str) -> None:
    """Reject the file unless a time zone's rule repeats yearly or monthly, at an interval of at most 100."""
    parts = _parse_rule(name, rule)
    if parts.get("FREQ") not in ("YEARLY", "MONTHLY") or _parse_interval(name, parts) > 100:
        raise _malformed_error(name, "changes its time zone more often than once a month")


def _malformed_error(name: str, problem: str) -> RejectedInputError:
    return RejectedInputError("malformed", f"{name!r} {problem}.", "Export the calendar again.")
