"""Match options without an LLM.

An option is rated only by the entries about that very thing or its kind in the tables, by soft limits, and by earlier
choices on that very option.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from copy import replace
from datetime import datetime
from functools import lru_cache
from typing import NamedTuple

from actors.representing.judging.request import (
    MatchRequest,
    MatchResult,
    add_leanings,
    cite_limit,
    find_list,
    is_in_force,
    quote_person,
)
from actors.representing.judging.threads import run_scoring
from actors.representing.speaking import get_liked
from offline.matching.tables import LimitChecker
from offline.text.kinds import is_asked_for
from offline.text.labels import ParsedLabel, read_heading, read_label
from offline.text.subjects import Subject, read_subject
from offline.text.tables import load_tables, normalise
from offline.text.topics import find_topics_by_list
from parley.attributes import TOPICS, Price, Topic
from parley.options import NO_OPINION, Expense, Option, OptionList, make_option
from parley.profile.agenda import subtract
from parley.profile.decisions import NOT_CHOSEN_SCORE, USUAL_STRENGTH
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.facts import Knowledge
from parley.profile.money import PriceLimit
from parley.profile.tastes import Leaning, Opinion, Preference
from parley.profile.work import Skill
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import Verdict
from parley.schedule import expand
from parley.text.quotation import quote_text
from parley.text.words import collect_stems, measure_overlap, split_words, stem

# How far an entry carries over to an option. What fits only partly counts for `_INFERRED_WEIGHT`.
_SAME = 1.0
_SYNONYM = 0.9
_KIND = 0.8
_PARTLY = 0.5

_INFERRED_WEIGHT = 0.35
_ENTRIES_PER_OPTION = 4
_SKILL_WEIGHTS = {"none": -0.8, "beginner": -0.2, "competent": 0.6, "expert": 0.9}
_FILLERS = frozenset({"a", "an", "the", "we", "should", "use", "have"})
_GENERAL_STEMS = collect_stems(
    "playing watching reading listening visiting working using eating drinking movie film novel book music holiday trip"
)
_MAX_SUBJECT_WORDS = 6
_EXCEEDED_WEIGHT = -0.4
_DELEGATED_WEIGHT = -0.4  # Whoever wants a task is a little against giving it to somebody else.
_EARLIER_WEIGHT = 0.8  # of a choice for another question
_PASSED_OVER_WEIGHT = 0.25  # What lost to one thing there may well beat another.


class OfflineMatcher:
    """Checks and rates options by the tables."""

    async def match(self, request: MatchRequest) -> MatchResult:
        """Give a verdict on each option. It reads no debate and strikes no line."""
        return MatchResult(await run_scoring(lambda: _judge_all(request)))


class Ground(NamedTuple):
    """An entry or a choice, by ID, that speaks for an option or against it. `leaning` is from -1 to 1."""

    id: str
    leaning: float
    reason: str
    at: datetime


def _judge_all(request: MatchRequest) -> list[Verdict]:
    """Give a verdict on what each option of the draft stands for."""
    question = request.question
    topics = find_topics_by_list(question)
    subjects = [read_subject(question, find_list(question, option), option) for option in request.draft.options]
    return [_judge(request, subject, topics.get(subject.list_name, TOPICS)) for subject in subjects]


def _judge(request: MatchRequest, subject: Subject, topics: Collection[Topic]) -> Verdict:
    """Check an option's open limits, and add up what speaks for and against it."""
    profile = request.profile
    question = request.question
    option = subject.option
    entries = [entry for entry in profile.current if is_in_force(entry, option, question.asked_at)]
    grounds = weigh_entries(entries, subject, question)
    if subject.kind == "tasks" and option.facts.tasks and not option.facts.select(profile.person).tasks:
        return _sum_up(option, [ground._replace(leaning=ground.leaning * _DELEGATED_WEIGHT) for ground in grounds])

    known = [(entry, entry.value) for entry in entries if isinstance(entry.value, Knowledge)]
    known = [(entry, fact) for entry, fact in known if _names(subject.label, fact.subject)]
    checker = LimitChecker(profile, question, _add_known_price(subject, [fact for _, fact in known]), topics)
    exceeded = [entry for entry in entries if entry.value.is_soft_limit and checker.check(entry) == "violated"]
    grounds += [_cite(entry, _EXCEEDED_WEIGHT) for entry in exceeded]

    closures = [entry for entry, fact in known if _is_closed(fact, option, question)]
    grounds = [_cite(entry, -1) for entry in closures] or _add_earlier_choice(grounds, request, subject)
    open_limits = request.open_limits.get(option.id, ())
    checked = [(entry, checker.check(entry)) for entry in open_limits]
    doubted = [entry for entry, status in checked if status == "unknown"]
    for entry in profile.limits:  # The facts have only an option's lowest price, so code has not cleared a budget.
        is_budget = isinstance(entry.value, PriceLimit) and entry in entries and entry not in open_limits
        if is_budget and checker.check(entry) == "unknown":
            doubted.append(entry)
    return replace(
        _sum_up(option, grounds),
        vetoes=[cite_limit(entry) for entry, status in checked if status == "violated"],
        doubts=[cite_limit(entry) for entry in (*doubted, *closures)],
    )


def _sum_up(option: Option, grounds: Sequence[Ground]) -> Verdict:
    """Return the verdict that grounds add up to. Its reason is that of the strongest on the side that prevails."""
    rating = add_leanings(ground.leaning for ground in grounds)
    if rating is None:
        return Verdict(option=option.id)

    ranked = sorted(grounds, key=lambda ground: ground.leaning, reverse=rating >= NO_OPINION)
    return Verdict(
        option=option.id,
        rating=rating,
        supporting=tuple(dict.fromkeys(ground.id for ground in ranked if ground.leaning > 0)),
        against=tuple(dict.fromkeys(ground.id for ground in ranked if ground.leaning < 0)),
        reason=ranked[0].reason,
    )


def _names(label: str, name: str) -> bool:
    """Return whether a label has every word of a name."""
    return bool(collect_stems(name)) and collect_stems(name) <= collect_stems(label)


def _add_known_price(subject: Subject, known: Sequence[Knowledge]) -> Subject:
    """Give an option without costs the latest price that the person knows of it, if any."""
    prices = [Price(amount=fact.price, currency=fact.currency, per="person") for fact in known if fact.price]
    facts = subject.option.facts
    if facts.costs or not prices:
        return subject
    facts = replace(facts, costs=[Expense(label="Price", price=prices[-1])])
    return subject._replace(option=replace(subject.option, facts=facts))


def _is_closed(fact: Knowledge, option: Option, question: RoomQuestion) -> bool:
    """Return whether something known is an obstacle, such as a closure, that has no times or covers the option's."""
    if not (fact.is_obstacle and (fact.intervals or fact.recurrences)):
        return fact.is_obstacle

    times = [time for meeting in option.facts.meetings for time in meeting.list_times(question.zone, question.asked_at)]
    closed = list(fact.intervals)
    for time in times:
        closed += [found for rule in fact.recurrences for found in expand(rule, time, question.zone) or ()]
    left = subtract([(time.start, time.end) for time in times], [(time.start, time.end) for time in closed])
    return bool(times) and not left


def _add_earlier_choice(grounds: list[Ground], request: MatchRequest, subject: Subject) -> list[Ground]:
    """Add the person's latest score for an option with the same label.

    One for the same question replaces all that they stated before it. One for another question counts less, and not
    at all for a label that means nothing alone, such as "Yes", "Room 2" or who does a task.
    """
    label = subject.option.label
    stands_alone = subject.kind == "choice" and label == subject.label and not any(map(str.isdigit, label))
    for id, choice in reversed(request.profile.precedents.items()):
        scores = [option.score for option in choice.options if option.label.casefold() == label.casefold()]
        is_same_question = choice.question.casefold().startswith(request.question.text.casefold())
        if not (scores and (is_same_question or stands_alone)):
            continue

        leaning = (scores[0] / NO_OPINION - 1) * min(1, choice.strength / USUAL_STRENGTH)
        if is_same_question:
            grounds = [ground for ground in grounds if ground.at > choice.at]
        else:
            leaning *= _PASSED_OVER_WEIGHT if scores[0] == NOT_CHOSEN_SCORE < choice.best.score else _EARLIER_WEIGHT
        reason = f"For {quote_text(choice.question)} you gave it {scores[0]:g} of 5. {quote_person(choice.why)}"
        return [*grounds, Ground(id, leaning, reason.strip(), choice.at)]
    return grounds


class _View(NamedTuple):
    """Something that an entry speaks for or against. `weight` is from -1 to 1."""

    entry: ProfileEntry
    text: str
    weight: float


def weigh_entries(entries: Iterable[ProfileEntry], subject: Subject, question: RoomQuestion) -> list[Ground]:
    """Return a ground for each taste, opinion or skill that names the option or, failing that, its kind.

    An option that is only a time gets none: times are rated by arithmetic.
    """
    if subject.kind == "times":
        return []

    grounds: list[Ground] = []
    matches: list[tuple[float, _View]] = []
    for entry in entries:
        for view in _list_views(entry):
            fit = _measure_fit(view, subject, question.text) if view.weight else 0
            if fit:
                matches.append((fit, view))
        if ground := _weigh_opinion(entry, subject):
            grounds.append(ground)

    matches.sort(key=lambda match: -match[0])
    for fit, view in matches[:_ENTRIES_PER_OPTION]:
        if fit >= 0.85 * matches[0][0]:  # What names the option outweighs what names its kind.
            grounds.append(_cite(view.entry, view.weight, _PARTLY if _says_more(subject, view.text) else fit))
    return grounds


def _list_views(entry: ProfileEntry) -> Iterator[_View]:
    """Yield the things that a skill or a taste speaks for or against, each with its weight."""
    value = entry.value
    if isinstance(value, Skill):
        yield _View(entry, value.name, _SKILL_WEIGHTS[value.level])
    elif isinstance(value, Preference):
        weight = 1 / value.rank if value.rank and value.score > 0 else value.score
        yield _View(entry, value.subject, value.weigh(weight))
        if value.over and value.score > 0:
            yield _View(entry, value.over, -0.2)


def _measure_fit(view: _View, subject: Subject, question: str) -> float:
    """Return how far an entry carries over to an option, or 0 if it is about something else."""
    text = subject.label if read_label(subject.text).is_prose else subject.text
    fit = _compare(view.text, text, is_task=subject.kind == "tasks")
    if not fit and _is_same_topic(view.text, text, question):
        fit = _SYNONYM
    if isinstance(view.entry.value, Skill) and subject.kind != "tasks":
        return _PARTLY if fit >= _KIND else 0
    return fit


def _is_same_topic(subject: str, option: str, question: str) -> bool:
    """Whether an option is a subject without the words that go without saying.

    "Chess" stands for "playing chess", and after "Which cake?", "carrot" stands for "carrot cake".
    """
    wanted = collect_stems(subject)
    offered = collect_stems(option)
    asked = collect_stems(read_heading(question))
    implied = _GENERAL_STEMS if offered <= asked else _GENERAL_STEMS | asked  # It may list the other options too.

    is_denied = any(part.absent for part in read_label(option).parts)
    return bool(offered) and offered != wanted and offered == wanted - implied and not is_denied


@lru_cache(maxsize=20_000)
def _compare(subject: str, option: str, *, is_task: bool) -> float:
    """Return how far a view of `subject` carries over to an option's text, from 0 (unrelated) to 1 (the same).

    If the option `is_task`, words inside a sentence and related kinds of work count too.
    """
    if subject.casefold() == option.casefold():  # even a stop word, such as "Go"
        return _SAME

    wanted = read_label(subject)
    offered = read_label(option)
    terms = wanted.terms - {"food", "anything"} or wanted.terms

    is_denied = any(part.absent & {*terms, *wanted.unrecognised} for part in offered.parts)
    if is_denied and not terms & offered.contents.certain:
        return 0
    if offered.is_prose and not is_task:  # A sentence may say anything about a word in it.
        return _SAME if split_words(subject) == split_words(option) else 0

    contained = terms <= offered.contents.certain
    has_claims = any(part.absent for part in wanted.parts)
    if measure_overlap(subject, option) == 1 and (contained or is_task or has_claims):
        return _SAME
    if terms and contained and not has_claims and set(wanted.unrecognised) <= set(offered.unrecognised):
        return _SYNONYM if terms <= offered.terms else _KIND

    if is_task:
        return _PARTLY if _is_same_work(wanted, offered) else 0
    dishes = [term for term in offered.terms & wanted.contents.possible if load_tables().sections[term] == "dish"]
    return _PARTLY if "menu" in wanted.contents.certain and dishes else 0  # a typical dish of a cuisine


def _is_same_work(wanted: ParsedLabel, offered: ParsedLabel) -> bool:
    """Whether one names a kind of work that the other is: Python is programming, but not a website."""
    shared = (wanted.terms & offered.contents.certain) | (offered.terms & wanted.contents.certain)
    return any(load_tables().sections[term] == "task" for term in shared)


def _says_more(subject: Subject, name: str) -> bool:
    """Whether a label has a word that neither a name nor the tables account for, as "Jazz at Mia's" does."""
    unread = " ".join(read_label(subject.label).unrecognised)
    return subject.kind != "tasks" and not collect_stems(unread) <= collect_stems(normalise(name))


def _weigh_opinion(entry: ProfileEntry, subject: Subject) -> Ground | None:
    """Weigh an option that says the same as an opinion, or the same with "not". Return None for any other."""
    opinion = entry.value
    if not isinstance(opinion, Opinion) or not opinion.agreement:
        return None

    held = _reduce(opinion.statement)
    offered = _reduce(subject.label)
    if [word for word in held if word != "not"] != [word for word in offered if word != "not"]:
        return None

    sign = 1 if held == offered else -1
    if not held or abs(len(held) - len(offered)) != (sign < 0):
        return None
    return _cite(entry, sign * opinion.weigh(opinion.agreement))


def _reduce(statement: str) -> list[str]:
    """Return a statement's stems without filler words, so that "We should use Postgres" equals "Postgres"."""
    return [stem(word) for word in split_words(statement) if word not in _FILLERS]


def _cite(entry: ProfileEntry, weight: float, fit: float = _SAME) -> Ground:
    """Build the ground that an entry gives an option which it fits so far. `weight` runs from -1 (against) to 1 (for).

    Nothing here can tell whether a condition holds, so an entry with one only fits partly.
    """
    value = entry.value
    is_inferred = fit <= _PARTLY or (isinstance(value, Leaning) and value.condition)
    is_list_item = isinstance(value, Preference) and entry.quote == value.subject  # "Java" alone explains nothing.
    reason = quote_person(entry.wording if is_list_item else entry.quote)
    return Ground(entry.id, weight * (_INFERRED_WEIGHT if is_inferred else fit), reason, entry.stated_at)


def find_likes(
    entries: Iterable[ProfileEntry], profile: Profile, question: RoomQuestion, listed: OptionList
) -> list[ProfileEntry]:
    """Return the likes of the kind that a list asks for, best first, except what a limit rules out."""
    asks_for_more = any(other.name != listed.name and other.kind == "choice" for other in question.lists)
    asked = "" if asks_for_more else question.text
    topics = find_topics_by_list(question).get(listed.name, TOPICS)

    liked = []
    for entry in entries:
        value = entry.value
        if not (
            isinstance(value, Preference) and get_liked(entry) and len(value.subject.split()) <= _MAX_SUBJECT_WORDS
        ):
            continue
        if is_asked_for(value.subject, value.category, listed.name, asked):
            liked.append((-value.score, value.subject, entry))
    liked.sort(key=lambda like: like[:2])
    return [entry for _, name, entry in liked if not is_ruled_out(name, profile, question, listed.name, topics)]


def is_ruled_out(
    name: str, profile: Profile, question: RoomQuestion, list_name: str = "", topics: Collection[Topic] = TOPICS
) -> bool:
    """Return whether the thing with this name, on a list with these topics, surely breaks a hard limit."""
    option = make_option(name)
    checker = LimitChecker(profile, question, Subject(option, name, name, list_name), topics)
    limits = [entry for entry in profile.limits if not entry.doubt and is_in_force(entry, option, question.asked_at)]
    return any(checker.check(entry) == "violated" for entry in limits)
