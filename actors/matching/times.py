"""When something is, as people name it: "saturdays", "12-19 June", "before 10 am" (pure).

A `TimePattern` says when; `within` gives its stretches inside a span, in the person's time zone. Relative words
("next weekend") count from the day they were said.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime, time, timedelta
from functools import lru_cache
from typing import NamedTuple
from zoneinfo import ZoneInfo

from actors.matching.words import vocabulary
from parley.language.locale import in_any
from parley.language.temporal.dates import Days, read_days
from parley.language.temporal.hours import (
    DAY_MINUTES,
    NOON,
    clock_times,
    clocks_in_digits,
    compounds_apart,
    hours_in,
    without_hours,
)
from parley.language.temporal.phrases import with_ordinals
from parley.language.temporal.weekdays import weekdays_in, without_weekdays
from parley.language.words import folded, words

type Stretch = tuple[datetime, datetime]

LONGEST = 400
"""Days that are looked at one by one. What takes longer than a year is nobody's appointment."""


class TimePattern(NamedTuple):
    """Days and minutes of the day; what is empty is not restricted."""

    weekdays: frozenset[int] = frozenset()
    dates: tuple[Days, ...] = ()
    minutes: tuple[int, int] | None = None  # [from, to) since midnight

    @property
    def dated(self) -> bool:
        return bool(self.dates)

    def touches(self, rule: "TimePattern") -> bool:
        """Whether it has a weekday and an hour in common with a rule that holds every week."""
        if rule.dated or (self.weekdays and rule.weekdays and not self.weekdays & rule.weekdays):
            return False
        first, second = self.minutes or (0, DAY_MINUTES), rule.minutes or (0, DAY_MINUTES)
        return max(first[0], second[0]) < min(first[1], second[1])

    def is_among(self, days: Sequence["TimePattern"]) -> bool:
        """Whether these name its dates, or its days of every week."""
        if self.dated:
            return set(self.dates) <= {span for each in days for span in each.dates}
        return bool(self.weekdays) and self.weekdays <= {
            day for each in days if not each.dated for day in each.weekdays
        }

    def narrows(self, rule: "TimePattern") -> bool:
        """Whether it picks some of a rule's weekdays or hours; hours that it does not name are the rule's."""
        days, all_days = (each.weekdays or frozenset(range(7)) for each in (self, rule))
        opening, closing = rule.minutes or (0, DAY_MINUTES)
        start, end = self.minutes or (opening, closing)
        inside = days <= all_days and opening <= start and end <= closing and self.dates == rule.dates
        return inside and (days < all_days or end - start < closing - opening)

    def within(self, start: datetime, end: datetime, zone: ZoneInfo) -> Iterator[Stretch]:
        """The pattern's stretches inside [start, end), in order; of very long spans only the first `LONGEST` days."""
        opening, closing = self.minutes or (0, DAY_MINUTES)
        for day in self._days(local_date(start, zone), local_date(end, zone)):
            midnight = datetime.combine(day, time(), zone)
            begin = max(start, at_minute(midnight, opening))
            finish = min(end, at_minute(midnight, closing))
            if begin < finish:
                yield begin, finish

    def _days(self, start: date, end: date) -> Iterator[date]:
        """The pattern's days from `start` to `end`, both included."""
        spans = [(max(first, start).toordinal(), min(last, end).toordinal()) for first, last in self.dates]
        spans = spans if self.dates else [(start.toordinal(), end.toordinal())]
        for number in sorted({day for first, last in spans for day in range(first, last + 1)[:LONGEST]}):
            if not self.weekdays or (number + 6) % 7 in self.weekdays:
                yield date.fromordinal(number)


def local_date(at: datetime, zone: ZoneInfo) -> date:
    """The day it is there then; at the ends of the calendar, where no zone's clock reaches, as written."""
    try:
        return at.astimezone(zone).date()
    except OverflowError:
        return at.date()


def at_minute(midnight: datetime, minute: int) -> datetime:
    """The wall-clock minute of that local day; 1440 is the next midnight, and the last day there is has none."""
    day = date.fromordinal(min(midnight.toordinal() + minute // DAY_MINUTES, date.max.toordinal()))
    return datetime.combine(day, time(minute % DAY_MINUTES // 60, minute % 60), midnight.tzinfo)


def local_day(day: date, zone: ZoneInfo) -> Stretch:
    midnight = datetime.combine(day, time(), zone)
    return midnight, at_minute(midnight, DAY_MINUTES)


def subtracted(windows: Iterable[Stretch], taken: Iterable[Stretch]) -> list[Stretch]:
    left = list(windows)
    for a, b in taken:
        left = [piece for start, end in left for piece in ((start, min(end, a)), (max(start, b), end))
                if piece[0] < piece[1]]  # fmt: skip
    return left


def seconds_in(stretches: Iterable[Stretch]) -> float:
    return sum((end - start).total_seconds() for start, end in stretches)


def patterns(text: str, said: date) -> tuple[TimePattern, ...]:
    """The times a phrase names, one of which has to hold; empty when it names none that can be read."""
    return _patterns(_plain(text), said)


def _plain(text: str) -> str:
    return compounds_apart(" ".join(folded(text).split()))


@lru_cache(maxsize=20_000)
def _patterns(text: str, said: date) -> tuple[TimePattern, ...]:
    dates, rest = read_days(text, said)
    weekdays, hours = weekdays_in(rest), hours_in(rest, dated=any(first == last for first, last in dates))
    if not dates and not weekdays and not hours:
        return ()
    return tuple(TimePattern(weekdays, tuple(sorted(dates)), each) for each in hours or [None])


def only_time(text: str, said: date) -> bool:
    """Whether the phrase is about a time and nothing else: "saturday mornings", not "saturday markets"."""
    if not patterns(text, said):
        return False
    rest = without_hours(without_weekdays(read_days(_plain(text), said)[1]))
    return not set(re.findall(r"[a-z]+", rest)) - _FRAME


def excepted(when: str, said: date) -> tuple[TimePattern, ...]:
    """Of "any evening except Monday": Monday evenings."""
    parts = re.split(_EXCEPT, _plain(when), maxsplit=1)
    hours = next((each.minutes for each in patterns(parts[0], said)), None)
    return tuple(each._replace(minutes=each.minutes or hours) for part in parts[1:] for each in patterns(part, said))


def makes_exception(sentence: str) -> bool:
    return any(hit[0] != "but" for hit in re.finditer(_EXCEPT, _plain(sentence)))


def scope_of_only(when: str, said: date) -> tuple[TimePattern, ...]:
    """Where an "only" rules the rest out; empty for everywhere, as of "only Friday evening" or "only 12 June".

    "Tuesdays only evenings" and "only after 6 on Tuesdays" say nothing of Fridays, "only weekends in July" of August.
    """
    english = _plain(when).rpartition("(")[2]
    before, only, _ = english.partition("only ")
    hours, _, days = english.partition(" on ")
    framing = patterns(before, said) if only else ()
    framing = framing or (patterns(days, said) if hours_in(hours) else ())
    return framing or tuple(TimePattern(dates=x.dates) for x in patterns(when, said) if x.dated and x.weekdays)


@lru_cache(maxsize=4096)
def absence(when: str, sentence: str, said: date) -> tuple[TimePattern, ...]:
    """What is taken of a time that a reader cut out of a sentence: not what that calls over, and only its hours."""
    plain, days = _plain(with_ordinals(sentence)), patterns(when, said)
    if (moved := _MOVED.search(plain)) and moved[1] in _plain(when) and (now := patterns(moved[2], said)):
        return now
    standing = patterns(_OVER.sub(" ", plain), said)
    days = tuple(_in_full(each, standing) for each in days)
    over = {day for hit in _OVER.finditer(plain) for day in weekdays_in(hit[0])}
    over = over.difference(*(each.weekdays for each in standing))
    days = tuple(each for each in days if not (each.weekdays and each.weekdays <= over))
    days = tuple(each for each in days if not each.is_among(called_off(sentence, said)))
    if len(days) != 1 or days[0].minutes or any(each.first < each.last for each in days[0].dates):
        return days
    if not standing or makes_exception(plain) or standing[0]._replace(minutes=None) != days[0]:
        return days
    from_to = any(each.kind == "span" and each.marked for each in clock_times(plain))
    hours = hours_told(plain) if from_to or not _OUTRIGHT.search(plain) else None
    return (days[0]._replace(minutes=hours),)


def _in_full(cut: TimePattern, named: Sequence[TimePattern]) -> TimePattern:
    """As its sentence has it: "April" of "the tenth of April", "from 1 May" of "ten days from 1 May", "w/c 4 May"."""
    if len(cut.dates) != 1 or not named or cut.dates[0] in named[0].dates:
        return cut
    meant = tuple(each for each in named[0].dates if cut.dates[0].may_stand_for(each, wide=_WEEKS))
    return TimePattern(cut.weekdays & named[0].weekdays, meant, named[0].minutes and cut.minutes) if meant else cut


@lru_cache(maxsize=4096)
def called_off(sentence: str, said: date) -> tuple[TimePattern, ...]:
    """The days that a sentence gives back: what was on them is cancelled, given up, or moved away."""
    plain = _plain(sentence)
    if _STANDS.search(plain):
        return ()
    clauses = [(each, _days_in(each, said)) for each in _CLAUSES.split(plain)]
    timed = [(clause, days) for clause, days in clauses if days]
    found: list[TimePattern] = []
    for clause, days in timed:
        if moved := _MOVED_AWAY.fullmatch(clause):
            found += _days_in(moved["old"], said) if _days_in(f"in {moved['new']}", said) else ()
        elif (old := _INSTEAD.search(clause)) and (len(timed) > 1 or _days_in(clause[: old.start()], said)):
            found += _days_in(old["old"], said)
        elif _ENDED.search(clause) or (len(timed) == 1 and _ENDED.search(plain) and _FREED.search(plain)):
            found += days
    return tuple(found)


def _days_in(text: str, said: date) -> list[TimePattern]:
    """Beside a weekday a month only tells since when: "I quit the Monday class in May"."""
    return [
        TimePattern(
            each.weekdays, tuple(x for x in each.dates if not each.weekdays or (x.last - x.first).days < _WEEKS)
        )
        for each in patterns(text, said)[:1]
        if each.dated or each.weekdays
    ]


def hours_told(sentence: str) -> tuple[int, int] | None:
    """From the first to the last hour that it names, as people mean them: "nine to five", "at 7" in the evening."""
    plain = clocks_in_digits(read_days(_plain(sentence), date(2000, 1, 1))[1])
    if told := next(iter(clock_times(plain)), None):
        start, end = told.minutes(_APPOINTMENT)
        return start, end + NOON * (told.kind == "before" and told.vague and end < NOON)  # "I work until 9"
    parts = hours_in(plain)
    return (parts[0][0], max(end for _, end in parts)) if parts else None


def is_incidental(when: str, sentence: str, said: date) -> bool:
    """Whether a time that was read as an absence is rather one that a story passes: no ground for a veto.

    So is "14:30", a month, "the weekend" or one "Friday", unless the sentence repeats it or says that it is out.
    """
    times, told, named = patterns(when, said), set(words(sentence)), words(when)
    wide = all((last - first).days > _WEEKS for each in times for first, last in each.dates)
    if wide and all(each.dated for each in times) and called_off(sentence, said):
        return True  # "postponed to October"
    if len(told) <= len(named) + 2 or told & vocabulary("weekly") or told & vocabulary("absent"):
        return False
    if any(each.weekdays and not each.dated for each in times):
        return len(named) < 4 and not any(word.endswith("s") or word.isdigit() for word in named)
    return wide and not any(word.endswith("n't") or word in vocabulary("bounds of time") for word in told)


def is_outright(sentence: str) -> bool:
    """Whether it says that a time is out or that no other will do, or names a duty that nobody skips."""
    return any(each.search(_plain(sentence)) for each in (_OUTRIGHT, _REFUSED, _DUTY))


def is_stale(when: str, sentence: str, said: date, today: date) -> bool:
    """Whether it may be past: "can't do Friday", which nothing makes weekly, after weeks; a mere habit after a year."""
    times, told = patterns(when, said), words(sentence)
    if any(each.dated for each in times) or today - said <= timedelta(weeks=3):
        return False
    weekly = vocabulary("weekly").intersection(told) or any(word.endswith(("days", "tags", "wochs")) for word in told)
    old_habit = today - said > timedelta(days=365) and not (is_outright(sentence) or only_time(sentence, said))
    return old_habit or (not weekly and all(len(each.weekdays) == 1 for each in times))


def is_aside(when: str, sentence: str, beside: Sequence[TimePattern]) -> bool:
    """Whether a time only tells more of another that its sentence names, and is no rule of its own.

    Of a weekday, its hour, since when or how long: "Sundays, till March". Of a date, when on that day: "I fly on the
    8th, at six in the morning". Of either, the hours that follow it: "Monday evenings this term, 6:30 to 9".
    """
    before, found, _ = _plain(sentence).partition(_plain(when).partition(" ")[0])
    before = re.split(r"\b(?:but|and|though|except|aber|und)\b", _FELLOW_PART.sub("", before))[-1]
    *earlier, own = re.split(r"[,;:] ", before)
    framing = " ".join([*(each for each in earlier[-1:] if only_time(each, date(2000, 1, 1))), own])
    on_a_date = any(x.dated and x.dates[0].first == x.dates[0].last for x in patterns(framing, date(2000, 1, 1)))
    if found and _FROM_TO.fullmatch(when) and any(x.weekdays or x.dated for x in patterns(before, date(2000, 1, 1))):
        return any(each.weekdays or each.dated for each in beside)
    if any(each.weekdays for each in beside) and (_OF_A_WEEKDAY.fullmatch(when) or _begins_a_habit(when, sentence)):
        return True
    in_the_plural = found and on_a_date and re.fullmatch(rf"{_PART}s|\w+ \({_PART}s\)", when)
    return any(each.dated for each in beside) and bool(in_the_plural or _OF_A_DATE.fullmatch(when))


def _begins_a_habit(when: str, sentence: str) -> bool:
    """In one clause with what is weekly: "every week from 2 June", and not "choir on Mondays; abroad from 2 June"."""

    def begins(text: str) -> bool:
        return any(x.last == date.max for each in patterns(text, date(2000, 1, 1)) for x in each.dates)

    clauses = re.split(r"[,;:] | (?:but|and|or|aber|und|oder) ", _plain(sentence))
    weekly = (each for each in clauses if weekdays_in(each) or vocabulary("weekly").intersection(words(each)))
    bare = _plain(when) in (each.strip(" .") for each in clauses)
    return begins(when) and not weekdays_in(_plain(when)) and (bare or any(map(begins, weekly)))


def is_of_a_habit(when: str, sentence: str) -> bool:
    """ "No coffee after 3 pm" keeps nobody from coming."""
    before, found, _ = _plain(sentence).partition(_plain(when))
    return bool(found) and not vocabulary("habits").isdisjoint(words(before)[-1:]) and not weekdays_in(found)


_OF_A_WEEKDAY = re.compile(r"[\d:.]+|(?:till|until) [a-z ]+(?<!day)")
_CLOCK, _TILL = r"\d[\d:.apm ]*", "(?:to|till|until|bis|-)"
_FROM_TO = re.compile(rf"(?:(?:from |von )?{_CLOCK}{_TILL}|from|ab|at|um|{_TILL}) ?{_CLOCK}(?:uhr)?(?: \(.*\))?")
_PART = "(?:morning|afternoon|evening|night)"
_OF_A_DATE = re.compile(rf"(?:in )?(?:the )?{_PART}")
_FELLOW_PART = re.compile(rf"\b(?:{_PART}s|\w*mittags|morgens|abends) (?:and|und) $")
_APPOINTMENT = 4 * 60  # minutes
_MOVED = re.compile(r"\b(?:mov|chang|switch|shift)\w+ from (.{3,25}?) to ([^,;]{3,40})")
_OVER = re.compile(
    r"\b(?:instead of|statt|no longer|(?<!kann )nicht mehr|(?<!the )last(?! \S+ (?:of|in)\b))"
    r" (?:on |am |der )?[a-z]+"
)
_CLAUSES = re.compile(r"[,;(] ?| - |\b(?:but|so|because|since|and (?:i|have)|aber|also|weil|dafur)\b")
_ENDED = re.compile(
    r"\b(?:cancell?ed(?! \w+ plans)|called off|(?:given|gave) up(?! (?:my|our|a|every)\b)|quit|finished for good"
    r"|used to(?! be free)"
    r"|abgesagt|gekundigt|aufgegeben|aufgehort|fallt(?: \S+){0,4} aus|free (?:again|after all)|wieder frei)\b"
)
_FREED = re.compile(r"\b(?:free|frei|back|wieder|any ?more|after all)\b")
_STANDS = re.compile(
    r"\?|\b(?:if|unless|might|may be|wenn|falls|can't|cannot|cant|kann|geht|(?:am|i'm|get|got|getting) used to)\b"
    r"|\b(?:(?:am|i'm) (?:away|busy)|(?:is|are) out|no \w+days|don't work|works? but|fine|(?:fur|bei) mi(?:ch|r))\b"
    r"|(?:\bnot|n't|\bnever|\bnicht|\bnie)(?: \w+)? (?:cancel|called|giv|gave|quit|mov|postp|free|frei|abges|versch)"
)
_MOVED_AWAY = re.compile(
    r"(?P<old>.*\b(?:moved|pushed|postponed|rescheduled|switched|shifted)\b.*?|.*(?=auf .*\bver(?:schoben|legt)))"
    r"\b(?:to|until|auf)\b(?P<new>.*)"
)
_INSTEAD = re.compile(
    r"\b(?:instead of|statt|no longer|nicht mehr|not(?=.* any ?more)) (?P<old>(?:on |am )?\S+(?: \S+){0,2})"
)
_EXCEPT = rf"\b(?:but|{in_any(lambda locale: locale.availability.get('except', ()))})\b"
_OUTRIGHT = re.compile(r"n't\b|\b(?:no|not|never|cannot|out|away|gone|day|until next|nicht|nie|weg|tag)\b")
_REFUSED = re.compile(
    r"\b(?:cant|busy|unavailable|impossible|booked|taken|kein\w*|raus|(?:can|kann|geht)(?: \w+)? (?:only|nur))\b"
    r"|\b(?:only|nur)\b.*\b(?:free|available|possible|works?|zeit)\b|\b(?:free|available) only\b"
    r"|\b(?:off limits|blocked|tied up|avoid|verhindert|belegt)\b"
)
_DUTY = re.compile(
    r"\b(?:work(?:ing)?(?! ?out)|shifts?|on call|teach|kids|children|dialys\w+|chemo\w*|\w*therap\w+|hospital"
    r"|arbeite|\w*schicht|\w*dienst|kinder)\b"
)
_WEEKS = 26  # days
_FRAME = vocabulary("around times")
