"""Scripted answers to the prompt that judges options."""

from collections.abc import Callable
from typing import Any

REASON = "LLM TEXT"
_LISTS = {"met": "keeps", "unknown": "may_break", "violated": "breaks"}


def make_judgement(*options: int, **fields: Any) -> dict[str, object]:
    """Build an LLM's judgement of these options.

    Unless `fields` say otherwise, it has no opinion and checks nothing. A breach may be given as a bare number.
    """
    for name in fields.keys() & {"breaks", "may_break"}:
        fields[name] = [{"evidence": limit} if isinstance(limit, int) else limit for limit in fields[name]]
    return {"options": list(options), "reason": REASON, "rating": None} | fields


def judge_all(
    data: Any, status: str | Callable[[Any], str] = "met", weigh: Callable[[Any, Any], float] = lambda *_: 0
) -> dict[str, Any]:
    """Judge every option in a prompt's data.

    Args:
        status: That of all limits, or a function of the option that gives it.
        weigh: Takes an option and a piece of evidence, and returns from -1 to 1. The strongest sets the rating.
    """
    judgements = []
    for number, option in data.get("options", {}).items():
        limits = {_LISTS[status if isinstance(status, str) else status(option)]: option.get("check", [])}
        judgement = make_judgement(int(number), **limits)
        weights = {int(key): weigh(option, source) for key, source in data.get("evidence", {}).items()}
        if any(weights.values()):
            judgement["supporting"] = [key for key, weight in weights.items() if weight > 0]
            judgement["against"] = [key for key, weight in weights.items() if weight < 0]
            judgement["rating"] = 2.5 * (1 + max(weights.values(), key=abs))
        judgements.append(judgement)
    return {"judgements": judgements, "struck": []}
