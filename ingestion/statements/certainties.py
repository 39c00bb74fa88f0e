# ruff: noqa: E501  patterns are read as one line
"""What must not be missed whatever the tagger hears: allergies, diets, the most somebody pays, when they have time.

A plain statement of these is known by a word out of a table beside an "I"; the tagger reads all other ways to say it.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise

from ingestion.statements.denials import is_over, others_clauses
from ingestion.statements.german.budgets import budget_of
from ingestion.statements.german.things import DIETS as GERMAN_DIETS
from ingestion.statements.german.things import words_of
from ingestion.statements.grammar.availability import timings, wording
from ingestion.statements.grammar.coreference import as_owner
from ingestion.statements.grammar.english import Clause
from ingestion.statements.grammar.lexicon import CEILING, DIETS, likes
from ingestion.statements.grammar.noted import Noted, budget, said_in
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.merge import as_noted
from ingestion.statements.privacy import is_sensitive, matter_of
from parley.language.amounts import CURRENCY, PRICE
from parley.language.foods import ENGLISH, FOOD, lexicons
from parley.language.locale import in_any, locales
from parley.language.numerals import in_digits
from parley.language.temporal.phrases import time_spans
from parley.language.workload import spare_hours
from parley.preferences import PreferenceKind

_I = r"(?:i|we|ich|wir)"
_IS = r"(?:am|is|are|have|has|been|bin|ist|sind|habe?|hat|eat|eats|esse|isst|live|lebe|ernähre|react|reagiere|follow|keep|went|became|turned)"
_DEGREES = r"(?:(?!(?:(?!diagnosed|living|born)\w+ with|(?:(?<=habe )|(?<=hab ))ein\w* (?!problem)\w+ mit|the|my|our|who|that|and|or|he|she|they|you|if|like|mein\w*|die|der|das|er|sie|und|oder)\b)[\w'-]+ ){0,4}?"
_SCRAP = r"^(?:(?:\w+ly|and|also|very|so|sorry|strict|deathly|a|ps|,) )*"
_SAYS = rf"(?P<says>{_SCRAP}|^as an? (?=\S+ (?:, )?i (?!would|was|ate|had|used))|(?:\b{_I} (?:[\w-]+ )?{_IS} |\b{_IS} {_I} |^(?!is |are |ist |sind ){_IS} ){_DEGREES})"
_ALLERGIC = r"(?:allergic|anaphylactic|allergisch|intolerant)"
_VERY = r"(?:very|so|now|really|severely|highly|deathly|sadly|unfortunately)"
_ALLERGY = r"(?:allerg(?:y|ies)|intolerances?|allergien?|unverträglichkeit|intoleranz)"
_NAMED = r"(?!(?:it|them|that|this|both|those|these|ihn|sie|es|das|beides)\b)\w"  # "I am allergic to it"
ALLERGIES = tuple(
    re.compile(pattern)
    for pattern in (
        rf"{_SAYS}{_ALLERGIC} (?:to|gegen|auf) (?P<what>{_NAMED}.*)",
        rf"{_SAYS}(?:gegen|auf) (?P<what>\w.*?) {_ALLERGIC}\b",
        rf"^(?P<says>)(?:gegen|auf) (?P<what>\w.*?) (?:bin|reagiere) {_I}\b.* {_ALLERGIC}\b",
        rf"^(?P<says>)(?P<what>{_NAMED}[\w-]*(?: (?:und|,) [\w-]+)*) vertrage? ich (?:(?:gar|leider|überhaupt) )*nicht$",
        rf"^(?P<says>)(?:i have )?no (?:\w+ )?{_ALLERGY}(?: ,)? (?:except|besides|apart from|other than)(?: for| to)? (?P<what>{_NAMED}.*)",
        rf"{_SAYS}{_ALLERGY} (?:to|gegen) (?P<what>{_NAMED}.*)",
        rf"{_SAYS}(?P<what>(?!(?:an?|eine|no|keine|his|her|their|your|any|other|{_VERY}|\w+ly(?= allergic))\b)[^\W\d_]+?)[ -]?(?:{_ALLERGY}|{_ALLERGIC}(?! to\b))\b",
    )
)
_NAMES = "|".join(sorted(map(re.escape, {**DIETS, **GERMAN_DIETS}), key=len, reverse=True))
DIET = re.compile(
    rf"{_SAYS}(?P<what>{_NAMES})(?:$| (?:[^\w]|(?:i|and|but|or|so|since|for|now|here|btw|too|as|with|not|again|any|these|at|by|person|diet|und|aber|seit|geworden|ernährt)\b))"
)
"""A diet whose word has another behind it is a thing's: "vegan friends", "kosher salt"."""
_HOW = r"(?:and|or|when|while|if|unless|before|after|at|in|on|out|with|during|alone|much|enough|another|as|so|too|well|properly|fast|quickly|late|early|often|there|here)\b(?!-)"
"""After "I don't drink" these tell how or when, and name no thing: "I don't drink and drive"."""
NEVER = re.compile(
    rf"(?P<says>)\b(?:{_I} (?:\w+ly )?(?:(?:do|can|must|will) not|never|no longer|(?:have )?stopped|quit) (?:eat|drink)(?:ing)?|{_I} can not do(?! (?:this|that|without)\b)|"
    rf"(?:esse|trinke)(?: {_I})?(?: (?!kein)[\w-]+){{0,4}} (?:kein\w*|weder)) (?!{_HOW})(?P<what>\w.*)"
)
_DIET_OVER = re.compile(
    rf"(?:^|: )(?P<says>no longer|not(?= (?:an? )?\w+ any ?more))(?: an?)? (?P<what>{_NAMES})(?: any ?more)?(?:$| \W)"
)
_THING = r"(?!(?:to|in|on|at|with|when|how|you|your|him|her|it|them|that|this|and)\b)[\w-]+"
_LIKED = re.compile(
    rf"i (?:\w+ly |do )?(?:love|like|adore|enjoy) (?:eating |drinking )?(?P<what>{_THING}(?: {_THING})??(?: (?:and|,) {_THING})*)(?: so much| a lot)?\W*"
)
_ALLERGIC_TO_THAT = re.compile(
    rf"(?:(?:sadly|unfortunately) )?i am (?:{_VERY} )*{_ALLERGIC}(?P<to> to (?:it|them|those|both))?(?: now)?(?: , so .*)?\W*"
)
_NO_DRINK = re.compile(
    r"i (?:do not|never|no longer) drink(?: or smoke)?(?: at all| any ?more)?(?:[ .!]*| , so .*|(?: ,)? but i .*)"
)
"""A whole clause: with more words it may be about coffee, or about driving."""
_NONE_FOR_ME = re.compile(r", so no (?P<what>\w+(?: \w+)?) for me[.!]*$", re.IGNORECASE)
"""Lasts where its reason is one of health or belief; not after "they ran out"."""
_WHEELCHAIR = re.compile(
    r"\b(?:i (?P<over>no longer )?(?:use|need|am in|am|have been in) an? (?:(?:manual|electric|power|full-time) )?wheelchair(?: user)?|"
    r"^as a wheelchair user(?= (?:, )?i\b)|(?<!\bwas )in my wheelchair|"
    r"(?:ich (?:sitze|bin)|bin) (?P<vorbei>nicht mehr )?(?:im rollstuhl|rollstuhlfahrer(?:in)?|auf \w+ rollstuhl angewiesen))(?=$| (?:[,:(]|i\b|and|so|since|now|und|seit))"
)
_WAS = re.compile(r"\b(?:budget|limit|cap) was\b")
_NOT = re.compile(r"\b(?:not|never|neither|no longer|nicht|weder|kein\w*)\b")
_OWN = re.compile(r"\b(?:i|we|me|us|my|our|ich|wir|mir|mich|uns|mein\w*|unser\w*)\b")
_CUE = re.compile(
    rf"allerg|vertrag|anaphyla|intoleran|unverträglich|wheelchair|rollstuhl|[€£$₹¥]|\d ?h\b|(?<![a-z])(?:{_NAMES}|for me\b|eat|drink|esse|trinke|k?{CURRENCY}\b|"
    rf"{in_any(lambda each: each.availability.get('cues', ()))}|hour|hrs|stunde|std)"
)
"""Each pattern above needs one of these words; most sentences have none, and are not taken apart."""


def read_certain(sentence: Passage, person: Speaker, *, pronouns: bool) -> list[Noted]:
    """What a sentence plainly says of its owner. `pronouns`: "she" is they."""
    if _CUE.search(sentence.text.lower()) is None:
        return []
    told = [
        (clause, noted) for clause in sentence.clauses() for noted in _of_clause(clause, sentence, person, pronouns)
    ]
    implied = list(_implied(sentence))
    if not (told or implied):
        return []
    others = {clause.start for clause in others_clauses(sentence, person)}
    own = [noted for clause, noted in told if not (clause.start in others or is_over(clause))]
    found: dict[tuple[str, str], Noted] = {}
    for noted in own if others else own + implied:
        found.setdefault((noted.kind, noted.slot), noted)
    return said_in(sentence, found.values())


def _of_clause(clause: Passage, sentence: Passage, person: Speaker, pronouns: bool) -> list[Noted]:
    words, _ = as_owner(clause.words if clause.language in ("", "en") else words_of(clause), person, pronouns)
    while words and not any(map(str.isalnum, words[-1].raw)):
        words.pop()
    said = Clause(tuple(words))
    return [*_harmful(said, sentence), *_limit(said, clause), *_times(said), *_workload(said), *_mobility(said)]


def _implied(sentence: Passage) -> Iterator[Noted]:
    """What is refused by a clause that does not name it: "I love shrimp but I'm allergic", "I don't drink"."""
    if _NO_DRINK.fullmatch(sentence.norm):
        yield from as_noted("refuse", "alcohol", sentence.text)
    none = _NONE_FOR_ME.search(sentence.text)
    if none and is_sensitive(sentence.text) and matter_of(sentence.text) in ("health", "beliefs"):
        foods = all(token.role == FOOD for token in lexicons()[ENGLISH].read(none["what"].lower()))
        yield from as_noted("refuse", none["what"], sentence.text) if foods else ()
    for before, clause in pairwise(sentence.clauses()):
        liked, allergic = _LIKED.fullmatch(before.clause.norm), _ALLERGIC_TO_THAT.fullmatch(clause.norm)
        if liked and allergic and (allergic["to"] or not liked["what"].endswith("ing")):  # not to "gardening"
            words = before.clause.between(*liked.span("what"))
            yield from as_noted("refuse", sentence.flat[words[0].start : words[-1].end], sentence.text)


def _harmful(said: Clause, sentence: Passage) -> Iterator[Noted]:
    """Allergies and diets. One that is over leaves a weak like in its slot, which ends what was refused."""
    for kind, patterns in (("refuse", (*ALLERGIES, NEVER)), ("require", (DIET, _DIET_OVER))):
        found = next(filter(None, (pattern.search(said.norm) for pattern in patterns)), None)
        if found is None:
            continue
        words = said.between(found.start("what"), found.end("what"))
        if not words or time_spans(words[0].raw):  # "I can't do Fridays"
            continue
        named = re.split(r" because | due to | wegen ", sentence.flat[words[0].start : words[-1].end])[0]
        named = named[: len(found["what"])] if len(words) == 1 else named  # "Nuss" of "Nussallergie"
        ended = _NOT.search(found["says"]) is not None
        for noted in as_noted(kind, named, sentence.text):
            is_taste = kind == "refuse" and not noted.slot.startswith("allergy:")
            yield replace(noted, kind=likes(0).kind, polarity=int(is_taste), strength=0.25) if ended else noted


def _mobility(said: Clause) -> Iterator[Noted]:
    """Who uses a wheelchair needs a way without steps. In a slot of its own: its end lifts no need that they spelt out."""
    if (found := _WHEELCHAIR.search(said.norm)) is not None:
        need = Noted(PreferenceKind.DEALBREAKER, 1, 1.0, "step-free access", "mobility:wheelchair")
        yield replace(need, kind=PreferenceKind.LIKE, polarity=0, strength=0.25) if any(found.groups()) else need


def _limit(said: Clause, clause: Passage) -> Iterator[Noted]:
    """The most they pay: an amount beside "at most", "can't spend", "budget"."""
    norm = in_digits(said.norm)
    money = budget_of(norm) if clause.language != "en" else ""
    for part in norm.split(" , so "):  # a debt may be the reason for a limit, and is none
        if not money and (amount := PRICE.search(part)) is not None:
            around = part[: amount.start()] + part[amount.end() :]
            own = _OWN.search(norm) or CEILING.match(around)
            money = amount.group() if own and CEILING.search(around) and not _WAS.search(around) else ""
    if money:
        yield budget(money, norm)


def _workload(said: Clause) -> Iterator[Noted]:
    """The hours they have for tasks. A fact, not a dealbreaker: it rules out no long hike."""
    if (hours := spare_hours(said.norm)) is not None:
        yield Noted(PreferenceKind.FACT, 0, 0.5, f"can spare {hours:g} hours", "workload")


def _times(said: Clause) -> Iterator[Noted]:
    """When they have time and when not; what follows a comma is a reason, or has its own sign."""
    commas = [-1, *(at for at, word in enumerate(said.words) if word.norm == ","), len(said.words)]
    for before, after in pairwise(commas):
        part = Clause(said.words[before + 1 : after])
        for code in (each.code for each in locales() if wording("plainly", each.code).search(part.norm)):
            yield from timings(part, code)
