"""Combine a plan's text and typed terms into the one issue of its room."""

import asyncio
from collections import Counter
from collections.abc import Sequence
from decimal import Decimal

from negotiation.parsing.given import check_time
from negotiation.parsing.interface import ParsedQuestion, ParseRequest
from negotiation.parsing.issues import derive_subject_id
from negotiation.parsing.job import build_parser
from negotiation.parsing.verification import Verifier
from negotiation.plans.interface import PlanReading, PlanRequest
from negotiation.plans.llm import read_with_llm
from negotiation.plans.offline import read_offline
from parley.attributes import OptionAttributes, Price
from parley.errors import RequestError
from parley.llm.job import Job
from parley.options import Candidate
from parley.ports import ChatModel
from parley.profile.time import Availability
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.plan import MAX_PLAN_ITEMS, PLAN_DATES, PLAN_SUM, PLAN_TOTAL, Plan, PlanIssue
from parley.questions.request import IssueRequest
from parley.schedule import Interval


async def parse_plan(
    given: PlanRequest, request: ParseRequest, model: ChatModel | None, previous: Proposal | None = None
) -> ParsedQuestion:
    """Type a plan. If the LLM fails, it is read offline and the result says so.

    Args:
        given: The plan as it was submitted.
        request: The participants, the time and the time zone.
        model: None in offline mode.
        previous: The proposal of the room whose plan this one revises.

    Raises:
        RequestError: A time is invalid, or there are too many items (400).
    """
    check_time(given.title, given.start, given.end)
    request = request.about(given.text)
    earlier, dates = previous.plan if previous else None, _make_dates(given, request.timezone)
    result = await READ_PLAN.run(model, request, earlier, dates.label if dates else "")
    reading, fallback = result.value, result.fallback
    items, rejected = list(reading.items), Counter(reading.rejected)
    if given.items:
        listed = IssueRequest(name="plan", options=given.items)
        typed = await build_parser(model).parse(request.about("", listed))
        items += typed.issues[0].candidates
        fallback, rejected = fallback or typed.fallback, rejected + Counter(typed.rejected)
    if len(items) > MAX_PLAN_ITEMS:
        raise RequestError(
            f"The plan has {len(items)} items.", 400, f"Split it into plans of {MAX_PLAN_ITEMS} or fewer."
        )
    parts = [each.replace(id=f"item-{number}") for number, each in enumerate(items, 1)]
    if dates := dates or reading.dates:
        attributes = OptionAttributes(categories=("time",), recurrence=dates.attributes.recurrence)
        parts.append(dates.replace(id=PLAN_DATES, attributes=attributes))
    stated = (given.price,) if given.price else reading.total.attributes.prices if reading.total else ()
    parts += _make_total(stated, items, len(request.participants))
    revises, version = None, 1
    if previous and earlier:
        revises, version = previous.room, earlier.version + 1
    unread = reading.unread if parts else (given.text,)
    plan = Plan(text=given.text, items=tuple(parts), unread=unread, revises=revises, version=version)
    return ParsedQuestion(
        issues=(_make_issue(given.title, plan),),
        timezone=request.timezone,
        parsed_by="model" if model and not fallback else "rules",
        rejected=dict(+rejected),
        fallback=fallback,
    )


async def _read_with_llm(model: ChatModel, request: ParseRequest, previous: Plan | None, dates: str) -> PlanReading:
    if not request.question:
        return await _read_offline(request, previous, dates)
    reading = await read_with_llm(model, request, previous)
    return await asyncio.to_thread(_verify, reading, request, previous or Plan())


async def _read_offline(request: ParseRequest, previous: Plan | None, dates: str) -> PlanReading:
    return await asyncio.to_thread(read_offline, request, previous, dates)


READ_PLAN = Job("parse", llm=_read_with_llm, offline=_read_offline)


def _verify(reading: PlanReading, request: ParseRequest, previous: Plan) -> PlanReading:
    """Restore the prices and dates that are plainly written in an item. A revision need not repeat a stay's length."""
    stays = (f"{x.nights} nights" for item in previous.items for x in item.attributes.prices if x.nights)
    verifier = Verifier(request.about("\n".join([request.question, *stays])), reading.rejected)
    items = tuple(map(verifier.restore, reading.items))
    dates = reading.dates and verifier.restore(reading.dates)
    total = reading.total and verifier.restore(reading.total)
    return PlanReading(items=items, dates=dates, total=total, unread=reading.unread, rejected=verifier.rejected)


def _make_dates(given: PlanRequest, timezone: str) -> Candidate | None:
    if given.start is None or given.end is None:
        return None
    label = Availability(intervals=(Interval(start=given.start, end=given.end),)).describe_times(timezone)
    return Candidate(id=PLAN_DATES, label=label, start=given.start, end=given.end)


def _make_total(stated: Sequence[Price], items: Sequence[Candidate], people: int) -> list[Candidate]:
    """Without a stated total, add up the items. If they cost more than is stated, both amounts are checked."""
    summed = _add_prices(items, people)
    if not stated:
        attributes = OptionAttributes(prices=(summed,) if summed else ())
        return [Candidate(id=PLAN_SUM, label=f"Sum: {summed.description}", attributes=attributes)] if summed else []
    prices, label = tuple(stated[:7]), f"Total: {stated[0].description}"
    if summed and _get_share(summed, people) > _get_share(stated[0], people):
        prices += (summed.replace(disputed=True),)
        label += f" (the items add up to {summed.description})"
    return [Candidate(id=PLAN_TOTAL, label=label, attributes=OptionAttributes(prices=prices))]


def _add_prices(items: Sequence[Candidate], people: int) -> Price | None:
    """Return a lower bound: it leaves out other currencies than the first, and counts a rate of unknown length once."""
    listed = ([price for price in each.attributes.prices if price.amount and not price.disputed] for each in items)
    prices = [min(each, key=lambda price: _get_share(price, people)) for each in listed if each]
    if not prices:
        return None
    currency = next(filter(None, (each.currency for each in prices)), None)
    amount = sum((_get_share(each, people) for each in prices if each.currency in (currency, None)), Decimal())
    per = "person" if all(each.per for each in prices) else None
    if any(each.per == "group" for each in prices):
        amount, per = amount * people, "group"
    return Price(amount=min(round(amount, 2), Decimal(10**12)), currency=currency, per=per)


def _get_share(price: Price, people: int) -> Decimal:
    nights = (price.nights or 1) if price.per == "night" else 1
    return round(price.amount * nights / (people if price.per == "group" else 1), 6)


def _make_issue(title: str, plan: Plan) -> Issue:
    """The subject sums the plan up for the checks against the project's context."""
    subject = Candidate(
        id=derive_subject_id(title[:190]),
        label=title[:190],
        start=plan.dates.start if plan.dates else None,
        end=plan.dates.end if plan.dates else None,
        facts=(*(each.description for each in plan.items), *plan.unread),
        attributes=OptionAttributes(
            prices=plan.total.attributes.prices if plan.total else (),
            contains=tuple(each.label for each in plan.contents),
        ),
    )
    return PlanIssue(name=subject.label, subject=subject, plan=plan)
