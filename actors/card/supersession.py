"""Which of a person's statements hold, and which a later one has replaced or ended (pure)."""

import re
from collections import defaultdict
from collections.abc import Sequence
from datetime import date, datetime, time
from functools import lru_cache
from zoneinfo import ZoneInfo

from actors.matching.domains import meant_for, purpose_of
from actors.matching.times import TimePattern, only_time, patterns
from actors.matching.words import stems, vocabulary
from parley.language.amounts import amounts
from parley.language.temporal.dates import read_days
from parley.language.temporal.hours import without_hours
from parley.language.temporal.weekdays import weekdays_in, without_weekdays
from parley.language.words import folded, words
from parley.preferences import (
    BINDING,
    FREED,
    GIVEN_UP,
    KnownBusy,
    KnownPreference,
    Preference,
    PreferenceCard,
    PreferenceKind,
)

# Statements of one family about one thing answer the same question, so the latest of them holds.
_FAMILY = {
    PreferenceKind.LIKE: "taste",
    PreferenceKind.DISLIKE: "taste",
    PreferenceKind.DEALBREAKER: "taste",
    PreferenceKind.INTEREST: "taste",
}
_ANOTHER_SCALE = 5  # times as much is no new word on the same expense
_MOST_ENDS = 100  # the latest: each is held against the whole card
_MEDICAL = ("allergy:", "diet:gluten", "diet:sugar", "diet:dairy", "diet:fodmap")
_LIKED = (PreferenceKind.LIKE, PreferenceKind.INTEREST)
_AGAIN = re.compile(r"\b(?:again|after all|wieder)\b", re.I)
_OWN = re.compile(r"\b(?:i|ich)\b", re.I)
_AND = re.compile(r"\b[au]nd\b", re.I)
_LASTING = re.compile(r"(?:days|tags|wochs|ended|folded|for good|last (?:month|term|year))\b", re.I)
_MOVES = re.compile(r"\b(?:mov|pushed|postponed|now\b|jetzt)", re.I)
_SERIES = 3  # appointments of one title, weekday and hour
_VEGAN = re.compile(r"vegan|plant.based", re.I)
_FISH = re.compile(r"pes[ck]", re.I)
_NO_DIET = re.compile(r"\b(?:meat|fleisch|no longer|not|nicht|kein)", re.I)
_NOT_STOPPED = re.compile(
    r"(?:\b(?:not|never|nicht|nie)|n['\u2019]t) (?:\w+ )?(?:stop|quit|g[ai]v|end|over|aufge)", re.I
)


def family(preference: Preference) -> tuple[str, str]:
    """What a later statement has to share with an earlier one to supersede it."""
    return (_FAMILY.get(preference.kind, preference.kind.value), preference.slot)


def is_overtaken(known: KnownPreference, card: PreferenceCard) -> bool:
    """Whether it is no longer so. What was only said again still holds; a diet that is merely liked is over."""
    if known.superseded_at is None:
        return False
    now = [each.preference for each in card.current if family(each.preference) == family(known.preference)]
    return not any(_says_again(each, known.preference) for each in now)


def _says_again(later: Preference, earlier: Preference) -> bool:
    """Of one family. An allergy's slot is its food, in whatever words; that of a diet holds several."""
    alike = slice(2 if later.slot.startswith("allergy:") else None)
    return claim(later)[alike] == claim(earlier)[alike]


def claim(said: Preference) -> tuple[bool, int, str]:
    return (said.kind is PreferenceKind.DEALBREAKER, said.polarity, said.object.split(" (")[0].casefold())


def fold_preferences(
    preferences: dict[str, Preference], read_at: datetime | None = None
) -> tuple[KnownPreference, ...]:
    """Evidence id -> preference, folded: within a family the latest statement holds, the others are superseded.

    Statements of the same instant: the harder one, then the one further down its file, then the lower id. What was
    over by `read_at`, by its own word, is superseded too. Who dislikes what they refused has not stopped refusing it.
    """
    ranked = sorted(preferences.items(), key=_by_time)
    later: dict[tuple[str, str], list[Preference]] = {}
    known: list[KnownPreference] = []
    freed = [each for _, each in ranked if _is_freed(each)]
    ends = [each for _, each in ranked if each.tells_what_is_over][-_MOST_ENDS:]
    for evidence, preference in reversed(ranked):
        rivals = later.setdefault(family(preference), [])
        replaced = next((each.valid_from for each in reversed(rivals) if _supersedes(each, preference)), None)
        over = (
            preference.valid_until if read_at and preference.valid_until and preference.valid_until <= read_at else None
        )
        called_off = next((each.valid_from for each in freed if _calls_off(each, preference)), None)
        ended = next((each.valid_from for each in ends if _is_ended_by(preference, each)), None)
        since = min((at for at in (replaced, over, called_off, ended) if at is not None), default=None)
        known.append(KnownPreference(evidence_id=evidence, preference=preference, superseded_at=since))
        rivals.append(preference)
    return tuple(reversed(known))


def fold_busy(busy: Sequence[KnownBusy], said: Sequence[KnownPreference], zone: ZoneInfo) -> tuple[KnownBusy, ...]:
    """`busy`, earliest first. What is left of a weekly series after its person quit it is neither taken nor free."""
    told = [each.preference for each in said if each.superseded_at is None]
    ends = [each for each in told if _ends_a_series(each)][-_MOST_ENDS:]
    alike: dict[tuple[str, int, time], list[KnownBusy]] = defaultdict(list)
    for known in busy if ends else ():
        start = known.busy.start if known.busy.all_day else known.busy.start.astimezone(zone)
        alike[known.busy.title, start.weekday(), start.time()].append(known)
    over = {
        known.evidence_id
        for (title, weekday, _), series in alike.items()
        for end in (ends if len(series) >= _SERIES else ())
        if series[0].busy.start < end.valid_from and _is_that_series(title, weekday, end, told)
        for known in series
        if known.busy.start > end.valid_from
    }
    return tuple(
        each.model_copy(update={"busy": each.busy.model_copy(update={"unsure": True})})
        if each.evidence_id in over
        else each
        for each in busy
    )


def _ends_a_series(said: Preference) -> bool:
    """A text without a date may be older than the series; a move may be of one week."""
    if not said.tells_what_is_over or said.dated_by == "upload":
        return False
    lasts = _OWN.search(said.quote) or _LASTING.search(said.quote)
    return said.slot.startswith(GIVEN_UP) or bool(lasts and not _MOVES.search(said.quote))


def _is_that_series(title: str, weekday: int, end: Preference, told: Sequence[Preference]) -> bool:
    """By its whole title: who gave up smoking still has the "Stop smoking group". Who names it again may be back."""
    thing, day = end.slot.partition(":")[2], end.valid_from.date()
    matter = _matter(thing, day)
    if not matter or matter != _matter(title, day) or weekday not in (weekdays_in(thing) or {weekday}):
        return False
    later = (each for each in told if each.valid_from > end.valid_from and not each.tells_what_is_over)
    return not any(matter <= stems(each.quote) for each in later)


def _supersedes(later: Preference, earlier: Preference) -> bool:
    """Of one family. Diets share a slot, but the end of one ("not vegan any more") is not the end of another."""
    if earlier.kind is PreferenceKind.DEALBREAKER and _is_doubtful_end(later):
        return False
    if later.slot.startswith("diet:") and _is_an_end(later):
        return claim(later)[2] == claim(earlier)[2]
    if later.is_an_ending and _is_another_diet(later, earlier):
        return False
    if earlier.kind is PreferenceKind.DEALBREAKER and _is_a_hint(later, earlier):
        return False
    if later.slot == "budget" and _are_for_other_things(later, earlier):
        return False
    refusal = earlier.kind is PreferenceKind.DEALBREAKER and earlier.polarity < 0
    return not (refusal and later.kind is PreferenceKind.DISLIKE)


def _is_another_diet(end: Preference, held: Preference) -> bool:
    """Who "was vegetarian until 2019" may be vegan since; who eats meat, or is "not vegetarian any more", is not."""
    over, kept = ([bool(diet.search(each.object)) for diet in (_VEGAN, _FISH)] for each in (end, held))
    return end.slot == "diet:animal" and over != kept and (any(over) or not _NO_DIET.search(end.quote))


def _are_for_other_things(later: Preference, earlier: Preference) -> bool:
    """A limit for dinner leaves that for holidays; 4,000 for what is not said leaves 120 for a bed, and is left."""
    new, old = (meant_for(each) or stems(purpose_of(each)) for each in (later, earlier))
    if bool(new) == bool(old):
        return bool(new) and not new & old
    named, unnamed = (amounts(each.object) for each in ((later, earlier) if new else (earlier, later)))
    return bool(named and unnamed) and unnamed[0].value >= _ANOTHER_SCALE * named[0].value


def _is_a_hint(later: Preference, limit: Preference) -> bool:
    """Whether it leaves the limit alone: a liking for what is required; of a medical one, all that tells no change."""
    ends = later.is_an_ending or _is_an_end(later) or (":" in later.slot and later.kind is PreferenceKind.LIKE)
    if ends or _says_again(later, limit) or limit.slot.startswith("budget"):
        return False
    if set(words(later.quote)) & vocabulary("tells of change"):
        return False
    prescribed = limit.private_about == "health" or set(words(limit.quote)) & vocabulary("tells of a doctor")
    if prescribed or limit.slot.startswith(_MEDICAL):
        return True
    return later.kind is not PreferenceKind.DEALBREAKER and limit.polarity > 0 and later.polarity > 0


def _is_freed(said: Preference) -> bool:
    """An appointment's end, or "Fridays are fine again": without its last word, Friday's rehearsal may well go on."""
    if said.kind is not PreferenceKind.AVAILABILITY:
        return False
    return _is_an_end(said) or (said.polarity > 0 and "days" in said.object and bool(_AGAIN.search(said.quote)))


def _calls_off(end: Preference, earlier: Preference) -> bool:
    """Whether "Mondays are over" means this appointment. Nobody repeats the hours, so the slots differ."""
    if not _is_an_absence(earlier) or earlier.valid_from >= end.valid_from:
        return False
    over, taken = (patterns(each.object, each.valid_from.date()) for each in (end, earlier))
    return bool(taken) and all(
        any(
            (one.weekdays, one.dates) == (each.weekdays, each.dates) and one.touches(each._replace(dates=()))
            for one in over
        )
        for each in taken
    )


def _is_an_absence(said: Preference) -> bool:
    """Also a dealbreaker that is nothing but a time."""
    if said.kind is PreferenceKind.AVAILABILITY:
        return said.polarity <= 0
    return said.kind in BINDING and said.polarity < 0 and only_time(said.object, said.valid_from.date())


def _is_an_end(said: Preference) -> bool:
    return said.valid_until == said.valid_from


def _by_time(item: tuple[str, Preference]) -> tuple[datetime, bool, int, str]:
    evidence, preference = item
    start = preference.span.start if preference.span else 0
    return (preference.valid_from, preference.kind is PreferenceKind.DEALBREAKER, start, evidence)


def _is_doubtful_end(said: Preference) -> bool:
    """An end that only a model saw. A limit outlives it unless the words themselves tell of a change."""
    if said.kind is not PreferenceKind.LIKE or not _is_an_end(said):
        return False
    told = set(words(said.quote))
    goes_on = told & vocabulary("tells of no change") or _NOT_STOPPED.search(said.quote)
    denied = re.search(rf"\b(?:not|nicht|keine?) (?:an? )?{re.escape(claim(said)[2])}", said.quote, re.IGNORECASE)
    return bool(goes_on) or not (told & vocabulary("tells of change") or (denied and said.slot.startswith("diet:")))


def _is_ended_by(said: Preference, end: Preference) -> bool:
    """By a word that something is over, wherever that stands.

    Tastes and appointments end so; no food or need does.
    """
    if not _follows(end, said):
        return False
    thing = end.slot.partition(":")[2]
    if said.kind in BINDING and said.polarity < 0:
        return _is_an_absence(said) and _is_that_appointment(said, end, thing)
    if said.kind not in _LIKED or said.polarity <= 0 or not end.slot.startswith(GIVEN_UP):
        return False
    return bool(stems(thing)) and stems(said.object.rpartition(" ")[2]) <= stems(thing) <= stems(said.object)


def _follows(end: Preference, said: Preference) -> bool:
    """By its date, or further down the same entry."""
    if end.valid_from == said.valid_from and end.span and said.span:
        return end.span.document == said.span.document and end.span.start > said.span.start
    return end.valid_from > said.valid_from


def _is_that_appointment(said: Preference, end: Preference, thing: str) -> bool:
    """It has to be the same matter, and the only one: who quits Thursday's choir still has Thursday's dialysis."""
    taken, over = patterns(said.object, said.valid_from.date()), patterns(thing, end.valid_from.date())
    matter, reason = _matter(thing, end.valid_from.date()), _matter(said.quote, said.valid_from.date())
    if not taken or not matter:
        return False
    if not over:
        return matter == reason and not any(each.dated for each in taken) and _ends_a_habit(end, taken)
    if not reason:
        return _on_days_of(taken, over) and end.slot.startswith(FREED) and bool(_OWN.search(end.quote))
    return _on_days_of(taken, over) and (reason <= matter or (matter <= reason and not _AND.search(said.quote)))


def _ends_a_habit(end: Preference, taken: tuple[TimePattern, ...]) -> bool:
    """ "Moved to Monday" and "has finished" may be said of one week; and no move frees the day that it is to."""
    if end.slot.startswith(GIVEN_UP):
        return True
    return bool(_LASTING.search(end.quote)) and not _on_days_of(taken, patterns(end.quote, end.valid_from.date()))


def _on_days_of(taken: tuple[TimePattern, ...], named: tuple[TimePattern, ...]) -> bool:
    return all(any(_is_on(each, one) for one in named) for each in taken)


def _is_on(taken: TimePattern, named: TimePattern) -> bool:
    if taken.dated or named.dated:
        return taken.dates == named.dates
    return bool(taken.weekdays) and taken.weekdays <= named.weekdays and taken.touches(named)


@lru_cache(maxsize=4096)
def _matter(text: str, written: date) -> frozenset[str]:
    """What it names beside its times, and that they are taken."""
    named = stems(without_hours(without_weekdays(read_days(folded(text), written)[1])))
    return named - stems(" ".join(vocabulary("tells no reason")))
