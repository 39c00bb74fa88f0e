"""Check an LLM's judgements, and turn them into assessments.

Other people wrote part of the prompt. So the LLM may be stricter than the tables, but it cannot lift the veto of an
allergy or of a confirmed constraint, and its words go only into the private explanation.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from textwrap import shorten
from typing import NamedTuple

from actors.matching.llm.calibration import calibrate_llm_rating
from actors.matching.llm.context import PromptEvidence
from actors.matching.llm.prompt import Change, Judgement, Judgements
from parley.attributes import ConstraintCheck, ConstraintStatus
from parley.estimates import MAX_REASONS, MIN_CLEAR_CONFIDENCE, Estimate, Ground, add_up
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
    """Reads the answer to one prompt. `rejected` counts what was discarded, by reason.

    Args:
        evidence: What the prompt showed, by number.
        news: The facts and offers that it showed, by number.
        for_owner: Nobody else sees the result, so its reasons may name both sides.
    """

    def __init__(self, evidence: Mapping[int, PromptEvidence], news: Mapping[int, News], *, for_owner: bool) -> None:
        self._evidence, self._news, self._for_owner = evidence, news, for_owner
        self._numbers = {source.entry.id: number for number, source in evidence.items() if source.entry}
        self.rejected = Counter[str]()

    def read(self, answer: Judgements, options: Mapping[int, ScreenedOption]) -> dict[MatchOption, Assessment]:
        """Assess each of the prompt's numbered options, including those that the answer skips."""
        for judgement in answer.judgements:
            self.rejected.update("unknown_option" for number in judgement.options if number not in options)
        assessments = dict[MatchOption, Assessment]()
        for number, screened in options.items():
            judgements = [each for each in answer.judgements if number in each.options]
            checks = [*screened.typed.checks, *self._check_constraints(screened, judgements)]
            checks.extend(self._check_passages(screened, judgements, checks))
            estimate = self._add_arithmetic(self._estimate(judgements), screened)
            assessments[screened.option] = screened.typed.replace(checks=tuple(checks), estimate=estimate)
        return assessments

    def read_changes(self, changes: Iterable[Change], options: Mapping[int, MatchOption]) -> dict[MatchOption, Shift]:
        """Return the changes that cite both news and the person's own evidence."""
        shifts = dict[MatchOption, Shift]()
        for change in changes:
            option = options.get(change.option)
            if option is None or not 0 <= change.rating <= _TOP_RATING:
                self.rejected["invalid_rating"] += 1
                continue
            cited = [each for number, each in self._news.items() if number in change.news]
            terms = tuple(each.key for each in cited if each.may_affect(option))
            own = self._resolve([*change.evidence, *change.meets, *change.breaks])
            reasons = _list_ids(each for each in own if not each.is_summary)
            if not (terms and reasons):
                self.rejected["change_without_reason"] += 1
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
            finding = _reconcile(entry, status or "unknown", table.status, screened)
            if finding == "met" and table.status != "met" and self._may_be_hearsay(entry):
                finding = "unknown"
            if status is None:
                self.rejected["constraint_not_judged"] += 1
            elif status == "met" and finding != "met":
                self.rejected["constraint_not_lifted"] += 1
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

    def _estimate(self, judgements: Sequence[Judgement]) -> Estimate | None:
        if not judgements:
            self.rejected["option_not_judged"] += 1
            return None
        judgement = judgements[0]
        if not 0 <= judgement.rating <= _TOP_RATING:
            self.rejected["invalid_rating"] += 1
            return None
        supporting, opposing = self._resolve(judgement.supporting), self._resolve(judgement.opposing)
        score, basis = judgement.rating, judgement.basis
        if basis == "stated" and all(source.is_summary for source in (*supporting, *opposing)):
            self.rejected["not_cited"] += 1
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

    def _add_arithmetic(self, judged: Estimate | None, screened: ScreenedOption) -> Estimate | None:
        """Add how well the option's time suits the person. A mere guess gives way to that, and rates no bare time."""
        timed = screened.typed.estimate
        if judged is None:
            return timed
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
        sources = list[PromptEvidence]()
        for number in dict.fromkeys(citations):
            if number not in self._evidence:
                self.rejected["invalid_citation"] += 1
            elif self._evidence[number].ids:
                sources.append(self._evidence[number])
        return sources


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
