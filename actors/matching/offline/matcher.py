"""Match options without an LLM.

Arithmetic and tables check the constraints. Scores come from shared stems, the tables, embeddings and the stance model,
and never affect a constraint.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from actors.matching.offline.checks import find_issue_topics, screen_option
from actors.matching.offline.news import weigh_news
from actors.matching.offline.relevance import drop_unrelated_doubts
from actors.matching.offline.soft_limits import weigh_soft_limits
from actors.matching.offline.weighing import Signal, SignalKind, weigh_signals
from actors.matching.proposals import select_candidates
from actors.matching.similarity import SimilarityService
from parley.candidates import build_candidate
from parley.drafts import build_idea
from parley.estimates import add_up, quote_person
from parley.inference.stance import StanceInput, load_stance_model
from parley.matching import (
    MatchOption,
    MatchRequest,
    MatchResult,
    Passage,
    ScoredOption,
    Suggestions,
    assess_typed,
    is_only_a_time,
    list_open_constraints,
)
from parley.options import Candidate
from parley.ports import Embedder
from parley.profile.assessment import Assessment, Shift, is_in_force
from parley.profile.entries import ProfileEntry
from parley.profile.food import Diet
from parley.profile.tastes import Leaning, Opinion, Preference
from parley.profile.values import ProfileValue
from parley.profile.work import Skill
from parley.text.labels import MEALS, OUTINGS, TRIPS, categorise_terms, find_categories, read_label
from parley.text.quotation import split_quotable
from parley.text.tables import Terms, load_tables, normalise
from parley.text.words import collect_stems, list_content_words, measure_overlap
from parley.threads import run_scoring

MAX_SUBJECT_WORDS = 6

MIN_SIMILAR_COSINE = 0.55
"""The cosine from which a preference says something about an option that it does not name."""

MIN_DRAFT_COSINE = 0.2
"""Generous, because the person reads a draft, and a line is easier to delete than to write."""

MIN_RELATED_COSINE = 0.35
"""The cosine from which a text is shown to the stance model, and from which a skill helps with a task."""

MIN_NAMING_FIT = 0.7
"""The fit from which an entry is about the option itself."""

MAX_UNREAD_FIT = 0.5
"""The highest fit of a label that says more than can be read offline. "Ban jazz" names jazz, but does not offer it."""

TEXTS_PER_OPTION = 4
ENTRIES_PER_OPTION = 4
MIN_STANCE = 0.15
SHORT_PASSAGE_CHARS = 240
CLAIM_WORDS = 7
PROFILE_STEMS = collect_stems("profile field")

_SKILL_WEIGHTS = {"none": -0.8, "beginner": -0.2, "competent": 0.6, "expert": 0.9}


class OfflineMatcher:
    """Checks constraints by arithmetic and tables, and scores options with small models.

    Both methods raise `RetrievalError` if the embedder is unavailable.
    """

    def __init__(self, embedder: Embedder) -> None:
        self._similarity = SimilarityService(embedder)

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
        if not request.options:
            return []
        scored = zip(request.options, await find_signals(request, self._similarity), strict=True)
        assessments = await run_scoring(lambda: [_assess(request, option, scores) for option, scores in scored])
        settled = []
        for option, assessment in zip(request.options, assessments, strict=True):
            settled.append(await drop_unrelated_doubts(request, option, assessment, self._similarity))
        return settled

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
        cosines = await self._similarity.compare([value.subject for value, _ in liked], [issue, request.question])
        topics = find_issue_topics(issue, request.question)
        if topics & TRIPS:  # "where" asks for a destination, not for a kind of trip
            topics |= find_categories(request.question) & {"place"}
        if request.for_owner and not topics:
            topics = _find_shared_categories(request.options)
        ranked = sorted(
            (-value.score - cosine / 2, value.subject)
            for (value, quote), cosine in zip(liked, (float(row.max()) for row in cosines), strict=True)
            if _fits_issue(value, quote, issue, topics, cosine)
        )
        found = select_candidates(request, issue, (_build_proposal(each) for _, each in ranked), limit, screen_option)
        if not (found.candidates or topics - {"other"}):
            return select_candidates(request, issue, await self._quote_opinions(request), limit, screen_option)
        if found.candidates or "food" not in topics:
            return found
        diets = (entry.value.name for entry in entries if isinstance(entry.value, Diet))
        placeholders = (build_candidate(f"Something {name.replace('_', '-')}") for name in diets if name)
        return select_candidates(request, issue, placeholders, limit, screen_option)

    async def _quote_opinions(self, request: MatchRequest) -> list[Candidate]:
        """Return the person's disclosed views on the question, the closest first, each with their own sentence."""
        views = {}
        for entry in request.profile.current:
            if isinstance(entry.value, Opinion) and entry.value.agreement > 0:
                views[entry.id] = entry.value.statement
        quotes = [(views[each.id], each.text) for each in request.sources if each.id in views]
        (cosines,) = await self._similarity.compare([request.question], [sentence for _, sentence in quotes])
        ranked = sorted(zip(cosines, quotes, strict=True), reverse=True)
        least = MIN_DRAFT_COSINE if request.for_owner else MIN_RELATED_COSINE
        return [_quote_view(*quote) for cosine, quote in ranked if cosine >= least]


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


def _assess(request: MatchRequest, option: MatchOption, scores: Sequence[Signal]) -> Assessment:
    typed = assess_typed(request, option)
    constraints = list_open_constraints(request.profile, option, typed)
    screened = screen_option(request, option, constraints).checks if constraints else ()
    estimate = weigh_signals(scores, for_owner=request.for_owner)
    exceeded = list(weigh_soft_limits(request, option))
    if typed.estimate or exceeded:
        estimate = add_up([typed.estimate, estimate, *exceeded], for_owner=request.for_owner)
    return Assessment(checks=(*typed.checks, *screened), estimate=estimate)


def _fits_issue(preference: Preference, quote: str, issue: str, topics: Terms, cosine: float) -> bool:
    """Whether a liked thing is of the kind that an issue asks for. If that cannot be told, it is not."""
    subject = read_label(preference.subject)
    categories = categorise_terms(subject.terms) | ({preference.category or "other"} - {"other"})
    if PROFILE_STEMS & collect_stems(issue):
        is_field = any(load_tables().sections[term] == "field" for term in subject.terms)
        return is_field or bool((PROFILE_STEMS | {"show"}) & collect_stems(quote))
    if read_label(issue).terms & subject.contents.certain - {"menu", "anything"}:
        return True
    if not topics:
        return False
    if not categories or topics <= {"other", "item"}:
        same_topic = bool(topics & find_issue_topics(quote, "") - {"other"})
        return not categories & MEALS and (same_topic or cosine >= MIN_RELATED_COSINE)
    if topics & MEALS:
        is_bar = "place" in categories and "alcohol" in subject.contents.possible
        if is_bar and "place" not in topics:
            return False
        return bool(categories & topics & MEALS) and not categories & {"task", "activity"}
    if "activity" in topics:
        return bool(categories & OUTINGS) and not categories & MEALS
    if topics & TRIPS:
        is_kind_of_trip = "outdoors" in subject.contents.certain and "place" not in topics
        return (is_kind_of_trip or bool(categories & (TRIPS | {"place"}))) and not categories & MEALS
    return bool(categories & topics)


class _Subject(NamedTuple):
    """Something that an entry speaks for or against."""

    entry: ProfileEntry
    text: str
    weight: float


class _Remark(NamedTuple):
    """Words of the person. `sign` is negative for a claim that they disagree with."""

    evidence_id: str
    text: str
    explanation: str
    question: str = ""
    sign: float = 1
    reason: str = ""


async def find_signals(request: MatchRequest, similarity: SimilarityService) -> list[list[Signal]]:
    """Return what speaks for and against each option, in order. Times are scored by arithmetic, not here."""
    subjects, remarks = list(_list_subjects(request)), list(_list_remarks(request))
    labels = [option.candidate.label for option in request.options]
    to_subjects = await similarity.compare(labels, [subject.text for subject in subjects])
    to_remarks = await similarity.compare(labels, [f"{remark.question} {remark.text}".strip() for remark in remarks])

    def score(index: int, option: MatchOption) -> list[Signal]:
        if is_only_a_time(option):
            return []
        matches = _match_subjects(request, option, subjects, to_subjects[index].tolist())
        signals = [_build_signal(subject, fit, option) for fit, subject in matches]
        quotes = [subject.entry.quote for fit, subject in matches if fit >= MIN_NAMING_FIT]
        return signals + _score_remarks(option, remarks, to_remarks[index].tolist(), quotes)

    return await run_scoring(lambda: [score(index, option) for index, option in enumerate(request.options)])


def derive_preferences(value: ProfileValue) -> list[Preference]:
    """Return a preference itself, or one for each profile field that an opinion speaks for or against."""
    if isinstance(value, Preference):
        return [_reduce_to_field(value)]
    if not isinstance(value, Opinion) or not PROFILE_STEMS & collect_stems(value.statement):
        return []
    preferences, score = list[Preference](), 0.6 * value.agreement
    for phrase in (part.phrase for part in read_label(value.statement).parts):
        if phrase.negated:  # it carries over to the rest of a list
            score = -0.6 * value.agreement
        fields = (
            term for term in (*phrase.terms, *sorted(phrase.absent)) if load_tables().sections.get(term) == "field"
        )
        preferences += [Preference(subject=term, score=score) for term in fields]
    return preferences


def _reduce_to_field(preference: Preference) -> Preference:
    """Read "photos on the profile" as "photos", so that it does not become a second option."""
    subject, tables = preference.subject, load_tables()
    if not PROFILE_STEMS & collect_stems(subject):
        return preference
    rest = [word for word in list_content_words(subject) if not PROFILE_STEMS & collect_stems(word)]
    term = tables.terms.get(normalise(" ".join(rest)), "")
    is_field = tables.sections.get(term) == "field" and term in read_label(subject).terms  # not if it is negated
    return preference.replace(subject=term) if is_field else preference


def _list_subjects(request: MatchRequest) -> Iterator[_Subject]:
    for entry in request.profile.current:
        if isinstance(entry.value, Skill):
            yield _Subject(entry, entry.value.name, _SKILL_WEIGHTS[entry.value.level])
        for value in derive_preferences(entry.value):
            weight = 1 / value.rank if value.rank and value.score > 0 else value.score
            yield _Subject(entry, value.subject, value.weigh(weight))
            if value.over and value.score > 0:
                yield _Subject(entry, value.over, -0.2)


def _list_remarks(request: MatchRequest) -> Iterator[_Remark]:
    """Yield opinions and passages, without sentences that state a constraint or something that no longer holds."""
    profile = request.profile
    opinions = [(entry, entry.value) for entry in profile.current if isinstance(entry.value, Opinion)]
    yield from (
        _Remark(
            entry.id,
            value.statement,
            quote_person(entry.quote),
            sign=value.weigh(value.agreement),
            reason=value.explain_score(1),
        )
        for entry, value in opinions
        if not derive_preferences(value)
    )
    settled = [entry.quote for entry in profile.entries if entry.value.is_hard or entry.superseded_at]
    settled += [entry.quote for entry in profile.soft_limits]
    settled += [entry.quote for entry, _ in opinions]
    for passage in request.passages:
        if passage.evidence.source == "chat" and not (request.for_owner or passage.question):
            continue  # Only an LLM can tell a remark from a request to the twin.
        for index, text in enumerate(_split_passage(passage)):
            if not _is_quoted(text, settled):
                question = "" if index else passage.question
                yield _Remark(passage.evidence.id, text, quote_person(text, question), question)


def _split_passage(passage: Passage) -> list[str]:
    text = passage.evidence.quote
    whole = passage.question and len(text) <= SHORT_PASSAGE_CHARS
    return [text] if whole else [sentence.strip() for sentence in split_quotable(text) if sentence.strip()]


def _is_quoted(text: str, quotes: Sequence[str]) -> bool:
    return any(quote in text or text in quote for quote in quotes if quote)


def _match_subjects(
    request: MatchRequest, option: MatchOption, subjects: Sequence[_Subject], cosines: Sequence[float]
) -> list[tuple[float, _Subject]]:
    """Return the subjects that fit the option best, each after its fit from 0 to 1."""
    is_task = option.kind == "task"
    matches: list[tuple[float, _Subject]] = []
    for subject, cosine in zip(subjects, cosines, strict=True):
        fit = _measure_fit(subject.text, option.candidate.description, cosine, is_task=is_task)
        if isinstance(subject.entry.value, Skill) and not is_task:
            fit = 0.5 if fit >= 0.8 else 0
        if fit and subject.weight and is_in_force(subject.entry, option.candidate, request.asked_at):
            matches.append((fit, subject))
    matches.sort(key=lambda match: -match[0])
    # What names the option outweighs what only resembles it.
    return [(fit, subject) for fit, subject in matches[:ENTRIES_PER_OPTION] if fit >= 0.85 * matches[0][0]]


def _build_signal(subject: _Subject, fit: float, option: MatchOption) -> Signal:
    entry = subject.entry
    if option.kind != "task" and _says_more(option.candidate.label, subject.text):
        fit = min(fit, MAX_UNREAD_FIT)
    return Signal(
        kind=_classify_fit(entry.value, fit, option),
        evidence_id=entry.id,
        weight=subject.weight * fit,
        reason=entry.value.explain_score(subject.weight),
        explanation=quote_person(entry.quote),
    )


def _says_more(label: str, subject: str) -> bool:
    """Whether the label has a word that neither the subject nor the tables account for."""
    unread = " ".join(read_label(label).unrecognised)
    return not collect_stems(unread) <= collect_stems(normalise(subject))


def _classify_fit(value: ProfileValue, fit: float, option: MatchOption) -> SignalKind:
    """A sentence may say anything about a word in it, and nothing here can tell whether a condition holds."""
    is_sentence = option.kind != "task" and len(option.candidate.label.split()) >= CLAIM_WORDS
    is_conditional = isinstance(value, Leaning) and value.condition is not None
    return "related" if fit < MIN_NAMING_FIT or is_sentence or is_conditional else "named"


def _measure_fit(subject: str, option: str, cosine: float, *, is_task: bool) -> float:
    """Return how far a preference for `subject` carries over to `option`, from 0 to 1."""
    tables, wanted, offered = load_tables(), read_label(subject), read_label(option)
    terms = wanted.terms - {"food", "anything"} or wanted.terms
    if (
        any(part.absent & {*terms, *wanted.unrecognised} for part in offered.parts)
        and not terms & offered.contents.certain
    ):
        return 0
    contained = terms <= offered.contents.certain
    has_claims = any(part.absent for part in wanted.parts)
    if measure_overlap(subject, option) == 1 and (
        contained or is_task or has_claims or cosine >= MIN_SIMILAR_COSINE + 0.15
    ):
        return 1
    if terms and contained and not has_claims and set(wanted.unrecognised) <= set(offered.unrecognised):
        return 0.9 if terms <= offered.terms else 0.8
    if measure_overlap(option, subject) == 1 and offered.terms <= wanted.contents.certain:
        return 0.7
    if "menu" in wanted.contents.certain and any(
        tables.sections[term] == "dish" for term in offered.terms & wanted.contents.possible
    ):
        return 0.5  # a typical dish of a cuisine
    shared = wanted.contents.certain & offered.contents.certain
    if is_task:
        same_field = any(tables.sections.get(term) == "task" for term in shared)
        return (
            min(0.8, max(cosine, 0) + 0.25)
            if same_field
            or cosine >= MIN_RELATED_COSINE + 0.1
            or (cosine >= MIN_RELATED_COSINE and collect_stems(subject) & collect_stems(option))
            else 0
        )
    # Embeddings put all foods close together, so two things that the tables tell apart are not alike.
    if terms and offered.terms and not wanted.unrecognised and not shared & (terms | offered.terms):
        return 0
    return 0.7 * min(cosine, 1) if cosine >= MIN_SIMILAR_COSINE else 0


def _score_remarks(
    option: MatchOption, remarks: Sequence[_Remark], cosines: Sequence[float], counted: Sequence[str]
) -> list[Signal]:
    """Ask the stance model about the closest remarks. `counted` holds the quotes of entries that already apply."""
    label = option.candidate.label
    is_claim = len(label.split()) >= CLAIM_WORDS  # people rarely address a claim directly, so weak signs count
    ranked: list[tuple[float, _Remark]] = []
    for remark, cosine in zip(remarks, cosines, strict=True):
        named = measure_overlap(label, f"{remark.question} {remark.text}")
        threshold = (
            MIN_RELATED_COSINE / 2
            if is_claim
            else MIN_RELATED_COSINE
            if named or remark.question
            else MIN_SIMILAR_COSINE
        )
        if (named > 0.5 or cosine >= threshold) and not _is_quoted(remark.text, counted):
            ranked.append((min(1, max(named, cosine)), remark))
    # A remark that names the option needs no context, and says more than a reply to somebody else who named it.
    direct = [(fit, remark._replace(question="")) for fit, remark in ranked if measure_overlap(label, remark.text) == 1]
    ranked = sorted(direct or ranked, key=lambda each: -each[0])
    closest = [
        (fit, remark) for fit, remark in ranked[:TEXTS_PER_OPTION] if fit >= (1 if counted else 0.7 * ranked[0][0])
    ]
    if not closest:
        return []
    target = f"task: {label}" if option.kind == "task" else label
    stances = load_stance_model().predict([StanceInput(each.text, target, each.question) for _, each in closest])
    scale = (0.3 if counted else 0.6) / len(closest) ** 0.5
    return [
        Signal(
            kind="remark_on_claim" if is_claim else "remark",
            evidence_id=remark.evidence_id,
            weight=scale * fit * lean,
            reason=remark.reason,
            explanation=remark.explanation,
        )
        for (fit, remark), stance in zip(closest, stances, strict=True)
        if abs(lean := remark.sign * (stance.favour - stance.against)) >= MIN_STANCE
    ]
