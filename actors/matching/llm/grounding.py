"""Check an LLM's judgements, and turn them into assessments.

Other people wrote part of the prompt. So the LLM may be stricter than the tables, but it cannot lift the veto of an
allergy or of a confirmed constraint, and its words go only into the private explanation.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from textwrap import shorten
from typing import NamedTuple

from actors.matching.llm.calibration import calibrate_llm_rating
from actors.matching.llm.context import PromptEvidence
from actors.matching.llm.prompt import Change, Judgement, Judgements, JudgementsAndChanges
from parley.attributes import ConstraintCheck, ConstraintStatus
from parley.estimates import MAX_REASONS, MIN_CLEAR_CONFIDENCE, Estimate, Ground, add_up
from parley.llm.answers import require_numbers
from parley.matching import MatchOption, News, Screening, is_only_a_time
from parley.options import NO_OPINION
from parley.profile.assessment import Assessment, Shift, build_check, build_passage_check
from parley.profile.base import Finding
from parley.profile.conditions import TextConstraint
from parley.profile.entries import ProfileEntry
from parley.profile.food import Allergy, Diet
from parley.text.words import collect_stems

MAX_EXPLANATION_CHARS = 300

_TOP_RATING = 2 * NO_OPINION
_MOVED = "A fact or an offer from the debate bears on one of your reasons."


class ScreenedOption(NamedTuple):
    """An option with what code has found out about it.

    Attributes:
        typed: The result of arithmetic.
        constraints: The hard constraints that arithmetic left open.
        screening: What the tables say about those.
    """

    option: MatchOption
    typed: Assessment
    constraints: Sequence[ProfileEntry]
    screening: Screening


class AnswerReader:
    """Reads the answer to one prompt.

    Args:
        evidence: What the prompt showed, by number.
        news: The facts and offers that it showed, by number.
        for_owner: Nobody else sees the result, so its reasons may name both sides.
    """

    def __init__(self, evidence: Mapping[int, PromptEvidence], news: Mapping[int, News], *, for_owner: bool) -> None:
        self._evidence, self._news, self._for_owner = evidence, news, for_owner
        self._numbers = {source.entry.id: number for number, source in evidence.items() if source.entry}

    def read(
        self, batch: Mapping[int, ScreenedOption], options: Mapping[int, MatchOption], answer: Judgements
    ) -> tuple[dict[MatchOption, Assessment], dict[MatchOption, Shift]]:
        """Return the assessment of each option in `batch`, and what the news change about any of `options`.

        Raises:
            ValueError: The answer uses another scale or an unknown number, or skips an option or a constraint.
        """
        changes = answer.changes if isinstance(answer, JudgementsAndChanges) else ()
        if not all(0 <= each.rating <= _TOP_RATING for each in (*answer.judgements, *changes)):
            raise ValueError("give every rating on the scale from 0 to 5")
        for each in answer.judgements:
            require_numbers(each.options, options, "option")
            require_numbers((*each.breaks, *each.may_break), self._evidence, "evidence")
        assessments = dict[MatchOption, Assessment]()
        for number, screened in batch.items():
            judgements = [each for each in answer.judgements if number in each.options]
            if not judgements:
                raise ValueError(f"judge every option, also number {number}")
            checks = [*screened.typed.checks, *self._check_constraints(screened, judgements)]
            checks.extend(self._check_passages(screened, judgements, checks))
            estimate = self._add_arithmetic(self._estimate(judgements[0]), screened)
            assessments[screened.option] = screened.typed.replace(checks=tuple(checks), estimate=estimate)
        return assessments, self._read_changes(changes, options)

    def _read_changes(self, changes: Iterable[Change], options: Mapping[int, MatchOption]) -> dict[MatchOption, Shift]:
        """Return the changes that cite both news and the person's own evidence."""
        shifts = dict[MatchOption, Shift]()
        for change in changes:
            require_numbers([change.option], options, "option")
            require_numbers(change.news, self._news, "news")
            option = options[change.option]
            cited = [each for number, each in self._news.items() if number in change.news]
            terms = tuple(each.key for each in cited if each.may_affect(option))
            own = self._resolve([*change.evidence, *change.meets, *change.breaks])
            reasons = _list_ids(each for each in own if not each.is_summary)
            if not (terms and reasons):
                continue
            confidence = round(calibrate_llm_rating(change.rating, "inferred", is_conflicting=False), 3)
            estimate = Estimate(
                change.rating, confidence, evidence=reasons, basis="inferred", explanation=_MOVED, by_llm=True
            )
            checks = (
                *self._check_cited(change.meets, option, "met"),
                *self._check_cited(change.breaks, option, "disputed"),
            )
            shifts[option] = Shift(terms=terms, reasons=reasons, estimate=estimate, checks=checks)
        return shifts

    def _check_cited(self, numbers: Sequence[int], option: MatchOption, finding: Finding) -> Iterator[ConstraintCheck]:
        for source in self._resolve(numbers):
            if source.entry and source.entry.value.is_hard:
                yield build_check(source.entry, option.candidate, finding)

    def _may_be_hearsay(self, entry: ProfileEntry) -> bool:
        """Whether the prompt had a fact that names the subject of an allergy, a diet or an access need."""
        if entry.value.disclosure not in ("food", "access"):
            return False
        subject = collect_stems(entry.value.to_edge().object)
        return any(each.kind == "fact" and subject & collect_stems(each.text) for each in self._news.values())

    def _check_constraints(
        self, screened: ScreenedOption, judgements: Sequence[Judgement]
    ) -> Iterator[ConstraintCheck]:
        for entry, table in zip(screened.constraints, screened.screening.checks, strict=True):
            status = _find_status(self._numbers[entry.id], judgements)
            if status is None:
                raise ValueError("put each number of each option's `check` into `breaks`, `may_break` or `keeps`")
            finding = _reconcile(entry, status, table.status, screened)
            if finding == "met" and table.status != "met" and self._may_be_hearsay(entry):
                finding = "unknown"
            yield build_check(entry, screened.option.candidate, finding)

    def _check_passages(
        self, screened: ScreenedOption, judgements: Sequence[Judgement], checks: Sequence[ConstraintCheck]
    ) -> list[ConstraintCheck]:
        """Check the limits that only a passage states. One that repeats a failed constraint adds nothing."""
        failed = {check.evidence_id for check in checks if check.status != "met"}
        known = [each.entry.quote for each in self._evidence.values() if each.entry and each.entry.id in failed]
        found = list[ConstraintCheck]()
        for number, source in self._evidence.items():
            status = _find_status(number, judgements)
            if source.passage is None or status is None or status == "met":
                continue
            text = source.passage.evidence
            if not any(quote in text.quote for quote in known):
                found.append(build_passage_check(text.id, text.quote, screened.option.candidate, status))
        return found

    def _estimate(self, judgement: Judgement) -> Estimate:
        supporting, opposing = self._resolve(judgement.supporting), self._resolve(judgement.opposing)
        score, basis = judgement.rating, judgement.basis
        if basis == "stated" and all(source.is_summary for source in (*supporting, *opposing)):
            basis = "inferred"

        grounds = list[Ground]()
        if basis != "unknown":
            for sources, sign in ((supporting, 1), (opposing, -1)):
                if self._for_owner or sign * (score - NO_OPINION) > 0:
                    grounds.extend(_word_grounds(sources, sign))
        confidence = calibrate_llm_rating(score, basis, is_conflicting=bool(supporting and opposing))
        is_against = basis != "unknown" and score < NO_OPINION and confidence >= MIN_CLEAR_CONFIDENCE
        prevailing_first = [*supporting, *opposing] if score >= NO_OPINION else [*opposing, *supporting]
        return Estimate(
            score=score,
            confidence=round(confidence, 3),
            reasons=tuple(dict.fromkeys(each.text for each in grounds))[:MAX_REASONS],
            grounds=tuple(grounds),
            evidence=_list_ids(prevailing_first),
            opposing=_list_ids(opposing) if is_against else (),
            predicted=basis == "unknown" and score != NO_OPINION,
            basis=basis,
            explanation=shorten(judgement.reason, MAX_EXPLANATION_CHARS, placeholder="…"),
            by_llm=True,
        )

    def _add_arithmetic(self, judged: Estimate, screened: ScreenedOption) -> Estimate | None:
        """Add how well the option's time suits the person. A mere guess gives way to that, and rates no bare time."""
        timed = screened.typed.estimate
        if timed and screened.option.goal == "give_up":
            timed = timed.mirror()
        is_guess = judged.basis == "unknown" or not judged.evidence
        if is_guess and (timed or is_only_a_time(screened.option)):
            return timed and timed._replace(by_llm=True)
        if timed is None:
            return judged
        combined = add_up([judged, timed], for_owner=self._for_owner)
        return combined and combined._replace(by_llm=True)

    def _resolve(self, citations: Sequence[int]) -> list[PromptEvidence]:
        require_numbers(citations, self._evidence, "evidence")
        return [self._evidence[number] for number in dict.fromkeys(citations) if self._evidence[number].ids]


def _find_status(number: int, judgements: Sequence[Judgement]) -> ConstraintStatus | None:
    """Return None if the constraint is not mentioned, and "unknown" if the answer contradicts itself."""
    statuses = set[ConstraintStatus]()
    for judgement in judgements:
        if number in judgement.breaks:
            statuses.add("violated")
        if number in judgement.may_break:
            statuses.add("unknown")
        if number in judgement.keeps:
            statuses.add("met")
    return "unknown" if len(statuses) > 1 else next(iter(statuses), None)


def _reconcile(
    entry: ProfileEntry, judged: ConstraintStatus, table: ConstraintStatus, screened: ScreenedOption
) -> Finding:
    """Combine the LLM's status with that of the tables. Where they disagree about a veto, the person is asked."""
    value = entry.value
    is_principle = isinstance(value, TextConstraint) and value.topic == "other" and entry.status != "confirmed"
    if is_principle and screened.option.candidate.text:  # a proposal that is written to respect it shares its words
        return judged
    if table == "violated" and judged != "violated":
        if judged == "unknown" or entry.status == "confirmed" or isinstance(value, Allergy):
            return "disputed"
        diets = screened.option.candidate.attributes.diets
        is_catered_for = isinstance(value, Diet) and value.name is not None and diets.get(value.name)
        return "met" if is_catered_for else "unknown"
    if table == "unknown" and judged == "met" and entry.id in screened.screening.suspected:
        return "unknown"
    return judged


def _word_grounds(sources: Iterable[PromptEvidence], sign: int) -> Iterator[Ground]:
    """A room may hear these, so code words them, and only from typed entries."""
    for source in sources:
        if source.entry is not None:
            text = source.entry.value.explain_score(sign)
            if text:
                yield Ground(text=text, evidence_id=source.entry.id)


def _list_ids(sources: Iterable[PromptEvidence]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(id for source in sources for id in source.ids))
