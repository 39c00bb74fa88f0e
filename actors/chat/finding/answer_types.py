"""Expected answer types: whether a question asks for a price, a time, a name, and whether a sentence has one (pure)."""

import re
from functools import lru_cache
from typing import Literal

from parley.language.locale import SURE_MONTH, WEEKDAYS, one_of, people
from parley.language.numerals import numerals
from parley.language.temporal.written_dates import WRITTEN

type AnswerType = Literal["price", "hour", "date", "age", "number", "trade", "name", "person", "place", "reason"]

_SPELLED = "|".join([*numerals("en", range(2, 1001)), *numerals("de", range(2, 13))])
_NUMBER = rf"\d|\b(?:{_SPELLED}|\w+teen|dozen|half|twice|\w*zehn|\w+zig)\b"
_CLOCK_OR_YEAR = re.compile(r"\b(?:in|since|seit) (?:19|20)\d\d\b|\d+:\d\d|\d+ ?(?:[ap]m|Uhr|st|nd|rd|th)\b")
_DAY = rf"(?:{one_of(WEEKDAYS)}|{SURE_MONTH})s?\b"
_NAME = rf"(?<=[^.!?] )(?!{_DAY})(?-i:[A-ZÀ-Ý][a-zß-ÿ])"
_TYPES: dict[AnswerType, tuple[str, str]] = {
    "price": (
        r"\b(?:how much|what|was|wie ?viel)\b.*\b(?:costs?|price|pay|paying|paid|spend|charge|owe|earn|rent|budget|"
        r"get for|salary|(?:ge)?koste[tn]|preis|\w*zahl[et]|ausgeben)\b|\bhow much (?:is|was|are|were|did)\b|"
        r"\bwie teuer",
        rf"[$€£]|\b(?:quid|euros?|pounds|dollars|bucks|grand|fiver|tenner)\b|{_NUMBER}",
    ),
    "hour": (
        r"\bwhat time\b|\bwie ?viel uhr\b|\bquelle heure\b",
        rf"\d[:.h]\d\d|\d ?(?:[ap]\.?m|uhr|h)\b|\b(?:at|till|until|by|from|before|after|um|ab|bis|past|half|halb) "
        rf"(?:{_NUMBER})|o'clock|\bnoon|midnight",
    ),
    "date": (
        r"(?:^|, |since |until )when\b|\b(?:what|which) (?:\w*day|date|month|year|week|night|evening|morning)|\bwann\b|"
        r"\bwelche\w? (?:\w*tag|datum|monat|jahr)|\b(?:quand|quando|cuándo)\b",
        rf"\d|\b{_DAY}|\b(?:\w+day|may|march|morning|evening|night|week|year|summer|winter|spring|autumn|easter|"
        r"christmas|tomorrow|ostern|weihnacht|sommer|herbst|woche|morgen|abend)",
    ),
    "age": (
        r"\bhow old\b|\bwhat age\b|\bwie alt\b",
        rf"\b(?:am|is|are|was|be|at|turn\w*|aged?:?|[ms]|bin|ist|war|wird|wurde|mit) (?:\w+ly |now )?(?:{_NUMBER})|"
        r"\b(?:years?.old|born|birth|jahre alt|gebor|geburt)|[(,] ?\d\d?[),.]|\d(?:th|st)\b",
    ),
    "number": (
        r"\bhow (?:many|much|long|far|tall|big|heavy)\b|\bwhat\b.*\b(?:number|size)\b|"
        r"\bwie ?(?:viel|lang|weit|hoch)|\b(?:combien|quant[oaie]|cuánt)",
        rf"{_NUMBER}|\b(?:one|an? (?:hour|day|week|fortnight|month|year))\b",
    ),
    "trade": (
        r"\bwhat(?:'?s| is)\b.* (?:job|profession|occupation)\W*$|\bfor a living\b|\bvon beruf\b",
        r"\b(?:work|job|occupation|profession|position|employ|teach|freelanc|retire|beruf|arbeit)|\bat (?-i:[A-Z])|"
        r"\b(?:(?:am|[ms]|is|was|as|still|became) (?:an?|the)|bin|als) (?!volunteer|member|fan\b|veg)",
    ),
    "name": (
        r"\b(?:called|name|hei(?:ß|ss)t|hie(?:ß|ss))\b|\bwhat was that\b|s'appel",
        rf"{_NAME}|\b(?:called|named?)\b",
    ),
    "person": (r"(?:^|, )(?:who|whose|wer|wem|wen|qui|chi|quién)\b", rf"{_NAME}|\b{people('en')}\b"),
    "place": (
        r"(?:^|, )(?:where|wo|wohin|woher|où|dove|dónde)\b",
        r"\b(?:in|at|near|from|to|on|under|behind|im|bei|nach|aus|unter) (?:the |my |de[rm] |(?-i:[A-Z]))",
    ),
    "reason": (r"\b(?:why|warum|wieso|pourquoi|perché)\b", r"\b(?:because|since|so|cos|why|weil|wegen|denn)\b"),
}
"""How it is asked for, and how it is given. Of a question the first that fits counts."""

_ASKED: dict[AnswerType, re.Pattern[str]] = {kind: re.compile(both[0], re.I) for kind, both in _TYPES.items()}
_GIVEN: dict[AnswerType, re.Pattern[str]] = {kind: re.compile(both[1], re.I) for kind, both in _TYPES.items()}
STRICT: frozenset[AnswerType] = frozenset({"price", "hour", "date", "age", "number", "trade"})
"""Types without which a sentence hardly answers."""


@lru_cache(maxsize=256)
def expected(question: str) -> AnswerType | None:
    return next((kind for kind, asked in _ASKED.items() if asked.search(question.strip())), None)


@lru_cache(maxsize=20_000)
def offered(sentence: str) -> frozenset[AnswerType]:
    timeless = _CLOCK_OR_YEAR.sub("", WRITTEN.sub("", sentence))
    return frozenset(
        kind for kind, given in _GIVEN.items() if given.search(timeless if kind in ("price", "number") else sentence)
    )
