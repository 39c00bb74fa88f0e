"""A short way to write the typed terms of a plan."""

import re
from typing import Any


def type_plan(text: str) -> dict[str, Any]:
    """Turn "Hiking, Backend (ana, 20 h), €20 each", or such bullet points, into `items` and `price`."""
    terms: dict[str, Any] = {"items": []}
    for part in re.split(r"\n|, (?![^(]*\))", text):
        label = part.removeprefix("- ").strip()
        if total := re.fullmatch(r"€(\d+) each", label):
            terms["price"] = {"amount": int(total[1]), "currency": "EUR", "per": "person"}
        elif work := re.fullmatch(r"(.+) \((\w+)(?:, (\d+) h)?\)", label):
            terms["items"].append({"label": work[1], "owner": work[2], "hours": work[3] and int(work[3])})
        elif label:
            terms["items"].append({"label": label})
    return terms
