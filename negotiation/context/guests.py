"""Keep a project's context from the guests of its rooms. They see only its effect on the options."""

from collections.abc import Iterable

from parley.context import ContextCheck, ProjectContext
from parley.context_checks import fill_shortlists
from parley.rooms.config import RoomConfig

_HIDDEN_QUOTE = "shown to members only"


def hide_context(config: RoomConfig) -> RoomConfig:
    """Return a configuration without the project's notes and rules, but with the options that they supplied."""
    proposal = fill_shortlists(config.proposal).replace(context=(), description="", project_context=ProjectContext())
    return config.replace(proposal=proposal)


def hide_citations(checks: Iterable[ContextCheck]) -> tuple[ContextCheck, ...]:
    """Return which options the context rules out or puts in doubt, without its words."""
    adverse = [each for each in checks if each.status in ("violated", "unknown")]
    hidden = [ContextCheck(source="", quote=_HIDDEN_QUOTE, status=each.status, label=each.label) for each in adverse]
    return tuple(dict.fromkeys(hidden))
