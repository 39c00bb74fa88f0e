"""Time expressions in running text: "saturdays", "12-19 june", "before 10 am", "unter der Woche abends".

Here they are found; `dates`, `weekdays` and `hours` read what they mean. The grammar works on the English gloss of
any language, with the word classes of `[phrases]` in `en.toml`.
"""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from parley.language.amounts import COUNTED
from parley.language.detect import language_of
from parley.language.locale import MONTH, SHORT_WEEKDAYS, around, full_names, locales, one_of
from parley.language.numerals import count_of
from parley.language.temporal.date_forms import days_in_digits, one_date
from parley.language.temporal.gloss import ENGLISH, glossed
from parley.language.temporal.hours import ANY_CLOCK, CLOCK, CLOCK_WORD, clock_times
from parley.language.words import Word, spelled

_CLASS = {name: frozenset(words.split()) for name, words in ENGLISH.phrases.items()}
_INSIDE = _CLASS["opening"] | _CLASS["linking"] | _CLASS["closing"]
_TO = frozenset(ENGLISH.around["to"])
_WHICH = (
    "this",
    "next",
    *ENGLISH.ordinals.keys() - {"last"},
)  # beside another time their week only says which is meant
_MONTHS = frozenset(" ".join(ENGLISH.months).split())
_MONTH, _PART = one_of(_MONTHS), one_of(_CLASS["parts"])
_DAY, _FULL_DAY = one_of(" ".join(ENGLISH.weekdays).split()), one_of(full_names(ENGLISH.weekdays))
_DAYS = rf"{_DAY}[a-z]*-{_DAY}[a-z]*|{_FULL_DAY}s?|{_DAY}|week-?ends?|weekdays?|workdays?"
_NTH = rf"\d\d?{one_of(ENGLISH.ordinal_endings)}"
_CORE = re.compile(
    rf"{_DAYS}|(?:day after )?{_PART}|{_MONTH}|{_NTH}|\d{{4}}-\d\d-\d\d"
    r"|\d\d?(?::\d\d|(?:[.-]\d\d?)*[ap]m|[./]\d\d?(?:[./]\d{2,4}|\.)?)"
)
_NUMBER = re.compile(rf"(?:19|20)\d\d|(?:{_NTH}|\d\d?)(?:-(?:{_NTH}|\d\d?))?")
_A_DAY = re.compile(rf"\b(?:{_DAYS}|{_MONTH})\b")
_A_DATE = re.compile(one_date())
_A_THING = re.compile(rf"{_PART} {one_of(_CLASS['things'])}")
_CERTAIN_DAY = re.compile(
    rf"\b(?:{_FULL_DAY}|{_DAY} {_PART}|^{_DAY}(?:$| \d)|weekends|weekday|every day|tomorrow|(?:this|next) week"
    rf"|{_MONTH} \d\d?(?!\d))|(?:\d\w*|week|weekend) (?:of |in )?{_MONTH}\b|\d-\d\d-\d|\d\.\d\d?\.|\d/\d"
)
_UNSURE = re.compile(rf"\b{one_of([*ENGLISH.unsure_weekdays, *ENGLISH.unsure_months])}\b")
_SHORT_DAY = re.compile(rf"\b{one_of(SHORT_WEEKDAYS)}\b", re.IGNORECASE)
_NO_DAY = rf"{COUNTED.pattern}|(?:{CLOCK_WORD}|{MONTH}|{around('to')}|{around('and')}|{around('or')}|h|min\w*)\b"
_DAY_OF_MONTH = re.compile(
    rf"(?<!every )\b{_DAY} (?P<day>1[3-9]|2\d|3[01])(?=[,.;:!?)]*$|[,.;:!?)]+ \D|  | (?:and|or) {_DAY}\b| (?:i|is)\b"
    rf"| (?:working|away|all day)\b| (?!{_NO_DAY})(?:[a-z]+,? ){{0,4}}(?:{CLOCK}|{ANY_CLOCK} ?[-\u2013] ?{ANY_CLOCK}))",
    re.IGNORECASE,
)
"""A number that is too high for an hour, with nothing behind it that makes it one: "Sat 20" is no every Saturday.

Nor is it an hour where the day's hours follow: "Sun 17 working 9-17"."""
_EDGE = [Word("", "", 0, 0)] * 2  # around a text's tokens, so that each has neighbours

type _Run = slice[int, int, None]


class TimePhrase(NamedTuple):
    """In lower case, without a leading "on". `behind`: the word before that, in English: "not"."""

    written: str
    english: str
    behind: str = ""

    @property
    def text(self) -> str:
        """For people and for the readers of dates: "saturdays", "samstags (saturdays)"."""
        return self.written if self.written == self.english else f"{self.written} ({self.english})"

    @property
    def without_only(self) -> "TimePhrase":
        if not self.english.startswith("only "):
            return self
        return TimePhrase(self.written.partition(" ")[2], self.english.removeprefix("only "))


def times_in(text: str) -> list[TimePhrase]:
    """The times that can be understood by themselves: not "those evenings", and not "since May".

    An "only" anywhere goes with each: it excludes the rest.
    """
    tokens, runs, code = _parsed(with_ordinals(days_in_digits(text)))
    runs = [run for run in runs if not _is_pointed_at(tokens, run)]
    only = [each for before, each in pairwise(tokens) if each.norm == "only" and before.norm != "not"][:1]
    found: list[TimePhrase] = []
    for first, phrase in _completed(tokens, runs).items():
        while (code == ENGLISH.code and phrase[0].norm in _CLASS["left_out"]) or _needs_no_from(phrase):
            phrase.pop(0)
        phrase = phrase if phrase[0].norm == "only" else only + phrase
        written = english = _words(phrase)
        if code != ENGLISH.code:
            written, english = spelled(phrase).lower(), _in_english(phrase)
        behind = next(each.norm for each in reversed(tokens[:first]) if each.norm not in ("on", "in", "the"))
        found.append(TimePhrase(written, english, behind))
    return found


def with_ordinals(text: str) -> str:
    """ "Sat 20" -> "Sat 20th", where the number is no hour."""
    return _DAY_OF_MONTH.sub(_as_ordinal, text)


def as_a_time(text: str) -> str:
    """Words that are known to name a time, written so that `times_in` has no doubt: "sat" -> "Sat"."""
    return _UNSURE.sub(lambda hit: hit[0].title(), text.replace("\u2013", "-"))


def time_spans(text: str) -> list[tuple[int, int]]:
    """Chars [start, end) of every time expression, with a "that" before it."""
    tokens, runs, _ = _parsed(text)
    firsts = (run.start - _is_pointed_at(tokens, run) for run in runs)
    return [(tokens[first].start, tokens[run.stop - 1].end) for first, run in zip(firsts, runs, strict=True)]


def begins_with_time(text: str) -> bool:
    """Perhaps behind a preposition: "on Fridays, sadly"."""
    tokens, runs, _ = _parsed(text)
    return bool(runs) and all(each.norm in _CLASS["left_out"] for each in tokens[len(_EDGE) : runs[0].start])


def names_a_day(time: str) -> bool:
    """ "tuesdays", "3 to 5 may"; not "august", "14:30" or "until friday". In English, or with its gloss."""
    return _CERTAIN_DAY.search(time) is not None and not time.startswith(("from", "till", "until", "before", "after"))


def is_lasting(time: str) -> bool:
    """ "august", "the 14th", "afternoons"; not "till 12" or "evening", which are of a day that is not named."""
    return bool(_A_DAY.search(time) or re.search(rf"{_NTH}|\b{_PART}(?<=s)\b", time))


def _as_ordinal(day: re.Match[str]) -> str:
    return day[0] + {"21": "st", "22": "nd", "23": "rd", "31": "st"}.get(day["day"], "th")


def _is_pointed_at(tokens: Sequence[Word], run: _Run) -> bool:
    """A "that" points at no date and no plural: in "I said that Mondays are bad" it begins a clause."""
    before, named = tokens[run.start - 1].norm, _words(tokens[run])
    by_itself = _A_DATE.search(named) or re.search(rf"(?:{_FULL_DAY}|{_PART}|weekend)s\b", named)
    return before in _CLASS["pointing"] and not (before == "that" and by_itself)


@lru_cache(maxsize=256)
def _parsed(text: str) -> tuple[list[Word], list[_Run], str]:
    """In the language in which most of the text is a time: a scrap has no other words to tell which it is."""
    codes = sorted((each.code for each in locales()), key=lambda code: code != ENGLISH.code)
    if language_of(_SHORT_DAY.sub("", text)) == ENGLISH.code:  # where Mo and Mai are people
        del codes[1:]
    read = [(tokens := [*_EDGE, *glossed(text, code), *_EDGE], list(_runs(tokens, text)), code) for code in codes]
    return max(read, key=lambda each: sum(_length(token) for run in each[1] for token in each[0][run]))


def _length(token: Word) -> int:
    """A last dot counts only where it makes a date: "5.1."."""
    return len(token.raw if token.raw.count(".") > 1 else token.raw.strip("."))


def _runs(tokens: Sequence[Word], text: str) -> Iterator[_Run]:
    """The longest runs of words that name a time; "and" joins only behind "between"."""
    likely = (at for at, each in enumerate(tokens) if _may_name_time(each.norm))
    cores = {at for at in likely if _names_time(tokens, at) and not _counts(tokens[at], text)}
    cores = cores or {at for at, each in enumerate(tokens) if each.norm == "week" and tokens[at - 1].norm in _WHICH}
    end = 0
    for start in range(max(cores, default=-1) + 1):
        word = tokens[start].norm
        opens = word in _CLASS["opening"] and (word not in _CLASS["before_of"] or tokens[start + 1].norm == "of")
        if start < end or not (opens or start in cores):
            continue
        end, between = start, False
        while end in cores or tokens[end].norm in _INSIDE or (between and tokens[end].norm == "and"):
            between = tokens[end].norm == "between" or (between and tokens[end].norm != "and")
            end += 1
        last = max(cores.intersection(range(start, end)), default=None)
        while last is not None and end - 1 > last and tokens[end - 1].norm not in _CLASS["closing"]:
            end -= 1
        alone = cores.isdisjoint(range(start, end - 1))
        if last is not None and not (alone and _A_THING.fullmatch(_words(tokens[end - 1 : end + 1]))):
            yield slice(start, end)


def _counts(token: Word, text: str) -> bool:
    return token.norm[-1].isdigit() and COUNTED.match(text, token.end) is not None


@lru_cache(maxsize=4096)
def _may_name_time(word: str) -> bool:
    return word == "week" or bool(_CORE.fullmatch(word) or _NUMBER.fullmatch(word))


def _names_time(tokens: Sequence[Word], at: int) -> bool:
    word, raw, *_ = tokens[at]
    before, after = tokens[at - 1].norm, tokens[at + 1].norm
    if raw in ENGLISH.unsure_weekdays:
        return before in ("free", "busy") or after in _CLASS["after_a_day"]
    if word != raw.lower() and raw.lower() in SHORT_WEEKDAYS:  # "So ist es" names no Sunday
        return after != "?" or before not in ("", ".")
    if raw in ENGLISH.unsure_months:
        return before[:1].isdigit()
    if _CORE.fullmatch(word):  # "for three nights" is how long, and not every night
        return not (word == "nights" and tokens[at - 2].norm in ENGLISH.around["lasting"] and count_of(before))
    if not _NUMBER.fullmatch(word):
        return word == "week" and (
            after in _CLASS["after_a_week"] or (after in ("before", "after") and _may_name_time(tokens[at + 2].norm))
        )
    if after in _TO or "-" in word or after in ("and", "or") or (raw.endswith(".") and after in (",", "/")):
        near = _words(tokens[at - 1 : at + 4])  # "11 to 14 May", "4 to 5:30", "Sat 10-12"
        hours = any(each.kind == "span" and each.is_sure for each in clock_times(near))
        last = at + 2 + bool(re.fullmatch(_DAY, tokens[at + 2].norm))  # "Friday 12 to Sunday 14 June"
        if hours or _A_DATE.match(_words(tokens[last : last + 3])):
            return True
    led = before in _CLASS["before_a_number"] or _words(tokens[at - 2 : at]) in ("later than", "earlier than")
    led = led or (before in _TO and _A_DATE.fullmatch(_words(tokens[at - 3 : at - 1])) is not None)  # "May 3 through 7"
    nth = raw.endswith(".") and (before in ("on", "the", "-") or after not in ("", "?"))
    return led or nth or after in _CLASS["after_a_number"] or not _MONTHS.isdisjoint((before, after))


def _completed(tokens: list[Word], runs: Sequence[_Run]) -> dict[int, list[Word]]:
    """Phrases by their first token, with what they leave to a neighbour: alone they would hold on all days or none.

    "Mondays, 6 to 8 pm", "Friday, 9 May", "3rd and 4th of May", "Monday and Friday evenings".
    """
    phrases: dict[int, list[Word]] = {}
    last, end = list[Word](), 0
    for run in runs:
        own, between = tokens[run], {each.norm for each in tokens[end : run.start]}
        text, earlier, end = _words(own), _words(last), run.stop
        its_date = between - {"the"} == {","} and re.fullmatch(_DAY, earlier) and _A_DATE.match(text)
        if its_date or (between <= {",", "(", ":", ";", "at"} and _A_DAY.search(earlier) and _has_hours(text)):
            last += own
            continue
        if len(last) == 1 and _shares(last[0], own, listed=between - {"-"} in ({"and"}, {"or"})):
            last += own[1:]
        last = phrases[run.start] = own
    return phrases


def _shares(day: Word, following: Sequence[Word], *, listed: bool) -> bool:
    """Whether what stands behind the next day holds for this one too."""
    both, rest = (day, following[0]), _words(following[1:])
    if all(re.fullmatch(rf"{_NTH}|\d\d?\.?", each.raw.lower()) for each in both):
        return True
    alike = listed and re.fullmatch(rf"{_DAY}(s?) {_DAY}\1", _words(both)) is not None
    return alike and (_has_hours(rest) or re.fullmatch(_PART, rest) is not None)


def _needs_no_from(phrase: Sequence[Word]) -> bool:
    """ "3 to 5 may" does not; "8 till 1" would be any two numbers."""
    if phrase[0].norm != "from" or _TO.isdisjoint(each.norm for each in phrase):
        return False
    return not any(each.kind == "span" and not each.marked for each in clock_times(_words(phrase)))


def _in_english(phrase: Sequence[Word]) -> str:
    """A day keeps its dot where no month tells it from an hour: "bis zum 19."."""
    dated = any(each.norm in _MONTHS for each in phrase)
    kept = (each for each in phrase if each.norm not in ("the", "on", "o'clock") and (dated or each.norm != "in"))
    return " ".join(each.raw if each.norm.isdigit() and not dated else each.norm for each in kept)


def _has_hours(words: str) -> bool:
    """And no day."""
    return not _A_DAY.search(words) and any(each.is_sure for each in clock_times(words))


def _words(tokens: Sequence[Word]) -> str:
    return " ".join(each.norm for each in tokens)
