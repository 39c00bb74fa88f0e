"""When? A question whose candidates are days, hours or series of meetings."""

from datetime import date, datetime, timedelta
from typing import Literal, override
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime

from parley.issues.base import MAX_CANDIDATES, ListIssue, describe_interval
from parley.options import Candidate
from parley.schedule import span_days
from parley.text.words import ISO_DAY


class TimeIssue(ListIssue):
    """One of several times. If none is listed, twins propose every whole day on which they may be free.

    Attributes:
        not_before: The start of the window for proposed times.
        not_after: The end of that window, exclusive.
    """

    subject_kind = "time"
    takes_ideas = False
    reports_ties = False
    max_suggestions = 31  # a day that suits everybody may be nobody's favourite
    max_proposed = 14

    kind: Literal["day"] = "day"
    not_before: AwareDatetime | None = None
    not_after: AwareDatetime | None = None

    @property
    @override
    def decides_time(self) -> bool:
        """Always true: this kind of issue settles when something happens."""
        return True

    def list_days(self, asked_at: datetime, timezone: str, count: int) -> list[Candidate]:
        """Return a candidate for each of the first `count` days from `not_before` that lies wholly in the window.

        Without `not_before`, they start on the day after `asked_at`.
        """
        opening = self.not_before or asked_at + timedelta(days=1)
        first = opening.astimezone(ZoneInfo(timezone)).date()
        days = (make_day_candidate(first + timedelta(days=offset), timezone) for offset in range(count))
        return [day for day in days if self._is_in_window(day)]

    @override
    def normalise(self, proposed: Candidate, timezone: str) -> Candidate | None:
        """Return the canonical form of a proposed time, or None if it is invalid or outside the window.

        An ID such as `2026-06-13` stands for that whole day, whatever else the candidate says.
        """
        if ISO_DAY.fullmatch(proposed.id):
            try:
                proposed = make_day_candidate(date.fromisoformat(proposed.id), timezone)
            except (ValueError, OverflowError):
                return None
        return proposed if self._is_in_window(proposed) else None

    @override
    def describe(self, zone: ZoneInfo) -> str:
        """List the times on offer or, if there are none, give the window in which twins propose a day."""
        if self.candidates or not (self.not_before and self.not_after):
            return super().describe(zone)
        return f"a day that the twins propose, {describe_interval(self.not_before, self.not_after, zone)}"

    @override
    def list_answers(self) -> tuple[str, ...]:
        """Return the labels of the listed times, or else the ISO dates of the window."""
        if self.candidates or not (self.not_before and self.not_after):
            return super().list_answers()
        first = self.not_before.date()
        count = min((self.not_after.date() - first).days, MAX_CANDIDATES)
        return tuple(str(first + timedelta(days=offset)) for offset in range(count))

    @override
    def list_warnings(self, now: datetime) -> list[str]:
        """Return a warning if the window for proposed days has already ended."""
        if self.not_after and self.not_after <= now:
            return [f"the days for {self.name} are past"]
        return []

    def _is_in_window(self, candidate: Candidate) -> bool:
        """Return whether the candidate has a time that lies wholly between `not_before` and `not_after`."""
        start = candidate.start
        end = candidate.end
        if start is None or end is None:
            return False
        return (self.not_before or start) <= start < end <= (self.not_after or end)


def make_day_candidate(day: date, timezone: str) -> Candidate:
    """Build the candidate for a whole day in an IANA time zone. Its ID is the ISO date."""
    span = span_days(day, day, ZoneInfo(timezone))
    return Candidate(id=day.isoformat(), label=f"{day:%A} {day.day} {day:%B %Y}", start=span.start, end=span.end)
