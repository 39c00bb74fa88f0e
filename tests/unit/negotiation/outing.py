"""A debate about an outing, among scripted twins and a scripted mediator."""

import json
from collections.abc import Sequence
from typing import Any

from negotiation.mediator_llm import build_mediator

from negotiation.records import format_markdown
from negotiation.room import hold_group_chat
from parley.ports import ChatMessage
from parley.rooms.results import Result
from parley.rooms.submissions import Submission
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_config, view_openly

EXPLANATION = {"decision": ["We go on Saturday."], "reasons": ["Most want to swim."]}
PROPOSAL = {"proposal": [{"label": "Lido"}], "decision": ["We go to the lido."], "reasons": ["It has shade."]}


class Outing(RoomHarness):
    """Two want the lake, and Cara is against it. The mediator gives the `answers` in turn, and repeats the last."""

    def __init__(self, *answers: Any, twins: Sequence[ScriptedTwin] = (), **terms: Any) -> None:
        self.twins = list(twins) or [
            ScriptedTwin("ana", {"lake": 5, "hill": 2}, says="I want to swim.", rates_proposal=4.5),
            ScriptedTwin("ben", {"lake": 4, "hill": 2}, replies="I can drive.", rates_proposal=4),
            ScriptedTwin("cara", {"lake": 1, "hill": 4}, says="I will not agree to the lake.", rates_proposal=4),
        ]
        self.ana, self.ben, self.cara = self.twins[:3]
        self.answers = list(answers)
        self.read = list[Any]()
        self.chat = hold_group_chat
        terms = {"issues": [issue("place", "lake", "hill")]} | terms
        super().__init__(make_config([x.person for x in self.twins], terms, model="scripted" if answers else None))

    async def complete(self, messages: Sequence[ChatMessage], **_: object) -> str:
        self.read.append(json.loads(messages[1].content))
        answer = self.answers.pop(0) if len(self.answers) > 1 else self.answers[0]
        if isinstance(answer, Exception):
            raise answer
        return json.dumps(answer)

    async def run(self, *submissions: Submission, **parts: Any) -> Result:
        for twin in self.twins:
            twin.asked.clear()
        for submission in submissions:
            await self.submit(submission, reopen=False)
        return await self.room(
            *self.twins, chat=self.chat, mediator=build_mediator(self if self.answers else None), **parts
        ).run()

    async def record(self) -> str:
        return format_markdown(view_openly(await self.events(), "ana").build_state().record)

    async def everything(self) -> str:
        view = view_openly(await self.events(), "ana")
        return f"{view.build_state()} {[view.publish_event(event) for event in view._events]}"
