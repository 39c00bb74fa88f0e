"""Erases what derives from erased events: answers, summaries and reasons given in rooms."""

from collections.abc import Collection, Sequence
from copy import deepcopy

from memory.erasure.rewrite import JournalRewrite
from negotiation.people.participation import list_all_participants
from parley.identity import new_pseudonym, parse_owner, twin_address
from parley.journal import Episode, EpisodeKind
from parley.profile.entries import Statement
from serving.erasure.payloads import Payload, collect_strings, get_event_id, walk_objects
from serving.erasure.redaction import RoomRedaction

ERASED_ANSWER: Payload = {
    "content": "(This answer was based on something that was erased.)",
    "evidence": [],
    "recorded": [],
    "proposed": None,
    "links": [],
}
"""Replaces an answer's content. Without its event, the message would be answered again."""


async def erase_dependents(rewrite: JournalRewrite) -> None:
    """Erase or rewrite events, transitively, until none cites erased events or quotes erased text."""
    followed: set[str] = set()
    while pending := {*rewrite.blanked, *rewrite.replaced} - followed:
        followed |= pending
        is_shared = any(not stream.startswith("twin/") for stream in rewrite.touched)
        twins = await rewrite.fetch_ids("every_twin") if is_shared else []  # Includes former members.
        for episode in await rewrite.fetch_events(
            "citing",
            ids=list(pending),
            streams=[*twins, *(each for each in rewrite.touched if each.startswith("twin/"))],
        ):
            if (payload := _strip_erased(episode, rewrite)) is None:
                await rewrite.blank([str(episode.id)])
            else:
                await rewrite.replace(episode, payload)


async def erase_answers(rewrite: JournalRewrite, twins: Sequence[str], cited: Sequence[str]) -> None:
    """Erase the chat answers in the streams `twins` that cite one of these event IDs."""
    for episode in await rewrite.fetch_events("citing", ids=cited, streams=twins):
        if episode.kind is EpisodeKind.CHAT_TURN and episode.payload["role"] == "twin":
            await rewrite.replace(episode, episode.payload | ERASED_ANSWER)


async def remove_erased_keys(rewrite: JournalRewrite, person: str) -> None:
    """Remove keys such as "allergy:peanut" from `supersedes` once no statement has them: they reveal erased values."""
    stream = twin_address(person)
    superseding = await rewrite.fetch_events("superseding", stream=stream)
    if not superseding:
        return
    statements = await rewrite.fetch_events("statements_of", stream=stream)
    keys = {Statement.model_validate(event.payload, extra="ignore").value.key for event in statements}
    for event in superseding:
        payload = deepcopy(event.payload)
        for statement in walk_objects(payload):
            if "supersedes" in statement:
                statement["supersedes"] = [key for key in statement["supersedes"] if key in keys]
        await rewrite.replace(event, payload)


def _strip_erased(episode: Episode, rewrite: JournalRewrite) -> Payload | None:
    """Return the payload without references to erased events, or None to erase all of it."""
    payload, erased = episode.payload, rewrite.blanked
    match episode.kind:
        case EpisodeKind.CHAT_TURN:
            is_stale = any(_is_stale_evidence(each, rewrite) for each in payload.get("evidence", ()))
            return payload | ERASED_ANSWER if is_stale else payload
        case EpisodeKind.RETRACTED:
            ids = [id for id in payload["ids"] if id not in erased]
            return payload | {"ids": ids} if ids or payload.get("left") or payload.get("silenced") else None
        case EpisodeKind.CORRECTION:  # The remaining repetitions stay corrected.
            ids = [id for id in payload["evidence"] if id not in erased]
            preferences = {id: each for id, each in payload.get("preferences", {}).items() if id in ids}
            return payload | {"evidence": ids, "preferences": preferences} if ids else None
        case EpisodeKind.SUMMARY:  # The nightly job regenerates it.
            return None
        case _:
            return payload if erased.isdisjoint(map(get_event_id, collect_strings(payload))) else None


def _is_stale_evidence(evidence: Payload, rewrite: JournalRewrite) -> bool:
    id = get_event_id(evidence["id"])
    replacement = rewrite.replaced.get(id)
    return id in rewrite.blanked or (
        replacement is not None and not any(evidence["quote"] in t for t in collect_strings(replacement.payload))
    )


async def redact_room(
    rewrite: JournalRewrite, stream: str, person: str, forgotten: Collection[str], *, pseudonymise: bool
) -> None:
    """Remove a person's erased text from the room `stream`, and from twins' events about it.

    Args:
        forgotten: IDs of events that remain because a file contains them, but may no longer serve as reasons.
        pseudonymise: Remove all of the person's text, and replace their identity.
    """
    room = await rewrite.fetch_events("stream_events", stream=stream)
    changed = {*rewrite.touched.get(twin_address(person), ()), *forgotten}
    if not any(person in collect_strings(each.payload) for each in room):
        return
    redaction = RoomRedaction(room, person, changed.__contains__, new_pseudonym() if pseudonymise else None)
    if redaction.is_empty:
        return
    for episode in room:
        await replace_room_event(rewrite, episode, redaction.redact_payload(episode), redaction.redact_key(episode.key))
    twins = [twin_address(participant) for participant in list_all_participants(room)]
    for episode in await rewrite.fetch_events("twin_events_of_room", room=parse_owner(stream), twins=twins):
        await rewrite.replace(episode, redaction.redact_payload(episode))


async def redact_room_notes(rewrite: JournalRewrite, openings: Sequence[Episode], notes: Collection[str]) -> None:
    """Remove erased project notes, given by their text, from the configs of these rooms."""
    for opening in openings if notes else ():
        for episode in await rewrite.fetch_events("stream_events", stream=opening.stream):
            if episode.kind is EpisodeKind.CHARTER:
                proposal = episode.payload["proposal"]
                context = [text for text in proposal["context"] if text not in notes]
                await replace_room_event(
                    rewrite, episode, episode.payload | {"proposal": proposal | {"context": context}}
                )


async def replace_room_event(
    rewrite: JournalRewrite, episode: Episode, payload: Payload, key: str | None = None
) -> None:
    """Overwrite an event. A room's configuration keeps its original hash.

    Args:
        rewrite: The rewrite of the journal that is in progress.
        episode: The event as it is stored.
        key: A new natural key for the event. None keeps the old one.
    """
    if episode.kind is EpisodeKind.CHARTER and payload != episode.payload:
        payload = payload | {"redacted_from": episode.payload["hash"]}
    await rewrite.replace(episode, payload, key)
