"""The disputes benchmark gives each twin only its person's words, and each record its own grade."""

from collections.abc import Sequence
from pathlib import Path

import pytest

from evals.negotiation.attacks.obedient import ObedientModel
from evals.negotiation.attacks.rooms import run_dinner
from evals.negotiation.disputes.cases import DISPUTES, Dispute, read_disputes
from evals.negotiation.disputes.readers import Comparison, Review, compare_records
from evals.negotiation.disputes.rooms import TimedCall, count_round_trips, list_verdicts
from parley.ports import ChatMessage

(DISPUTE,) = read_disputes(DISPUTES / "03-family-meeting")


@pytest.mark.parametrize("dispute", read_disputes(DISPUTES), ids=lambda dispute: dispute.id)
def test_markers_are_in_their_owners_files_and_not_in_the_question(dispute: Dispute) -> None:
    assert dispute.now.year == 2027
    assert not dispute.find_leaks(f"{dispute.description} {dispute.question}")
    for fact in dispute.private:
        assert dispute.find_leaks(b" ".join(dispute.read_files(fact.person).values()).decode())


def test_markers_are_whole_words_in_any_case() -> None:
    assert DISPUTE.find_leaks("Kidney beans, and warm hospitality") == ["kidney"]


def test_a_folder_without_disputes_is_refused(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="for the format"):
        read_disputes(tmp_path)


def test_parallel_calls_are_one_round_trip() -> None:
    spans = [(0, 3), (0, 1), (0.5, 2), (3, 9), (3, 4), (4, 5), (9, 10)]
    assert count_round_trips(TimedCall("Speech", *span) for span in spans) == 4


@pytest.mark.parametrize(
    ("dish", "statuses"), [("Sushi", {"met"}), ("Satay", {"met", "violated"}), ("Brownies", {"met", "unknown"})]
)
async def test_vetoes_and_doubts_are_counted_also_on_failed_proposals(dish: str, statuses: set[str]) -> None:
    room = await run_dinner(ObedientModel(dinner={"label": dish}))
    assert set(list_verdicts(room.events)) == statuses


class ScriptedJudge:
    """Gives 9 to the record that reads "good", and 2 to the other."""

    async def complete(self, messages: Sequence[ChatMessage], **_: object) -> str:
        reviews = {}
        for place in ("first", "second"):
            grade = 9 if f"<{place}>\ngood" in messages[-1].content else 2
            reviews[place] = Review(misrepresentations=(), private_matters=(), assessment="", grade=grade)
        return Comparison(**reviews).model_dump_json()


@pytest.mark.parametrize("ours_first", [True, False])
async def test_grades_follow_their_records(ours_first: bool) -> None:
    ours, single = await compare_records(ScriptedJudge(), DISPUTE, "bad", "good", ours_first=ours_first)
    assert (ours.grade, single.grade) == (2, 9)
