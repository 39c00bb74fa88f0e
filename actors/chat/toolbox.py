"""Run the tools of one chat message.

A writing tool only proposes its action, which is journaled with the answer. The owner's next message can confirm it.
The action is keyed by the proposal's ID, so answering that message again after a crash does not repeat it.
"""

from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, time, timedelta
from itertools import chain, zip_longest

from actors.chat.decisions import FoundDecision
from actors.chat.interface import AnswerRequest
from actors.chat.offline.availability import describe_availability
from actors.chat.offline.decisions import search_with_decisions
from actors.chat.offline.generator import DONT_KNOW
from actors.chat.tool_schemas import (
    CONFIRMED_TOOLS,
    GUEST_TOOLS,
    READING_TOOLS,
    AnswerCard,
    Cancel,
    CastVote,
    CheckCalendar,
    Confirm,
    ExplainDecision,
    ListWaiting,
    OpenRoom,
    Recommend,
    SearchDecisions,
    SearchMemory,
)
from actors.chat.workspace import OwnBallotReport, ToolResult, join_results
from actors.dependencies import TwinDependencies
from actors.matching.similarity import SimilarityService
from actors.profile.citations import cite_appointment, cite_entries, describe_entry, format_day, format_period
from parley.answers import Answer, ProposedAction
from parley.ballots import SealedStance
from parley.errors import RequestError, RetrievalError
from parley.events.chat import MessageAnswered
from parley.journal import Episode, select
from parley.llm.tool_calling import parse_call
from parley.ports import Tool, ToolCall
from parley.records import Evidence
from parley.schedule import span_days
from parley.text.quotation import quote_text

NOTHING_TO_CONFIRM = "That is no longer waiting for confirmation, so I have done nothing. Ask me again if you want it."

_PREVIEW_FIRST = "Preview the question first. Nobody is asked until you send it from there."
_CONFIRMABLE_FOR = timedelta(days=1)
_MAX_OPTIONS, _MAX_QUOTE_CHARS = 24, 120
_MAX_MATCHES, _MAX_LISTED = 8, 20  # decisions, with a query and without


def find_proposed(turns: Sequence[Episode], message: Episode) -> ProposedAction | None:
    """Return the action of the last of these turns, if the owner can have read it before they sent `message`."""
    for last in select(turns[-1:], MessageAnswered):
        if last.version < message.version and message.occurred_at - last.occurred_at < _CONFIRMABLE_FOR:
            return last.event.answer.proposed
    return None


@dataclass(frozen=True)
class Toolbox:
    """Implements `ToolRunner`, and runs the tools whose result is the answer.

    Attributes:
        event_id: The message's journal ID.
        search: Retrieves for another text, with the rights of the same sender.
        search_decisions: Finds the decisions for a text that held at a time, with the same rights.
        previews_questions: A proposed room is left to the sender's client.
    """

    dependencies: TwinDependencies
    event_id: str
    search: Callable[[str], Awaitable[AnswerRequest]]
    search_decisions: Callable[[str, datetime], Awaitable[Sequence[FoundDecision]]]
    previews_questions: bool

    async def list_targets(self, request: AnswerRequest) -> Sequence[Mapping[str, object]]:
        """Describe the owner's projects and rooms. A guest gets none."""
        if request.is_owner:
            with suppress(RetrievalError):
                return await (await self.dependencies.open_workspace()).list_targets(request.asker)
        return ()

    async def look_up(self, tool: Tool, request: AnswerRequest) -> AnswerRequest:
        """Run a reading tool, and return the request with what it found."""
        if not isinstance(tool, SearchMemory):
            return request.add_results(*await self._read_or_explain(tool, request))
        found = await self.search(tool.query)
        alternating = filter(None, chain.from_iterable(zip_longest(found.passages, request.passages)))
        decisions = filter(None, chain.from_iterable(zip_longest(found.decisions, request.decisions)))
        return replace(
            request.add_results(ToolResult(f"The evidence includes all that was found for {quote_text(tool.query)}")),
            passages=list({each.evidence.id: each for each in alternating}.values()),
            decisions=list({each.decision.id: each for each in decisions}.values()),
            entry_ranks={**request.entry_ranks, **found.entry_ranks},
        )

    async def answer(self, tool: Tool, request: AnswerRequest) -> Answer:
        """Run a tool for the owner, and report its result in words that code writes.

        Raises:
            TwinError: A store is unavailable. The message stays unanswered, and can be retried.
        """
        if not request.is_owner:
            return Answer(text=request.not_shared, kind="unknown")
        match tool:
            case OpenRoom() | CastVote() | AnswerCard():
                return await self.offer(tool, request)
            case Confirm():
                try:
                    return await self._confirm(tool, request)
                except RequestError as error:
                    return Answer(text=f"I could not do that. {error}", kind="command")
            case Cancel():
                return Answer(text="All right, I'll leave it.", kind="command")
            case SearchMemory(query=query):
                similarity = SimilarityService(self.dependencies.embedder)
                if reply := await search_with_decisions(query, await self.search(query), similarity):
                    return Answer(text=reply.text, kind=reply.kind, evidence=reply.evidence, links=reply.links)
                return Answer(text=DONT_KNOW, kind="unknown")
            case _:
                return join_results("profile", await self._read_or_explain(tool, request))

    async def offer(self, tool: Tool, request: AnswerRequest) -> Answer:
        """Ask the owner whether to run a tool with exactly these arguments."""
        try:
            question = await self._phrase_offer(tool, request)
        except RequestError as error:
            return Answer(text=f"I could not do that. {error}", kind="command")
        next_step = _PREVIEW_FIRST if self._needs_preview(tool) else 'Say "yes" to confirm.'
        proposed = ProposedAction(id=self.event_id, name=tool.get_name(), arguments=tool.model_dump(mode="json"))
        return join_results("command", [question, ToolResult(next_step)], proposed)

    async def _phrase_offer(self, tool: Tool, request: AnswerRequest) -> ToolResult:
        match tool:
            case OpenRoom() | CastVote() | AnswerCard() | ExplainDecision():
                return await (await self.dependencies.open_workspace()).preview(request.asker, tool)
            case CheckCalendar():
                days = span_days(tool.first_day, tool.last_day, request.zone)
                return ToolResult(
                    f"Shall I check your calendar for {format_period(days.start, days.end, request.zone)}?"
                )
            case Recommend():
                return ToolResult(f"Shall I give you a recommendation for this: “{tool.question}”")
            case ListWaiting():
                return ToolResult("Shall I list what is waiting for you?")
            case _:
                raise TypeError(f"{tool.get_name()} is never offered")

    async def _confirm(self, tool: Confirm, request: AnswerRequest) -> Answer:
        proposed = request.proposed
        if proposed is None or proposed.id != tool.id:
            return Answer(text=NOTHING_TO_CONFIRM, kind="command")
        action = parse_call(
            ToolCall(name=proposed.name, arguments=proposed.arguments), (*READING_TOOLS, *CONFIRMED_TOOLS)
        )
        if not isinstance(action, CONFIRMED_TOOLS):
            return await self.answer(action, request)
        if self._needs_preview(action):
            return Answer(text=_PREVIEW_FIRST, kind="command", proposed=proposed)
        workspace = await self.dependencies.open_workspace()
        return join_results("command", [await workspace.execute(request.asker, action, proposed.id)])

    def _needs_preview(self, tool: Tool) -> bool:
        return self.previews_questions and isinstance(tool, OpenRoom)

    async def _read_or_explain(self, tool: Tool, request: AnswerRequest) -> Sequence[ToolResult]:
        if not (request.is_owner or isinstance(tool, GUEST_TOOLS)):
            return [ToolResult(request.not_shared)]
        try:
            return await self._read(tool, request)
        except RequestError as error:
            return [ToolResult(str(error))]
        except RetrievalError:
            return [ToolResult("I could not look that up just now. Please ask me again in a moment.")]

    async def _read(self, tool: Tool, request: AnswerRequest) -> Sequence[ToolResult]:
        if isinstance(tool, CheckCalendar):
            days = (tool.first_day + timedelta(offset) for offset in range((tool.last_day - tool.first_day).days + 1))
            replies = (describe_availability([span_days(day, day, request.zone)], request) for day in days)
            return [ToolResult(reply.text, reply.evidence) for reply in replies]
        if isinstance(tool, SearchDecisions):
            return await self._list_decisions(tool, request)
        workspace, person = await self.dependencies.open_workspace(), request.asker
        match tool:
            case ExplainDecision():
                return list(_explain_room(await workspace.report_room(person, tool.room), request))
            case ListWaiting():
                return await workspace.list_waiting(person) or [ToolResult("Nothing is waiting for you.")]
            case Recommend():
                return await workspace.recommend(person, tool)
            case _:
                raise TypeError(f"{tool.get_name()} is not a reading tool")

    async def _list_decisions(self, tool: SearchDecisions, request: AnswerRequest) -> list[ToolResult]:
        at, held = request.now, "hold now"
        if tool.as_of and tool.as_of < request.now.astimezone(request.zone).date():
            at, held = datetime.combine(tool.as_of, time.max, request.zone), f"held on {format_day(tool.as_of)}"
        found = await self.search_decisions(tool.query, at)
        if not found:
            return [ToolResult(f"The log has no decisions that {held}.")]
        order, limit = ("closest", _MAX_MATCHES) if tool.query else ("latest", _MAX_LISTED)
        results = [ToolResult(f"Decisions that {held}, the {order} first:")]
        results += [each.cite(tool.query, request.zone, in_full=each is found[0]) for each in found[:limit]]
        if len(found) > limit:
            results.append(ToolResult("There are more. The project's page lists them all."))
        return results


def _explain_room(report: OwnBallotReport, request: AnswerRequest) -> Iterator[ToolResult]:
    yield report.result
    if report.stances:
        yield ToolResult("Your ballot, with your own input:" if report.voted_in_person else "How I voted for you:")
    ranked = sorted(report.stances.items(), key=lambda pair: -pair[1].score)
    for label, stance in ranked[:_MAX_OPTIONS]:
        reasons = dict(_find_reasons(stance, request)) if stance.is_opinion or stance.predicted else {}
        verdict = "ruled out" if stance.veto else f"{stance.score:.2g} of 5"
        why = "; ".join(reasons) or ("a guess" if stance.predicted else "" if stance.is_opinion else "no opinion")
        text = f"{quote_text(label)}: {verdict}{f' ({why})' if why else ''}."
        yield ToolResult(text, (*report.result.evidence, *reasons.values()), report.result.link)
    if omitted := ranked[_MAX_OPTIONS:]:
        yield ToolResult(f"The room shows {len(omitted)} more options.")


def _find_reasons(stance: SealedStance, request: AnswerRequest) -> Iterator[tuple[str, Evidence]]:
    """Look the stance's evidence up in the request, which has nothing that was forgotten since the vote."""
    profile, ids = request.profile, {stance.veto.evidence_id} if stance.veto else set(stance.evidence)
    for entry in profile.entries:
        if entry.id in ids:
            yield describe_entry(entry, profile.timezone), cite_entries([entry])[0]
    for appointment in profile.busy:
        if appointment.evidence_id in ids:
            yield f"in the calendar: {quote_text(appointment.busy.title)}", cite_appointment(appointment, request.zone)
    for text in (passage.evidence for passage in request.passages if passage.evidence.id in ids):
        is_short = len(text.quote) <= _MAX_QUOTE_CHARS
        yield quote_text(text.quote) if is_short else f"from {text.source_file or 'an earlier message'}", text
