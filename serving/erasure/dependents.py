"""Erases what derives from erased events: answers, summaries and reasons given in rooms."""

from collections.abc import Sequence

from memory.erasure.rewrite import JournalRewrite
from parley.events.base import Event
from parley.events.chat import MessageAnswered, MessageSent, SessionSummarised
from parley.events.twin import (
    Corrected,
    Disclosed,
    DisclosureWithdrawn,
    EntriesConsolidated,
    Forgotten,
    PreferenceStated,
    Retracted,
    ValuesWritten,
    WordsPosted,
)
from parley.identity import parse_owner, twin_address
from parley.journal import select, select_events
from parley.profile.entries import Statement
from parley.records import Evidence
from serving.erasure.payloads import collect_strings, dump_event, get_event_id

ERASED_ANSWER = "(This answer was based on something that was erased.)"


def blank_answer(event: MessageAnswered) -> MessageAnswered:
    """Return a chat answer's event with a notice of erasure in place of all that it says and cites.

    Without its event, the message would be answered again.
    """
    return event.replace_with_notice(ERASED_ANSWER)


async def erase_dependents(rewrite: JournalRewrite) -> None:
    """Erase or rewrite events, transitively, until none cites erased events or quotes erased text."""
    followed: set[str] = set()
    while pending := {*rewrite.blanked, *rewrite.replaced} - followed:
        followed |= pending
        for stored in await rewrite.fetch_events("twin_events_citing", ids=list(pending)):
            stripped = _strip_erased(stored.event, rewrite)
            if stripped is None:
                await rewrite.blank([str(stored.id)])
            else:
                await rewrite.replace(stored, stripped)


async def erase_reasoning(rewrite: JournalRewrite, person: str, projects: list[str]) -> None:
    """Erase a person's advice, and what twins wrote for them or in these projects after the oldest erased event.

    That is advice, explanations and the person's value summary, because an LLM's sentence
    may use more than it cites. Cached responses go too, also those that were never journaled.
    """
    twins = [twin_address(person), *await rewrite.fetch_ids("twins_in", projects=projects)]
    await rewrite.fence(twins)  # They may be writing more of it.

    found = await rewrite.fetch_all("reasoned_events", person=person, projects=projects, since=rewrite.since)
    await rewrite.blank([id for _, id in found])

    people = [parse_owner(stream) for stream in {stream for stream, _ in found}.union(twins)]
    rewrite.removed["model_answer"] += await rewrite.run("drop_cached_responses", people=people)


async def erase_answers(rewrite: JournalRewrite, cited: Sequence[str]) -> None:
    """Erase the chat answers that cite or have read one of these event IDs. Anybody may have asked."""
    for stored in select(await rewrite.fetch_events("answers_citing", ids=cited), MessageAnswered):
        await rewrite.replace(stored, blank_answer(stored.event))


async def remove_erased_keys(rewrite: JournalRewrite, person: str) -> None:
    """Remove keys such as "allergy:peanut" from `supersedes` once no statement has them: they reveal erased values."""
    stream = twin_address(person)
    superseding = await rewrite.fetch_events("superseding", stream=stream, keys=list(rewrite.blanked_keys))
    if not superseding:
        return

    stated = select_events(await rewrite.fetch_events("statements_of", stream=stream), PreferenceStated)
    keys = {event.statement.key for event in stated}

    def prune(statement: Statement) -> Statement:
        """Return the statement without the superseded keys that no statement has any more."""
        return statement.replace(supersedes=[key for key in statement.supersedes if key in keys])

    for stored in select(superseding, PreferenceStated):
        await rewrite.replace(stored, stored.event.replace(statement=prune(stored.event.statement)))
    for stored in select(superseding, Corrected):
        statements = {id: prune(statement) for id, statement in stored.event.statements.items()}
        await rewrite.replace(stored, stored.event.replace(statements=statements))


def _strip_erased(event: Event, rewrite: JournalRewrite) -> Event | None:
    """Return the event without references to erased events, or None to erase all of it."""
    erased = rewrite.blanked

    match event:
        case MessageSent() | WordsPosted():  # They stay the person's own, even if they answer or name an erased event.
            return event
        case MessageAnswered():
            is_stale = any(_is_stale_evidence(evidence, rewrite) for evidence in event.answer.evidence)
            has_read = any(id in erased or id in rewrite.replaced for id in event.answer.read)
            return blank_answer(event) if is_stale or has_read else event
        case Retracted():
            ids = [id for id in event.ids if id not in erased]
            restores = [id for id in event.restores if id not in erased]
            return event.replace(ids=ids, restores=restores) if ids or restores else None
        case Forgotten():
            ids = [id for id in event.ids if id not in erased]
            return event.replace(ids=ids) if ids or event.remainders or event.silenced else None
        case Corrected():  # The remaining repetitions stay corrected.
            ids = [id for id in event.ids if id not in erased]
            statements = {id: statement for id, statement in event.statements.items() if id in ids}
            return event.replace(ids=ids, statements=statements) if ids else None
        case EntriesConsolidated():
            categories = {id: category for id, category in event.categories.items() if id not in erased}
            return event.replace(categories=categories) if categories else None
        case Disclosed(record=record):  # Its IDs stay, because the other entries must still find the room.
            stale = {id for id in map(get_event_id, record.named) if id in erased or id in rewrite.replaced}
            said = [source for source in record.said if get_event_id(source.id) not in stale]
            return event.replace(record=record.replace(said=said, answer=""))
        case DisclosureWithdrawn():  # It has only IDs.
            return event
        case SessionSummarised() | ValuesWritten():  # A background job writes it again.
            return None
        case _:
            cited = map(get_event_id, collect_strings(dump_event(event)))
            return event if erased.isdisjoint(cited) else None


def _is_stale_evidence(evidence: Evidence, rewrite: JournalRewrite) -> bool:
    """Return whether the cited event was erased, or rewritten so that it no longer contains the quote."""
    id = get_event_id(evidence.id)
    if id in rewrite.blanked:
        return True
    if id not in rewrite.replaced:
        return False
    texts = collect_strings(dump_event(rewrite.replaced[id].event))
    return not any(evidence.quote in text for text in texts)
