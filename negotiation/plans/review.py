"""The review of a plan: what the ballots found item by item, and one call to an LLM for changes and omissions."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from textwrap import shorten

from pydantic import Field

from negotiation.context.guests import hide_citations
from negotiation.outcomes.winner import keep_standing
from negotiation.people.own_vote import OwnVote
from negotiation.plans.prompts import EDITOR_PROMPT, MAX_OMISSIONS
from negotiation.state import CountState, RoomHistory
from negotiation.tally import Count
from negotiation.visibility import Reader, Visibility
from parley.context import ContextCheck, ContextCitation
from parley.errors import LlmError
from parley.events.room import PlanAdvised
from parley.identity import derive_id
from parley.iterables import interleave
from parley.llm.answers import ask_and_read, require_numbers
from parley.llm.job import Job
from parley.options import Candidate
from parley.ports import ChatMessage, ChatModel
from parley.records import Value
from parley.rooms.ballots import Objection, ObjectionKind
from parley.rooms.context_checks import check_choices
from parley.rooms.plan_findings import PlanAdvice, Suggestion
from parley.rooms.public import (
    BlockCause,
    DecisionRecord,
    ItemFinding,
    Omission,
    PlanReview,
    PlanStatus,
    PublicObjection,
    PublicQuote,
)
from parley.rooms.results import Result
from parley.text.quotation import quote_text

_MAX_SUGGESTION_CHARS = 600
_MAX_QUOTED_CHARS = 40_000
_CAUSES: dict[BlockCause, str] = {
    "opposed": "Most who answered oppose it.",
    "limit": "It is not possible for everybody.",
    "unavailable": "Somebody knows that it is not available.",
    "decision": "It breaks a standing decision, which only a new question can change.",
    "context": "The project's context rules it out.",
}
_OWN_OBJECTIONS: dict[ObjectionKind, str] = {
    "violated": "it is not possible for you",
    "hours": "it is too much work for you",
    "unknown": "it may not be possible for you",
    "unavailable": "you know that it is not available",
    "dislike": "your twin is against it",
}


class OmissionOutput(Value):
    """Something to add."""

    text: str
    sources: tuple[int, ...] = Field(default=(), description="the numbers of the sources that call for it")


class ChangeOutput(OmissionOutput):
    """A change to one item."""

    item: int = Field(description="its number")


class PlanEdits(Value):
    """How to revise the plan."""

    changes: tuple[ChangeOutput, ...] = ()
    omissions: tuple[OmissionOutput, ...] = ()


def build_review(shown: Visibility, record: DecisionRecord) -> PlanReview | None:
    """Return the review that goes with a room's record, or None if the room is not about a plan."""
    history = shown.history
    result = shown.round.result
    proposal = history.get_config(shown.round).proposal
    if proposal.plan is None:
        return None

    open_points = [line for section in record.sections if section.name == "open_points" for line in section.lines]
    review = PlanReview(
        **dict(proposal.plan),
        room_id=proposal.room,
        title=proposal.issues[0].name,
        status=_find_status(history, result),
        explanation=" ".join([record.headline, *open_points]),
    )
    if result is None or not (shown.options and shown.round.counted):
        return review

    advice = _find_advice(history) if shown.shows_prose else None
    found = _Findings(shown, shown.round, result, advice.suggestions if advice else ())
    return review.replace(findings=found.items, omissions=found.omissions, report=list(found.write_report()))


async def advise_planner(model: ChatModel, history: RoomHistory, count: Count) -> PlanAdvised:
    """Return the event with an LLM's suggested changes and additions to a plan, from what every reader may see.

    Earlier advice for the same input is reused. There is none if there is nothing to cite, the LLM fails, or a secret
    poll waits for people.
    """
    config = history.get_config(history.current)
    if config.is_secret and config.wait_for_people:  # Each call's cost would show that the withheld count has changed.
        return PlanAdvised()

    shown = Visibility(history, Reader(insider=True, is_guest=config.proposal.admits_guests))
    found = _Findings(shown, replace(history.current, pool=count.pool, counted=count.counted), count.result)
    if not found.sources:
        return PlanAdvised()

    content = found.write_prompt()
    earlier = _find_advice(history)
    digest = derive_id("advice", content, *(id for id, _ in found.sources.values())).hex
    if earlier and earlier.digest == digest:
        return PlanAdvised(advice=earlier)

    try:
        return PlanAdvised(advice=PlanAdvice(digest=digest, suggestions=await EDIT_PLAN.run(model, found)))
    except LlmError:  # The twins' findings stand without advice.
        return PlanAdvised()


def _find_status(history: RoomHistory, result: Result | None) -> PlanStatus:
    """Return how far a plan has come, given its room's state and result."""
    if not history.is_settled:
        return "in_review"
    if result is None or result.outcome in ("no_opinion", "incomplete"):
        return "awaiting_people"
    if result.outcome in ("cancelled", "failed", "no_quorum"):
        return "cancelled" if result.outcome == "cancelled" else "failed"
    if result.winner is None or result.winner.label != "yes" or result.outcome == "tied":
        return "needs_revision"
    return "awaiting_people" if result.provisional or history.status == "open" else "accepted"


def _find_advice(history: RoomHistory) -> PlanAdvice | None:
    """Return the LLM's latest advice on the plan, unless a withdrawal has hidden it."""
    written = history.debate.advice
    return written[-1].content.advice if written and written[-1].hidden_at is None else None


class _Findings:
    """One count of a plan, as far as a reader may see it, with the LLM's `advice` if it has given any."""

    def __init__(
        self, shown: Visibility, record: CountState, result: Result, advice: Sequence[Suggestion] = ()
    ) -> None:
        history = shown.history
        config = history.get_config(record)
        self._shown = shown
        self._record = record
        self._result = result
        self._advice = advice
        self._submissions = history.get_submissions(record)
        self._asked = shown.restrict_config(config).proposal
        assert self._asked.plan is not None
        self._plan = self._asked.plan

        self._voters = sorted(record.counted.keys() & record.ballots.keys() & set(self._asked.participants))
        may_quote = shown.shows_prose and not config.is_secret
        self._quotes = {person: history.debate.get_quotes(person) if may_quote else () for person in self._voters}

        fields = set(ContextCitation.model_fields)
        self._rules = [ContextCitation(**rule.model_dump(include=fields)) for rule in self._asked.project_context.rules]

    @cached_property
    def items(self) -> list[ItemFinding]:
        """For each item of the plan: whether and why it blocks, who objects, and what to change."""
        standing = list(self._list_standing())
        checks = self._list_checks()
        return [self._judge(item, standing, checks) for item in self._plan.items]

    @cached_property
    def omissions(self) -> list[Omission]:
        """What the plan lacks, with the words that call for it."""
        omissions = []
        for addition in self._advice:
            if addition.item is not None:
                continue

            quotes = []
            for person, own in self._quotes.items():
                quotes += [PublicQuote(person=person, text=quote.text) for quote in own if quote.id in addition.sources]
            citations = tuple(rule for rule in self._rules if rule.source in addition.sources)
            omissions.append(Omission(text=addition.text, quotes=tuple(quotes), citations=citations))
        return omissions

    @cached_property
    def sources(self) -> dict[int, tuple[str, dict[str, str]]]:
        """The project's rules and members' quotes that the LLM may cite, as (ID, content) by number.

        Members take turns, so that the limit on length cuts nobody off.
        """
        sources = [(rule.source, {"settled": rule.quote}) for rule in self._rules]
        by_member = []
        for person, quotes in self._quotes.items():
            distinct = {quote.text: quote for quote in quotes}
            by_member.append([(self._asked.get_name(person), quote) for quote in distinct.values()])

        space = _MAX_QUOTED_CHARS
        for name, quote in interleave(by_member):
            space -= len(quote.text)
            if space >= 0:
                sources.append((quote.id, {"member": name, "said": quote.text}))
        return dict(enumerate(sources, 1))

    def write_report(self) -> Iterator[str]:
        """Yield the findings and omissions as lines of text, with what blocks first."""
        for finding in sorted(self.items, key=lambda item: not item.blocks):
            if problems := self._list_problems(finding):
                yield f"{'Must change' if finding.blocks else 'Reservation'}: {finding.label}"
                yield from (f"  {problem}" for problem in problems)
            if finding.change:
                yield f"  Change: {finding.change}"

        for omission in self.omissions:
            yield f"Missing: {omission.text}"
            for quote in omission.quotes:
                yield f"  {self._asked.get_name(quote.person)}'s twin: {quote_text(quote.text)}"
            for citation in omission.citations:
                yield f"  From the project: {quote_text(citation.quote)}"

    def write_prompt(self) -> str:
        """Return the LLM's input as JSON: the plan's items with their problems, and the sources that it may cite."""
        items = {}
        for number, (item, finding) in enumerate(zip(self._plan.items, self.items, strict=True), 1):
            owner = item.owner and self._asked.get_name(item.owner)
            work = {"owner": owner, "hours": item.hours, "weekly_hours": item.weekly_hours}
            items[number] = _drop_empty({"text": item.description, **work, "problems": self._list_problems(finding)})

        data = {
            "project": self._asked.description,
            "plan": self._asked.issues[0].name,
            "period": self._plan.period and self._plan.period.model_dump(mode="json"),
            "sources": {number: content for number, (_, content) in self.sources.items()},
            "items": items,
            "further_text": self._plan.unread,
        }
        return json.dumps(_drop_empty(data), ensure_ascii=False)

    def read_edits(self, edits: PlanEdits) -> tuple[Suggestion, ...]:
        """Convert the LLM's changes, and the first few omissions that cite a source, into suggestions.

        Raises ValueError for an unknown item or source number, or an empty text.
        """
        items = dict(enumerate(self._plan.items, 1))
        require_numbers((change.item for change in edits.changes), items, "item")
        cited = [omission for omission in edits.omissions if omission.sources]

        suggestions = []
        for edit in (*edits.changes, *cited[:MAX_OMISSIONS]):
            require_numbers(edit.sources, self.sources, "source")
            if not (text := shorten(edit.text, _MAX_SUGGESTION_CHARS, placeholder="…")):
                raise ValueError("each change and omission needs a `text`")
            item = items[edit.item].id if isinstance(edit, ChangeOutput) else None
            sources = tuple(self.sources[number][0] for number in edit.sources)
            suggestions.append(Suggestion(item=item, text=text, sources=sources))
        return tuple(suggestions)

    def _list_standing(self) -> Iterator[tuple[str, Objection]]:
        """Yield each objection that has not been overruled, after the ID of its person."""
        for person in self._voters:
            cast = self._record.ballots[person].objections
            counted = self._record.counted[person]
            has_voted = OwnVote(person, self._submissions).has_voted
            for objection in keep_standing(cast, counted, self._record.options, has_voted=has_voted):
                yield person, objection

    def _list_checks(self) -> list[ContextCheck]:
        """Return what the context holds against accepting the plan, even if the plan has failed for another reason."""
        proposal = self._shown.history.get_config(self._record).proposal
        (issue,) = proposal.issues
        checks = check_choices(proposal, [issue.choose(issue.candidates[0])])
        adverse = ("violated",) if self._submissions.has_confirmed_context else ("violated", "unknown")
        visible = hide_citations(checks) if self._shown.reader.is_guest else checks
        return [check for check in visible if check.status in adverse]

    def _judge(self, item: Candidate, standing: list[tuple[str, Objection]], checks: list[ContextCheck]) -> ItemFinding:
        """Return the finding on one item: whether and why it blocks the plan, who objects, and what to change."""
        against = [(person, objection) for person, objection in standing if objection.candidate == item.id]
        citations = tuple(check for check in checks if check.label == item.label)
        causes: list[BlockCause] = [blocker.cause for blocker in self._result.blockers if blocker.item == item.id]
        for citation in citations:
            cause = "decision" if citation.origin == "result" else "context"
            if citation.status == "violated" and cause not in causes:
                causes.append(cause)

        sentences = [_CAUSES[cause] for cause in causes]
        if not causes and any(objection.kind == "unknown" for _, objection in against):
            sentences.append("It is still to be confirmed.")
        if not causes and citations:
            sentences.append("Does it fit what the project has settled? The organiser has to confirm that.")

        published = (self._publish(person, objection) for person, objection in against)
        objections = tuple(dict.fromkeys(filter(None, published)))

        change = ""
        if sentences or objections:
            change = next((suggestion.text for suggestion in self._advice if suggestion.item == item.id), "")
        if causes and not change:
            change = "Give it to somebody else, reduce it, or leave it out." if item.owner else "Replace or drop it."

        return ItemFinding(
            item=item.id,
            label=item.label,
            blocks=bool(causes),
            causes=tuple(causes),
            summary=" ".join(sentences),
            objections=objections,
            citations=citations,
            change=change,
        )

    def _publish(self, person: str, objection: Objection) -> PublicObjection | None:
        """Return an objection as the reader may see it: a quotable dislike, or their own. Otherwise return None.

        A veto or a doubt stays anonymous, even if its person has told the group of the limit.
        """
        words = next((quote.text for quote in self._quotes[person] if quote.id == objection.evidence_id), "")
        if words and objection.kind == "dislike":
            return PublicObjection(person=person, kind="dislike", words=words)
        return PublicObjection(person=person, kind=objection.kind) if person == self._shown.reader.person else None

    def _list_problems(self, finding: ItemFinding) -> list[str]:
        """Return a finding's summary, citations and objections as lines of text."""
        problems = [finding.summary, *(f"From the project: {quote_text(check.quote)}" for check in finding.citations)]
        for objection in finding.objections:
            if objection.words:
                problems.append(
                    f"{self._asked.get_name(objection.person)}'s twin objects: {quote_text(objection.words)}"
                )
            else:
                problems.append(f"Only you see this: {_OWN_OBJECTIONS[objection.kind]}.")
        return list(filter(None, dict.fromkeys(problems)))


def _drop_empty(fields: Mapping[str, object]) -> dict[str, object]:
    return {name: value for name, value in fields.items() if value}


async def _edit_with_llm(model: ChatModel, found: _Findings) -> tuple[Suggestion, ...]:
    """Ask the model how to revise a plan, given the review's findings."""
    request = ChatMessage(role="user", content=found.write_prompt())
    messages = [ChatMessage(role="system", content=EDITOR_PROMPT), request]
    return await ask_and_read(model, messages, PlanEdits, found.read_edits)


EDIT_PLAN = Job("debate", llm=_edit_with_llm, cached=False)
