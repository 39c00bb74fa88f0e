"""Common knowledge for a twin without a model: who cannot swim would rather not go canoeing (pure)."""

import re
import tomllib
from collections.abc import Sequence
from functools import cache
from importlib.resources import files
from typing import NamedTuple

from actors.voting.cues.remarks import Remark
from actors.voting.cues.subjects import Subject
from parley.ballots import IssueKind
from parley.language.locale import people
from parley.language.words import folded
from parley.preferences import Cue

_NO = (
    r"(?:can't|cannot|won't|don't (?:do|like)|no|never|not (?:good|great|getting|going)|hate|avoid|afraid|scared"
    r"|terrified|fear|allergic|kein\w*|nicht|nie|angst|hasse|allergisch)(?: \w+){0,3}?"
)
_UNDONE = re.compile(
    r"\b(?:used to|no longer(?! (?:fly|drive|swim|climb|camp|ride|go|do)\b)"
    r"|(?:got|am|i'm) over|fruher|no (?:problem|trouble|fear)|keine? (?:problem|\w*angst)"
    r"|(?:not|never|\w+n't) (?:\w+ )?(?:afraid|scared|allergic|sea-?sick|claustrophobic|wait|enough|mind))\b"
)
_ANOTHER = re.compile(rf"\b(?:he|she|his|her|they|you|your|er|sie|du|is|has|gets|ist|hat|{people('en')})\b")
_ONESELF = re.compile(r".*\b(?:i|me|ich|mir|mich)\b")
_WEIGHT = -0.85


class _Trouble(NamedTuple):
    told: re.Pattern[str]
    met: re.Pattern[str]
    spared: re.Pattern[str]


def troubled(subject: Subject, said: Sequence[Remark]) -> list[Cue]:
    """For each trouble that the subject brings, the last word on it, if that is to have it. `said`: oldest first."""
    text, found = folded(subject.text), list[Cue]()
    for trouble in () if subject.kind is IssueKind.ASSIGNMENT else troubles():
        if trouble.met.search(text) and not trouble.spared.search(text):
            told = [each for each in said if not each.private and _has(trouble, folded(each.text))]
            held = (each for each in told[-1:] if not _UNDONE.search(folded(each.text)))
            found += [Cue(evidence=each.evidence, weight=_WEIGHT, said_at=each.at, hinders=True) for each in held]
    return found


def _has(trouble: _Trouble, sentence: str) -> bool:
    """Whether it is told, and the last person before it is the writer."""
    hit = None if sentence.endswith("?") else trouble.told.search(sentence)
    return hit is not None and not _ANOTHER.search(_ONESELF.sub("", sentence[: hit.start()]))


@cache
def troubles() -> list[_Trouble]:
    def any_of(listed: str, lead: str = "") -> re.Pattern[str]:
        return re.compile(rf"{lead}\b(?:{listed.replace(', ', '|').replace('<no>', _NO)})\b(?!-free)")

    table = tomllib.loads((files("actors") / "knowledge" / "troubles.toml").read_text("utf-8"))
    there = "".join(f"(?<!{word} )" for word in ("no", "not", "without", "ohne", "keine"))
    return [
        _Trouble(any_of(each["told"]), any_of(each["met"], there), any_of(each.get("spared", "(?!)")))
        for each in table.values()
    ]
