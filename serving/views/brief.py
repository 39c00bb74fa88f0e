"""Word a brief and the twins' answers. Why a part is empty is told from public settings, never from a profile."""

from collections.abc import Mapping, Sequence

from actors.brief import BriefPoint, MemberBrief, TwinAnswer
from parley.decisions import ExplainedDecision
from parley.text.quotation import quote_text
from serving.schemas.briefs import BriefFacts, ReportItem, ReportSection

_NO_ANSWER = "Their twin could not answer. Try again."
_MODES = {
    "show_me_first": "Has not chosen “Speak for me”, so only what they posted here can appear.",
    "only_vote": "Chose “Only vote”. Their twin says nothing, but reviews every plan.",
}
_HOW_TO_SPEAK = "Members can write in the project's conversation, or tell their twin and choose “Speak for me”."


def build_sections(brief: BriefFacts, *, is_offline: bool) -> list[ReportSection]:
    """Put each part of a brief into words. With `is_offline`, no LLM has compared the members' views."""
    names = {each.person: each.name for each in brief.members}
    background = [brief.description, *(each.text for each in brief.context if not each.is_description)]
    no_points = _explain_no_points(brief.members, is_offline=is_offline)
    return [
        _build_section(
            "The project",
            [ReportItem(text=each) for each in background if each],
            "It has no description or notes yet. Its owner can describe it, and any member can add context.",
        ),
        ReportSection(
            title="Standing decisions", items=list(map(_word_decision, brief.decisions)), note=_explain_decisions(brief)
        ),
        _build_section(
            "Open questions",
            [ReportItem(text=each.question, room_id=each.room_id) for each in brief.open_questions],
            "No room is open. A question is listed here while it waits for people.",
        ),
        _build_section("Where members agree", [_word_point(each, names) for each in brief.agreements], no_points),
        _build_section("Where members differ", [_word_point(each, names) for each in brief.differences], no_points),
        _build_work_section(brief.members),
        ReportSection(
            title="What else members say",
            items=_word_members(brief),
            note="This is only what members let their twins repeat. A plan's review also counts the rest.",
        ),
    ]


def word_answer(answer: TwinAnswer) -> ReportItem:
    """Put a twin's answer into words, with its quotes."""
    if not answer.available:
        return ReportItem(text=f"{answer.name}: {_NO_ANSWER}")
    if not answer.citations:
        return ReportItem(text=f"{answer.name}: Their twin does not know, or may not say.")
    text = answer.text or "Their closest words are:"
    return ReportItem(text=f"{answer.name}: {text}", details=[quote_text(each.text) for each in answer.citations])


def _build_section(title: str, items: list[ReportItem], if_empty: str) -> ReportSection:
    return ReportSection(title=title, items=items, note="" if items else if_empty)


def _word_decision(decision: ExplainedDecision) -> ReportItem:
    status = "Decided" if decision.binding else "Result, which does not bind"
    details = [f"{status}: {decision.result}", decision.wording, *decision.items]
    details += [f"Reason: {each}" for each in decision.reasons]
    return ReportItem(text=decision.question, details=[each for each in details if each], room_id=decision.room_id)


def _explain_decisions(brief: BriefFacts) -> str:
    if brief.decisions_left_out is None:
        return "The decision log could not be read, so there may be some. Try again."
    if brief.decisions_left_out:
        return f"Left out as less relevant: {brief.decisions_left_out}. They hold too: search the decision log."
    if not brief.decisions:
        return "No decision stands yet. A room's result is listed here once it closes."
    return ""


def _word_point(point: BriefPoint, names: Mapping[str, str]) -> ReportItem:
    details = []
    for side in point.sides:
        holders = ", ".join(dict.fromkeys(names[each.person] for each in side.quotes))
        details.append(f"{side.view} ({holders})")
        details += [f"{names[each.person]}: {quote_text(each.text)}" for each in side.quotes]
    if point.settled_by:
        details.append("A standing decision settles this.")
    elif point.question:
        details.append(f"To settle it, ask: {point.question}")
    return ReportItem(text=point.subject, details=details)


def _explain_no_points(members: Sequence[MemberBrief], *, is_offline: bool) -> str:
    if sum(bool(each.list_sources()) for each in members) < 2:
        return f"Fewer than two members have words on this that may be repeated. {_HOW_TO_SPEAK}"
    if is_offline:
        return "None found. Without an LLM, only views on subjects with the same words are compared."
    return "None found in what members let their twins repeat. To learn more, ask the twins or open a room."


def _build_work_section(members: Sequence[MemberBrief]) -> ReportSection:
    items, notes = [], []
    for member in members:
        details = [each.words for each in (*member.skills, *member.hours)]
        if member.hours_in_period is not None:
            details.append(f"Up to {member.hours_in_period:g} hours in the period, less any absence that is not listed")
        if details:
            items.append(ReportItem(text=member.name, details=details))
    without_skills = [each.name for each in members if not each.skills]
    without_hours = [each.name for each in members if not each.hours]
    for part, names in ("skills", without_skills), ("hours", without_hours):
        if names:
            notes.append(f"No {part} shared: {', '.join(names)}.")
    if notes:
        notes.append("Members can let the group hear these in their profile, and choose “Speak for me”.")
    return ReportSection(title="Skills and hours", items=items, note=" ".join(notes))


def _word_members(brief: BriefFacts) -> list[ReportItem]:
    """List each member's constraints, and those of their other words that no point has quoted."""
    sides = [side for point in (*brief.agreements, *brief.differences) for side in point.sides]
    quoted = {(quote.person, quote.text) for side in sides for quote in side.quotes}
    items = []
    for member in brief.members:
        said = [*(each.words for each in member.wants), *(each.text for each in member.posts)]
        details = [f"Hard limit: {each.words}" for each in member.needs]
        details += [quote_text(each) for each in dict.fromkeys(said) if (member.person, each) not in quoted]
        details += _explain_gaps(member)
        if details:
            items.append(ReportItem(text=member.name, details=details))
    return items


def _explain_gaps(member: MemberBrief) -> list[str]:
    if not member.available:
        return [_NO_ANSWER]
    notes = []
    if member.left_out:
        notes.append(f"Statements left out as less relevant: {member.left_out}.")
    if member.mode in _MODES:
        notes.append(_MODES[member.mode])
    elif not (member.left_out or member.list_sources()):
        notes.append("The group may hear nothing of theirs yet. They can tell their twin more.")
    return notes
