"""Run the tools of one chat message."""

from collections.abc import Awaitable, Callable, Collection, Iterator, Sequence
from contextlib import suppress
from copy import replace
from dataclasses import dataclass
from datetime import datetime, time, timedelta

from actors.chatting.availability import describe_availability
from actors.chatting.decisions import FoundDecision
from actors.chatting.interface import AnswerRequest, Reply, TextSink
from actors.chatting.portrait import describe_name, list_category, list_changes
from actors.chatting.workspace import (
    GUEST_TOOLS,
    AskTeam,
    CheckCalendar,
    ExplainDecision,
    ListChanges,
    ListEntries,
    ListWaiting,
    LookUpName,
    OfferComment,
    OfferGroupQuestion,
    ParticipantReport,
    Recommend,
    SearchDecisions,
    SearchMemory,
    ToolResult,
    ToolTarget,
    join_results,
)
from actors.hosting.dependencies import NoWorkspace, TwinDependencies
from actors.knowing.profile.citations import cite_appointment, cite_entries, introduce_author
from graph.ontology import PREFERENCE_RELATIONS, Relation, twin
from parley.chat import Answer
from parley.description import format_day
from parley.errors import RequestError, RetrievalError
from parley.identity import person_group
from parley.iterables import interleave
from parley.options import NO_OPINION
from parley.ports import Tool
from parley.profile.lines import describe_entry
from parley.records import Evidence
from parley.rooms.verdicts import Verdict
from parley.schedule import span_days
from parley.text.quotation import quote_text

DONT_KNOW = "I don't know: I found nothing about that."
SEARCH_LABEL = "Search results, which may not answer this:"

_MAX_OPTIONS = 24
_MAX_QUOTE_CHARS = 120
_MAX_MATCHES = 8  # texts, or decisions with a query
_MAX_LISTED = 20  # decisions, without a query
_MAX_RELATED = 40
_LIFETIME_DAYS = 36_500
_STEPS: dict[type[Tool], str] = {
    SearchMemory: "Searching your notes and messages",
    SearchDecisions: "Reading the plan",
    CheckCalendar: "Checking your calendar",
    Recommend: "Weighing options against your tastes and limits",
    AskTeam: "Preparing a question for the others' twins",
    OfferGroupQuestion: "Preparing a question for the group",
    OfferComment: "Preparing a comment for the group",
    ExplainDecision: "Reading the record",
    ListWaiting: "Checking your inbox",
}
_DEFAULT_STEP = "Reading your profile"


@dataclass(frozen=True)
class Toolbox:
    """Implements `ToolRunner`, and runs the tool behind a button.

    Attributes:
        search: Runs another search, with the rights of the same sender.
        search_decisions: Searches the plans for a text, as they are or were at a time, with the same rights.
        find_chats: Retrieves the chats with somebody, by their name. It is for the owner only.
        announce: Tells the sender which step has begun.
    """

    dependencies: TwinDependencies
    search: Callable[[SearchMemory], Awaitable[AnswerRequest]]
    search_decisions: Callable[[str, datetime | None], Awaitable[Sequence[FoundDecision]]]
    find_chats: Callable[[str], Awaitable[AnswerRequest]]
    announce: TextSink

    async def list_targets(self, request: AnswerRequest) -> Sequence[ToolTarget]:
        """Describe the owner's projects and rooms. A guest gets none."""
        if request.is_owner:
            with suppress(RequestError, RetrievalError):
                workspace = await self.dependencies.open_workspace()
                return await workspace.list_targets(request.asker)
        return ()

    async def look_up(self, tool: Tool, request: AnswerRequest) -> AnswerRequest:
        """Run a tool, and return the request with what it found."""
        await self.announce(_STEPS.get(type(tool), _DEFAULT_STEP))
        if isinstance(tool, LookUpName) and request.is_owner:
            request = await self._add_texts(tool.name, request)
        if not isinstance(tool, SearchMemory):
            return request.add_results(*await self._read_or_explain(tool, request, in_full=True))

        found = await self.search(tool)
        passages = interleave([found.passages, request.passages])
        decisions = interleave([found.decisions, request.decisions])
        return replace(
            request.add_results(ToolResult(f"The evidence includes the best matches, if any, for {tool.describe()}")),
            passages=list({passage.evidence.id: passage for passage in passages}.values()),
            decisions=list({match.decision.room_id: match for match in decisions}.values()),
            entry_ranks={**request.entry_ranks, **found.entry_ranks},
            nearest=interleave([found.nearest, request.nearest]),
        )

    async def answer(self, tool: Tool, request: AnswerRequest) -> Answer:
        """Run a tool, and report its result in words that code writes."""
        await self.announce(_STEPS.get(type(tool), _DEFAULT_STEP))
        if not isinstance(tool, SearchMemory):
            return join_results("profile", await self._read_or_explain(tool, request))

        found = await self.search(tool)
        reply = quote_found(found) if tool.period or tool.person else await self.dependencies.answerer.search(found)
        return Answer(text=reply.text, kind=reply.kind, evidence=reply.evidence, links=reply.links)

    async def _add_texts(self, name: str, request: AnswerRequest) -> AnswerRequest:
        """Return the request with the texts that have a name in them, and with the chats with whoever bears it."""
        request = await self.look_up(SearchMemory(query=name), request)
        try:
            chats = await self.find_chats(name)
        except RetrievalError:
            return request.add_results(ToolResult("The chats could not be searched just now."))

        passages = {passage.evidence.id: passage for passage in interleave([chats.passages, request.passages])}
        return replace(request.add_results(*chats.results), passages=list(passages.values()))

    async def _find_related(self, topic: str, request: AnswerRequest) -> list[str]:
        """Return the IDs of the entries whose relations in the graph, present or ended, are closest to a topic."""
        person = request.profile.person
        try:
            facts = await self.dependencies.graph.search(
                person_group(person),
                topic,
                anchor=twin(person, request.profile.name),
                at=request.now,
                grace_days=_LIFETIME_DAYS,
                limit=_MAX_RELATED,
                relations=[*PREFERENCE_RELATIONS, Relation.KNOWS, Relation.SKILLED_IN],
            )
        except RetrievalError:  # The profile still has the entries that name the topic.
            return []
        return [fact.evidence_id for fact in facts]

    async def _read_or_explain(
        self, tool: Tool, request: AnswerRequest, *, in_full: bool = False
    ) -> Sequence[ToolResult]:
        """Run a tool, or return a result that says why it is forbidden or has failed.

        With `in_full`, a report on a room includes what was said there.
        """
        if not (request.is_owner or isinstance(tool, GUEST_TOOLS)):
            return [ToolResult(request.not_shared)]

        try:
            return await self._read(tool, request, in_full=in_full)
        except RequestError as error:
            return [ToolResult(str(error))]
        except NoWorkspace:
            return [ToolResult("Without a server, I have no decisions or inbox to look up.")]
        except RetrievalError:
            return [ToolResult("I could not look that up just now. Please ask me again in a moment.")]

    async def _read(self, tool: Tool, request: AnswerRequest, *, in_full: bool) -> Sequence[ToolResult]:
        """Run any tool but the memory search, and return its results.

        Args:
            in_full: Include what was said in a room, as an LLM needs it. A person gets a link instead.
        """
        if isinstance(tool, CheckCalendar):
            days = (tool.first_day + timedelta(offset) for offset in range((tool.last_day - tool.first_day).days + 1))
            replies = (describe_availability([span_days(day, day, request.zone)], request) for day in days)
            return [ToolResult(reply.text, reply.evidence) for reply in replies]
        if isinstance(tool, SearchDecisions):
            return await self._list_decisions(tool, request)
        if isinstance(tool, ListEntries):
            return list_category(tool.category, request)
        if isinstance(tool, ListChanges):
            return list_changes(tool.topic, await self._find_related(tool.topic, request), request)
        if isinstance(tool, LookUpName):
            return describe_name(tool.name, await self._find_related(tool.name, request), request)

        workspace = await self.dependencies.open_workspace()
        person = request.asker
        match tool:
            case ExplainDecision():
                report = await workspace.report_room(person, tool.room)
                return [*_explain_room(report, request), *(report.words if in_full else ())]
            case ListWaiting():
                return await workspace.list_waiting(person) or [ToolResult("Nothing is waiting for you.")]
            case Recommend():
                return await workspace.recommend(person, tool)
            case AskTeam():
                return [await workspace.offer_inquiry(person, tool)]
            case OfferGroupQuestion():
                return [await workspace.offer_question(person, tool)]
            case OfferComment():
                return [await workspace.offer_comment(person, tool)]
            case _:
                raise TypeError(f"{tool.get_name()} is not a tool of the chat")

    async def _list_decisions(self, tool: SearchDecisions, request: AnswerRequest) -> list[ToolResult]:
        """Cite the decisions that match the tool's query, or the latest, as they hold now or held on its day."""
        at = None
        plan = "The plan today"
        if tool.as_of and tool.as_of < request.now.astimezone(request.zone).date():
            at = datetime.combine(tool.as_of, time.max, request.zone)
            plan = f"The plan on {format_day(tool.as_of)}"

        found = await self.search_decisions(tool.query, at)
        if not found:
            return [ToolResult(f"{plan}: no decisions.")]

        order = "closest" if tool.query else "latest"
        limit = _MAX_MATCHES if tool.query else _MAX_LISTED
        results = [ToolResult(f"{plan}, with the {order} decisions first:")]
        results += [match.cite(tool.query, request.zone, in_full=match is found[0]) for match in found[:limit]]
        if len(found) > limit:
            results.append(ToolResult("This is only a part. The project's page has the whole plan."))
        return results


def quote_found(found: AnswerRequest, limit: int = _MAX_MATCHES) -> Reply:
    """Quote the best decision that was retrieved and up to `limit` texts, except those with an outdated view."""
    results = [match.cite(found.message, found.zone) for match in found.decisions[:1]]
    texts = [passage.evidence for passage in found.passages if not passage.superseded]
    results += [ToolResult(f"{introduce_author(text)}: {quote_text(text.quote)}", (text,)) for text in texts[:limit]]
    if not results:
        return Reply(kind="unknown", text=DONT_KNOW)

    joined = join_results("search", [ToolResult(SEARCH_LABEL), *results])
    return Reply(kind="search", text=joined.text, evidence=joined.evidence, links=joined.links)


def _explain_room(report: ParticipantReport, request: AnswerRequest) -> Iterator[ToolResult]:
    """Yield a room's record, then the twin's verdict or the person's ratings, best first, each with its reasons."""
    yield report.result
    if report.verdict:
        against = dict(_find_reasons(report.against, request))
        text = f"{report.verdict} Against it: {'; '.join(against)}." if against else report.verdict
        yield ToolResult(text, (*report.result.evidence, *against.values()), report.result.link)

    ratings = {label: 0 if verdict.vetoes else verdict.rating for label, verdict in report.verdicts.items()}
    ratings.update(report.marks)
    if ratings:
        yield ToolResult("Your ballot, with your own input:" if report.marks else "How I voted for you:")

    scores = {label: NO_OPINION if rating is None else rating for label, rating in ratings.items()}
    ranked = sorted(scores, key=lambda label: -scores[label])
    for label in ranked[:_MAX_OPTIONS]:
        if label in report.marks:
            stance = f"{report.marks[label]:.2g} of 5"
            reasons = {}
            why = "your own vote"
        else:
            stance, ids = _describe_verdict(report.verdicts[label])
            reasons = dict(_find_reasons(ids, request))
            why = "; ".join(reasons)
        text = f"{quote_text(label)}: {stance} ({why})." if why else f"{quote_text(label)}: {stance}."
        yield ToolResult(text, (*report.result.evidence, *reasons.values()), report.result.link)

    if omitted := ranked[_MAX_OPTIONS:]:
        yield ToolResult(f"The page shows {len(omitted)} more options.")


def _describe_verdict(verdict: Verdict) -> tuple[str, Collection[str]]:
    """Return a verdict in a few words, such as "4 of 5", and the IDs of what it rests on."""
    if verdict.vetoes:
        return "ruled out", [breach.evidence_id for breach in verdict.vetoes]
    if verdict.rating is None:
        return "no opinion", ()
    return f"{verdict.rating:.2g} of 5", (*verdict.supporting, *verdict.against)


def _find_reasons(ids: Collection[str], request: AnswerRequest) -> Iterator[tuple[str, Evidence]]:
    """Yield a phrase and a citation for each entry, appointment and passage with one of these IDs.

    They are looked up in the request, which has nothing that was forgotten since the vote.
    """
    profile = request.profile
    for entry in profile.entries:
        if entry.id in ids:
            yield describe_entry(entry, profile), cite_entries([entry])[0]
    for appointment in profile.busy:
        if appointment.evidence_id in ids:
            yield f"in the calendar: {quote_text(appointment.busy.title)}", cite_appointment(appointment, request.zone)
    for text in (passage.evidence for passage in request.passages if passage.evidence.id in ids):
        is_short = len(text.quote) <= _MAX_QUOTE_CHARS
        yield quote_text(text.quote) if is_short else f"from {text.source_file or 'an earlier message'}", text
