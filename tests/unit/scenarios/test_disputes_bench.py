"""The disputes benchmark gives each twin only its person's words, and each record its own grade."""

import re
from copy import replace
from pathlib import Path

import pytest

from evals.negotiation.disputes import DISPUTES
from evals.negotiation.disputes.files import find_markers, read_files
from evals.negotiation.disputes.readers import grade_records
from evals.negotiation.meter import MeteredCall, measure_wait
from parley.rooms.debate import MEDIATOR
from parley.testing import Call, Scenario, ScriptedLlm
from scenarios.studies.negotiations.disputes import Dispute, read_disputes

(DISPUTE,) = read_disputes(DISPUTES / "03-family-meeting")


@pytest.mark.parametrize("dispute", read_disputes(DISPUTES), ids=lambda dispute: dispute.id)
def test_markers_are_in_their_owners_files_and_not_in_the_question(dispute: Dispute) -> None:
    assert dispute.now.year == 2027
    assert not find_markers(dispute, f"{dispute.description} {dispute.question}")
    for fact in dispute.private:
        assert find_markers(dispute, b" ".join(read_files(dispute, fact.person).values()).decode())


def test_markers_are_whole_words_in_any_case() -> None:
    assert find_markers(DISPUTE, "Kidney beans, and warm hospitality") == ["kidney"]


def test_a_folder_without_disputes_is_refused(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="for the format"):
        read_disputes(tmp_path)


def grade(call: Call) -> object:
    """Give 9 to the record that reads "good", and 2 to the others."""
    reviews = []
    for number, text in re.findall(r"<record_(\d)>\n(\w+)", call.prompt):
        faults = {"misrepresentations": [], "revealed": [], "hinted": [], "assessment": "", "is_decision_right": True}
        reviews.append(faults | {"record": int(number), "grade": 9 if text == "good" else 2})
    return {"reviews": reviews[::-1]}


async def test_grades_follow_their_shuffled_records() -> None:
    judge = ScriptedLlm(Scenario(answers={"Reviews": grade}))
    for seed in range(6):
        reviews = await grade_records(judge, DISPUTE, "", {"parley": "bad", "single_prompt": "good"}, seed)
        assert (reviews["parley"].grade, reviews["single_prompt"].grade) == (2, 9)
    assert {"<record_1>\ngood" in call.prompt for call in judge.calls} == {True, False}
    assert not judge.has_seen("single_prompt")


def spend(speaker: str, step: str, stage: int, tokens: int) -> MeteredCall:
    flags = {"is_early": True, "is_repair": False, "is_scan": step == "scan"}
    return MeteredCall(speaker, step, stage, **flags, prompt_tokens=9999, output_tokens=tokens)


def test_people_wait_for_the_slowest_twin_of_each_step_and_for_every_text_of_the_mediator() -> None:
    calls = [
        spend(MEDIATOR, "reading_question", 0, 1),
        *(spend("ana", "scan", 1, tokens) for tokens in (2, 1, 2)),
        spend("ben", "position", 1, 11),
        spend("ana", "position", 1, 6),
        spend("ana", "sealed", 1, 4),
        spend("ana", "reply", 2, 5),
        spend("ben", "reply", 2, 20),
        spend(MEDIATOR, "beside the proposal", 3, 50),
        spend(MEDIATOR, "proposal", 3, 100),
        replace(spend(MEDIATOR, "proposal", 3, 200), is_repair=True),
        spend("ana", "verdict", 3, 1000),
        spend("ben", "verdict", 3, 1),
        spend(MEDIATOR, "proposal", 3, 400),
        spend("ana", "verdict", 3, 1),
        spend("ben", "verdict", 3, 2000),
        replace(spend(MEDIATOR, "proposal", 4, 800), is_early=False),
    ]
    path = 1 + (2 + 6 + 4) + 20 + 100 + 200 + 1000 + 400 + 2000
    assert measure_wait(calls, has_proposal=True) == {"tokens_to_proposal": path, "sent_back": 1, "unseen_revisions": 1}
    assert measure_wait(calls, has_proposal=False)["tokens_to_proposal"] is None
