"""Computes each twin's faithfulness from the journal, without loading any twin."""

import asyncio
from collections.abc import Callable

from actors.prediction.faithfulness import Faithfulness, measure_faithfulness
from memory.feedback import FeedbackStore
from memory.postgres import Postgres
from parley.events.chat import AnswerRated
from parley.events.twin import ChoiceMade
from parley.journal import select_events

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
    """Return faithfulness by UID, for `person` or for everybody with a choice, rating or self-test.

    It is measured once after each change to those, and stored.
    """
    twins = {person: measure_faithfulness((), (), None)} if person else {}
    for uid, revision, stored, likeness in await postgres.fetch_all("faithfulness", person=person):
        if stored:
            twins[uid] = Faithfulness.model_validate_json(stored)
            continue
        feedback = await FeedbackStore(postgres).list_feedback(uid)
        decisions = {each.decision.subject: each.decision for each in select_events(feedback, ChoiceMade)}
        ratings = {each.rating.evidence: each.rating for each in select_events(feedback, AnswerRated)}
        twins[uid] = await asyncio.to_thread(measure_faithfulness, decisions.values(), [*ratings.values()], likeness)
        await FeedbackStore(postgres).save_faithfulness(uid, revision, twins[uid].model_dump_json())
    return twins
