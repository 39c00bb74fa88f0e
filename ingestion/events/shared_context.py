"""Copy the shareable parts of an import to a project's stream."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from itertools import groupby
from typing import Any

from parley.identity import project_address
from parley.journal import Draft, EpisodeKind
from parley.text.quotation import split_by_author


def build_shared_drafts(project: str, person: str, drafts: Sequence[Draft]) -> list[Draft]:
    """Build a project's events from a person's, leaving out private items and sentences.

    Each text names its `speaker`: the person for their own words, otherwise the item's author or None.
    """
    return [shared for draft in drafts for shared in _share_draft(project, person, draft)]


def _share_draft(project: str, person: str, draft: Draft) -> Iterator[Draft]:
    payload = draft.payload
    if draft.kind is EpisodeKind.DOCUMENT:
        fields = {"person": person, "sha256": payload["sha256"], "name": payload["name"]}
        fields |= {"undated": True} if payload.get("dated") is None else {}
        yield _build_project_draft(
            project, draft, EpisodeKind.DOCUMENT, f"document:{person}:{payload['sha256']}", fields
        )
    elif draft.kind is EpisodeKind.CHUNK or (draft.kind is EpisodeKind.ITEM and not payload.get("private")):
        yield from _build_context_drafts(project, person, draft)


def _build_context_drafts(project: str, person: str, draft: Draft) -> Iterator[Draft]:
    payload = draft.payload
    place = f"{payload['sha256']}:{payload['chunk']}" if draft.kind is EpisodeKind.CHUNK else draft.key
    is_by_author = not payload.get("own") and payload.get("kind") != "repost"  # Otherwise it is a quotation.
    author = payload.get("author") or None if is_by_author else None
    source = {"person": person} | {key: payload.get(key) for key in ("name", "sha256", "page")}
    entries = _find_date_changes(payload)
    for number, (text, start, end, own) in enumerate(_split_public_text(payload, entries)):
        at = next((at for begin, at in reversed(entries.items()) if begin <= start), draft.occurred_at)
        fields = {"text": text, "start": start, "end": end, "speaker": person if own else author}
        key = f"context:{person}:{place}" + (f":{number}" if number else "")
        yield _build_project_draft(project, draft, EpisodeKind.CONTEXT, key, source | fields).model_copy(
            update={"occurred_at": at}
        )


def _find_date_changes(payload: dict[str, Any]) -> dict[int, datetime]:
    """Map each byte offset at which the passage date changes to the new date."""
    days = groupby(payload["passages"], key=lambda passage: passage.get("at"))
    return {next(passages)["start"]: datetime.fromisoformat(at) for at, passages in days if at}


def _split_public_text(payload: dict[str, Any], entries: Iterable[int]) -> Iterator[tuple[str, int, int, bool]]:
    """Yield (text, start, end, own) for non-private text, split where the author or date changes."""
    data, begin = payload["text"].encode(), payload["start"]
    others = [(passage["start"], passage["end"]) for passage in payload["passages"] if not passage.get("own")]
    position = begin
    for start, end in sorted([*payload.get("private", ()), *([at, at] for at in (*entries, payload["end"]))]):
        yield from split_by_author(data[position - begin : start - begin].decode(), position, others)
        position = max(position, end)


def _build_project_draft(project: str, draft: Draft, kind: EpisodeKind, key: str, payload: dict[str, Any]) -> Draft:
    return Draft(
        stream=project_address(project), kind=kind, key=key[:512], occurred_at=draft.occurred_at, payload=payload
    )
