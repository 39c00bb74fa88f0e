# ruff: noqa: E501  patterns are read as one line
"""What a sentence ends without stating the opposite: "Sold the kayak", "Choir is Fridays now", "I eat meat again".

The card ends a wish by a later one in its slot; people seldom say one. So the end is noted, for the card to hold against
all that was said elsewhere; within one text it is known at once. No allergy, medical diet or budget ends here.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import chain
from typing import NamedTuple

from ingestion.statements.denials import is_meant, others_clauses
from ingestion.statements.german.things import DIETS as GERMAN_DIETS
from ingestion.statements.grammar.lexicon import DIETS
from ingestion.statements.grammar.noted import Noted, said_in
from ingestion.statements.grammar.objects import slot_of
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.merge import as_noted
from parley.language.temporal.hours import clocks_in_digits, without_hours
from parley.language.temporal.phrases import time_spans
from parley.language.temporal.weekdays import weekdays_in
from parley.preferences import FREED, GIVEN_UP, PreferenceKind

_I = r"(?:^\W*|\b(?:i|we) )(?:(?:i|have|am|are|so|just|now|\w+ly) )*"
_WEEKLY = r"(?:\w+days|\w+(?:tags|wochs))"
_THING = rf"(?P<thing>[\w' -]+?(?: on {_WEEKLY})?)(?= (?:for|to|at|in|on|after|because|since|and|but|when|with|so|last|today|yesterday|now|again|completely|altogether|(?:\w+ )?(?:week|month|year)s? ago)\b| ?[^\w' -]|$)"
_DOING = r"(?!like )(?:(?:going|go) to |(?:do|play|eat|drink)(?:ing)? )?"
_DAS = r"(?:mit )?(?:(?:de[mnr]|das|die|mein\w*) )?"
_LET_GO = r"(?:aufgegeben|aufgehört|gekündigt|verkauft|verschenkt|an den nagel gehängt)"
_QUIT = tuple(
    re.compile(pattern)
    for pattern in (
        rf"{_I}(?:(?:gave|given|giving) (?:up(?: on)?|away)|quit|sold|packed in|dropped out of|cancell?ed(?=[\w' -]+ for good)|(?:gone|went) (?:right )?off|lost (?:the taste for|interest in)|stopped(?= \w+ing)) {_DOING}{_THING}",
        r"\b(?:my|the) (?P<thing>[\w -]+) (?:phase|days|craze) (?:is|are) (?:over|behind me)\b",
        rf"^{_DAS}(?P<thing>[\w -]+) habe? ich (?:\w+ ){{0,3}}{_LET_GO}",
        rf"(?:^|\bich )habe? {_DAS}(?P<thing>[\w -]+) {_LET_GO}\b",
    )
)
_NO_MORE = tuple(
    re.compile(pattern)
    for pattern in (
        rf"{_I}no longer {_DOING}{_THING}",
        rf"{_I}do not {_DOING}(?P<thing>[\w' -]+) any ?more\b",
        rf"{_I}used to (?:love |like |enjoy )?{_DOING}(?P<thing>[\w' -]+?)(?: ,)? but (?:not (?:any ?more|now|since)|no (?:more|longer)|i (?:stopped|quit)\W*$)",
        r"^(?P<thing>[\w -]+) (?!habe)\w+e ich (?:\w+ ){0,2}nicht mehr\W*$",
        rf"^ich (?!habe)\w+e (?P<thing>{_WEEKLY} kein\w* [\w-]+) mehr\W*$",
    )
)
_TAKEN_UP = (re.compile(r"\bi (?:do |actually )?(?:eat|drink|use|wear) (?!no\b)(?P<thing>[\w' -]+) (?:now|again)\W*$"),)
_MOVED = re.compile(
    rf"^\W*{_DAS}(?P<thing>[\w' -]+?) (?:(?:is|are) (?:now (?:on )?\w+days?|(?:on )?\w+days now)|ist jetzt (?:immer )?{_WEEKLY}|"
    r"(?:has |have |is |was )?(?:been )?(?:moved|moving|moves|pushed|postponed)(?: back)? (?:from (?P<was>[\w ]+?) )?to (?P<to>(?:\w+ ?){1,4})|"
    r"(?:has|have) (?:ended|finished|closed|folded|stopped)(?: for good)?\W*$|(?:has |have )?(?:ended|finished|folded) (?:for good|last (?:month|term|year)))"
)
_INSTEAD = re.compile(rf"\b(?:not|no longer|instead of|nicht mehr|statt) (?:on )?({_WEEKLY})")
_CUE = re.compile(
    r"\b(?:g[ai]v|quit|sold|packed|dropped|cancel|off\b|longer|lost|stopped|any ?more|over\b|behind me|used to|now|again|until|mov|pushed|postponed|ended|finished|closed|folded|aufge|gekün|verk|versch|nagel|mehr|jetzt|wieder|vorbei)"
)
_OTHERS = re.compile(r"\b(?:he|she|his|her|their|if|wenn|nearly|almost|fast|nie)\b|\bnicht (?!mehr)")
_FOR_A_WHILE = re.compile(
    r"\bfor (?:to(?:day|night)|now|lent|(?:a few|\w+) (?:day|night|week|month|summer|winter|while|bit)s?)\b|\bnow (?:too|as well)\b|\b(?:this|next) week|\b(?:after|before|at) (?:\d\d?|noon|lunch|dinner|bed)\b|"
    r"\b(?:(?:joined|started|up) again|rejoined|(?:went|am) back|took it up|wieder angefangen|für heute|diese woche)"
)
_CHOSEN = "|".join(
    name
    for name, slot in (DIETS | {name: slot for name, (_, slot) in GERMAN_DIETS.items()}).items()
    if slot in ("diet:animal", "diet:carb", "diet:paleo")
)
_DIET_OVER = tuple(
    re.compile(pattern)
    for pattern in (
        rf"{_I}(?:(?:gave|given) up(?: on)?|quit|stopped) (?:being |eating )?(?:an? )?(?P<thing>{_CHOSEN})(?:ism)?(?:$| (?:\W|in|last|after|at|and|when)\b| \W)",
        rf"(?:^(?:(?:also|so|and|\w+ly) (?:, )?)?(?:the |my |meine )?|\bmy |\byears (?:of )?(?:being )?)(?P<thing>{_CHOSEN})(?:e|ism)?(?:[ -](?:phase|days|years|thing|experiment|diet|zeit))?(?: ,)? (?:is |are |has |ist )?(?:ended(?! (?:my|the|an?|up)\b)|(?:finished|over|vorbei)(?=$| \W| (?:since|now|seit)))",
        rf"{_I}(?:was|used to be) (?:an? )?(?P<thing>{_CHOSEN}) (?:until (?!.*\bvegan)|[\w ,]*but (?:i )?(?:stopped|gave (?:it )?up|quit|not any ?more)\W*$)",
    )
)
_MEAT_AGAIN = re.compile(
    r"(?:^\W*|[,:;-] |\b(?:[au]nd|but|so|aber) )(?:(?:since|seit) (?:\w+ ){1,2}|jetzt |inzwischen |mittlerweile |actually )?"
    r"(?:i (?:am |have started )?eat(?:ing)? meat (?:again|now)\b|(?:ich esse|esse ich) (?:(?!kein|nicht)\w+ ){0,3}wieder fleisch\b(?!-))"
)
_SOLD = re.compile(r"(?!.*(?:\bup\b|quit|stopped|aufge)).*\b(?:sold|away|verkauft|verschenkt)\b")
_OF_FOOD = re.compile(r"\b(?:eat(?:ing)?|drink(?:ing)?|off|esse|trinke)\b")
_GOES_ON = re.compile(r"\b(?:still|again|back|stay|bleibe|noch)\b")
_STILL_OUT = re.compile(r"\b(?:can not|still|kann|trotzdem)\b")
_MOST = 50  # endings that share a stem: a hostile text stays linear
_SHORTEST = 3  # letters of a stem that names something
_LONGEST = 300  # chars of a sentence that is noted as an end


class _Ending(NamedTuple):
    """What a sentence says is given up, taken up after all, or no longer at its time; in its own words."""

    given_up: str
    taken_up: str
    freed: str

    def ends(self, noted: Noted, quote: str) -> bool:
        """Whether it ends what was noted of an earlier `quote`."""
        given_up, taken_up, freed = map(_stems, self)
        if noted.kind is PreferenceKind.AVAILABILITY:
            return noted.polarity < 0 and any(duty and duty <= _stems(quote) for duty in (freed, given_up))
        if ":" in noted.slot or noted.slot == "budget" or not noted.polarity:
            return False
        thing = _stems(noted.object)
        if noted.polarity < 0:
            return bool(thing) and thing == taken_up
        return bool(given_up) and given_up <= thing and noted.kind is not PreferenceKind.DEALBREAKER

    def noted(self, sentence: Passage) -> Iterator[Noted]:
        """A sale ends a taste of the same diary, and none that was told elsewhere: painters sell paintings."""
        for axis, thing in ((GIVEN_UP, self.given_up), (FREED, self.freed)):
            if _stems(thing) and not _SOLD.match(sentence.norm):
                yield Noted(PreferenceKind.FACT, 0, 0.5, sentence.text.strip(" .!"), axis + thing)


class Endings:
    """Those of one text, whose entries may stand in any order."""

    def __init__(self, person: Speaker) -> None:
        self._person = person
        self._by_stem: dict[str, dict[_Ending, datetime]] = defaultdict(dict)

    def hear(
        self, sentence: Passage, noted: list[Noted], at: datetime, is_confided: Callable[[Passage], bool]
    ) -> list[Noted]:
        """What a sentence notes, with its ends in the place of what they end.

        What is told in confidence changes nothing that others see.
        """
        if len(sentence.text) > _LONGEST or _CUE.search(sentence.text.lower()) is None:
            return noted
        ending, diets = _ending(sentence.norm), _diets_over(sentence.norm)
        if not (any(ending) or diets) or not _is_for_good(sentence, self._person):
            return noted
        for stem in () if is_confided(sentence) else chain(*map(_stems, ending)):
            if len(known := self._by_stem[stem]) < _MOST:
                known[ending] = max(known.get(ending, at), at)
        over = {each.object for each in diets}
        left = [each for each in noted if each.object not in over and not _is_named_as_over(each, ending, sentence)]
        if any(_needs_no_end(each, diets, sentence) for each in left):
            return left
        return left + said_in(sentence, diets or ending.noted(sentence))

    def of(self, noted: Noted, quote: str, at: datetime) -> datetime | None:
        """When what `quote` said `at` that time was ended, by an entry of a later day."""
        near = (self._by_stem.get(stem, {}).items() for stem in (_stems(quote) if self._by_stem else ()))
        return min((when for ending, when in chain(*near) if when > at and ending.ends(noted, quote)), default=None)


def _ending(norm: str) -> _Ending:
    """Who quits "the Thursday choir" has that day free, and may well love choirs."""
    dropped, taken_up = _named(norm, _QUIT), _named(norm, _TAKEN_UP)
    if weekdays_in(dropped):
        return _Ending("", taken_up, dropped)
    return _Ending(dropped or _named(norm, _NO_MORE), taken_up, _moved(norm))


def _moved(norm: str) -> str:
    """What is no longer at its time, with that time if it is named. Another hall or hour frees no day."""
    moved = _MOVED.search(norm)
    if moved is None or (moved["to"] and not time_spans(without_hours(moved["to"]).title())):
        return ""
    return " ".join(filter(None, (moved["thing"], moved["was"], *_INSTEAD.findall(norm))))


def _diets_over(norm: str) -> list[Noted]:
    """A like without a sign in its slot: that is how a diet ends."""
    named = "" if _GOES_ON.search(norm) else _named(norm, _DIET_OVER)
    held = as_noted("require", "vegetarian" if _MEAT_AGAIN.search(norm) else named, norm)
    return [replace(each, kind=PreferenceKind.LIKE, polarity=0, strength=0.25) for each in held]


def _is_for_good(sentence: Passage, person: Speaker) -> bool:
    """Whether the end is the owner's, has happened, and lasts."""
    doubted = _OTHERS.search(sentence.norm) or _FOR_A_WHILE.search(clocks_in_digits(sentence.norm))
    return is_meant(sentence) and not doubted and not any(others_clauses(sentence, person))


def _needs_no_end(noted: Noted, diets: Sequence[Noted], sentence: Passage) -> bool:
    """Whether it replaces the old by its slot: a new diet, an allergy that is over, a food that is no longer wanted."""
    if diets:
        return noted.slot == diets[0].slot
    is_refused = noted.polarity < 0 and noted.kind is not PreferenceKind.AVAILABILITY
    return noted.slot.startswith(("allergy:", "diet:", "mobility:")) or (
        is_refused and bool(_OF_FOOD.search(sentence.norm))
    )


def _is_named_as_over(noted: Noted, ending: _Ending, sentence: Passage) -> bool:
    """Whether the sentence names it only to say that it has ended."""
    if noted.kind is PreferenceKind.AVAILABILITY:
        days, refused = weekdays_in(noted.object), _STILL_OUT.search(sentence.norm)
        return noted.polarity < 0 and bool(days) and not refused and days <= weekdays_in(ending.freed)
    return noted.polarity > 0 and ending.ends(noted, "")


def _named(norm: str, patterns: Sequence[re.Pattern[str]]) -> str:
    return next((found["thing"] for pattern in patterns if (found := pattern.search(norm))), "")


def _stems(text: str) -> frozenset[str]:
    return frozenset(stem for stem in slot_of(text).split() if len(stem) >= _SHORTEST) - {"that", "this", "them", "das"}
