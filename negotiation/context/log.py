"""Derive the entries of the decision log from a room's events, or from a project's typed context."""

from collections.abc import Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from parley.minutes import Minutes

from negotiation.context.supersession import list_effects
from negotiation.record.proceedings import Proceedings
from negotiation.record.views import Views
from negotiation.review import build_review
from negotiation.state import RoomHistory, RoundRecord
from negotiation.tally.explanation import format_result
from negotiation.view import RoundView
from negotiation.visibility import Reader
from negotiation.withdrawal.permissions import assume_permissions
from parley.context import ProjectDecision
from parley.decisions import LogEntry, LoggedDecision, Supersession
from parley.events.project import NoteAdded
from parley.journal import Episode
from parley.proposals import Proposal
from parley.questions import Issue
from parley.results import Result

UNNAMED_RESULT = "a proposal that is named in the room"
"""Stands for a result whose title can still be withdrawn. Only that of a room's latest winner cannot."""


def list_room_entries(episodes: Sequence[Episode], first_version: str | None) -> list[LogEntry]:
    """Return an entry for each closing of a room that decided something. It holds until the next closing.

    Args:
        episodes: The room's whole stream.
        first_version: If the room reviews a plan, the room of that plan's first version.
    """
    history, entries = RoomHistory(episodes), list[LogEntry]()
    for record in history.closings:
        closing = record.verdict_episode
        assert closing is not None
        replaced = []
        if entries and entries[-1].decision.invalid_at is None:
            entries[-1] = _end(entries[-1], closing)
            replaced = [Supersession(decision=entries[-1].decision.id, at=_get_time(closing))]
        then = RoomHistory(each for each in episodes if each.version <= closing.version)
        view = RoundView(then, then.current, assume_permissions(then), Reader(insider=True))
        review = build_review(then, then.current, view)
        if closing.event.verdict.winner and (review is None or review.status == "accepted"):
            entry = _build_entry(history, record)
            replaces = (*replaced, *entry.replaces)
            reasons = _list_reasons(view, record.written.minutes if record.written else None)
            entries.append(entry.replace(replaces=replaces, first_version=first_version, reasons=reasons))
    return entries


def list_context_entries(notes: Sequence[Episode[NoteAdded]]) -> list[LogEntry]:
    """Return an entry for each typed `decision` among a project's notes. It holds until any note replaces it."""
    entries: dict[str, LogEntry] = {}
    for note in notes:
        id, value, at = str(note.id), note.event.value, _get_time(note)
        replaces = [Supersession(decision=each, at=at) for each in note.event.replaces if each in entries]
        for each in replaces:
            entries[each.decision] = _end(entries[each.decision], note)
        if isinstance(value, ProjectDecision):
            decision = LoggedDecision(id=id, question=value.topic, result=value.choice, valid_at=at)
            entries[id] = LogEntry(decision=decision, replaces=tuple(replaces))
    return list(entries.values())


def _get_time(episode: Episode) -> datetime:
    """A room's events run ahead of a stopped clock, by which its decision would never have been made."""
    return min(episode.occurred_at, episode.recorded_at)


def _end(entry: LogEntry, successor: Episode) -> LogEntry:
    return entry.replace(decision=entry.decision.replace(invalid_at=_get_time(successor)))


def _build_entry(history: RoomHistory, record: RoundRecord) -> LogEntry:
    closing, config = record.verdict_episode, history.get_config(record)
    assert closing is not None
    verdict, proposal = closing.event.verdict, config.proposal
    effects, replaces = list_effects(proposal.project_context, verdict), list[Supersession]()
    for precedent, effect in effects.items():
        if effect == "replaced":
            for id in (precedent.decision, *precedent.predecessors):
                replaces.append(Supersession(decision=id, item=precedent.item, at=_get_time(closing)))
    parts = proposal.list_parts(verdict.winner) if verdict.winner else []
    decision = LoggedDecision(
        id=str(closing.id),
        room_id=proposal.room,
        question=proposal.question,
        result=format_result(config, verdict, with_tasks=False),
        items=_list_items(proposal, verdict),
        binding=verdict.is_firm and "too_few" not in effects.values(),
        valid_at=_get_time(closing),
    )
    if proposal.plan:
        decision = decision.replace(question=proposal.issues[0].name, result="the plan is accepted")
    elif _may_be_withdrawn(history, record, verdict):
        decision = decision.replace(result=UNNAMED_RESULT, items=[UNNAMED_RESULT for _ in decision.items])
    return LogEntry(
        decision=decision,
        replaces=tuple(replaces),
        related=tuple(each.decision for each, effect in effects.items() if effect == "undetermined"),
        options=tuple(proposal.list_labels()),
        over_at=max(filter(None, (issue.find_booked(each).end for issue, each in parts)), default=None),
        is_unchecked=not proposal.project_context.checked or proposal.project_context.lacks_decisions,
        voters=config.deciders,
        is_by_few=verdict.outcome == "decided_by_few",
    )


def _list_items(proposal: Proposal, verdict: Result) -> tuple[str, ...]:
    """Return the parts of a result, each of which can be overturned alone."""
    if verdict.winner is None:
        return ()
    choices, items = {choice.issue: choice for choice in verdict.winner.choices}, list[str]()
    for issue in _name_owners(proposal):
        if issue.name in choices:
            items += issue.list_decided(choices[issue.name], ZoneInfo(proposal.timezone))
    return tuple(items) if len(items) > 1 or proposal.plan else ()


def _name_owners(proposal: Proposal) -> Sequence[Issue]:
    if proposal.plan is None:
        return proposal.issues
    items = [each.replace(owner=each.owner and proposal.get_name(each.owner)) for each in proposal.plan.items]
    return [proposal.issues[0].replace(plan=proposal.plan.replace(items=items))]


def _may_be_withdrawn(history: RoomHistory, record: RoundRecord, verdict: Result) -> bool:
    latest, asked = history.closings[-1].verdict, history.get_config(record).proposal
    kept = latest.winner.parts if latest and latest.winner else ()
    for issue, each in asked.list_parts(verdict.winner) if verdict.winner else ():
        is_idea = (issue.takes_ideas or each.text) and not asked.find_candidate(issue.name, each.id)
        if is_idea and (issue.name, each.id) not in kept:
            return True
    return False


def _list_reasons(view: RoundView, minutes: Minutes | None) -> list[str]:
    """Return the remarks that an LLM's notes cite, and those that are quoted to a reader who may not see the notes."""
    if view.visibility.config.is_secret or not view.list_remarks():
        return []
    remarks = set[str]()
    for point in Views(Proceedings(view), None).list_reasons():
        remarks.update(point.remarks)
    for note in minutes.reasons if minutes else ():
        remarks.update(note.remarks)
    return sorted(remarks)
