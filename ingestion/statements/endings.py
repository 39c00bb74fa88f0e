# ruff: noqa: E501  patterns are read as one line
"""What a later entry of the same text ends without stating the opposite: "Sold the kayak", "Choir is Fridays now".

The card ends a wish by a later one in its slot; a diary of years seldom says one. No allergy, diet or budget ends here.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Sequence
from datetime import datetime
from itertools import chain
from typing import NamedTuple

from ingestion.statements.denials import is_meant
from ingestion.statements.grammar.noted import Noted
from ingestion.statements.grammar.objects import slot_of
from ingestion.statements.grammar.passage import Passage
from parley.preferences import PreferenceKind

_I = r"(?:^\W*|\b(?:i|we) )(?:(?:i|have|am|are|so|just|now|\w+ly) )*"
_THING = r"(?P<thing>[\w' -]+?)(?= (?:for|to|at|in|on|after|because|since|and|but|when|with|so)\b| ?[^\w' -]|$)"
_GIVEN_UP = tuple(
    re.compile(pattern)
    for pattern in (
        rf"{_I}(?:(?:gave|given|giving) (?:up(?: on)?|away)|quit|sold|packed in|(?:done|through) with|(?:gone|went) (?:right )?off|no longer|lost (?:the taste for|interest in)|stopped(?= \w+ing)) {_THING}",
        rf"{_I}do not (?P<thing>[\w' -]+) any ?more\b",
        r"\b(?:my|the) (?P<thing>[\w -]+) (?:phase|days|craze) (?:is|are) (?:over|behind me)\b",
        r"(?:^|\bich )habe? (?P<thing>[\w -]+) (?:aufgegeben|aufgehört|verkauft|verschenkt|an den nagel gehängt)\b",
        r"^(?P<thing>[\w -]+) (?:habe? ich (?:\w+ ){0,3}(?:aufgegeben|aufgehört|verkauft|verschenkt)|\w+e ich (?:\w+ ){0,2}nicht mehr\W*$)",
    )
)
_TAKEN_UP = (re.compile(r"\bi (?:do |actually )?(?:eat|drink|use|wear) (?!no\b)(?P<thing>[\w' -]+) (?:now|again)\W*$"),)
_MOVED = (
    re.compile(r"^\W*(?P<thing>[\w' -]+?) (?:(?:is|are) (?:now (?:on )?\w+days?|(?:on )?\w+days now)|(?:has |have |is )?(?:moved|moving|moves) (?:to|from)|(?:has|have) (?:ended|finished|closed|folded|stopped)(?: for good)?\W*$|ist jetzt (?:immer )?\w+(?:tags|wochs))"),
)  # fmt: skip
_CUE = re.compile(
    r"\b(?:g[ai]v|quit|sold|packed|done|through|off\b|longer|lost|stopped|any ?more|over\b|behind me|now|again|mov|ended|finished|closed|folded|aufge|verk|versch|nagel|mehr|jetzt)"
)
_OTHERS = re.compile(r"\b(?:he|she|his|her|their|if|wenn|nearly|almost|fast|nie)\b|\bnicht (?!mehr)")
_MOST = 50  # endings that share a stem: a hostile text stays linear
_SHORTEST = 3  # letters of a stem that names something


class _Ending(NamedTuple):
    """Stems of what a sentence says is given up, taken up after all, or no longer at its time."""

    given_up: frozenset[str]
    taken_up: frozenset[str]
    moved: frozenset[str]

    def ends(self, noted: Noted, quote: str) -> bool:
        """Whether it ends what was noted of an earlier `quote`."""
        if noted.kind is PreferenceKind.AVAILABILITY:
            duties = (each for each in (self.moved, self.given_up) if each)
            return noted.polarity < 0 and any(duty <= _stems(quote) for duty in duties)
        if ":" in noted.slot or noted.slot == "budget" or not noted.polarity:
            return False
        thing = _stems(noted.object)
        if noted.polarity < 0:
            return bool(thing) and thing == self.taken_up
        named = bool(thing and self.given_up) and (thing <= self.given_up or self.given_up <= thing)
        return named and noted.kind is not PreferenceKind.DEALBREAKER


class Endings:
    """Those of one text, whose entries may stand in any order."""

    def __init__(self) -> None:
        self._by_stem: dict[str, dict[_Ending, datetime]] = defaultdict(dict)

    def hear(self, sentence: Passage, at: datetime, is_confided: Callable[[Passage], bool]) -> None:
        """What is told in confidence changes nothing that others see."""
        if _CUE.search(sentence.text.lower()) is None:
            return
        ending = _Ending(*(_named(sentence.norm, patterns) for patterns in (_GIVEN_UP, _TAKEN_UP, _MOVED)))
        if any(ending) and is_meant(sentence) and not (_OTHERS.search(sentence.norm) or is_confided(sentence)):
            for stem in chain(*ending):
                if len(known := self._by_stem[stem]) < _MOST:
                    known[ending] = max(known.get(ending, at), at)

    def of(self, noted: Noted, quote: str, at: datetime) -> datetime | None:
        """When what `quote` said `at` that time was ended, by an entry of a later day."""
        near = (self._by_stem.get(stem, {}).items() for stem in (_stems(quote) if self._by_stem else ()))
        return min((when for ending, when in chain(*near) if when > at and ending.ends(noted, quote)), default=None)


def _named(norm: str, patterns: Sequence[re.Pattern[str]]) -> frozenset[str]:
    return next((_stems(found["thing"]) for pattern in patterns if (found := pattern.search(norm))), frozenset[str]())


def _stems(text: str) -> frozenset[str]:
    return frozenset(stem for stem in slot_of(text).split() if len(stem) >= _SHORTEST) - {"that", "this", "them", "das"}
