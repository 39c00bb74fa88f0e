"""Match options without an LLM.

An option is rated only by the entries about that very thing or its kind in the tables, and by soft limits.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from offline.matching.tables import check_limits, screen_option
from offline.text.kinds import is_asked_for
from offline.text.labels import ParsedLabel, categorise_terms, read_heading, read_label
from offline.text.tables import load_tables, normalise
from parley.issues import Issue
from parley.issues.request import build_candidate, derive_candidate_id
from parley.options import EVEN_ODDS, Candidate
from parley.profile.assessment import Assessment, is_in_force
from parley.profile.base import CheckContext
from parley.profile.entries import ProfileEntry
from parley.profile.estimates import Estimate, add_up, cite, quote_person
from parley.profile.matching import MatchOption, MatchRequest, MatchResult, is_only_a_time
from parley.profile.tastes import Leaning, Opinion, Preference
from parley.profile.work import Skill
from parley.system.concurrency import run_scoring
from parley.text.words import collect_stems, measure_overlap, split_words, stem

# How far an entry carries over to an option. What fits only partly gives an inferred rating, not a stated one.
_SAME = 1.0
_SYNONYM = 0.9
_KIND = 0.8
_PARTLY = 0.5

_STATED_CONFIDENCE = 0.95
_INFERRED_WEIGHT = 0.35
_ENTRIES_PER_OPTION = 4
_SKILL_WEIGHTS = {"none": -0.8, "beginner": -0.2, "competent": 0.6, "expert": 0.9}
_FILLERS = frozenset({"a", "an", "the", "we", "should", "use", "have"})
_GENERAL_STEMS = collect_stems(
    "playing watching reading listening visiting working using eating drinking movie film novel book music holiday trip"
)
_MAX_SUBJECT_WORDS = 6
_EXCEEDED_WEIGHT = -0.4


class OfflineMatcher:
    """Checks and rates options by arithmetic and the tables."""

    async def match(self, request: MatchRequest) -> MatchResult:
        """Assess each option, in order. It reads no debate and strikes no line."""
        assessments = await run_scoring(lambda: tuple(_assess(request, option) for option in request.options))
        return MatchResult(assessments=assessments)


def _assess(request: MatchRequest, option: MatchOption) -> Assessment:
    """Check an option's hard limits, and add up what times, tastes, skills and soft limits say about it."""
    typed = check_limits(request, option)
    estimates = [typed.estimate, *rate_option(request, option), *_weigh_soft_limits(request, option)]
    return Assessment(checks=typed.checks, estimate=add_up(estimates))


class _Subject(NamedTuple):
    """Something that an entry speaks for or against. `weight` is from -1 to 1."""

    entry: ProfileEntry
    text: str
    weight: float


def rate_option(request: MatchRequest, option: MatchOption) -> list[Estimate]:
    """Return an estimate from each taste, opinion or skill that names the option or, failing that, its kind.

    An option that is only a time gets none: times are rated by arithmetic.
    """
    if is_only_a_time(option):
        return []

    estimates: list[Estimate] = []
    matches: list[tuple[float, _Subject]] = []
    for entry in request.profile.current:
        if not is_in_force(entry, option.candidate, request.asked_at):
            continue
        for subject in _list_subjects(entry):
            fit = _measure_fit(subject, option, request.question) if subject.weight else 0
            if fit:
                matches.append((fit, subject))
        if estimate := _rate_by_opinion(entry, option):
            estimates.append(estimate)

    matches.sort(key=lambda match: -match[0])
    for fit, subject in matches[:_ENTRIES_PER_OPTION]:
        if fit >= 0.85 * matches[0][0]:  # What names the option outweighs what names its kind.
            fit = min(fit, _PARTLY) if _says_more(option, subject.text) else fit
            estimates.append(_cite(subject.entry, subject.weight, fit))
    return estimates


def _list_subjects(entry: ProfileEntry) -> Iterator[_Subject]:
    """Yield the things that a skill or a taste speaks for or against, each with its weight."""
    value = entry.value
    if isinstance(value, Skill):
        yield _Subject(entry, value.name, _SKILL_WEIGHTS[value.level])
    elif isinstance(value, Preference):
        weight = 1 / value.rank if value.rank and value.score > 0 else value.score
        yield _Subject(entry, value.subject, value.weigh(weight))
        if value.over and value.score > 0:
            yield _Subject(entry, value.over, -0.2)


def _measure_fit(subject: _Subject, option: MatchOption, question: str) -> float:
    """Return how far an entry carries over to an option, or 0 if it is about something else."""
    candidate = option.candidate
    text = candidate.label if read_label(candidate.description).is_prose else candidate.description
    fit = _compare(subject.text, text, is_task=option.kind == "task")
    if not fit and _is_same_topic(subject.text, text, question):
        fit = _SYNONYM
    if isinstance(subject.entry.value, Skill) and option.kind != "task":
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


def _says_more(option: MatchOption, subject: str) -> bool:
    """Whether a label has a word that neither the subject nor the tables account for, as "Jazz at Mia's" does."""
    unread = " ".join(read_label(option.candidate.label).unrecognised)
    return option.kind != "task" and not collect_stems(unread) <= collect_stems(normalise(subject))


def _rate_by_opinion(entry: ProfileEntry, option: MatchOption) -> Estimate | None:
    """Rate an option that says the same as an opinion, or the same with "not". Return None for any other."""
    opinion = entry.value
    if not isinstance(opinion, Opinion) or not opinion.agreement:
        return None

    held = _reduce(opinion.statement)
    offered = _reduce(option.candidate.label)
    if [word for word in held if word != "not"] != [word for word in offered if word != "not"]:
        return None

    sign = 1 if held == offered else -1
    if not held or abs(len(held) - len(offered)) != (sign < 0):
        return None
    return _cite(entry, sign * opinion.weigh(opinion.agreement), _SAME)


def _reduce(statement: str) -> list[str]:
    """Return a statement's stems without filler words, so that "We should use Postgres" equals "Postgres"."""
    return [stem(word) for word in split_words(statement) if word not in _FILLERS]


def _cite(entry: ProfileEntry, weight: float, fit: float) -> Estimate:
    """Build the estimate that an entry gives an option: stated if its `fit` is above a half, and otherwise inferred.

    `weight` runs from -1 (against) to 1 (for). Nothing here can tell whether a condition holds, so an entry with one
    only fits partly.
    """
    value = entry.value
    reason = value.explain_score(1 if isinstance(value, Opinion) else weight)
    if isinstance(value, Leaning) and value.condition:
        fit = min(fit, _PARTLY)

    is_list_item = isinstance(value, Preference) and entry.quote == value.subject  # "Java" alone explains nothing.
    explanation = "" if is_list_item else quote_person(entry.quote)
    if fit > _PARTLY:
        return cite(entry.id, weight * fit, reason, explanation, confidence=_STATED_CONFIDENCE)
    confidence = EVEN_ODDS + 0.3 * abs(weight)
    inferred = cite(entry.id, weight * _INFERRED_WEIGHT, reason, explanation, confidence=confidence)
    return inferred._replace(basis="inferred")


def _weigh_soft_limits(request: MatchRequest, option: MatchOption) -> Iterator[Estimate]:
    """Yield an estimate for each soft limit that the option exceeds. It is inferred, and so never a refusal."""
    for entry in request.profile.soft_limits:
        if is_in_force(entry, option.candidate, request.asked_at) and _is_exceeded(entry, request, option):
            reason = entry.value.explain_score(_EXCEEDED_WEIGHT)
            estimate = cite(entry.id, _EXCEEDED_WEIGHT, reason, quote_person(entry.quote), confidence=0.7)
            yield estimate._replace(basis="inferred")


def _is_exceeded(entry: ProfileEntry, request: MatchRequest, option: MatchOption) -> bool:
    """Return whether an option breaks a limit, by arithmetic or else by the tables."""
    finding = entry.limit.check(option.candidate, CheckContext(request.group_size))
    if finding is None:
        finding = screen_option(request, option, [entry])[0].status
    return finding in ("violated", "disputed")


def find_likes(
    entries: Iterable[ProfileEntry], issue: str, question: str, issues: Sequence[Issue] = ()
) -> dict[Candidate, str]:
    """Return the liked things of the kind that an issue asks for, best first, each with the ID of its entry.

    Args:
        issue: The issue's name.
        issues: All those of the question.
    """
    asks_for_more = any(other.name != issue and other.subject_kind == "option" for other in issues)
    asked = "" if asks_for_more else question

    liked = []
    for entry in entries:
        value = entry.value
        if not (isinstance(value, Preference) and value.score > 0):
            continue
        if len(value.subject.split()) <= _MAX_SUBJECT_WORDS and is_asked_for(
            value.subject, value.category, issue, asked
        ):
            liked.append((-value.score, value.subject, entry.id))
    return {_name_like(subject): id for _, subject, id in sorted(liked)}


def select_candidates(
    request: MatchRequest, issue: str, candidates: Iterable[Candidate], limit: int
) -> tuple[Candidate, ...]:
    """Keep the first `limit` candidates for an `issue` that the request lacks, and that break no limit."""
    seen = {derive_candidate_id(option.candidate.label) for option in request.options}
    selected: list[Candidate] = []
    for candidate in candidates:
        if len(selected) < limit and seen.isdisjoint((candidate.id, derive_candidate_id(candidate.label))):
            checks = check_limits(request, MatchOption(issue=issue, candidate=candidate)).checks
            if all(check.status != "violated" for check in checks):
                seen.add(candidate.id)
                selected.append(candidate)
    return tuple(selected)


def _name_like(subject: str) -> Candidate:
    """Build the candidate for a liked thing.

    "Grilled halloumi" gets the ID of "halloumi", so that a room merges them, but "hot dog" stays apart from "dog".
    """
    candidate = build_candidate(subject)
    terms = read_label(subject).terms
    plain = " ".join(word for word in subject.split() if load_tables().roles.get(normalise(word)) != "neutral")
    is_same_food = categorise_terms(terms) == {"food"} and read_label(plain).terms == terms
    return candidate.replace(id=build_candidate(plain).id) if is_same_food else candidate
