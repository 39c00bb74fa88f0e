"""A recommendation outside any room: a stance on each option of a question its person has (pure)."""

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Self

from pydantic import AwareDatetime

from actors.matching.preference_match import Similarity
from actors.matching.words import stems
from actors.prediction.polarity import leanings, offered
from actors.prediction.precedents import Wording, chosen_for
from actors.voting.frame import frame_of
from actors.voting.positions import open_candidates
from actors.voting.stance import issue_stance
from parley.ballots import Candidate, Issue, Proposal, Stance
from parley.identity import derived_id
from parley.preferences import CHOSEN, PASSED_OVER, Decision, PreferenceCard, Rated
from parley.records import Episode, Value

_SUBJECT = "choice"
_PASTIME = re.compile(r"\b(?:what|anything|something|ideas?)\b.*\b(?:do|activit(?:y|ies))\b(?! (?:about|with)\b)", re.I)
"""Asks how to spend time, so what is liked to be done is what answers it."""
_EXCEPTED = re.compile(
    r"\b(?:(?:any\w*|every\w*|all|whatever)(?: \w+)?,? but(?! (?:i|we)\b)|(?<!nothing )(?<!nichts )"
    r"(?:except|other than|apart from|au(?:ß|ss)er)|not|nicht|kein\w*)\b(?P<what>.*?)(?=[,.;:!]| but | sondern |$)",
    re.I,
)
"""What a choice leaves out, up to the end of its clause."""
_INDIFFERENT = stems("everything whatever fine honestly thanks I'd I'll take eat don't mind alles egal bitte nur")


class Recommending(Value):
    """What is asked. `options` None: from what the person likes."""

    id: str
    context: str
    options: tuple[str, ...] | None
    project: str | None
    asked_at: AwareDatetime


class Advice(Value):
    """One option and what the twin thinks of it."""

    label: str
    stance: Stance


class Shown(Value):
    """A recommendation as it was given."""

    request: Recommending
    advice: tuple[Advice, ...]

    @classmethod
    def of(cls, episode: Episode) -> Self:
        return cls.model_validate({name: episode.payload[name] for name in cls.model_fields})

    @property
    def subject(self) -> str:
        return f"recommendation:{self.request.id}"


def proposal_of(request: Recommending, person: str, timezone: str) -> Proposal:
    """As a room of one would be asked."""
    subject = "activity" if _PASTIME.search(request.context) else _SUBJECT
    return Proposal(
        id=derived_id("recommendation", request.id).hex,
        room=derived_id("recommendation", request.id).hex,
        project=request.project or "none",
        question=request.context,
        issues=(Issue(name=subject, candidates=_given(request.options or ())),),
        participants=(person,),
        asked_at=request.asked_at,
        timezone=timezone,
    )


def advise(
    card: PreferenceCard, request: Recommending, similarity: Similarity, said: Sequence[Wording] | None = None
) -> list[Advice]:
    """Best first. Empty when there is nothing to choose from."""
    proposal = proposal_of(request, card.person, card.timezone)
    issue = proposal.issues[0]
    if request.options is None:
        liked = open_candidates(card, proposal, similarity).get(issue.name, ())
        found = {
            each.label.casefold(): each for each in (*liked, *_given(chosen_for(request.context, card, similarity)))
        }
        issue = issue.model_copy(update={"candidates": tuple(found.values())})
        proposal = proposal.model_copy(update={"issues": (issue,)})
    stances = issue_stance(card, frame_of(card, proposal, issue), similarity, said).stances
    return best_first([each.label for each in issue.candidates], stances)


def best_first(labels: Sequence[str], stances: Sequence[Stance]) -> list[Advice]:
    """Equal scores by confidence, then label."""
    advice = [Advice(label=label, stance=stance) for label, stance in zip(labels, stances, strict=True)]
    return sorted(advice, key=lambda one: (-one.stance.score, -one.stance.confidence, one.label))


def option_meant(said: str, labels: Sequence[str]) -> str | None:
    """The label that was said, or the only one that stands in the words without being turned down there."""
    if exact := [label for label in labels if label.casefold() == said[:300].casefold()]:
        return exact[0]
    named = stems(offered(_EXCEPTED.sub(" ", said)).has).difference(*map(stems, leanings(said).unwanted))
    meant = [label for label in labels if named and stems(label) and (stems(label) <= named or named <= stems(label))]
    return meant[0] if len(meant) == 1 else None


def turned_down(shown: Shown, said: str, why: str, at: datetime) -> Decision | None:
    """What "anything but tacos" decides: against those, and for nothing. None where the words want something."""
    left_out = [hit["what"].strip() for hit in _EXCEPTED.finditer(said) if stems(hit["what"])]
    if not left_out or stems(_EXCEPTED.sub(" ", said)) - _INDIFFERENT:
        return None
    named = stems(" ".join(left_out))
    labels = [each.label for each in shown.advice if stems(each.label) & named] or left_out
    rated = tuple(Rated(label=label[:300], score=0) for label in labels)
    return Decision(subject=shown.subject, question=shown.request.context, options=rated, at=at, why=why)


def decided(shown: Shown, chosen: str, why: str, at: datetime) -> Decision:
    """`chosen` may be something that was not shown."""
    stances = {each.label: each.stance for each in shown.advice}
    scores = dict.fromkeys(stances, PASSED_OVER) | {chosen: CHOSEN}
    rated = tuple(rated_beside(label, score, stances.get(label)) for label, score in scores.items())
    return Decision(subject=shown.subject, question=shown.request.context, options=rated, at=at, why=why)


def rated_beside(label: str, score: float, twins: Stance | None) -> Rated:
    expected, confidence = (twins.score, twins.confidence) if twins else (None, 0)
    return Rated(label=label, score=score, expected=expected, confidence=confidence)


def _given(labels: tuple[str, ...]) -> tuple[Candidate, ...]:
    distinct = dict.fromkeys(" ".join(label.split()) for label in labels)
    return tuple(Candidate(id=derived_id("option", label).hex, label=label[:300]) for label in distinct if label)
