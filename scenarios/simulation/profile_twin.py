"""A twin without stores: a profile plus the production code for speaking and rating.

It retrieves by keyword only.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from functools import cache, partial
from hashlib import sha256
from typing import cast

from actors.matching.job import build_matcher
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.profile.memories import as_stored, build_memories
from actors.rating.ballot import cast_ballot, propose_days
from actors.rating.evaluation import Evaluator
from actors.speaking import Speaker
from ingestion.events.chunking import Wordpieces
from ingestion.events.drafts import UploadContext
from ingestion.events.items import DocumentItems, build_appointment_drafts, build_fact_versions
from ingestion.events.normalise import build_document_drafts
from ingestion.events.statements import build_statement_drafts, collect_sources
from ingestion.extraction.offline.extractor import OfflineExtractor
from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.registry import parse_file
from memory.encoders.tokenizer import WordPieceTokenizer
from memory.retrieval.namespace import Namespace
from parley.ballots import Ballot
from parley.events.twin import PreferenceStated
from parley.extraction import Author
from parley.journal import Draft, Episode
from parley.matching import OptionMatcher
from parley.messages import Message
from parley.options import Candidate
from parley.ports import ChatModel, Recall
from parley.proposals import Proposal
from parley.records import Memory
from parley.rooms.debate import Opening, SpeakingMode
from scenarios.simulation.room import build_episode

_load_wordpieces = cache(WordPieceTokenizer)


def read_files(person: str, files: Mapping[str, bytes], now: datetime) -> list[Draft]:
    """Parse files, given as content by name, and return the person's journal events. Uses no LLM.

    Raises:
        RequestError: A file cannot be parsed.
    """
    drafts, author = list[Draft](), Author(uid=person, name=person.title())
    for name, data in files.items():
        upload = UploadContext(
            person=author, sha256=sha256(data).hexdigest(), name=name, size=len(data), uploaded_at=now
        )
        drafts += build_file_drafts(
            parse_file(name, data, ParseOptions(now=now, timezone="UTC")), upload, _load_wordpieces().offsets
        )
    return drafts


class _NoVectorStore:
    async def search(self, *_: object, **__: object) -> list[Memory]:
        return []


def _release(draft: Draft) -> Draft:
    """Let the group hear a `self` statement that is not private, as its person would in an import's review."""
    match draft.event:
        case PreferenceStated(statement=statement) if statement.audience == "self" and not statement.private:
            return draft.replace(event=draft.event.replace(statement=statement.replace(audience="group")))
        case _:
            return draft


class ProfileTwin:
    """A `Participant` built from a person's journal. The group may hear all that is neither private nor a hard limit.

    Args:
        events: The journal as of `now`.
        model: Speaks and, unless `matcher` does, rates. None means offline mode.
    """

    def __init__(
        self,
        person: str,
        events: Iterable[Draft],
        now: datetime,
        model: ChatModel | None = None,
        matcher: OptionMatcher | None = None,
        mode: SpeakingMode = "speak_for_me",
    ) -> None:
        self.person, self._model = person, model
        self._journal: dict[str, Episode] = {}
        for event in map(_release, events):
            episode = build_episode(event, min(event.occurred_at, now), len(self._journal) + 1)
            self._journal.setdefault(str(event.id), episode)
        fold = ProfileFold(person, person.title(), "UTC")
        fold.read(self._journal.values())
        self._build_policy = partial(DisclosurePolicy, fold, "", default_mode=mode)
        load_namespace = self._load_namespace if model or matcher else None  # Only an LLM reads passages.
        self._evaluator = Evaluator(matcher or build_matcher(model), fold, load_namespace)

    async def _load_namespace(self) -> Namespace:
        memories = (as_stored(self.person, each) for each in build_memories(self.person, self._journal.values()))
        return Namespace(self.person, cast(Recall, _NoVectorStore()), memories)

    async def read_trail(self, evidence_id: str) -> Sequence[Episode]:
        """Return the event with this ID for the veto audit, or an empty list."""
        return [self._journal[evidence_id]] if evidence_id in self._journal else []  # There are no retractions.

    async def write_position(self, proposal: Proposal) -> Opening:
        """Return the position and the confidential note."""
        return await Speaker(self._build_policy(proposal=proposal), proposal, self._model).write_position()

    async def write_reply(self, proposal: Proposal) -> Message | None:
        """Reply to the proposal's messages, if there is anything to add."""
        return await Speaker(self._build_policy(proposal=proposal), proposal, self._model).write_reply()

    async def propose_days(self, proposal: Proposal) -> dict[str, tuple[Candidate, ...]]:
        """Return free days by the name of each open time issue."""
        return propose_days(self._build_policy(proposal=proposal).profile, proposal)

    async def cast_ballot(self, proposal: Proposal, lines: Sequence[str] = ()) -> Ballot:
        """Rate every candidate and the mediator's proposal, if any, and check the `lines` of its text."""
        return (await cast_ballot(self._evaluator, self._build_policy(proposal=proposal), proposal, lines)).ballot


# --- Import a file in memory: the events that the pipeline would write into an empty journal, without an LLM.


def build_file_drafts(document: ParsedDocument, upload: UploadContext, wordpieces: Wordpieces) -> list[Draft]:
    """Return the journal events for a parsed file: chunks, items and statements extracted offline."""
    extractor, items = OfflineExtractor(), DocumentItems(document, upload, wordpieces)
    statements = extractor.extract_sync(collect_sources(document, upload), upload.person).statements
    drafts = [
        *build_document_drafts(document, upload, wordpieces),
        *build_statement_drafts(document, upload, statements),
    ]
    for item in document.items:
        source = items.build_source(item)
        drafts += items.build_version(
            item, extractor.extract_sync([source], upload.person).statements if source else ()
        ).drafts
    drafts += build_appointment_drafts(document, upload)
    for version in build_fact_versions(document, upload):
        drafts += version.drafts
    return drafts
