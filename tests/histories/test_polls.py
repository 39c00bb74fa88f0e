"""A sample of generated polls, and the histories that once broke a rule."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest

from tests.histories.defects import DEFECTS
from tests.histories.poll.machine import PollMachine

WITH_LINK = {"wait_for_people": True, "admits_guests": True}
FOR_CURRY = ("yes", "if_need_be", "no")


@pytest.mark.slow
def test_generated_histories_break_no_rule() -> None:
    PollMachine.play(30, random_seed=0)


@contextmanager
def open_room(topic: str = "dish", size: int = 2, missing: int | None = None) -> Iterator[PollMachine]:
    """Yield an open room whose first person has a limit against the first option."""
    room = PollMachine()
    try:
        room.open(topic=topic, size=size, missing=missing, terms=WITH_LINK, limits=[(0, 0, False)])
        yield room
    finally:
        room.teardown()


def miss_a_count(room: PollMachine) -> None:
    room.join(waves=[1, 1], ballot=FOR_CURRY)
    room.count_again(twin_down=0)


def add_a_vetoed_dish_again(room: PollMachine) -> None:
    room.join(waves=[1], ballot=FOR_CURRY)
    room.depart(who=0, how="removed")
    room.replace(which=0, change="nothing")
    room.vote_at_once(ballots=[FOR_CURRY], skipped=0)


@pytest.mark.parametrize(
    ("defect", "play"), [("absence-lifts-veto", miss_a_count), ("adding-again-lifts-veto", add_a_vetoed_dish_again)]
)
def test_a_reverted_fix_breaks_a_veto_rule(defect: str, play: Callable[[PollMachine], None]) -> None:
    with open_room() as room:
        play(room)
    with DEFECTS[defect](), open_room() as room, pytest.raises(AssertionError, match="wins against a veto"):
        play(room)


def test_a_vote_does_not_pass_to_a_recipe_with_an_allergen() -> None:
    with open_room() as room:
        room.vote_at_once(ballots=[("no", "yes", "if_need_be")], skipped=0)
        room.replace(which=1, change="peanut")
        assert room.system.history.current.result.winner.label == "Noodles"


def test_a_no_stays_with_a_time_that_is_added_again() -> None:
    with open_room("time", size=3) as room:
        room.correct_limit(which=0)
        room.vote(who=0, ballot=("no", "if_need_be"), twin_down=None)
        room.replace(which=0, change="nothing")
        room.vote_at_once(ballots=[("yes", "if_need_be")], skipped=1)
        assert room.system.history.current.result.winner.parts == {("when", "slot9-0")}


def test_a_limit_that_was_ended_and_entered_again_is_a_new_conflict() -> None:
    with open_room() as room:
        room.vote_at_once(ballots=[FOR_CURRY], skipped=0)
        room.close()
        room.correct_limit(which=0)
        room.add_limit(who=0, which=0, confidential=False)
        assert list(room.system.inbox) == room.group.seated[:1]


def test_a_new_limit_counts_although_its_twin_missed_the_last_count() -> None:
    with open_room() as room:
        room.vote(who=0, ballot=("no", "if_need_be", "yes"), twin_down=None)
        room.count_again(twin_down=1)
        assert room.system.history.current.result.winner.label == "Noodles"
        room.add_limit(who=1, which=2, confidential=False)
        assert room.system.history.current.result.winner.label == "Risotto"


def test_a_reopened_room_learns_of_limits_that_came_while_it_was_closed() -> None:
    with open_room() as room:
        room.vote_at_once(ballots=[("no", "if_need_be", "yes")], skipped=0)
        room.close()
        room.add_limit(who=1, which=2, confidential=False)
        room.reopen(stays_open=True)
        assert room.system.history.current.result.winner.label == "Risotto"


def test_a_no_to_a_suspected_dish_stays_when_it_is_added_again() -> None:
    with open_room("unknown dish", size=3) as room:
        room.vote(who=0, ballot=("no", "no", "if_need_be"), twin_down=None)
        room.replace(which=0, change="nothing")
        room.vote_at_once(ballots=[("yes", "no", "if_need_be")], skipped=1)
        assert room.system.history.current.result.winner.label == "Risotto"


def test_a_harmless_comment_leaves_a_result_firm() -> None:
    with open_room() as room:
        room.comment(who=1, withdraws=False)
        room.vote_at_once(ballots=[("no", "if_need_be", "yes")], skipped=0)
        room.close()
        assert room.system.history.current.result.is_firm
