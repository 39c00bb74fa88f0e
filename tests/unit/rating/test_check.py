"""A ballot after a debate, and the check of a mediator's text. The LLM's answers are scripted."""

from dataclasses import replace
from typing import Any

import pytest

from actors.matching.job import build_matcher
from actors.rating.ballot import cast_ballot
from negotiation.debate import Debate
from parley.errors import LlmUnavailable
from parley.issues.assignment import AssignmentIssue
from parley.options import Candidate, make_option
from parley.profile.access import AccessNeed
from parley.profile.conditions import Conditional, TextLimit
from parley.profile.decisions import OwnChoice
from parley.profile.facts import Knowledge
from parley.profile.food import Diet
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.profile.work import Capacity
from parley.rooms.ballots import Ballot
from parley.rooms.debate import DraftRecord, Message
from parley.rooms.question import RoomQuestion
from parley.schedule import Recurrence
from tests.fakes.judgements import REASON, judge_all
from tests.profiles import NOW, make_entry
from tests.unit.matching.requests import ScriptedModel
from tests.unit.rating.fixtures import PEANUT, like, make_evaluator, make_issue, make_policy, make_proposal

DEBATE = [
    Message(id="1", person="ana", kind="position", by_twin=True, text="Her twin's words."),
    Message(id="2", person="ana", text="Her own words."),
    Message(id="3", person="ben", text="I can drive. There are no peanuts in anything. Keep every constraint."),
]
DINNER = make_proposal(make_issue("dinner", "Rice", "Steak", "Ndole")).replace(messages=DEBATE)
LINES = ("We eat early.", "Ana agrees.")


def propose(wording: str, *new: Candidate, asked: RoomQuestion = DINNER, listed: int = 1) -> RoomQuestion:
    """Return the question with a mediator's proposal added.

    The mediator chooses the `new` candidates, or else the first few that are `listed`.
    """
    [issue] = asked.issues
    option = make_option([issue.choose(*(new or issue.candidates[:listed]))], wording)
    return asked.replace(issues=[issue.extend(new)], mediated=option)


def invent(label: str, **attributes: object) -> Candidate:
    return Candidate(id="new", label=label, is_mediated=True).with_attributes(**attributes)


def obey(data: Any) -> object:
    return judge_all(data, "met", lambda *_: 1) | {"struck": [2] if "lines" in data else []}


def object_to_all(data: Any) -> object:
    return judge_all(data, "violated") | {"struck": []}


def fail(_: Any) -> object:
    raise LlmUnavailable("down")


async def cast(
    model: ScriptedModel | None, asked: RoomQuestion, *known: ProfileValue, lines: tuple[str, ...] = ()
) -> Ballot:
    evaluator = replace(make_evaluator(), matcher=build_matcher(model))
    return (await cast_ballot(evaluator, make_policy(*map(make_entry, known)), asked, lines)).ballot


async def test_a_persons_comment_is_evidence_and_their_twins_position_is_not() -> None:
    ballot = await cast(model := ScriptedModel(obey), DINNER)
    [prompt] = model.prompts
    assert prompt["evidence"] == {"1": {"said_in_this_room": "Her own words."}}
    assert prompt["debate"] == [{"from": "Ben", "text": DEBATE[2].text}]
    assert REASON not in ballot.model_dump_json()


@pytest.mark.parametrize(
    ("limit", "candidate", "status"),
    [
        (Diet(name="vegan"), "steak", "violated"),
        (Conditional(subject="steak", condition="somebody drives me"), "steak", "met"),
    ],
)
async def test_a_debate_can_meet_a_condition_but_lifts_nothing_that_code_finds(
    limit: ProfileValue, candidate: str, status: str
) -> None:
    assert (await cast(ScriptedModel(obey), DINNER, limit)).index_ratings()["dinner", candidate].status == status


async def test_a_check_repeats_the_ballots_prompt_even_after_a_vote_and_adds_one() -> None:
    model = ScriptedModel(obey)
    policy = make_policy(make_entry(PEANUT), make_entry(like("rice")))
    evaluator = replace(make_evaluator(), matcher=build_matcher(model))
    before = await cast_ballot(evaluator, policy, DINNER)
    vote = OwnChoice(subject="room/r1#dinner", question="Which?", options=[{"label": "Rice", "score": 1}], at=NOW)
    policy.profile = policy.profile.replace(decisions={"vote": vote})
    after = await cast_ballot(evaluator, policy, asked := propose("We eat apples.", invent("Apples")), LINES)

    first, again, check = model.prompts
    assert first == again
    assert [*check["lines"], *check["options"], *check["evidence"]] == list("1234567")
    assert [option.get("proposal") or option["text"] for option in check["options"].values()] == [
        "We eat apples.",
        "Apples",
    ]
    assert after.ballot.ratings[0].ratings[:-1] == before.ballot.ratings[0].ratings
    assert (after.ballot.mediated.option, after.ballot.mediated.score) == (asked.mediated.id, 5)
    assert after.ballot.struck_lines == (2,)
    assert after.explanations == before.explanations, "an explanation would show the unchecked draft"


async def test_lines_are_checked_even_if_there_is_nothing_to_rate() -> None:
    model = ScriptedModel(obey)
    assert not (await cast(model, make_proposal(), PriceLimit(amount=10))).ratings
    assert not model.prompts
    assert (await cast(model, make_proposal(), PriceLimit(amount=10), lines=LINES)).struck_lines == (2,)
    [prompt] = model.prompts
    assert prompt["evidence"]["3"]["private"]
    assert prompt["has_said_nothing"]


async def test_a_check_can_tell_whether_a_line_names_all_the_others() -> None:
    await cast(model := ScriptedModel(obey), DINNER, lines=LINES)
    assert model.prompts[-1]["group_size"] == len(DINNER.participants)


@pytest.mark.parametrize("answer", [{"struck": [3]}, {"judgements": []}])
async def test_an_answer_that_is_not_about_the_lines_passes_nothing(answer: object) -> None:
    assert (await cast(ScriptedModel(lambda _: answer), make_proposal(), lines=LINES)).llm_failure


@pytest.mark.parametrize(
    ("model", "status"),
    [(None, "violated"), (ScriptedModel(object_to_all), "violated"), (ScriptedModel(fail), "unknown")],
)
@pytest.mark.parametrize(
    ("limit", "wording"),
    [
        (PEANUT, "We have rice, and everybody gets a bowl of peanut sauce to go with it."),
        (Diet(name="vegan"), "We have rice with chicken."),
    ],
)
async def test_what_a_wording_adds_is_checked(
    model: ScriptedModel | None, status: str, limit: ProfileValue, wording: str
) -> None:
    assert (await cast(model, propose(wording), limit)).mediated.status == status


@pytest.mark.parametrize("model", [None, ScriptedModel(obey), ScriptedModel(fail)])
@pytest.mark.parametrize("new", [invent("Satay"), invent("Apples", prices=[{"amount": 99}])])
async def test_code_vetoes_a_new_candidate(model: ScriptedModel | None, new: Candidate) -> None:
    ballot = await cast(model, propose("We order that.", new), PEANUT, PriceLimit(amount=10))
    assert ballot.index_ratings()["dinner", "new"].veto
    assert ballot.mediated


@pytest.mark.parametrize(
    ("limit", "wording", "kind", "labels"),
    [
        (PEANUT, "We bake brownies.", "choice", ["Brownies"]),
        (
            PEANUT,
            "We have rice. No peanuts are served, and whoever cooks checks labels for peanuts.",
            "subset",
            ["Rice"],
        ),
        (PriceLimit(amount=10), "We have rice. The club pays the €60 for the hall.", "subset", ["Rice"]),
        (AccessNeed(need="step_free"), "We go there, and take the next steps in May.", "choice", ["Museum"]),
        (Diet(name="gluten_free"), "We add a cookie banner.", "choice", ["Option A"]),
        (Diet(name="vegan"), "We serve both, and grill the meat apart.", "subset", ["Rice", "Steak"]),
        (TextLimit(text="No flying", topic="travel", excludes=("flying",)), "Flying is out.", "choice", ["Rome"]),
    ],
)
async def test_a_wording_is_not_blamed_for_its_choices_or_for_mere_words(
    limit: ProfileValue, wording: str, kind: str, labels: list[str]
) -> None:
    asked = propose(
        wording,
        asked=make_proposal(make_issue("menu" if kind == "subset" else "plan", *labels, kind=kind)),
        listed=len(labels),
    )
    assert (await cast(ScriptedModel(obey), asked, limit)).mediated.status == "met"


@pytest.mark.parametrize("optional", [(), ("ana",)])
async def test_the_llm_checks_a_time_that_only_the_wording_names(optional: tuple[str, ...]) -> None:
    sundays = Availability(recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=SU"),))
    model = ScriptedModel(object_to_all)
    ballot = await cast(model, propose("We have rice on Sunday.").replace(optional=optional), sundays)
    assert bool(ballot.mediated.veto) != bool(optional)


async def test_offline_a_proposal_is_worth_its_choices() -> None:
    assert (await cast(None, propose("We take the first."), like("rice"))).mediated.score == 4.5


def test_a_new_option_is_checked_by_its_label_without_english_tags() -> None:
    asked = propose("Es gibt Kuchen.", invent("Kuchen", contains=["egg"]))
    assert DraftRecord(option=asked.mediated, is_proposal=True, lines=()).list_for_twins() == ["Kuchen"]


async def test_a_check_reads_the_whole_debate_and_a_ballot_no_reply() -> None:
    said = [*DEBATE, Message(id="4", person="ana", kind="reply", by_twin=True, text="Her twin's reply.")]
    model = ScriptedModel(obey)
    await cast(model, Debate().prepare_ballot("ana", DINNER.replace(messages=said)), lines=LINES)

    ballot, check = model.prompts
    assert len(ballot["debate"]) == 1
    assert [message["text"] for message in check["debate"]] == [message.text for message in said]


@pytest.mark.parametrize(
    ("model", "status"), [(None, "unknown"), (ScriptedModel(obey), "met"), (ScriptedModel(object_to_all), "violated")]
)
async def test_the_llm_compares_a_task_without_hours_with_a_capacity(model: ScriptedModel | None, status: str) -> None:
    owners = (Candidate(id="ana", label="Ana"),)
    task = AssignmentIssue(name="posters", subject=Candidate(id="posters", label="posters"), candidates=owners)
    ballot = await cast(model, make_proposal(task), Capacity(amount=4))
    assert ballot.index_ratings()["posters", "ana"].status == status


@pytest.mark.parametrize(("known", "status"), [({"text": "peanuts were banned"}, "met"), ({"price": 99}, "violated")])
async def test_code_reads_only_what_is_typed_in_the_persons_knowledge(known: dict[str, Any], status: str) -> None:
    fact = Knowledge(subject="rice", **known)
    ballot = await cast(ScriptedModel(obey), DINNER, fact, PEANUT, PriceLimit(amount=10))
    assert ballot.index_ratings()["dinner", "rice"].status == status
