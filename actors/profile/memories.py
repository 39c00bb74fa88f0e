"""Project journal events to Mem0 memories, and convert retrieved memories to evidence."""

import re
from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import Any

from actors.profile.attribution import ROOM
from memory.retrieval.query import strip_vocatives
from parley.identity import derive_id
from parley.journal import Episode, EpisodeKind
from parley.ports import NewMemory
from parley.profile.decisions import Decision
from parley.profile.entries import Statement
from parley.records import Authorship, Evidence, EvidenceSource, Memory, Span
from parley.text.quotation import split_by_author

CHAT_RETENTION = timedelta(days=90)
"""Chat memories expire this long after they were journaled, whatever date they carry."""

# Importance runs from 0 to 1.
_IMPORTANCE: dict[EvidenceSource, float] = {
    "chat": 0.3,
    "context": 0.4,
    "document": 0.5,
    "preference": 0.9,
    "verdict": 0.8,
    "profile": 1.0,
}
SUMMARY_IMPORTANCE = 0.6

_OUTCOME = re.compile(
    r'We were asked: "[^"]*" (?:Decided: (?:"[^"]*"|[^"])*?, (?:by|voted on|accepted by|as the) )?.*?\.(?= |$)'
)


def build_memories(person: str, episodes: Iterable[Episode]) -> list[NewMemory]:
    """Return the non-empty memories that these events add to a person's namespace, in order."""
    return [memory for episode in episodes for memory in _project_event(person, episode) if memory.text.strip()]


def build_style_memory(person: str, text: str, at: datetime) -> NewMemory:
    """Build the one memory that describes a person's writing style. It never expires.

    It has no single source event, so its transaction ID is derived from its text.
    """
    return NewMemory(
        journal_id=make_style_memory_id(person),
        text=text,
        whose="record",
        domain="voice",
        source="profile",
        importance=_IMPORTANCE["profile"],
        created_at=at,
        transaction_id=derive_id("voice", person, text).hex,
    )


def make_style_memory_id(person: str) -> str:
    """Return the placeholder journal ID of a person's style memory."""
    return f"voice/{person}"


def list_retracted_ids(episodes: Iterable[Episode]) -> list[str]:
    """List the journal IDs that these events retract and do not restore afterwards."""
    states: dict[str, bool] = {}
    for payload in (each.payload for each in episodes if each.kind is EpisodeKind.RETRACTED):
        states |= dict.fromkeys(payload["ids"], True) | dict.fromkeys(payload.get("restores", ()), False)
    return [id for id, is_retracted in states.items() if is_retracted]


def _project_event(person: str, episode: Episode) -> Iterator[NewMemory]:
    match episode.kind:
        case EpisodeKind.CHAT_TURN if episode.payload["role"] == "person" and "tool" not in episode.payload:
            yield from _project_chat_turn(episode)
        case EpisodeKind.CHUNK:
            for part, passage in enumerate(episode.payload["passages"]):
                location = _locate_passage(episode.payload, passage["start"], passage["end"])
                location |= {"part": part, **_locate_private_text(episode.payload, passage)}
                yield _build_memory(
                    _date_by_passage(episode, passage),
                    passage["text"],
                    _read_authorship(passage),
                    "document",
                    "passage",
                    **location,
                )
        case EpisodeKind.ITEM if not episode.payload.get("overtaken"):
            yield from _project_item(person, episode)
        case EpisodeKind.PREFERENCE:
            yield _project_statement(person, episode)
        case EpisodeKind.CHOICE:
            yield _build_memory(
                episode, Decision.model_validate(episode.payload).description, "own", "preference", "choice"
            )
        case EpisodeKind.MEMORY:
            project = episode.payload.get("project")
            memory = _build_memory(
                episode, _extract_outcome(episode.payload["text"]), "other", "verdict", "decision", project=project
            )
            yield memory.model_copy(update={"speaker": ROOM})
        case EpisodeKind.SUMMARY:
            memory = _build_memory(episode, episode.payload["text"], "own", "chat", "summary", sender=person)
            yield memory.model_copy(
                update={"importance": SUMMARY_IMPORTANCE, "session_id": episode.payload["session_id"]}
            )
        case EpisodeKind.RETRACTED:
            for part, remainder in enumerate(
                episode.payload.get("left", ())
            ):  # the remainders of partly forgotten messages
                memory = _build_memory(episode, remainder["text"], "own", "chat", "talk", part=part, sender=person)
                yield memory.model_copy(update={"created_at": datetime.fromisoformat(remainder["said_at"])})
        case _:
            pass


def _extract_outcome(verdict: str) -> str:
    """Keep only a verdict's question and result, because people may later withdraw their reasons."""
    return found[0] if (found := _OUTCOME.match(verdict)) else verdict


def _project_statement(person: str, episode: Episode) -> NewMemory:
    payload = episode.payload
    edge = Statement.model_validate(payload, extra="ignore").value.to_edge()
    span: dict[str, Any] = payload.get("span") or {}
    return _build_memory(
        episode,
        payload["quote"],
        "own",
        "preference",
        edge.kind,
        sender=person,
        object=edge.object,
        source_file=payload.get("source_file"),
        sha256=span.get("document"),
        start=span.get("start"),
        end=span.get("end"),
        page=span.get("page"),
        project=payload.get("project"),
        private=payload.get("private") or None,
    )


def _project_chat_turn(episode: Episode) -> Iterator[NewMemory]:
    """Yield separate memories for a message's own and pasted parts."""
    payload = episode.payload
    expires = (episode.recorded_at + CHAT_RETENTION).date().isoformat()
    others = payload.get("others", ())
    for part, (text, _, _, own) in enumerate(split_by_author(payload["content"], 0, others)):
        memory = _build_memory(
            episode,
            text if others else payload["content"],
            "own" if own else "other",
            "chat",
            "talk",
            part=part if others else None,
            sender=payload["sender"],
            project=payload.get("project"),
        )
        yield memory.model_copy(
            update={"session_id": payload["session_id"], "turn": payload["turn"], "expiration_date": expires}
        )


def _project_item(person: str, episode: Episode) -> Iterator[NewMemory]:
    """Yield the passages of a message or post. Those by other people become attributed context."""
    payload = episode.payload
    for part, passage in enumerate(payload["passages"]):
        own = payload["own"] and payload["kind"] != "repost" and passage.get("own", True)
        memory = _build_memory(
            _date_by_passage(episode, passage),
            passage["text"],
            "own" if own else "other",
            "document" if own else "context",
            payload["kind"],
            part=part,
            sender=person if own else None,
            deferred=payload.get("deferred"),
            thread=payload["thread"] or None,
            source_file=payload["name"],
            sha256=payload["sha256"],
            start=passage["start"],
            end=passage["end"],
            project=None if payload.get("deferred") else payload.get("project"),  # guests get the project's copy
            private=payload.get("private"),
        )
        if payload["kind"] == "message":
            memory = memory.model_copy(update={"embedded_text": strip_vocatives(memory.text)})
        has_known_author = not payload["own"] and payload["kind"] != "repost"  # a reposter is not the author
        yield memory.model_copy(update={"speaker": payload["author"] or None}) if has_known_author else memory


def _date_by_passage(episode: Episode, passage: dict[str, Any]) -> Episode:
    """Return the event with the passage's own date, if it has one."""
    at = passage.get("at")
    return episode.model_copy(update={"occurred_at": datetime.fromisoformat(at)}) if at else episode


def _read_authorship(passage: dict[str, Any]) -> Authorship:
    """Return a passage's authorship. Events of earlier versions have no `own` flag."""
    own = passage.get("own")
    return "unknown" if own is None else "own" if own else "other"


def _locate_private_text(payload: dict[str, Any], passage: dict[str, Any]) -> dict[str, int]:
    """Return the byte range of the private sentences that overlap a passage, or an empty dict."""
    spans = [each for each in payload.get("private", ()) if each[0] < passage["end"] and passage["start"] < each[1]]
    return {"private": True, "private_from": spans[0][0], "private_to": spans[-1][1]} if spans else {}


def _locate_passage(payload: dict[str, Any], start: int, end: int) -> dict[str, Any]:
    return {
        "source_file": payload["name"],
        "sha256": payload["sha256"],
        "start": start,
        "end": end,
        "page": payload.get("page"),
        "chunk": payload["chunk"],
        "calendar": "calendar" in payload or None,
        "project": payload.get("project"),
    }


def _build_memory(
    episode: Episode,
    text: str,
    whose: Authorship,
    source: EvidenceSource,
    domain: str,
    **extra: str | float | bool | None,
) -> NewMemory:
    return NewMemory(
        journal_id=str(episode.id),
        text=text,
        whose=whose,
        domain=domain,
        source=source,
        importance=_IMPORTANCE[source],
        created_at=episode.occurred_at,
        transaction_id=episode.transaction_id,
        extra={key: value for key, value in extra.items() if value is not None},
    )


def cite_memory(memory: Memory) -> Evidence:
    """Convert a memory to evidence. Its ID is the journal ID, plus `:<part>` for a passage."""
    data = memory.metadata
    identity = str(data["journal_id"])
    whose, speaker = _attribute_memory(memory)
    span = None
    if data.get("sha256") is not None and data.get("start") is not None:
        span = Span(document=data["sha256"], start=data["start"], end=data["end"], page=data.get("page"))
    return Evidence.model_validate(
        {
            "id": f"{identity}:{data['part']}" if data.get("part") is not None else identity,
            "source": data["source"],
            "quote": memory.text,
            "source_file": data.get("source_file"),
            "valid_from": data.get("created_at"),
            "span": span,
            "whose": whose,
            "speaker": speaker,
            "score": memory.score,
        }
    )


def _attribute_memory(memory: Memory) -> tuple[Authorship, str | None]:
    """Return authorship and speaker. For memories of earlier versions, infer them from the source."""
    data = memory.metadata
    if (whose := data.get("whose")) is not None:
        return whose, data.get("speaker")
    match data["source"], data["domain"]:
        case "profile", _:
            return "record", None
        case "verdict", _:
            return "other", ROOM
        case "document", "passage":
            return "unknown", None
        case _, "repost":
            return "other", None
        case _:
            return ("own", None) if data.get("sender") == memory.person else ("other", data.get("speaker"))
