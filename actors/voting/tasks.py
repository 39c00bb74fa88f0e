"""Who should do it: what a person's card says about a task (pure)."""

from collections.abc import Sequence
from typing import NamedTuple

from actors.matching.concepts import match, same_field
from actors.matching.preference_match import Impression, Offer, Similarity, closest, named
from actors.matching.words import overlap, vocabulary
from parley.ballots import NO_OPINION, Stance
from parley.language.words import folded, words
from parley.language.workload import spare_hours
from parley.preferences import KnownPreference, PreferenceCard, PreferenceKind

DREADED = vocabulary("dread")
_SPILL = 0.4
"""How much of what one thinks of doing it oneself turns into a view on somebody else doing it, the other way round."""

_EXTRA = 0.6
"""Points that each task beyond an even share takes off an option."""

_AKIN, _AHEAD = 0.28, 0.06
"""Cosine from which a skill is taken to be for the task that it is nearest to, and its lead over any other."""


class Tasks(NamedTuple):
    """What there is to do in a room, in plain words: the task `at_hand`, and the `others`."""

    at_hand: str = ""
    others: tuple[str, ...] = ()

    def by_contrast(self, skill: str, similarity: Similarity) -> float:
        """0 or a half. "An electrician" is far from all tasks, and still plainly nearest to wiring the sockets."""
        own, *others = (similarity(skill, each) for each in (self.at_hand, *self.others))
        return 0.5 if others and own >= max(_AKIN, max(others) + _AHEAD) else 0.0


def task_impressions(card: PreferenceCard, task: Offer, tasks: Tasks, similarity: Similarity) -> list[Impression]:
    """Skills for or against doing the task oneself, and what the person does or has done."""
    found: list[Impression] = []
    for known in card.current:
        preference = known.preference
        if preference.kind is PreferenceKind.FACT:
            found += _of_work_done(known, task, tasks, similarity)
        if preference.kind is not PreferenceKind.SKILL:
            continue
        near = max(
            _nearness(preference.object, task.text, similarity), tasks.by_contrast(preference.object, similarity)
        )
        if near < 0.1:
            continue
        sign = preference.polarity or 1
        thing = named(preference) or "that"
        reason = f"brings a skill for it: {thing}" if sign > 0 else f"is not strong in this: {thing}"
        found.append(
            Impression(sign * 0.9 * max(0.3, preference.strength) * near, 0.8 * near, known.evidence_id, reason)
        )
    return found


def _of_work_done(known: KnownPreference, task: Offer, tasks: Tasks, similarity: Similarity) -> list[Impression]:
    """A trade or a habit that is near the task speaks for doing it: "am a web developer" for the website.

    Half as much as a skill that was named as one, and only where words, kinds or a clear nearness tie the two.
    One that is denied, "don't drive", speaks against it.
    """
    told = known.preference.object
    if known.preference.private or DREADED & set(words(told)):
        return []
    tied = match(task.text, told) is not None or overlap(task.text, told) > 0 or same_field(told, task.text)
    near = max(0.0, min(1.0, (similarity(told, task.text) - (0.25 if tied else 0.4)) / 0.3))
    near = max(near, 0.6 if tied else 0.0, tasks.by_contrast(told, similarity))
    if near < 0.1:
        return []
    if vocabulary("denying") & set(words(told)[:2]):
        return [Impression(-0.7 * near, 0.5 * near, known.evidence_id, "does no such work")]
    return [Impression(0.5 * near, 0.5 * near, known.evidence_id, "has done such work")]


def _nearness(skill: str, task: str, similarity: Similarity) -> float:
    hit = match(task, skill) or match(skill, task)
    near = max(0.0, min(1.0, (closest(skill, task, similarity) - 0.3) / 0.35))
    shared = 0.7 * max(overlap(task, skill), overlap(skill, task))
    return max(hit.weight if hit is not None else 0.0, near, shared, 0.7 if same_field(skill, task) else 0.0)


def task_named(labels: Sequence[str], people: Sequence[str]) -> str:
    """ "does the dishes" where the labels are "Ana does the dishes" and "Ben does the dishes"; else ""."""
    parted = [label.partition(" ") for label in labels]
    alike = len(parted) > 1 and len({task for _, _, task in parted}) == 1
    return parted[0][2] if alike and 2 * sum(folded(who) in people for who, _, _ in parted) > len(parted) else ""


def asked_first(told: Impression) -> Impression:
    """Near a dealbreaker is not yet ruled out: who will not fly can still book the flights."""
    if told.veto is None or told.plain:
        return told
    unknown = "whether the task goes with a dealbreaker"
    return told._replace(weight=-0.3, sure=0.4, veto=None, reason="is wary of it", unknown=unknown)


def others_share(own: Stance, candidate: str, task: str) -> Stance:
    """The view on somebody else doing what one would like, or not like, to do oneself."""
    moved = NO_OPINION - _SPILL * ((own.score if own.veto is None else 0.0) - NO_OPINION)
    reasons: tuple[str, ...] = ()
    if moved > NO_OPINION + 0.2:
        reasons = (f"would rather leave this to somebody else: {task}",)
    elif moved < NO_OPINION - 0.2:
        reasons = (f"would like to do this: {task}",)
    return Stance(
        option=candidate,
        score=round(moved, 3),
        confidence=round(0.6 * own.confidence, 3),
        reasons=reasons,
        evidence=own.evidence if reasons else (),
        predicted=own.predicted,
    )


def burdened(score: float, own: Sequence[float], everybodys: Sequence[float], people: int) -> float:
    """What an option is worth to who gets the tasks of `own` hours: what is beyond an even share costs something."""
    if len(own) < 2:
        return score
    average = sum(everybodys) / len(everybodys)
    fair = -(-len(everybodys) // max(1, people))
    return max(0.0, score - _EXTRA * max(0.0, sum(own) / average - fair))


def hours_for_tasks(card: PreferenceCard) -> float | None:
    """What the person last said they can spare; of two words at once the less."""
    said = (known.preference for known in card.current)
    told = [
        (each.valid_from, hours)
        for each in said
        for text in (f"I {each.object}", each.quote)
        if (hours := spare_hours(text)) is not None
    ]
    return max(told, key=lambda each: (each[0], -each[1]))[1] if told else None
