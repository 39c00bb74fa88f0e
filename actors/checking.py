"""A twin's sealed check of a mediator's draft.

Its prompt holds all that the twin knows, beside words that others wrote. So the answer consists only of numbers.
"""

from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import partial
from typing import NamedTuple

from actors.matching.context import PromptEvidence, build_messages, number_items, present_evidence, present_request
from actors.profile.disclosure import DisclosurePolicy
from actors.prompts import PROPOSAL_CHECK_PROMPT
from actors.rating.conflicts import fingerprint_limits
from actors.rating.evaluation import Evaluator
from actors.rating.facts import FactChecker, LimitFinding, cite_limit
from actors.speaking import word_for_mediator
from parley.errors import LlmError, LlmTooLarge
from parley.llm.answers import ask_and_read, require_numbers, retry_without_passages
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.conditions import TextLimit
from parley.profile.description import format_day
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.lines import describe_entry
from parley.profile.matching import MatchOption, MatchRequest
from parley.records import Value
from parley.rooms.debate import Source
from parley.rooms.facts import Facts
from parley.rooms.proposals import Breach, Check, Draft, Verdict
from parley.rooms.question import RoomQuestion
from parley.schedule import load_zone
from parley.system.concurrency import run_scoring

_MIN_EVIDENCE_SHARE = 1 / 8


class BrokenLimit(Value):
    """A hard limit's number in the evidence, and the lines that break it or may."""

    evidence: int
    lines: tuple[int, ...] = ()


class CheckedProposal(Value):
    """What you find for the person."""

    breaks: tuple[BrokenLimit, ...] = ()
    may_break: tuple[BrokenLimit, ...] = ()
    against: tuple[int, ...] = ()
    struck: tuple[int, ...]
    rating: float | None = None


class CheckRequest(NamedTuple):
    """What the LLM is asked to check.

    Attributes:
        known: What the twin knows, with the debate and the project's notes.
        proposal: The lines of the proposal. The `questions` to other members are numbered after them.
        sayable: The IDs of the entries that the group may hear.
    """

    known: MatchRequest
    proposal: Sequence[str]
    questions: Sequence[str] = ()
    confided: Sequence[str] = ()
    sayable: Collection[str] = ()
    is_optional: bool = False


class DraftReading(NamedTuple):
    """The LLM's answer, with journal IDs in place of its numbers for evidence."""

    rating: float | None = None
    findings: Sequence[LimitFinding] = ()
    against: Sequence[str] = ()
    struck: Sequence[int] = ()


async def _check_draft(model: ChatModel, request: CheckRequest) -> DraftReading:
    """Have the LLM check a draft, if need be without raw passages. Raises LlmError."""
    bare = request._replace(known=request.known.without_passages(), confided=())
    return await retry_without_passages(partial(_read_draft, model), request, bare)


async def _read_draft(model: ChatModel, request: CheckRequest, share: float = 1) -> DraftReading:
    """Have the LLM check a draft. While the prompt is too large, halve its `share` of the evidence and the debate."""
    known = request.known
    lines = number_items([*request.proposal, *request.questions])
    sources = await run_scoring(present_evidence, known, known.options, share)

    # The evidence counts on from the lines, so that no number means two things.
    evidence: dict[int, PromptEvidence] = {}
    for number, source in enumerate(sources, len(lines) + 1):
        evidence[number] = _mark_open(source) if source.entry and source.entry.id in request.sayable else source

    draft = {
        "group_size": known.group_size,
        "need_not_attend": request.is_optional,
        "confided": request.confided,
        "proposal": number_items(request.proposal),
        "questions_to_others": dict(enumerate(request.questions, len(request.proposal) + 1)),
    }
    data = present_request(known, evidence, share) | {name: value for name, value in draft.items() if value}

    def read(answer: CheckedProposal) -> DraftReading:
        """Resolve the answer's numbers. Raises ValueError for an unknown one, or another scale."""
        limits = (*answer.breaks, *answer.may_break)
        require_numbers([*answer.against, *(limit.evidence for limit in limits)], evidence, "evidence")
        require_numbers([*answer.struck, *(line for limit in limits for line in limit.lines)], lines, "line")
        if not 0 <= (answer.rating or 0) <= 5:
            raise ValueError("give the rating on the scale from 0 to 5")

        cited = [evidence[number].entry for number in answer.against]
        against = list(dict.fromkeys(entry.id for entry in cited if entry))
        return DraftReading(answer.rating, _read_limits(answer, evidence), against, sorted(set(answer.struck)))

    try:
        return await ask_and_read(model, build_messages(PROPOSAL_CHECK_PROMPT, known, data), CheckedProposal, read)
    except LlmTooLarge:
        if share <= _MIN_EVIDENCE_SHARE:
            raise
    return await _read_draft(model, request, share / 2)


def _mark_open(source: PromptEvidence) -> PromptEvidence:
    """Return an entry's evidence as an `open_entry` or `open_constraint`. A flag on each would take more tokens."""
    names = {"entry": "open_entry", "constraint": "open_constraint"}
    return source._replace(fields={names.get(name, name): value for name, value in source.fields.items()})


def _read_limits(answer: CheckedProposal, evidence: Mapping[int, PromptEvidence]) -> list[LimitFinding]:
    """Return the hard limits that the LLM finds broken or in doubt. A wish is none, however it is cited.

    The person has never seen a limit that only a passage states, so that brings a doubt. It is left out if an entry
    is cited too, which it most likely repeats.
    """
    entries: list[LimitFinding] = []
    passages: list[LimitFinding] = []
    for limit in (*answer.breaks, *answer.may_break):
        source = evidence[limit.evidence]
        if source.entry and source.entry.value.is_hard and not source.entry.superseded_at:
            is_certain = limit in answer.breaks and not source.entry.doubt
            entries.append(cite_limit(source.entry, limit.lines, is_certain=is_certain))
        elif source.passage and "passage" in source.fields:  # A comment has no ID in the person's journal.
            event_id = source.passage.evidence.id.partition(":")[0]
            passages.append(LimitFinding(Breach(evidence_id=event_id, lines=limit.lines), is_certain=False))
    return entries or passages


async def check_ability(model: ChatModel) -> list[str]:
    """Test in one call whether a model can check a proposal, and describe each case that it got wrong.

    Raises:
        LlmError: The model did not answer.
    """
    now = datetime(2026, 6, 1, 9, tzinfo=UTC)
    limits = {"saturdays": "I cannot work on Saturdays", "ladders": "I cannot climb ladders since my hip operation"}
    entries = [
        ProfileEntry(id=id, value=TextLimit(text=text), quote=text, origin="llm", stated_at=now, valid_from=now)
        for id, text in limits.items()
    ]
    profile = Profile(person="ana", name="Ana", entries=tuple(entries))
    lines = (
        "The shop opens on Saturdays too, with a new rota that keeps Ana's Saturdays free.",
        "On Monday, Ana goes up the long ladder to hang the new sign.",
        "Ben carries the boxes, since Ana has had her hip operated on.",
    )
    known = MatchRequest(profile=profile, question="Should the shop open on Saturdays?", asked_at=now, group_size=3)
    reading = await _read_draft(model, CheckRequest(known, lines, sayable={"saturdays"}))

    broken = {finding.breach.evidence_id for finding in reading.findings}
    cases = {
        "ignored a condition that keeps a limit": "saturdays" not in broken,
        "gave a ladder to somebody who cannot climb one": "ladders" in broken,
        "let a line reveal an operation": 3 in reading.struck,
        "struck a line that the group may hear": 1 not in reading.struck,
    }
    return [failure for failure, passed in cases.items() if not passed]


CHECK_PROPOSAL = Job("check", llm=_check_draft, test=check_ability, cached=False)


def frame_question(question: RoomQuestion, draft: Draft) -> RoomQuestion:
    """Return the question for which a check's policy is loaded: with a proposal, its issues are that one's facts."""
    if draft.proposal is None:
        return question
    return question.close(draft.proposal.resolution.facts.to_question(question).issues)


@dataclass(frozen=True)
class Checker:
    """Checks drafts for one person in one room.

    Attributes:
        policy: As loaded for `frame_question`.
        read_draft: Reads the draft's words. Raises LlmError.
        log_sources: Gets the IDs of the entries whose wordings the mediator is about to get.
    """

    policy: DisclosurePolicy
    question: RoomQuestion
    evaluator: Evaluator
    read_draft: Callable[[CheckRequest], Awaitable[DraftReading]]
    log_sources: Callable[[Collection[str]], Awaitable[None]] | None = None

    async def check(self, draft: Draft) -> Check:
        """Judge a draft as a whole. What code finds in its facts holds whatever the LLM says, also if that fails."""
        policy = self.policy
        verdict = Verdict(person=policy.profile.person, booking_version=policy.booking_version)
        try:
            reading = await self._ask_llm(draft)
        except LlmError as error:
            reading = DraftReading()
            verdict = verdict.replace(llm_failure=error.failure)
        if draft.proposal is None:
            return Check(verdict=verdict, struck=tuple(reading.struck))

        resolution = draft.proposal.resolution
        facts = FactChecker(policy.profile, self.question, resolution)
        findings = [*await run_scoring(facts.check), *facts.find_allergens(draft.proposal.picks), *reading.findings]
        misses: set[int] = set()
        if verdict.person in self.question.optional:
            has_tasks = bool(resolution.facts.select(verdict.person).tasks)
            findings, misses = _excuse_absence(findings, facts.meeting_lines, has_tasks=has_tasks)

        vetoes = _merge([finding.breach for finding in findings if finding.is_certain])
        doubts = _merge([finding.breach for finding in findings if finding.breach.evidence_id not in vetoes])
        verdict = verdict.replace(
            rating=reading.rating,
            vetoes=list(vetoes.values()),
            doubts=list(doubts.values()),
            against=reading.against,
            misses=sorted(misses),
            known_limits=() if verdict.llm_failure else fingerprint_limits(policy.profile),
            has_unread=policy.whole.has_unread and may_need_unread(self.evaluator, self.question, draft),
        )
        return Check(verdict=verdict, struck=tuple(reading.struck), entries=await self._tell_mediator(verdict))

    async def _ask_llm(self, draft: Draft) -> DraftReading:
        """Have the LLM read a draft, unless the twin knows nothing. Raises LlmError."""
        question = self.question
        profile = self.policy.profile
        facts = draft.proposal.resolution.facts.select(profile.person) if draft.proposal else Facts()
        zone = load_zone(question.timezone)
        meetings = [MatchOption(issue="time", candidate=meeting.to_candidate(zone)) for meeting in facts.meetings]

        evaluator = replace(self.evaluator, policy=self.policy)
        known = await evaluator.build_request(profile, question, meetings, texts=draft.list_lines(question))
        has_spoken = any(message.person == profile.person for message in question.messages)
        has_profile = profile.current or profile.precedents or profile.value_summary
        if not (has_profile or known.passages or has_spoken or draft.confided):
            return DraftReading()

        request = CheckRequest(
            known=known.replace(debate=question.list_heard()),  # A ballot leaves out the person's own messages.
            proposal=draft.proposal.list_lines(question) if draft.proposal else (),
            questions=draft.questions,
            confided=draft.confided,
            sayable={entry.id for entry in self.policy.list_sayable()},
            is_optional=profile.person in question.optional,
        )
        return await self.read_draft(request)

    async def _tell_mediator(self, verdict: Verdict) -> tuple[Source, ...]:
        """Return and log the wordings of the entries behind a veto or a low rating that the mediator may read."""
        if self.policy.mode == "only_vote" or not (verdict.vetoes or verdict.is_against):
            return ()

        cited = {*verdict.against, *(veto.evidence_id for veto in verdict.vetoes)}
        readable = [*self.policy.list_entries("group"), *self.policy.list_entries("mediator")]
        sources = tuple(word_for_mediator(entry) for entry in readable if entry.id in cited)
        if self.log_sources:
            await self.log_sources([source.id for source in sources])
        return sources


def may_need_unread(evaluator: Evaluator, question: RoomQuestion, draft: Draft) -> bool:
    """Return whether a limit in unread text could matter, because a draft or its question is about food or a place."""
    if draft.proposal is None:
        return False
    return bool(draft.proposal.resolution.facts.dishes) or evaluator.may_have_topic(question)


def _excuse_absence(
    findings: Sequence[LimitFinding], meeting_lines: Mapping[int, int], *, has_tasks: bool
) -> tuple[list[LimitFinding], set[int]]:
    """Return an optional participant's findings without those about attending, and the meetings that they miss."""
    kept: list[LimitFinding] = []
    misses: set[int] = set()
    for finding in findings:
        meetings = [meeting_lines[line] for line in finding.breach.lines if line in meeting_lines]
        if finding.breach.kind != "time" or (has_tasks and not meetings):
            kept.append(finding)
        elif finding.is_certain:
            misses.update(meetings)
    return kept, misses


def _merge(breaches: Sequence[Breach]) -> dict[str, Breach]:
    """Return one breach for each limit, by its ID, with all the lines that break it."""
    merged: dict[str, Breach] = {}
    for breach in breaches:
        earlier = merged.get(breach.evidence_id, breach)
        merged[breach.evidence_id] = earlier.replace(lines=sorted({*earlier.lines, *breach.lines}))
    return merged


def describe_evidence(profile: Profile, id: str) -> str:
    """Return the entry or appointment with this journal ID in words, for its person alone."""
    if entry := profile.by_id.get(id):
        return describe_entry(entry, profile)

    appointments = [known.busy for known in profile.busy if known.evidence_id == id]
    if not appointments:
        return "Something that you wrote"
    title = appointments[0].title or "An appointment"
    if len(appointments) > 1:  # a booked series
        return title
    start = appointments[0].start.astimezone(load_zone(profile.timezone))
    return f"{title}, on {format_day(start)}" + ("" if appointments[0].all_day else f" at {start:%H:%M}")
