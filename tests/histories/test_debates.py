"""A sample of generated debates, and a short history for each defect that their invariants must find."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest

from tests.histories.debate.machine import DebateMachine
from tests.histories.debate.players import Intent
from tests.histories.defects import DEFECTS

FRANK = ((4, 4, 4), True, True)
"""Their twin is for each dish, speaks, and sends a note."""
EVERYBODY = slice(None)


@pytest.mark.core
def test_generated_histories_break_no_rule() -> None:
    DebateMachine.play(40, random_seed=0)


@contextmanager
def open_room(kind: str = "waits") -> Iterator[DebateMachine]:
    """Yield a room of three with a proposal of curry."""
    room = DebateMachine()
    try:
        room.open(kind, size=3, people=[FRANK])
        yield room
    finally:
        room.teardown()


def close_during_a_revision(room: DebateMachine) -> None:
    room.close(intents=[Intent("change", "risotto")], during=1)


def revise_after_a_veto(room: DebateMachine) -> None:
    room.object(who=0, is_private=True, is_veto=True, intents=[Intent("reprice")])
    room.agree(slice(1, None))
    room.close()


def correct_a_typo(room: DebateMachine) -> None:
    room.agree(slice(1, None))
    room.comment(who=0)
    room.withdraw(which=0, is_edit=True)


def withdraw_the_cause_of_a_revision(room: DebateMachine) -> None:
    room.agree(slice(1))
    room.comment(who=1, intents=[Intent("reprice")])
    room.agree(slice(1))
    room.withdraw(which=0)


def comment_without_a_budget(room: DebateMachine) -> None:
    room.fail("budget", who=0)
    room.comment(who=0)


def object_after_a_failure(room: DebateMachine) -> None:
    room.comment(who=0, intents=[Intent("fail")])
    room.object(who=1, is_private=True, is_veto=False, pauses=False)


def comment_again_soon(room: DebateMachine) -> None:
    room.comment(who=0)
    room.comment(who=0, pauses=False)
    room.wait(minutes=0.75)


def revise_before_the_deadline(room: DebateMachine) -> None:
    room.wait(minutes=70 * 60)
    room.request_pass(intents=[Intent("reprice")])
    room.wait(minutes=3 * 60)


def change_the_price(room: DebateMachine) -> None:
    room.agree(slice(1))
    room.request_pass(intents=[Intent("reprice")])


def close_after_an_untold_limit(room: DebateMachine) -> None:
    room.add_limit(who=0, dish="curry", is_told=False)
    room.agree(EVERYBODY)


def object_to_the_first_version(room: DebateMachine) -> None:
    room.object(who=0, is_private=False, is_veto=False, intents=[Intent("reprice")])
    room.close()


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
        ("closing-finishes-a-pass", close_during_a_revision, "not posted before the closing began"),
        ("revision-lifts-veto", revise_after_a_veto, "over a person's own veto"),
        ("typo-cancels-agreements", correct_a_typo, "took down a resolution"),
        ("only-the-last-answer-counts", withdraw_the_cause_of_a_revision, "an agreement is lost"),
        ("nobody-is-told", comment_without_a_budget, "never reached the mediator"),
        ("private-words-hide-a-failure", object_after_a_failure, "never reached the mediator"),
        ("pause-never-grows", comment_again_soon, "before its pause was over"),
        ("opener-pays-for-all", lambda room: room.comment(who=0), "pays for a pass"),
        ("deadline-cuts-reading-short", revise_before_the_deadline, "closed early"),
        ("agreement-outlives-its-text", change_the_price, "holds for another text"),
        ("closing-trusts-old-checks", close_after_an_untold_limit, "check that is older than a limit"),
        ("objection-lapses", object_to_the_first_version, "the count gives undecided"),
        ("twins-outvote-a-person", object_to_the_first_version, "the count gives undecided"),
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


def test_the_openers_spent_budget_leaves_a_member_their_pass() -> None:
    with open_room() as room:
        room.fail("opener's budget")
        room.comment(who=1, pauses=False)
        room.request_pass()
        room.wait(minutes=1)
        assert room.referee.seen >= {"pass: over_budget"}
        assert not room.referee.promises.list_unheard()


def test_a_withdrawal_brings_back_no_plan_that_was_replaced() -> None:
    with open_room("plan") as room:
        room.comment(who=0)
        room.revise_plan("risotto")
        room.withdraw(which=0)
        assert room.referee.shown.dish == "risotto"


@pytest.mark.parametrize("commits", range(8))
def test_a_check_that_a_crash_has_lost_shows_no_veto(commits: int) -> None:
    with open_room() as room:
        room.add_limit(who=0, dish="curry", is_told=False)
        room.crash_in_next_run(commits)
        room.comment(who=1, intents=[Intent("keep"), Intent("fail"), Intent("fail")])
