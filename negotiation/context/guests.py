"""Keep a project's context from the guests of its rooms. They see only its effect on the options."""

from collections.abc import Iterable

from parley.context import ContextCheck, Precedent, ProjectContext
from parley.rooms.config import RoomConfig
from parley.rooms.context_checks import fill_shortlists

_HIDDEN_QUOTE = "shown to members only"


def hide_context(config: RoomConfig) -> RoomConfig:
    """Return a configuration without the project's notes and rules, but with the options that they supplied."""
    precedents = config.proposal.project_context.precedents
    revisited = [precedent for precedent in precedents if precedent.is_revisited and precedent.is_binding]
    asked = fill_shortlists(config.proposal)
    listed = {candidate.label for issue in asked.issues for candidate in (*issue.candidates, *issue.list_subjects())}
    context = ProjectContext(precedents=tuple(_hide_precedent(precedent, listed) for precedent in revisited))
    return config.replace(proposal=asked.replace(context=(), description="", project_context=context))


def _hide_precedent(precedent: Precedent, listed: set[str]) -> Precedent:
    """Return a precedent without its words or its source.

    Only `listed` labels are named, because others may come from an unchecked draft or be withdrawn.
    """
    return Precedent(
        source="",
        quote="",
        decision="",
        issues=precedent.issues,
        judgements=tuple(judgement for judgement in precedent.judgements if judgement.label in listed),
        is_confirmed=precedent.is_confirmed,
        is_protected=precedent.is_protected,
        is_by_few=precedent.is_by_few,
    )


def hide_citations(checks: Iterable[ContextCheck]) -> tuple[ContextCheck, ...]:
    """Return which options the context rules out or puts in doubt, without its words."""
    adverse = [check for check in checks if check.status in ("violated", "unknown")]
    hidden = [ContextCheck(source="", quote=_HIDDEN_QUOTE, status=check.status, label=check.label) for check in adverse]
    return tuple(dict.fromkeys(hidden))
