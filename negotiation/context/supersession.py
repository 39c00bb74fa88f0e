"""What a room's result does to the standing decisions that it revisits, and how people are told."""

from collections.abc import Mapping, Sequence
from typing import Literal

from negotiation.context.guests import hide_context
from negotiation.parsing.context_output import RuleOutput
from parley.context import UNCHECKED_DECISIONS, DecisionSource, Precedent, ProjectContext, RuleJudgement
from parley.decisions import DecisionWarning, LogEntry
from parley.rooms.config import RoomConfig
from parley.rooms.context_checks import fill_shortlists
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result
from parley.text.words import collect_name_stems, collect_stems, split_words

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
_MAX_RELATED = 3


def list_effects(context: ProjectContext, result: Result) -> dict[Precedent, Effect]:
    """Return whether a closing result replaces each earlier decision that the room may revisit, or why not.

    If too few took part to overturn one of them, it replaces none.
    """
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


def list_warnings(asked: RoomQuestion) -> list[DecisionWarning]:
    """Return what people should know about earlier decisions before they vote.

    Only listed options are named: one from the debate may be unchecked, or be withdrawn later.
    """
    context = asked.project_context
    listed = {candidate.label for issue in fill_shortlists(asked).issues for candidate in issue.candidates}
    warnings = [
        DecisionWarning(
            decision=precedent.decision,
            item=precedent.item,
            text=_write_warning(precedent, listed),
            replaces=precedent.is_revisited,
        )
        for precedent in context.precedents
    ]
    if context.lacks_decisions:
        warnings.append(DecisionWarning(decision="", text=UNCHECKED_DECISIONS.quote, replaces=False))
    return list(dict.fromkeys(warnings))


def write_ballot_notice(config: RoomConfig) -> str:
    """Tell a voter who will see their vote, and that it may overturn a decision. A guest may read this too."""
    warnings = list_warnings(hide_context(config).proposal)
    return " ".join([*(warning.text for warning in warnings), config.poll_notice])


def _find_effect(precedent: Precedent, result: Result) -> Effect:
    """Return what a result does to one earlier decision: whether it replaces it, and if not, why."""
    if result.winner is None:
        return "kept"

    judged = {judgement.label: judgement.status for judgement in precedent.judgements}
    statuses: set[str] = set()
    for choice in result.winner.choices:
        if choice.issue in precedent.issues:
            statuses.update(judged.get(candidate.label, "unknown") for candidate in choice.candidates)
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


def _write_warning(precedent: Precedent, listed: set[str]) -> str:
    """Tell voters how the question bears on an earlier decision. Only `listed` labels are named."""
    quote = _quote(precedent)
    if precedent.is_revisited is None:
        return (_RELATED if precedent.is_binding else _RELATED_RESULT).format(quote=quote)
    if not precedent.is_revisited:
        return f"The organiser says that this does not replace a related decision{quote}."

    violated = [judgement.label for judgement in precedent.judgements if judgement.status == "violated"]
    against = [f"“{label}”" for label in violated if label in listed]
    conflict = "This question revisits"
    effect = "A firm result will supersede it."
    if against:
        conflict = f"Choosing {' or '.join(against)} contradicts"
        effect = "It is superseded if that wins."
    if not precedent.is_binding:
        return f"{conflict} an earlier result{quote}."
    return f"{conflict} a standing decision{quote}. {_PROTECTED if precedent.is_protected else effect}"


def _quote(precedent: Precedent) -> str:
    """Return a precedent's words in quotation marks after a colon, or "" if it has none."""
    return f": “{precedent.quote}”" if precedent.quote else ""


def find_precedents(
    proposal: RoomQuestion, readings: Mapping[DecisionSource, Sequence[RuleOutput] | None]
) -> list[Precedent]:
    """Return the earlier decisions that a question names, repeats or may overturn. A plan overturns nothing.

    Args:
        readings: What the LLM found in each decision, or None if none has read it.
    """
    repeated: dict[str, Precedent] = {}
    judged: list[Precedent] = []
    unread: list[DecisionSource] = []
    for source, outputs in readings.items():
        is_named = source.source in proposal.project_context.supersedes
        is_repeated = not proposal.is_new_matter and _is_repeated(source.entry, proposal, is_read=outputs is not None)
        if source.item is None and (is_named or is_repeated):
            repeated[source.source] = _build_precedent(source)
        elif outputs is None:
            unread.append(source)
        else:
            judged += _read_outputs(source, outputs, proposal)

    partial = {precedent.decision for precedent in judged if precedent.item is not None}
    judged = [precedent for precedent in judged if precedent.item is not None or precedent.decision not in partial]
    others = judged if proposal.is_new_matter else [*judged, *_list_related(unread, proposal)]
    return [*repeated.values(), *(precedent for precedent in others if precedent.decision not in repeated)]


def judge_answers(output: RuleOutput, proposal: RoomQuestion) -> list[RuleJudgement]:
    """Judge each candidate of the output's issues: "violated" if the LLM says it overturns a decision, else "met".

    Unlike a rule, a decision can also be broken by "no".
    """
    violated = [split_words(label) for label in output.violated]
    judgements = []
    for number, issue in enumerate(proposal.issues, 1):
        if number not in output.issues:
            continue
        for answer in issue.candidates:
            names = [answer.label, answer.original.label]
            if answer.is_choice and not issue.declines(answer):
                names.append(issue.find_outcome(answer).label)
            overturns = any(split_words(name) in violated for name in names)
            judgements.append(RuleJudgement(label=answer.label, status="violated" if overturns else "met"))
    return judgements


def _read_outputs(source: DecisionSource, outputs: Sequence[RuleOutput], proposal: RoomQuestion) -> list[Precedent]:
    """Return the decision as a precedent if the LLM found that the question may overturn it, or else nothing.

    If the LLM names only answers that do not exist, people are asked.
    """
    for output in outputs:
        issues = [issue.name for number, issue in enumerate(proposal.issues, 1) if number in output.issues]
        judgements = judge_answers(output, proposal)
        if any(judgement.status == "violated" for judgement in judgements):
            return [_build_precedent(source).replace(issues=issues, judgements=judgements)]
        if output.type == "revisited" and issues:
            return [_build_precedent(source).replace(is_revisited=None if output.violated else True)]
    return []


def _build_precedent(source: DecisionSource) -> Precedent:
    """Convert a logged decision, or one item of it, into a precedent that has no issues or judgements yet."""
    return Precedent(
        **dict(source.to_citation()),
        issues=(),
        decision=source.source,
        item=source.item,
        room=source.entry.decision.room_id,
        predecessors=source.entry.decision.supersedes if source.item is None else (),
        is_protected=source.is_protected,
        is_by_few=source.entry.is_by_few,
        is_binding=source.entry.decision.binding,
    )


def _is_repeated(entry: LogEntry, proposal: RoomQuestion, *, is_read: bool) -> bool:
    """Return whether the question asks again what a logged decision settled.

    It does if its words are the same, unless all options differ. If no LLM has read the decision (`is_read`), the same
    options suffice, provided that the topic is no other: the colour of a logo is not that of a button.
    """
    if _is_over(entry, proposal):
        return False

    old = set(map(collect_name_stems, entry.options))
    new = set(map(collect_name_stems, proposal.list_labels()))
    if proposal.tasks and not old <= new:  # The other tasks keep their owners.
        return False

    if split_words(entry.decision.question) == split_words(proposal.question):
        return bool(old & new) or not (old and new)
    before = collect_stems(entry.decision.question).difference(*new)
    now = collect_stems(proposal.question).difference(*new)
    return not is_read and len(new) > 1 and old == new and (before <= now or now <= before)


def _is_over(entry: LogEntry, proposal: RoomQuestion) -> bool:
    """Return whether what a decision arranged was over when the question was asked."""
    return entry.over_at is not None and entry.over_at <= proposal.asked_at


def _list_related(sources: Sequence[DecisionSource], proposal: RoomQuestion) -> list[Precedent]:
    """Return a few decisions that the question may revisit: binding ones first, and then the newest.

    Without an LLM, a decision is related only if what it decided is among the options.
    """
    offered = [source for source in reversed(sources) if _is_offered(source, proposal)]
    related = [source for source in offered if not _is_over(source.entry, proposal)]
    related.sort(key=lambda source: not source.entry.decision.binding)
    return [_build_precedent(source).replace(is_revisited=None) for source in related[:_MAX_RELATED]]


def _is_offered(source: DecisionSource, proposal: RoomQuestion) -> bool:
    """Return whether what was decided earlier is among the question's options."""
    decision = source.entry.decision
    decided = decision.result if source.item is None else decision.items[source.item]
    names = {collect_name_stems(name) for name in (decided, *decided.split(": "))}  # an item may be "task: owner"
    return not names.isdisjoint(map(collect_name_stems, proposal.list_labels()))
