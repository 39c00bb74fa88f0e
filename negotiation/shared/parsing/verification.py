"""Stop an LLM from dropping or changing a price or date that is plainly written in an option.

Option text is untrusted and may contain instructions. Wherever the text leaves room for interpretation, the LLM's
reading stands. A written amount may be no price at all ("Million Dollar Baby"), so it is only added as disputed.
"""

from collections.abc import Sequence
from datetime import date
from functools import partial

from negotiation.shared.parsing.interface import ParsedQuestion, ParseRequest
from offline.questions.times import find_written_date, list_meanings
from offline.text.numerals import digitise_counts, digitise_numbers
from offline.text.prices import parse_prices
from offline.text.temporal.zones import find_zones
from parley.attributes import Price
from parley.issues import Issue
from parley.issues.base import SubjectIssue
from parley.issues.request import OptionRequest
from parley.options import Candidate
from parley.schedule import Interval
from parley.text.words import split_words


def restore_written_values(parsed: ParsedQuestion, request: ParseRequest) -> ParsedQuestion:
    """Restore the plainly written prices and dates in all issues. Values that the planner gave are left alone."""
    restore = partial(restore_candidate, request.in_zone(parsed.timezone))
    issues: list[Issue] = []
    for index, issue in enumerate(parsed.issues):
        given = request.issues[index].options if request.issues else ()
        if isinstance(issue, SubjectIssue):
            issues.append(issue.replace(subject=restore(issue.subject)))
        elif given:
            issues.append(issue.with_candidates(map(restore, issue.candidates, given)))
        else:
            issues.append(issue.revise(restore))
    return parsed.replace(issues=issues)


def restore_candidate(request: ParseRequest, candidate: Candidate, given: OptionRequest | None = None) -> Candidate:
    """Return the candidate with its written price and date, except where the planner has `given` typed ones."""
    if given is None or not given.attributes.prices:
        candidate = candidate.with_attributes(prices=_restore_prices(request, candidate))
    if given is None or not (given.start or given.attributes.recurrence):
        candidate = _restore_date(request, candidate)
    return candidate


def _restore_prices(request: ParseRequest, candidate: Candidate) -> list[Price]:
    """Return the LLM's prices for a candidate. If they differ from the written amounts, add those as disputed."""
    source = f"{request.question} {request.description} {candidate.description}"
    prices = [_verify_nights(price, source) for price in candidate.attributes.prices]
    written = parse_prices(candidate.description)
    if not written or _keeps_price(prices, written):
        return prices
    highest = sorted(written, key=lambda price: price.amount)[-4:]
    return prices[:4] + [price.replace(disputed=True) for price in highest]


def _restore_date(request: ParseRequest, candidate: Candidate) -> Candidate:
    """Return the candidate with the date or zone written in its text, if the LLM dropped or changed that."""
    written = find_written_date(candidate, request)
    if written is None:
        return candidate
    if not _keeps_date(candidate, written):
        return candidate.replace(start=written.start, end=written.end).with_attributes(recurrence=None)
    if candidate.start and candidate.end and _drops_zone(candidate, written, request):
        zone = written.start.tzinfo
        return candidate.replace(start=candidate.start.replace(tzinfo=zone), end=candidate.end.replace(tzinfo=zone))
    return candidate


def _verify_nights(price: Price, source: str) -> Price:
    """Return the price without its number of nights, unless the source has that number.

    An invented number of nights could make any stay look cheap.
    """
    words = split_words(digitise_counts(digitise_numbers(source.lower())))
    is_valid = price.nights is None or str(price.nights) in words
    return price if is_valid else price.replace(nights=None)


def _keeps_price(parsed: Sequence[Price], written: Sequence[Price]) -> bool:
    """Return whether the LLM found prices, and each agrees with what is written.

    Of several amounts, the LLM may choose ("was €80, now €40") or add up ("€40 plus €5"). "$" has many meanings.
    """
    total = sum(price.amount for price in written)

    def agrees(price: Price, stated: Price) -> bool:
        """Return whether a price has the stated amount or the sum of all, in a compatible currency and unit."""
        return (
            price.amount in (stated.amount, total)
            and stated.currency in (price.currency, None, "USD")
            and stated.per in (price.per, None)
        )

    for price in parsed:
        if not any(agrees(price, stated) for stated in written):
            return False
    return bool(parsed)


def _drops_zone(candidate: Candidate, written: Interval, request: ParseRequest) -> bool:
    """Return whether the LLM left the written time in the room's zone, although the option names one other."""
    mentions = find_zones(candidate.description)
    meanings = [zone for mention in mentions for zone in list_meanings(mention, request.timezone)]
    start = candidate.start
    return len(meanings) == 1 and start != written.start and start == written.start.replace(tzinfo=request.zone)


def _keeps_date(candidate: Candidate, written: Interval) -> bool:
    """Return whether the LLM's time overlaps the written one, or its series starts within a week of it.

    Compare wall-clock times, because the LLM may know a time zone that the date parser does not.
    """
    if recurrence := candidate.attributes.recurrence:
        return 0 <= ((recurrence.first_day or date.min) - written.start.date()).days < 7
    if candidate.start is None or candidate.end is None:
        return False

    start = candidate.start.replace(tzinfo=None)
    end = candidate.end.replace(tzinfo=None)
    first = written.start.replace(tzinfo=None)
    last = written.end.replace(tzinfo=None)
    return start < last and first < end
