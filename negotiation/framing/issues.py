"""A question in words becomes issues with options, facts and times, without a language model; English and German.

"What day should we meet in June, and what should be on the menu?" asks for a DAY and a SUBSET. Nothing here knows
a story; what cannot be read is an open CHOICE that the twins fill.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from pydantic import Field

from negotiation.framing.asks import Ask, ListItem, Wanted, named
from negotiation.framing.reader.names import stems
from negotiation.framing.reader.outline import Outline
from negotiation.framing.reader.tagger import marks_in
from negotiation.framing.time_windows import DayWindow, read_window
from negotiation.framing.times import TIME_BEGINS, Interval, Setting, hours_of, is_time, span, spans_of
from negotiation.framing.wording import find, pattern, sentences, split, without
from negotiation.options.candidates import MOST_CANDIDATES, local_midnight
from parley.ballots import Candidate, Issue, IssueKind
from parley.errors import RequestError
from parley.language.amounts import prices_in
from parley.language.locale import WEEKDAYS, day_word, unit
from parley.language.temporal import date_forms
from parley.language.temporal.hours import Minutes
from parley.language.temporal.shorthand import minutes_of
from parley.language.words import folded, words
from parley.records import Value

DEFAULT_DAYS = 28
_MOST_PARTS = 100  # each is compared with the others
_WORKING_DAY = (9 * 60, 17 * 60)
_AFTER_WORK = 19 * 60


class OpenQuestion(Value):
    """An open question, who it is put to (uid -> name), and where and when."""

    question: str
    participants: Mapping[str, str] = Field(default_factory=dict)
    asked_at: datetime
    timezone: str = "UTC"

    @property
    def first_names(self) -> dict[str, str]:
        """In lower case -> uid. An id is often what somebody is called."""
        called = {name.partition(" ")[0].casefold(): uid for uid, name in self.participants.items()}
        return {uid: uid for uid in self.participants if len(uid) > 2} | called

    @property
    def today(self) -> date:
        return self.asked_at.astimezone(ZoneInfo(self.timezone)).date()


def read_issues(asked: OpenQuestion) -> tuple[Issue, ...]:
    """The issues the question asks for, each name once; at least one.

    Raises RequestError when it asks who does what without saying what there is to do, or lists too much.
    """
    if max(len(pattern(each).findall(asked.question)) for each in ("[,;?]|: |<or>", r"\d[\d:.-]*")) > _MOST_PARTS:
        raise RequestError("the question lists too much to be read", what_to_do="give its options in `issues`")
    asked, issues = _handed_out(asked)
    question, shortlists = _shortlists(asked)
    outline = Outline(question, marks_in(question))
    setting = Setting(outline.rest, asked.today, asked.timezone)
    around = asked.model_copy(update={"question": outline.rest})
    shares_work = any(ask.wanted == "tasks" for ask in outline.asks)
    for ask in outline.asks:
        if shares_work and _only_lists_people(ask, asked):
            continue
        if ask.wanted == "tasks":
            work = [each for each in ask.items if each.label.casefold() not in asked.first_names]  # "Ana has 2 hours"
            issues += [issue_of(task, asked) for task in _tasks(work)]
        else:
            times = [each if ask.wanted == "time" else _time_of(each) for each in ask.items]
            issues.append(issue_of(ask, around, spans_of(times, setting) if times else ()))
    if shares_work and all(i.kind is not IssueKind.ASSIGNMENT for i in issues):
        raise RequestError(
            "the question asks who does what, but not what there is to do",
            what_to_do="list the tasks after a colon, as in: Who does what: website, budget, catering?",
        )
    return named_apart(_shortlisted(each, shortlists) for each in issues) or (Issue(name="answer"),)


def with_their_facts(given: Sequence[Candidate], asked: OpenQuestion) -> tuple[Candidate, ...]:
    """Options that the planner gave by name, each with what the question says about it; a label's price holds.

    The long name of another is no fact of this one; a short one may be an ingredient.
    """
    question, said = asked.question, stems(asked.question)
    things = (each for each in given if not (each.facts or (each.start and is_time(each.label))))
    priced = {each.id for each in given if prices_in(each.label)}
    bare = {each.id: name for each in things if (name := stems(each.label)) <= said}
    asks = Outline(question, marks_in(question)).asks if sum(map(bool, bare.values())) > 1 else ()
    read = [(stems(item.label), item) for ask in asks for item in ask.items]

    def facts(id: str, name: set[str]) -> tuple[str, ...]:
        alike = [item for called, item in read if called & name and name <= stems(item.text)]
        meant = [item for called, item in read if called == name] or alike
        told = (each for each in meant[0].facts if stems(each) - name) if len(meant) == 1 else ()
        others = [other for other in bare.values() if len(other) > 2 and other != name]
        own = (each for each in told if not any(other <= stems(each) for other in others))
        return tuple(each for each in own if not (id in priced and prices_in(each)))

    return tuple(x.model_copy(update={"facts": facts(x.id, bare[x.id])}) if x.id in bare else x for x in given)


def open_issue(name: str, asked: OpenQuestion, kind: IssueKind | None = None) -> Issue:
    """An issue the planner named without options: its kind by its name, its window by the question."""
    ask = named(name, name)
    if kind is not None:
        ask.wanted = _WANTED[kind]
    return issue_of(ask, asked).model_copy(update={"name": name})


def issue_of(ask: Ask, asked: OpenQuestion, spans: Sequence[Interval | None] = ()) -> Issue:
    """The issue of one ask. `spans`: the time of each of its items."""
    name = " ".join(ask.name.strip(" ?.!,").split())[:80] or "answer"
    people = _people(ask.items, asked)
    if people or (ask.wanted == "task" and not ask.items):
        everybody = tuple(Candidate(id=uid, label=called) for uid, called in sorted(asked.participants.items()))
        minutes = minutes_of(ask.clause)
        hours = minutes / 60 if minutes else None
        return Issue(name=name, kind=IssueKind.ASSIGNMENT, candidates=people or everybody, hours=hours)
    if ask.wanted == "whether":
        return Issue(name=name, candidates=(Candidate(id="yes", label="yes"), Candidate(id="no", label="no")))
    if ask.wanted == "time" and not ask.items:
        return _open_time(name, f"{ask.clause}; {asked.question}", asked)
    candidates = _candidates(ask.items, spans)
    if (
        ask.items
        and ask.wanted != "some"
        and (all(is_time(item.label) for item in ask.items) or (ask.wanted == "time" and all(spans)))
    ):
        return Issue(name=name, kind=IssueKind.DAY, candidates=candidates)
    if ask.wanted != "some":
        return Issue(name=name, candidates=candidates)
    personal = find("<personal>", f"{name}; {asked.question}") is not None
    return Issue(name=name, kind=IssueKind.SUBSET, candidates=candidates, seats=ask.seats, personal=personal)


def named_apart(issues: Iterable[Issue]) -> tuple[Issue, ...]:
    """What is asked twice is asked once; other issues of one name are numbered."""
    once: dict[str, Issue] = {}
    for issue in issues:
        if not any(_asks_the_same(issue, each) for each in once.values()):
            name = issue.name if issue.name not in once else f"{issue.name} ({len(once) + 1})"
            once[name] = issue.model_copy(update={"name": name})
    return tuple(once.values())


def _asks_the_same(one: Issue, other: Issue) -> bool:
    """ "Let's hike in May. Which day?" asks for one day, however it is called."""
    only_time = one.kind is IssueKind.DAY and all(pattern("<time>").fullmatch(each.name) for each in (one, other))
    return one == other or (only_time and one == other.model_copy(update={"name": one.name}))


_WANTED: Mapping[IssueKind, Wanted] = {
    IssueKind.CHOICE: "one",
    IssueKind.SUBSET: "some",
    IssueKind.DAY: "time",
    IssueKind.ASSIGNMENT: "task",
}


def _tasks(items: Sequence[ListItem]) -> list[Ask]:
    """An effort may be said once for "each", and its unit once: "four hours, the figures about ten"."""
    efforts = [item.text for item in items if minutes_of(item.text)]
    shared = next((each for each in efforts if find("<each>", each)), "")
    unit = " hours" if efforts else ""
    told = (x.text if x.text in efforts else shared or ", ".join(x.facts) + unit for x in items)
    return [Ask(item.label, "task", effort) for item, effort in zip(items, told, strict=True)]


def _shortlists(asked: OpenQuestion) -> tuple[str, dict[str, tuple[Candidate, ...]]]:
    """The question without the brackets of "who drives (Ana or Ben)", and each such clause with its people."""
    question, found = asked.question, dict[str, tuple[Candidate, ...]]()
    for hit in pattern(r"<who> (?!<modal> <we>)([^(),;:?]+) \(([^()]+)\)").finditer(question):
        if people := _shortlist(hit[2], asked):
            found[hit[1]] = people
            question = question.replace(hit[0], hit[0].partition(" (")[0])
    return question, found


def _shortlist(names: str, asked: OpenQuestion) -> tuple[Candidate, ...]:
    """Of "Ana, Ben or Cleo"; empty unless all of them take part."""
    ids = {asked.first_names.get(each.casefold(), "") for each in split(",|<or>", names)}
    several = len(ids) > 1 and all(ids)
    return tuple(Candidate(id=uid, label=asked.participants[uid]) for uid in sorted(ids)) if several else ()


def _handed_out(asked: OpenQuestion) -> tuple[OpenQuestion, list[Issue]]:
    """The question without "the slides go to Ana or Ben; the talk to Ben or Cleo", and those tasks, if several."""
    rest, tasks = asked.question, list[Issue]()
    for clause in (one for each in sentences(asked.question) for one in split("[;:]", each)):
        hit = pattern(r"(?:<and> )?(?:<article> )?(.{1,80}?)(?: goes| go| geht| gehen)? (?:to|an) ((?:\w+,? ){2,}\w+)")
        if (told := hit.fullmatch(clause)) and (people := _shortlist(told[2], asked)):
            tasks.append(Issue(name=told[1], kind=IssueKind.ASSIGNMENT, candidates=people))
            rest = rest.replace(clause, "")
    return (asked.model_copy(update={"question": rest}), tasks) if len(tasks) > 1 else (asked, [])


def _shortlisted(issue: Issue, shortlists: Mapping[str, tuple[Candidate, ...]]) -> Issue:
    meant = [people for clause, people in shortlists.items() if stems(issue.name) <= stems(clause)]
    if len(meant) != 1 or issue.kind is IssueKind.DAY or (issue.candidates and issue.kind is not IssueKind.ASSIGNMENT):
        return issue
    return issue.model_copy(update={"kind": IssueKind.ASSIGNMENT, "candidates": meant[0]})


def _only_lists_people(ask: Ask, asked: OpenQuestion) -> bool:
    """ "Out of Ana, Ben and Cleo, who ..." asks nothing by itself, as "Ana or Ben?" would."""
    if (
        ask.wanted == "tasks"
        or not ask.items
        or any(each.label.casefold() not in asked.first_names for each in ask.items)
    ):
        return False
    return not any(find(rf"\b{re.escape(each.label)},? <or>", asked.question) for each in ask.items)


def _time_of(thing: ListItem) -> ListItem:
    """Those of its words that may tell when it takes place."""
    return thing if is_time(thing.label) else ListItem("", thing.facts if any(map(_is_dated, thing.facts)) else ())


def _is_dated(fact: str) -> bool:
    """It takes place then: not "closed on Monday", not "built in May"."""
    return find(f"^(?:<tells> (?:<offer> |free |frei )?)?(?:{TIME_BEGINS})", fact) is not None


def _people(items: Sequence[ListItem], asked: OpenQuestion) -> tuple[Candidate, ...]:
    """Where each item begins with another participant, "Ana drives or Ben drives", a task is given away."""
    found = {asked.first_names.get(item.label.partition(" ")[0].casefold()): item for item in items}
    people = tuple(Candidate(id=uid, label=item.label[:300]) for uid, item in found.items() if uid)
    return people if len(people) == len(items) else ()


def _candidates(items: Sequence[ListItem], spans: Sequence[Interval | None]) -> tuple[Candidate, ...]:
    """Items of one name are called by all their words."""
    labels = Counter(item.label.casefold() for item in items)
    found: dict[str, Candidate] = {}
    for item, when in zip(items, spans, strict=True):
        label = (item.label if labels[item.label.casefold()] == 1 else item.text)[:300]
        id = _time_id(when) if when and is_time(label) and _time_id(when) not in found else label.casefold()[:128]
        start, end = when or (None, None)
        found[id] = Candidate(id=id, label=label, start=start, end=end, facts=tuple(filter(words, item.facts)))
    return tuple(found.values())


def _time_id(when: Interval) -> str:
    return f"{when.start:%Y-%m-%d}" if when.start.time() == time() else f"{when.start:%Y-%m-%dT%H:%M}"


def _open_time(name: str, text: str, asked: OpenQuestion) -> Issue:
    """Whole days are the twins' to propose. Weekends, Saturdays, evenings and hours of a window are listed here."""
    tomorrow = asked.today + timedelta(days=1)
    window = read_window(without("<which> <time>", text), asked.today)
    window = window or DayWindow(tomorrow, tomorrow + timedelta(days=DEFAULT_DAYS))
    days = [window.first + timedelta(days=n) for n in range(min(window.count, 366))]
    if find(rf"\b(?:{unit('weekend')}|{unit('week')})s?$", name):
        begins, more = (5, 1) if find(unit("weekend"), name) else (0, 6)
        times = [_time(day, more, None, asked) for day in days if day.weekday() == begins]
    else:
        hours, fallbacks = _hours(name, text, len(days))
        wanted = _weekdays(name, text) or range(5 if len(hours) > 1 and len(days) > 2 and hours[0][0] < 17 * 60 else 7)
        listed = hours or ([None] if len(wanted) < 7 else [])
        times = [_time(day, 0, each, asked) for day in days if day.weekday() in wanted for each in listed]
        late = (_time(day, 0, each, asked) for day in days if day.weekday() in wanted for each in fallbacks)
        times += [each.model_copy(update={"fallback": True}) for each in late]
    if times:
        return Issue(name=name, kind=IssueKind.DAY, candidates=tuple(times[:MOST_CANDIDATES]))
    first, after = (local_midnight(day, asked.timezone) for day in (window.first, window.after))
    return Issue(name=name, kind=IssueKind.DAY, not_before=first, not_after=after)


def _weekdays(name: str, text: str) -> Sequence[int]:
    """Those that are asked for, from Monday = 0: "which Saturday", "a weekday", "on one of the weekends"."""
    some = r"(?:^|\b(?:a|any|one of the|einem|ein) )"
    told = name if find("<not>", text) else f"{name}; {text}"
    if day := find(f"{some}(<weekday>)", told):
        return [WEEKDAYS[folded(day[1])]]
    return (
        (5, 6) if find(some + day_word("weekend"), told) else range(5) if find(some + day_word("weekday"), told) else ()
    )


def _hours(name: str, text: str, days: int) -> tuple[list[Minutes], list[Minutes]]:
    """The hours that are named; for something short within a fortnight, every full hour at which it fits into them.

    Where none are named those of the working day, and second an evening to fall back on.
    """
    length = minutes_of(text)
    hours = hours_of(text, length, clocked=True) or hours_of(name, length)
    if length is None or length > 4 * 60 or days > 14:
        return [hours] if hours else [], []
    start, end = hours or _WORKING_DAY
    starts = range(start, max(start, end - length) + 1, 60 if days <= 7 else 120)
    return [(at, at + length) for at in starts], [] if hours else [(_AFTER_WORK, _AFTER_WORK + length)]


def _time(day: date, more: int, hours: Minutes | None, asked: OpenQuestion) -> Candidate:
    last = day + timedelta(days=more)
    when = span(date_forms.Days(day, last), hours, asked.timezone)
    label = f"{day:%A} {day.day} {day:%B}" + (f" to {last:%A} {last.day} {last:%B}" if more else "") + f" {last:%Y}"
    label += f", {when.start:%H:%M} to {when.end:%H:%M}" if hours else ""
    return Candidate(id=_time_id(when), label=label, start=when.start, end=when.end)
