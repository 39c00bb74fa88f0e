# ruff: noqa: E501  patterns are read as one line, with the marks people write
"""What a sentence notes of its owner: what is certain by a word, and the wishes that the tagger is sure of.

Where both name the same thing, what is certain stays.
"""

import re
from collections.abc import Sequence
from dataclasses import replace

from ingestion.statements.denials import is_over
from ingestion.statements.german.things import DIETS as GERMAN_DIETS
from ingestion.statements.german.things import read_listed
from ingestion.statements.grammar.availability import times_of
from ingestion.statements.grammar.lexicon import (
    DIET,
    DIETS,
    MONEY,
    Attitude,
    dislikes,
    interests,
    likes,
    refuses,
    requires,
    skilled,
    unskilled,
)
from ingestion.statements.grammar.noted import Noted, available, budget, objects, said_in
from ingestion.statements.grammar.objects import phrase, slot_of
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import KIN
from ingestion.statements.privacy import is_sensitive
from ingestion.statements.tagger import Asked, TaggedSpan
from parley.language.detect import language_of
from parley.preferences import PreferenceKind

LEAST: dict[str, float] = {
    "like": 0.45, "dislike": 0.4, "refuse": 0.7, "require": 0.7, "interest": 0.5, "skill": 0.55, "unskilled": 0.4,
    "relation": 0.45, "available": 0.6, "unavailable": 0.45, "over": 0.4, "fact": 0.55,
}  # fmt: skip
"""How sure the tagger has to be, set on sentences in styles it was not trained on
and on our own labelled ones. What may veto has to be surer: of "Never been on a record in me life" it makes a limit."""
_ATTITUDES: dict[str, Attitude] = {
    "like": likes(0.7), "dislike": dislikes(0.75), "refuse": refuses(0.95), "require": requires(0.9),
    "interest": interests(0.7), "skill": skilled(0.75), "unskilled": unskilled(0.7),
    "available": Attitude(PreferenceKind.AVAILABILITY, 1, 0.8, "availability"),
    "unavailable": Attitude(PreferenceKind.AVAILABILITY, -1, 0.9, "availability"),
}  # fmt: skip
_STRONG = re.compile(
    r"\b(?:lov(?:e|es|ed|ing)|luv|ador\w+|obsess\w*|crazy|mad about|favou?rite\w*|fave|best|absolutely|totally|so much|can't get enough|live for|hat(?:e|es|ed|ing)|loath\w+|detest\w*|despise\w*|can't stand|worst|"
    r"liebe?|hasse?|über alles|total|mega|am liebsten|liebling\w*|verabscheu\w*|nicht ausstehen)\b|!!|😍|❤|🤮",
    re.IGNORECASE,
)
_WEAK = re.compile(
    r"\b(?:don't mind|do not mind|wouldn't say no|quite like|kind of|kinda|sort of|not really|not too|not so|not that|fine with|ok with|okay|alright|not keen|not a fan|ganz gern|ganz ok\w*|eher|nichts dagegen|nicht so|nicht besonders)\b",
    re.IGNORECASE,
)
_TIED = re.compile(
    rf"\b(?:my(?! name)|our|mine|mein\w*|unser\w*|with me|mit mir|{KIN}s?|freund\w*|kolleg\w*|partner\w*|schwester|bruder|mentor\w*|trauzeug\w*|mitbewohner\w*|chef\w*|nachbar\w*)\b",
    re.IGNORECASE,
)
"""A name alone is nobody's friend: minutes are full of those who were there."""
_ALLERGIC = re.compile(
    r"allerg|intoleran|anaphyla|epi-?pen|\bhives\b|\brash\b|\bswell|unverträglich|vertrage?\b|coeliac|celiac|hospital|krankenhaus",
    re.IGNORECASE,
)


def together(flat: str, asked: Asked, certain: Sequence[Noted], wishes: Sequence[TaggedSpan]) -> list[Noted]:
    """What one sentence notes: what is certain, and of the tagger's wishes those that it is sure of and that are new."""
    new = [wish for wish in wishes if wish.score >= LEAST[wish.kind] and wish.kind != "over"]
    if is_over(asked.sentence):
        new = [wish for wish in new if wish.kind in ("relation", "fact")]
    new = [wish for wish in new if not any(_same_thing(each, flat[wish.start : wish.end]) for each in certain)]
    over = next((flat[wish.start : wish.end] for wish in wishes if wish.kind == "over"), None)
    text = asked.sentence.text
    added = (one for wish in new for one in as_noted(wish.kind, flat[wish.start : wish.end], text, over))
    said = {(each.kind, each.slot) for each in certain}
    return [*certain, *said_in(asked.sentence, (each for each in added if (each.kind, each.slot) not in said))]


def _same_thing(noted: Noted, words_of_wish: str) -> bool:
    """Whether they share a word that says something, or one is a part of the other's ("Nuss" of "Nussallergie")."""
    shared = _stems(noted.object) & _stems(words_of_wish)
    return bool(shared) or noted.object.lower() in words_of_wish.lower()


def _stems(text: str) -> set[str]:
    return {word for word in slot_of(text).split() if len(word) > 2 or word.isdigit()} or set(slot_of(text).split())


def as_noted(kind: str, named: str, sentence: str, over: str | None = None, language: str = "") -> list[Noted]:
    """What a sentence says of the words it names, where a reader (the tagger, a model, a table) says what kind it is.

    `kind` is one of tools/preference_sentences; times and limits of money come out as those of lists do.
    `language`: of the words that are named, where it is not the sentence's.
    """
    text = named.strip(" .,;:!?\"'()*_\x00")
    german = (language or language_of(sentence)) == "de"
    if not text or VAGUE.fullmatch(text.lower()):
        return []
    if kind == "relation":
        tied = text[:1].isupper() and _TIED.search(sentence) is not None
        return [Noted(PreferenceKind.RELATION, 0, 0.6, text, f"relation:{slot_of(text)}")] if tied else []
    limits = kind in ("refuse", "require") or (kind == "fact" and not is_sensitive(sentence))  # "I earn 4000 euros"
    if limits and (money := MONEY.search(text.lower())) is not None:
        return [budget(money.group())]
    if kind == "fact":
        return [Noted(PreferenceKind.FACT, 0, 0.5, text, f"fact:{slot_of(text)}")] if len(text) > 2 else []
    attitude = _ATTITUDES[kind]
    if attitude.axis == "availability":
        return _times(text, attitude, german)
    if (diet := _diet(text)) is not None and kind in ("require", "like"):
        return [diet]
    if kind == "refuse" and _ALLERGIC.search(sentence):
        attitude = refuses(1.0, "allergy")
    attitude = _shaded(attitude, sentence)
    over = over if kind == "like" else None
    if german:
        return [replace(each, over=over) for each in read_listed(Passage.whole(text), attitude)]
    second = phrase(Passage.whole(over).words) if over else None
    return list(objects(Passage.whole(text).words, attitude, over=second or None))


VAGUE = re.compile(
    r"(?:anything|everything|something|nothing|stuff|things?|all|one|it|that|this)(?: (?:with|of|else|like|that|is))?"
)


def _times(text: str, attitude: Attitude, german: bool) -> list[Noted]:
    if german:
        return read_listed(Passage.whole(text), attitude)
    times = times_of(Passage.whole(text).clause)
    return [available(time, attitude.polarity, attitude.strength) for time in times]


def _diet(text: str) -> Noted | None:
    lowered = text.lower()
    if (found := DIET.fullmatch(lowered)) is not None:
        return Noted(PreferenceKind.DEALBREAKER, 1, 1.0, found["diet"], DIETS[found["diet"]])
    if lowered in GERMAN_DIETS:
        english, slot = GERMAN_DIETS[lowered]
        return Noted(PreferenceKind.DEALBREAKER, 1, 1.0, f"{text} ({english})", slot)
    return None


def _shaded(attitude: Attitude, sentence: str) -> Attitude:
    if attitude.kind is PreferenceKind.DEALBREAKER:
        return attitude
    if _WEAK.search(sentence):
        return replace(attitude, strength=round(attitude.strength - 0.25, 2))
    if _STRONG.search(sentence):
        return replace(attitude, strength=round(min(0.95, attitude.strength + 0.2), 2))
    return attitude
