"""Adjust estimates by the person's earlier choices and votes. Nothing here casts or lifts a veto."""

from collections.abc import Iterator
from functools import reduce
from itertools import chain
from typing import NamedTuple

from parley.options import EVEN_ODDS, NO_OPINION
from parley.profile.base import quote_briefly
from parley.profile.decisions import CHOSEN_SCORE, NOT_CHOSEN_SCORE, USUAL_STRENGTH, OwnChoice, score_to_polarity
from parley.profile.entries import Profile
from parley.profile.estimates import MAX_REASONS, Estimate, quote_person
from parley.text.words import collect_stems, list_content_words, split_words

_RATED_CONFIDENCE = 0.95
_PASSED_OVER_CONFIDENCE = 0.7
_RATED_WEIGHT = 0.8  # of an option that was rated for another question
_PASSED_OVER_WEIGHT = 0.25  # of one that was passed over there
_NEGLIGIBLE_WEIGHT = 1e-4  # It cannot move a score, which has three decimals.
_REASONS = {1: "chose it before", 0: "was undecided about it before", -1: "passed it over before"}
_BARE_ANSWERS = frozenset(["yes", "no", "maybe", "agree", "disagree", "pass", "abstain", "option", "ja", "nein"])


def is_descriptive(label: str) -> bool:
    """Whether a label means something without its question, unlike "yes" or "3"."""
    return any(len(word) > 1 and not word.isdigit() and word not in _BARE_ANSWERS for word in list_content_words(label))


class _Precedent(NamedTuple):
    """The `score` that one decision gave an option."""

    id: str
    decision: OwnChoice
    score: float
    is_same_question: bool

    @property
    def is_passed_over(self) -> bool:
        """Whether the option was merely not picked, rather than rated low.

        What lost to one thing may well be liked, and beat another.
        """
        return self.score == NOT_CHOSEN_SCORE < self.decision.best.score

    @property
    def weight(self) -> float:
        """How far it moves an estimate towards `score`, from 0 to 1."""
        strength = self.decision.strength / USUAL_STRENGTH
        if self.is_same_question:
            return min(1.0, strength)
        return strength * (_PASSED_OVER_WEIGHT if self.is_passed_over else _RATED_WEIGHT)


def apply_same_decisions(estimate: Estimate, profile: Profile, question: str, label: str) -> Estimate:
    """Apply the scores that the person gave this very option, unless they have said the opposite since.

    Their score for the same question holds. One for another question only moves an offline estimate, since an LLM has
    read it already.

    Args:
        label: The option's label, which is compared with those of earlier decisions, ignoring case.
    """
    applied = []
    remaining_weight = 1.0
    for precedent in _find_precedents(profile, question, label, is_descriptive(label) and not estimate.by_llm):
        if not _is_outdated(precedent, estimate, profile):
            applied.append(precedent)
            remaining_weight *= 1 - precedent.weight
        if remaining_weight < _NEGLIGIBLE_WEIGHT:
            break
    return reduce(_apply_precedent, reversed(applied), estimate)


def _find_precedents(profile: Profile, question: str, label: str, carries_over: bool) -> Iterator[_Precedent]:
    """Yield the person's earlier scores for the option with this label, newest first.

    Those for the same question come first. Those for other questions follow only if the option `carries_over`.
    """
    decisions = profile.precedents
    stems = collect_stems(question)
    words = split_words(question)
    similar = (id for id, decision in reversed(decisions.items()) if collect_stems(decision.question) == stems)
    same = dict.fromkeys(id for id in similar if split_words(decisions[id].question) == words)
    others = (id for id, decision in reversed(decisions.items()) if decision.goal == "take" and id not in same)

    for id in chain(same, others if carries_over else ()):
        for option in decisions[id].options:
            if option.label.casefold() == label.casefold():
                yield _Precedent(id, decisions[id], option.score, id in same)


def _is_outdated(precedent: _Precedent, estimate: Estimate, profile: Profile) -> bool:
    """Return whether the person has since stated something that does not agree with an earlier score."""
    if estimate.basis != "stated" or estimate.lean * (precedent.score - NO_OPINION) > 0:
        return False
    return any(entry.id in estimate.evidence and entry.stated_at > precedent.decision.at for entry in profile.current)


def _apply_precedent(estimate: Estimate, precedent: _Precedent) -> Estimate:
    """Move an estimate towards an earlier score, by that precedent's weight.

    The words and the basis are those of whichever of the two is on the side of the result.
    """
    own = _cite_precedent(precedent)
    weight = precedent.weight
    score = round(estimate.score + weight * (own.score - estimate.score), 3)
    in_favour = estimate.in_favour + weight * (own.in_favour - estimate.in_favour)
    confidence = in_favour if score > NO_OPINION else 1 - in_favour

    prevailing = [side for side in (own, estimate) if side.lean * (score - NO_OPINION) > 0] or [own]
    reasons = dict.fromkeys(reason for side in prevailing for reason in side.reasons)
    return estimate._replace(
        score=score,
        confidence=round(max(confidence, EVEN_ODDS), 3),
        reasons=tuple(reasons)[:MAX_REASONS],
        evidence=tuple(dict.fromkeys([precedent.id, *estimate.evidence])),
        predicted=False,
        basis="stated" if any(side.basis == "stated" for side in prevailing) else "inferred",
        explanation=prevailing[0].explanation,
    )


def _cite_precedent(precedent: _Precedent) -> Estimate:
    """Express an earlier score as an estimate, with an explanation that recalls the decision."""
    decision = precedent.decision
    if precedent.is_passed_over:
        action = f"chose {quote_briefly(decision.best.label)} instead"
        confidence = _PASSED_OVER_CONFIDENCE
    elif precedent.score == CHOSEN_SCORE:
        action = "chose it"
        confidence = _RATED_CONFIDENCE
    else:
        action = f"gave it {precedent.score:g} of 5"
        confidence = _RATED_CONFIDENCE

    reason = _REASONS[score_to_polarity(precedent.score)]
    return Estimate(
        score=precedent.score,
        confidence=confidence,
        reasons=(reason,),
        basis="stated" if precedent.is_same_question and not precedent.is_passed_over else "inferred",
        explanation=f"For {quote_briefly(decision.question)} you {action}. {quote_person(decision.why)}".strip(),
    )
