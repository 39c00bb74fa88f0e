"""Say where a room stands while nothing is decided."""

from negotiation.outcomes.turnout import get_turnout
from negotiation.results.wording import capitalise
from negotiation.state import RoomHistory
from negotiation.tally.explanation import format_result
from parley.llm.state import LlmState
from parley.outcomes import Awaited, Outcome, Turnout
from parley.public.verdicts import PublicResult, PublicVerdict
from parley.rooms.config import RoomConfig

NO_LEADER = "Nothing leads yet."
_WITHOUT_LEADER: dict[Outcome, str] = {
    "tied": "No option is ahead so far.",
    "all_vetoed": "So far, no option suits everybody.",
    "none_acceptable": "So far, none of these options will do.",
}


def write_headline(history: RoomHistory, verdict: PublicVerdict | None) -> str:
    """Return the first line of a room in any state. `verdict` is the one that its reader sees."""
    if history.status == "draft":
        return "This is a draft. Nobody has been asked yet."
    if history.status == "cancelled":
        return "The room was cancelled."
    if history.status == "open" and history.has_result and verdict and verdict.outcome == "failed":
        return "The new count failed, so the earlier decision holds. It will be tried again."
    if verdict:
        return verdict.summary.decision
    wait = describe_wait(get_turnout(history), history.waiting_for)
    return f"The result is secret until the poll closes. {wait}" if history.is_secret else wait


def describe_lead(config: RoomConfig, verdict: PublicResult) -> str:
    """Say what leads in an open room: "Sushi leads."."""
    if verdict.outcome == "tied" or verdict.winner is None:
        return _WITHOUT_LEADER.get(verdict.outcome, NO_LEADER)
    result = format_result(config, verdict, with_tasks=False)
    if len(verdict.winner.parts) > 1 or config.proposal.tasks:
        return f"In the lead: {result}."
    if any(issue.declines(candidate) for issue, candidate in config.proposal.list_parts(verdict.winner)):
        return "So far, the answer is no."
    return f"{capitalise(result)} leads."


def describe_wait(turnout: Turnout | None, awaited: Awaited | None) -> str:
    """Say what an open room waits for. Without a `turnout`, it does not wait for people."""
    if awaited == "llm":
        return "Waiting for the LLM, which is unavailable."
    if awaited == "text" and (turnout is None or turnout.is_complete):
        return "Waiting until everybody's files and messages have been read."
    if turnout is None:
        return "The twins are still at work."
    missing = (turnout.expected or 0) - turnout.answered
    if missing <= 0:
        return f"{turnout.describe()}." if turnout.answered else "Nobody has answered yet."
    number = f"{missing} more" if turnout.answered else missing
    return f"Waiting for {number} {'person' if missing == 1 else 'people'}."


def describe_progress(history: RoomHistory, llm: LlmState) -> str:
    """Say how far the running count has come: "5 of 8 twins have voted; waiting for the LLM."."""
    record, config = history.current, history.get_config()
    twins = len(config.proposal.participants)
    if record.verdict or history.is_secret:
        step = "Counting"
    elif record.is_unsealed:
        step = f"The twins are debating (turn {len(record.turns) + 1})" if config.has_debate else "Counting"
    elif config.proposal.open_issues and not record.positions and len(record.candidates) < twins:
        step = f"{len(record.candidates)} of {twins} twins have looked for options"
    else:
        step = f"{len(record.positions)} of {twins} twins have voted{' again' if record.versions else ''}"
    return f"{step}; waiting for the LLM." if llm.status in ("limited", "down") else f"{step}."
