"""Vote prediction on synthetic groups, accuracy metrics against hand-computed values, and style."""

from datetime import UTC, datetime
from statistics import fmean

import numpy as np
import pytest

from actors.chat.project_context import SharedContext
from actors.faithfulness import (
    describe_tendencies,
    list_likenesses,
    measure_calibration_error,
    measure_faithfulness,
    measure_kendall_tau,
    measure_top1,
)
from actors.profile.voice import build_style_prompt, derive_tuning, extract_own_writing, measure_manner
from evals.faithfulness.bench_twin import BenchEmbedder, BenchTwin
from parley.profile.decisions import AnswerRating, OwnChoice, RatedOption
from parley.text.style import WritingStyle
from tests.fakes.events import make_chat_turn
from tests.profiles import make_profile
from tests.unit.actors.world import TwinWorld

AT = datetime(2026, 1, 1, tzinfo=UTC)
PROFILE = make_profile()


def make_decision(own: list[float], expected: list[float]) -> OwnChoice:
    both = enumerate(zip(own, expected, strict=True), 1)
    rated = tuple(RatedOption(label=f"€{n}0", score=score, expected=guess) for n, (score, guess) in both)
    return OwnChoice(subject="s", question="Which?", options=rated, at=AT)


def test_agreement_is_measured_with_ties() -> None:
    tied = make_decision([5, 3, 1], [4, 4, 0])
    assert (measure_top1(tied), measure_kendall_tau(tied)) == (0.5, pytest.approx(2 / 6**0.5))
    assert measure_kendall_tau(make_decision([5, 1], [2.5, 2.5])) is None
    assert measure_calibration_error(np.array([0.9, 0.9, 0.2]), np.array([1, 0, 0])) == pytest.approx(1 / 3)
    assert measure_faithfulness([make_decision([5, 1, 1, 1], [2.5] * 4)], [], None).calibration_error == 0
    two = [tied, make_decision([1, 5], [1, 1])]
    assert "Took what the twin put first in 0 of 4 decisions." in describe_tendencies(two * 2)
    assert "decisions" not in " ".join(describe_tendencies(two))


def test_alerts_for_drift_and_likeness_but_not_noise() -> None:
    hit = make_decision([5, 1], [4, 2])
    miss = make_decision([1, 5], [4, 2])
    alike, apart = ({"ana": {"a": 5, "b": 1}, "bo": {"a": score, "b": 2}} for score in (4, 0))
    fallen = measure_faithfulness([hit] * 14 + [miss] * 6, [], fmean(list_likenesses("ana", [alike] * 3)))
    assert (fallen.drift, fallen.likeness, fallen.has_alert("drift"), fallen.has_alert("likeness")) == (
        0.6,
        1,
        True,
        True,
    )
    assert (
        measure_faithfulness([hit] * 18 + [miss] * 2, [], fmean(list_likenesses("ana", [alike, alike, apart]))).alerts
        == ()
    )
    assert list_likenesses("ana", [alike, alike, {}]) == []


def test_low_ratings_of_long_answers_request_brevity() -> None:
    rating = AnswerRating(evidence=("1",), manner=measure_manner("word " * 50), voice=1)
    assert "few words" in build_style_prompt(
        PROFILE.model_copy(update={"tuning": derive_tuning([rating] * 2)}), WritingStyle()
    )
    assert derive_tuning([rating.model_copy(update={"voice": None, "content": 1})]) == PROFILE.tuning


@pytest.mark.parametrize(("role", "own"), [("person", "so true"), ("guest", ""), ("twin", "")])
def test_only_the_persons_own_part_of_a_message_is_their_writing(role: str, own: str) -> None:
    pasted = {} if role == "twin" else {"pasted": [(0, 10)]}
    assert extract_own_writing(make_chat_turn("Dear all. so true", role, **pasted)) == own


async def test_private_entry_is_removed_from_shared_text() -> None:
    world = TwinWorld({"ana": "Ana", "bo": "Bo"}, keyless=True)
    text = (
        "# Me\n\n## Likes\n- karaoke\n\n## More\nDislikes: liver, tripe\n\n"
        "I have spent many long years up in the far north of the country. I hate skiing, but I love\nsaunas.\n"
    )
    await world.upload("ana", "me.md", text)
    ana = await world.twin("ana")
    bo = await world.twin("bo")
    entries = {entry.value.subject: entry.id for entry in (await ana.memory.profile()).current}

    async def shared() -> str:
        return str(await SharedContext(bo.person, world.dependencies).search("trip", "", 9))

    for thing in ("karaoke", "liver", "saunas"):
        assert thing in await shared()
        await ana.editor.correct(entries[thing], "private", thing)
        assert thing not in await shared()


async def test_a_choice_says_nothing_about_other_options() -> None:
    tom = await BenchTwin(BenchEmbedder()).activate()
    await tom.send_message("I enjoy bowling.")
    await tom.choose(await tom.recommend("What to do on Sunday?", ["Museum", "Bowling", "Swimming"]), "Museum")
    unrelated = (await tom.recommend("Where to?", ["Lisbon", "Turkey", "Stay home"])).advice
    assert {advice.verdict.rating for advice in unrelated} == {None}
    assert (await tom.recommend("Team night?", ["Karaoke", "Bowling"])).advice[0].option.label == "Bowling"
    assert (await tom.recommend("Which outing?", ["Karaoke", "Museum"])).advice[0].option.label == "Museum"


async def test_shared_words_do_not_reverse_an_earlier_choice() -> None:
    ana = await BenchTwin(BenchEmbedder()).activate()
    never = "Never show income on a profile"
    always = "Always show income on a profile"
    await ana.choose(await ana.recommend("Should profiles show income?", [never, always]), never)
    options = ["Never let users hide their salary", "Always let users hide their salary"]
    advice = (await ana.recommend("Should profiles show salary?", options)).advice
    assert {advised.verdict.rating for advised in advice} == {None}
