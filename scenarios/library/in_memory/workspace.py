"""What a twin's chat tools can do without a server: give advice."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NoReturn

from actors.advising.text import describe_advice, summarise_advice
from actors.chatting.workspace import Recommend, ToolResult
from actors.hosting.dependencies import NoWorkspace
from actors.knowing.profile.citations import cite_entries
from actors.twin import Twin
from parley.identity import new_transaction
from parley.ports import Clock
from parley.rooms.recommendations import RecommendationRequest


@dataclass(frozen=True)
class InMemoryWorkspace:
    """A `Workspace` without projects, rooms or an inbox."""

    twin: Twin
    clock: Clock

    async def recommend(self, person: str, tool: Recommend) -> Sequence[ToolResult]:
        """Say what the twin recommends, then describe each option, best first."""
        request = RecommendationRequest(
            id=new_transaction(),
            context=tool.question,
            options=tool.options or None,
            project=None,
            asked_at=self.clock.now(),
            searches=tool.searches,
        )
        record = await self.twin.recommender.recommend(request)
        profile = await self.twin.memory.profile()

        results = [ToolResult(summarise_advice(record))]
        for advice in record.advice:
            cited = {*advice.verdict.limits, *advice.verdict.supporting, *advice.verdict.against}
            entries = [entry for entry in profile.entries if entry.id in cited]
            results.append(ToolResult(describe_advice(advice), cite_entries(entries)))
        return results

    async def _refuse(self, *_: object, **__: object) -> NoReturn:
        """Raise `NoWorkspace`, in place of all that needs a server."""
        raise NoWorkspace("this twin runs without a server, so it has no rooms")

    list_targets = report_room = list_waiting = list_tasks = mark_task = name_projects = add_task = _refuse
    offer_inquiry = send_inquiry = offer_question = offer_comment = choose = _refuse
