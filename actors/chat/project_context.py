"""Keyword search over the texts that were shared with a project."""

import asyncio
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from actors.dependencies import TwinDependencies
from actors.profile.attribution import PROJECT
from actors.profile.corrections import remove_withheld
from memory.retrieval.keyword_index import KeywordIndex
from parley.context import ContextSource
from parley.errors import RequestError, RetrievalError, SyncError
from parley.identity import project_address
from parley.journal import Episode, EpisodeKind
from parley.records import Authorship, Evidence, Span
from parley.text.credentials import has_credentials, redact_credentials
from parley.text.quotation import sanitise_name

_SMALL_PROJECT_TEXTS = 8
"""Up to this many texts are all returned. Their relevance is judged later, by meaning."""


class SharedContext:
    """Follows project streams for one person's twin, with a keyword index per project."""

    def __init__(self, person: str, dependencies: TwinDependencies) -> None:
        self._person, self._dependencies = person, dependencies
        self.undated: dict[str, datetime] = {}  # when each undated file was shared, by SHA-256
        self._lock = asyncio.Lock()
        self._positions: dict[str, int] = {}
        self._texts: dict[str, dict[str, Episode]] = {}
        self._indices: dict[str, KeywordIndex] = {}
        self._copies: dict[tuple[object, ...], str] = {}  # the indexed event ID, by file span
        self._withheld: dict[str, dict[str, list[str]]] = {}  # person -> corrected entry -> fingerprints

    async def search(self, project: str, query: str, limit: int) -> list[Evidence]:
        """Return up to `limit` shared texts by keyword score, best first, or all if there are very few.

        Raises:
            RetrievalError: The project's stream cannot be read.
        """
        async with self._lock:
            await self._catch_up(project)
        texts = self._texts[project]
        scores = self._indices[project].search(query, limit=limit)
        if len(texts) <= max(_SMALL_PROJECT_TEXTS, limit):
            scores |= {id: 0.0 for id in texts if id not in scores}
        found = [_cite_text(self._apply_corrections(texts[id]), score, self._person) for id, score in scores.items()]
        uploaders = {texts[id].payload.get("person") for id in scores}
        names = {uid: await self._load_name(uid) for uid in {each.speaker for each in found} & uploaders if uid}
        return [
            each.model_copy(update={"speaker": names[each.speaker]}) if each.speaker in names else each
            for each in found
            if each.quote
        ]

    async def _load_name(self, uid: str) -> str:
        try:
            return sanitise_name((await self._dependencies.people.get_person(uid)).name, uid)
        except (RequestError, SyncError):  # they have left, or the registry is unavailable
            return uid

    def _apply_corrections(self, text: Episode) -> Episode:
        """Remove the sentences that the uploader has since disowned, ended or made private."""
        withheld = set[str]().union(*self._withheld.get(text.payload.get("person", ""), {}).values())
        return text.model_copy(
            update={"payload": text.payload | {"text": remove_withheld(text.payload["text"], withheld)}}
        )

    def _index_text(self, project: str, text: Episode) -> None:
        """Index one copy per file span, preferably the reader's. Text that several claim is the project's."""
        texts, index, id, payload = self._texts[project], self._indices[project], str(text.id), text.payload
        for superseded in payload.get("replaces", ()):
            texts.pop(superseded, None)
            index.remove(superseded)
        location = (project, payload.get("sha256", id), payload.get("start"), payload.get("end"))
        if (earlier := texts.get(self._copies.get(location, id))) is not None:
            claimed = {
                each.get("speaker") for each in (payload, earlier.payload) if each.get("speaker") == each.get("person")
            }
            del texts[str(earlier.id)]
            index.remove(str(earlier.id))
            text = text if payload.get("person") == self._person else earlier
            if len(claimed) > 1 or earlier.payload.get("speaker") == PROJECT:
                text = text.model_copy(update={"payload": text.payload | {"speaker": PROJECT}})
        self._copies[location] = id = str(text.id)
        texts[id] = text
        index.add(id, text.payload["text"])

    async def _catch_up(self, project: str) -> None:
        self._texts.setdefault(project, {})
        self._indices.setdefault(project, KeywordIndex())
        try:
            while episodes := await self._dependencies.journal.read(
                project_address(project), after=self._positions.get(project, 0)
            ):
                for episode in episodes:
                    if episode.kind is EpisodeKind.CONTEXT:
                        self._index_text(project, _redact_document(episode))
                    elif episode.kind is EpisodeKind.DOCUMENT and episode.payload.get("undated"):
                        self.undated.setdefault(episode.payload["sha256"], episode.occurred_at)
                    elif episode.kind is EpisodeKind.CORRECTION:
                        payload = episode.payload
                        self._withheld.setdefault(payload["person"], {})[payload["entry"]] = payload["withheld"]
                self._positions[project] = episodes[-1].version
        except SyncError as error:
            raise RetrievalError(f"the shared texts of {project} cannot be read: {error}", retryable=True) from error


def search_shared_documents(events: Sequence[Episode], query: str, limit: int) -> list[ContextSource]:
    """Return up to `limit` passages from a project's events, oldest first: the best matches, then the newest."""
    corrections = (each.payload for each in events if each.kind is EpisodeKind.CORRECTION)
    withheld = set[str]().union(*{(each["person"], each["entry"]): each["withheld"] for each in corrections}.values())
    texts = {str(each.id): each for each in events if each.kind is EpisodeKind.CONTEXT and "sha256" in each.payload}
    index = KeywordIndex()
    for id, each in texts.items():
        index.add(id, each.payload["text"])
    found = list(dict.fromkeys([*index.search(query, limit=limit), *reversed(texts)]))[:limit]
    return [
        ContextSource(source=str(each.id), quote=text, origin="document", source_file=each.payload.get("name"))
        for each in sorted((texts[id] for id in found), key=lambda each: (each.occurred_at, each.version))
        if (text := remove_withheld(_redact_document(each).payload["text"], withheld))
    ]


def _redact_document(episode: Episode) -> Episode:
    """Redact credentials that earlier versions shared in documents. Direct project notes are kept."""
    payload = episode.payload
    if "sha256" not in payload or not has_credentials(payload["text"]):
        return episode
    return episode.model_copy(update={"payload": payload | {"text": redact_credentials(payload["text"])}})


def _cite_text(episode: Episode, score: float, reader: str) -> Evidence:
    payload = episode.payload
    whose, speaker = _attribute_text(payload, reader)
    span = None
    if "sha256" in payload:
        span = Span(document=payload["sha256"], start=payload["start"], end=payload["end"], page=payload.get("page"))
    return Evidence(
        id=str(episode.id),
        source="context",
        quote=payload["text"],
        source_file=payload.get("name"),
        valid_from=episode.occurred_at,
        span=span,
        whose=whose,
        speaker=speaker,
        score=score,
    )


def _attribute_text(payload: dict[str, Any], reader: str) -> tuple[Authorship, str | None]:
    """Return authorship and speaker from the point of view of `reader`.

    Without a `speaker`, only the uploader is known: the text is a quotation, or was shared by an earlier version.
    """
    uploader, speaker = payload.get("person"), payload.get("speaker")
    if uploader is None:
        return "unknown", PROJECT
    if speaker is None:
        return "unknown", None if uploader == reader and "speaker" not in payload else uploader
    return ("own", None) if speaker == uploader == reader else ("other", speaker)
