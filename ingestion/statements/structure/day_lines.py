"""Lines and rows that say of a day when somebody has time then: "Mittwoch: ab 15 Uhr", "| Sat | free all day |"."""

import re

from ingestion.statements.grammar.availability import FREE, TAKEN, available, leaning
from ingestion.statements.grammar.noted import Noted, said_in
from ingestion.statements.grammar.passage import Passage
from parley.language.locale import in_any
from parley.language.temporal.hours import clock_times, hours_in, without_hours
from parley.language.temporal.phrases import begins_with_time, names_a_day, times_in
from parley.language.words import words

_OFFERING = ("offering", "only", "best", "hedge", "free", "small", "listing", "bound")
_NO_EVENT = re.compile(rf"\b{in_any(lambda each: [x for key in _OFFERING for x in each.availability.get(key, ())])}\b")
_YES = re.compile(rf"[✓✔✅]|{in_any(lambda each: each.availability.get('yes', ()))}\b")
_NO = re.compile(rf"[✗✘❌]|{in_any(lambda each: each.availability.get('no', ()))}\b")


def read_day(line: Passage, key: Passage, value: Passage) -> list[Noted] | None:
    """What a line notes whose key is a time; None where it is none. An "x" ticks a cell, and crosses a line out."""
    if not (days := times_in(key.text)):
        return None
    told = value.text.strip().lower()
    yes = _YES.match(told)
    said = leaning(told, "en") or (TAKEN if _NO.match(told) else None)
    clauses = re.split(r"\s*(?:[,;()]|\.(?!\d))\s*", told[yes.end() if yes else 0 :].lstrip(" ,;:("))
    clause = next(filter(_hours, clauses[:1] if said and said.polarity < 0 else clauses), "")  # "no, maybe evenings"
    hours = _hours(clause)
    if told == "x":
        lean = FREE if line.text.startswith("|") else TAKEN
    elif hours and _NO.match(clause):  # "yes, not before 10"
        lean = TAKEN
    else:
        offered = yes or (hours and (begins_with_time(clause) or _only_offers(clause, hours)))
        lean = said or (FREE if offered else None)
    return said_in(line, (available(day, lean, hours) for day in days)) if lean else []


def _only_offers(clause: str, hours: str) -> bool:
    """Nothing is named that happens then: "erst ab 15 Uhr", but not "choir at 19:00"."""
    return not words(_NO_EVENT.sub("", clause.partition(hours)[0]))


def _hours(clause: str) -> str:
    """Its words for a time of day: "ab 15 uhr", "10-12", "after work"; none that it excepts."""
    if clause[:1].isdigit() and clock_times(clause):
        return clause
    if times := times_in(clause):
        timed = (each for each in times if hours_in(each.english) and not names_a_day(each.english))
        return next((each.written for each in timed if "except" not in each.behind + each.english), "")
    return clause if clause and not without_hours(clause).strip() and hours_in(clause) else ""
