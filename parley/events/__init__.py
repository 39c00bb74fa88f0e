"""Every event of the journal, as one tagged union."""

from typing import Annotated

from pydantic import Field

from parley.events.base import Erased
from parley.events.project import ProjectEvent
from parley.events.room import RoomEvent
from parley.events.twin import TwinEvent

type JournalEvent = Annotated[TwinEvent | ProjectEvent | RoomEvent | Erased, Field(discriminator="kind")]
