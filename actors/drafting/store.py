"""Keep a person's drafts in their own journal, so that what they send is what they have read."""

import asyncio

from actors.dependencies import TwinDependencies
from actors.drafting.writer import DraftWriter
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from parley.drafts import DraftTopic, PositionDraft
from parley.events.twin import DraftDiscarded, PositionDrafted
from parley.identity import derive_id, new_transaction, twin_address
from parley.journal import Draft
from parley.records import Fence


class DraftStore:
    """One person's latest draft for each room. The caller holds `lock` while it updates the fold and writes."""

    def __init__(self, fold: ProfileFold, dependencies: TwinDependencies, writer: DraftWriter) -> None:
        self._fold, self._dependencies, self._writer = fold, dependencies, writer
        self.lock = asyncio.Lock()

    async def read(self, policy: DisclosurePolicy, topic: DraftTopic, fence: Fence, *, redraft: bool) -> PositionDraft:
        """Return the stored draft, or write one if the question or the person's entries have changed.

        Args:
            redraft: Write one in any case, even if the last was discarded.
        """
        if policy.mode != "show_me_first":
            return PositionDraft(absent="off")
        proposal = topic.proposal
        entries = (f"{entry.id} {entry.quote}" for entry in policy.list_draftable())
        basis = derive_id("draft", str(topic.version), *topic.idea_limits, *entries).hex
        last = None if redraft else await self._load(proposal.room)
        if isinstance(last, DraftDiscarded):
            return PositionDraft(absent="discarded")
        if last and last.basis == basis:
            return last.draft
        draft = await self._writer.write(policy, topic)
        await self.save(PositionDrafted(project=proposal.project, room=proposal.room, basis=basis, draft=draft), fence)
        return draft

    async def recall(self, policy: DisclosurePolicy, room: str) -> PositionDraft:
        """Return the draft that the person last read. It has no text if they have since withheld any of its sources."""
        last = await self._load(room)
        if not isinstance(last, PositionDrafted):
            return PositionDraft()
        allowed = {entry.id for entry in policy.list_draftable()}
        if allowed.issuperset(last.draft.read):
            return last.draft
        return PositionDraft(stated=tuple(each for each in last.draft.stated if each.id in allowed))

    def is_waiting(self, policy: DisclosurePolicy, room: str) -> bool:
        """Return whether the person has a draft for a room, or may get one when they look."""
        state = self._fold.state
        if policy.mode != "show_me_first" or room in state.discarded_drafts or room in state.empty_drafts:
            return False
        return any(map(policy.is_draftable, policy.profile.current))

    async def save(self, event: PositionDrafted | DraftDiscarded, fence: Fence) -> None:
        """Journal a new draft, or that the person wants none."""
        stream, key = twin_address(self._fold.person), f"draft:{event.room}:{self._fold.position}"
        entry = Draft(stream=stream, key=key, occurred_at=self._dependencies.clock.now(), event=event)
        await self._dependencies.journal.append([entry], new_transaction(), fence=fence)

    async def _load(self, room: str) -> PositionDrafted | DraftDiscarded | None:
        if room not in self._fold.state.drafts:
            return None
        stored = await self._dependencies.journal.find_by_id(self._fold.state.drafts[room])
        if stored and isinstance(stored.event, PositionDrafted | DraftDiscarded):
            return stored.event
        return None
