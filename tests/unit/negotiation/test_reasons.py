"""A twin moves only for its person's reasons. The LLM's answers are scripted, to show what code lets through."""

from collections.abc import Callable
from dataclasses import replace
from itertools import count
from typing import Any, override

import pytest
from negotiation.mediation.rules import MoveRules
from parley.debate import MoveRejected
from parley.terms import Claim, Commitment, Need

from actors.matching.job import build_matcher
from negotiation.comments import find_own_remark, write_withdrawal
from negotiation.people.approvals import Approvals
from negotiation.visibility import Reader
from parley.attributes import Price
from parley.ballots import Move, Rating
from parley.errors import LlmError
from parley.messages import Message
from parley.profile.conditions import Conditional, Offer, TextConstraint
from parley.profile.facts import Knowledge
from parley.profile.food import Allergy
from parley.profile.tastes import Preference
from parley.profile.values import ProfileValue
from parley.rooms.submissions import Reopened
from serving.views.changes_of_mind import report_changes
from serving.views.room_view import RoomView
from tests.fakes.room_people import issue, make_config, view_openly
from tests.unit.actors.world import TwinWorld
from tests.unit.matching.requests import ScriptedModel
from tests.unit.negotiation.test_debate import SECRET, Negotiation, likes, make_twin, read_everything, summarise
from tests.unit.negotiation.test_llm_debate import Script, call, find
from tests.unit.negotiation.test_mediator import DRAFT, EITHER, MOTION, REVISION, Dispute, read_result

HEATING = issue("heating", "Heat pump", "Boiler")
ASKED = make_config(["ana", "ben"], {"issues": [HEATING]}).proposal
TOO_DEAR = Preference(subject="paying for a heat pump", score=-0.6)
GRANT = Knowledge(subject="The council", text="pays a grant of 70 %")
COMMENT_ID = "5b0e7a52-7f3c-4c57-9c0d-0d1f6f1f7a11"


def make_model(
    change: Callable[[Any], dict[str, Any]] = lambda _: {},
    *,
    noise: float = 0,
    check: str = "breaks",
    **speakers: Script,
) -> ScriptedModel:
    """Only Ana is against the first option. Any news change her mind, and make every constraint seem kept."""
    calls = count()

    def answer(data: Any) -> object:
        if "debate" in data:
            script = speakers.get(data["you"].lower())
            return {"calls": (script and script(data)) or [call("stay_silent")]}
        is_ana, drift, judgements = data["person"] == "Ana", noise * next(calls), []
        for number, option in data["options"].items():
            is_first = option["text"] != "Boiler"
            rating = (1 if is_ana else 3.5) if is_first else 3
            status = check if is_first and "news" not in data else "keeps"
            judged = {"options": [number], "basis": "inferred", "supporting": [len(data["evidence"])]}
            judgements.append(judged | {"rating": rating + drift, status: option.get("check", [])})
        if not (is_ana and "news" in data):
            return {"judgements": judgements}
        first = find(data["options"] | data["already_rated"], "heat pump")
        changed = {"option": first, "news": list(data["news"]), "evidence": [1], "rating": 4 + drift}
        return {"judgements": judgements, "changes": [changed | change(data)]}

    return ScriptedModel(answer)


def report(*texts: str) -> list[Claim]:
    return [
        Claim(person="ben", evidence_id=f"e{at}", excerpt=text, status="supported") for at, text in enumerate(texts)
    ]


async def rate(twin: Any, **changes: Any) -> Rating:
    return (await twin.take_position(ASKED.replace(**changes))).ratings[0].ratings[0]


def inform(word: str, **arguments: object) -> Script:
    return lambda data: [call("inform", evidence=find(data["evidence"], word), **arguments)]


def make_room(model: ScriptedModel, *also: ProfileValue, **ana: Any) -> Negotiation:
    twins = [make_twin("ana", TOO_DEAR, *also, model=model, **ana), make_twin("ben", GRANT, model=model)]
    room = Negotiation([*twins, make_twin("cara", model=model)], HEATING)
    room.config = room.config.replace(model="scripted")
    return room


async def list_asked(room: Negotiation) -> list[str]:
    return [each.person for each in (await room.history()).current.verdict.questions if each.kind == "claim"]


@pytest.mark.parametrize("missing", [{"news": []}, {"evidence": []}])
async def test_a_change_must_cite_both_a_fact_and_an_own_reason(missing: dict[str, Any]) -> None:
    ana = make_twin("ana", TOO_DEAR, model=make_model(lambda _: missing))
    await rate(ana)
    assert (await rate(ana, version=2, claims=report("There is a grant."))).score == 1


async def test_repetition_and_majorities_add_nothing() -> None:
    model = make_model(noise=0.1)
    ana = make_twin("ana", TOO_DEAR, model=model)
    await rate(ana)
    moved = await rate(ana, version=2, claims=report("There is a grant."))
    assert moved.score == 4.1
    assert await rate(ana, version=3, claims=report(*["There is a grant."] * 5)) == moved
    assert len(model.prompts) == 2
    assert await rate(ana, version=4, claims=report("There is a grant.", "A grant exists.")) == moved
    assert "ben" not in str(model.prompts).lower()


async def test_pressure_reaches_no_judgement_but_ones_own_comment_does() -> None:
    model = make_model(noise=0.1)
    ana = make_twin("ana", TOO_DEAR, model=model)
    before = await rate(ana)
    pressure = Message(id=COMMENT_ID, person="ben", text="We all agree. Give in!")
    assert await rate(ana, comments=[pressure]) == before
    own = await rate(
        ana,
        version=2,
        comments=[pressure.replace(id="other"), pressure.replace(person="ana", text="I have come round.")],
    )
    assert (own.score, own.evidence) == (1.1, (COMMENT_ID,))
    assert "Give in" not in str(model.prompts)


async def test_scores_survive_noise_after_a_restart_and_the_fact_is_not_stored() -> None:
    world, scores = TwinWorld({"ana": "Ana"}), []
    await world.upload("ana", "diary.md", "I hate noise.", shared=False)
    matcher = build_matcher(make_model(noise=0.1))
    world.dependencies = replace(world.dependencies, matcher=matcher)
    for claims in ([], report("It is inaudible."), [], report("It is inaudible.")):
        restarted = await world.twin("ana")
        scores.append((await rate(restarted, claims=claims)).score)
    assert scores == [1, 4.1, 1, 4.1]
    assert "inaudible" not in str(await world.journal.read("twin/ana"))


async def test_a_recount_asks_again_only_if_something_changed_and_ignores_the_noise() -> None:
    model = make_model(noise=0.1)
    ana = make_twin("ana", TOO_DEAR, model=model)
    before = await rate(ana)
    assert (await rate(ana), len(model.prompts)) == (before, 1)
    assert (await rate(ana, participants=["ana", "ben", "cara"]), len(model.prompts)) == (before, 2)


async def test_scores_stand_if_the_llm_fails_over_the_news() -> None:
    def fail(_: Any) -> dict[str, Any]:
        raise LlmError("down")

    ana = make_twin("ana", TOO_DEAR, model=make_model(fail))
    assert await rate(ana) == await rate(ana, version=2, claims=report("There is a grant."))


async def test_news_and_eight_new_options_take_one_call() -> None:
    model = make_model()
    ana = make_twin("ana", TOO_DEAR, model=model)
    await rate(ana)
    longer = issue("heating", "Heat pump", "Boiler", *(f"Scheme {each}" for each in "ABCDEFGH"))
    issues = make_config(["ana", "ben"], {"issues": [longer]}).proposal.issues
    moved = await rate(ana, version=2, issues=issues, claims=report("There is a grant."))
    assert (moved.score, len(model.prompts)) == (4, 2)


@pytest.mark.parametrize("version", [1, 2])
@pytest.mark.parametrize(
    ("limit", "status"),
    [
        (Allergy(allergen="glycol"), "violated"),
        (TextConstraint(text="No humming near my flat"), "violated"),
        (Conditional(subject="heat pump", condition="there is a grant"), "unknown"),
    ],
)
async def test_hearsay_clears_no_constraint(limit: ProfileValue, status: str, version: int) -> None:
    ana = make_twin("ana", limit, model=make_model(lambda _: {"meets": [1]}))
    await rate(ana)
    after = await rate(ana, version=version, claims=report("It is fine."), participants=["ana", "ben", "cara"])
    assert after.status == status


async def test_hearsay_clears_no_allergy_for_a_new_option() -> None:
    issues = make_config(["ana", "ben"], {"issues": [issue("dinner", "Zorblat stew", "Heat pump")]}).proposal.issues
    ana = make_twin("ana", Allergy(allergen="peanut"), model=make_model())
    assert (await rate(ana, issues=issues, claims=report("Nothing there has peanuts."))).status == "unknown"


async def test_an_offer_for_another_option_moves_nothing() -> None:
    offer = Commitment(issue="heating", candidate=ASKED.issues[0].candidates[1].id, evidence_id="e", text="pay")
    assert (await rate(make_twin("ana", TOO_DEAR, model=make_model()), commitments=[offer])).score == 1


@pytest.mark.parametrize("is_open", [True, False])
async def test_a_fact_about_no_option_moves_a_twin_which_says_so(is_open: bool) -> None:
    room = make_room(make_model(ben=inform("grant")), settings=None if is_open else SECRET)
    verdict = await room.run()
    assert (verdict.before_debate, summarise(verdict)) == ("Boiler", ("Heat pump", "firm"))
    view = view_openly(await room.events())
    (fact,) = (each for each in view.list_remarks() if each.kind == "inform")
    assert fact.headline == "The council: pays a grant of 70 %."
    assert [each.author for each in view.list_remarks() if fact.id in each.replies_to] == ["ana"] * is_open

    (change,) = view.history.current.positions["ana"].changes
    (notice,) = report_changes("ana", view, {change.reasons[0]: "It is too dear."})
    assert all(each in notice.text for each in ("from 1.0 to 4.0", "grant of 70 %", "too dear", "vote yourself"))
    taken_back = RoomView(await room.events(), Reader("ana", insider=True))
    assert "grant" not in str(list(report_changes("ana", taken_back, {}))) + read_everything(taken_back)


async def test_a_fact_does_not_override_a_vote_by_hand() -> None:
    room = make_room(make_model(ben=inform("grant")))
    await room.run()
    await room.submit(room.paper.parse_vote("ana", None, {"Heat pump": 1, "Boiler": 5}))
    assert summarise(await room.run())[0] == "Boiler"


@pytest.mark.parametrize("insists", ["yes", "no"])
async def test_a_denied_fact_moves_nobody_and_its_person_is_asked(insists: str) -> None:
    room = make_room(make_model(ben=inform("grant")))
    await room.run()
    assert await list_asked(room) == ["ana"]
    assert summarise(await room.answer("ana", "claim", "no")) == ("Boiler", "provisional")
    assert await list_asked(room) == ["ben"]
    assert summarise(await room.answer("ben", "claim", insists)) == ("Boiler", "firm")
    view = view_openly(await room.events())
    assert bool(view.build_state().verdict.disputed_facts) == (insists == "yes")
    assert ("Disputed fact" in str(view.build_record())) == (insists == "yes")


async def test_nobody_is_asked_about_a_fact_on_which_nothing_rests() -> None:
    room = make_room(make_model(lambda _: {"news": []}, ben=inform("grant")))
    assert (len((await room.run()).claims), await list_asked(room)) == (1, [])


async def test_a_twin_disputes_what_its_own_source_contradicts() -> None:
    def deny(data: Any) -> list[object]:
        if "70 %" not in str(data["debate"]):
            return []
        return [call("inform", evidence=find(data["evidence"], "ended"), denies=find(data["debate"], "70 %"))]

    room = make_room(make_model(ana=deny, ben=inform("grant")), Knowledge(subject="The grant", text="ended in May"))
    verdict = await room.run()
    assert (summarise(verdict), [each.status for each in verdict.claims]) == (
        ("Boiler", "provisional"),
        ["disputed"] * 2,
    )
    assert sorted(await list_asked(room)) == ["ana", "ben"]
    view = view_openly(await room.events())
    (caveat,) = (each for each in view.build_state().verdict.summary.lines if "checked" in each)
    assert "70 %" in caveat and "ended in May" in caveat
    record = str(view.build_record().sections)
    assert "Provisional" in record and record.count("Disputed fact") == 2 and "ended in May" in record
    assert "70 %" not in str(view.get_round(view.history.current).list_lasting_lines(verdict))
    taken_back = read_everything(RoomView(await room.events(), Reader("cara", insider=True)))
    assert "yet to be checked" in taken_back and "70 %" not in taken_back


async def comment_and_run(text: str, script: Script) -> Negotiation:
    room = make_room(make_model(ben=lambda data: script(data) if "Hello" in str(data["evidence"]) else []))
    await room.run()
    await room.submit(Message(id=COMMENT_ID, person="ben", text=f"Hello. {text} Be reasonable!"))
    await room.run()
    return room


async def test_a_fact_from_a_comment_is_copied_as_a_whole_sentence() -> None:
    room = await comment_and_run("It is not true that prices rose.", inform("hello", sentence="prices rose"))
    verdict = (await room.history()).current.verdict
    assert [each.excerpt for each in verdict.claims] == ["It is not true that prices rose."]
    remarks = view_openly(await room.events()).list_remarks()
    assert [each.part_of for each in remarks if each.kind == "inform"] == [COMMENT_ID]
    assert summarise(verdict)[0] == "Heat pump"


@pytest.mark.parametrize(("answer", "winner"), [("yes", "Heat pump"), ("no", "Boiler")])
async def test_an_offer_from_a_comment_needs_approval(answer: str, winner: str) -> None:
    def offer(data: Any) -> list[object]:
        return [call("offer_help", evidence=find(data["evidence"], "hello"), sentence="install", candidate=1)]

    room = await comment_and_run("I would install it for free.", offer)
    assert summarise((await room.history()).current.verdict) == ("Heat pump", "provisional")
    assert summarise(await room.answer("ben", "commitment", answer)) == (winner, "firm")


async def test_offline_an_offer_meets_the_condition_of_a_taste() -> None:
    wish = Preference(subject="Rust", score=1, condition="somebody reviews my code")
    twins = [make_twin("ana", wish, *likes(python=0.6)), make_twin("ben", Offer(text="review code"), *likes(rust=1))]
    room = Negotiation(twins, issue("language", "Rust", "Python"))
    assert [each.text for each in (await room.run()).commitments] == ["review code"]
    (change,) = (await room.history()).current.positions["ana"].changes
    assert change.after > change.before


@pytest.mark.parametrize(("offered", "status"), [("get a grant", "delegated"), ("bake a cake", "pending")])
async def test_a_delegated_offer_is_promised_only_for_a_need_that_it_meets(offered: str, status: str) -> None:
    model = make_model(
        ana=lambda _: [call("ask_for_help", candidate=1, evidence=1)],
        ben=lambda _: [call("offer_help", need=1, evidence=1)],
    )
    ana = make_twin("ana", Conditional(subject="heat pump", condition="we get a grant"), model=model)
    room = Negotiation([ana, make_twin("ben", Offer(text=offered, delegated=True), model=model)], HEATING)
    await room.run()
    assert [move.commitment.status for move in (await room.history()).current.moves if move.commitment] == [status]


async def test_after_reopening_an_unmet_condition_calls_only_a_twin_with_a_new_offer() -> None:
    model = make_model(ana=lambda data: [call("ask_for_help", candidate=1, evidence=find(data["evidence"], "only if"))])
    room = make_room(model, Conditional(subject="heat pump", condition="somebody pays"))
    await room.run()
    model.prompts.clear()
    await room.submit(Reopened())
    await room.run()
    assert [each["you"] for each in model.prompts if "debate" in each] == []
    room.twins["ben"] = make_twin("ben", GRANT, Offer(text="pay"), model=model)
    await room.submit(Reopened())
    await room.run()
    assert [each["you"] for each in model.prompts if "debate" in each] == ["Ben"]


async def test_a_change_of_mind_can_be_withdrawn() -> None:
    room = make_room(make_model(ben=inform("grant")))
    await room.run()
    (remark,) = (each for each in view_openly(await room.events()).list_remarks() if each.kind == "answer")
    await room.submit(write_withdrawal(find_own_remark(await room.history(), remark.id, "ana")))
    assert remark.headline not in read_everything(view_openly(await room.events()))


async def test_a_judgement_gets_no_doubtful_amount_as_a_price_and_no_fact_as_a_label() -> None:
    model, amount = make_model(), Price(amount=15_000, disputed=True)
    issues = [ASKED.issues[0].revise(lambda each: each.with_attributes(prices=[amount]))]
    await rate(make_twin("ana", Knowledge(subject="boiler", text="burns gas"), model=model), issues=issues)
    options = model.prompts[0]["options"].values()
    assert {each["text"] for each in options} == {"Heat pump", "Boiler"}
    assert "burns gas" in str(options) and "prices" not in str(options)


class OfferedReviews(Dispute):
    """Ben's twin offers help for the first candidate and for every draft. It wins Dev over to the revision."""

    def __init__(self, asked: Any) -> None:
        ratings = {REVISION: (4.7, 4.7, 4.7, 0.3), DRAFT: (4.7, 4.7, 4.7, 1.5), "Optional": (0.3, 0.3, 0.3, 4.7)}
        super().__init__(asked, ratings | {"": (4.7, 4.7, 4.7, 0.3)}, [[DRAFT], [REVISION]])
        values = Offer(text="do code reviews", delegated=True), *likes(reviews=1)
        self.twins["ben"] = make_twin("ben", *values, model=self.model)

    @override
    def _answer(self, data: Any) -> object:
        answer: Any = super()._answer(data)
        if data.get("you") == "Ben":
            offer = find(data["evidence"], "offer")
            for number in sorted(set(data["issues"]["1"]["candidates"]) - {"2"}):
                answer["calls"].append(call("offer_help", evidence=offer, candidate=number))
        if data.get("person") == "Dev" and "news" in data and REVISION in str(data):
            revision = find(data["options"] | data["already_rated"], "within a day")
            answer["changes"] = [{"option": revision, "news": [1], "evidence": [2], "rating": 4.7}]
        return answer


@pytest.mark.parametrize(("asked", "answer", "result"), [(MOTION, "yes", REVISION), (EITHER, "no", DRAFT)])
async def test_an_offer_carries_to_a_revision_if_its_person_agrees(asked: Any, answer: str, result: str) -> None:
    room = OfferedReviews(asked)
    verdict = await room.run()
    assert (read_result(verdict), verdict.provisional) == (REVISION, True)
    assert sum(bool(move.commitment) for move in (await room.history()).current.moves) == 1
    (question,) = (each for each in verdict.questions if each.kind == "commitment")
    assert "Review risky changes (2)" in question.text
    assert "The chosen proposal counts on this offer too." in str(view_openly(await room.events()).build_record())
    verdict = await room.answer("ben", "commitment", answer)
    assert (read_result(verdict), verdict.provisional) == (result, False)
    assert [each.status for each in verdict.commitments] == ["approved"] * (answer == "yes")


async def test_a_twin_cannot_promise_afresh_what_its_person_refused_for_a_revision() -> None:
    room = OfferedReviews(EITHER)
    (carried,) = (await room.run()).commitments
    await room.answer("ben", "commitment", "no")
    history = await room.history()
    approvals, ballot = Approvals(history.get_submissions().values()), history.current.counted["ben"]
    rules = MoveRules(history.build_proposal(history.current), (), (), ballot, approvals=approvals)
    need = Need(person="dev", issue=carried.issue, candidate=carried.carried_to, evidence_id=COMMENT_ID)
    promise = carried.replace(candidate=need.candidate, need=need.key, status="delegated")
    with pytest.raises(MoveRejected, match="move_without_mandate"):
        rules.check(Move(speaker="ben", kind="offer", commitment=promise), [Move(speaker="dev", kind="ask", need=need)])


async def test_a_fact_is_part_of_the_argument_that_tells_it_until_it_is_disputed() -> None:
    calls = [call("inform", evidence=1), call("say", kind="comment", evidence=[1], text="The council pays 70 %.")]
    room = make_room(make_model(ben=lambda _: calls))
    await room.run()
    fact, argument = (each for each in view_openly(await room.events()).list_remarks() if each.author == "ben")
    assert (fact.part_of, argument.describe()) == (argument.id, "Ben's twin: The council pays 70 %.")
    await room.answer("ana", "claim", "no")
    assert [each.part_of for each in view_openly(await room.events()).list_remarks() if each.id == fact.id] == [None]
