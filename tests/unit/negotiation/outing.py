"""A poll about an outing, among scripted twins."""

from collections.abc import Sequence
from typing import Any

from negotiation.commands import Command
from negotiation.records import format_markdown
from negotiation.room import form_group_chat
from parley.rooms.results import Result
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list, view_openly


class Outing(RoomHarness):
    """Two want the lake, and Cara is against it."""

    def __init__(self, *, twins: Sequence[ScriptedTwin] = (), model: str | None = None, **terms: Any) -> None:
        self.twins = list(twins) or [
            ScriptedTwin("ana", {"lake": 5, "hill": 2}, says="I want to swim."),
            ScriptedTwin("ben", {"lake": 4, "hill": 2}),
            ScriptedTwin("cara", {"lake": 1, "hill": 4}, says="I will not agree to the lake."),
        ]
        self.ana, self.ben, self.cara = self.twins[:3]
        self.chat = form_group_chat
        terms = {"lists": [make_list("place", "lake", "hill")], "mode": "poll"} | terms
        super().__init__(make_config([x.person for x in self.twins], terms, model=model))

    async def run(self, *submissions: Command, **parts: Any) -> Result:
        for twin in self.twins:
            twin.asked.clear()
        for submission in submissions:
            await self.submit(submission)
        return await self.room(*self.twins, chat=self.chat, **parts).run()

    async def record(self) -> str:
        return format_markdown(view_openly(await self.events(), "ana").build_state().record)

    async def everything(self) -> str:
        view = view_openly(await self.events(), "ana")
        return f"{view.build_state()} {[view.publish_event(event) for event in view._events]}"
