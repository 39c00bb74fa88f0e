"""The job in which each twin watches its projects' plans for its person."""

import asyncio
import logging
from collections.abc import Sequence
from copy import replace

from actors.advising.recommender import Recommender
from actors.advising.watching import WatchRequest
from actors.hosting.directory import Directory
from memory.journal.watches import NewsEvent, Watch, WatchStore
from parley.errors import LlmRefusal, LlmTooLarge, LlmUnusable, RequestError, ServerError
from parley.events.chat import MessageAnswered, MessageSent
from parley.identity import derive_id, is_sample
from parley.iterables import take_within
from parley.journal import select
from parley.llm.cause import Cause, bind_cause
from parley.plan import ProjectPlan
from parley.records import Evidence
from parley.system.concurrency import finish_all
from serving.composition import Adapters
from serving.stores.room_index import query_rooms
from serving.workers.periodic import BUDGET_SHARE
from serving.workers.project_context import ProjectContextService

log = logging.getLogger(__name__)

_CONCURRENT_WATCHES = 8
_NEWS_CHARS = 60_000
_TEXT_CHARS = 4_000
_FRAME_CHARS = 80  # A text's number, author and day in the prompt.
_MAX_OPEN_QUESTIONS = 20


async def watch_plans(adapters: Adapters, twins: Directory) -> None:
    """Run each watch that has news, and has not run today. Raises SyncError.

    One that cannot finish, for lack of budget or of its LLM, keeps its news for the next run.
    """
    slots = asyncio.Semaphore(_CONCURRENT_WATCHES)

    async def run(watch: Watch) -> None:
        """Run one watch, whose failure does not hold up the others."""
        try:
            async with slots:
                await _run_watch(watch, adapters, twins)
        except (ServerError, RequestError) as error:
            log.warning("a watch is postponed", extra={"twin": watch.person, "error": type(error).__name__})

    if adapters.model:
        await finish_all(map(run, await WatchStore(adapters.postgres).list_due(adapters.clock.now())))


async def _run_watch(watch: Watch, adapters: Adapters, twins: Directory) -> None:
    """Show a twin the oldest news that fits a prompt, and then notify its person and move on in one step."""
    store = WatchStore(adapters.postgres)
    now = adapters.clock.now()
    unread = [] if is_sample(watch.person) else await store.list_news(watch, now)
    if not any(event.wakes for event in unread):
        return
    plan = await adapters.plans.load(watch.project)
    if not any(decision.holding for decision in plan.decisions):
        return

    events = take_within(unread, _measure, _NEWS_CHARS)
    request = await _build_request(watch, events, plan, adapters, twins)
    try:
        with bind_cause(Cause(watch.person, max_share=BUDGET_SHARE)):
            record = await twins.twin(watch.person).call(Recommender.watch, request)
    except (LlmRefusal, LlmTooLarge, LlmUnusable) as error:  # The same news would fail again, and hold up all later.
        log.warning("a watch skips its news", extra={"twin": watch.person, "error": type(error).__name__})
        record = None

    # After a crash, the twin returns the notice that it has stored, which has not read what came since.
    read_until = record.read_until if record else request.read_until
    await store.finish(replace(watch, read_until=read_until), now, record.request.id if record else None)


def _measure(event: NewsEvent) -> int:
    """Return how many characters a piece of news adds to a prompt. Entries and the plan have budgets of their own."""
    return 0 if event.kind == "preference_stated" else _FRAME_CHARS + min(event.chars, _TEXT_CHARS)


async def _build_request(
    watch: Watch, events: Sequence[NewsEvent], plan: ProjectPlan, adapters: Adapters, twins: Directory
) -> WatchRequest:
    """Gather the words of the news, and all else that a twin needs to judge it."""
    project = watch.project
    ids = [event.id for event in events if event.kind not in ("preference_stated", "plan_amended")]
    texts = {
        text.id: text for text in await twins.twin(watch.person).call(Recommender.read_project_texts, project, ids)
    }
    texts |= _cite_decisions(plan)
    news = [texts[event.id] for event in events if event.id in texts]
    news = [replace(text, quote=text.quote[:_TEXT_CHARS]) for text in news]

    ranked = await adapters.plans.rank(project, plan, " ".join(text.quote for text in news)[:_TEXT_CHARS])
    rooms = await query_rooms(adapters.journal, "open_rooms", projects=[project], person="")
    chat = await WatchStore(adapters.postgres).list_chat(watch, adapters.clock.now())
    return WatchRequest(
        id=derive_id("watch", watch.person, project, watch.read_until).hex,
        project=project,
        now=adapters.clock.now(),
        description=await ProjectContextService(adapters).store.get_description(project),
        plan=replace(plan, decisions=ranked),
        open_questions=tuple(room.title for room in rooms[-_MAX_OPEN_QUESTIONS:] if not room.summary.is_under_review),
        news=tuple(news),
        new_entries=tuple(event.id for event in events if event.kind == "preference_stated"),
        earlier=await WatchStore(adapters.postgres).list_notices(watch),
        chat=select(await adapters.journal.hide_withdrawn(chat), MessageSent, MessageAnswered),
        read_until=events[-1].ordinal,
    )


def _cite_decisions(plan: ProjectPlan) -> dict[str, Evidence]:
    """Return as news each decision that holds, by its journal ID. Its lines are in the plan, under its title."""
    return {
        decision.evidence_id: Evidence(
            id=decision.evidence_id,
            source="context",
            quote=f"Decided: {decision.title} {decision.headline}".strip(),
            whose="record",
            valid_from=decision.decided_at,
        )
        for decision in plan.decisions
        if decision.holding
    }
