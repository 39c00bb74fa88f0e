"""A scripted LLM that reads and writes the story without a fault. It shows what code does, and nothing of a model."""

import json
from collections.abc import Mapping, Sequence
from typing import Any, override

from evals.club_year.steps import Debate, Json, Line, Poll
from parley.testing.endpoint import LocalEndpoint, find_schema_name

_NOTHING_FOUND = {
    "ExtractionResponse": {"statements": []},
    "WrittenSearches": {"searches": []},
    "WatchAnswer": {},
    "OpenQuestions": {"questions": []},  # Only 0.6.0 asks for it.
}


class ClubEndpoint(LocalEndpoint):
    """Answers the calls of one room at a time.

    Attributes:
        room: What is being decided.
        knows_lifetimes: The server asks which tasks repeat, and which lines pass with an occasion. 0.6.0 does not.
    """

    def __init__(self, *, knows_lifetimes: bool) -> None:
        super().__init__()
        self.room: Debate | Poll = Debate("", ())
        self.knows_lifetimes = knows_lifetimes

    @override
    def answer(self, request: Mapping[str, Any]) -> str:
        schema = find_schema_name(request)
        if schema in _NOTHING_FOUND:
            return json.dumps(_NOTHING_FOUND[schema])

        data = json.loads(next(message["content"] for message in request["messages"] if message["role"] == "user"))
        match schema, self.room:
            case "QuestionOutput", Debate() as debate:
                return json.dumps({"title": debate.title, "topics": []})
            case "QuestionOutput", Poll() as poll:
                lists = [self._write_list(name, options) for name, options in poll.lists.items()]
                return json.dumps({"title": poll.title, "topics": [], "lists": lists})
            case "MediatorText", Debate() as debate:
                return json.dumps(self._propose(debate, data))
            case "Judgements", _:
                return json.dumps(
                    {"judgements": [{"options": [*map(int, data["options"])], "rating": 4}], "struck": []}
                )
        raise ValueError(f"the script has no answer of the type {schema}")

    def _write_list(self, name: str, options: Sequence[Line]) -> Json:
        written = [{"label": line.text, "facts": self._write_facts([line])} for line in options]
        lifetime = {"is_lasting": options[0].last_day is None} if self.knows_lifetimes else {}
        return {"name": name, "options": written, **lifetime}

    def _propose(self, debate: Debate, briefing: Json) -> Json:
        """Write a debate's lines, and end those of the briefing's plan that they replace."""
        plan = {
            int(number): text for decision in briefing.get("plan", ()) for number, text in decision["lines"].items()
        }
        facts = self._write_facts(debate.lines)
        if self.knows_lifetimes:
            facts["only_for_the_occasion"] = [line.text for line in debate.lines if line.last_day]
        return {
            "headline": f"We have settled this: {debate.title}",
            "decision": "\n".join(f"- {line.text}" for line in debate.lines),
            "explanation": "It suits everybody.",
            "ends": [number for number, text in plan.items() if any(line.text in text for line in debate.ends)],
            "facts": facts,
        }

    def _write_facts(self, lines: Sequence[Line]) -> Json:
        facts: Json = {"meetings": [], "costs": [], "dishes": [], "tasks": []}
        for line in lines:
            fact = {"line": line.text, "label": line.text.partition(".")[0]}
            if day := line.meets_on:
                start = 19 if line.repeats else 16  # Twins would veto a dinner during a rehearsal.
                hours = {"start": f"{day}T{start}:00", "end": f"{day}T{start + 2}:00"}
                facts["meetings"].append(fact | hours | {"repeats": line.repeats})
            if line.price:
                facts["costs"].append(fact | {"amount": line.price, "currency": "EUR", "per": line.per})
            if line.dish:
                facts["dishes"].append(fact | {"label": line.dish})
            if line.owner:
                facts["tasks"].append(fact | {"owner": line.owner.title()} | self._write_days(line))
        return facts

    def _write_days(self, task: Line) -> Json:
        """Return when a task is due. Where none can repeat, a chore is a task without a last day."""
        if not task.repeats:
            return {"last_day": str(task.due)}
        return {"last_day": str(task.due), "repeats": task.repeats} if self.knows_lifetimes else {}
