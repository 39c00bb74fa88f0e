"""Question classification: what kind of thing a twin is asked, and about what (pure)."""

import re
from functools import lru_cache
from importlib.resources import files
from typing import Literal, NamedTuple, cast

from parley.language.locale import MONTH, SURE_MONTH, WEEKDAY, people
from parley.language.words import folded

QuestionKind = Literal[
    "availability",
    "dealbreakers",
    "decision",
    "likes",
    "meal",
    "dislikes",
    "skills",
    "relations",
    "judgement",
    "opinion",
    "budget",
    "fact",
    "hello",
]


class QuestionIntent(NamedTuple):
    """`subject` is what it is about, as said; "" when nothing narrows it. `verb` is what is asked of it."""

    kind: QuestionKind
    subject: str
    verb: str = ""


_TAIL = r"[\s?.!]*$"


@lru_cache(maxsize=1)
def _frames() -> tuple[tuple[QuestionKind, re.Pattern[str]], ...]:
    table = (files("actors") / "knowledge" / "questions.txt").read_text(encoding="utf-8")
    lines = (line.partition(": ") for line in table.splitlines() if line and not line.startswith("#"))
    return tuple((cast(QuestionKind, kind), re.compile(expression)) for kind, _, expression in lines)


_A_TIME = re.compile(
    rf"\b(?:when|\w*day|date|time|week|morning|evening|\w*noon|\w*night|tomorrow|{SURE_MONTH}|\d)", re.IGNORECASE
)
_BEING_FREE = re.compile(
    r"(?:\b(?:am i|(?:are|will|would) (?:you|we|i)|(?:if|whether) (?:you are|you're|i am|i'm))|^you|^how|^)"
    r" ?(?:(?:be|not|still|ever|all|next|most|\w+ly) )*(?:free|available|busy|around|away)\b|"
    r"\bis \w+ (?:available|busy|away)\b|\bavailability\b|\b(?:have|got) (?:(?:any|some|free) )*time\b|"
    r"\b(?:suits?|works? (?:best )?for) (?:you|me)\b"
)
_ARRANGING = re.compile(
    r"\b(?:can|can't|cannot|could|would|should|shall) \w+ (?:not )?(?:meet|come|join|make|do|like)\b|"
    r"\b(?:suits?|prefer|best|good|bad|ok|okay|fine|convenient|works|to meet|available|busy)\b|"
    r"\b(?!(?:i|you|we|at|for|from|of|to|start|finish) )\w+ work\b|(?<!-)(?<!\ba )\bfree\b(?! time)"
)
"""With `_A_TIME` it asks for a time that is still to be found, not for when something happens."""

_ADDRESSED = {"am i": "are you", "i": "you", "my": "your", "me": "you"}
_OF_TASTE = ("dealbreakers", "likes", "dislikes", "skills", "judgement", "opinion")
_OPEN = re.compile(r"(?:so |and |but )?(?:wh(?:at|en|ere|ich|o|y)|how)\b")

_KIN = rf"(?:my|our) (?:\w+ )?{people('en')}s?"
_NAME = rf"(?!(?:{WEEKDAY}|{MONTH}|to(?:day|night|morrow))s?\b)(?-i:[A-Z][a-z]+)"
_SOMEBODY = rf"he|she|they|{_KIN}|{_NAME}|\w+(?= allergic| intolerant)"
_AUXILIARY = r"(?:is|are|was|does|do|has|have|can|will|would)(?:n?'t|not)?"
_SUBJECT = re.compile(
    rf"(?:\b{_AUXILIARY}|'s|\bof) ({_SOMEBODY})\b|^\w+ ({_SOMEBODY}) {_AUXILIARY}\b|\b(his|her|their)\b",
    re.IGNORECASE,
)
_SERVED = re.compile(
    rf"\b(?:(?:serv|feed|offer|giv)\w*(?: to)?|(?:cook|mak|bak|order|buy|bring)\w* for) "
    rf"(him|her|them|{_KIN}|{_NAME})\b(?! (?:and|or) (?:me|i)\b)\W*$",
    re.IGNORECASE,
)
"""Who asks what to serve a guest is its subject, and the limits are the guest's."""
_ONESELF = re.compile(rf"\b(?:i|me|we|any(?:one|body)|(?!{_KIN}\b)my)\b", re.IGNORECASE)
_EMBEDDED = re.compile(r"^.*\b(?:know|remember|me) (?=wh|if |how )", re.IGNORECASE)


@lru_cache(maxsize=256)
def read(question: str, own: bool = False) -> QuestionIntent:
    """What kind of question it is, and about what; a plain fact when no frame fits.

    `own`: the twin's person asks, whose "do I like it?" is another's "do you like it?".
    """
    plain = " ".join(folded(question).split())
    reading = _framed(plain)
    if own and reading.kind == "fact" and not re.search(r"\b(?:your?|did|was)\b", plain):
        turned = _framed(re.sub(r"\b(?:am i|i|my|me)\b", lambda hit: _ADDRESSED[hit[0]], plain))
        return turned if turned.kind in _OF_TASTE else reading
    return reading


def other_subject(question: str, owner: str) -> str:
    """Whom a question in the first person asks about instead of its `owner`, by name: "Tom", "my son"; else ""."""
    asked = _EMBEDDED.sub("", question.replace("\u2019", "'").partition("?")[0])
    hit = _SERVED.search(asked) or (None if _ONESELF.search(asked) else _SUBJECT.search(asked))
    who = hit[hit.lastindex or 0] if hit else ""
    return "" if folded(who) in folded(owner).split() else who


def asks_openly(question: str) -> bool:
    """Whether no yes or no answers it."""
    return _OPEN.match(question.lower()) is not None


def _framed(plain: str) -> QuestionIntent:
    for kind, expression in _frames():
        hit = expression.search(plain)
        if hit is None or not _is_meant(kind, plain):
            continue
        groups = hit.groupdict()
        subject = f"{groups.get('subject') or ''} {groups.get('more') or ''}"
        return QuestionIntent(kind, _trimmed(subject), (groups.get("verb") or "").strip())
    return QuestionIntent("fact", re.sub(_TAIL, "", plain))


def _is_meant(kind: QuestionKind, plain: str) -> bool:
    """Frames that are wider than their meaning: "what days of school do you remember" is not about free time."""
    if kind != "availability":
        return kind != "judgement" or not asks_openly(plain)
    if re.search(r"\bhow much (?!time)", plain):
        return False
    return bool(_BEING_FREE.search(plain) or (_ARRANGING.search(plain) and _A_TIME.search(plain)))


def _trimmed(subject: str) -> str:
    text = re.sub(_TAIL, "", subject).strip(" ,")
    text = re.sub(r"^(?:any|some|the|a|an|to|of|for|about|eating|to eat)\s+", "", text)
    text = re.sub(r"\b(?:at all|too|please|then|or not|usually|most|best)$", "", text)
    return " ".join(text.split())
