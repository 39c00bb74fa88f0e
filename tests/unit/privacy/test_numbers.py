"""Numbers and dates, with real twins and rooms."""

import json
from dataclasses import replace
from datetime import date
from typing import Any
from unittest.mock import Mock

import pytest

from actors.figures.llm import StatedFigures
from negotiation.outcomes.conflicts import find_conflict
from negotiation.state import RoomHistory
from parley.errors import LlmError, RequestError
from parley.ports import ChatMessage
from parley.questions.request import IssueRequest
from parley.rooms.submissions import CloseRequested, IssuesReviewed, Removed
from serving.erasure.redaction import RoomRedaction
from serving.schemas.rooms import VoteIn
from serving.services.room_submissions import build_ballot_paper, parse_vote
from tests.unit.privacy.group import Group
from tests.unit.privacy.polls import Poll, ask

LIMIT = "I can't spend more than €{}."


async def open_poll(ana: str = "", *, secret: bool = False, expected: int | None = 3, **fields: Any) -> Poll:
    issue = IssueRequest(name="amount", **{"unit": "EUR", "paid_by": "each"} | fields)
    return await Poll.open(issue, ana=ana, secret=secret, expected=expected, question="How much?")


async def vote(poll: Poll, **answers: Any) -> None:
    for person, answer in answers.items():
        body = VoteIn(option=answer) if isinstance(answer, str) else VoteIn(figures={"amount": answer})
        cast, _ = parse_vote(await poll.group.get_history(poll.room), person, body)
        await poll.group.submit(poll.room, cast)


async def read_result(poll: Poll) -> tuple[str | None, bool]:
    state = await poll.read("ben")
    return state.winner, state.verdict.provisional


async def test_public_values_give_their_exact_median() -> None:
    poll = await open_poll()
    await vote(poll, ana="9.99", ben="12.5")
    assert "the lower of the middle two" in " ".join(await poll.read_text("ben"))
    await vote(poll, cem="900")
    state = await poll.read("ben")
    (picture,) = state.verdict.summary.pictures
    assert (state.status, state.verdict.outcome, state.winner) == ("closed", "decided", "12.50 EUR")
    assert ([each.at for each in picture.marks], picture.is_rounded) == ([9.99, 12.5, 900], False)
    assert not (await poll.read("outsider")).verdict.summary.pictures[0].marks


async def test_twins_guess_no_value_and_everybody_is_asked() -> None:
    poll = await open_poll(LIMIT.format(37), expected=None)
    history = await poll.group.get_history(poll.room)
    assert history.current.verdict.outcome == "no_opinion"
    assert [each.person for each in history.list_open_questions()] == ["ana", "ben", "cem"]


@pytest.mark.parametrize(
    ("paid_by", "result"),
    [
        ("each", ("30 EUR (rounded)", False)),
        ("group", ("90 EUR (rounded)", False)),
        ("others", ("99 EUR", False)),
        (None, ("99 EUR", True)),
    ],
)
async def test_a_spending_limit_bounds_only_what_its_person_pays(paid_by: str | None, result: object) -> None:
    poll = await open_poll(LIMIT.format(37), paid_by=paid_by, expected=2)
    await vote(poll, ben="99", cem="99")
    assert await read_result(poll) == result


async def test_a_limit_in_another_currency_needs_consent_to_each_result() -> None:
    poll = await open_poll(LIMIT.format(37), unit="GBP", expected=None)
    for amount, answer, result in (("20", "yes", "20 GBP"), ("90", "no", None)):
        await vote(poll, ben=amount, cem=amount)
        assert await read_result(poll) == (f"{amount} GBP", True)
        history = await poll.group.get_history(poll.room)
        (question,) = history.list_open_questions("ana")
        await poll.submit(build_ballot_paper(history).parse_answer(question, answer))
        assert await read_result(poll) == (result, False)


@pytest.mark.parametrize("fields", [{}, {"at_least": 33, "at_most": 36}])
async def test_colluders_cannot_tell_two_limits_of_one_band_apart(fields: dict[str, float]) -> None:
    seen = []
    for limit in (32, 38):
        poll = await open_poll(LIMIT.format(limit), **fields)
        await poll.group.allow("ana", mode="speak_for_me")
        await vote(poll, ben="35", cem="36")
        await vote(poll, ben="33")
        seen.append(await poll.group.read_everything(poll.room, "ben"))
    assert seen[0] == seen[1]
    assert "rounded" in seen[0]


async def test_a_secret_poll_shows_only_a_rounded_median_once_it_closes() -> None:
    seen = []
    for value in ("365", "391"):
        poll = await open_poll(secret=True)
        await vote(poll, ana=value)
        assert "400 eur" not in await poll.group.read_everything(poll.room, "ben")
        await poll.submit(CloseRequested())
        assert await read_result(poll) == ("400 EUR (rounded)", False)
        seen.append(await poll.group.read_everything(poll.room, "ben"))
    assert seen[0] == seen[1]
    assert "need not be anybody's own value" in seen[0]


async def test_a_ticked_limit_is_exact_and_leaves_the_picture_when_it_is_taken_back() -> None:
    poll = await open_poll(LIMIT.format(37), expected=2)
    await poll.group.allow_everything("ana")
    await vote(poll, ben="20", cem="25")
    assert "at most 37 eur" in await poll.group.read_everything(poll.room, "ben")
    await poll.group.allow("ana", entries={await poll.group.find_entry("ana", "37"): "counts"})
    assert "37 eur" not in await poll.group.read_everything(poll.room, "ben")


async def test_limits_that_overlap_only_exactly_must_be_shown() -> None:
    poll = await open_poll()
    await vote(poll, ana="20, at most 37", ben="50, at least 33", cem="35")
    assert (await poll.read("cem")).verdict.outcome == "all_vetoed"
    assert "may still overlap" in " ".join(await poll.read_text("cem"))
    await vote(poll, ben={"value": 50, "at_least": 33, "show_limits": True}, ana="34, at most 37")
    assert await read_result(poll) == ("34 EUR (rounded)", False)


async def test_an_own_value_stretches_a_known_limit_only_that_far() -> None:
    poll = await open_poll(LIMIT.format(37))
    await vote(poll, ana="45", ben="90", cem="90")
    assert await read_result(poll) == ("45 EUR (rounded)", False)


@pytest.mark.parametrize(
    ("edit", "result"),
    [({"unit": "EUR per year"}, ("360 EUR per year (rounded)", False)), ({"name": "fee"}, ("999 EUR per month", True))],
)
async def test_an_edit_neither_sheds_nor_refines_a_limit(edit: dict[str, str], result: object) -> None:
    poll = await open_poll(unit="€/month")
    await vote(poll, ana="at most 37")
    (issue,) = (await poll.group.get_history(poll.room)).get_config().proposal.issues
    await poll.submit(IssuesReviewed(issues=(issue.replace(**edit),)))
    await vote(poll, ben="999", cem="999")
    assert await read_result(poll) == result


async def test_the_limit_of_a_removed_person_stays() -> None:
    poll = await open_poll(LIMIT.format(37))
    await poll.submit(Removed(person="ana"))
    await vote(poll, ben="90", cem="90")
    assert await read_result(poll) == ("30 EUR (rounded)", False)


async def test_a_date_in_the_offline_form_keeps_a_secret_deadline() -> None:
    poll = await Poll.open(question="Date: When do we launch? (2030-01-01 to 2030-12-31)")
    await vote(poll, ana="2030-03-01, at most 2030-04-11", ben="2030-05-02", cem="2030-06-01")
    assert (await poll.read("ben")).verdict.summary.pictures[0].result == date(2030, 4, 8)


async def test_a_number_is_decided_beside_a_choice() -> None:
    poll = await Poll.open(ask("gift", "Book", "Plant"), IssueRequest(name="amount", unit="EUR"), expected=2)
    for person, value in (("ana", 12), ("ben", 17)):
        body = VoteIn(answers={"gift": {"plant": "yes", "book": "no"}}, figures={"amount": {"value": value}})
        await poll.submit(parse_vote(await poll.group.get_history(poll.room), person, body)[0])
    assert await read_result(poll) == ("Plant · 12 EUR", False)


async def test_bad_answers_are_refused() -> None:
    poll = await open_poll(at_most=500)
    for answer in ("501", "nan", "lots", "20 USD", "1,200", "at most 1,200", "2030-01-01", "20, at most 10", {}):
        with pytest.raises(RequestError):
            await vote(poll, ana=answer)


async def test_a_limit_that_is_learned_after_the_decision_is_a_conflict() -> None:
    poll = await open_poll()
    await vote(poll, ana="20", ben="90", cem="90")
    world, history = poll.group.world, await poll.group.get_history(poll.room)
    await world.upload("ana", "new.md", LIMIT.format(37), shared=False)
    conflict = await find_conflict(history, "ana", poll.group.twins["ana"].find_conflicts, world.clock.now())
    assert [each.kind for each in conflict.causes] == ["violated"]


async def test_erasing_an_entry_removes_its_figure_and_keeps_the_decision() -> None:
    poll = await open_poll(LIMIT.format(37), expected=2)
    await vote(poll, ben="90", cem="90")
    entry, episodes = await poll.group.find_entry("ana", "37"), (await poll.group.view(poll.room, "ana")).episodes
    redaction = RoomRedaction(episodes, "ana", entry.__eq__)
    history = RoomHistory(each.replace(event=redaction.redact(each.event)) for each in episodes)
    assert not redaction.is_empty
    assert [each.amount for each in history.current.candidates["ana"].figures] == [None]
    assert history.current.verdict.winner.label == "30 EUR (rounded)"


async def test_twins_values_are_exact_only_for_those_who_let_them_speak() -> None:
    """The LLM's answers are scripted."""
    prices = {"ana": "9", "ben": "12", "cem": "25"}

    async def answer(messages: list[ChatMessage], schema: type) -> str:
        if schema is not StatedFigures:
            raise LlmError("not scripted")
        price = prices[json.loads(messages[-1].content)["person"].lower()]
        figure = {"issue": 1, "evidence": 1, "quote": price, "role": "value", "amount": price, "unit": "EUR"}
        return json.dumps({"figures": [figure]})

    group = await Group.create(**{uid: f"I think we should charge €{price}." for uid, price in prices.items()})
    world = group.world
    world.dependencies = replace(world.dependencies, model=Mock(complete=answer))
    group.twins = {uid: await world.twin(uid) for uid in prices}

    async def decide(**terms: Any) -> str | None:
        room = await group.decide(question="Number: What do we charge? (EUR, others)", issues=(), **terms)
        return (await group.read(room, "ana")).winner

    assert await decide() == "10 EUR (rounded)"
    await group.allow_everything("ben")
    assert (await decide(), await decide(secret=True)) == ("12 EUR (rounded)", "10 EUR (rounded)")
