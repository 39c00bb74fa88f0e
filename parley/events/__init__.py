"""Every event of the journal, as one tagged union."""

from typing import Annotated

from pydantic import Field

from parley.events.base import Erased

type JournalEvent = Annotated[Erased, Field(discriminator="kind")]
