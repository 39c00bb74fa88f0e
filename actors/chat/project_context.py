"""Search the texts that were shared with a project."""

import asyncio
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache, partial

from actors.dependencies import TwinDependencies
from actors.profile.citations import PROJECT
from graph.ontology import Relation
from memory.retrieval.keyword_index import KeywordIndex, extract_terms
from parley.context import ContextSource
from parley.errors import RequestError, RetrievalError, SyncError
from parley.events.project import (
    CONVERSATION,
    MessagePosted,
    MessageWithdrawn,
    NoteAdded,
    PassageShared,
    PassagesReplaced,
    SentencesWithheld,
)
from parley.identity import parse_owner, project_address, project_group
from parley.journal import Episode, has_event, select, select_events
from parley.messages import Source
from parley.posts import PLANNER
from parley.profile.withheld import remove_withheld
from parley.proposals import Proposal
from parley.records import Authorship, Evidence, Span
from parley.text.credentials import has_credentials, redact_credentials
from parley.text.quotation import sanitise_name
from parley.text.sentences import BlockKind, split_blocks, split_sentences

_MAX_MESSAGES = 8
_MAX_POST_CHARS = 700
_MIN_MESSAGE_TERMS = 2
_SMALL_PROJECT_TEXTS = 8
"""Up to this many texts are all returned. Their relevance is judged later, by meaning."""

_Text = NoteAdded | PassageShared | MessagePosted


class SharedContext:
    """Follows project streams for one person's twin, with a keyword index per project."""

    def __init__(self, person: str, dependencies: TwinDependencies) -> None:
        self._person, self._dependencies = person, dependencies
        self._lock = asyncio.Lock()
        self._positions: dict[str, int] = {}
        self._texts: dict[str, dict[str, Episode[_Text]]] = {}
        self._indices: dict[str, KeywordIndex] = {}
        self._copies: dict[tuple[str, Span], Episode[PassageShared]] = {}  # the indexed one, by project and place
        self._passages: dict[str, Episode[PassageShared]] = {}  # all of them, by journal ID
        self._replaced: set[str] = set()
        self._common: set[tuple[str, Span]] = set()  # the places that several members claim as their own words
        self._posts: dict[str, list[Source]] = {}  # the paragraphs of each of the person's own texts
        self._withheld: dict[str, dict[str, Sequence[str]]] = {}  # person -> cause -> fingerprints
        self._withdrawn = defaultdict[str, list[Source]](list)  # the paragraphs of the person's messages, without text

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
        return await self._cite_texts([(texts[id], score) for id, score in scores.items()])

    async def search_graph(self, project: str, question: str, limit: int) -> list[Evidence]:
        """Return up to `limit` messages that the graph finds by speaker and meaning. Raises `RetrievalError`.

        Their words are read from the journal, so that nothing withdrawn or withheld is quoted.
        """
        async with self._lock:
            await self._catch_up(project)
        texts, now = self._texts[project], self._dependencies.clock.now()
        if len(texts) <= _SMALL_PROJECT_TEXTS:
            return []  # `search` returns them all
        facts = await self._dependencies.graph.search(
            project_group(project), question, anchor=None, at=now, limit=limit, relations=[Relation.SAID]
        )
        found = [(texts[each.evidence_id], each.score) for each in facts if each.evidence_id in texts]
        return await self._cite_texts(found)

    async def search_messages(self, proposal: Proposal) -> list[Evidence]:
        """Return the messages of others that best match a room's question, oldest first. Raises RetrievalError."""
        project, query = proposal.project, proposal.question
        for issue in proposal.issues:
            query += "".join(f" {each.label}" for each in issue.list_subjects())
        async with self._lock:
            await self._catch_up(project)
        found = []
        for id, score in self._indices[project].search(query).items():
            text = self._texts[project][id]
            if isinstance(text.event, MessagePosted) and text.event.by != self._person:
                found.append((text, score))
        return await self._cite_texts(sorted(found[:_MAX_MESSAGES], key=lambda each: each[0].version))

    async def _cite_texts(self, found: Sequence[tuple[Episode[_Text], float]]) -> list[Evidence]:
        people = {_find_person(text.event) for text, _ in found}
        names = {uid: await self.load_name(uid) for uid in people if uid}
        cited = [self._cite_text(text, score, names) for text, score in found]
        return [each for each in cited if each.quote]

    async def list_own_posts(self, project: str, question: str) -> list[Source]:
        """Return the paragraphs of the person's notes, messages and own files: the best matches, then the newest.

        One that is withdrawn, or has a sentence that they have withheld, has no text.

        Raises:
            RetrievalError: The project's stream cannot be read.
        """
        async with self._lock:
            await self._catch_up(project)
        texts, posts = self._texts[project], list[Source]()
        for id in dict.fromkeys([*self._indices[project].search(question), *reversed(texts)]):
            if not self._is_own(project, texts[id].event):
                continue
            if id not in self._posts:
                self._posts[id] = list(_split_posts(texts[id]))
            posts += self._posts[id]
        withheld = set[str]().union(*self._withheld.get(self._person, {}).values())
        for at, post in enumerate(posts):
            if remove_withheld(post.text, withheld) != post.text:
                posts[at] = post.replace(text="")
        return posts + self._withdrawn[project]

    def _is_own(self, project: str, text: _Text) -> bool:
        if isinstance(text, NoteAdded):
            return text.by == self._person and not text.is_description
        if isinstance(text, MessagePosted):
            return text.by == self._person
        return self._attribute_passage(project, text) == ("own", None)

    async def load_name(self, uid: str) -> str:
        """Return a person's name, or their ID if it is not known."""
        try:
            return sanitise_name((await self._dependencies.people.get_person(uid)).name, uid)
        except (RequestError, SyncError):  # they have left, or the registry is unavailable
            return uid

    def _cite_text(self, text: Episode[_Text], score: float, names: Mapping[str, str]) -> Evidence:
        """Leave out the sentences that the author or uploader has since disowned, ended or made private."""
        event = text.event
        written_at = None if isinstance(event, PassageShared) and event.dated_by == "upload" else text.occurred_at
        cite = partial(Evidence, id=str(text.id), source="context", valid_from=written_at, score=score)
        if isinstance(event, NoteAdded):
            return cite(quote=event.text, whose="unknown", speaker=PROJECT)
        person = _find_person(text.event) or ""
        withheld = set[str]().union(*self._withheld.get(person, {}).values())
        if isinstance(event, MessagePosted):
            whose: Authorship = "own" if person == self._person else "other"
            speaker = None if person == self._person else names.get(person, PLANNER)
            quote = remove_withheld(event.text, withheld).strip()
            return cite(quote=quote, whose=whose, speaker=speaker, source_file=CONVERSATION)
        whose, speaker = self._attribute_passage(parse_owner(text.stream), event)
        return cite(
            quote=remove_withheld(_read_passage(event), withheld),
            whose=whose,
            speaker=speaker and names.get(speaker, speaker),
            source_file=event.name,
            span=event.span,
        )

    def _attribute_passage(self, project: str, passage: PassageShared) -> tuple[Authorship, str | None]:
        """Return authorship and speaker as this twin sees them. Of a quotation, only the uploader is known."""
        if (project, passage.span) in self._common:
            return "other", PROJECT
        if passage.speaker is None:
            return "unknown", passage.person
        if passage.speaker == passage.person == self._person:
            return "own", None
        return "other", passage.speaker

    def _apply(self, project: str, episode: Episode) -> None:
        event = episode.event
        if has_event(episode, NoteAdded):
            self._index_text(project, episode, episode.event.text, replaces=episode.event.replaces)
        elif has_event(episode, PassageShared):
            self._passages[str(episode.id)] = episode
            self._index_passage(project, episode)
        elif isinstance(event, PassagesReplaced):
            self._replace_passages(project, event)
        elif has_event(episode, MessagePosted):
            self._index_text(project, episode, episode.event.text, replaces=())
        elif isinstance(event, MessageWithdrawn):
            self._withdraw(project, event)
        elif isinstance(event, SentencesWithheld):
            self._withheld.setdefault(event.person, {})[event.cause] = event.fingerprints

    def _withdraw(self, project: str, withdrawal: MessageWithdrawn) -> None:
        message = self._texts[project].pop(withdrawal.message, None)
        self._indices[project].remove(withdrawal.message)
        if message and withdrawal.by == self._person:
            self._withdrawn[project] += (each.replace(text="") for each in _split_posts(message))

    def _replace_passages(self, project: str, event: PassagesReplaced) -> None:
        """Index their places again, since another member may have shared the same file."""
        self._replaced = self._replaced.difference(event.ids) if event.is_undone else self._replaced.union(event.ids)
        spans = {self._passages[id].event.span for id in event.ids if id in self._passages}
        for span in spans:
            if indexed := self._copies.pop((project, span), None):
                self._texts[project].pop(str(indexed.id), None)
                self._indices[project].remove(str(indexed.id))
        files = {span.document for span in spans}
        for id, passage in self._passages.items():
            is_affected = passage.event.sha256 in files and passage.event.span in spans
            if is_affected and id not in self._replaced and passage.stream == project_address(project):
                self._index_passage(project, passage)

    def _index_passage(self, project: str, passage: Episode[PassageShared]) -> None:
        """Index one copy per place in a file, preferably the reader's."""
        place = (project, passage.event.span)
        earlier = self._copies.get(place, passage)
        authors = {each.person for each in (passage.event, earlier.event) if each.speaker == each.person}
        if len(authors) > 1:
            self._common.add(place)
        kept = self._copies[place] = passage if passage.event.person == self._person else earlier
        self._index_text(project, kept, _read_passage(kept.event), replaces=[str(earlier.id)])

    def _index_text(self, project: str, episode: Episode[_Text], text: str, replaces: Sequence[str]) -> None:
        texts, index = self._texts[project], self._indices[project]
        for superseded in replaces:
            texts.pop(superseded, None)
            index.remove(superseded)
        texts[str(episode.id)] = episode
        index.add(str(episode.id), text)

    async def _catch_up(self, project: str) -> None:
        self._texts.setdefault(project, {})
        self._indices.setdefault(project, KeywordIndex())
        try:
            while episodes := await self._dependencies.journal.read(
                project_address(project), after=self._positions.get(project, 0)
            ):
                for episode in episodes:
                    self._apply(project, episode)
                self._positions[project] = episodes[-1].version
        except SyncError as error:
            raise RetrievalError(f"the shared texts of {project} cannot be read: {error}", retryable=True) from error


def _find_person(text: _Text) -> str | None:
    """Return the ID of a message's author, or of a passage's uploader."""
    if isinstance(text, PassageShared):
        return text.person
    return text.by if isinstance(text, MessagePosted) else None


def _list_current_passages(events: Sequence[Episode]) -> list[Episode[PassageShared]]:
    """Return the passages among a project's events that no newer file has replaced."""
    is_current = {id: each.is_undone for each in select_events(events, PassagesReplaced) for id in each.ids}
    return [each for each in select(events, PassageShared) if is_current.get(str(each.id), True)]


def search_shared_documents(events: Sequence[Episode], query: str, limit: int) -> list[ContextSource]:
    """Return up to `limit` passages from a project's events, oldest first: the best matches, then the newest."""
    latest = {(each.person, each.cause): each.fingerprints for each in select_events(events, SentencesWithheld)}
    withheld = set[str]().union(*latest.values())
    texts = {str(each.id): each for each in _list_current_passages(events)}
    index = _index_passages(tuple((id, each.event.text) for id, each in texts.items()))
    found = list(dict.fromkeys([*index.search(query, limit=limit), *reversed(texts)]))[:limit]
    return [
        ContextSource(source=str(each.id), quote=text, origin="document", source_file=each.event.name)
        for each in sorted((texts[id] for id in found), key=lambda each: (each.occurred_at, each.version))
        if (text := remove_withheld(_read_passage(each.event), withheld))
    ]


@lru_cache(maxsize=8)
def _index_passages(texts: tuple[tuple[str, str], ...]) -> KeywordIndex:
    index = KeywordIndex()
    for id, text in texts:
        index.add(id, text)
    return index


def _split_posts(text: Episode[_Text]) -> Iterator[Source]:
    """Yield the paragraphs that can be quoted alone. A bare "No" would seem to answer whatever is asked next."""
    if isinstance(text.event, MessagePosted) and len(extract_terms(text.event.text)) < _MIN_MESSAGE_TERMS:
        return
    for at, paragraph in enumerate(_split_paragraphs(text.event.text)):
        if not has_credentials(paragraph):
            yield Source(id=f"{text.id}:{at}", text=paragraph)


def _split_paragraphs(text: str) -> Iterator[str]:
    """Yield the paragraphs and list items, and a long one sentence by sentence."""
    for block in split_blocks(text):
        if block.kind in (BlockKind.HEADING, BlockKind.QUOTE, BlockKind.CODE):
            continue
        spans = [(block.start, block.end)]
        if block.end - block.start > _MAX_POST_CHARS:
            spans = split_sentences(text, block.start, block.end)
        yield from (text[start:end] for start, end in spans)


def _read_passage(passage: PassageShared) -> str:
    """Redact any credential that the import did not recognise. In a note, one is shared on purpose."""
    return redact_credentials(passage.text) if has_credentials(passage.text) else passage.text
