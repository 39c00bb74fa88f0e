"""Count the LLM calls of a whole default room: five people with allergies choose among eight dishes.

The model's answers are scripted, so this measures the number of calls and nothing about their quality.
"""

import json
from collections import Counter
from collections.abc import Mapping
from typing import Any, override

from negotiation.mediation.job import build_mediator

from evals.local_endpoint import LocalEndpoint, ToolCall, find_schema_name, list_tool_names
from negotiation.config import RoomEnvironment, RoomRequest, make_parse_request
from negotiation.parsing.job import build_parser
from parley.disclosure import DisclosureSettings
from parley.llm.model import ProviderModel
from parley.settings import Settings
from scenarios.simulation.profile_twin import ProfileTwin, read_files
from scenarios.simulation.room import NOW, simulate_room

DISHES = ("satay", "prawn curry", "hummus", "omelette", "walnut salad", "risotto", "ratatouille", "tomato soup")
QUESTION = f"What shall we cook: {', '.join(DISHES[:-1])} or {DISHES[-1]}?"
DIARIES = {
    "ana": "I am allergic to peanuts. I love risotto.",
    "ben": "I am allergic to shellfish. I love ratatouille.",
    "cleo": "I am allergic to sesame. I love satay.",
    "dan": "I am allergic to eggs. I love risotto.",
    "eva": "I am allergic to walnuts. I love tomato soup.",
}


async def count_calls() -> dict[str, int]:
    """Return the calls from the question to the verdict by the name of their schema, and their `total`.

    Raises:
        ValueError: The LLM failed, so the count would be too low.
    """
    with _CountingEndpoint() as endpoint:
        model = ProviderModel.from_settings(Settings.model_validate(endpoint.environment))
        twins = list[ProfileTwin]()
        for person, diary in DIARIES.items():
            events = read_files(person, {"diary.md": diary.encode()}, NOW)
            twins.append(ProfileTwin(person, events, NOW, model, settings=DisclosureSettings()))
        # A simulated room reads its question offline, so the call that a server would make is made here.
        request = RoomRequest(project="dinner", question=QUESTION, participants=tuple(DIARIES))
        environment = RoomEnvironment(room="room", names={each: each.title() for each in DIARIES}, asked_at=NOW)
        await build_parser(model).parse(make_parse_request(request, environment))
        room = await simulate_room(twins, question=QUESTION, mediator=build_mediator(model), llm="scripted")
    if room.llm_failures:
        raise ValueError("the scripted answers no longer fit the prompts")
    return {**endpoint.calls, "total": endpoint.calls.total()}


class _CountingEndpoint(LocalEndpoint):
    def __init__(self) -> None:
        super().__init__()
        self.calls = Counter[str]()

    @override
    def answer(self, request: Mapping[str, Any]) -> str | list[ToolCall] | None:
        if list_tool_names(request):
            self.calls["debate"] += 1
            return [ToolCall(name="stay_silent", arguments={})]
        schema = find_schema_name(request) or "text"
        self.calls[schema] += 1
        if schema == "Judgements":
            return _judge(json.loads(request["messages"][-1]["content"]))
        options = [{"label": dish} for dish in DISHES]
        return json.dumps({"issues": [{"type": "choice", "name": "dish", "options": options}]})


def _judge(data: Mapping[str, Any]) -> str:
    """Favour the dish that the evidence names, and leave the vetoes to the tables."""
    judgements = []
    for number, option in data["options"].items():
        cited = [int(key) for key, source in data["evidence"].items() if option["text"].lower() in str(source)]
        opinion = {"basis": "stated", "rating": 5} if cited else {"basis": "unknown", "rating": 3}
        judgements.append({"options": [int(number)], "supporting": cited, "keeps": option["check"], **opinion})
    return json.dumps({"judgements": judgements})
