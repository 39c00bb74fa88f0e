"""Have an LLM judge options from all that is known about the person, and check its answer.

Other people wrote part of the prompt. So `actors.matching.limits` says how far its answer on a limit counts, and its
words go only into a private explanation.
"""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from itertools import batched
from textwrap import shorten

from actors.matching.context import (
    PromptEvidence,
    build_messages,
    number_items,
    present_evidence,
    present_option,
    present_request,
)
from actors.matching.limits import ScreenedOption, screen_typed
from actors.matching.prompts import (
    JUDGE_PROMPT,
    Judgement,
    Judgements,
)
from parley.attributes import LimitCheck, LimitStatus
from parley.errors import LlmTooLarge, LlmUnavailable
from parley.llm.answers import ask_and_read, require_numbers, retry_without_passages
from parley.options import NO_OPINION, REFUSED_BELOW
from parley.ports import ChatModel
from parley.profile.assessment import Assessment, build_passage_check
from parley.profile.estimates import MAX_REASONS, MIN_CLEAR_CONFIDENCE, Basis, Estimate, add_up, to_probability
from parley.profile.matching import (
    MatchRequest,
    MatchResult,
    is_only_a_time,
)
from parley.system.concurrency import run_scoring

BATCH_SIZE = 32
"""Options per call. Each call repeats the evidence and the debate."""

MAX_EXPLANATION_CHARS = 300

_MIN_EVIDENCE_SHARE = 1 / 8
_CONFLICT_FACTOR = 0.65  # if the cited evidence points both ways
_SLOPES: dict[Basis, float] = {"stated": 1.8, "inferred": 1.45, "unknown": 0.65}
"""Log odds per point between a rating and 2.5 that the person is on its side: Platt scaling without an intercept.

They were fitted to one strong LLM's estimates of 417 ratings by 81 people. They may be off for another model.
"""


async def judge_options(model: ChatModel, request: MatchRequest) -> MatchResult:
    """Have the LLM rate each option and check its limits, in batches. An LlmError is raised once all have ended."""
    options = await run_scoring(lambda: [screen_typed(request, option) for option in request.options])
    judge = partial(_judge_batches, model, batches=list(batched(options, BATCH_SIZE)))
    return await retry_without_passages(judge, request, request.without_passages())


async def _judge_batches(
    model: ChatModel, request: MatchRequest, batches: Iterable[Sequence[ScreenedOption]]
) -> MatchResult:
    """Judge batches of options concurrently, and merge their results. An error is raised once all have ended."""
    calls = [_judge_or_split(model, request, batch) for batch in batches]
    results = await asyncio.gather(*calls, return_exceptions=True)

    assessments: list[Assessment] = []
    errors: list[BaseException] = []
    for result in results:
        if isinstance(result, BaseException):
            errors.append(result)
        else:
            assessments += result.assessments

    if errors:  # An outage comes first, so that a room waits.
        raise next((error for error in errors if isinstance(error, LlmUnavailable)), errors[0])
    return MatchResult(assessments=tuple(assessments))


async def _judge_or_split(
    model: ChatModel, request: MatchRequest, batch: Sequence[ScreenedOption], share: float = 1
) -> MatchResult:
    """Judge a batch. If the prompt is too large, halve its options or, for a single one, its `share` of evidence."""
    try:
        return await _judge(model, request, batch, share)
    except LlmTooLarge:
        if len(batch) > 1:
            return await _judge_batches(model, request, batched(batch, (len(batch) + 1) // 2))
        if share > _MIN_EVIDENCE_SHARE:
            return await _judge_or_split(model, request, batch, share / 2)
        raise


async def _judge(model: ChatModel, request: MatchRequest, batch: Sequence[ScreenedOption], share: float) -> MatchResult:
    """Judge a batch of options in one LLM call, or by arithmetic alone if the LLM would have nothing to go on.

    `share` scales the prompt's budgets for evidence and debate.
    """
    options = [screened.option for screened in batch]
    sources = await run_scoring(present_evidence, request, options, share)
    if not _needs_llm(request, batch, sources):
        return MatchResult(assessments=tuple(screened.assess({}) for screened in batch))

    numbered = number_items(batch)
    evidence = number_items(sources)
    data = present_request(request, evidence, share) | _present_batch(request, numbered, evidence)
    read = partial(_AnswerReader(request, evidence).read, numbered)

    return await ask_and_read(model, build_messages(JUDGE_PROMPT, request, data), Judgements, read)


def _needs_llm(request: MatchRequest, batch: Sequence[ScreenedOption], sources: Sequence[PromptEvidence]) -> bool:
    """Return whether there is a limit to judge or an attitude to rate by."""
    if any(screened.limits for screened in batch):
        return True
    if request.debate and request.profile.limits:  # It may tell of a new price or time.
        return True
    return any(source.ids and not (source.entry and source.entry.value.is_hard) for source in sources)


def _present_batch(
    request: MatchRequest, batch: Mapping[int, ScreenedOption], evidence: Mapping[int, PromptEvidence]
) -> dict[str, object]:
    """Return a prompt's numbered options, each with the evidence numbers of the limits to check against it."""
    numbers = {source.entry.id: number for number, source in evidence.items() if source.entry}
    has_one_issue = len({screened.option.issue for screened in batch.values()}) == 1

    data: dict[str, object] = {}
    options: dict[int, dict[str, object]] = {}
    for number, screened in batch.items():
        fields = present_option(screened.option, request)
        if has_one_issue:
            data["issue"] = fields.pop("issue")
        if screened.limits:
            fields["check"] = [numbers[entry.id] for entry in screened.limits]
        options[number] = fields
    return data | {"options": options}


class _AnswerReader:
    """Reads the answer to one prompt, which showed this `evidence` by number."""

    def __init__(self, request: MatchRequest, evidence: Mapping[int, PromptEvidence]) -> None:
        self._evidence = evidence
        self._numbers = {source.entry.id: number for number, source in evidence.items() if source.entry}

    def read(self, batch: Mapping[int, ScreenedOption], answer: Judgements) -> MatchResult:
        """Convert the LLM's answer to an assessment of each option of the batch.

        Raises ValueError for another scale, an unknown number, or a skipped option or limit.
        """
        if not all(0 <= judgement.rating <= 2 * NO_OPINION for judgement in answer.judgements):
            raise ValueError("give every rating on the scale from 0 to 5")
        for judgement in answer.judgements:
            require_numbers(judgement.options, batch, "option")
            require_numbers((*judgement.breaks, *judgement.may_break), self._evidence, "evidence")

        assessments: list[Assessment] = []
        for number, screened in batch.items():
            judgements = [judgement for judgement in answer.judgements if number in judgement.options]
            if not judgements:
                raise ValueError(f"judge every option, also number {number}")
            checks = list(screened.assess(self._read_limits(screened, judgements)).checks)
            checks.extend(self._check_passages(screened, judgements, checks))
            estimate = self._add_arithmetic(self._estimate(judgements[0]), screened)
            assessments.append(Assessment(checks=tuple(checks), estimate=estimate, by_llm=True))
        return MatchResult(assessments=tuple(assessments))

    def _read_limits(self, screened: ScreenedOption, judgements: Sequence[Judgement]) -> dict[str, LimitStatus]:
        """Return the LLM's answers on an option's limits, by entry ID. Raises ValueError if it skipped an open one."""
        answers: dict[str, LimitStatus] = {}
        for id in screened.findings:
            if status := _find_status(self._numbers[id], judgements):
                answers[id] = status

        if any(entry.id not in answers for entry in screened.limits):
            raise ValueError("put each number of each option's `check` into `breaks`, `may_break` or `keeps`")
        return answers

    def _check_passages(
        self, screened: ScreenedOption, judgements: Sequence[Judgement], checks: Sequence[LimitCheck]
    ) -> list[LimitCheck]:
        """Return a check for each passage in which the LLM found a limit that the option breaks or may break.

        A passage that only repeats a limit which is not met in `checks` is skipped.
        """
        failed = {check.evidence_id for check in checks if check.status != "met"}
        entries = [source.entry for source in self._evidence.values() if source.entry]
        known = [entry.quote for entry in entries if entry.id in failed]

        found: list[LimitCheck] = []
        for number, source in self._evidence.items():
            status = _find_status(number, judgements)
            if source.passage is None or status is None or status == "met":
                continue
            text = source.passage.evidence
            if not any(quote in text.quote for quote in known):
                found.append(build_passage_check(text.id, text.quote, screened.option.candidate, status))
        return found

    def _estimate(self, judgement: Judgement) -> Estimate:
        """Convert the LLM's rating to an estimate, with a calibrated confidence and the evidence that it cites."""
        supporting = self._resolve(judgement.supporting)
        opposing = self._resolve(judgement.opposing)
        score = judgement.rating
        basis = judgement.basis
        if basis == "stated" and all(source.is_summary for source in (*supporting, *opposing)):
            basis = "inferred"

        reasons: list[str] = []
        if basis != "unknown":
            reasons += [source.entry.value.explain_score(1) for source in supporting if source.entry]
            reasons += [source.entry.value.explain_score(-1) for source in opposing if source.entry]

        log_odds = _SLOPES[basis] * abs(score - NO_OPINION)
        confidence = to_probability(log_odds * _CONFLICT_FACTOR if supporting and opposing else log_odds)
        is_against = basis != "unknown" and score < NO_OPINION and confidence >= MIN_CLEAR_CONFIDENCE
        prevailing_first = [*supporting, *opposing] if score >= NO_OPINION else [*opposing, *supporting]

        return Estimate(
            score=score,
            confidence=round(confidence, 3),
            reasons=tuple(dict.fromkeys(filter(None, reasons)))[:MAX_REASONS],
            evidence=_list_ids(prevailing_first),
            opposing=_list_ids(opposing) if is_against else (),
            predicted=basis == "unknown" and score != NO_OPINION,
            basis=basis,
            explanation=shorten(judgement.reason, MAX_EXPLANATION_CHARS, placeholder="…"),
            by_llm=True,
        )

    def _add_arithmetic(self, judged: Estimate, screened: ScreenedOption) -> Estimate | None:
        """Combine the LLM's estimate with code's estimate of how well the option's time suits the person.

        A mere guess of the LLM gives way to the latter. Return None if a bare time has only a guess.
        """
        timed = screened.typed.estimate
        if timed and screened.option.goal == "give_up":
            timed = timed.mirror()

        is_guess = judged.basis == "unknown" or not judged.evidence
        if is_guess and (timed or is_only_a_time(screened.option)):
            return timed and timed._replace(by_llm=True)
        if judged.basis == "stated" and judged.score < REFUSED_BELOW and is_only_a_time(screened.option):
            return judged._replace(rejects_plan=True)  # The LLM leaves free and preferred hours to code.
        if timed is None:
            return judged
        combined = add_up([judged, timed])
        return combined and combined._replace(by_llm=True, explanation=judged.explanation or combined.explanation)

    def _resolve(self, citations: Sequence[int]) -> list[PromptEvidence]:
        """Return the cited evidence that has journal IDs. Raises ValueError for an unknown number."""
        require_numbers(citations, self._evidence, "evidence")
        return [self._evidence[number] for number in dict.fromkeys(citations) if self._evidence[number].ids]


def _find_status(number: int, judgements: Sequence[Judgement]) -> LimitStatus | None:
    """Return the status that the judgements give the limit with this evidence number.

    It is None if the limit is not mentioned, and "unknown" if the answer contradicts itself.
    """
    statuses: set[LimitStatus] = set()
    for judgement in judgements:
        if number in judgement.breaks:
            statuses.add("violated")
        if number in judgement.may_break:
            statuses.add("unknown")
        if number in judgement.keeps:
            statuses.add("met")
    return "unknown" if len(statuses) > 1 else next(iter(statuses), None)


def _list_ids(sources: Iterable[PromptEvidence]) -> tuple[str, ...]:
    """Return the distinct journal IDs behind the sources, in order."""
    return tuple(dict.fromkeys(id for source in sources for id in source.ids))
