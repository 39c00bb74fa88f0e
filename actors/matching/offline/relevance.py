"""Drop the doubts that a suspected limit raises about options that it cannot concern.

The tables doubt whatever they do not know. Here embeddings compare a text with a few descriptions (zero-shot
classification). That errs even by a wide margin, so it never applies to a limit that is understood or confirmed.
"""

from collections.abc import Sequence

from actors.matching.offline.checks import would_be_met_if_abstract
from actors.matching.similarity import SimilarityService
from parley.matching import MatchOption, MatchRequest
from parley.profile.assessment import Assessment, build_check
from parley.profile.conditions import TextConstraint
from parley.profile.entries import ProfileEntry
from parley.schedule import load_zone
from parley.text.labels import read_heading
from parley.text.times import parse_times

_ABSTRACT = (
    "Which paint colour for the walls?",
    "Which shade: pale green, grey, blue or cream?",
    "What name or title shall we give our team?",
    "Which design, logo or font?",
    "Which software or messaging app shall we use?",
    "Which rule or policy should apply?",
    "What should the government do?",
    "Who should be in charge, and how do we decide?",
)
_PHYSICAL = (
    "Which dish, snack or cake shall we eat?",
    "Which drink: tea, beer, or red or white wine?",
    "Which restaurant, pub or venue?",
    "Which outing, team event, live show or sport?",
    "Where shall we travel?",
    "What shall we buy?",
    "Which chore or repair shall we do ourselves?",
)
_APPOINTMENTS = ("an appointment", "a meeting or an interview", "a family event", "an exam", "a shift at work")
_ENDS_OF_ABSENCE = (
    "I only get back home then",
    "I am released then",
    "mine will be finished then",
    "I cannot do anything before that",
)

_MIN_MARGIN = 0.18
"""The difference between two cosines from which a text is taken to be of the closer kind."""

_MIN_LIST_MARGIN = 0.04


async def drop_unrelated_doubts(
    request: MatchRequest, option: MatchOption, assessment: Assessment, similarity: SimilarityService
) -> Assessment:
    """Mark the suspected limits that cannot concern the option as met. Raises RetrievalError."""
    entries = {entry.id: entry for entry in request.profile.constraints if entry.is_suspected}
    checks = []
    for check in assessment.checks:
        entry = entries.get(check.evidence_id)
        if entry and check.status == "unknown" and await _is_unrelated(entry, request, option, similarity):
            checks.append(build_check(entry, option.candidate, "met"))
        else:
            checks.append(check)
    return assessment.replace(checks=tuple(checks))


async def _is_unrelated(
    entry: ProfileEntry, request: MatchRequest, option: MatchOption, similarity: SimilarityService
) -> bool:
    if isinstance(entry.value, TextConstraint) and entry.value.topic == "time" and option.candidate.end:
        return await _is_later_appointment(entry, request, option, similarity)
    return await _is_abstract(request, option, similarity) and would_be_met_if_abstract(request, option, entry)


async def _is_abstract(request: MatchRequest, option: MatchOption, similarity: SimilarityService) -> bool:
    """Whether the question is about something that nobody eats, attends or buys, and the option does not belie it."""
    for text in (f"{read_heading(request.question)}?", request.question):
        if await _measure_margin(text, _ABSTRACT, _PHYSICAL, similarity) < _MIN_MARGIN:
            return False
    _, _, listed = request.question.rpartition(":")  # the heading may only name the occasion of a meal
    if await _measure_margin(listed.strip(), _ABSTRACT, _PHYSICAL, similarity) < _MIN_LIST_MARGIN:
        return False
    return await _measure_margin(option.candidate.description, _PHYSICAL, _ABSTRACT, similarity) < _MIN_MARGIN


async def _is_later_appointment(
    entry: ProfileEntry, request: MatchRequest, option: MatchOption, similarity: SimilarityService
) -> bool:
    """Whether a limit in words is a single appointment on a day after the option.

    Such an entry has an end but no start, because its date may be that on which a long absence ends.
    """
    zone, text = load_zone(request.profile.timezone), entry.value.describe()
    intervals, recurrences, rest = parse_times(text, entry.stated_at.astimezone(zone).date(), zone)
    if len(intervals) != 1 or recurrences or entry.valid_until != intervals[0].end:
        return False
    if rest not in text.casefold():  # more than the date was taken out, which may have changed the meaning
        return False
    midnight = intervals[0].start.astimezone(zone).replace(hour=0, minute=0)
    if option.candidate.end is None or option.candidate.end > midnight:
        return False
    return await _measure_margin(rest, _APPOINTMENTS, _ENDS_OF_ABSENCE, similarity) >= _MIN_MARGIN


async def _measure_margin(text: str, kind: Sequence[str], rival: Sequence[str], similarity: SimilarityService) -> float:
    """Return the text's highest cosine with a description of `kind`, less its highest with one of `rival`."""
    (cosines,) = await similarity.compare([text], [*kind, *rival])
    return float(cosines[: len(kind)].max() - cosines[len(kind) :].max())
