"""The nightly self-test of twins, on their people's confirmed entries and votes."""

import logging
from statistics import fmean

from actors.directory import Directory, TwinHandle
from actors.prediction.faithfulness import list_likenesses
from actors.profile.golden import build_golden_set
from actors.twin import Twin
from actors.twin_memory import TwinMemory
from memory.feedback import FeedbackStore
from memory.monitoring.metrics import MetricsStore
from memory.postgres import Postgres
from negotiation.journal import find_opening
from parley.errors import RequestError, SyncError, TwinError
from parley.llm.cause import Cause, bind_cause
from parley.ports import Journal

SAMPLE_SIZE = 5
"""How many of the latest entries, and of the latest rooms with a vote, are tested."""
_BUDGET_SHARE = 0.25
log = logging.getLogger(__name__)


async def run_selftests(postgres: Postgres, journal: Journal, twins: Directory) -> None:
    """Test each twin whose journal has grown, at its person's expense. Raises SyncError.

    A twin that cannot finish, for lack of budget or of its LLM, keeps its last result until the next run.
    """
    store = MetricsStore(postgres)
    for person, version in await store.list_untested():
        try:
            with bind_cause(Cause(person, max_share=_BUDGET_SHARE)):
                results = await _test_twin(twins.twin(person), journal)
            results["likeness"] = list_likenesses(person, await FeedbackStore(postgres).list_twin_scores(person))
            for measure, scores in results.items():
                await store.record_evaluation(measure, person, fmean(scores) if scores else None)
            await store.record_evaluation("tested_version", person, version)
        except SyncError:
            raise
        except (TwinError, RequestError) as error:
            log.warning("a self-test is postponed", extra={"twin": person, "error": type(error).__name__})


async def _test_twin(twin: TwinHandle, journal: Journal) -> dict[str, list[float]]:
    profile = await twin.call(TwinMemory.profile)
    facts = [(await twin.call(Twin.examine, each)).graded for each in build_golden_set(profile)[-SAMPLE_SIZE:]]
    subjects = dict.fromkeys(each.subject.partition("#")[0] for each in profile.decisions.values())
    votes = list[float]()
    for room in [each for each in subjects if each.startswith("room/")][-SAMPLE_SIZE:]:
        if opening := await find_opening(journal, room):
            votes += await twin.call(Twin.examine_votes, opening.event.config.proposal)
    return {
        "golden_recall": [each.recalled for each in facts],
        "golden_answers": [each.answered for each in facts],
        "golden_votes": votes,
    }
