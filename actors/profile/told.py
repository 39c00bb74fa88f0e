"""Keep track of the entries and posts from which a twin has written for each room."""

from collections.abc import Mapping
from enum import IntEnum

from pydantic import BaseModel, Field

from parley.disclosure import BRIEF_PREFIX, DisclosureRecord
from parley.events.chat import MessageSent
from parley.events.twin import ConsentChanged, Corrected, Disclosed, DisclosureWithdrawn, Forgotten, PreferenceStated
from parley.journal import Episode
from parley.profile.entries import Statement


class Reach(IntEnum):
    """How far words go: into a confidential note, into a position that is not sent, or to the whole room."""

    NOBODY = 0
    NOTE = 1
    UNSENT = 2
    POSTED = 3


class Told(BaseModel):
    """How far an entry or a post went in one room. An entry has its stored `quote` and `wording` of that time."""

    reach: Reach
    quote: str = ""
    wording: str = ""


class ToldState(BaseModel):
    """What rooms have been told, and still have.

    Attributes:
        rooms: By project, by room, and by the ID of the entry or post.
        changed_version: Of the latest event that may call for a withdrawal.
        withdrawn_version: Of the latest withdrawal.
    """

    rooms: dict[str, dict[str, dict[str, Told]]] = Field(default_factory=dict)
    changed_version: int = 0
    withdrawn_version: int = 0

    def apply(self, episode: Episode, statements: Mapping[str, Statement]) -> None:
        """Read the next event of the twin's stream."""
        match episode.event:
            case Disclosed(record=record) if record.named and not record.room.startswith(BRIEF_PREFIX):
                self._add(record, statements)
                self.changed_version = episode.version
            case DisclosureWithdrawn(project=project, room=room, ids=ids):
                for id in ids:
                    self.rooms.get(project, {}).get(room, {}).pop(id, None)
                self.withdrawn_version = episode.version
            case Corrected() | Forgotten() | ConsentChanged() | PreferenceStated() | MessageSent(requests_secrecy=True):
                self.changed_version = episode.version

    def _add(self, record: DisclosureRecord, statements: Mapping[str, Statement]) -> None:
        sources = self.rooms.setdefault(record.project, {}).setdefault(record.room, {})
        for id in record.named:
            reach = Reach.NOTE if id in record.noted else Reach.UNSENT if record.is_unsent else Reach.POSTED
            if id not in sources or sources[id].reach < reach:
                words = statements[id].model_dump(include={"quote", "wording"}) if id in statements else {}
                sources[id] = Told(reach=reach, **words)
