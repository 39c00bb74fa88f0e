# ruff: noqa: E501  patterns are read as one line, with the marks people write
"""The most that somebody will pay, in German: "max. 40 Euro"."""

import re

from parley.language.amounts import PRICE

BUDGET = re.compile(
    rf"\b(?:max\.?|maximal|höchstens|bis(?: zu)?|nicht (?:mehr|teurer) als|mehr als|über|unter|budget(?! (?:des|der|von|vom|für))(?: \w+){{0,3}}|obergrenze(?: \w+){{0,2}}|limit(?: \w+){{0,2}}|nicht über)(?: \.)?(?: von| ist| sind| liegt bei| beträgt)?(?: so| etwa| ca| rund)?(?: \.)? (?P<money>{PRICE.pattern})"
)
_SPENDING = re.compile(
    r"\b(?:max\w*|höchstens|budget|obergrenze|limit|ausgeben|zahlen|zahle? ich(?=.* nich)|bezahlen|kosten|drin|leisten|nicht mehr als|bis zu|teurer)\b"
)


def budget_of(norm: str) -> str:
    """The most somebody will pay, as written; "" when the clause names none."""
    found = BUDGET.search(norm)
    if found is None or not _SPENDING.search(norm):
        return ""
    return found["money"]
