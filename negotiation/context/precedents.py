"""Find the standing decisions that a question asks again, or may overturn."""

from collections.abc import Mapping, Sequence

from negotiation.parsing.context_draft import DraftRule
from parley.context import DecisionSource, Precedent, RuleJudgement
from parley.decisions import LogEntry
from parley.proposals import Proposal
from parley.text.words import collect_name_stems, collect_stems, split_words

_MAX_RELATED = 3


def find_precedents(
    proposal: Proposal, readings: Mapping[DecisionSource, Sequence[DraftRule] | None]
) -> list[Precedent]:
    """Return what a question puts in doubt. A plan overturns nothing.

    Args:
        readings: What the LLM found in each decision, or None if none has read it.
    """
    if proposal.plan:
        return []
    repeated, judged, unread = dict[str, Precedent](), list[Precedent](), list[DecisionSource]()
    for source, drafts in readings.items():
        is_named = source.source in proposal.project_context.supersedes
        if source.item is None and (is_named or _is_repeated(source.entry, proposal, is_read=drafts is not None)):
            repeated[source.source] = _build_precedent(source)
        elif drafts is None:
            unread.append(source)
        else:
            judged += _read_drafts(source, drafts, proposal)
    partial = {each.decision for each in judged if each.item is not None}
    judged = [each for each in judged if each.item is not None or each.decision not in partial]
    others = (*judged, *_list_related(unread, proposal))
    return [*repeated.values(), *(each for each in others if each.decision not in repeated)]


def judge_answers(draft: DraftRule, proposal: Proposal) -> list[RuleJudgement]:
    """Return whether each answer overturns a decision. Unlike a rule, a decision can also be broken by "no"."""
    violated, judgements = [split_words(label) for label in draft.violated], []
    for number, issue in enumerate(proposal.issues, 1):
        for answer in issue.candidates if number in draft.issues else ():
            names = [answer.label, answer.original.label]
            if answer.is_choice and not issue.declines(answer):
                names.append(issue.find_outcome(answer).label)
            overturns = any(split_words(name) in violated for name in names)
            judgements.append(RuleJudgement(label=answer.label, status="violated" if overturns else "met"))
    return judgements


def _read_drafts(source: DecisionSource, drafts: Sequence[DraftRule], proposal: Proposal) -> list[Precedent]:
    """If the LLM names only answers that do not exist, people are asked."""
    for draft in drafts:
        issues = [issue.name for number, issue in enumerate(proposal.issues, 1) if number in draft.issues]
        judgements = judge_answers(draft, proposal)
        if any(each.status == "violated" for each in judgements):
            return [_build_precedent(source).replace(issues=issues, judgements=judgements)]
        if draft.type == "revisited" and issues:
            return [_build_precedent(source).replace(is_revisited=None if draft.violated else True)]
    return []


def _build_precedent(source: DecisionSource) -> Precedent:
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


def _is_repeated(entry: LogEntry, proposal: Proposal, *, is_read: bool) -> bool:
    """Whether it is the same question or, offline, has the same options and no other topic: a logo is not a button."""
    if entry.first_version or _is_over(entry, proposal):
        return False
    old, new = set(map(collect_name_stems, entry.options)), set(map(collect_name_stems, proposal.list_labels()))
    if proposal.tasks and not old <= new:  # The other tasks keep their owners.
        return False
    if split_words(entry.decision.question) == split_words(proposal.question):
        return bool(old & new) or not (old and new)
    before, now = (collect_stems(text).difference(*new) for text in (entry.decision.question, proposal.question))
    return not is_read and len(new) > 1 and old == new and (before <= now or now <= before)


def _is_over(entry: LogEntry, proposal: Proposal) -> bool:
    return entry.over_at is not None and entry.over_at <= proposal.asked_at


def _list_related(sources: Sequence[DecisionSource], proposal: Proposal) -> list[Precedent]:
    """Without an LLM, a decision is related only if what it decided is among the options. The newest come first."""
    related = [each for each in reversed(sources) if _is_offered(each, proposal) and not _is_over(each.entry, proposal)]
    related.sort(key=lambda each: not each.entry.decision.binding)
    return [_build_precedent(each).replace(is_revisited=None) for each in related[:_MAX_RELATED]]


def _is_offered(source: DecisionSource, proposal: Proposal) -> bool:
    decision = source.entry.decision
    if source.entry.first_version and (source.item is None or proposal.tasks):
        return False  # Only a revision replaces a whole plan, and tasks carry it out.
    decided = decision.result if source.item is None else decision.items[source.item]
    names = {collect_name_stems(each) for each in (decided, *decided.split(": "))}  # an item may be "task: owner"
    return not names.isdisjoint(map(collect_name_stems, proposal.list_labels()))
