"""Judging a large room: a twin answers meanwhile, and what is the same for all options is worked out once."""

import asyncio
import sys
import threading
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

import pytest

from actors import twin
from actors.matching import similarity
from actors.matching.similarity import Meaning
from actors.matching.times import LONGEST, TimePattern
from actors.voting.positions import take_position
from parley.ballots import Issue
from parley.language.caches import clear_caches
from tests.unit.actors.cards import NOW, ZONE, candidate, card, issue, nothing_is_near, proposal, said
from tests.unit.actors.village import Village


class NoEmbedder:
    model, dimension = "none", 1

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        raise AssertionError("nothing is compared here")


async def test_a_twin_answers_while_it_judges() -> None:
    answered = threading.Event()
    judging = asyncio.create_task(Meaning(NoEmbedder()).judge(lambda _: answered.wait(10)))
    await asyncio.sleep(0)
    answered.set()
    assert await judging


async def test_the_judgements_of_many_rooms_leave_a_thread_to_an_answer(monkeypatch: pytest.MonkeyPatch) -> None:
    village, begun, answered = Village({"ana": "Ana Sousa"}), list[object](), threading.Event()

    def slow(*asked: object) -> None:
        begun.append(asked)
        answered.wait(60)

    monkeypatch.setattr(twin, "take_position", slow)
    ana, dinner = await village.twin("ana"), proposal("What shall we eat?", issue("Dinner", "soup", "stew"))
    rooms = [asyncio.create_task(ana.take_position(dinner)) for _ in range(3)]
    try:
        while not begun:
            await asyncio.sleep(0.01)
        assert "fado" in (await village.talk("ana", "I love fado.", "Do I like fado?"))[1]
        assert len(begun) == 1
    finally:
        answered.set()
        await asyncio.gather(*rooms)
    assert len(begun) == 3


class Counting:
    model, dimension = "counting", 1

    def __init__(self) -> None:
        self.asked: list[str] = []

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        self.asked += texts
        return [[1.0] for _ in texts]


async def test_twins_of_a_process_share_one_bound_on_vectors(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(similarity, "KEPT", 2)
    embedder = Counting()
    for texts in (["soup", "salad"], ["soup", "cake"], ["soup", "salad"]):
        await Meaning(embedder).vectors(texts)
    assert embedder.asked == ["soup", "salad", "cake", "salad"]


async def test_a_judgement_keeps_its_vectors_while_others_are_dropped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(similarity, "KEPT", 2)
    dishes = ["salad", "cake", "tart", "stew"]
    assert await Meaning(Counting()).judge(lambda near: [near("soup", each) for each in dishes]) == [1, 1, 1, 1]


async def test_an_erasure_leaves_no_text_among_the_vectors() -> None:
    meaning = Meaning(embedder := Counting())
    await meaning.vectors(["soup"])
    clear_caches()
    await meaning.vectors(["soup"])
    assert embedder.asked == ["soup", "soup"]


async def test_a_judgement_that_outlasts_an_erasure_puts_nothing_back() -> None:
    meaning = Meaning(embedder := Counting())
    await meaning.judge(lambda near: (clear_caches(), near("soup", "soup")))
    asked = len(embedder.asked)
    await meaning.vectors(["soup"])
    assert embedder.asked[asked:] == ["soup"]


def calls_for(options: int, city: str) -> int:
    """How many Python functions are called to judge that many options."""
    asked = proposal("Where should we go?", issue("trip", *(f"{city} number {n} on foot" for n in range(options))))
    calls = 0

    def count(_: object, event: str, __: object) -> None:
        nonlocal calls
        calls += event == "call"

    sys.setprofile(count)
    try:
        take_position(card(said("like", "hiking", 1), said("dislike", "noise", -1)), asked, nothing_is_near)
    finally:
        sys.setprofile(None)
    return calls


def test_four_times_the_options_are_about_four_times_the_work() -> None:
    calls_for(8, "Lisbon")  # what is read once a process
    assert calls_for(64, "Porto") < 6 * calls_for(16, "Rome")


EDGES = [datetime(1, 1, 1, tzinfo=UTC), datetime(9999, 12, 31, 23, 59, tzinfo=UTC)]
ZONES = ["America/Los_Angeles", "Pacific/Auckland"]


@pytest.mark.parametrize("zone", ZONES)
@pytest.mark.parametrize("label", ["until 1 January 0001", "after 31 December 9999", "9999-12-31", "0001-01-01"])
def test_the_first_and_the_last_year_there_are_break_no_judgement(label: str, zone: str) -> None:
    first, last = EDGES
    known = card(
        said("availability", label, -1, at=first),
        said("availability", "saturdays", 1, at=last),
        busy=[(first, first + timedelta(hours=1)), (last - timedelta(hours=1), last), (first, last)],
        calendar=(first, last),
    ).model_copy(update={"timezone": zone})
    times = [candidate("all of time", first, last), candidate("now", NOW, NOW + timedelta(hours=2)), candidate(label)]
    offered = [issue("day", "saturday", kind="day"), Issue(name="trip", candidates=tuple(times))]
    stances = take_position(known, proposal("When?", *offered), nothing_is_near).stances[1].stances
    assert [stance.option for stance in stances if stance.veto is not None] == ["all-of-time", "now"]


def test_a_stretch_of_seven_thousand_years_is_not_walked_through() -> None:
    days = TimePattern().within(NOW, datetime(9000, 1, 1, tzinfo=UTC), ZONE)
    assert len(list(days)) == LONGEST
