"""Carry an erasure into the rooms that used what is erased: withdraw it there, and delete the words that this hides."""

from collections.abc import Collection, Sequence
from copy import replace

from memory.erasure.dependents import erase_answers
from memory.erasure.payloads import dump_event, get_event_id, map_texts, walk_objects
from memory.erasure.rewrite import JournalRewrite
from negotiation.admission import build_withdrawal
from negotiation.room_state.state import RoomHistory
from parley.events import JournalEvent
from parley.events.project import PlanAmended
from parley.events.room import RoomOpened, VerdictsGiven
from parley.events.twin import WordsPosted
from parley.identity import new_pseudonym, parse_owner
from parley.journal import StoredEvent, select, select_events
from parley.rooms.debate import Withdrawal
from serving.erasure.redaction import ERASED, HiddenWords, Pseudonym, remove_evidence


async def erase_sources(
    rewrite: JournalRewrite, stream: str, person: str, erased: Collection[str], *, is_erasure: bool
) -> None:
    """Erase what a person's twin gave the room `stream` from the events with these IDs.

    With `is_erasure`, a message goes if its prompt held one. Otherwise they are only forgotten, and it must cite one.
    """
    room = await _load_room(rewrite, stream)
    history = RoomHistory(room)
    if not history.is_up_to_date:  # The twin's answer may be on its way.
        await rewrite.fence([stream])

    used = _collect_ids(history, person, is_erasure=is_erasure)
    sources = sorted(id for id in used if get_event_id(id) in erased)
    if sources:
        for stored in room:
            await rewrite.replace(stored, remove_evidence(stored.event, person, sources))
        await _withdraw(rewrite, stream, Withdrawal(person=person, sources=tuple(sources), is_erasure=is_erasure))


async def erase_participant(rewrite: JournalRewrite, stream: str, person: str) -> None:
    """Erase all words of a person and their twin in the room `stream`, and replace their identity."""
    history = RoomHistory(await _load_room(rewrite, stream))
    pseudonym = Pseudonym.for_room(history, person, new_pseudonym())
    sources = tuple(sorted(_collect_ids(history, person)))
    await _withdraw(rewrite, stream, Withdrawal(person=person, sources=sources), erased=person)

    copies = await rewrite.fetch_events("twin_events_of_room", stream=stream)
    for stored in (*await _load_room(rewrite, stream), *copies):
        await _replace(rewrite, stored, pseudonym.apply(remove_evidence(stored.event, person, sources)))


async def erase_notes(rewrite: JournalRewrite, projects: list[str], notes: Collection[str]) -> None:
    """Erase project notes, given by their text, from the configurations of the rooms of these projects."""
    openings = await rewrite.fetch_events("openings_quoting", projects=projects, notes=list(notes))
    for stored in select(openings, RoomOpened):
        config = stored.event.config
        context = [text for text in config.question.context if text not in notes]
        description = "" if config.question.description in notes else config.question.description
        redacted = replace(config, question=replace(config.question, context=context, description=description))
        await _replace(rewrite, stored, RoomOpened(config=redacted))
        await _erase_prose(rewrite, stored.stream)


async def erase_citations(rewrite: JournalRewrite, sources: Collection[str]) -> None:
    """Erase the quotes of these entries, passages and decisions from rooms, and from what those added to the plan."""
    for room in await rewrite.fetch_ids("rooms_citing", ids=list(sources)):
        events = [*await _load_room(rewrite, room), *await rewrite.fetch_events("adoption_of_room", stream=room)]
        redacted = _redact(events, sources)
        for stored, event in zip(events, redacted, strict=True):
            await _replace(rewrite, stored, _retitle(event, events[0].event, redacted[0]))

        # A twin's report on a room has its quotes.
        await erase_answers(rewrite, [str(stored.id) for stored in events])
        await _erase_prose(rewrite, room)


async def erase_quoted_questions(rewrite: JournalRewrite, stream: str) -> None:
    """Erase the mediator's words from twins' copies of what their people confided in the room `stream`."""
    for stored in select(await rewrite.fetch_events("confidences_of_room", stream=stream), WordsPosted):
        await rewrite.replace(stored, replace(stored.event, about=""))


async def _erase_prose(rewrite: JournalRewrite, stream: str) -> None:
    """Withdraw and erase all that an LLM wrote for a room, because it may repeat the project's context."""
    opening = (await _load_room(rewrite, stream))[0].narrow(RoomOpened)
    config = opening.event.config
    if config.model:
        redacted = replace(config, question=replace(config.question, searches=()))
        await _replace(rewrite, opening, RoomOpened(config=redacted))
        await _withdraw(rewrite, stream, Withdrawal(person=None))


async def _withdraw(rewrite: JournalRewrite, stream: str, withdrawal: Withdrawal, erased: str | None = None) -> None:
    """Append a withdrawal, and delete all hidden words from the room and from twins' events about it.

    `erased` is the UID of a person whose own ideas for options go too, unless they are winning.
    """
    room = await _load_room(rewrite, stream)
    last = room[-1]
    new = build_withdrawal(parse_owner(stream), withdrawal, f"erasure:{last.version}", last.occurred_at)
    room.append(await rewrite.append(new))

    hidden = HiddenWords(RoomHistory(room), erased)
    for stored in room[1:]:
        await rewrite.replace(stored, hidden.redact(stored))
    for stored in await rewrite.fetch_events("twin_events_of_room", stream=stream):
        await rewrite.replace(stored, hidden.remove_options(stored.event))
    await erase_quoted_questions(rewrite, stream)
    await erase_answers(rewrite, [str(stored.id) for stored in room])


def _collect_ids(history: RoomHistory, person: str, *, is_erasure: bool = False) -> set[str]:
    """Return the IDs of a person's messages and notes, and of all that their twin cited or, if `is_erasure`, read."""
    own = [contribution for contribution in history.conversation.contributions if contribution.person == person]
    ids = {id for contribution in own for id in contribution.list_ids(is_erasure=is_erasure)}
    all_verdicts = [
        given.check for given in select_events(history.events, VerdictsGiven) if given.check.person == person
    ]
    for verdict in (verdict for twin_verdicts in all_verdicts for verdict in twin_verdicts.verdicts):
        ids.update(verdict.limits, verdict.supporting, verdict.against)
    return ids


async def _load_room(rewrite: JournalRewrite, stream: str) -> list[StoredEvent]:
    """Lock a room's stream for the rest of the transaction, and return all its events."""
    await rewrite.lock([stream])
    return await rewrite.fetch_events("stream_events", stream=stream)


async def _replace(rewrite: JournalRewrite, stored: StoredEvent, event: JournalEvent) -> None:
    """Rewrite a stored event. If it is a room's opening, the configuration keeps its original hash."""
    if isinstance(event, RoomOpened) and event != stored.event:
        original = stored.narrow(RoomOpened).event.config
        event = RoomOpened(config=replace(event.config, redacted_from=original.hash))
    await rewrite.replace(stored, event)


def _retitle(event: JournalEvent, before: JournalEvent, after: JournalEvent) -> JournalEvent:
    """Give a decision the title of its room's opening `after` an erasure. That `before` may end within a quote."""
    match event, before, after:
        case PlanAmended(decision=decision), RoomOpened(config=old), RoomOpened(config=new) if (
            old.short_title != new.short_title
        ):
            return replace(event, decision=replace(decision, title=new.short_title))
        case _:
            return event


def _redact(events: Sequence[StoredEvent], sources: Collection[str]) -> list[JournalEvent]:
    """Return a room's events without their citations and quotes of the sources with these IDs."""
    payloads = [dump_event(stored.event) for stored in events]
    cited = [node for node in walk_objects(payloads) if "origin" in node and node.get("source") in sources]
    quotes = {citation["quote"]: citation["source_file"] for citation in cited}

    for part in walk_objects(payloads):
        if "budgets" in part and "ends" in part:
            part["budgets"] = [budget for budget in part["budgets"] if budget not in cited]
    for citation in cited:
        citation |= {"source": "", "quote": ERASED, "source_file": None}

    def replace(_field: str, text: str) -> str:
        """Erase the cited quotes from the text of one field."""
        for quote, file in quotes.items():
            text = text.replace(f"“{quote}” ({file})", ERASED).replace(f"“{quote}”", ERASED)
        return text

    uncited = [stored.event.model_validate(payload) for stored, payload in zip(events, payloads, strict=True)]
    return [map_texts(event, replace) for event in uncited]
