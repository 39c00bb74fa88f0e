"""A trade is a skill: who is "a joiner by trade" can do what joiners do, and seldom says so."""

import re

from ingestion.statements.grammar.noted import Noted
from ingestion.statements.grammar.objects import slot_of
from ingestion.statements.grammar.speakers import KIN
from parley.preferences import PreferenceKind

OCCUPATION = re.compile(r"(?:\w+ )?(?:job(?: title)?|occupation|profession|beruf)", re.IGNORECASE)
"""The key of a form."""
_AT_WORK = re.compile(
    r"\b(?:by (?:trade|profession|training)|work(?:ing)? as|trained|qualified|freelance|years (?:as )?an?|"
    r"been an? .* years|gelernte?r?|beruf|arbeite als)\b",
    re.IGNORECASE,
)
_NO_TRADE = "member|customer|supporter|owner|resident|tenant|smoker|drinker|user|patient|survivor|widower|prisoner"
_TRADE = re.compile(
    rf"(?:an? |eine? )?(?P<trade>(?:(?!(?:no|not|my|the|in|at|of|kein\w*)\b)[\w-]+ ){{0,2}}?(?!(?:{KIN}|{_NO_TRADE})\b)"
    r"[\w-]{2,}(?:er|or|ist|ian|ant|ect|anic|nurse|eur|erin|istin|eurin))"
    r"(?=$|[,.;(]| (?:at|in|for|by|with|since|bei|im|seit)\b)",
    re.IGNORECASE,
)
"""A few words that end as the names of those who do something."""


def trade_in(named: str) -> list[Noted]:
    """The skill of the trade that these words begin with, if they do."""
    found = _TRADE.match(named)
    trades = [found["trade"]] if found else []
    return [Noted(PreferenceKind.SKILL, 1, 0.75, trade, f"skill:{slot_of(trade)}") for trade in trades]


def tells_of_work(sentence: str) -> bool:
    return _AT_WORK.search(sentence) is not None
