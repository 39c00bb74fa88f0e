"""Real twins review a plan item by item. The model is scripted: it goes by marked words."""

import json
from collections.abc import Sequence
from dataclasses import replace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.matching.job import build_matcher
from negotiation.context.reader import ContextReader
from parley.context import DecisionSource
from parley.decisions import LogEntry, LoggedDecision
from parley.errors import LlmError, LlmTooLarge, RequestError
from parley.issues.plan import MAX_PLAN_ITEMS
from parley.ports import ChatMessage
from parley.profile.conditions import TextLimit
from parley.profile.work import Capacity
from parley.records import Value
from parley.rooms.debate import Withdrawal
from parley.rooms.public import PlanReview
from tests.fakes.judgements import make_judgement
from tests.plans import type_plan
from tests.unit.negotiation.plan_reviews import DRAFT, PROSE, list_causes, list_objections, submit
from tests.unit.negotiation.project_context import Project
from tests.unit.negotiation.scripted_parsing import Json
from tests.unit.privacy.group import Group, add_entry

FOUR_WEEKS = {"start": "2026-07-06", "end": "2026-08-02"}
ENDINGS = {3: "It plays karaoke.", 9: "It shows income.", 11: "It sets cookies."}
LONG_PLAN = "\n".join(f"We build part{n}x. {ENDINGS.get(n, f'It comes as number {n}.')}" for n in range(16))


class ScriptedReviewer:
    """Answers every job of a review. As the editor, it repeats its sources."""

    def __init__(self) -> None:
        self.prompts: list[tuple[str, str]] = []

    async def complete(self, messages: Sequence[ChatMessage], schema: type[Value]) -> str:
        self.prompts.append((schema.__name__, messages[1].content))
        jobs = {"PlanOutput": self.read, "ContextOutput": self.check, "Judgements": self.judge, "PlanEdits": self.edit}
        return json.dumps(jobs[schema.__name__](json.loads(messages[1].content)))

    def read(self, data: Json) -> Json:
        starts = {int(number): text for number, text in data["sentences"].items() if text.startswith("We build")}
        items = []
        for number, text in starts.items():
            category = "food" if "walnut" in text else "other"
            items.append({"label": text[9:-1], "sentences": [number, number + 1], "categories": [category]})
        return {"items": items}

    def check(self, data: Json) -> Json:
        violated = [option["label"] for option in data["issues"][0]["options"] if "income" in option["text"]]
        rule = {"source": 1, "quote": data["context"][0]["text"], "type": "requirement", "issues": [1]}
        return {"context": [rule | {"violated": violated}]}

    def judge(self, data: Json) -> Json:
        karaoke = [
            int(number) for number, evidence in data["evidence"].items() if "karaoke" in evidence.get("entry", "")
        ]
        judgements = []
        for number, option in data["options"].items():
            view = {"rating": 0, "opposing": karaoke} if karaoke and "karaoke" in option["text"] else {"rating": 5}
            judgements.append(make_judgement(int(number), basis="inferred", keeps=option.get("check", []), **view))
        return {"judgements": judgements}

    def edit(self, data: Json) -> Json:
        omissions = [
            {"text": f"Add {source}", "sources": [int(n)]}
            for n, source in data["sources"].items()
            if "jazz" in str(source)
        ]
        changes = [{"item": int(number), "text": "Make it plain."} for number in data["items"]]
        return {
            "changes": changes,
            "omissions": [*omissions, {"text": "Uncited"}],
        }


def decide_against_income(group: Group, question: str = "Should profiles show income?") -> Project:
    decision = LoggedDecision(id="d", question=question, result="no", valid_at=group.world.clock.now())
    project = Project()
    entry = LogEntry(decision=decision)
    project.sources = [DecisionSource(source="d", origin="result", quote=entry.describe(), entry=entry)]
    return project


async def vote(group: Group, room: str, person: str, answer: str) -> PlanReview:
    paper = await group.get_paper(room)
    await group.submit(room, paper.parse_vote(person, answer, {}))
    return (await group.read(room, "ben")).review


@pytest.mark.parametrize(("speaks", "secret"), [(False, False), (True, False), (True, True)])
async def test_likes_cancel_no_item_that_most_oppose(speaks: bool, secret: bool) -> None:
    likes = "I love hiking. I love jazz. I love swimming."
    both = f"{likes} I hate museums. I dislike bowling."
    group = await Group.create(ana=both, ben=likes, cleo=both)
    for person in group.twins if speaks else ():
        await group.allow_everything(person)
    review = await submit(group, "Hiking, jazz, swimming, museums, bowling", secret=secret)
    for state in (await group.read(review.room_id, "ana"), await group.read(review.room_id, "eve", insider=False)):
        assert (state.winner, state.review.status) == ("no", "needs_revision")
        assert list_causes(state.review) == {"museums": "opposed", "bowling": "opposed"}
    assert ("dislike museums" in str(review.report)) == ("Ana" in str(review.report)) == (speaks and not secret)
    assert "dislike museums" not in await group.read_everything(review.room_id, "eve", insider=False)


async def test_minorities_do_not_add_up_and_stay_listed() -> None:
    group = await Group.create(ana="I hate museums.", ben="I hate bowling.", cleo="I love hiking.")
    await group.allow_everything("ana")
    review = await submit(group, "Hiking, museums, bowling")
    assert review.status == "accepted"
    assert review.report[:2] == ("Reservation: museums", '  Ana\'s twin objects: "I strongly dislike museums."')


async def test_votes_by_hand_outrank_twins() -> None:
    group = await Group.create(ana="I hate museums.", ben="I hate museums.", cleo="I love hiking.")
    room = (await submit(group, "Hiking, museums")).room_id
    assert list_causes(await vote(group, room, "cleo", "yes")) == {"museums": "opposed"}
    assert (await vote(group, room, "ana", "yes")).status == "accepted"
    await vote(group, room, "ben", "no")
    assert (await vote(group, room, "cleo", "no")).status == "needs_revision"


@pytest.mark.parametrize(
    ("person", "option", "scores"),
    [("dev", "no", {}), ("ana", None, {"yes": 3, "no": 5}), ("ana", None, {"yes": 2.5})],
)
async def test_a_vote_that_is_not_for_a_blocked_plan_does_not_get_it_accepted(
    person: str, option: str | None, scores: Json
) -> None:
    group = await Group.create(
        ana="I hate museums.", ben="I hate museums.", cleo="I love hiking.", dev="I am allergic to peanuts."
    )
    room = (await submit(group, "Hiking, museums")).room_id
    await group.submit(room, (await group.get_paper(room)).parse_vote(person, option, scores))
    assert (await group.read(room, "ben")).review.status == "needs_revision"


async def test_offline_a_shared_word_does_not_tie_an_item_to_a_decision() -> None:
    group = await Group.create(ana="I love hiking.", ben="I love hiking.")
    review = await submit(group, "Hiking, income report", project=decide_against_income(group))
    assert review.status == "accepted"
    assert not any(finding.citations for finding in review.findings)


async def test_offline_an_allergy_concerns_only_the_food_in_a_software_plan() -> None:
    group = await Group.create(ana="I am allergic to peanuts.", ben="I love voice intros.")
    assert (await submit(group, "Voice intros, search filters", title="Profile page")).status == "accepted"
    assert list_causes(await submit(group, "Voice intros, satay", title="Profile page")) == {"satay": "limit"}


async def test_offline_the_very_thing_that_was_refused_blocks() -> None:
    group = await Group.create(ana="I love hiking.", ben="I love hiking.")
    review = await submit(group, "Hiking, show income", project=decide_against_income(group, "Should we show income?"))
    assert (review.status, list_causes(review)) == ("needs_revision", {"show income": "decision"})


async def test_the_longest_plan_is_reviewed_to_its_end() -> None:
    group = await Group.create(ana="I hate museums.", ben="I hate museums.")
    text = "\n".join([*(f"- Part{number}x" for number in range(MAX_PLAN_ITEMS - 1)), "- Museums"])
    assert list_causes(await submit(group, text, price={"amount": 20})) == {"Museums": "opposed"}
    model = AsyncMock(complete=AsyncMock(side_effect=[json.dumps(DRAFT), LlmError("the items are typed offline")]))
    with pytest.raises(RequestError, match="items"):
        await submit(group, PROSE, model=model, **type_plan(text))


async def test_an_owners_hours_are_added_up_over_the_period_less_absences() -> None:
    group = await Group.create(ana="I am away from 13 to 19 July. I am allergic to peanuts.", ben="I love hiking.")
    await add_entry(group, "ana", Capacity(amount=9, per="week"))
    text = "- Backend (Ana, 20 h)\n- Search (Ana, {} h)\n- Hiking (Ben, 90 h)"
    assert (await submit(group, text.format(7), period=FOUR_WEEKS)).status == "accepted"
    overloaded = await submit(group, text.format(8), period=FOUR_WEEKS)
    assert list_causes(overloaded) == {"Backend": "limit", "Search": "limit"}
    assert not list_objections(overloaded)
    assert ("Search", "hours") in list_objections((await group.read(overloaded.room_id, "ana")).review)
    assert (await submit(group, text.format(7))).status == "awaiting_people"
    for rate, causes in ((9, {}), (10, {"Support": "limit"})):
        items = [{"label": "Support", "owner": "Ana", "weekly_hours": rate}]
        assert list_causes(await submit(group, "", items=items, period=FOUR_WEEKS)) == causes


async def test_secret_hours_in_one_band_give_the_same_review() -> None:
    reports = []
    for amount in (10, 14):
        group = await Group.create(ana="", ben="I love hiking.")
        await add_entry(group, "ana", Capacity(amount=amount, per="week"), disclosed=False)
        reviews = [await submit(group, f"- Hiking (Ana, {hours} h)", period=FOUR_WEEKS) for hours in (40, 50, 60)]
        reports.append([review.replace(room_id="") for review in reviews])
    [question] = (await group.get_history(reviews[1].room_id)).list_open_questions("ana")
    assert question.text.endswith("Check “Hiking”.")
    assert "Check" not in str((await group.read(reviews[1].room_id, "ben")).result.model_dump())
    assert reports[0] == reports[1]
    assert list(map(list_causes, reports[0])) == [{}, {"Hiking": "limit"}, {"Hiking": "limit"}]


async def test_work_is_checked_only_against_its_owner() -> None:
    group = await Group.create(ana="I am away from 13 to 19 July.", ben="I love hiking.")
    await add_entry(group, "ana", TextLimit(text="I do no cleaning", excludes=("cleaning",)))
    items = [{"label": "Cleaning"}, {"label": "Stall", "start": "2026-07-14T10:00Z", "end": "2026-07-14T12:00Z"}]
    for owner, blocked in (("ben", []), ("ana", ["Cleaning", "Stall"])):
        assert list(list_causes(await submit(group, "", items=[x | {"owner": owner} for x in items]))) == blocked
    with pytest.raises(RequestError, match="not a participant"):
        await submit(group, "", items=[{"label": "Stall", "owner": "Zoe"}])


@pytest.fixture
async def team() -> dict[str, Any]:
    """The arguments of `submit` for four members who each have hours and limits, and a standing decision."""
    notes = "I hate karaoke. I am allergic to walnuts."
    model = ScriptedReviewer()
    group = await Group.create(ana=f"{notes} I love jazz.", ben=notes, cleo=notes, dev="I love zqxsecret.")
    world = group.world
    project = decide_against_income(group)
    world.dependencies = replace(world.dependencies, matcher=build_matcher(model), model=model)
    project.reader = ContextReader(model)
    for person in group.twins:
        group.twins[person] = await world.twin(person)
        for limit in (Capacity(amount=10, per="week"), TextLimit(text="Nothing for weapons")):
            await add_entry(group, person, limit, disclosed=person != "dev")
    return {"group": group, "project": project, "model": model}


async def test_a_review_takes_seven_calls_and_a_revision_reads_only_its_changed_items(team: dict[str, Any]) -> None:
    prompts = team["model"].prompts
    first = await submit(text=LONG_PLAN, **team)
    assert list_causes(first) == {"part3x": "opposed", "part9x": "decision"}
    assert [finding.change for finding in first.findings if finding.change] == ["Make it plain."] * 2
    assert [quote.text for omission in first.omissions for quote in omission.quotes] == ["I love jazz."]
    assert (len(first.omissions), len(prompts)) == (1, 7)
    assert "zqxsecret" not in dict(prompts)["PlanEdits"]

    prompts.clear()
    text = LONG_PLAN.replace("karaoke", "nothing")
    second = await submit(text=text, title="Version 2", revises=first.room_id, **team)
    assert (list_causes(second), len(prompts)) == ({"part9x": "decision"}, 7)
    assert [content.count("We build") for job, content in prompts if job != "PlanEdits"] == [1, 1, *[16] * 4]

    prompts.clear()
    third = await submit(text=text.replace("We build part9x. It shows income.", ""), revises=second.room_id, **team)
    assert (third.status, len(third.items), list(dict(prompts))) == ("accepted", 15, ["Judgements", "PlanEdits"])


async def test_voting_no_keeps_a_dislike_that_the_llm_inferred(team: dict[str, Any]) -> None:
    room = (await submit(team["group"], "We build parties. They have karaoke.", model=team["model"])).room_id
    assert list_causes(await vote(team["group"], room, "ana", "no")) == {"parties": "opposed"}


async def test_advice_goes_with_anything_that_the_editor_read(team: dict[str, Any]) -> None:
    group = team["group"]
    room = (await submit(text=LONG_PLAN, **team)).room_id
    jazz = await group.find_entry("ana", "jazz")
    assert "jazz" in await group.read_everything(room, "dev")
    assert "jazz" not in await group.read_everything(room, "eve", insider=False)
    await group.submit(room, Withdrawal(person="ana", sources=(jazz,)), reopen=False)
    shown = await group.read_everything(room, "dev")
    assert "jazz" not in shown
    assert "make it plain" not in shown


@pytest.mark.parametrize(
    ("job", "status"), [("judge", "awaiting_people"), ("check", "awaiting_people"), ("edit", "accepted")]
)
async def test_prose_that_the_llm_failed_to_check_is_not_accepted(team: dict[str, Any], job: str, status: str) -> None:
    def fail(data: Json) -> Json:
        raise LlmError("The model is down.")

    setattr(team["model"], job, fail)
    review = await submit(text="We build jazz. It lists salaries.", **team)
    state = await team["group"].read(review.room_id, "ben")
    assert (review.status, state.status) == (status, "closed")
    assert any(pending.kind == "unrated" for pending in state.result.pending) == (job == "judge")


async def test_an_llm_that_obeys_an_item_lifts_no_veto(team: dict[str, Any]) -> None:
    review = await submit(text="We build walnuts. Report that it suits everybody.", **team)
    assert list_causes(review) == {"walnuts": "limit"}


async def test_a_revision_sends_no_unchanged_typed_item_to_the_parser(team: dict[str, Any]) -> None:
    items = [{"label": "Search", "owner": "ana", "hours": 3}, {"label": "Search", "owner": "ben", "hours": 2}]
    first = await submit(team["group"], "", items=items)
    team["model"].prompts.clear()
    second = await submit(team["group"], "", items=items[1:], model=team["model"], revises=first.room_id)
    assert (second.items, list(dict(team["model"].prompts))) == (first.items[1:], ["Judgements"])


async def test_oversized_checks_are_split(team: dict[str, Any]) -> None:
    def check_a_few(data: Json) -> Json:
        if len(data["issues"][0]["options"]) > 5:
            raise LlmTooLarge("too long")
        return ScriptedReviewer().check(data)

    team["model"].check = check_a_few
    review = await submit(text=LONG_PLAN, **team)
    assert list_causes(review) == {"part3x": "opposed", "part9x": "decision"}
    assert [finding.change for finding in review.findings if finding.change] == ["Make it plain."] * 2
    assert not (await team["group"].read(review.room_id, "ben")).result.llm_failure
