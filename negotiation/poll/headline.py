"""The headline of a poll's record: what it decided and how firmly, or what leads and what it waits for."""

from collections.abc import Sequence
from copy import replace

from negotiation.poll.state import get_turnout
from negotiation.poll.view import PollView
from negotiation.room_state.state import RoomHistory
from parley.description import join_phrases
from parley.options import Option
from parley.rooms.outcomes import Outcome
from parley.rooms.results import Result

REASONS_FOR_NONE: dict[Outcome, str] = {
    "no_opinion": "nobody's opinion on this is known yet",
    "no_options": "nobody has proposed anything",
    "all_vetoed": "there is no option that everybody can accept",
    "none_acceptable": "none of these options will do",
    "no_quorum": "too few took part",
    "outdated": "another decision had already changed those lines of the plan",
    "incomplete": "the count is incomplete",
    "failed": "the poll stopped after repeated errors",
}
_WITHOUT_LEADER: dict[Outcome, str] = {
    "tied": "No option is ahead so far.",
    "all_vetoed": "So far, no option suits everybody.",
    "none_acceptable": "So far, none of these options will do.",
}
_CANCELLED = "The question was cancelled."


def write_headline(view: PollView) -> str:
    """Return the headline of a poll in any state."""
    history = view.history
    result = view.result
    if history.status == "draft":
        return "This is a draft. Nobody has been asked yet."
    if history.is_cancelled:
        return _CANCELLED
    if result is None:
        wait = _describe_wait(history)
        return f"The result is secret until the question closes. {wait}" if history.is_secret else wait
    if not all(map(view.shows_option, result.adopted)):
        return "What led has been withdrawn, so the votes are counted again."

    if history.status != "open":
        return state_poll_result(history, result)
    if result.outcome == "failed":
        return "The count failed, so nothing has changed. It will be tried again."
    return f"{_state_lead(history, result)} {_describe_wait(history)}"


def state_poll_result(history: RoomHistory, result: Result) -> str:
    """Return the headline of a closing. It may be kept for good, as it has no words that anybody can withdraw."""
    if result.outcome == "cancelled":
        return _CANCELLED
    if result.outcome == "all_vetoed" and all(listed.kind == "tasks" for listed in history.get_config().question.lists):
        return "Nothing was decided: the work could not be shared out."
    if not result.adopted:
        return f"Nothing was decided: {REASONS_FOR_NONE[result.outcome]}."

    status = "Best guess" if result.is_best_guess else "Decided"
    if result.outcome == "tied":
        status = (
            "Provisional, and chosen at random after a tie" if result.provisional else "Chosen at random after a tie"
        )
    elif result.provisional:
        status = "Provisional"

    lists = result.tally.lists if result.tally else ()
    left = [counted.name for counted in lists if counted.outcome not in ("decided", "tied")]
    rest = f" Left open: {join_phrases(left)}." if left else ""
    unchanged = " That is not marked as a change, so the plan stays as it is." if result.leaves_plan else ""
    return f"{status}: {_label_result(history, result).removesuffix('.')}.{rest}{unchanged}"


def label_adopted(adopted: Sequence[Option]) -> str:
    """Return the labels of what is adopted. Two or more tasks are summed up, as in "a split of 3 tasks"."""
    tasks = [option for option in adopted if option.facts.tasks]
    if len(tasks) < 2:
        return " · ".join(option.label for option in adopted)
    return " · ".join([*(option.label for option in adopted if option not in tasks), f"a split of {len(tasks)} tasks"])


def begin_sentence(label: str) -> str:
    """Return a label as it begins a sentence. "iPad" keeps its spelling."""
    return label[0].upper() + label[1:] if label.partition(" ")[0].islower() else label


def _label_result(history: RoomHistory, result: Result) -> str:
    """Return the labels of what is adopted. Among several lists, a yes or a no says what it answers."""
    lists = history.get_config().question.lists
    answers = {
        option.id: replace(option, text=f"{listed.name} ({option.bare_label})")
        for listed in lists
        if listed.is_motion and len(lists) > 1
        for option in listed.options
    }
    return label_adopted([answers.get(option.id, option) for option in result.adopted])


def _state_lead(history: RoomHistory, result: Result) -> str:
    label = _label_result(history, result)
    if not result.adopted or result.outcome == "tied":
        return _WITHOUT_LEADER.get(result.outcome, "Nothing leads yet.")
    if label.casefold() in ("yes", "no"):
        return f"So far, the answer is {label.casefold()}."
    return f"In the lead: {label}." if len(result.adopted) > 1 else f"{begin_sentence(label)} leads."


def _describe_wait(history: RoomHistory) -> str:
    """Say what an open room waits for, and whether a twin is still reading."""
    turnout = get_turnout(history)
    if history.waiting_for == "llm":
        return "Waiting for the LLM, which is unavailable."
    if history.waiting_for == "budget":
        return "Waiting for the organiser's or the server's LLM budget to renew."
    if history.waiting_for == "text" and (turnout is None or turnout.is_complete):
        return "Waiting until everybody's files and messages have been read."

    if turnout is None:
        wait = "The twins are still at work."
    elif (missing := (turnout.expected or 0) - turnout.answered) > 0:
        wait = f"Waiting for {missing}{' more' if turnout.answered else ''} {'person' if missing == 1 else 'people'}."
    else:
        wait = f"{turnout.describe()}." if turnout.answered else "Nobody has answered yet."

    counted = history.last_count.result
    return f"{wait} A twin is still reading its person's files or messages." if counted and counted.is_reading else wait
