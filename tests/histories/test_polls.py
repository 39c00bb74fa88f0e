"""A sample of generated polls, and histories which show that a planted defect breaks a rule."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest

from tests.histories.defects import DEFECTS
from tests.histories.poll.machine import PollMachine

WITH_LINK = {"wait_for_people": True, "admits_guests": True}
FOR_THE_FIRST = ("yes", "if_need_be", "if_need_be")


@pytest.mark.core
def test_generated_histories_break_no_rule() -> None:
    PollMachine.play(30, random_seed=0)


@contextmanager
def open_room(topic: str) -> Iterator[PollMachine]:
    """Yield an open room of three, in which the last two have voted for the first option."""
    room = PollMachine()
    try:
        room.open(topic=topic, size=3, terms=WITH_LINK, limits=[])
        room.vote(who=1, ballot=FOR_THE_FIRST)
        room.vote(who=2, ballot=FOR_THE_FIRST)
        yield room
    finally:
        room.teardown()


def miss_a_count(room: PollMachine) -> None:
    room.add_limit(who=0, which=0, is_announced=True)
    room.count_again(twin_down=0)


def close_before_the_recount(room: PollMachine) -> None:
    room.add_limit(who=0, which=0, is_announced=False)
    room.close(twin_down=None)


def learn_a_limit_after_the_vote(room: PollMachine) -> None:
    room.add_limit(who=1, which=0, is_announced=True)


def refuse_and_be_removed(room: PollMachine) -> None:
    room.vote(who=0, ballot=("no", None, None))
    room.remove_or_restore(which=0)
    room.vote(who=0, ballot=(None, "yes"))
    room.depart(who=0, how="removed")
    room.remove_or_restore(which=0)


@pytest.mark.parametrize(
    ("defect", "topic", "play"),
    [
        ("absence-lifts-veto", "dish", miss_a_count),
        ("poll-trusts-old-checks", "dish", close_before_the_recount),
        ("mark-lifts-later-limits", "dish", learn_a_limit_after_the_vote),
        ("no-to-a-time-is-a-taste", "time", refuse_and_be_removed),
    ],
)
def test_a_planted_defect_breaks_a_veto_rule(defect: str, topic: str, play: Callable[[PollMachine], None]) -> None:
    with open_room(topic) as room:
        play(room)
    with DEFECTS[defect](), open_room(topic) as room, pytest.raises(AssertionError, match="wins against a veto"):
        play(room)


def test_a_limit_that_comes_after_the_closing_brings_a_notice_and_changes_nothing() -> None:
    with open_room("dish") as room:
        room.close(twin_down=None)
        room.add_limit(who=0, which=0, is_announced=True)
        assert list(room.system.inbox) == room.seated[:1]
        room.reopen()
        assert room.system.history.current.result.winner.label == "Curry"
