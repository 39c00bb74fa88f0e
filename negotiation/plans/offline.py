"""Read a plan that is written as a list. Prose is left unread, and people are asked about it."""

from collections.abc import Iterator

from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.issues import make_candidate
from negotiation.parsing.offline.lists import ListItem, split, split_sentences
from negotiation.parsing.offline.times import is_time, place_items, read_time
from negotiation.plans.interface import PlanReading
from parley.attributes import OptionAttributes
from parley.options import Candidate
from parley.questions.plan import Plan
from parley.text.durations import parse_minutes, remove_durations
from parley.text.prices import parse_prices, remove_prices
from parley.text.stop_words import STOP_WORDS
from parley.text.words import split_words

MAX_ITEM_WORDS = 12


def read_offline(request: ParseRequest, previous: Plan | None, dates: str = "") -> PlanReading:
    """Read bullet points, or one sentence of comma-separated items.

    Args:
        request: Its `question` is the plan's text.
        previous: A text that starts with "same" keeps its items, and replaces its dates and total.
        dates: The plan's typed dates in words, in which a weekday is looked up.
    """
    pieces, unread = _split_plan(request.question)
    context = dates or ", ".join(each for each in pieces if is_time(each, request.today))
    if previous and split_words(request.question)[:1] == ["same"]:
        return _amend(previous, request)
    if sum(read_time(each, request.today).has_days for each in pieces) == 1:
        pieces = [part for each in pieces for part in _split_off_time(each, request)]
    items = [_make_item(each, context, request) for each in pieces]
    times = [each for each in items if each.attributes.categories == ("time",)]
    totals = [each for each in items if each.attributes.prices and _is_only_a_price(each.label)]
    when, total = (found[0] if len(found) == 1 else None for found in (times, totals))
    rest = tuple(each for each in items if each not in (when, total))
    return PlanReading(items=rest, dates=when, total=total, unread=tuple(unread))


def _split_plan(text: str) -> tuple[list[str], list[str]]:
    """Return the listed items and the prose."""
    sentences = split_sentences(text)
    pieces, prose = list[str](), list[str]()
    for sentence in sentences:
        is_bulleted = sentence.startswith("•")
        if len(sentences) > 1 and not is_bulleted:
            prose.append(sentence)
            continue
        for part in split("•" if is_bulleted else "[,;]", sentence.rstrip(".?")):
            (pieces if len(part.split()) <= MAX_ITEM_WORDS else prose).append(part)
    return pieces, prose


def _amend(previous: Plan, request: ParseRequest) -> PlanReading:
    """Only a new date and price are understood, so the text also stays unread."""
    text, total, dates = request.question, previous.stated_total, previous.dates
    if len(prices := parse_prices(text)) == 1:
        price = prices[0].replace(per=prices[0].per or (total and total.attributes.prices[0].per))
        total = make_candidate(price.description, (), None, OptionAttributes(prices=(price,)))
    words = remove_prices(text).split()[:MAX_ITEM_WORDS]
    phrases = (" ".join(words[start:end]) for start in range(len(words)) for end in range(len(words), start, -1))
    if phrase := next((each for each in phrases if is_time(each, request.today)), None):
        dates = _make_item(_trim(phrase), "", request)
    return PlanReading(
        items=previous.contents, dates=dates, total=total, period=previous.period, unread=(*previous.unread, text)
    )


def _split_off_time(text: str, request: ParseRequest) -> Iterator[str]:
    """Split "Nice in August" in two. One word is not enough: "Hotel August"."""
    words = text.split()
    endings = (" ".join(words[start:]) for start in range(len(words) - 1))
    ending = next((each for each in endings if is_time(each, request.today) and not parse_prices(each)), "")
    is_complete = read_time(ending, request.today).has_days and _keeps_time(text, ending, request)
    return filter(None, (text.removesuffix(ending).strip(" ,:"), ending) if is_complete else (text,))


def _keeps_time(text: str, ending: str, request: ParseRequest) -> bool:
    """The other words may imply hours: "dinner on Friday"."""
    before, after = (place_items([ListItem(each)], "", request) for each in (text, ending))
    return before in (after, [None])


def _trim(phrase: str) -> str:
    words = phrase.strip(" .,").split()
    while words[1:] and words[-1] in STOP_WORDS:
        words.pop()
    return " ".join(words)


def _make_item(text: str, context: str, request: ParseRequest) -> Candidate:
    """A day that cannot be placed is marked as a time, so that twins do not assume that they are free."""
    (when,) = place_items([ListItem(text)], context, request)
    prices, categories = tuple(parse_prices(text)[:8]), ()
    if is_time(text, request.today) and not prices:
        categories = ("time",)
    elif when is None and read_time(text, request.today).has_days:
        categories = ("time", "other")
    return _add_work(make_candidate(text, (), when, OptionAttributes(categories=categories, prices=prices)), request)


def _add_work(item: Candidate, request: ParseRequest) -> Candidate:
    """Read the forms "Backend (Ana)" and "Backend (Ana, 20 h)". Anything else in brackets stays mere text."""
    label, _, brackets = item.label.rpartition(" (")
    name, _, effort = brackets.removesuffix(")").partition(",")
    owner, minutes = request.find_participant(name), parse_minutes(effort)
    if not (label and owner) or remove_durations(effort).strip():
        return item
    return item.replace(label=label, owner=owner, hours=minutes and minutes / 60)


def _is_only_a_price(text: str) -> bool:
    return set(split_words(remove_prices(text))) - STOP_WORDS <= {"total"}
