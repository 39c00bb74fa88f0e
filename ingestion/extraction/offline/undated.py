"""Read a sentence whose date of writing is unknown, without counting "next week" from the upload."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta

from ingestion.extraction.offline.values import ExtractionContext, Finding
from parley.extraction import Caution
from parley.profile.time import Availability

_OTHER_DAYS = (timedelta(weeks=-5), timedelta(weeks=5))


def read_undated(
    read: Callable[[ExtractionContext], list[Finding]], context: ExtractionContext, cautions: set[Caution]
) -> list[Finding]:
    """Read a sentence, unless it has a date that depends on when it was written.

    Those are the dates that move both if it is read as older and as newer. "16 March" moves at most one way, to
    another year.

    Args:
        read: Reads the sentence as if it was written at a context's time.
        cautions: Gets `unknown_date` if it has such a date.
    """
    findings = read(context)
    if not (dates := _collect_dates(findings)):
        return findings
    for shift in _OTHER_DAYS:
        dates -= _collect_dates(read(replace(context, written_at=context.written_at + shift)))
    if dates:
        cautions.add("unknown_date")
        return []
    return findings


def _collect_dates(findings: list[Finding]) -> set[date]:
    """Only ends count, because "until 3 March" starts on the day of writing."""
    ends: list[date | None] = []
    for finding in findings:
        ends.append(finding.until)
        if isinstance(finding.value, Availability):
            ends += [each.end for each in finding.value.intervals]
            ends += [each.last_day for each in finding.value.recurrences]
    return set(filter(None, ends))
