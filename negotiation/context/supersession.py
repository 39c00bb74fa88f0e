"""What a room's result does to the standing decisions that it revisits, and how people are told."""

from typing import Literal

from negotiation.context.guests import hide_context
from parley.context import UNCHECKED_DECISIONS, Precedent, ProjectContext
from parley.context_checks import fill_shortlists
from parley.decisions import DecisionWarning
from parley.proposals import Proposal
from parley.results import Result
from parley.rooms.config import RoomConfig

type Effect = Literal["replaced", "kept", "undetermined", "not_firm", "too_few"]

_RELATED = "A related decision stands{quote}. Does this replace it? The organiser can say so."
_RELATED_RESULT = "An earlier result is related{quote}. Does this replace it? The organiser can say so."
_PROTECTED = "It stays whatever wins, because not everybody who made it has a vote here."
_EFFECTS: dict[Effect, str] = {
    "replaced": "This supersedes an earlier decision{quote}.",
    "kept": "An earlier decision still stands{quote}.",
    "undetermined": _RELATED,
    "not_firm": "This is no firm result, so an earlier decision still stands{quote}.",
    "too_few": "This does not bind, because too few took part to overturn an earlier decision{quote}.",
}


def list_effects(context: ProjectContext, result: Result) -> dict[Precedent, Effect]:
    """Return what a result that closes its room does to each precedent."""
    effects: dict[Precedent, Effect] = {}
    for precedent in context.precedents:
        if precedent.is_revisited is not False:
            effects[precedent] = _find_effect(precedent, result)
    if "too_few" in effects.values():
        for precedent, effect in effects.items():
            if effect == "replaced":
                effects[precedent] = "kept"
    return effects


def describe_effects(context: ProjectContext, result: Result) -> list[str]:
    """Return the sentences with which a closed room's result says what became of binding decisions."""
    sentences = []
    for precedent, effect in list_effects(context, result).items():
        if precedent.is_binding:
            sentences.append(_EFFECTS[effect].format(quote=_quote(precedent)))
    if context.lacks_decisions:
        sentences.append(UNCHECKED_DECISIONS.quote)
    return list(dict.fromkeys(sentences))


def list_warnings(asked: Proposal) -> list[DecisionWarning]:
    """Return what people should know about earlier decisions before they vote.

    Only listed options are named: one from the debate may be unchecked, or be withdrawn later.
    """
    context = asked.project_context
    listed = {each.label for issue in fill_shortlists(asked).issues for each in issue.candidates}
    warnings = [
        DecisionWarning(decision=each.decision, item=each.item, text=_warn(each, listed), replaces=each.is_revisited)
        for each in context.precedents
    ]
    if context.lacks_decisions:
        warnings.append(DecisionWarning(decision="", text=UNCHECKED_DECISIONS.quote, replaces=False))
    return list(dict.fromkeys(warnings))


def write_ballot_notice(config: RoomConfig) -> str:
    """Tell a voter who will see their vote, and that it may overturn a decision. A guest may read this too."""
    warnings = list_warnings(hide_context(config).proposal)
    return " ".join([*(each.text for each in warnings), config.poll_notice])


def _find_effect(precedent: Precedent, result: Result) -> Effect:
    if result.winner is None:
        return "kept"
    judged, statuses = {each.label: each.status for each in precedent.judgements}, set[str]()
    for choice in result.winner.choices:
        if choice.issue in precedent.issues:
            statuses.update(judged.get(each.label, "unknown") for each in choice.candidates)
    if statuses == {"met"}:
        return "kept"
    is_unjudged = bool(judged) and "violated" not in statuses and not precedent.is_confirmed
    if precedent.is_revisited is None or is_unjudged:
        return "undetermined"
    if not precedent.is_binding:
        return "kept" if precedent.is_protected else "replaced"
    if not result.is_firm:
        return "not_firm"
    if precedent.is_protected or (result.outcome == "decided_by_few" and not precedent.is_by_few):
        return "too_few"
    return "replaced"


def _warn(precedent: Precedent, listed: set[str]) -> str:
    quote = _quote(precedent)
    if precedent.is_revisited is None:
        return (_RELATED if precedent.is_binding else _RELATED_RESULT).format(quote=quote)
    if not precedent.is_revisited:
        return f"The organiser says that this does not replace a related decision{quote}."
    against = [f"“{each.label}”" for each in precedent.judgements if each.status == "violated" and each.label in listed]
    conflict, effect = "This question revisits", "A firm result will supersede it."
    if against:
        conflict, effect = f"Choosing {' or '.join(against)} contradicts", "It is superseded if that wins."
    if not precedent.is_binding:
        return f"{conflict} an earlier result{quote}."
    return f"{conflict} a standing decision{quote}. {_PROTECTED if precedent.is_protected else effect}"


def _quote(precedent: Precedent) -> str:
    return f": “{precedent.quote}”" if precedent.quote else ""
