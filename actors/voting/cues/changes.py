"""Absences that a later sentence of their person puts in doubt (pure). They veto no more, and the room may ask."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from zoneinfo import ZoneInfo

from actors.matching.availability import TimeRule, statements, zone_of
from actors.matching.times import called_off, local_date, patterns, tells_an_end
from actors.matching.words import stems, vocabulary
from actors.voting.cues.remarks import Remark
from memory.recall.word_vectors import content
from parley.language.locale import WEEKDAYS
from parley.language.words import words
from parley.preferences import KnownPreference, PreferenceCard

_CALLED_OFF, _CHANGED = 0.2, 0.6
"""The strength that is left where its very day was given back, and where only its matter has moved or ended."""

_RARE = 0.45  # see `Word.rarity`
_MOVING = frozenset(["now", "moved", "switched", "changed", "jetzt", "verschoben", "verlegt"])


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
        if left := list(_doubts(rule, later, zone)):
            found[rule.known.evidence_id] = min(said.strength, *left)
    return found


def weakened(card: PreferenceCard, left: Mapping[str, float]) -> PreferenceCard:
    def weaker(known: KnownPreference) -> KnownPreference:
        preference = known.preference.model_copy(update={"strength": left[known.evidence_id]})
        return known.model_copy(update={"preference": preference})

    entries = tuple(weaker(each) if each.evidence_id in left else each for each in card.preferences)
    return card.model_copy(update={"preferences": entries})


def _doubts(rule: TimeRule, later: Sequence[Remark], zone: ZoneInfo) -> Iterator[float]:
    matter = stems(_matter(rule))
    for remark in later:
        day, same = local_date(remark.at, zone), not matter.isdisjoint(stems(remark.text))
        off = called_off(remark.text, day)
        if all(each.is_among(off) for each in rule.times) and _reaches(rule, remark.text, same_matter=same):
            yield _CALLED_OFF
        elif same and _has_changed(rule, remark.text, day):
            yield _CHANGED


def _matter(rule: TimeRule) -> str:
    """The words for what is on at that time."""
    said = rule.known.preference
    rare = (word for word in words(said.quote) if word.isalpha() and any(x.rarity >= _RARE for x in content(word)))
    return " ".join(word for word in rare if not patterns(f"1 {word}", said.valid_from.date()))


def _reaches(rule: TimeRule, sentence: str, *, same_matter: bool) -> bool:
    """Of a date it has to name the same matter or call it free; of a weekday, to speak of more than one week."""
    told = set(words(sentence))
    if rule.dated:
        return same_matter or not told.isdisjoint({"free", "frei"})
    plural = any(word.endswith("s") and len(word) > 5 and word[:-1] in WEEKDAYS for word in told)
    return plural or not told.isdisjoint(vocabulary("tells of change"))


def _has_changed(rule: TimeRule, sentence: str, said: date) -> bool:
    """ "Choir is on Fridays now" and "I have quit the choir" do not name the day that they give back."""
    days = [each for each in patterns(sentence, said) if each.weekdays or each.dated]
    if not days:
        return tells_an_end(sentence)
    alike = all(each.dated == rule.dated for each in days)
    return alike and not _MOVING.isdisjoint(words(sentence)) and not any(each.is_among(days) for each in rule.times)
