"""Tell the owner, in the reply to their message, what it conflicts with. Code writes this text in both modes."""

from collections.abc import Sequence
from contextlib import suppress

from actors.chat.workspace import ToolResult, join_results
from actors.dependencies import TwinDependencies
from actors.rating.conflicts import may_cause_conflict
from parley.answers import Answer
from parley.errors import RetrievalError
from parley.profile.entries import ProfileEntry


async def warn_of_conflicts(person: str, entries: Sequence[ProfileEntry], dependencies: TwinDependencies) -> Answer:
    """Describe the conflicts that new entries cause, with a link to each room."""
    ids = {entry.id for entry in entries if may_cause_conflict(entry.value)}
    results: Sequence[ToolResult] = ()
    if ids:
        with suppress(RetrievalError):  # the inbox then tells them
            workspace = await dependencies.open_workspace()
            results = await workspace.report_conflicts(person, ids)
    return join_results("recorded", results)
