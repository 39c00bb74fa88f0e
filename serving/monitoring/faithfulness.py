"""Computes each twin's faithfulness from the journal, without loading any twin."""

import asyncio
from collections import defaultdict
from collections.abc import Callable

from actors.prediction.faithfulness import Faithfulness, measure_faithfulness
from memory.feedback import FeedbackStore
from memory.monitoring.metrics import MetricsStore
from memory.postgres import Postgres
from parley.events.chat import AnswerRated
from parley.events.twin import ChoiceMade
from parley.identity import parse_owner
from parley.profile.decisions import Decision
from parley.profile.ratings import AnswerRating

TWIN_GAUGES: dict[str, tuple[str, Callable[[Faithfulness], float | None]]] = {
    "decisions": ("Decisions on which the twin is evaluated", lambda twin: twin.decisions),
    "top1_agreement": ("Share of decisions whose top option the twin predicted", lambda twin: twin.top1),
    "kendall_tau": ("Mean tau-b of the twin's scores and its person's", lambda twin: twin.kendall_tau),
    "calibration_error": ("Expected calibration error of its first option", lambda twin: twin.calibration_error),
    "likeness": ("Mean correlation of its scores with other twins'", lambda twin: twin.likeness),
    "drift": ("Earlier agreement minus recent agreement", lambda twin: twin.drift),
    "drift_alert": ("1 when agreement fell by more than chance", lambda twin: twin.has_alert("drift")),
    "likeness_alert": ("1 when likeness is above .65", lambda twin: twin.has_alert("likeness")),
    "content_rating": ("Mean rating of its answers' content, 1 to 5", lambda twin: twin.ratings.content),
    "voice_rating": ("Mean rating of its answers' voice, 1 to 5", lambda twin: twin.ratings.voice),
}


async def load_faithfulness(postgres: Postgres, person: str | None = None) -> dict[str, Faithfulness]:
    """Compute faithfulness by UID, for `person` or for everybody with a choice, rating or likeness."""
    feedback, likeness = FeedbackStore(postgres), await MetricsStore(postgres).get_evaluations("likeness", person)
    decisions, ratings = defaultdict[str, dict[str, Decision]](dict), defaultdict[str, dict[str, AnswerRating]](dict)
    for each in await feedback.list_events(ChoiceMade, person):
        decisions[parse_owner(each.stream)][each.event.decision.subject] = each.event.decision
    for each in await feedback.list_events(AnswerRated, person):
        ratings[parse_owner(each.stream)][each.event.rating.evidence[0]] = each.event.rating
    people = [person] if person else sorted({*decisions, *ratings, *likeness})

    def measure(uid: str) -> Faithfulness:
        return measure_faithfulness(decisions[uid].values(), list(ratings[uid].values()), likeness.get(uid))

    return await asyncio.to_thread(lambda: {uid: measure(uid) for uid in people})
