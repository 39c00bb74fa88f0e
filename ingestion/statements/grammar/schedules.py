"""Sentences that say when somebody has time and nothing else: "Abends kann ich nicht, außer freitags".

The tagger marks times one by one, but exceptions, bounds and "only" are about how they combine. Here every word has
to be a time or stand in a locale's `[availability]`, but for a closing remark; other sentences are the tagger's.
"""

import re
from collections.abc import Iterator
from datetime import date
from functools import cache
from typing import NamedTuple

from ingestion.statements.grammar.availability import FREE, TAKEN, Leaning, available, leaning, wording
from ingestion.statements.grammar.noted import Noted, said_in
from ingestion.statements.grammar.passage import Passage
from parley.language.locale import language, locales, one_of
from parley.language.temporal.dates import read_days
from parley.language.temporal.hours import hours_in
from parley.language.temporal.phrases import TimePhrase, time_spans, times_in
from parley.language.temporal.weekdays import weekdays_in

_LONGEST = 160  # chars
_NEVER = Leaning(-1, 1.0)
_KNOWN = ("cannot", "engaged", "free", "taken", "not", "only", "best", "hedge", "all", "working", "small")


class _Part(NamedTuple):
    """A clause. `rest`: its words that are no time, as `leaning` takes them. `exceptions` are not in `text`."""

    text: str
    rest: str
    exceptions: list[TimePhrase]


def read_schedule(sentence: Passage) -> list[Noted]:
    """All times of the sentence, each with its sign; nothing unless all of it is understood."""
    if len(sentence.text) > _LONGEST or "?" in sentence.text or not _cue().search(sentence.text.lower()):
        return []
    for code in (each.code for each in locales() if sentence.language in ("", each.code)):
        text = sentence.text
        for written, meant in language(code).shorthand.get("availability", {}).items():
            text = re.sub(rf"\b(?:{written})(?!\w)", meant, text, flags=re.IGNORECASE)
        for core in _cores(text, code) if time_spans(text) else ():
            parts = list(_parts(core, code))
            if not _is_scrap(parts, code) and all(told := [_noted(part, code) for part in parts]):
                return said_in(sentence, (each for part in told for each in part))
    return []


def _cores(text: str, code: str) -> Iterator[str]:
    """The text; then, where times combine, without the remarks and reasons behind its last time."""
    yield text
    if any(wording(key, code).search(text.lower()) for key in ("except", "only", "bound")):
        remark = re.compile(rf"[,;(]|{wording('reason', code).pattern}")
        yield from reversed([text[: hit.start()] for hit in remark.finditer(text, time_spans(text)[-1][1])])


@cache
def _cue() -> re.Pattern[str]:
    """Most sentences name no day and no hour, and are not taken apart."""
    return re.compile(rf"\d|{one_of(cue for each in locales() for cue in each.availability.get('time_cues', ()))}")


def _is_scrap(parts: list[_Part], code: str) -> bool:
    """One word beside a time may be a diary's: "Busy morning"."""
    rest = " ".join(each.rest for each in parts)
    return not (" " in rest or any(each.exceptions for each in parts) or wording("only", code).search(rest))


def _turns(part: _Part, code: str) -> bool:
    """Whether a verdict stands apart from the first time, and so may not be its own: "Fridays, never Mondays"."""
    behind = next((part.text[end:] for _, end in time_spans(part.text)), None)
    if behind is None:
        return sum(_lean(_part(each, code), code) is not None for each in re.split("[,;]", part.text)) > 1
    _, *apart = re.split(rf"[,;]|{wording('contrast', code).pattern}", behind)
    return any(_lean(_part(each, code), code) for each in apart)


def _parts(text: str, code: str) -> Iterator[_Part]:
    """Cut at commas and conjunctions, where both sides have a time and say something of it."""
    start = 0
    for mark in re.finditer(rf"[,;]|{wording('joining', code).pattern}", text, re.IGNORECASE):
        head, tail = _part(text[start : mark.start()], code), _part(text[mark.end() :], code)
        if all((each.exceptions or time_spans(each.text)) and _lean(each, code) for each in (head, tail)):
            yield head
            start = mark.end()
    yield _part(text[start:], code)


def _part(text: str, code: str) -> _Part:
    exceptions: list[TimePhrase] = []
    if turn := re.search(wording("except", code).pattern, text, re.IGNORECASE):
        tail, end = text[turn.end() :], 0
        for first, last in time_spans(tail):
            if re.search(r"\w", wording("listing", code).sub("", tail[end:first].lower())):
                break
            end = last
        if exceptions := times_in(tail[:end]):
            text = text[: turn.start()] + tail[end:]
    rest = text
    for first, last in reversed(time_spans(text)):
        only = wording("only", code).match(text[first:last].lower())
        rest = f"{rest[:first]} {only[0] if only else ''} {rest[last:]}"
    words = Passage.whole(rest).norm if code == "en" else rest.lower()
    return _Part(text, " ".join(re.findall(r"[\w\x00'-]+|[:=](?= \w)", words)), exceptions)


def _lean(part: _Part, code: str) -> Leaning | None:
    """Also of what leaves its verb out: "Friday isn't", "anything but Tuesday", "mornings only"."""

    def says(key: str) -> bool:
        return wording(key, code).search(part.rest) is not None

    if says("ambiguous"):
        return None
    if says("working"):
        return None if says("only") or says("not") else TAKEN
    lean = leaning(part.rest, code) or leaning(wording("trailing", code).sub("", part.rest).strip(), code)
    if says("not") and (lean is None or lean.polarity < 0):
        return None if says("best") or says("hedge") else _NEVER
    return lean or (FREE if says("only") or says("elided") or (says("all") and part.exceptions) else None)


def _is_understood(rest: str, code: str) -> bool:
    """Every word is known, and no denial meets another or an "only"."""
    hits = (hit for key in (*_KNOWN, "joining", "listing") for hit in wording(key, code).finditer(rest))
    known = {at for hit in hits for at in range(*hit.span())}
    turns = sum(len(wording(key, code).findall(rest)) for key in ("not", "only"))
    return turns < 2 and all(at in known or char == " " for at, char in enumerate(rest))


def _noted(part: _Part, code: str) -> list[Noted]:
    if not _is_understood(part.rest, code) or _turns(part, code) or (lean := _lean(part, code)) is None:
        return []
    only = re.search(wording("only", code).pattern, part.text, re.IGNORECASE)
    sides = (part.text[: only.start()], part.text[only.end() :]) if only else (part.text, "")
    before, after = (times_in(each) for each in sides)
    if only and lean.polarity > 0:
        times = _restricted(before, TimePhrase(only[0].lower(), "only"), _combined(after, part.rest, code))
    else:
        times = _combined(before + after, part.rest, code)
    exceptions = [_within(each, times[0]) if len(times) == 1 else each for each in part.exceptions]
    if lean.polarity < 0 and not times:  # "never, except on Fridays"
        exceptions = [TimePhrase(*[f"only {each.english}"] * 2) for each in exceptions]
    opposite = FREE if lean.polarity < 0 else _NEVER
    return [*(available(each, lean) for each in times), *(available(each, opposite) for each in exceptions)]


def _combined(times: list[TimePhrase], rest: str, code: str) -> list[TimePhrase]:
    """Hours hold on the days of their clause, unless they are listed beside them: "Tuesdays or mornings"."""
    hours = [each for each in times if _scales(each) == {"hours"}]
    days = [each for each in times if "hours" not in _scales(each)]
    listed = len(wording("and", code).findall(rest.partition(" ")[2])) > len(times) - 2
    if listed or not (hours and days) or len(hours + days) < len(times):
        return times
    return [_joined(day, hour) for day in days for hour in hours]


def _restricted(frames: list[TimePhrase], only: TimePhrase, inner: list[TimePhrase]) -> list[TimePhrase]:
    """Each with its "only". Times before that word say where it holds: "tuesdays only evenings"."""
    if frames and inner:
        return [_joined(frame, only, each) for frame in frames for each in inner]
    return [_joined(only, each) for each in frames + inner]


def _within(exception: TimePhrase, rule: TimePhrase) -> TimePhrase:
    """Of "evenings, except on Fridays": Friday evenings."""
    own, rule = _scales(exception), rule.without_only
    if not own or own & _scales(rule) or "dates" in own:
        return exception
    return _joined(rule, exception) if own == {"hours"} else _joined(exception, rule)


def _scales(time: TimePhrase) -> set[str]:
    dates, rest = read_days(time.english, date(2000, 1, 1))
    named = {"dates": dates, "weekdays": weekdays_in(rest), "hours": hours_in(rest)}
    return {scale for scale, found in named.items() if found}


def _joined(*times: TimePhrase) -> TimePhrase:
    return TimePhrase(" ".join(each.written for each in times), " ".join(each.english for each in times))
