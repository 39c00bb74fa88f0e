"""Judge options with an LLM: one call for each batch, with all that is known about the person."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from itertools import batched, zip_longest

from actors.matching.llm.context import (
    PromptEvidence,
    build_messages,
    number_items,
    present_conversation,
    present_option,
    select_evidence,
    select_project_notes,
)
from actors.matching.llm.grounding import AnswerReader, ScreenedOption
from actors.matching.llm.prompt import (
    CONVERSATION_NOTE,
    JUDGE_PROMPT,
    NEWS_PROMPT,
    PLAN_PROMPT,
    Judgements,
    JudgementsAndChanges,
)
from parley.errors import LlmTooLarge, LlmUnavailable
from parley.estimates import NOTHING_KNOWN
from parley.llm.answers import ask_and_read
from parley.matching import (
    MatchOption,
    MatchRequest,
    MatchResult,
    ScoredOption,
    Screen,
    assess_typed,
    is_only_a_time,
    list_open_constraints,
)
from parley.ports import ChatModel
from parley.profile.assessment import Assessment, Shift
from parley.profile.food import Allergy, Diet
from parley.threads import run_scoring

ROOM_BATCH, OWNER_BATCH, TIME_BATCH = 8, 16, 32
"""Options per call. Calls run in parallel, so smaller ones end sooner, but each repeats the prompt and the evidence.
Mere times share a few judgements. The items of a plan are read together."""

_MIN_EVIDENCE_SHARE = 1 / 8

type _Call = tuple[Sequence[ScreenedOption], Sequence[ScoredOption]]


def _screen_option(request: MatchRequest, option: MatchOption, screen: Screen) -> ScreenedOption:
    typed = assess_typed(request, option)
    constraints = list_open_constraints(request.profile, option, typed)
    return ScreenedOption(option, typed, constraints, screen(request, option, constraints))


class OptionJudge:
    """Makes the calls for one request.

    Args:
        screen: With arithmetic, it limits what the LLM may decide.
    """

    def __init__(self, request: MatchRequest, screen: Screen) -> None:
        self.request, self._screen = request, screen
        self._assessments = dict[MatchOption, Assessment]()
        self._shifts = dict[MatchOption, Shift]()
        self._read = set[str]()

    async def judge(self, model: ChatModel) -> MatchResult:
        """Rate each option and check its constraints. A call's LlmError is raised once all have ended."""
        request = self.request
        options = await run_scoring(lambda: [_screen_option(request, each, self._screen) for each in request.options])
        times = [each for each in options if is_only_a_time(each.option)]
        others = [each for each in options if not is_only_a_time(each.option)]
        size = OWNER_BATCH if request.for_owner else ROOM_BATCH
        batches = [options] if request.plan_title else [*batched(others, size), *batched(times, TIME_BATCH)]
        await self._assess_all(model, zip_longest(batches, [request.scored], fillvalue=()))
        return MatchResult(
            assessments=tuple(self._assessments[option] for option in request.options),
            shifts=self._shifts,
            read=frozenset(self._read),
        )

    async def _assess_all(self, model: ChatModel, calls: Iterable[_Call]) -> None:
        results = await asyncio.gather(*(self._assess_or_split(model, *each) for each in calls), return_exceptions=True)
        errors = [each for each in results if each is not None]
        if errors:  # An outage comes first, so that a room waits.
            raise next((each for each in errors if isinstance(each, LlmUnavailable)), errors[0])

    async def _assess_or_split(
        self, model: ChatModel, batch: Sequence[ScreenedOption], scored: Sequence[ScoredOption], share: float = 1
    ) -> None:
        """Halve the options of a call that is too large, and for a single one the `share` of the evidence."""
        try:
            await self._assess(model, batch, scored, share)
        except LlmTooLarge:
            if len(batch) + len(scored) > 1:
                new, old = (len(batch) + 1) // 2, len(scored) // 2
                await self._assess_all(model, [(batch[:new], scored[:old]), (batch[new:], scored[old:])])
            elif share > _MIN_EVIDENCE_SHARE:
                await self._assess_or_split(model, batch, scored, share / 2)
            else:
                raise

    async def _assess(
        self, model: ChatModel, batch: Sequence[ScreenedOption], scored: Sequence[ScoredOption], share: float
    ) -> None:
        request, options = self.request, [each.option for each in (*batch, *scored)]
        evidence = number_items(await run_scoring(select_evidence, request, options, share))
        has_checks = any(each.constraints for each in batch) or any(each.assessment.checks for each in scored)
        if not options or not (has_checks or any(map(_shows_attitude, evidence.values()))):
            self._assessments.update((each.option, each.typed) for each in batch)
            return
        prompt, schema, data = JUDGE_PROMPT, Judgements, _present_batch(request, batch, evidence)
        if request.plan_title:
            prompt = PLAN_PROMPT
        if request.news:
            prompt, schema = NEWS_PROMPT, JudgementsAndChanges
            data |= _present_news(request, scored, len(batch) + 1)
        if request.conversation:
            prompt += CONVERSATION_NOTE
            data["conversation"] = present_conversation(request)
        reader = AnswerReader(evidence, number_items(request.news), for_owner=request.for_owner)
        read = partial(reader.read, number_items(batch), number_items(options))
        assessments, shifts = await ask_and_read(model, build_messages(prompt, request, data), schema, read)
        self._assessments.update(assessments)
        self._shifts.update(shifts)
        self._read.update(*(source.ids for source in evidence.values()))
        self._read.update(each.evidence.id for each in request.passages)  # also those that only repeat an entry


def _shows_attitude(source: PromptEvidence) -> bool:
    return bool(source.ids) and not (source.entry and source.entry.value.is_hard)


def _present_news(request: MatchRequest, scored: Sequence[ScoredOption], first_number: int) -> dict[str, object]:
    rated = dict[int, object]()
    for number, each in enumerate(scored, first_number):
        estimate = each.assessment.estimate or NOTHING_KNOWN
        rated[number] = present_option(each.option, request.timezone) | {"rating": round(estimate.score, 1)}
    return {"already_rated": rated, "news": number_items([{each.kind: each.text} for each in request.news])}


def _present_batch(
    request: MatchRequest, batch: Sequence[ScreenedOption], evidence: Mapping[int, PromptEvidence]
) -> dict[str, object]:
    """For the provider's prefix cache, what all twins share comes first, then what all calls of one twin share."""
    numbers = {source.entry.id: number for number, source in evidence.items() if source.entry}
    issues = {each.option.issue for each in batch}
    only_issue = issues.pop() if len(issues) == 1 else ""
    options = list[dict[str, object]]()
    for each in batch:
        fields = present_option(each.option, request.timezone)
        if only_issue:
            del fields["issue"]
        if each.option.candidate.owner:
            is_own = each.option.candidate.owner == request.profile.person
            fields["work_of"] = request.profile.name if is_own else "somebody else"
        if each.constraints:
            fields["check"] = [numbers[entry.id] for entry in each.constraints]
        options.append(fields)

    data: dict[str, object] = {
        "project": select_project_notes(request),
        "question": request.question,
        "plan": request.plan_title,
        "person": request.profile.name,
        "evidence": {number: source.fields for number, source in evidence.items()},
        "issue": only_issue,
        "options": number_items(options),
    }
    # Without the size, a cached answer still holds when somebody joins.
    if not all(isinstance(entry.value, Allergy | Diet) for entry in request.profile.constraints):
        data["group_size"] = request.group_size
    return {name: value for name, value in data.items() if value or name == "options"}
