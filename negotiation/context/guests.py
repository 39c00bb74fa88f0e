"""Keep a project's context from the guests of its rooms. They see only its effect on the options."""

from collections.abc import Iterable

from parley.context import ContextCheck, Precedent, ProjectContext
from parley.rooms.config import RoomConfig
from parley.rooms.context_checks import fill_shortlists

_HIDDEN_QUOTE = "shown to members only"


def hide_context(config: RoomConfig) -> RoomConfig:
    """Return a configuration without the project's notes and rules, but with the options that they supplied."""
    revisited = [each for each in config.proposal.project_context.precedents if each.is_revisited and each.is_binding]
    asked = fill_shortlists(config.proposal)
    listed = {each.label for issue in asked.issues for each in (*issue.candidates, *issue.list_subjects())}
    context = ProjectContext(precedents=tuple(_hide_precedent(each, listed) for each in revisited))
    return config.replace(proposal=asked.replace(context=(), description="", project_context=context))


def _hide_precedent(precedent: Precedent, listed: set[str]) -> Precedent:
    """Only `listed` labels are named, because others may come from an unchecked draft or be withdrawn."""
    return Precedent(
        source="",
        quote="",
        decision="",
        issues=precedent.issues,
        judgements=tuple(each for each in precedent.judgements if each.label in listed),
        is_confirmed=precedent.is_confirmed,
        is_protected=precedent.is_protected,
        is_by_few=precedent.is_by_few,
    )


def hide_citations(checks: Iterable[ContextCheck]) -> tuple[ContextCheck, ...]:
    """Return which options the context rules out or puts in doubt, without its words."""
    adverse = [each for each in checks if each.status in ("violated", "unknown")]
    hidden = [ContextCheck(source="", quote=_HIDDEN_QUOTE, status=each.status, label=each.label) for each in adverse]
    return tuple(dict.fromkeys(hidden))
