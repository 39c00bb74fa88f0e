"""A scripted LLM that answers every job about a person who loves sushi."""

import json
import re
from typing import Any

from tests.fakes.extraction import answer_extraction, claim
from tests.fakes.judgements import judge_all
from tests.fakes.model_endpoint import ChatReply, ErrorReply, Reply, Request

LIKES_SUSHI = "Date: 2026-05-20\n\nI love sushi.\nI can't eat peanuts, I am allergic to them.\n"
CLAIMS = (
    claim("like", "love sushi", "sushi", strength=1),
    claim("allergy", "eat peanuts", "peanut"),
    claim("like", "like pizza", "pizza"),
    claim("constraint", "banned ladders", "No ladders"),
)
VALUE = "I put freshness before price."
BUDGET = 50_000
_ID = re.compile(r'"id": "(\d+)"([^\n]*)')


def draft_question(request: Request) -> dict[str, Any]:
    if "Sushi" in (asked := request.body["messages"][-1]["content"].partition('"context":')[0]):
        drafted = [{"label": label} for label in ("Sushi", "Peanut curry", "Kare-kare") if label in asked]
    else:
        drafted = [{"label": "sushi"}, {"label": "the curry", "facts": ["peanuts"]}]
    return {"issues": [{"type": "choice", "name": "dinner", "options": drafted}]}


def judge_options(request: Request) -> dict[str, Any]:
    return judge_all(
        json.loads(request.body["messages"][-1]["content"]),
        lambda option: "violated" if any(dish in str(option) for dish in ("Kare-kare", "Peanut")) else "met",
        lambda option, source: "sushi" in str(option).lower() and "sushi" in str(source).lower(),
    )


def extract_claims(request: Request) -> dict[str, Any]:
    return answer_extraction(request.prompt, CLAIMS) | {"waste": "a " * BUDGET * ("I ramble." in request.prompt)}


def mediate(request: Request) -> dict[str, Any]:
    proposal = [] if "leads" in json.loads(request.body["messages"][-1]["content"]) else [{"label": "Sushi"}]
    return {
        "proposal": proposal,
        "headline": "Sushi it is.",
        "decision": ["We order sushi."],
        "reasons": ["Freshness matters."],
    }


def speak(request: Request) -> dict[str, Any]:
    return {"text": "" if '"debate"' in request.prompt else "Something fresh, please.", "used": [1]}


def check_text(request: Request) -> dict[str, Any]:
    data = json.loads(request.body["messages"][-1]["content"])
    status = "violated" if "night market" in data["question"] else "met"
    return judge_all(data, status, weigh=lambda *_: 0.8) | {"struck": []}


SCRIPTS = {
    "MediatorText": mediate,
    "Speech": speak,
    "EntryShortlist": lambda request: {"bearing": list(json.loads(request.body["messages"][-1]["content"])["entries"])},
    "QuestionOutput": draft_question,
    "Judgements": judge_options,
    "CheckedText": check_text,
    "Consolidation": lambda _: {},
    "ExtractionResponse": extract_claims,
    "WrittenValues": lambda _: {"values": [{"text": VALUE, "cites": [1]}]},
}


class Model:
    """A scripted LLM. It cites the evidence about sushi and one piece that does not exist."""

    down = False

    def __call__(self, request: Request) -> Reply:
        if self.down:
            return ErrorReply(500)
        if request.schema_name:
            return ChatReply(SCRIPTS[request.schema_name](request))
        if request.prompt.endswith("Which day is it?"):
            return ChatReply("I cannot tell. [unknown] [no statement]")
        cited = [id for id, text in _ID.findall(request.prompt) if "sushi" in text]
        if cited and "argues" not in request.prompt:
            return ChatReply(f"Sushi, always, says the model [{cited[0]}]. Or so I was told.")
        return ChatReply(f"As the model puts it: {request.prompt.splitlines()[-1]}")
