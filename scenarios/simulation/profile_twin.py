"""A twin without stores: a profile plus the production code for speaking and judging.

It retrieves by keyword only.
"""

from collections.abc import Collection, Iterable, Sequence
from copy import replace
from datetime import datetime
from functools import partial
from typing import cast

from actors.hosting.jobs import LlmTwinJobs
from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.memories import build_memories
from actors.knowing.selection import EntrySelector
from actors.representing.judging.judge import frame_question
from actors.representing.judging.llm import LlmMatcher
from actors.representing.judging.request import OptionMatcher
from actors.representing.judging.times import list_busy_times
from actors.representing.speaking import Speaker
from memory.retrieval.namespace import Namespace
from offline import fallback
from parley.events.twin import PreferenceStated
from parley.journal import NewEvent, StoredEvent
from parley.ports import ChatModel, Embedder, MemoryStore
from parley.records import Memory
from parley.rooms.config import Mode
from parley.rooms.debate import Message, Opening, Rejoinder
from parley.rooms.proposals import Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from parley.schedule import Interval, Period
from scenarios.library.in_memory.index import InMemoryIndex
from scenarios.simulation.room import build_stored_event


class _NoVectors:
    """Stands in for a `MemoryStore` and an `Embedder`, so that only words find a memory."""

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        return [[] for _ in texts]

    async def search(self, *_: object, **__: object) -> list[Memory]:
        return []


async def _log_nothing(ids: Collection[str]) -> None:
    """Keep no disclosure log."""


def _widen(new: NewEvent) -> NewEvent:
    """Return the event with its statement's audience widened from `self` to `group`, unless it is marked as private.

    Its person would do so when reviewing an import. Other events are returned unchanged.
    """
    match new.event:
        case PreferenceStated(statement=statement) if statement.audience == "self" and not statement.private:
            return replace(new, event=replace(new.event, statement=replace(statement, audience="group")))
        case _:
            return new


class ProfileTwin:
    """A `Participant` built from a person's journal. The group may hear all that is neither private nor a hard limit.

    Args:
        events: The journal as of `now`.
        model: Speaks and, unless `matcher` does, judges. None means offline mode.
    """

    def __init__(
        self,
        person: str,
        events: Iterable[NewEvent],
        now: datetime,
        model: ChatModel | None = None,
        matcher: OptionMatcher | None = None,
    ) -> None:
        self.person = person
        self._jobs = LlmTwinJobs(model) if model else fallback.build_twin_jobs()

        self._journal: dict[str, StoredEvent] = {}
        for event in map(_widen, events):
            stored = build_stored_event(event, min(event.occurred_at, now), len(self._journal) + 1)
            self._journal.setdefault(str(event.id), stored)

        fold = ProfileFold(person, person.title(), "UTC")
        fold.read(self._journal.values())
        self._build_policy = partial(DisclosurePolicy.build, fold, "", default_mode="speak_for_me", releases_all=True)
        self._selector = EntrySelector(fold)
        matcher = matcher or (LlmMatcher(model) if model else fallback.build_matcher())
        self._judge = self._jobs.build_judge(matcher, fold, self._load_namespace, self._selector)

    async def _load_namespace(self) -> Namespace:
        """Build the person's searchable memories from the journal."""
        index = InMemoryIndex()
        await index.write(self.person, build_memories(self.person, self._journal.values()))
        return Namespace(self.person, index, cast(MemoryStore, _NoVectors()), cast(Embedder, _NoVectors()))

    def _build_speaker(self, question: RoomQuestion) -> Speaker:
        """Build the writer of the twin's messages in a room."""
        return self._jobs.build_speaker(self._build_policy(question=question), question, _log_nothing, self._selector)

    async def write_position(self, question: RoomQuestion, mode: Mode) -> Opening:
        """Return the position and the confidential note."""
        return await self._build_speaker(question).write_position(mode)

    async def write_reply(self, question: RoomQuestion) -> Rejoinder:
        """Answer another member, and add to the note."""
        return await self._build_speaker(question).write_reply()

    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        """Give a verdict on each option of a draft."""
        policy = self._build_policy(question=frame_question(question, draft))
        return await self._judge.judge(policy, question, draft)

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Object to a proposal from these entries."""
        return await self._build_speaker(question).write_objection(proposal, entry_ids)

    async def list_busy_times(self, question: RoomQuestion, period: Period) -> list[Interval]:
        """Return when the person is not free on these days."""
        return list_busy_times(self._build_policy(question=question).profile, question, period)

    async def compute_limits_version(self) -> str:
        """Return "", because its limits never change."""
        return ""
