"""Stop an LLM from dropping or changing a price or date that is plainly written in an option.

Option text is untrusted and may contain instructions. Wherever the text leaves room for interpretation, the LLM's
reading stands. A written amount may be no price at all ("Million Dollar Baby"), so it is only added as disputed.
"""

from collections import Counter
from collections.abc import Sequence
from datetime import date
from itertools import repeat

from negotiation.parsing.interface import OptionRequest, ParsedQuestion, ParseRequest
from negotiation.parsing.offline.times import find_written_date, list_meanings
from parley.attributes import Price
from parley.options import Candidate
from parley.questions import Issue
from parley.questions.base import SubjectIssue
from parley.schedule import Interval
from parley.text.numerals import digitise_counts, digitise_numbers
from parley.text.prices import parse_prices
from parley.text.temporal.zones import find_zones
from parley.text.words import split_words


def restore_written_values(parsed: ParsedQuestion, request: ParseRequest) -> ParsedQuestion:
    """Correct the candidates and subjects, and count each correction in `rejected`.

    Given values are left alone.
    """
    request = request.model_copy(update={"timezone": parsed.timezone})
    rejected = Counter(parsed.rejected)

    def restore(candidate: Candidate, given: OptionRequest) -> Candidate:
        if not given.attributes.prices:
            source = f"{request.question} {candidate.description}"
            prices = [_verify_nights(price, source) for price in candidate.attributes.prices]
            if (amounts := parse_prices(candidate.description)) and not _keeps_price(prices, amounts):
                rejected["price_differs_from_text"] += 1
                highest = sorted(amounts, key=lambda price: price.amount)[-4:]
                prices = [*prices[:4], *(price.model_copy(update={"disputed": True}) for price in highest)]
            attributes = candidate.attributes.model_copy(update={"prices": tuple(prices)})
            candidate = candidate.model_copy(update={"attributes": attributes})
        written = None if given.start or given.attributes.recurrence else find_written_date(candidate, request)
        if written and not _keeps_date(candidate, written):
            rejected["date_differs_from_text"] += 1
            attributes = candidate.attributes.model_copy(update={"recurrence": None})
            candidate = candidate.model_copy(update={**written.model_dump(), "attributes": attributes})
        elif written and _drops_zone(candidate, written, request):
            rejected["zone_differs_from_text"] += 1
            times = candidate.model_dump(include={"start", "end"})
            candidate = candidate.model_copy(
                update={key: at.replace(tzinfo=written.start.tzinfo) for key, at in times.items()}
            )
        return candidate

    issues: list[Issue] = []
    for index, issue in enumerate(parsed.issues):
        if isinstance(issue, SubjectIssue):
            issues.append(issue.model_copy(update={"subject": restore(issue.subject, OptionRequest())}))
        else:
            given = (request.issues[index].options if request.issues else ()) or repeat(OptionRequest())
            issues.append(issue.model_copy(update={"candidates": tuple(map(restore, issue.candidates, given))}))
    return parsed.model_copy(update={"issues": tuple(issues), "rejected": dict(rejected)})


def _verify_nights(price: Price, source: str) -> Price:
    """An invented number of nights could make any stay look cheap."""
    words = split_words(digitise_counts(digitise_numbers(source.lower())))
    is_valid = price.nights is None or str(price.nights) in words
    return price if is_valid else price.model_copy(update={"nights": None})


def _keeps_price(parsed: Sequence[Price], written: Sequence[Price]) -> bool:
    """Of several amounts, the LLM may choose ("was €80, now €40") or add up ("€40 plus €5"). "$" has many meanings."""
    total = sum(price.amount for price in written)
    return bool(parsed) and all(
        any(
            price.amount in (each.amount, total)
            and each.currency in (price.currency, None, "USD")
            and each.per in (price.per, None)
            for each in written
        )
        for price in parsed
    )


def _drops_zone(candidate: Candidate, written: Interval, request: ParseRequest) -> bool:
    """Whether the LLM left the written clock time in the room's zone, although the option names one other zone."""
    meanings = [zone for each in find_zones(candidate.description) for zone in list_meanings(each, request.timezone)]
    start = candidate.start
    return len(meanings) == 1 and start != written.start and start == written.start.replace(tzinfo=request.zone)


def _keeps_date(candidate: Candidate, written: Interval) -> bool:
    """Compare wall-clock times, because the LLM may know a time zone that the date parser does not."""
    if recurrence := candidate.attributes.recurrence:
        return 0 <= ((recurrence.first_day or date.min) - written.start.date()).days < 7
    if candidate.start is None or candidate.end is None:
        return False
    start, end = candidate.start.replace(tzinfo=None), candidate.end.replace(tzinfo=None)
    first, last = written.start.replace(tzinfo=None), written.end.replace(tzinfo=None)
    return start < last and first < end
