"""Stances moved by what their person decided before, and by the whole wording of their wishes (pure).

What somebody did counts above what they said earlier. Nothing here casts or lifts a veto.
"""

import math
from collections.abc import Sequence
from typing import NamedTuple

from actors.card.corrections import fingerprints
from actors.matching.preference_match import Similarity
from actors.matching.words import content_words
from actors.prediction.contrast import by_example, by_wording
from actors.prediction.polarity import Leanings, leanings
from parley.ballots import NO_OPINION, Stance
from parley.language.words import words
from parley.preferences import PASSED_OVER, Decision, KnownPreference, PreferenceCard, PreferenceKind

RELATED, SAME_MATTER = 0.2, 0.5
"""From the one cosine to the other, a decision or a wish grows from having no bearing on a question to all of it."""
ALIKE = 0.55
"""Cosine from which two names are of like things: any two pastimes, or places, reach .3 to .5."""
FOCUS = 8.0
"""Of several that bear on a question, one whose cosine is 1/FOCUS lower counts 1/e as much."""
_NEAREST = 6
_LATEST = 200  # decisions among which the nearest are sought
_SENTENCES = 500  # the same of wishes
_LOGITS_A_POINT = 2.0
_CLEAR = 0.4  # points
_LIKENESS = ("chose something like it before", "chose otherwise before")
_OUTDATED = 0.25  # of a decision's weight, once its person has said something newer of the same option


class Wording(NamedTuple):
    """A sentence of the person's own that tells a wish. `strength` is 0..1."""

    evidence: str
    text: str
    leanings: Leanings
    strength: float


class Asking(NamedTuple):
    """A question, and the labels of its options in the order of their stances. `guess`: faint signs count too."""

    question: str
    labels: Sequence[str]
    guess: bool = False


class _Pull(NamedTuple):
    evidence: str
    weight: float
    logits: Sequence[float]


def after_decisions(
    stances: Sequence[Stance], card: PreferenceCard, asking: Asking, similarity: Similarity
) -> list[Stance]:
    """Moved a little by decisions on like options, and most of the way by those on the very same."""
    held = [(id, each) for id, each in card.decisions.items() if each.valid_until is None]
    if not held or not stances:
        return list(stances)
    if all(map(_names_a_thing, asking.labels)):
        stances = _by_likeness(stances, held[-_LATEST:], asking, similarity)
    return [
        _as_decided(
            stance,
            [(id, each, score) for id, each in held if (score := score_in(each, asking.question, label)) is not None],
            card,
            asking.question,
        )
        for stance, label in zip(stances, asking.labels, strict=True)
    ]


def _by_likeness(
    stances: Sequence[Stance], held: Sequence[tuple[str, Decision]], asking: Asking, similarity: Similarity
) -> list[Stance]:
    """Unless a best guess is wanted, only a close likeness counts, and only where the person has no opinion."""
    examples = [
        (id, each)
        for id, each in held
        if _names_a_thing(each.best.label)
        and (asking.guess or any(similarity(each.best.label, label) >= ALIKE for label in asking.labels))
    ]
    nearness = [
        _bearing([each.question, *(one.label for one in each.options)], asking, similarity) for _, each in examples
    ]
    pulls = [
        _Pull(id, weight * each.strength, _taught(each, asking, similarity))
        for (id, each), weight in _nearest(examples, nearness)
    ]
    pulled = _pulled(stances, pulls, _LIKENESS)
    return [
        new if asking.guess or (new.predicted and abs(new.score - old.score) >= _CLEAR) else old
        for old, new in zip(stances, pulled, strict=True)
    ]


def after_wordings(
    stances: Sequence[Stance], said: Sequence[Wording], asking: Asking, similarity: Similarity
) -> list[Stance]:
    """Moved by the wishes that bear most on the question."""
    nearness = [
        _bearing([each.text, *each.leanings.wanted, *each.leanings.unwanted], asking, similarity) for each in said
    ]
    pulls = [
        _Pull(
            each.evidence,
            weight * 2 * each.strength,
            by_wording(each.leanings, asking.question, asking.labels, similarity),
        )
        for each, weight in _nearest(said, nearness)
    ]
    return _pulled(stances, pulls, ("suits a wish better than the others", "suits a wish less than the others"))


def wordings_of(card: PreferenceCard, silenced: frozenset[str]) -> list[Wording]:
    """The sentence of each wish. By its objects alone where it has no cue, or no longer holds whole."""
    sentences: dict[str, list[KnownPreference]] = {}
    for known in card.current:
        can = known.preference.kind is PreferenceKind.SKILL and known.preference.polarity > 0  # which is no wish
        if not can and known.preference.kind not in (PreferenceKind.AVAILABILITY, PreferenceKind.RELATION):
            sentences.setdefault(known.preference.quote, []).append(known)
    broken = silenced | fingerprints(each.preference for each in card.preferences if each.superseded_at)
    found: list[Wording] = []
    for text, entries in list(sentences.items())[-_SENTENCES:]:
        said = [each.preference for each in entries]
        told = leanings(text)
        if not any(told) or broken & fingerprints(said):
            told = Leanings(*(tuple(each.object for each in said if each.polarity == sign) for sign in (1, -1)))
        if any(told):
            found.append(Wording(entries[0].evidence_id, text, told, max(each.strength for each in said)))
    return found


def chosen_for(question: str, card: PreferenceCard, similarity: Similarity) -> tuple[str, ...]:
    """What was last chosen for such a question."""
    held = [each for each in card.decisions.values() if each.valid_until is None and each.polarity > 0][-_LATEST:]
    alike = (each.best.label for each in held if similarity(each.question, question) >= SAME_MATTER)
    return tuple(filter(_names_a_thing, alike))[-3:]


def score_in(decision: Decision, question: str, label: str) -> float | None:
    """What the person gave this very option there. A bare "yes" or "3" is the same only under the same question."""
    if not _names_a_thing(label) and words(question) != words(decision.question):
        return None
    return next((each.score for each in decision.options if each.label.casefold() == label.casefold()), None)


def _names_a_thing(label: str) -> bool:
    return any(len(word) > 1 and not word.isdigit() and word not in _ANSWERS for word in content_words(label))


_ANSWERS = frozenset(["yes", "no", "maybe", "agree", "disagree", "pass", "abstain", "option", "ja", "nein"])


def _taught(decision: Decision, asking: Asking, similarity: Similarity) -> list[float]:
    shown, told = (
        by_example(decision, asking.labels, similarity),
        by_wording(leanings(decision.why), asking.question, asking.labels, similarity),
    )
    return [deed + word / 2 for deed, word in zip(shown, told, strict=True)]


def _bearing(texts: Sequence[str], asking: Asking, similarity: Similarity) -> float:
    return max(similarity(text, asked) for text in texts for asked in (asking.question, *asking.labels))


def _nearest[T](things: Sequence[T], nearness: Sequence[float]) -> list[tuple[T, float]]:
    """Those that bear on the question, with weights that sum to 1 at most; of equals the later."""
    places = sorted((at for at, near in enumerate(nearness) if near > RELATED), key=lambda at: (nearness[at], at))
    odds = {at: math.exp(FOCUS * nearness[at]) for at in places[-_NEAREST:]}
    return [
        (things[at], each / sum(odds.values()) * min(1.0, (nearness[at] - RELATED) / (SAME_MATTER - RELATED)))
        for at, each in odds.items()
    ]


def _pulled(stances: Sequence[Stance], pulls: Sequence[_Pull], reasons: tuple[str, str]) -> list[Stance]:
    """A score that rests on nothing but such likeness is marked as predicted."""
    moved = list(stances)
    for place, stance in enumerate(stances):
        parts = {pull.evidence: pull.weight * pull.logits[place] / _LOGITS_A_POINT for pull in pulls}
        if stance.veto is not None or abs(points := sum(parts.values())) < 0.005:
            continue
        before = math.atanh(max(-0.99, min(0.99, stance.score / NO_OPINION - 1)))
        changed = {
            "score": round(NO_OPINION * (1 + math.tanh(before + points / NO_OPINION)), 3),
            "confidence": max(stance.confidence, round(0.7 * math.tanh(abs(points)), 3)),
            "reasons": (*stance.reasons, reasons[points < 0])[:4] if abs(points) >= 0.25 else stance.reasons,
            "evidence": tuple(
                dict.fromkeys([*stance.evidence, *(id for id, part in parts.items() if part / points > 0.15)])
            ),
            "predicted": stance.predicted or not stance.evidence,
        }
        moved[place] = stance.model_copy(update=changed)
    return moved


def _as_decided(
    stance: Stance, same: Sequence[tuple[str, Decision, float]], card: PreferenceCard, question: str
) -> Stance:
    """Each decision, oldest first, draws the score towards the person's own: the latest counts most."""
    if not same or stance.veto is not None:
        return stance
    said = [known.preference for known in card.current if known.evidence_id in stance.evidence]
    score, reasons = stance.score, stance.reasons
    for _, decision, own in same:
        outdated = any(each.valid_from > decision.at and each.polarity * (own - NO_OPINION) < 0 for each in said)
        elsewhere = 0.3 if own == PASSED_OVER else 0.8  # what lost to one thing may well beat another
        share = _OUTDATED if outdated else 1.0 if words(question) == words(decision.question) else elsewhere
        score += share * decision.strength * (own - score)
        reason = "chose it before" if own > NO_OPINION else "passed it over before"
        reasons = (
            "has a personal reason" if decision.private else reason,
            *(each for each in stance.reasons if each not in _LIKENESS),
        )
    changed = {
        "score": round(score, 3),
        "confidence": max(stance.confidence, round(1 - 0.2 / len(same), 3)),
        "reasons": reasons[:4],
        "evidence": tuple(dict.fromkeys([same[-1][0], *stance.evidence])),
        "predicted": False,
    }
    return stance.model_copy(update=changed)
