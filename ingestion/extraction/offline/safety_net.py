"""Keep a probable hard limit that cannot be typed as a `TextConstraint`, so that a room asks instead of deciding."""

from collections.abc import Callable
from datetime import datetime, timedelta

from ingestion.extraction.offline.clauses import Clause, is_about_others, make_word_set, split_clauses
from ingestion.extraction.offline.values import MAX_PHRASE_CHARS, ExtractionContext, Finding, YesNoJudge, is_habitual
from parley.profile.base import ConstraintTopic
from parley.profile.conditions import TextConstraint
from parley.profile.tastes import Opinion
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.profile.work import Skill
from parley.text.foods import find_foods
from parley.text.prices import parse_prices
from parley.text.words import split_words

type ConstraintDetector = Callable[[str], dict[ConstraintTopic, float]]
"""Takes a sentence. Returns, per topic, the probability that it states a current hard limit of its writer."""

_COUNTER_QUESTION = "Do you have any restrictions?"
_MIN_PROBABILITY = 0.5
_MIN_PROBABILITY_WITHOUT_TOPIC = 0.8  # such a constraint concerns nearly every room, so a false one costs more
_MIN_PROBABILITY_TO_TWIN = 0.3  # limits are common there, and the writer sees a false one at once
_MIN_PROBABILITY_CORROBORATED = 0.15
_MIN_PROBABILITY_CONTRADICTED = 0.85
_MIN_TOPIC_SHARE = 0.6
_LIMIT_WORDS = make_word_set("i me my myself mine we us our not no nothing never only must impossible stairs steps")
_CONDITION_WORDS: dict[ConstraintTopic, frozenset[str]] = {
    "food": make_word_set(
        "allergic allergy allergies intolerant intolerance anaphylaxis anaphylactic epipen coeliac celiac"
    ),
    "access": make_word_set("wheelchair step-free crutches"),
}
_NOT_CURRENT = make_word_set("not no never was were had used if outgrew grew ?")
_TOPICS = {"allergy": "food", "diet": "food", "access_need": "access", "availability": "time", "price_limit": "money"}
_DURATION_WORDS = make_word_set("days week weeks fortnight month months year after until back leave start")
_UNDATED_LIFETIME = timedelta(days=90)
_MAX_EXCEPTION_LENGTH = timedelta(days=8)
_CORRECTION_WINDOW = timedelta(hours=1)


def catch_constraint(
    sentence: str,
    unread: list[Clause],
    findings: list[Finding],
    context: ExtractionContext,
    detect: ConstraintDetector,
    judge: YesNoJudge,
) -> list[Finding]:
    """Check a sentence for the name of a condition, and then with the model.

    Args:
        sentence: The whole sentence.
        unread: Its clauses in which the tables found nothing.
        findings: What they found in the others. A topic that these already cover is not reported again.
        context: When it was written, and what was stated before.
        detect: The model's constraint detector.
        judge: Its reading of replies, a second signal for messages to the twin.
    """
    if any(_may_understate(finding.value, sentence) for finding in findings):
        unread = split_clauses(sentence)
    if any(finding.value.is_hard for finding in findings) and any(each.has("maybe", "perhaps") for each in unread):
        findings, unread = [], split_clauses(sentence)  # "..., maybe cashews too" is not covered by what was typed
    topic = next(filter(None, map(_find_condition, unread)), None)
    if topic is None and not findings and _corrects_a_date(sentence, context):
        topic = "time"
    held = [finding.value for finding in findings if finding.value.is_hard and not finding.denied]
    statements = [clause for clause in unread if len(clause.tokens) >= 3 and not clause.has("?")]
    if topic is None and statements and context.to_twin and not held:
        topic = _weigh_signals(sentence, detect(sentence), context, judge)
    elif topic is None and any(map(_may_state_a_limit, statements)):
        topic = _select_topic(detect(sentence))
    if topic is None and any(_may_presuppose_a_limit(clause, context) for clause in unread):
        topic = _select_topic(detect(sentence))
    if topic is None or any(_TOPICS.get(value.type, topic) == topic for value in held):
        return []
    constraint = TextConstraint(text=sentence[:MAX_PHRASE_CHARS], topic=topic)
    if topic != "time":
        return [Finding(constraint)]
    until = _estimate_end(sentence, context)
    if until is not None and until <= context.written_at:
        return []
    return [Finding(constraint, until=until)]


def question_unread_dates(
    sentence: str, unread: list[Clause], findings: list[Finding], context: ExtractionContext
) -> list[Finding]:
    """Treat dates in unparsed clauses as possible exceptions to a recurring constraint.

    They are excluded from the recurrence and covered by a text constraint, so that a room asks instead of vetoing.

    Args:
        unread: The clauses of `sentence` from which nothing was extracted.
        findings: What was extracted from the other clauses. The result replaces this list.
    """
    result: list[Finding] = []
    for finding in findings:
        value = finding.value
        if isinstance(value, Availability) and value.is_hard and value.recurrences and not finding.denied:
            dates = (each for clause in unread for each in context.parse_times(clause.text).intervals)
            if days := [each for each in dates if context.written_at < each.end <= each.start + _MAX_EXCEPTION_LENGTH]:
                value = value.replace(exceptions=(*value.exceptions, *days))
                doubt = TextConstraint(text=sentence[:MAX_PHRASE_CHARS], topic="time")
                result.append(
                    Finding(doubt, since=min(each.start for each in days), until=max(each.end for each in days))
                )
        result.append(finding._replace(value=value))
    return result


def _may_understate(value: ProfileValue, sentence: str) -> bool:
    """Check for a soft value that can hide a hard limit: "I think I'm allergic", "I can't swim", "I'm scared of"."""
    is_inability = isinstance(value, Skill) and value.level == "none" and "at" not in split_words(sentence)
    return (
        isinstance(value, Opinion) or is_inability or bool({"afraid", "scared", "terrified"} & {*split_words(sentence)})
    )


def _select_topic(scores: dict[ConstraintTopic, float]) -> ConstraintTopic | None:
    topic = max(scores, key=lambda name: scores[name], default=None)
    needed = _MIN_PROBABILITY_WITHOUT_TOPIC if topic == "other" else _MIN_PROBABILITY
    return topic if sum(scores.values()) >= needed else None


def _weigh_signals(
    sentence: str, scores: dict[ConstraintTopic, float], context: ExtractionContext, judge: YesNoJudge
) -> ConstraintTopic | None:
    """Check the detector against the tables, and against the sentence's meaning as a reply to `_COUNTER_QUESTION`.

    An uncertain topic becomes "other", which concerns the most options.
    """
    topic, total = max(scores, key=lambda name: scores[name], default=None), sum(scores.values())
    if topic is None or total < _MIN_PROBABILITY_CORROBORATED:
        return None
    named = {
        "food": find_foods(sentence),
        "money": parse_prices(sentence),
        "time": any(context.parse_times(sentence)[:2]),
    }
    is_corroborated, answer = bool(named.get(topic)), judge(_COUNTER_QUESTION, sentence)
    if answer is False:  # "not prawns, but fish" reads as a no, and a missed allergy costs the most
        needed = _MIN_PROBABILITY if is_corroborated and topic == "food" else _MIN_PROBABILITY_CONTRADICTED
    else:
        needed = _MIN_PROBABILITY_CORROBORATED if answer and is_corroborated else _MIN_PROBABILITY_TO_TWIN
    if total < needed:
        return None
    return topic if is_corroborated or scores[topic] >= _MIN_TOPIC_SHARE * total else "other"


def _estimate_end(sentence: str, context: ExtractionContext) -> datetime | None:
    """Bound a one-off time constraint, so that one busy day does not make rooms provisional for ever.

    It gets no start, because its date may be when it ends: "I get out of hospital on 19 June".
    """
    if is_habitual(sentence):
        return None
    intervals, _, rest = context.parse_times(sentence)
    last = max((interval.end for interval in intervals), default=context.written_at)
    may_last_longer = any(word in _DURATION_WORDS or word[0].isdigit() for word in split_words(rest))
    return last if intervals and not may_last_longer else last + _UNDATED_LIFETIME


def _find_condition(clause: Clause) -> ConstraintTopic | None:
    is_current = not clause.has(*_NOT_CURRENT) or not {"still", "except", "apart", "only"}.isdisjoint(
        split_words(clause.sentence)
    )
    if not is_current or not clause.has("i", "my", "me") or is_about_others(clause.text):
        return None
    if clause.has(*_CONDITION_WORDS["food"]) and find_foods(clause.sentence):
        return "food"
    return "access" if any(f"my {word}" in clause.normalized for word in _CONDITION_WORDS["access"]) else None


def _corrects_a_date(text: str, context: ExtractionContext) -> bool:
    """Recognise "it's the 14th, not the 7th" right after a statement about a time."""
    if not context.known or {"not", "meant"}.isdisjoint(split_words(text)):
        return False
    last = context.known[-1]
    is_recent = timedelta() <= context.written_at - last.stated_at < _CORRECTION_WINDOW
    return (
        context.is_message
        and is_recent
        and isinstance(last.value, Availability)
        and last.value.is_hard
        and (any(map(str.isdigit, text)) or any(context.parse_times(text)[:2]))
    )


def _may_state_a_limit(clause: Clause) -> bool:
    """Skip what is unlikely to matter, since the model is by far the slowest step of an import."""
    text = clause.text
    return clause.has(*_LIMIT_WORDS) or any(map(str.isdigit, text)) or is_habitual(text) or bool(find_foods(text))


def _may_presuppose_a_limit(clause: Clause, context: ExtractionContext) -> bool:
    """Choose the questions that are worth the model's time. It tells those that state a limit from those that ask."""
    names_condition = any(clause.has(*words) for words in _CONDITION_WORDS.values())
    has_lead_in = context.to_twin and clause.has(",") and clause.has(*_LIMIT_WORDS)
    return clause.has("?") and (names_condition or has_lead_in)
