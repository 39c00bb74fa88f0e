"""Combine a plan's text and typed terms into the one issue of its room."""

from collections.abc import Sequence
from datetime import timedelta
from decimal import Decimal

from negotiation.parsing.given import check_time
from negotiation.parsing.interface import ParsedQuestion, ParseRequest
from negotiation.parsing.issues import derive_subject_id
from negotiation.parsing.job import build_parser
from negotiation.parsing.refusals import require_question
from negotiation.parsing.verification import restore_candidate
from negotiation.plans.llm import read_with_llm
from negotiation.plans.revision import PlanReading, identify_items
from parley.attributes import OptionAttributes, Price
from parley.errors import RequestError
from parley.issues import Issue
from parley.issues.plan import MAX_PLAN_ITEMS, PLAN_DATES, PLAN_SUM, PLAN_TOTAL, ItemOrigin, Plan, PlanIssue, find_days
from parley.issues.request import IssueRequest, ItemRequest, PlanRequest
from parley.llm.job import Job
from parley.options import MAX_FIXED_PERIOD, MAX_SHIFT, Candidate
from parley.ports import ChatModel
from parley.profile.time import Availability
from parley.rooms.question import RoomQuestion
from parley.schedule import Interval

READ_PLAN = Job("parse", llm=read_with_llm)


async def parse_plan(
    given: PlanRequest, request: ParseRequest, model: ChatModel | None, previous: RoomQuestion | None = None
) -> ParsedQuestion:
    """Read a plan's text and given items into a question whose one issue is the plan.

    Args:
        given: The plan as it was submitted.
        request: The participants, the time and the time zone.
        model: None in offline mode.
        previous: The question of the room whose plan this one revises.

    Raises:
        RequestError: A time or an owner is invalid, or there are too many items (400). There is text, but no LLM (422).
        LlmError: The LLM could not read the text.
    """
    if given.text.strip() and model is None:
        raise RequestError(
            "Reading a plan's text needs an LLM, and none is connected.",
            422,
            "Give its parts as `items` in POST /plans, or connect an LLM.",
        )
    check_time(given.title, given.start, given.end)

    request = request.about(given.text)
    earlier = previous.plan if previous else None
    dates = _make_dates(given, request.timezone)
    reading = PlanReading()
    if model and request.question:
        with require_question(request):
            reading = await READ_PLAN.run(model, request, earlier or Plan(), restore_candidate)
    typed = await _type_items(given.items, request, model, earlier or Plan())
    items = identify_items([*reading.items, *typed], earlier or Plan())
    if len(items) > MAX_PLAN_ITEMS:
        raise RequestError(
            f"The plan has {len(items)} items.", 400, f"Split it into plans of {MAX_PLAN_ITEMS} or fewer."
        )

    parts = list(items)
    dates = dates or reading.dates
    period = given.period or reading.period
    if dates and dates.start and dates.end and _is_working_period(dates.end - dates.start, items):
        period = given.period or find_days(dates, request.zone)
    elif dates:
        attributes = OptionAttributes(categories=("time",), recurrence=dates.attributes.recurrence)
        parts.append(dates.replace(id=PLAN_DATES, attributes=attributes))

    stated = reading.total.attributes.prices if reading.total else ()
    if given.price:
        stated = (given.price,)
    parts += _make_total(stated, items, len(request.participants))

    revises = None
    first = None
    version = 1
    if previous and earlier:
        revises = previous.room
        first = earlier.first_version or previous.room
        version = earlier.version + 1

    unread = reading.unread if parts else (given.text,)
    plan = Plan(
        text=given.text,
        items=tuple(parts),
        unread=unread,
        revises=revises,
        first_version=first,
        version=version,
        period=period,
        origins=_trace_origins(items, reading, given),
    )
    return ParsedQuestion(
        issues=(_make_issue(given.title, plan),),
        timezone=request.timezone,
        parsed_by="model" if model else "rules",
    )


async def _type_items(
    given: Sequence[ItemRequest], request: ParseRequest, model: ChatModel | None, previous: Plan
) -> list[Candidate]:
    """Convert the planner's given items into candidates, with the times and prices in their text.

    Only the items that `previous` does not have are parsed.
    """
    earlier = {candidate.id: candidate for candidate in previous.contents}
    known = {origin.digest: earlier[origin.item] for origin in previous.origins if origin.digest}
    new = {asked.digest: asked for asked in given if asked.digest not in known}
    owners = {digest: _find_owner(asked, request) for digest, asked in new.items()}

    if new:
        options = tuple(asked.to_option(str(number)) for number, asked in enumerate(new.values(), 1))
        parsed = await build_parser(model).parse(request.about("", IssueRequest(name="plan", options=options)))
        for (digest, asked), item in zip(new.items(), parsed.issues[0].candidates, strict=True):
            known[digest] = item.replace(owner=owners[digest], hours=asked.hours, weekly_hours=asked.weekly_hours)
    return [known[asked.digest] for asked in given]


def _find_owner(item: ItemRequest, request: ParseRequest) -> str | None:
    """Return the ID of an item's owner, or None if it names none. Raises RequestError if they do not take part."""
    if not item.owner:
        return None
    owner = request.find_participant(item.owner)
    if owner is None:
        raise RequestError(f"{item.owner!r} is not a participant.", 400, f"Give {item.label!r} a participant's ID.")
    return owner


def _trace_origins(items: Sequence[Candidate], reading: PlanReading, given: PlanRequest) -> tuple[ItemOrigin, ...]:
    """Return where each item comes from: sentences of the text, or a given item.

    `items` are those of the reading and then the typed ones, with their final IDs.
    """
    ids = {read.id: final.id for read, final in zip(reading.items, items, strict=False)}
    ids |= {PLAN_DATES: PLAN_DATES, PLAN_TOTAL: PLAN_TOTAL}
    cited = [ItemOrigin(item=ids[id], sentences=numbers) for id, numbers in reading.sentences.items() if id in ids]
    typed = zip(items[len(reading.items) :], given.items, strict=True)
    return (*cited, *(ItemOrigin(item=item.id, digest=asked.digest) for item, asked in typed))


def _is_working_period(length: timedelta, items: Sequence[Candidate]) -> bool:
    """Return whether a plan's dates only frame its work: there is nothing but work, or it goes on for weeks."""
    is_work = [bool(item.owner) for item in items]
    return any(is_work) and (length > MAX_FIXED_PERIOD or (all(is_work) and length > MAX_SHIFT))


def _make_dates(given: PlanRequest, timezone: str) -> Candidate | None:
    """Return the item for the plan's given start and end, or None without them."""
    if given.start is None or given.end is None:
        return None
    label = Availability(intervals=(Interval(start=given.start, end=given.end),)).describe_times(timezone)
    return Candidate(id=PLAN_DATES, label=label, start=given.start, end=given.end)


def _make_total(stated: Sequence[Price], items: Sequence[Candidate], people: int) -> list[Candidate]:
    """Return the item for the plan's whole cost, or nothing if no price is known.

    Without a stated total, add up the items. If they cost more than is stated, both amounts are checked.
    """
    summed = _add_prices(items, people)
    if not stated:
        attributes = OptionAttributes(prices=(summed,) if summed else ())
        return [Candidate(id=PLAN_SUM, label=f"Sum: {summed.description}", attributes=attributes)] if summed else []

    prices = tuple(stated[:7])
    label = f"Total: {stated[0].description}"
    if summed and _get_share(summed, people) > _get_share(stated[0], people):
        prices += (summed.replace(disputed=True),)
        label += f" (the items add up to {summed.description})"
    return [Candidate(id=PLAN_TOTAL, label=label, attributes=OptionAttributes(prices=prices))]


def _add_prices(items: Sequence[Candidate], people: int) -> Price | None:
    """Add up the items' lowest prices, or return None if they have none.

    The sum is a lower bound: it leaves out other currencies than the first, and counts a rate of unknown length once.
    """
    prices: list[Price] = []
    for item in items:
        listed = [price for price in item.attributes.prices if price.amount and not price.disputed]
        if listed:
            prices.append(min(listed, key=lambda price: _get_share(price, people)))
    if not prices:
        return None

    currency = next(filter(None, (price.currency for price in prices)), None)
    amount = sum((_get_share(price, people) for price in prices if price.currency in (currency, None)), Decimal())
    per = "person" if all(price.per for price in prices) else None
    if any(price.per == "group" for price in prices):
        amount = amount * people
        per = "group"
    return Price(amount=min(round(amount, 2), Decimal(10**12)), currency=currency, per=per)


def _get_share(price: Price, people: int) -> Decimal:
    """Return what one person pays of a price, for all of its nights."""
    nights = (price.nights or 1) if price.per == "night" else 1
    return round(price.amount * nights / (people if price.per == "group" else 1), 6)


def _make_issue(title: str, plan: Plan) -> Issue:
    """Build the issue of whether to accept a plan.

    The subject sums the plan up for the checks against the project's context.
    """
    subject = Candidate(
        id=derive_subject_id(title[:190]),
        label=title[:190],
        start=plan.dates.start if plan.dates else None,
        end=plan.dates.end if plan.dates else None,
        facts=(*(item.replace(text="").description for item in plan.items), *plan.unread),
        attributes=OptionAttributes(
            prices=plan.total.attributes.prices if plan.total else (),
            contains=tuple(item.label for item in plan.contents),
        ),
    )
    return PlanIssue(name=subject.label, subject=subject, plan=plan)
