"""Jobs that keep twins in order: trimming, chat summaries, self-tests, repairing projections, and value summaries."""

import logging
from contextlib import suppress
from datetime import timedelta
from functools import partial
from statistics import fmean
from typing import Any

from actors.hosting.directory import Directory, TwinHandle
from actors.knowing.profile.golden import build_golden_set
from actors.knowing.profile.summaries import summarise_session
from actors.knowing.reconciliation import ProjectionAuditor, ProjectionDifference
from actors.knowing.twin_memory import TwinMemory
from actors.self_test import SelfTest
from ingestion.events.upload import shorten_key
from ingestion.events.versions import ItemVersion, decide_versions, hash_parts
from ingestion.pipeline import DONE, JobOutcome
from memory.jobs import NewJob
from memory.journal.connections import POLL_TASK
from memory.journal.entity_progress import EXTRACT_ENTITIES_TASK
from memory.metrics import MetricsStore, ProjectionCounts, ReconciliationReport
from memory.postgres import Postgres
from negotiation.room_state.journal import find_opening
from parley.clock import SystemClock
from parley.errors import LlmError, RequestError, ServerError, SyncError
from parley.events.chat import SessionSummarised
from parley.events.imports import Revision
from parley.identity import derive_id, is_sample, new_transaction, twin_address
from parley.journal import NewEvent
from parley.llm.cause import Cause, bind_cause
from parley.people import Person
from parley.ports import ChatModel, Journal
from parley.system.log import bind_scope
from parley.text.quotation import name_or_default
from serving.composition import Adapters

log = logging.getLogger(__name__)

# The names of tasks in the job queue. Only the last takes an argument, the person.
TRIM = "trim"
SUMMARISE = "summarise"
RECONCILE = "reconcile"
SELFTEST = "selftest"
WATCH_TASK = "watch"
VALUES_TASK = "write_values"

NIGHTLY_TASKS = (TRIM, SUMMARISE, EXTRACT_ENTITIES_TASK, SELFTEST)
PERIODIC_TASKS = (*NIGHTLY_TASKS, POLL_TASK, RECONCILE)
"""The tasks whose last success /healthz reports."""

SAMPLE_SIZE = 5
"""How many of the latest entries, and of the latest rooms with a vote, are tested."""

BUDGET_SHARE = 0.25
"""Work that a person has not asked for stops once this fraction of their daily budget is spent."""

_MAX_TURNS = 200  # Per session summary.
_LOCK_TTL_S = 900.0


async def trim_memories(adapters: Adapters) -> None:
    """Delete everybody's expired memories."""
    await adapters.index.delete_expired(adapters.clock.now())
    trimmed = await adapters.stores.memory_store.delete_expired(adapters.clock.now())
    log.info("expired memories were trimmed", extra={"memories": trimmed})


async def summarise_sessions(adapters: Adapters) -> int:
    """Summarise every chat session that has new turns, and return how many.

    A summary supersedes the session's previous one; the turns are kept. If the LLM fails, a session waits a night.
    Without one, it waits until one is connected.
    """
    if adapters.model is None:
        return 0

    transaction = new_transaction()
    written = 0
    for person, session, last in await adapters.journal.list_sessions_to_summarise():
        with bind_scope(transaction=transaction, twin=person), bind_cause(Cause(person)), suppress(LlmError):
            written += await _write_summary(adapters, adapters.model, person, session, last, transaction)
    log.info("sessions were summarised", extra={"sessions": written})
    return written


async def _write_summary(
    adapters: Adapters, model: ChatModel, person: str, session: str, last: int, transaction: str
) -> bool:
    """Summarise a chat session up to the stream version `last`. Return whether a summary was stored."""
    journal = adapters.journal
    stream = twin_address(person)
    turns = await journal.read_turns(person, session, _MAX_TURNS)
    name = name_or_default((await adapters.registry.get_person(person)).name, person)

    summary = await summarise_session(turns, name, model)
    if summary is None:
        await journal.pass_over_session(person, session, last)
        return False
    if turns != await journal.read_turns(person, session, _MAX_TURNS):
        return False  # A turn may have been erased while the LLM was awaited.

    item = f"session:{session}"
    at = max(turn.occurred_at for turn in turns)
    revision = Revision(item=item, digest=hash_parts(summary.text), stated_at=at, read_at=adapters.clock.now())
    event = SessionSummarised(
        revision=revision, session_id=session, text=summary.text, up_to=last, evidence=summary.evidence
    )

    new = NewEvent(stream=stream, key=f"summary:{shorten_key(session)}:{last}", occurred_at=at, event=event)
    decide = partial(decide_versions, person, [ItemVersion(revision, [new])])
    return bool(await journal.transact(stream, decide, transaction))


async def run_selftests(postgres: Postgres, journal: Journal, twins: Directory) -> None:
    """Test each twin whose journal has grown, at its person's expense. Raises SyncError.

    A twin that cannot finish, for lack of budget or of its LLM, keeps its last result until the next run.
    """
    store = MetricsStore(postgres)
    for person, version in await store.list_untested():
        if is_sample(person):
            continue
        try:
            with bind_cause(Cause(person, max_share=BUDGET_SHARE)):
                results = await _test_twin(twins.twin(person), journal)
            for measure, scores in results.items():
                await store.record_evaluation(measure, person, fmean(scores) if scores else None)
            await store.record_evaluation("tested_version", person, version)
        except SyncError:
            raise
        except (ServerError, RequestError) as error:
            log.warning("a self-test is postponed", extra={"twin": person, "error": type(error).__name__})


async def _test_twin(twin: TwinHandle, journal: Journal) -> dict[str, list[float]]:
    """Quiz a twin on its latest entries and its person's latest votes. Return the scores by measure."""
    profile = await twin.call(TwinMemory.profile)
    sample = build_golden_set(profile)[-SAMPLE_SIZE:]
    facts = [(await twin.call(SelfTest.examine, fact)).graded for fact in sample]

    subjects = dict.fromkeys(choice.subject.partition("#")[0] for choice in profile.decisions.values())
    rooms = [subject for subject in subjects if subject.startswith("room/")]
    votes: list[float] = []
    for room in rooms[-SAMPLE_SIZE:]:
        if opening := await find_opening(journal, room):
            votes += await twin.call(SelfTest.examine_votes, opening.event.config.question)

    return {
        "golden_recall": [fact.recalled for fact in facts],
        "golden_answers": [fact.answered for fact in facts],
        "golden_votes": votes,
    }


async def reconcile(adapters: Adapters, twins: Directory) -> JobOutcome:
    """Compare everybody's memories and graph with the journal, repair any difference, and store the reports.

    Only the twins that need a repair are loaded. The projector repairs the facts of a plan.

    One person's failure does not block the others. If any difference remains, the outcome requests a retry.
    """
    stores = adapters.stores
    for project in await adapters.registry.list_projects():
        if any(await adapters.plans.compare_graph(project.id)):
            await adapters.outbox.repeat_amendment(project.id)

    auditor = ProjectionAuditor(adapters.journal, stores.memory_store, adapters.index, stores.graph, adapters.clock)
    inconsistent = 0
    for person in await adapters.registry.list_people():
        try:
            report = await _reconcile_person(person, auditor, adapters, twins)
        except (ServerError, RequestError) as error:
            if isinstance(error, ServerError) and error.retryable:
                raise  # A store is unavailable, which affects everybody.
            log.warning("projections cannot be reconciled", extra={"twin": person.uid, "error": error})
            inconsistent += 1
        else:
            await MetricsStore(adapters.postgres).record_reconciliation(report)
            inconsistent += not report.consistent

    if inconsistent:
        return JobOutcome(again=True, reason=f"Projections of {inconsistent} people still differ: GET /ingestion.")
    return DONE


async def _reconcile_person(
    person: Person, auditor: ProjectionAuditor, adapters: Adapters, twins: Directory
) -> ReconciliationReport:
    """Compare a person's memories and graph with the journal, repair them if they differ, and report on it."""
    position = await adapters.leases.get_position(twin_address(person.uid))
    mem0, index, graph = await auditor.compare(person.uid, name_or_default(person.name, person.uid), position)
    consistent = not (mem0 or index or graph) or await _repair(person.uid, adapters, twins)
    at = adapters.clock.now()
    return ReconciliationReport(
        person=person.uid,
        at=at,
        mem0=_count_differences(mem0),
        index=_count_differences(index),
        graph=_count_differences(graph),
        consistent=consistent,
    )


async def _repair(person: str, adapters: Adapters, twins: Directory) -> bool:
    """Have a person's twin repair its projections, and return whether they now match the journal.

    Return False without a repair if another process holds the repair's lock.

    The twin's lease fences the writes, so the repair goes ahead without its lock if Redis is down.
    """
    log.warning("projections differ from the journal; repairing", extra={"twin": person})
    lock = f"reconcile:{derive_id('person', person).hex}"
    token = await adapters.streams.acquire(lock, _LOCK_TTL_S)
    if token is None and await adapters.streams.is_alive():
        return False

    try:
        twin = twins.twin(person)
        consistent = await twin.call(TwinMemory.repair_projections)
        await twin.sleep()  # Its keyword index was built from the stale projection.
        return consistent
    finally:
        if token is not None:
            await adapters.streams.release(lock, token)


def _count_differences(difference: ProjectionDifference[Any]) -> ProjectionCounts:
    """Count the records that a projection holds, lacks and should not have."""
    return ProjectionCounts(held=len(difference.stored), missing=len(difference.missing), stray=len(difference.stray))


async def schedule_values(adapters: Adapters, person: str) -> None:
    """Queue the job that rewrites a person's value summary, unless it is waiting already.

    Its delay lets one LLM call cover a whole conversation.
    """
    at = SystemClock().now() + timedelta(seconds=adapters.settings.ingestion.values_delay_s)
    job = NewJob(task=VALUES_TASK, args={"person": person}, dedupe_key=f"{VALUES_TASK}/{person}", at=at, priority=-1)
    await adapters.postgres.enqueue([job])
