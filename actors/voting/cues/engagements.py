"""Times that a person's own sentences have given away, where no absence was read (pure).

Who writes of a day that is still to come mostly has something on then: "Rita's Mass is on the 10th of October".
"""

import re
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from functools import cache
from itertools import chain
from typing import NamedTuple
from zoneinfo import ZoneInfo

from actors.matching.availability import WEEKEND
from actors.matching.times import TimePattern, called_off, hours_told, local_date, patterns
from actors.matching.words import vocabulary
from actors.voting.cues.remarks import Remark
from actors.voting.cues.sentiment import SentimentTarget, sentiment, tokens
from actors.voting.cues.subjects import Subject
from parley.language.locale import MONTH, WEEKDAYS, one_of
from parley.language.temporal.dates import Days
from parley.language.temporal.hours import compounds_apart
from parley.language.words import folded
from parley.preferences import Cue, PreferenceCard, PreferenceKind

_LONGEST = timedelta(days=25)  # "in September" takes no day
_AROUND = vocabulary("around times") - {"not", "only", "best", "me"} | {"-", ":", "bis", "vom"}
_UNSAID = {True: 0.6, False: 0.35}  # the chance that a date, a weekly day is taken if the sentence takes no side
_OVER = re.compile(r"\b(?:used to|cancell?ed|called off|no more|folded|finished|fruher|abgesagt|vorbei|fallt aus)\b")
_FROM = re.compile(r"\b(?:from|vom) .{3,25}? (?:to|auf) ")  # where it is moved, the days between are not meant
_BARE_DAY = re.compile(r"(?:the )?(\d\d?)(?:st|nd|rd|th)")
_CLEAR, _MOVED_TO = 0.2, -0.8
_LISTED = 3  # dates from which a sentence only lists them


class Engagement(NamedTuple):
    """`weight`: from -1, surely taken, to 1, which is for what was called off."""

    remark: Remark
    when: TimePattern
    weight: float


def engagements_in(remarks: Sequence[Remark], zone: ZoneInfo) -> list[Engagement]:
    timed = (each for each in remarks if _day().search(folded(each.text)) and not each.text.endswith("?"))
    return [each for remark in timed for each in _engagements(remark, local_date(remark.at, zone))]


def not_read_as_free(engagements: Sequence[Engagement], card: PreferenceCard, zone: ZoneInfo) -> list[Engagement]:
    """The reader knows better than a guess what "I have Mondays off" says of Mondays."""
    said = (known.preference for known in card.current)
    free = [each for each in said if each.kind is PreferenceKind.AVAILABILITY and each.polarity > 0 and each.quote]

    def is_read(guess: Engagement) -> bool:
        read = (each.object for each in free if each.quote in guess.remark.text)
        times = (time for text in read for time in patterns(text, local_date(guess.remark.at, zone)))
        return any(time.weekdays & guess.when.weekdays or set(time.dates) & set(guess.when.dates) for time in times)

    def is_taken_back(guess: Engagement) -> bool:
        """ "The 9th is fine after all" is of the month that the sentence before it named."""
        bare = (_BARE_DAY.fullmatch(each.object) for each in free if each.quote in guess.remark.after)
        return any(
            first == last and first.day == int(day[1]) for day in bare if day for first, last in guess.when.dates
        )

    return [each for each in engagements if each.weight > 0 or not (is_read(each) or is_taken_back(each))]


def touching(subject: Subject, engagements: Sequence[Engagement], zone: ZoneInfo) -> list[Engagement]:
    """Those that fall into the subject's time. What is usual on Mondays does not stand in the way of a journey."""
    if not subject.spans:
        asked = [each for each in patterns(subject.parts[0], subject.today) if len(each.weekdays) == 1]
        return [each for each in engagements if any(one.touches(each.when) for one in asked)]
    return [
        each
        for each in engagements
        for start, end in subject.spans
        if (each.when.dated or end - start < WEEKEND / 2) and any(each.when.within(start, end, zone))
    ]


def taken(engagements: Sequence[Engagement]) -> list[Cue]:
    """What they say against their time, since the last that gave it free. Nobody is called free on a guess."""
    found: dict[bool, Cue] = {}
    for remark, when, weight in engagements:
        if weight >= _CLEAR:
            found.pop(when.dated, None)
        elif weight <= -_CLEAR and (when.dated not in found or weight < found[when.dated].weight):
            found[when.dated] = Cue(evidence=remark.evidence, weight=weight, said_at=remark.at, hinders=True)
    return list(found.values())


@cache
def _day() -> re.Pattern[str]:
    return re.compile(rf"\b(?:{MONTH}\b|{one_of(WEEKDAYS)}(?:s?\b|(?<=\w{{6}})))|\d\.\d\d?\.|\d-\d\d-\d")


def _engagements(remark: Remark, said: date) -> Iterator[Engagement]:
    cut = tokens(compounds_apart(folded(remark.text)))
    off = called_off(remark.text, said)
    yield from (Engagement(remark, each, 1.0) for each in off if each.dated)
    for whole in patterns(_FROM.sub("on ", remark.text) if off else remark.text, said):
        dates = tuple(each for each in whole.dates if each.last - each.first < _LONGEST and each.last > said)
        for days in dates if len(dates) < _LISTED else ():
            at = _place_of(days, cut)
            hours = hours_told(remark.text) if days.first == days.last else None
            yield _engagement(remark, TimePattern(dates=(days,), minutes=hours), said, cut, at)
        for at, word in enumerate(cut):
            weekly = word.endswith("s") or not (dates or vocabulary("weekly").isdisjoint(cut))
            if weekly and len(word) > 5 and (day := WEEKDAYS.get(word.removesuffix("s"))) is not None:
                when = TimePattern(frozenset([day]), minutes=hours_told(remark.text))
                yield _engagement(remark, when, said, cut, at)


def _place_of(days: Days, cut: Sequence[str]) -> int:
    """The token of its day's number, else the first that may be of a date."""
    numbered = (at for at, word in enumerate(cut) if re.match(rf"0?{days.first.day}(?!\d)", word))
    at = next(chain(numbered, (at for at, word in enumerate(cut) if _day().match(word) or word[0].isdigit())), 0)
    while at and _day().match(cut[at - 1]):
        at -= 1
    return at


def _engagement(remark: Remark, when: TimePattern, said: date, cut: Sequence[str], at: int) -> Engagement:
    """Where one day is called off, the other is mostly the one that it was moved to."""
    off = called_off(remark.text, said)
    if when.is_among(off):
        return Engagement(remark, when._replace(minutes=None), 1.0)
    weight = _weight(remark, cut, at, dated=when.dated)
    return Engagement(remark, when, min(weight, _MOVED_TO) if off and weight < _CLEAR else weight)


def _weight(remark: Remark, cut: Sequence[str], at: int, *, dated: bool) -> float:
    """Of the time whose words stand around token `at`."""
    if _OVER.search(folded(remark.text)) and not called_off(remark.text, remark.at.date()):
        return _CLEAR
    end = at + 1
    while end < len(cut) and (cut[end] in _AROUND or cut[end][0].isdigit() or patterns(cut[end], remark.at.date())):
        end += 1
    felt = sentiment(SentimentTarget(cut[:at], [*cut[end:], *tokens(remark.after)], "time"))
    free = 0.0 if dated and vocabulary("free then").isdisjoint(cut) else felt.wanted
    return free - felt.against - _UNSAID[dated] * (1 - free - felt.against)
