"""What a project's members may all see, as a twin reads it: the project's stream, ranked by shared words."""

from typing import Any

from actors.card.attribution import PROJECT
from actors.card.corrections import without
from actors.dependencies import TwinDependencies
from memory.recall.keyword_index import KeywordIndex
from parley.errors import RetrievalError, SyncError
from parley.identity import project_address
from parley.language.credentials import has_credentials, without_credentials
from parley.records import Episode, EpisodeKind, Evidence, Span, Whose

_FEW = 8
"""So few texts are all worth reading: whether they answer is judged by meaning afterwards."""


class SharedContext:
    """Follows the streams of projects; keeps their texts and a keyword index each."""

    def __init__(self, person: str, ports: TwinDependencies) -> None:
        """`person`: whose twin reads."""
        self._person, self._ports = person, ports
        self._positions: dict[str, int] = {}
        self._texts: dict[str, dict[str, Episode]] = {}
        self._indices: dict[str, KeywordIndex] = {}
        self._withheld: dict[str, dict[str, list[str]]] = {}  # person -> corrected entry -> fingerprints

    async def nearest(self, project: str, query: str, limit: int) -> list[Evidence]:
        """The texts that share most with the query, best first; all of them while they are few. RetrievalError."""
        await self._follow(project)
        texts = self._texts[project]
        scores = self._indices[project].search(query, limit=limit)
        if len(texts) <= _FEW:
            scores |= {id: 0.0 for id in texts if id not in scores}
        found = (_evidence(self._corrected(texts[id]), score, self._person) for id, score in scores.items())
        return [each for each in found if each.quote]

    def _corrected(self, text: Episode) -> Episode:
        """Without what the person who shared it has disowned, ended or made private since."""
        withheld = set[str]().union(*self._withheld.get(text.payload.get("person", ""), {}).values())
        return text.model_copy(update={"payload": text.payload | {"text": without(text.payload["text"], withheld)}})

    async def _follow(self, project: str) -> None:
        texts = self._texts.setdefault(project, {})
        index = self._indices.setdefault(project, KeywordIndex())
        try:
            while news := await self._ports.journal.read(
                project_address(project), after=self._positions.get(project, 0)
            ):
                for episode in news:
                    if episode.kind is EpisodeKind.CONTEXT:
                        texts[str(episode.id)] = told = _without_secrets(episode)
                        index.add(str(episode.id), told.payload["text"])
                    elif episode.kind is EpisodeKind.CORRECTION:
                        said = episode.payload
                        self._withheld.setdefault(said["person"], {})[said["entry"]] = said["withheld"]
                self._positions[project] = news[-1].version
        except SyncError as error:
            raise RetrievalError(f"what {project} shares cannot be read: {error}", retryable=True) from error


def _without_secrets(episode: Episode) -> Episode:
    """A document's text as it is told: some was shared before secrets in it were known. A note to all stays whole."""
    payload = episode.payload
    if "sha256" not in payload or not has_credentials(payload["text"]):
        return episode
    return episode.model_copy(update={"payload": payload | {"text": without_credentials(payload["text"])}})


def _evidence(episode: Episode, score: float, reader: str) -> Evidence:
    payload = episode.payload
    whose, speaker = _attribution(payload, reader)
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


def _attribution(payload: dict[str, Any], reader: str) -> tuple[Whose, str | None]:
    """Whose words they are for the twin of `reader`, and who that is.

    Without a `speaker` only who gave the text is known: it quotes somebody, or was shared before anybody looked.
    """
    giver, speaker = payload.get("person"), payload.get("speaker")
    if giver is None:
        return "unknown", PROJECT
    if speaker is None:
        return "unknown", None if giver == reader and "speaker" not in payload else giver
    return ("own", None) if speaker == giver == reader else ("other", speaker)
