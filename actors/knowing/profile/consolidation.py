"""Which entries no LLM has compared with the rest of the profile yet."""

from pydantic import BaseModel, Field

from parley.events.base import Event
from parley.events.twin import Corrected, EntriesConsolidated, PreferenceStated


class ConsolidationState(BaseModel):
    """The progress of consolidation. Its IDs include those of removed entries, which may be restored.

    Attributes:
        pending: The entries that have yet to be consolidated.
        held: Those of them that are not spoken until then, or until their person chooses an audience.
        has_begun: Some entries have been consolidated since the last was held.
    """

    pending: set[str] = Field(default_factory=set)
    held: set[str] = Field(default_factory=set)
    has_begun: bool = False

    def apply(self, event_id: str, event: Event) -> None:
        """Note the entry that the next event of the twin's stream adds, or those that it consolidates."""
        match event:
            case PreferenceStated():
                self.pending.add(event_id)
                if event.is_held or event.copy_of in self.held:
                    self.held.add(event_id)
                    self.has_begun = False
            case Corrected(change="group" | "mediator", ids=[id, *_]):
                self.held.discard(id)
            case EntriesConsolidated(categories=categories, only_files=False):
                self.pending.difference_update(categories)
                self.held.difference_update(categories)
                self.has_begun = True
