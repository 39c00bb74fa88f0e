"""Search the texts that were shared with a project."""

import asyncio
from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import replace
from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

from actors.hosting.dependencies import ChatJournal, PeopleLookup, TwinDependencies, load_name
from actors.knowing.profile.citations import PROJECT
from actors.knowing.profile.disclosure import DisclosurePolicy
from graph.ontology import Relation
from memory.retrieval.keyword_index import keep_keywords
from parley.context import ContextCitation
from parley.errors import RetrievalError, SyncError
from parley.events.project import MessagePosted, NoteAdded, PassageShared, ProjectText
from parley.identity import project_group
from parley.journal import StoredEvent
from parley.posts import PLANNER, FoundText, TextQuery
from parley.profile.sources import CONVERSATION
from parley.profile.withheld import remove_withheld
from parley.records import Authorship, Evidence
from parley.rooms.debate import Source
from parley.rooms.question import RoomQuestion
from parley.schedule import load_zone
from parley.text.credentials import has_credentials, mask_secrets
from parley.text.quotation import split_quotable

_MAX_MESSAGES = 8
_MAX_POSTS = 20
_MAX_POST_CHARS = 700
_SMALL_PROJECT_TEXTS = 8
"""Up to this many texts are all returned. Their relevance is judged later, by meaning."""


class SharedContext:
    """Searches projects for one person's twin. Each search raises `RetrievalError` if a store fails."""

    def __init__(self, person: str, dependencies: TwinDependencies) -> None:
        self._person = person
        self._dependencies = dependencies

    async def search(self, project: str, query: str, limit: int) -> tuple[list[Evidence], bool]:
        """Return a project's best `limit` keyword matches and False or, if it has few texts, all of them and True."""
        few = max(_SMALL_PROJECT_TEXTS, limit)
        found = await self._find(TextQuery(project, "all", few + 1, query))
        is_all = len(found) <= few
        if not is_all:
            found = [text for text in found[:limit] if text.score]
        return await self._cite_texts(found), is_all

    async def search_graph(self, project: str, question: str, limit: int) -> list[Evidence]:
        """Return up to `limit` messages that the graph finds by speaker and meaning.

        Their words are read from the journal, so that nothing withdrawn or withheld is quoted.
        """
        now = self._dependencies.clock.now()
        facts = await self._dependencies.graph.search(
            project_group(project), question, anchor=None, at=now, limit=limit, relations=[Relation.SAID]
        )
        scores = {fact.evidence_id: fact.score for fact in facts}
        found = [text._replace(score=scores[str(text.stored.id)]) for text in await self._load(project, scores)]
        return await self._cite_texts(sorted(found, key=lambda text: -text.score))

    async def search_messages(self, question: RoomQuestion) -> list[Evidence]:
        """Return the messages of others that best match a room's question, oldest first."""
        labels = question.list_labels()
        query = TextQuery(question.project, "heard", _MAX_MESSAGES, " ".join([question.text, *labels]))
        found = await self._find(query)
        return await self._cite_texts(sorted(found, key=lambda text: text.stored.version))

    async def search_posts(self, policy: DisclosurePolicy, topic: str) -> list[Source]:
        """Return up to 20 paragraphs that the person shared with the project: the best matches, then the newest.

        Those with a withheld sentence are left out, and all are if the policy forbids repeating posts.
        """
        if not policy.may_repeat_posts:
            return []

        limit = _MAX_POSTS
        while True:
            found = await self._find(TextQuery(policy.project, "own", limit, topic))
            posts: list[Source] = []
            for text in found:
                if text.is_common:  # Others uploaded it too, as with minutes, so it is not the person's view.
                    continue
                withheld = policy.withheld | text.withheld
                written_at = _find_writing_time(text.stored)
                day = written_at and written_at.astimezone(load_zone(policy.whole.timezone)).date()
                paragraphs = [replace(post, said_on=day) for post in _split_posts(text.stored)]
                paragraphs = [post for post in paragraphs if post.id not in policy.withdrawn]
                posts += [post for post in paragraphs if remove_withheld(post.text, withheld) == post.text]

            if len(posts) >= _MAX_POSTS or len(found) < limit:
                return posts[:_MAX_POSTS]
            limit *= 4  # Too many of the best texts were withheld, or uploaded by others too.

    async def load_posts(self, project: str, ids: Collection[str]) -> dict[str, str]:
        """Return at least the paragraphs with these IDs, by ID, unless their text was withdrawn or replaced.

        IDs that name no paragraph, such as an appointment's, are ignored.
        """
        found = await self._load(project, {id.partition(":")[0] for id in ids if ":p" in id})
        return {post.id: post.text for text in found for post in _split_posts(text.stored)}

    async def load_texts(self, project: str, ids: Collection[str]) -> list[Evidence]:
        """Return the texts with these journal IDs, without what was withdrawn, replaced or withheld."""
        return await self._cite_texts(await self._load(project, ids))

    async def _load(self, project: str, ids: Collection[str]) -> list[FoundText]:
        """Load a project's texts by their journal IDs."""
        return await self._find(TextQuery(project, "ids", len(ids), ids=list(ids))) if ids else []

    async def _find(self, query: TextQuery) -> list[FoundText]:
        """Search a project's texts in the journal, as this person and without stop words. Raises RetrievalError."""
        words = keep_keywords(query.text)
        try:
            return await self._dependencies.journal.search_texts(query._replace(text=words, reader=self._person))
        except SyncError as error:
            raise RetrievalError(f"the texts of {query.project} cannot be read: {error}", retryable=True) from error

    async def _cite_texts(self, found: Sequence[FoundText]) -> list[Evidence]:
        """Convert texts to evidence with their authors' names, dropping those of which nothing may be quoted."""
        authors = {_find_person(text.stored.event) for text in found}
        people = [uid for uid in authors if uid]
        names = dict(
            zip(
                people,
                await asyncio.gather(*(load_name(self._dependencies.people, uid) for uid in people)),
                strict=True,
            )
        )
        cited = [self._cite_text(text, names) for text in found]
        return [evidence for evidence in cited if evidence.quote]

    def _cite_text(self, found: FoundText, names: Mapping[str, str]) -> Evidence:
        """Convert a project's note, message or passage to evidence, with its author.

        The sentences that the author or uploader has since disowned, ended or made private are left out.
        """
        text = found.stored
        event = found.stored.event
        withheld = found.withheld
        written_at = _find_writing_time(text)
        cite = partial(Evidence, id=str(text.id), source="context", valid_from=written_at, score=found.score)

        if isinstance(event, NoteAdded):
            return cite(quote=event.text, whose="unknown", speaker=PROJECT)
        if isinstance(event, MessagePosted):
            person = event.by or ""
            whose: Authorship = "own" if person == self._person else "other"
            speaker = None if person == self._person else names.get(person, PLANNER)
            quote = remove_withheld(event.text, withheld).strip()
            return cite(quote=quote, whose=whose, speaker=speaker, source_file=CONVERSATION)

        whose, speaker = ("other", PROJECT) if found.is_common else self._attribute_passage(event)
        return cite(
            quote=remove_withheld(_read_passage(event), withheld),
            whose=whose,
            speaker=speaker and names.get(speaker, speaker),
            source_file=event.name,
            span=event.span,
        )

    def _attribute_passage(self, passage: PassageShared) -> tuple[Authorship, str | None]:
        """Return whether a passage is the person's own, another's or of unknown origin, and its speaker (None if own).

        If the author is unknown, as of a quotation, the uploader is given as the speaker.
        """
        if passage.speaker is None:
            return "unknown", passage.person
        if passage.speaker == passage.person == self._person:
            return "own", None
        return "other", passage.speaker


def _find_person(text: ProjectText) -> str | None:
    """Return the ID of a message's author, or of a passage's uploader. None for a note or a planner's message."""
    if isinstance(text, PassageShared):
        return text.person
    return text.by if isinstance(text, MessagePosted) else None


async def search_shared_documents(journal: ChatJournal, project: str, query: str, limit: int) -> list[ContextCitation]:
    """Pick up to `limit` passages of a project's shared files: the best matches, then the newest. Raises SyncError.

    Withheld sentences are left out.
    """
    found = await journal.search_texts(TextQuery(project, "passages", limit, query))
    sources = []
    for match in found:
        id = str(match.stored.id)
        passage = match.stored.narrow(PassageShared).event
        if text := remove_withheld(_read_passage(passage), match.withheld):
            sources.append(ContextCitation(source=id, quote=text, origin="document", source_file=passage.name))
    return sources


async def read_conversation(
    journal: ChatJournal, people: PeopleLookup, project: str, query: str, ids: Sequence[str], zone: ZoneInfo
) -> list[ContextCitation]:
    """Quote as "Name: day: text" a project's messages with these IDs and its best matches of a query, oldest first.

    Withdrawn messages and withheld sentences are left out. Raises SyncError.
    """
    found = await journal.search_texts(TextQuery(project, "heard", _MAX_MESSAGES, keep_keywords(query)))
    found += await journal.search_texts(TextQuery(project, "ids", len(ids), ids=ids))
    by_version = {match.stored.version: match for match in found}

    lines = []
    for _, match in sorted(by_version.items()):
        message = match.stored.narrow(MessagePosted).event
        name = await load_name(people, message.by) if message.by else PLANNER
        # On one line, so that nobody's words can pose as another speaker.
        if text := " ".join(remove_withheld(message.text, match.withheld).split()):
            day = match.stored.occurred_at.astimezone(zone).date()
            lines.append(ContextCitation(source=str(match.stored.id), quote=f"{name}: {day}: {text}"))
    return lines


def _find_writing_time(text: StoredEvent[ProjectText]) -> datetime | None:
    """Return when a project's text was written, or None if only its upload has a date."""
    return None if isinstance(text.event, PassageShared) and text.event.dated_by == "upload" else text.occurred_at


def _split_posts(text: StoredEvent[ProjectText]) -> Iterator[Source]:
    """Yield a project text's paragraphs as sources to quote, except those with credentials."""
    for at, paragraph in enumerate(_split_paragraphs(text.event.text)):
        if not has_credentials(paragraph):
            yield Source(id=f"{text.id}:p{at}", text=paragraph)


def _split_paragraphs(text: str) -> Iterator[str]:
    """Yield the paragraphs, and a long one sentence by sentence."""
    for paragraph in text.split("\n\n"):
        # These are the sentences that have fingerprints, so a withheld one cannot pass in two halves.
        pieces = split_quotable(paragraph) if len(paragraph) > _MAX_POST_CHARS else [paragraph]
        yield from filter(None, map(str.strip, pieces))


def _read_passage(passage: PassageShared) -> str:
    """Return a passage's text, redacting any credential that the import did not recognise.

    Notes are not redacted: there, a credential is shared on purpose.
    """
    return mask_secrets(passage.text)
