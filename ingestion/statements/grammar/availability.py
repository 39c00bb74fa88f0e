"""Which of a statement's times are good and which are not: "free on Saturdays, never on Friday evenings".

The times are found by `parley.language`; the words for free and taken are the `[availability]` of its locales.
"""

import re
from collections.abc import Iterator
from functools import cache
from typing import NamedTuple

from ingestion.statements.grammar.english import Clause
from ingestion.statements.grammar.noted import Noted
from ingestion.statements.grammar.objects import slot_of
from parley.language.detect import Language
from parley.language.locale import language, one_of
from parley.language.temporal.phrases import TimePhrase, begins_with_time, times_in
from parley.language.words import spelled
from parley.preferences import PreferenceKind


class Leaning(NamedTuple):
    """+1 free or -1 taken, and how firmly: 0..1."""

    polarity: int
    strength: float


_AHEAD = 60  # chars behind a turn that are looked at
_ALL_BUT = re.compile(r"\b((?:any|every) ?\w+) but\b(?! not?\b| only\b)", re.IGNORECASE)
FREE, TAKEN = Leaning(1, 0.8), Leaning(-1, 0.9)


@cache
def wording(key: str, code: Language) -> re.Pattern[str]:
    """One list of a language's `[availability]`, as whole words in lower case; English where none is told."""
    return re.compile(rf"\b{one_of(language(code or 'en').availability.get(key, ()))}\b")


@cache
def _denied_absence(code: Language) -> re.Pattern[str]:
    """ "I will not be away", "nie unterwegs"."""
    return re.compile(
        f"{wording('not', code).pattern} (?:{wording('being', code).pattern} )?{wording('taken', code).pattern}"
    )


def leaning(norm: str, code: Language) -> Leaning | None:
    """What a statement about a time says of it; None when it says neither free nor taken."""

    def says(key: str) -> bool:
        return wording(key, code).search(norm) is not None

    if not says("free") and len(wording("not", code).findall(norm)) == 1 and _denied_absence(code).search(norm):
        return Leaning(1, 0.5)
    if says("cannot"):
        return Leaning(-1, 1.0)
    if says("engaged"):
        return TAKEN
    if says("free"):
        strength = (1.0 if says("only") else 0.9 if says("best") else 0.8) * (0.6 if says("hedge") else 1.0)
        return TAKEN if says("not") else Leaning(1, round(strength, 2))
    if says("taken"):
        return Leaning(1, 0.5) if says("not") else Leaning(-1, 0.5) if says("hedge") else TAKEN
    return None


def available(time: TimePhrase, lean: Leaning, beside: str = "") -> Noted:
    """Its slot is the same in any language. `beside`: hours that stand elsewhere, as in the next cell."""
    if lean.polarity < 0:  # "nur dienstags nicht"
        time = time.without_only
    slot = slot_of(f"{time.english.removeprefix('only ')} {beside}")
    return Noted(PreferenceKind.AVAILABILITY, *lean, f"{time.text} {beside}".strip(), f"availability:{slot}")


def listed_times(text: str, polarity: int, strength: float) -> list[Noted]:
    """Times that a heading, a tick or a tagger calls good or bad; "not on Saturdays" is bad among the good."""
    turned = {"not": -1, "never": -1, "excepting": -polarity}
    times = times_in(_ALL_BUT.sub(r"\1 excepting", text))
    return [available(time, Leaning(turned.get(time.behind, polarity), strength)) for time in times]


def timings(clause: Clause, code: Language) -> list[Noted]:
    """Every time of the clause, leaning as its own part of the clause does.

    A turn ("never", "except", "but only") begins a part: what follows it leans the other way, unless the clause says
    nothing of being free or taken at all.
    """
    parts = list(_parts(clause, code))
    lean = leaning(parts[0][1].norm, code) or leaning(clause.norm, code)
    if lean is None or wording("unrelated", code).search(clause.norm):
        return []
    leans = {"": lean, "only": Leaning(1, 0.9), "not": TAKEN, "except": Leaning(-lean.polarity, lean.strength)}
    return [available(time, leans[turn]) for turn, part in parts for time in times_in(spelled(part.words))]


def _parts(clause: Clause, code: Language) -> Iterator[tuple[str, Clause]]:
    """The clause cut where it turns; the first part has no turn. Only a turn between two times cuts."""
    begin, turn = 0, ""
    turns = ((hit.span(), key) for key in ("not", "except", "only") for hit in wording(key, code).finditer(clause.norm))
    for (start, end), key in sorted(turns):
        timed = begins_with_time(spelled(clause.between(end, end + _AHEAD)))
        if timed and times_in(spelled(head := clause.between(begin, start))):
            yield turn, Clause(head)
            begin, turn = start, key
    yield turn, Clause(clause.between(begin))
