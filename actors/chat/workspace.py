"""The interface through which a chat reads its person's projects, rooms and inbox."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol

from actors.chat.tool_schemas import Recommend
from parley.answers import Answer, AnswerKind, PageLink, PickList
from parley.ballots import Rating
from parley.records import Evidence


@dataclass(frozen=True)
class ToolResult:
    """Sentences that code wrote, for the person or the LLM to read, and what they rest on."""

    text: str
    evidence: tuple[Evidence, ...] = ()
    link: PageLink | None = None
    pick_list: PickList | None = None


@dataclass(frozen=True)
class ParticipantReport:
    """A room as one participant may read it.

    Attributes:
        result: Its question and where it stands, in words that nobody can withdraw.
        words: Its record, the person's own position and note, and the messages with their speakers, newest first.
        ratings: The person's, by label.
        voted_in_person: Not only their twin voted.
    """

    result: ToolResult
    ratings: Mapping[str, Rating]
    voted_in_person: bool
    words: Sequence[ToolResult] = ()


class Workspace(Protocol):
    """Acts with the rights of `person`. Methods raise `RequestError` if that is refused or the input is invalid."""

    async def list_targets(self, person: str) -> Sequence[Mapping[str, object]]:
        """Describe the person's projects and latest rooms, with the IDs that tools take."""
        ...

    async def report_room(self, person: str, room: str | None) -> ParticipantReport:
        """Report on a room, by default the newest with a result."""
        ...

    async def list_waiting(self, person: str) -> Sequence[ToolResult]:
        """List what waits in the person's inbox, without marking it as read."""
        ...

    async def report_conflicts(self, person: str, entries: Collection[str]) -> Sequence[ToolResult]:
        """List the conflicts that the entries with these IDs cause, newest room first. They then count as told."""
        ...

    async def recommend(self, person: str, tool: Recommend) -> Sequence[ToolResult]:
        """Say what the twin recommends, then describe each option, best first."""
        ...

    async def choose(self, person: str, key: str) -> Answer:
        """Record that the person takes an option from the pick list of `recommend`, and say so, or why not."""
        ...


def join_results(kind: AnswerKind, results: Sequence[ToolResult]) -> Answer:
    """Build an answer with one line for each tool result."""
    return Answer(
        text="\n".join(result.text for result in results),
        kind=kind,
        evidence=tuple({each.id: each for result in results for each in result.evidence}.values()),
        links=tuple(dict.fromkeys(result.link for result in results if result.link)),
        pick_list=next((result.pick_list for result in results if result.pick_list), None),
    )
