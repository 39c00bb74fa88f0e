"""Derive the entries of the decision log from a room's events, or from a project's typed context."""

from collections.abc import Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from negotiation.context.supersession import list_effects
from negotiation.record import label_winner
from negotiation.state import RoomHistory, RoundRecord
from parley.context import ProjectDecision
from parley.decisions import LogEntry, LoggedDecision, Supersession
from parley.events.project import NoteAdded
from parley.journal import Episode
from parley.proposals import Proposal
from parley.questions import Issue
from parley.results import Result


def list_room_entries(episodes: Sequence[Episode], first_version: str | None) -> list[LogEntry]:
    """Return an entry for each closing of a room that decided something. It holds until the next closing.

    Args:
        episodes: The room's whole stream.
        first_version: If the room reviews a plan, the room of that plan's first version.
    """
    history, entries = RoomHistory(episodes), list[LogEntry]()
    for record in history.closings:
        closing = record.result_episode
        assert closing is not None
        replaced = []
        if entries and entries[-1].decision.invalid_at is None:
            entries[-1] = _end(entries[-1], closing)
            replaced = [Supersession(decision=entries[-1].decision.id, at=_get_time(closing))]
        if _is_decision(history.get_config(record).proposal, closing.event.verdict):
            entry = _build_entry(history, record)
            replaces = (*replaced, *entry.replaces)
            entries.append(entry.replace(replaces=replaces, first_version=first_version))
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


def _is_decision(asked: Proposal, result: Result) -> bool:
    """A plan is one only if it is accepted."""
    if result.winner is None or asked.plan is None:
        return result.winner is not None
    return result.winner.label == "yes" and result.outcome != "tied" and not result.provisional


def _get_time(episode: Episode) -> datetime:
    """A room's events run ahead of a stopped clock, by which its decision would never have been made."""
    return min(episode.occurred_at, episode.recorded_at)


def _end(entry: LogEntry, successor: Episode) -> LogEntry:
    return entry.replace(decision=entry.decision.replace(invalid_at=_get_time(successor)))


def _build_entry(history: RoomHistory, record: RoundRecord) -> LogEntry:
    closing, config = record.result_episode, history.get_config(record)
    assert closing is not None
    result, proposal = closing.event.verdict, config.proposal
    effects, replaces = list_effects(proposal.project_context, result), list[Supersession]()
    for precedent, effect in effects.items():
        if effect == "replaced":
            for id in (precedent.decision, *precedent.predecessors):
                replaces.append(Supersession(decision=id, item=precedent.item, at=_get_time(closing)))
    assert result.winner is not None
    parts = proposal.list_parts(result.winner)
    decision = LoggedDecision(
        id=str(closing.id),
        room_id=proposal.room,
        question=proposal.question,
        result=label_winner(result.winner, proposal),
        items=_list_items(proposal, result),
        binding=result.is_firm and "too_few" not in effects.values(),
        valid_at=_get_time(closing),
    )
    if proposal.plan:
        decision = decision.replace(question=proposal.issues[0].name, result="the plan is accepted")
    return LogEntry(
        decision=decision,
        headline=closing.event.summary.decision if closing.event.summary else "",
        replaces=tuple(replaces),
        related=tuple(each.decision for each, effect in effects.items() if effect == "undetermined"),
        options=tuple(proposal.list_labels()),
        over_at=max(filter(None, (issue.find_booked(each).end for issue, each in parts)), default=None),
        is_unchecked=not proposal.project_context.checked or proposal.project_context.lacks_decisions,
        voters=config.proposal.participants,
        is_by_few=result.outcome == "decided_by_few",
    )


def _list_items(proposal: Proposal, result: Result) -> tuple[str, ...]:
    """Return the parts of a result, each of which can be overturned alone."""
    if result.winner is None:
        return ()
    choices, items = {choice.issue: choice for choice in result.winner.choices}, list[str]()
    for issue in _name_owners(proposal):
        if issue.name in choices:
            items += issue.list_decided(choices[issue.name], ZoneInfo(proposal.timezone))
    return tuple(items) if len(items) > 1 or proposal.plan else ()


def _name_owners(proposal: Proposal) -> Sequence[Issue]:
    if proposal.plan is None:
        return proposal.issues
    items = [each.replace(owner=each.owner and proposal.get_name(each.owner)) for each in proposal.plan.items]
    return [proposal.issues[0].replace(plan=proposal.plan.replace(items=items))]
