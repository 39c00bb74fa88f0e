"""A twin's verdict on a proposal. The LLM's answers are scripted."""

from collections.abc import Sequence
from copy import replace
from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest

from actors.hosting.jobs import LlmTwinJobs
from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.representing.judging.judge import Judge, frame_question
from actors.representing.judging.llm import LlmMatcher
from actors.twin import Twin
from parley.attributes import Price
from parley.errors import LlmTooLarge, LlmUnavailable
from parley.events.twin import Disclosed, TimeBooked
from parley.journal import select_events
from parley.options import Dish, Expense, Facts, Meeting, Task, make_option
from parley.profile.calendars import Booking, Busy, Slot
from parley.profile.conditions import TextLimit
from parley.profile.entries import ProfileEntry
from parley.profile.food import Diet
from parley.profile.money import PriceLimit
from parley.profile.work import Capacity
from parley.rooms.debate import MEDIATOR, DisclosureChange, Message, SpeakingMode
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft, Verdict
from parley.schedule import Period
from tests.fakes.judgements import REASON, make_judgement
from tests.profiles import NOW, make_entry
from tests.unit.actors.world import PROJECT, TwinWorld
from tests.unit.matching.requests import ScriptedModel
from tests.unit.rating.fixtures import (
    PEANUT,
    get_status,
    like,
    make_fold,
    make_list,
    make_question,
    priced,
)

QUESTION = make_question(text="How do we celebrate?")
START = datetime(2026, 12, 5, 15, tzinfo=UTC)
PARTY = Meeting(label="Party", start=START, end=START + timedelta(hours=3))
DENTIST = Busy(start=START, end=START + timedelta(hours=1), title="Dentist")
WEEK = Period(start=date(2026, 12, 7), end=date(2026, 12, 13))
FORTNIGHT = replace(WEEK, end=date(2026, 12, 20))
BUDGET = make_entry(PriceLimit(amount=30, currency="EUR", per="month"))
HOURS = make_entry(Capacity(amount=5, per="week"))
LADDERS = make_entry(TextLimit(text="No ladders"), wording="No ladders.", quote="RAW hip", reason="RAW hip")
BEEF = Dish(label="Stew", contains=("beef",))


def propose(**facts: Any) -> DraftToJudge:
    """Return an unseen draft whose first fact is its third line."""
    resolution = make_option("We have a party.\nIt is at Ben's.", Facts(**facts))
    return DraftToJudge(options=[resolution], words=["Ben has a garden."], is_proposal=True, may_strike=True)


def pay(amount: int, per: str = "month", currency: str = "EUR", **fields: Any) -> Expense:
    return Expense(label=f"Fee {amount}", price=Price(amount=amount, currency=currency, per=per), **fields)


def work(hours: float | None, days: Period | None = WEEK, owner: str = "ana") -> Task:
    return Task(label=f"Task {hours}", owner=owner, hours=hours, days=days)


def answer(prompt: Any, struck: Sequence[int] = (), **fields: Any) -> object:
    """Judge the proposal. It keeps each limit that no field names."""
    judgement = make_judgement(1, **fields)
    named = [limit["evidence"] for limit in judgement.get("breaks", ())]
    judgement["keeps"] = [limit for limit in prompt["options"]["1"].get("check", ()) if limit not in named]
    return {"judgements": [judgement], "struck": struck}


def approve() -> ScriptedModel:
    return ScriptedModel(lambda prompt: answer(prompt, rating=5))


async def wake(world: TwinWorld, model: ScriptedModel) -> Twin:
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(model), matcher=LlmMatcher(model))
    return await world.twin("ana")


def get_verdict(response: ResponseToDraft) -> Verdict:
    [verdict] = response.twin_verdicts.verdicts
    return verdict


def find(prompt: Any, words: str) -> int:
    return next(int(number) for number, fields in prompt["evidence"].items() if words in str(fields))


async def check(
    draft: DraftToJudge,
    *known: ProfileEntry | Busy,
    model: ScriptedModel | None = None,
    mode: SpeakingMode = "speak_for_me",
    **terms: Any,
) -> ResponseToDraft:
    fold = make_fold(*known)
    question = replace(QUESTION, **terms)
    policy = DisclosurePolicy.build(fold, PROJECT, default_mode=mode, question=frame_question(question, draft))
    return await Judge(LlmMatcher(model or approve()), fold).judge(policy, question, draft)


@pytest.mark.parametrize(
    ("draft", "known", "vetoes"),
    [
        (propose(meetings=[PARTY]), [DENTIST], [("time", (3,))]),
        (propose(meetings=[replace(PARTY, people=["ben"])]), [DENTIST], []),
        (
            propose(meetings=[replace(PARTY, start=START + timedelta(hours=12), end=START + timedelta(hours=13))]),
            [],
            [],
        ),
        (propose(meetings=[PARTY], costs=[pay(24), pay(15)]), [BUDGET], [("money", (4, 5))]),
        (propose(costs=[pay(24), pay(120, "year")]), [BUDGET], [("money", (3, 4))]),
        (propose(costs=[pay(24), pay(6)]), [BUDGET], []),
        (propose(costs=[pay(24), pay(15, people=["ben"])]), [BUDGET], []),
        (propose(costs=[pay(24), pay(15, "person"), pay(90, currency="SEK")]), [BUDGET], []),
        (propose(costs=[pay(40)]), [make_entry(replace(BUDGET.value, category="food"))], []),
        (propose(tasks=[work(4), work(2)]), [HOURS], [("hours", (3, 4))]),
        (propose(tasks=[work(6), work(1, FORTNIGHT)]), [HOURS], [("hours", (3,))]),
        (propose(tasks=[work(9, FORTNIGHT), work(8, owner="ben"), work(None)]), [HOURS], []),
        (propose(tasks=[work(9, None)]), [HOURS], []),
        (propose(tasks=[work(9, None)]), [make_entry(Capacity(amount=8))], [("hours", (3,))]),
        (propose(tasks=[work(20, FORTNIGHT)]), [replace(HOURS, valid_until=START + timedelta(days=4))], []),
        (propose(tasks=[work(100)]), [], []),
        (propose(dishes=[BEEF]), [make_entry(Diet(excludes=("beef",)))], [("food", (3,))]),
        (propose(dishes=[Dish(label="Jackfruit", contains=("vegan pork",))]), [make_entry(Diet(name="vegan"))], []),
        (propose(dishes=[BEEF, Dish(label="Steak")]), [make_entry(Diet(excludes=("beef",)))], []),
        (
            propose(dishes=[BEEF, Dish(label="Satay", contains=("peanut",))]),
            [make_entry(PEANUT), make_entry(Diet(excludes=("beef",)))],
            [("food", (3,)), ("food", (4,))],
        ),
    ],
)
async def test_code_vetoes_only_stated_limits_against_the_persons_own_facts_whatever_the_llm_says(
    draft: DraftToJudge, known: list[ProfileEntry | Busy], vetoes: list[tuple[str, tuple[int, ...]]]
) -> None:
    verdict = get_verdict(await check(draft, *known))
    assert ([(veto.kind, veto.lines) for veto in verdict.vetoes], verdict.doubts) == (vetoes, ())


@pytest.mark.parametrize(
    ("dish", "doubts"),
    [
        (Dish(label="Noodles with Peanuts"), [(4,)]),
        (Dish(label="Satay", contains=("peanut",)), [(4,)]),
        (Dish(label="Satay"), []),
    ],
)
async def test_a_cleared_dish_that_names_an_allergen_brings_a_doubt(dish: Dish, doubts: list[tuple[int]]) -> None:
    verdict = get_verdict(await check(propose(dishes=[BEEF, dish]), make_entry(PEANUT)))
    assert (verdict.vetoes, [doubt.lines for doubt in verdict.doubts]) == ((), doubts)


@pytest.mark.parametrize(("pick", "doubts"), [("Peanut stew", 1), ("Rice", 0)])
async def test_so_does_a_listed_dish_that_the_facts_leave_out(pick: str, doubts: int) -> None:
    draft = replace(propose(), picks=[pick])
    verdict = get_verdict(await check(draft, make_entry(PEANUT), lists=[make_list("dinner", "Peanut stew", "Rice")]))
    assert (verdict.vetoes, len(verdict.doubts)) == ((), doubts)


async def test_a_stale_limit_and_a_tentative_appointment_bring_doubts() -> None:
    draft = propose(meetings=[PARTY], costs=[pay(40)])
    stale = await check(propose(costs=[pay(40)]), BUDGET, asked_at=NOW + timedelta(days=400))
    tentative = await check(draft, replace(DENTIST, unsure=True))
    verdicts = map(get_verdict, (stale, tentative))
    found = [(verdict.vetoes, [doubt.kind for doubt in verdict.doubts]) for verdict in verdicts]
    assert found == [((), ["money"]), ((), ["time"])]


async def test_an_optional_participant_misses_a_meeting_and_still_vetoes_a_cost() -> None:
    later = replace(PARTY, start=START + timedelta(days=1), end=START + timedelta(days=1, hours=1))
    draft = propose(meetings=[later, PARTY], costs=[pay(40)])
    verdict = get_verdict(await check(draft, DENTIST, BUDGET, optional=["ana"]))
    assert (verdict.misses, [veto.kind for veto in verdict.vetoes]) == ((2,), ["money"])


async def test_the_llm_reads_everything_and_the_mediator_gets_only_the_wordings_that_it_may() -> None:
    known = [
        make_entry(like(subject, -1), wording=f"No {subject}.", audience=audience)
        for subject, audience in (("noise", "group"), ("crowds", "mediator"), ("Ben", "self"))
    ]

    def object_to_all(prompt: Any) -> object:
        breaks = [{"evidence": find(prompt, words), "lines": [2]} for words in ("ladders", "noise")]
        return answer(prompt, [4], breaks=breaks, against=list(map(int, prompt["evidence"])), rating=1)

    model = ScriptedModel(object_to_all)
    draft = replace(propose(), words=["Ben has a garden.", "Is Ana well?"], confided=["I am shy."])
    asked = Message(kind="question", id="m", person=MEDIATOR, text="Who has a garden?")
    checked = await check(draft, LADDERS, *known, model=model, messages=[asked])

    [prompt] = model.prompts
    assert (prompt["words"]["4"], prompt["confided"]) == ("Is Ana well?", ["I am shy."])
    assert prompt["debate"] == [{"from": "the mediator", "kind": "question", "text": asked.text}]
    assert "RAW hip" in str(prompt)
    assert [int(n) for n, fields in prompt["evidence"].items() if "open_entry" in fields] == [find(prompt, "noise")]

    assert [veto.lines for veto in get_verdict(checked).vetoes] == [(2,)], "a dislike is no limit"
    assert (checked.struck, len(get_verdict(checked).against)) == ((4,), 4)
    told = {source.text: source.is_open for source in checked.entries}
    assert told == {"No noise.": True, "No crowds.": False, "No ladders.": False}
    assert not (await check(draft, LADDERS, *known, model=model, mode="only_vote")).entries


async def test_a_limit_that_only_the_persons_own_text_states_brings_a_doubt() -> None:
    model = ScriptedModel(lambda prompt: answer(prompt, breaks=[find(prompt, "hip")]))
    world = TwinWorld({"ana": "Ana"})
    await world.upload("ana", "diary.md", "The surgeon has put my hip off until spring.", shared=False)
    twin = await wake(world, model)

    verdict = get_verdict(await twin.representative.judge(QUESTION, propose()))
    [doubt] = verdict.doubts
    assert not verdict.vetoes
    assert await world.journal.find_by_id(doubt.evidence_id)
    assert await twin.conflicts.describe_evidence([doubt.evidence_id]) == ["Something that you wrote"]


async def test_a_twin_that_is_for_a_proposal_tells_the_mediator_nothing() -> None:
    model = ScriptedModel(lambda prompt: answer(prompt, against=[find(prompt, "ladders")], rating=3))
    checked = await check(propose(), LADDERS, model=model)
    assert (get_verdict(checked).is_for, len(get_verdict(checked).against), checked.entries) == (True, 1, ())


async def test_without_a_proposal_a_twin_only_strikes() -> None:
    model = ScriptedModel(lambda _: {"judgements": [], "struck": [1]})
    checked = await check(DraftToJudge(words=["Is Ana well?"], is_proposal=True, may_strike=True), LADDERS, model=model)
    assert (checked.struck, checked.twin_verdicts.verdicts, checked.entries) == ((1,), (), ())


@pytest.mark.parametrize(("confided", "speaker", "calls"), [((), "ben", 0), (("I am shy.",), "ben", 1), ((), "ana", 1)])
async def test_an_empty_twin_calls_the_llm_only_if_its_person_has_written(
    confided: tuple[str, ...], speaker: str, calls: int
) -> None:
    model = approve()
    await check(
        replace(propose(), confided=confided), model=model, messages=[Message(id="m", person=speaker, text="?")]
    )
    assert len(model.prompts) == calls


@pytest.mark.parametrize("fields", [None, {"struck": [9]}, {"rating": 9}, {"against": [1]}])
async def test_the_typed_findings_survive_a_failed_or_unusable_answer(fields: dict[str, Any] | None) -> None:
    def respond(prompt: Any) -> object:
        if fields is None:
            raise LlmUnavailable("down")
        return answer(prompt, **fields)

    response = await check(propose(costs=[pay(40)]), BUDGET, model=ScriptedModel(respond))
    verdict = get_verdict(response)
    assert (verdict.rating, len(verdict.vetoes), bool(response.twin_verdicts.llm_failure)) == (None, 1, True)


async def test_a_small_model_gets_fewer_wishes_and_all_limits() -> None:
    def respond(prompt: Any) -> object:
        if len(prompt["evidence"]) > 6:
            raise LlmTooLarge("too long")
        return answer(prompt, breaks=[find(prompt, "ladders")])

    wishes = [make_entry(like(f"item{number}")) for number in range(20)]
    assert get_verdict(await check(propose(), *wishes, LADDERS, model=ScriptedModel(respond))).vetoes


def book(room: str) -> TimeBooked:
    slots = [Slot(start=PARTY.start, end=PARTY.end)]
    return TimeBooked(
        booking=Booking(room=room, project="x", title="Choir", slots=slots, uids=(), checked_version=None)
    )


@pytest.mark.parametrize(
    ("room", "described"), [("r1", []), ("other", ["Choir, on Saturday 5 December 2026 at 15:00"])]
)
async def test_only_another_rooms_booking_vetoes(room: str, described: list[str]) -> None:
    world = TwinWorld({"ana": "Ana"})
    await world.append(book(room))
    twin = await world.twin("ana")
    response = await twin.representative.judge(QUESTION, propose(meetings=[PARTY]))
    verdict = get_verdict(response)
    assert await twin.conflicts.describe_evidence([veto.evidence_id for veto in verdict.vetoes]) == described
    assert response.twin_verdicts.booking_version == 1


async def test_a_twin_names_the_limits_that_it_knew_and_logs_what_the_mediator_got() -> None:
    world = TwinWorld({"ana": "Ana"})
    budget = await world.add_entry(BUDGET.value, 2026, status="confirmed")
    silent = {"chances": [], "note": []}
    twin = await wake(world, ScriptedModel(lambda prompt: answer(prompt, rating=5) if "options" in prompt else silent))
    await twin.editor.change_disclosure(DisclosureChange(project=PROJECT, mode="speak_for_me"), "t")

    checked = await twin.representative.judge(QUESTION, propose(costs=[pay(40)]))
    assert checked.twin_verdicts.limits_version == await twin.representative.compute_limits_version() != ""
    assert await twin.conflicts.describe_evidence([budget]) == ["Pays at most 30 EUR per month"]
    records = [event.record for event in select_events(await world.journal.read("twin/ana"), Disclosed)]
    assert [(record.noted, record.checked) for record in records] == [((budget,), ()), ((), (budget,))]
    assert (
        await twin.representative.write_position(QUESTION, "debate")
    ).limits_digest == checked.twin_verdicts.limits_digest


@pytest.mark.parametrize("may_strike", [False, True])
async def test_a_reason_stays_with_the_twin_and_none_is_kept_on_an_unchecked_draft(may_strike: bool) -> None:
    world = TwinWorld({"ana": "Ana"})
    await world.add_entries("ana", [like("parties")])
    twin = await wake(world, ScriptedModel(lambda prompt: answer(prompt, [2], rating=4)))
    draft = replace(propose(), may_strike=may_strike)

    response = await twin.representative.judge(QUESTION, draft)
    assert REASON not in response.model_dump_json()
    assert response.struck == ((2,) if may_strike else ())
    assert await twin.explanations.load_explanations(QUESTION.room) == (
        {} if may_strike else {draft.options[0].id: REASON}
    )


async def test_a_poll_tells_no_mediator_anything_and_a_preview_journals_nothing() -> None:
    world = TwinWorld({"ana": "Ana"})
    await world.add_entry(BUDGET.value, 2026, status="confirmed")
    twin = await wake(world, approve())
    await twin.editor.change_disclosure(DisclosureChange(project=PROJECT, mode="speak_for_me"), "t")
    question = make_question(make_list("club", priced("Golf", 90, per="month")))

    before = await world.journal.read("twin/ana")
    [previewed] = (await twin.representative.preview_verdicts(question)).verdicts
    assert await world.journal.read("twin/ana") == before

    response = await twin.representative.judge(question, DraftToJudge(options=question.options))
    assert (get_verdict(response), len(previewed.vetoes), response.entries) == (previewed, 1, ())
    assert not any(event.record.named for event in select_events(await world.journal.read("twin/ana"), Disclosed))


async def test_a_task_during_an_absence_brings_a_doubt() -> None:
    away = Busy(start=datetime(2026, 12, 7, tzinfo=UTC), end=datetime(2026, 12, 14, tzinfo=UTC), all_day=True, title="")
    verdicts = [get_verdict(await check(propose(tasks=[work(2, days)]), away)) for days in (WEEK, FORTNIGHT)]
    assert list(map(get_status, verdicts)) == ["unknown", "met"]


async def test_an_answer_that_says_nothing_about_strikes_passes_no_draft() -> None:
    model = ScriptedModel(lambda _: {"judgements": [make_judgement(1, rating=5)]})
    assert (await check(propose(), make_entry(like("parties")), model=model)).twin_verdicts.llm_failure
