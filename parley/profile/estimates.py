"""A twin's estimate of how its person would rate something."""

from collections.abc import Iterable, Sequence
from itertools import chain
from math import exp, prod
from typing import Literal, NamedTuple

from parley.options import EVEN_ODDS, NO_OPINION

MAX_REASONS = 4

MIN_CLEAR_CONFIDENCE = 0.65
"""The confidence from which an inferred score is more than a faint guess."""


Basis = Literal["stated", "inferred", "unknown"]
"""What a score rests on: what the person said about this very thing, other evidence about them, or none."""

_MIN_REASON_WEIGHT = 0.1
_OPPOSING_WEIGHT = -0.3
_MAX_QUOTED_CHARS = 300


class Estimate(NamedTuple):
    """The fields of a rating that can neither cast nor lift a veto. `BaseRating` and `PrivateRating` describe most.

    Attributes:
        opposing: The part of `evidence` that speaks clearly against the option.
        by_llm: An LLM made it, and has already weighed the earlier choices.
        rejects_plan: They have stated that they are firmly against what is planned, however well its time suits them.
    """

    score: float
    confidence: float
    reasons: tuple[str, ...] = ()
    evidence: tuple[str, ...] = ()
    predicted: bool = False
    basis: Basis = "stated"
    explanation: str = ""
    opposing: tuple[str, ...] = ()
    by_llm: bool = False
    rejects_plan: bool = False

    @property
    def lean(self) -> float:
        """The score on a scale from -1 to 1."""
        return self.score / NO_OPINION - 1

    @property
    def in_favour(self) -> float:
        """The probability that the person is for the option."""
        if self.score == NO_OPINION:
            return EVEN_ODDS
        return self.confidence if self.score > NO_OPINION else 1 - self.confidence

    def mirror(self) -> "Estimate":
        """Return the estimate of the opposite answer."""
        return self._replace(score=round(2 * NO_OPINION - self.score, 3), opposing=())


NOTHING_KNOWN = Estimate(NO_OPINION, EVEN_ODDS, basis="unknown")


def to_probability(log_odds: float) -> float:
    """Apply the logistic function."""
    return 1 / (1 + exp(-log_odds))


def quote_person(words: str) -> str:
    """Return "You said: “...”" with the start of the person's words, or "" if there are none."""
    if not words:
        return ""
    full_stop = "" if words.rstrip().endswith((".", "!", "?")) else "."
    return f"You said: {_quote(words)}{full_stop}"


def cite(evidence_id: str, weight: float, reason: str, explanation: str = "", *, confidence: float = 0.9) -> Estimate:
    """Return the estimate that one statement or appointment gives.

    Args:
        weight: From -1 (against the option) to 1 (for it).
        reason: Follows the person's name in their own recommendations. Empty if there is none.
        explanation: For the person alone.
    """
    estimate = Estimate(NO_OPINION * (1 + weight), confidence, evidence=(evidence_id,), explanation=explanation)
    if reason and abs(weight) >= _MIN_REASON_WEIGHT:
        estimate = estimate._replace(reasons=(reason,))
    if weight <= _OPPOSING_WEIGHT and confidence >= MIN_CLEAR_CONFIDENCE:
        estimate = estimate._replace(opposing=(evidence_id,))
    return estimate


def add_up(estimates: Iterable[Estimate | None]) -> Estimate | None:
    """Combine estimates of one option from different evidence. Return None if there are none.

    The confidence is the highest on the side that prevails, less the share of that side which the other one cancels.
    The basis and the explanation come from that side too.
    """
    parts = [estimate for estimate in dict.fromkeys(estimates) if estimate is not None]
    if not parts:
        return None

    score = _add_scores(parts)
    confidence = EVEN_ODDS
    ranked = sorted(parts, key=lambda part: (-abs(part.lean), part.evidence))
    prevailing = [part for part in ranked if part.lean * (score - NO_OPINION) > 0]
    if prevailing:
        remaining = (score - NO_OPINION) / (_add_scores(prevailing) - NO_OPINION)
        confidence += remaining * (max(part.confidence for part in prevailing) - EVEN_ODDS)

    explanations = [part.explanation for part in prevailing or ranked if part.explanation]
    return Estimate(
        score=round(score, 3),
        confidence=round(confidence, 3),
        reasons=_join(part.reasons for part in ranked)[:MAX_REASONS],
        evidence=_join(part.evidence for part in ranked),
        basis="stated" if any(part.basis == "stated" for part in prevailing) else "inferred",
        explanation=next(iter(explanations), ""),
        opposing=_join(part.opposing for part in ranked),
    )


def _add_scores(parts: Sequence[Estimate]) -> float:
    """Return a score from 0 to 5. The parts on each side add up with diminishing returns."""
    leans = sorted(part.lean for part in parts)
    in_favour = 1 - prod(1 - lean for lean in leans if lean > 0)
    against = 1 - prod(1 + lean for lean in leans if lean < 0)
    return round(NO_OPINION * (1 + in_favour - against), 3)


def _join[T](groups: Iterable[Iterable[T]]) -> tuple[T, ...]:
    """Concatenate groups in order, without duplicates."""
    return tuple(dict.fromkeys(chain.from_iterable(groups)))


def _quote(text: str) -> str:
    """Put the start of a text on one line, in quotation marks."""
    line = " ".join(text.split())
    if len(line) > _MAX_QUOTED_CHARS:
        line = f"{line[:_MAX_QUOTED_CHARS]}…"
    return f"“{line}”"
