"""A sample of generated debates, defects that they must find, and the histories that once broke a rule."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from tests.histories.debate.machine import DebateMachine
from tests.histories.debate.players import Intent
from tests.histories.defects import DEFECTS

FRANK = ((4, 4, 4), True, True)
"""Their twin is for each dish, speaks, and sends a note."""
SILENT = ((4, 4, 4), False, False)
EVERYBODY = slice(None)


@pytest.mark.slow
def test_generated_histories_break_no_rule() -> None:
    DebateMachine.play(50, random_seed=0)


@contextmanager
def open_room(kind: str = "waits", person: Any = FRANK, **terms: Any) -> Iterator[DebateMachine]:
    """Yield a room of three. Unless `terms` say otherwise, it has a proposal of curry."""
    room = DebateMachine()
    try:
        room.open(kind, size=3, people=[person], **terms)
        yield room
    finally:
        room.teardown()


def test_a_proposal_that_outlasts_a_failed_pass_is_checked_again() -> None:
    with open_room() as room:
        room.comment(who=0, pauses=False)
        room.add_limit(who=1, dish="curry", intents=[Intent("fail")] * 2)
        room.wait(minutes=1)
        assert room.group.is_vetoed(room.referee.shown)


def test_a_private_question_goes_with_the_words_that_it_repeats() -> None:
    with open_room(intents=[Intent(asks=0)]) as room:
        room.withdraw(which=2, during=0)
        for _ in range(12):  # until each reader has had their turn with the stream
            room.wait(minutes=1)


def test_whoever_is_removed_in_the_middle_of_a_pass_is_not_exposed() -> None:
    with open_room() as room:
        room.depart(who=0, how="discarded", intents=[Intent("change", leaks="explanation")], during=0)


@pytest.mark.parametrize("kind", ["plan", "waits"])
def test_a_veto_outlasts_a_pass_that_its_twin_misses(kind: str) -> None:
    with open_room(kind, SILENT) as room:
        room.add_limit(who=0, dish="curry", intents=[Intent("fail")] * 2)
        room.fail_or_recover("twin", who=0)
        room.request_pass(intents=[Intent("back")])
        room.close()
        assert room.group.texts[0].word not in room.referee.adopted


def test_the_veto_of_a_removed_guest_outlasts_a_pass() -> None:
    with open_room("link") as room:
        room.system.mediator.intents += [Intent("fail")] * 2
        room.comment(who=0, times=3)
        room.join(SILENT)
        room.add_limit(who=3, dish="curry", intents=[Intent("fail")] * 2)
        room.depart(who=3, how="removed")
        room.request_pass(intents=[Intent("back")])
        room.close()
        assert room.group.texts[0].word not in room.referee.adopted


def test_no_room_gives_up_for_a_limit_that_has_ended() -> None:
    with open_room(limits=[(0, "curry", True)], intents=[Intent("change")] * 2) as room:
        room.end_limits(who=0, is_told=False)
        room.close()
        assert room.referee.adopted


def test_a_mediator_that_insists_on_a_refused_question_has_to_propose() -> None:
    with open_room(intents=[Intent("wait")]) as room:
        room.answer(which=0, how=3)
        room.request_pass(intents=[Intent("wait"), Intent("change")])
        assert room.referee.shown


def change_the_price(room: DebateMachine) -> None:
    room.agree(slice(1))
    room.request_pass(intents=[Intent("reprice")])


def close_after_an_untold_limit(room: DebateMachine) -> None:
    room.add_limit(who=0, dish="curry", is_told=False)
    room.agree(EVERYBODY)


def object_to_the_first_version(room: DebateMachine) -> None:
    room.change_taste(who=1, dish="curry", rating=2)
    room.object(who=0, is_private=False, is_veto=False, intents=[Intent("reprice")])
    room.close()


def ask_twice(room: DebateMachine) -> None:
    for _ in range(2):
        room.request_pass(intents=[Intent(asks=0)])


def withdraw_a_comment(room: DebateMachine) -> None:
    room.comment(who=0)
    room.close()
    room.withdraw(which=0)


def propose_what_is_vetoed(room: DebateMachine) -> None:
    room.add_limit(who=0, dish="noodles")
    room.request_pass(intents=[Intent("change", "noodles")] * 4)
    room.wait(minutes=1)


def leak(where: str) -> Callable[[DebateMachine], None]:
    return lambda room: room.request_pass(intents=[Intent("change", leaks=where)])


@pytest.mark.parametrize(
    ("defect", "play", "violation"),
    [
        ("agreement-ignores-facts", change_the_price, "holds for another text"),
        ("closing-trusts-old-checks", close_after_an_untold_limit, "check that is older than a limit"),
        ("objection-lapses", object_to_the_first_version, "the count gives undecided"),
        ("passes-are-unlimited", lambda room: room.comment(who=0, times=4), "a fourth pass"),
        ("questions-pile-up", ask_twice, "two private questions"),
        ("struck-lines-stay", leak("explanation"), "which is not theirs"),
        ("copies-pass", leak("copies"), "which is not theirs"),
        ("vetoed-text-is-posted", propose_what_is_vetoed, "which is blocked"),
        ("withdrawal-spares-the-mediator", withdraw_a_comment, "which was withdrawn"),
        ("retry-counts-twice", lambda room: room.agree(slice(1)), "a retry of"),
    ],
)
def test_a_planted_defect_is_found(defect: str, play: Callable[[DebateMachine], None], violation: str) -> None:
    with open_room() as room:
        play(room)
    with DEFECTS[defect](), open_room() as room, pytest.raises(AssertionError, match=violation):
        play(room)
