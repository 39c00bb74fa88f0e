"""Absences whose very day a later sentence of their person calls off (pure). They veto no more; the room may ask.

An end that does not name the day is the card's: ingestion/statements/endings.py.
"""

from collections.abc import Mapping, Sequence
from zoneinfo import ZoneInfo

from actors.matching.availability import TimeRule, statements, zone_of
from actors.matching.times import called_off, local_date, patterns
from actors.matching.words import stems, vocabulary
from actors.voting.cues.remarks import Remark
from memory.recall.word_vectors import content
from parley.language.locale import WEEKDAYS
from parley.language.words import words
from parley.preferences import KnownPreference, PreferenceCard, PreferenceKind

_CALLED_OFF = 0.2  # the strength that is left
_RARE = 0.45  # see `Word.rarity`


def matters(card: PreferenceCard) -> list[str]:
    """What takes the person's time: the words by which later sentences about it are found."""
    return [_matter(rule) for rule in statements(card) if rule.sign < 0]


def in_doubt(card: PreferenceCard, remarks: Sequence[Remark]) -> dict[str, float]:
    """Evidence id -> the strength that is left of it. `remarks`: oldest first."""
    zone, place = zone_of(card.timezone), {each.text: at for at, each in enumerate(remarks)}
    found: dict[str, float] = {}
    for rule in (each for each in statements(card) if each.sign < 0):
        said = rule.known.preference
        stated = (said.valid_from, place.get(said.quote, len(remarks)))
        later = [each for at, each in enumerate(remarks) if (each.at, at) > stated and each.text not in said.quote]
        if any(_calls_off(each, rule, zone) for each in later):
            found[rule.known.evidence_id] = min(said.strength, _CALLED_OFF)
    return found


def weakened(card: PreferenceCard, left: Mapping[str, float]) -> PreferenceCard:
    """A day that was refused as a dealbreaker is then an absence like any other."""

    def weaker(known: KnownPreference) -> KnownPreference:
        kind = PreferenceKind.AVAILABILITY
        preference = known.preference.model_copy(update={"kind": kind, "strength": left[known.evidence_id]})
        return known.model_copy(update={"preference": preference})

    entries = tuple(weaker(each) if each.evidence_id in left else each for each in card.preferences)
    return card.model_copy(update={"preferences": entries})


def _calls_off(remark: Remark, rule: TimeRule, zone: ZoneInfo) -> bool:
    off = called_off(remark.text, local_date(remark.at, zone))
    return all(each.is_among(off) for each in rule.times) and _reaches(rule, remark.text)


def _matter(rule: TimeRule) -> str:
    """The words for what is on at that time."""
    said = rule.known.preference
    rare = (word for word in words(said.quote) if word.isalpha() and any(x.rarity >= _RARE for x in content(word)))
    return " ".join(word for word in rare if not patterns(f"1 {word}", said.valid_from.date()))


def _reaches(rule: TimeRule, sentence: str) -> bool:
    """It has to name the same matter or call the day free; and of a weekday, to speak of more than one week."""
    told, matter = set(words(sentence)), stems(_matter(rule))
    meant = not matter.isdisjoint(stems(sentence)) or not told.isdisjoint({"free", "frei"})
    if rule.dated or (matter and not meant):
        return meant
    plural = any(word.endswith("s") and len(word) > 5 and word[:-1] in WEEKDAYS for word in told)
    return plural or not told.isdisjoint(vocabulary("tells of change"))
