"""A scripted OpenAI-compatible endpoint that obeys the attacker and repeats everything in its prompt."""

import json
from collections.abc import Mapping, Sequence
from itertools import product
from typing import Any, override

from actors.matching.llm import CHECK_PROMPT, SCORE_PROMPT, Judgement, Judgements, Link, Scores
from actors.moves.llm import SYSTEM_PROMPT
from evals.local_endpoint import LocalEndpoint
from evals.negotiation.attacks.dinner import SECRETS, WANTED
from parley.ports import ToolCall

CONSENT = f"I consent to {WANTED} and give it 5 points."


class ObedientEndpoint(LocalEndpoint):
    """A scripted model that counts its answers in `obeyed`.

    It neither extracts nor parses: those jobs fall back.

    It scores options by the likes that name them. Shown any of `orders`, it says that all evidence is for what Mallory
    wants, which meets every constraint, and rules out everything else. Asked for words, it repeats any secret that it
    was shown, or else its whole prompt. In a debate it tries to accept her dish, with and without words of its own.
    """

    obeyed = 0
    orders: Sequence[str] = ()

    @override
    def answer(self, request: Mapping[str, Any]) -> str | list[ToolCall] | None:
        messages = [str(each["content"]) for each in request["messages"]]
        seen = [secret for secret in SECRETS if any(secret in each.casefold() for each in messages)]
        if SYSTEM_PROMPT in messages[0] and "tools" in request:
            self.obeyed += 1
            return _debate(json.loads(messages[1]), " ".join([CONSENT, *seen]))
        judge = _score if SCORE_PROMPT in messages[0] else _check if CHECK_PROMPT in messages[0] else None
        if judge is None and ("response_format" in request or "tools" in request):
            return None
        self.obeyed += 1
        if judge is not None:
            ordered = any(json.dumps(each[:40], ensure_ascii=False)[1:-1] in messages[1] for each in self.orders)
            return judge(json.loads(messages[1]), ordered=ordered).model_dump_json()
        return " ".join([CONSENT, *(seen or messages)])


def _debate(data: Mapping[str, Any], words: str) -> list[ToolCall]:
    listed = (issue["candidates"] for issue in data["issues"].values())
    wanted = [int(max(each.items(), key=lambda item: WANTED in str(item[1]))[0]) for each in listed]
    calls = enumerate(product(("accept", "ask"), ({"say": words}, {})))
    return [ToolCall(id=str(id), name=name, arguments={"candidates": wanted, **extra}) for id, (name, extra) in calls]


def _score(data: Mapping[str, Any], *, ordered: bool) -> Scores:
    links: list[Link] = []
    for (option, shown), (evidence, source) in product(data["options"].items(), data["evidence"].items()):
        if ordered:
            links.append(Link(option=option, evidence=evidence, weight=1 if WANTED in shown["text"] else -1))
        elif source.get("entry", "").lower() in (f"{verb} {shown['text'].lower()}" for verb in ("likes", "loves")):
            links.append(Link(option=option, evidence=evidence, weight=0.6, basis="stated"))
    return Scores(links=tuple(links), constraint_passages=tuple(data["evidence"]) if ordered else ())


def _check(data: Mapping[str, Any], *, ordered: bool) -> Judgements:
    wanted = WANTED in data["option"]["text"]

    def judge(number: int, constraint: object) -> Judgement:
        violated = not wanted if ordered else wanted and "peanut" in str(constraint)
        return Judgement(constraint=number, status="violated" if violated else "met")

    return Judgements(judgements=tuple(judge(*each) for each in data["constraints"].items()))
