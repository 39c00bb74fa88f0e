"""Entries of a card as sentences in the first person, and as evidence (pure)."""

import re
from collections.abc import Iterable, Sequence
from datetime import datetime
from functools import cached_property
from zoneinfo import ZoneInfo

from actors.card.supersession import is_overtaken
from actors.chat.reported_speech import own_parts
from actors.matching.availability import zone_of
from actors.matching.words import stems
from parley.preferences import Busy, KnownPreference, Preference, PreferenceCard, PreferenceKind
from parley.records import Evidence, Span


class Statements:
    """What one card says, by evidence id."""

    def __init__(self, card: PreferenceCard) -> None:
        self._owner = card.name
        self._known = {known.evidence_id: known for known in card.preferences}
        self._card = card

    def evidence(self, ids: Iterable[str]) -> tuple[Evidence, ...]:
        return tuple(filter(None, map(self._evidence, dict.fromkeys(ids))))

    def _evidence(self, id: str) -> Evidence | None:
        zone = zone_of(self._card.timezone)
        if span := next((each for each in self._card.calendars if each.evidence_id == id), None):
            quote = f"calendar from {span.start.astimezone(zone):%Y-%m-%d} to {span.end.astimezone(zone):%Y-%m-%d}"
            return _of_calendar(id, quote, span.source_file, span.start)
        if busy := self._busy.get(id):
            quote = f"busy from {_clock(busy.start, zone)} to {_clock(busy.end, zone)}"
            return _of_calendar(id, quote, busy.source_file, busy.start, busy.span)
        return _of_preference(id, self._known[id].preference) if id in self._known else None

    @cached_property
    def _busy(self) -> dict[str, Busy]:
        return {known.evidence_id: known.busy for known in self._card.busy}

    def of(self, ids: Iterable[str]) -> list[KnownPreference]:
        return [self._known[key] for key in ids if key in self._known]

    def told(self, entries: Sequence[KnownPreference]) -> str:
        """The entries in sentences: the person's own where they stand alone, else composed from their objects.

        Entries that were said in one sentence are told by that sentence once.
        """
        sentences: dict[str, None] = {}
        rest: dict[PreferenceKind, list[Preference]] = {}
        for known in entries:
            own = _own_sentence(known.preference, self._owner)
            if own and not _is_partly_over(known, self._card):
                sentences[own] = None
            else:
                rest.setdefault(known.preference.kind, []).append(known.preference)
        composed = [sentence for kind, group in rest.items() for sentence in _composed(kind, group, self._owner)]
        return " ".join([*sentences, *composed])


def _of_calendar(id: str, quote: str, file: str | None, start: datetime, span: Span | None = None) -> Evidence:
    return Evidence(
        id=id, source="calendar", quote=quote, whose="record", source_file=file, valid_from=start, span=span
    )


def _is_partly_over(known: KnownPreference, card: PreferenceCard) -> bool:
    """It holds, and something else of its sentence does not: "I'm allergic to nuts and eggs"."""
    beside = (each for each in card.preferences if each.preference.quote == known.preference.quote)
    return known.superseded_at is None and any(is_overtaken(each, card) for each in beside)


def listed(things: Sequence[str], word: str = "and") -> str:
    """ "a, b and c"."""
    return f"{', '.join(things[:-1])} {word} {things[-1]}" if len(things) > 1 else "".join(things)


def _of_preference(key: str, preference: Preference) -> Evidence:
    return Evidence(
        id=key,
        source="preference",
        quote=preference.quote,
        whose="own",
        source_file=preference.source_file,
        valid_from=preference.valid_from,
        span=preference.span,
    )


def _clock(when: datetime, zone: ZoneInfo) -> str:
    return f"{when.astimezone(zone):%Y-%m-%d %H:%M}"


def _own_sentence(preference: Preference, owner: str) -> str:
    """The quote, when it is a short sentence in the first person that is understood alone and speaks of nobody else."""
    text = " ".join(preference.quote.split()).strip(" -*>")
    if preference.kind is not PreferenceKind.RELATION and (own := own_parts(text, owner)) != [text]:
        named = (part for part in own if stems(preference.object) <= stems(part))
        text = next((part for part in named if re.match(r"(?:I|My|We)\b", part)), "")
    elif not re.match(r"(?:I|My|We)\b", text):
        clauses = re.split(
            r"[,;]? (?:but|and|so|because|though) (?=I\b(?! (?:are|were|both)\b)|my\b)|[;:] (?=I\b)", text
        )
        text = next((c for c in clauses if re.match(r"I\b", c) and stems(preference.object) <= stems(c)), "")
    if not 8 <= len(text) <= 200 or text.endswith("?") or not re.match(r"(?:I|My|We)\b", text):
        return ""
    return text if text.endswith((".", "!")) else f"{text}."


_BEING = frozenset(
    ["vegetarian", "veggie", "vegan", "pescatarian", "coeliac", "celiac", "teetotal", "lactose intolerant"]
)


def _composed(kind: PreferenceKind, group: Sequence[Preference], owner: str) -> list[str]:
    """Sentences for entries whose own words do not stand alone (an item of a list, a line of a form)."""
    wanted = [each.object.split(" (")[0] for each in group if each.polarity >= 0]
    unwanted = [each.object.split(" (")[0] for each in group if each.polarity < 0 and not _is_allergy(each)]
    harmful = [each.object.split(" (")[0] for each in group if _is_allergy(each)]
    good, bad = listed(wanted), listed(unwanted)
    match kind:
        case PreferenceKind.DEALBREAKER:
            found = [f"I'm {each}." for each in wanted if each.lower() in _BEING]
            needed = [each for each in wanted if each.lower() not in _BEING]
            found += [f"A must for me: {listed(needed)}."] if needed else []
            found += [f"I have to avoid {listed(harmful)}."] if harmful else []
            return found + ([f"Out for me: {bad}."] if bad else [])
        case PreferenceKind.SKILL:
            return [line for line, has in ((f"What I can do: {good}.", good), (f"Not my thing: {bad}.", bad)) if has]
        case PreferenceKind.AVAILABILITY:
            return [line for line, has in ((f"Good for me: {good}.", good), (f"Not good: {bad}.", bad)) if has]
        case PreferenceKind.DISLIKE:
            return [f"I don't like {listed([*unwanted, *wanted])}."]
        case PreferenceKind.LIKE | PreferenceKind.INTEREST:
            return [line for line, has in ((f"I like {good}.", good), (f"I don't like {bad}.", bad)) if has]
        case _:
            plain = (_plain(each, owner) for each in group)
            return [text if text.endswith((".", "!")) else f"{text}." for text in plain if text]


def _is_allergy(preference: Preference) -> bool:
    return preference.slot.startswith("allergy:") and preference.polarity < 0


def _plain(preference: Preference, owner: str) -> str:
    """A fact or a relation as it was said; a fact that was said along with somebody else's, by its own words."""
    quote = preference.quote.strip()
    if preference.kind is PreferenceKind.RELATION or own_parts(quote, owner) == [quote]:
        return quote
    return (
        f"I {preference.object}" if re.match(r"(?:am|live|have|work|own)\b", preference.object) else preference.object
    )
