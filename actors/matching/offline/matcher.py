"""Match options without an LLM.

Arithmetic and the tables check the constraints, and say which entries are about an option.
"""

from collections.abc import Sequence

from parley.drafts import build_idea

from actors.matching.offline.checks import check_limits, screen_option
from actors.matching.offline.news import weigh_news
from actors.matching.offline.ratings import PROFILE_STEMS, derive_preferences, rate_option
from actors.matching.offline.soft_limits import weigh_soft_limits
from actors.matching.proposals import select_candidates
from parley.candidates import build_candidate
from parley.estimates import add_up
from parley.matching import (
    MatchOption,
    MatchRequest,
    MatchResult,
    ScoredOption,
    Suggestions,
)
from parley.options import Candidate
from parley.profile.assessment import Assessment, Shift
from parley.profile.food import Diet
from parley.profile.tastes import Opinion, Preference
from parley.text.labels import (
    MEALS,
    OUTINGS,
    TRIPS,
    categorise_terms,
    find_categories,
    find_issue_categories,
    read_label,
)
from parley.text.tables import Terms, load_tables, normalise
from parley.text.words import collect_stems, measure_overlap
from parley.threads import run_scoring

MAX_SUBJECT_WORDS = 6


class OfflineMatcher:
    """Checks and rates options by arithmetic and the tables."""

    async def match(self, request: MatchRequest) -> MatchResult:
        """Assess each option, in order, and then weigh the news."""
        assessments, shifts = await self._assess_options(request), dict[MatchOption, Shift]()
        new = [
            ScoredOption(option=option, assessment=each)
            for option, each in zip(request.options, assessments, strict=True)
        ]
        for scored in (*new, *request.scored):
            shift = await weigh_news(self._assess_options, request, scored)
            if shift:
                shifts[scored.option] = shift
        return MatchResult(assessments=tuple(assessments), shifts=shifts)

    async def _assess_options(self, request: MatchRequest) -> list[Assessment]:
        return await run_scoring(lambda: [_assess(request, option) for option in request.options])

    async def suggest(self, request: MatchRequest, issue: str, limit: int) -> Suggestions:
        """Propose things that the person likes and that are of the kind that the issue asks for.

        If it asks for no known kind of thing, their disclosed opinions on it are quoted.

        Args:
            issue: The name of the issue to propose candidates for.
        """
        entries = [entry for entry in request.profile.current if request.for_owner or entry.id in request.nameable]
        liked = [
            (value, entry.quote)
            for entry in entries
            for value in derive_preferences(entry.value)
            if value.score > 0 and len(value.subject.split()) <= MAX_SUBJECT_WORDS
        ]
        asked = find_issue_categories(issue, request.question)
        if asked & TRIPS:  # "where" asks for a destination, not for a kind of trip
            asked |= find_categories(request.question) & {"place"}
        if request.for_owner and not asked:
            asked = _find_shared_categories(request.options)
        ranked = sorted(
            (-value.score, value.subject) for value, quote in liked if _fits_issue(value, quote, issue, asked)
        )
        found = select_candidates(request, issue, (_build_proposal(each) for _, each in ranked), limit, screen_option)
        if not (found.candidates or asked):
            return select_candidates(request, issue, _quote_opinions(request), limit, screen_option)
        if found.candidates or "food" not in asked:
            return found
        diets = (entry.value.name for entry in entries if isinstance(entry.value, Diet))
        placeholders = (build_candidate(f"Something {name.replace('_', '-')}") for name in diets if name)
        return select_candidates(request, issue, placeholders, limit, screen_option)


def _quote_opinions(request: MatchRequest) -> list[Candidate]:
    """Return the person's disclosed views that have every content word of the question, each with their sentence."""
    views = {}
    for entry in request.profile.current:
        if isinstance(entry.value, Opinion) and entry.value.agreement > 0:
            views[entry.id] = entry.value.statement
    quotes = [(views[each.id], each.text) for each in request.sources if each.id in views]
    return [
        _quote_view(view, sentence) for view, sentence in quotes if measure_overlap(request.question, sentence) == 1
    ]


def _quote_view(statement: str, sentence: str) -> Candidate:
    """The bare statement is the title only if the disclosed sentence contains it."""
    if statement != sentence and statement.casefold() in sentence.casefold():
        return build_idea(statement.rstrip("."), sentence)
    return build_idea(sentence, "")


def _find_shared_categories(options: Sequence[MatchOption]) -> Terms:
    """Return the categories of which every option is known to be."""
    categories = [categorise_terms(read_label(each.candidate.label).terms) for each in options]
    return categories[0].intersection(*categories) if categories else frozenset()


def _build_proposal(subject: str) -> Candidate:
    """Give "grilled halloumi" the ID of "halloumi", so that a room merges them, but keep "hot dog" apart from "dog"."""
    candidate, terms = build_candidate(subject), read_label(subject).terms
    plain = " ".join(word for word in subject.split() if load_tables().roles.get(normalise(word)) != "neutral")
    is_same_food = categorise_terms(terms) == {"food"} and read_label(plain).terms == terms
    return candidate.replace(id=build_candidate(plain).id) if is_same_food else candidate


def _assess(request: MatchRequest, option: MatchOption) -> Assessment:
    typed = check_limits(request, option)
    estimates = [typed.estimate, *rate_option(request, option), *weigh_soft_limits(request, option)]
    return Assessment(checks=typed.checks, estimate=add_up(estimates, for_owner=request.for_owner))


def _fits_issue(preference: Preference, quote: str, issue: str, asked: Terms) -> bool:
    """Whether a liked thing is of the kind that an issue asks for. If that cannot be told, it is not."""
    subject = read_label(preference.subject)
    categories = categorise_terms(subject.terms) | ({preference.category or "other"} - {"other"})
    if PROFILE_STEMS & collect_stems(issue):
        is_field = any(load_tables().sections[term] == "field" for term in subject.terms)
        return is_field or bool((PROFILE_STEMS | {"show"}) & collect_stems(quote))
    if read_label(issue).terms & subject.contents.certain - {"menu", "anything"}:
        return True
    if not (asked and categories):
        return False
    if asked & MEALS:
        is_bar = "place" in categories and "alcohol" in subject.contents.possible
        if is_bar and "place" not in asked:
            return False
        return bool(categories & asked & MEALS) and not categories & {"task", "activity"}
    if "activity" in asked:
        return bool(categories & OUTINGS) and not categories & MEALS
    if asked & TRIPS:
        is_kind_of_trip = "outdoors" in subject.contents.certain and "place" not in asked
        return (is_kind_of_trip or bool(categories & (TRIPS | {"place"}))) and not categories & MEALS
    return bool(categories & asked)
