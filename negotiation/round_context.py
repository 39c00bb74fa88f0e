"""Journal what a room takes from its project, so that a resumed room reads nothing twice."""

import asyncio
from collections.abc import AsyncGenerator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Protocol
from weakref import WeakValueDictionary

from negotiation.context.plans import read_plan_context
from negotiation.context.reader import ContextReader, compute_digest, list_decision_ids
from negotiation.journal import RoomJournal, RoundSuperseded
from negotiation.plans.review import advise_planner
from negotiation.tally import Count
from parley.context import UNCHECKED_DECISIONS, ContextSource, DecisionSource, Precedent, ProjectContext
from parley.events.room import ContextRead, Submitted
from parley.options import Option
from parley.proposals import Proposal
from parley.results import Result
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import ContextChanged, CountRetried
from parley.text.words import fold_text

_MAX_CLOSING_READINGS = 3
_closing_locks = WeakValueDictionary[str, asyncio.Lock]()


class ProjectRecords(Protocol):
    """A room's access to its project."""

    @property
    def reader(self) -> ContextReader:
        """Reads the sources."""

    async def load_room_sources(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return the current context for a room, with the standing decisions that bear on it."""

    async def load_decisions(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return only those decisions, or `UNCHECKED_DECISIONS`."""


@dataclass(frozen=True)
class RoundContext:
    """The project context of the journal's current round. Without `project`, the configuration's is final."""

    journal: RoomJournal
    project: ProjectRecords | None = None

    async def load(self) -> None:
        """Read the context again if it has changed, unless a twin has already answered in this round."""
        history = self.journal.history
        record = history.current
        if self.project is None or record.asked:
            return
        config = history.get_config(record)
        proposal, sources = config.proposal, await self.project.load_room_sources(config)
        if (proposal.project_context.llm_failure or _is_stale(proposal, sources)) and record.context is None:
            read = read_plan_context if proposal.plan else ContextReader.read
            context = await read(self.project.reader, proposal, sources)
            kept = [
                each for each in proposal.project_context.precedents if each.is_confirmed or context.lacks_decisions
            ]
            await self._write(_update_precedents(context, kept, sources))

    @asynccontextmanager
    async def check_decisions(self, result: Result) -> AsyncGenerator[None]:
        """Take in what other rooms have decided during the round, before the block commits its result.

        A project's rooms in this process take turns, so that the second of two contradicting ones sees the first.
        The LLM reads new decisions between turns. If others keep arriving meanwhile, the last are compared offline.

        Raises:
            RoundSuperseded: A plan has to be reviewed against a new decision, or the LLM could not read one.
        """
        if self.project is None:
            yield
            return
        history, reader = self.journal.history, self.project.reader
        lock = _closing_locks.setdefault(history.get_config().proposal.project, asyncio.Lock())
        readings_left = _MAX_CLOSING_READINGS if reader.model and not history.get_config().proposal.plan else 0
        while True:
            config = history.get_config(history.current)
            async with lock:
                sources = await self.project.load_decisions(config)
                if not readings_left or all(each.source in config.proposal.project_context.checked for each in sources):
                    await self._catch_up(ContextReader(), sources, result)
                    yield
                    return
            await self._catch_up(reader, sources, result)
            readings_left -= 1

    async def _catch_up(self, reader: ContextReader, sources: Sequence[ContextSource], result: Result) -> None:
        history = self.journal.history
        config = history.get_config(history.current)
        context = config.proposal.project_context
        new = [each for each in sources if each.source not in context.checked]
        if config.proposal.plan:
            if new and result.is_firm:
                await self.journal.write(Submitted(submission=ContextChanged()))
                raise RoundSuperseded
            return
        found = await reader.read(history.merge_candidates(history.current), new)
        failure = context.llm_failure or found.llm_failure
        await self._write(_update_precedents(context, found.precedents, sources).replace(llm_failure=failure))
        if failure != context.llm_failure:
            await self.journal.write(Submitted(submission=CountRetried()))
            raise RoundSuperseded

    async def judge_new_options(self, draft: Option | None) -> None:
        """Have the LLM judge the candidates that were proposed since the context was read, if any rule needs it."""
        history = self.journal.history
        context = history.get_context(history.current)
        if (
            self.project is not None
            and (context.rules or context.precedents)
            and not history.get_config().proposal.plan
        ):
            await self._write(
                await self.project.reader.judge_new_options(history.merge_candidates(history.current, draft))
            )

    async def advise_on_plan(self, count: Count) -> None:
        """Journal an LLM's changes and additions to a plan, unless it has written them since the last ballot."""
        history, model = self.journal.history, self.project.reader.model if self.project else None
        is_advised = any(each.version > history.current.first_event for each in history.debate.advice)
        if model and history.get_config().proposal.plan and history.current.asked and not is_advised:
            await self.journal.write(await advise_planner(model, history, count))

    async def _write(self, context: ProjectContext) -> None:
        if context != self.journal.history.get_context():
            await self.journal.write(ContextRead(context=context))


def _is_stale(proposal: Proposal, sources: Sequence[ContextSource]) -> bool:
    """Whether the notes or the issues have changed, a decision is new, or one that was applied no longer stands."""
    known, names = proposal.project_context, {issue.name for issue in proposal.issues}
    if known.digest != compute_digest(proposal, sources) or any(set(rule.issues) - names for rule in known.rules):
        return True
    if known.lacks_decisions or not set(list_decision_ids(sources)).issubset(known.checked):
        return True
    for cited in (*known.rules, *known.unread):
        standing = " ".join(each.quote for each in sources if each.source == cited.source)
        if cited.origin == "result" and fold_text(cited.quote) not in fold_text(standing):
            return True
    return False


def _update_precedents(
    context: ProjectContext, added: Sequence[Precedent], sources: Sequence[ContextSource]
) -> ProjectContext:
    """Add precedents, drop those that no longer stand, and note which of them the present voters may overturn."""
    known = {(each.decision, each.item): each for each in (*added, *context.precedents)}
    checked = dict.fromkeys((*context.checked, *list_decision_ids(sources)))
    if UNCHECKED_DECISIONS in sources:
        return context.replace(precedents=tuple(known.values()), checked=tuple(checked))
    checked.pop(UNCHECKED_DECISIONS.source, None)
    standing = {(each.source, each.item): each for each in sources if isinstance(each, DecisionSource)}
    kept = [each.replace(is_protected=standing[key].is_protected) for key, each in known.items() if key in standing]
    return context.replace(precedents=kept, checked=tuple(checked))
