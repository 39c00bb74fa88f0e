"""What a command is, and what it is read as."""

from abc import ABC, abstractmethod
from dataclasses import dataclass

from negotiation.room_state.state import RoomHistory
from parley.rooms.debate import Message
from parley.rooms.submissions import Submission, WordsConfided


@dataclass(frozen=True)
class RoomInput:
    """A submission, and the `comment` or confidence that is stored in the same transaction."""

    submission: Submission
    comment: Message | WordsConfided | None = None


class RoomCommand(ABC):
    """A request whose meaning depends on the room's state."""

    @abstractmethod
    def read(self, history: RoomHistory) -> RoomInput | None:
        """Return what it submits to this room, or None if it has no effect. Raises RequestError (404, 409, 422)."""
