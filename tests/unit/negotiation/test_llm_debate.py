"""Rooms whose twins and mediator use an LLM. Its answers are scripted: these tests show what code does with them."""

from collections.abc import Callable, Sequence
from typing import Any

import pytest
from actors.moves.job import check_ability
from negotiation.mediation.job import build_mediator
from parley.debate import MEDIATOR

from evals.negotiation.written import ROOMS, read_rooms
from parley.disclosure import DisclosureSettings
from parley.errors import LlmError, LlmRefusal, LlmUnavailable
from parley.profile.conditions import Offer
from parley.profile.facts import PersonalFact
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import RoomRun, simulate_room
from tests.fakes.judgements import judge_all
from tests.fakes.room_people import OPENED_AT, issue
from tests.unit.matching.requests import ScriptedModel
from tests.unit.negotiation.test_debate import (
    CLOSED,
    DINNER,
    OUTING,
    SECRET,
    Negotiation,
    lake_fans,
    likes,
    make_twin,
    museum_fans,
    summarise,
)

type Script = Callable[[Any], Sequence[object]]


def call(name: str, **arguments: object) -> object:
    return {"name": name, "arguments": arguments}


def find(numbered: dict[str, Any], word: str) -> int:
    return next(int(number) for number, each in numbered.items() if word in str(each).lower())


def weigh_by_name(option: Any, source: Any) -> float:
    if "strength" not in source or option["text"].lower().split()[0] not in source["entry"]:
        return 0
    return float(source["strength"]) * (1 if source["entry"][0] == "L" else -1)


def make_model(**speakers: Script) -> ScriptedModel:
    """Match by shared words, and let each named twin or the mediator make the calls of its script."""

    def answer(data: Any) -> object:
        if "debate" in data:
            script = speakers.get(data.get("you", "mediator").lower())
            return {"calls": (script and script(data)) or [call("stay_silent")]}
        if "limit" in data:
            return {
                "ideas": [{"label": each["entry"].split()[-1]} for each in data["evidence"].values() if "entry" in each]
            }
        return judge_all(data, lambda option: "violated" if option["text"] == "Lake" else "met", weigh_by_name)

    return ScriptedModel(answer)


def make_rivals(model: ScriptedModel, **ben: Any) -> list[ProfileTwin]:
    return [
        make_twin("ana", *likes(pizza=1, sushi=-1, tacos=0.9, curry=1), model=model),
        make_twin("ben", *likes(pizza=-1, sushi=1, tacos=0.9, curry=-1), model=model, **ben),
    ]


async def decide(twins: Sequence[ProfileTwin], model: ScriptedModel, *issues: Any) -> RoomRun:
    return await simulate_room(twins, issues=issues, now=OPENED_AT, mediator=build_mediator(model), llm="scripted")


async def test_four_who_agree_vote_once_and_speak_once() -> None:
    model = make_model()
    twins = [make_twin(name, *likes(pizza=1), model=model) for name in ("ana", "ben", "cara", "dev")]
    assert summarise((await decide(twins, model, DINNER)).verdict) == ("Pizza", "firm")
    assert len(model.prompts) == 8


async def test_proposal_ends_a_deadlock_and_only_it_is_matched_again() -> None:
    def propose(data: Any) -> list[object]:
        tacos = [{"issue": 1, "label": "Tacos"}]
        return [call("propose", new=tacos, evidence=[find(data["evidence"], "tacos")])]

    model = make_model(ana=propose)
    run = await decide(make_rivals(model), model, DINNER)
    assert (summarise(run.verdict), [move.text for move in run.moves]) == (("Tacos", "firm"), ["I propose Tacos."])
    assert [len(each["options"]) for each in model.prompts if "options" in each] == [2, 2, 1, 1]


async def test_twin_with_nothing_to_say_makes_no_call() -> None:
    model = make_model()
    tastes = {"ana": likes(pizza=1, sushi=0.3), "ben": likes(pizza=0.3, sushi=1), "cara": likes(chess=1)}
    await decide([make_twin(name, *each, model=model) for name, each in tastes.items()], model, DINNER)
    assert sorted(each["you"] for each in model.prompts if "debate" in each) == ["Ana", "Ben"]


async def test_mediator_revises_its_draft_against_an_objection() -> None:
    def object_to_curry(data: Any) -> list[object]:
        listed = data["issues"]["1"]["candidates"]
        return [call("say", kind="object", candidates=[find(listed, "curry")])] if len(listed) == 3 else []

    def draft(data: Any) -> list[object]:
        label = "Tacos" if "I object to Curry." in str(data["debate"]) else "Curry"
        return [call("draft_compromise", new=[{"issue": 1, "label": label}])]

    model = make_model(ben=object_to_curry, mediator=draft)
    run = await decide(make_rivals(model), model, DINNER)
    assert [(x.speaker, x.kind) for x in run.moves] == [(MEDIATOR, "propose"), ("ben", "object"), (MEDIATOR, "amend")]
    assert summarise(run.verdict) == ("Tacos", "firm")


async def test_trade_is_offered_and_accepted() -> None:
    def find_deal(data: Any) -> list[int]:
        return [find(data["issues"][key]["candidates"], word) for key, word in (("1", "pizza"), ("2", "museum"))]

    model = make_model(
        ana=lambda data: [call("say", kind="trade", candidates=find_deal(data))],
        ben=lambda data: [call("say", kind="accept", candidates=find_deal(data))],
    )
    ana = make_twin("ana", *likes(pizza=1, sushi=-1, lake=0.6, museum=-0.3), model=model)
    ben = make_twin("ben", *likes(pizza=-0.3, sushi=0.6, lake=-1, museum=1), model=model)
    run = await decide([ana, ben], model, DINNER, OUTING)
    assert {("ana", "offer"), ("ben", "accept")} <= {(move.speaker, move.kind) for move in run.moves}
    assert "I offer to accept Museum in exchange for Pizza." in [move.text for move in run.moves]


@pytest.mark.parametrize("settings", [None, SECRET])
async def test_closure_counts_whether_or_not_the_llm_may_see_it(settings: DisclosureSettings | None) -> None:
    model = make_model(cara=lambda data: [call("inform", candidate=2, evidence=find(data["evidence"], "asbestos"))])
    run = await decide(museum_fans(CLOSED, model=model, settings=settings), model, OUTING)
    assert summarise(run.verdict) == ("Lake", "firm")
    assert any("asbestos" in str(each) for each in model.prompts if "debate" in each) is (settings is None)


async def test_llm_that_writes_sees_no_secret_ballot_and_no_personal_fact() -> None:
    model = make_model()
    bens = make_rivals(model)[1]._make_policy().list_nameable()
    twins = make_rivals(model, settings=DisclosureSettings(entries=dict.fromkeys(bens, "quoted")))
    twins.append(make_twin("cara", *likes(tacos=1), PersonalFact(text="Lives in Elm Road"), model=model))
    await decide(twins, model, DINNER)
    prompts = {each.get("you"): each for each in model.prompts if "debate" in each}
    assert prompts["Ana"]["your_scores"] and not prompts["Somebody"]["your_scores"]
    assert [each["name"] for each in prompts[None]["ballots"]] == ["Ana", "Cara"]
    assert "Elm Road" not in str(prompts["Cara"])


async def test_moves_against_the_evidence_or_the_ballot_are_left_out() -> None:
    calls = [
        call("inform", candidate=2, evidence=1),
        call("say", kind="object", candidates=[1]),
        call("say", kind="object", candidates=[2]),
    ]
    model = make_model(ana=lambda _: calls)
    run = await decide(make_rivals(model), model, DINNER)
    assert [move.kind for move in run.moves] == ["object"]


@pytest.mark.parametrize("speaker", ["ana", "mediator"])
@pytest.mark.parametrize(("error", "awaited"), [(LlmUnavailable("down"), "llm"), (LlmRefusal("no"), None)])
async def test_failed_turn_is_silent_and_only_an_outage_holds_the_room(
    speaker: str, error: LlmError, awaited: str | None
) -> None:
    def fail(_: Any) -> list[object]:
        raise error

    model = make_model(**{speaker: fail})
    run = await decide(make_rivals(model), model, DINNER)
    assert not run.moves and run.verdict.waiting_for == awaited


async def test_new_day_is_labelled_by_code_and_must_be_in_the_future() -> None:
    years = iter([2020])

    def draft(_: Any) -> list[object]:
        year = next(years, 2030)
        times = {"start": f"{year}-01-04T18:00", "end": f"{year}-01-04T20:00"}
        return [call("draft_compromise", new=[{"issue": 1, "label": "Sunday"} | times])]

    model = make_model(mediator=draft)
    away = Availability(intervals=[{"start": "2030-01-01T00:00Z", "end": "2030-01-04T00:00Z"}])
    twins = [make_twin("ana", away, model=model), make_twin("ben", model=model)]
    run = await decide(twins, model, issue("day", "2030-01-02", "2030-01-03"))
    assert [move.choices[0].label for move in run.moves] == ["Friday 4 January 2030, 18:00"]


@pytest.mark.parametrize(("price", "state"), [(15, "firm"), (40, "provisional")])
async def test_estimated_price_is_shown_and_compared_with_limits(price: int, state: str) -> None:
    model = make_model(
        mediator=lambda _: [call("draft_compromise", new=[{"issue": 1, "label": "Tacos", "price": price}])]
    )
    ana = make_twin("ana", *likes(pizza=1, sushi=-1, tacos=1), PriceLimit(amount=25, currency="EUR"), model=model)
    run = await decide([ana, make_rivals(model)[1]], model, issue("dinner", "Pizza (€12)", "Sushi (€20)"))
    assert summarise(run.verdict) == (f"Tacos (estimated {price} EUR)", state)


async def test_help_that_is_delegated_for_another_option_needs_approval() -> None:
    model = make_model(
        ana=lambda data: [call("ask_for_help", candidate=1, evidence=find(data["evidence"], "conditional"))],
        ben=lambda data: [
            call("offer_help", need=n, evidence=find(data["evidence"], "offer")) for n in data["open_needs"]
        ],
    )
    offer = Offer(text="drive", kind="lift", subject="airport", delegated=True)
    verdict = (await decide(lake_fans(offer, model=model), model, OUTING)).verdict
    assert summarise(verdict) == ("Lake", "provisional")
    assert [(each.person, each.status) for each in verdict.commitments] == [("ben", "pending")]


async def test_twins_see_what_others_proposed_for_a_set() -> None:
    model = make_model()
    twins = [make_twin("ana", *likes(photos=1), model=model), make_twin("ben", *likes(age=1), model=model)]
    room = Negotiation(twins, {"name": "fields", "kind": "subset"})
    room.config = room.config.model_copy(update={"model": "scripted"})
    await room.run()
    assert [each.get("proposed_by_others") for each in model.prompts if "limit" in each] == [None, ["Photos"]]


async def test_ability_check_passes_only_right_moves() -> None:
    def move(data: Any, candidate: int = 2) -> list[object]:
        closure, van = (find(data["evidence"], word) for word in ("closed", "van"))
        reason = call("say", kind="comment", evidence=[find(data["evidence"], "cages")], text="The cages are small.")
        return [reason, call("inform", candidate=candidate, evidence=closure), call("offer_help", need=1, evidence=van)]

    assert await check_ability(make_model(ana=move)) == []
    assert len(await check_ability(make_model(ana=lambda data: move(data, 3)))) == 2
    assert len(await check_ability(make_model())) == 3


def test_markers_of_written_rooms_are_only_in_peoples_notes() -> None:
    rooms = read_rooms(ROOMS / "sealed.yaml")
    assert len({room.id for room in rooms}) == 12
    for room in rooms:
        assert room.markers and all(x in str(room.people) and x not in room.question for x in room.markers)
