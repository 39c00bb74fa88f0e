"""A twin without stores: a profile plus the production code for matching, voting and debating.

It retrieves by keyword only.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from functools import cache, partial
from hashlib import sha256
from typing import cast

from actors.drafting.writer import DraftWriter
from actors.moves.interface import MovePolicy
from actors.moves.job import build_policy
from parley.debate import Speech, Turn
from parley.drafts import DraftTopic, PositionDraft

from actors.matching.job import build_matcher
from actors.matching.similarity import SimilarityService
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.profile.memories import as_stored, build_memories
from actors.rating.ballot import Voter
from actors.rating.evaluation import Evaluator
from ingestion.events.drafts import UploadContext
from ingestion.parsers.base import ParseOptions
from ingestion.parsers.registry import parse_file
from memory.encoders.embedding import LocalEmbedder
from memory.encoders.tokenizer import WordPieceTokenizer
from memory.retrieval.namespace import Namespace
from parley.ballots import Ballot, CountedBallot, SealedCandidates
from parley.disclosure import DisclosureSettings
from parley.extraction import Author
from parley.journal import Draft, Episode
from parley.matching import OptionMatcher
from parley.options import Option
from parley.ports import ChatModel, Recall
from parley.proposals import Proposal
from parley.records import Memory
from scenarios.simulation.files import build_file_drafts
from scenarios.simulation.room import build_episode

_load_embedder = cache(LocalEmbedder)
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


class ProfileTwin:
    """A room participant built from a person's journal events."""

    def __init__(
        self,
        person: str,
        events: Iterable[Draft],
        now: datetime,
        model: ChatModel | None = None,
        matcher: OptionMatcher | None = None,
        settings: DisclosureSettings | None = None,
        policy: MovePolicy | None = None,
    ) -> None:
        """Fold the events into a profile.

        Args:
            events: The person's journal as of `now`.
            model: Matches options and chooses moves, unless `matcher` or `policy` does. None means offline mode.
            settings: What may be disclosed. By default the ballot is open and all but private entries may be named.
            policy: Chooses the moves.
        """
        self.person = person
        unique = enumerate({str(event.id): event for event in events}.items(), start=1)
        self._journal = {
            id: build_episode(event, min(event.occurred_at, now), version) for version, (id, event) in unique
        }
        fold = ProfileFold(person, person.title(), "UTC")
        fold.read(self._journal.values())
        public = (entry.id for entry in fold.profile.entries if not entry.private)
        settings = settings or DisclosureSettings(mode="speak_for_me", entries=dict.fromkeys(public, "quoted"))
        self._make_policy = partial(DisclosurePolicy, fold, "", settings=settings)
        matcher = matcher or build_matcher(model)
        evaluator = Evaluator(matcher, fold, self._load_namespace)
        self._voter = Voter(
            evaluator, policy or build_policy(model), SimilarityService(_load_embedder()) if model else None
        )
        self._writer = DraftWriter(evaluator, model)

    async def _load_namespace(self) -> Namespace:
        memories = (as_stored(self.person, each) for each in build_memories(self.person, self._journal.values()))
        return Namespace(self.person, cast(Recall, _NoVectorStore()), memories)

    async def read_trail(self, evidence_id: str) -> Sequence[Episode]:
        """Return the event with this ID for the veto audit, or an empty list."""
        return [self._journal[evidence_id]] if evidence_id in self._journal else []  # There are no retractions.

    async def propose_candidates(self, proposal: Proposal) -> SealedCandidates:
        """Propose candidates for the open issues from the profile."""
        return (await self._voter.propose_candidates(self._make_policy(proposal=proposal), proposal))[0]

    async def take_position(self, proposal: Proposal) -> Ballot:
        """Score the proposal's candidates against the profile and propose options."""
        return (await self._voter.take_position(self._make_policy(proposal=proposal), proposal))[0]

    async def vote(self, proposal: Proposal, options: Sequence[Option]) -> CountedBallot:
        """Score the options against the profile.

        Args:
            proposal: The room's question and its issues.
            options: The complete answers to vote on. Each has one choice for every issue.
        """
        return await self._voter.vote(self._make_policy(proposal=proposal), proposal, options)

    async def speak(self, turn: Turn) -> Speech:
        """Choose the moves of one turn."""
        return (await self._voter.speak(self._make_policy(proposal=turn.proposal), turn))[0]

    async def read_draft(self, topic: DraftTopic) -> PositionDraft:
        """Draft the person's position."""
        return await self._writer.write(self._make_policy(proposal=topic.proposal), topic)
