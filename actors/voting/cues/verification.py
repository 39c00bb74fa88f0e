"""Whether the sentence behind a veto bears it out, by a shipped network (pure). docs/decisions/vetoes-in-doubt.md.

A veto in doubt is still one: see negotiation/options/deadlock.py. None is doubted that is seen to keep from harm, or
that the network cannot read; it reads only English.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from itertools import islice
from typing import NamedTuple

from actors.matching.availability import statements
from actors.matching.concepts import is_food_object
from actors.matching.words import overlap
from actors.voting.cues.remarks import Remark
from actors.voting.cues.subjects import Subject, subject_of
from actors.voting.frame import Frame, frame_of
from actors.voting.stance import PASSED_BY, judge
from memory.encoders.foreign import is_foreign
from memory.encoders.relations import DEARER, Pair, rules_out
from parley.ballots import Candidate, IssueKind, Proposal, Stance
from parley.language.amounts import PRICE, limit_of
from parley.language.words import words
from parley.preferences import BINDING, KnownPreference, PreferenceCard

type Key = tuple[str, str]
"""See `Frame.key`."""

_BORNE_OUT = 0.85  # the chance that a sentence rules an option out
_AROUND = 5  # words beside the thing, below which a sentence is plain
_MOST = 48  # vetoes of one room that are looked at

_PRICE = re.compile(rf"(?:,? (?:at|for|about|around)\b)?,? ?{PRICE.pattern}", re.IGNORECASE)
_HARM = re.compile(
    r"\b(?:allerg|anaphyla|hospital|ambulance|doctor|gp\b|surgeon|physio|medic|clinic|treatment|injur|disab|wheelchair"
    r"|crutch|walking (?:stick|frame)|(?:guide|assistance) dog|blind\b|deaf\b|breath|wheez|faint|collaps|vertigo|dizz"
    r"|pain(?:s|ful)?\b|\w*sick\b|ill(?:ness)?\b|fits\b|\w*phobi|panic|trauma|sober|swim|drown|strobe|flashing|stairs)",
    re.IGNORECASE,
)
"""Beside what is `private`, as most of health is."""
_PARTS_OF_A_DAY = {12: "morning", 14: "midday", 17: "afternoon", 24: "evening"}  # until that hour


class Challenge(NamedTuple):
    """An entry that by its words vetoes the subject of this key, and that subject as the network is shown it."""

    key: Key
    known: KnownPreference
    option: str


def challenges(card: PreferenceCard, proposal: Proposal) -> list[Challenge]:
    """The vetoes that may be doubted: none that was ever said beyond doubt, also if a later sentence took its place."""
    binding = (each for each in card.preferences if each.preference.kind in BINDING)
    sure = {each.preference.slot for each in binding if each.evidence_id in card.corrected or not _may_be_misread(each)}
    limits = [each for each in card.current if each.preference.kind in BINDING and each.preference.slot not in sure]
    frames = (frame_of(card, proposal, issue) for issue in proposal.issues if limits)
    found = (x for frame in frames for each in frame.issue.candidates for x in _challenges(card, limits, each, frame))
    return list(islice(found, _MOST))


def _may_be_misread(known: KnownPreference) -> bool:
    """Picked out of a file's longer sentence, and of no harm if it is given up."""
    said = known.preference
    of_the_body = said.slot.startswith(("allergy:", "diet:", "mobility:")) or is_food_object(said.object)
    harms = said.private or _HARM.search(said.quote) or (of_the_body and said.slot not in PASSED_BY)
    return not harms and bool(said.source_file) and len(words(said.quote)) >= len(words(said.object)) + _AROUND


def _challenges(
    card: PreferenceCard, limits: Sequence[KnownPreference], candidate: Candidate, frame: Frame
) -> Iterator[Challenge]:
    def by(*entries: KnownPreference) -> Stance:
        return judge(card.model_copy(update={"preferences": entries, "busy": ()}), candidate, frame, lambda _, __: 0.0)

    if (stance := by(*card.current)).veto is None:
        return
    subject, times = subject_of(card, frame, candidate), {each.known.evidence_id for each in statements(card)}
    for known in (each for each in limits if each.evidence_id in stance.evidence and by(each).veto):
        limit = limit_of(known.preference.object, known.preference.polarity > 0)
        if known.evidence_id in times:
            yield Challenge(subject.key, known, _as_a_time(subject))
        elif limit and limit.amount.is_money:
            yield Challenge(subject.key, known, _as_a_thing(subject) + DEARER)
        elif overlap(known.preference.object, subject.text) < 1:  # of its very words there is nothing to compare
            yield Challenge(subject.key, known, _as_a_thing(subject))


def doubts(challenged: Sequence[Challenge], remarks: Sequence[Remark]) -> dict[Key, dict[str, float]]:
    """Entry -> the chance that it was misread, for those that their sentence does not bear out."""
    found: dict[Key, dict[str, float]] = {}
    for key, known, option in challenged:
        if doubt := _least_doubt(_read(each, option) for each in _in_context(known.preference.quote, remarks)):
            found.setdefault(key, {})[known.evidence_id] = doubt
    return found


def _in_context(quote: str, remarks: Sequence[Remark]) -> list[str]:
    """Alone, then with each neighbour: "Tom asked about the boat. No chance."

    Nothing where those are not known, tell of harm, or are private: a doubt is a number that the room reads.
    """
    quote = " ".join(quote.split())
    found = [each for each in remarks if quote in each.text or quote.startswith(each.text)]
    if not found or any(each.private or _HARM.search(f"{each.before} {each.text} {each.after}") for each in found):
        return []
    return [quote, f"{found[0].before} {quote}", f"{quote} {found[0].after}"]


def _least_doubt(readings: Iterable[float | None]) -> float:
    """None at all as soon as one bears the veto out, or cannot be read."""
    found: list[float] = []
    for read in readings:
        if read is None or read >= _BORNE_OUT:
            return 0.0
        found.append(min(0.9, round(1 - read, 1)))
    return min(found, default=0.0)


def _read(note: str, option: str) -> float | None:
    pair = Pair(" ".join(note.split()), option)
    return rules_out(pair) if pair.note and not any(map(is_foreign, pair)) else None


def _as_a_thing(subject: Subject) -> str:
    issue = "task" if subject.kind is IssueKind.ASSIGNMENT else subject.key[0]
    return f"{issue}: {_PRICE.sub('', subject.text).strip(' ,')}"


def _as_a_time(subject: Subject) -> str:
    """In the one way in which the network has seen times."""
    if not subject.spans:
        return f"time: {subject.parts[0]}"
    start, end = subject.spans[0]
    if end - start > timedelta(hours=25):
        return f"time: {start:%A %-d %B} to {end - timedelta(minutes=1):%A %-d %B}"
    if end - start >= timedelta(hours=23):
        return f"time: {start:%A %-d %B}, all day"
    part = next(name for until, name in _PARTS_OF_A_DAY.items() if start.hour < until)
    return f"time: {start:%A %-d %B}, {part}, {_hour(start)} to {_hour(end)}"


def _hour(at: datetime) -> str:
    return f"{at:%-I:%M%P}".replace(":00", "")
