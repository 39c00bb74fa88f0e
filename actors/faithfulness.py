"""Compare a twin with its person's decisions: its accuracy and calibration, a replay of votes, and their habits."""

import math
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import combinations
from statistics import fmean

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from actors.judging.judge import Judge
from parley.options import NO_OPINION
from parley.profile.decisions import AnswerRating, OwnChoice, score_to_polarity
from parley.profile.entries import Profile
from parley.records import Value
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import Draft
from parley.text.words import list_content_words

RECENT_WINDOW = 10  # decisions
MAX_LIKENESS = 0.65
DRIFT_SIGNIFICANCE = 0.02
"""Below the usual .05, because the test is repeated after every decision."""
_LOGITS_PER_POINT = 2.0  # set on PrefEval
_MIN_OBSERVATIONS = 3  # decisions or rooms needed to report a trend
_DRIFT_ALERT = "drift: the twin is right less often than it was; look through the profile for what has changed"
_LIKENESS_ALERT = "likeness: the twin votes much as the others do; your own votes tell it apart"

type Floats = NDArray[np.floating]
type Scores = Mapping[str, Mapping[str, float]]
"""The twins' ratings in one room, by person and option."""


class Agreement(Value):
    """A twin's rolling agreement with its person at one time."""

    at: datetime
    top1: float = Field(description="Top-1 agreement over the ten decisions up to this time.")


class Ratings(Value):
    """The number of rated answers, and their mean ratings from 1 to 5."""

    count: int
    content: float | None
    voice: float | None


class Faithfulness(Value):
    """How well a twin's verdicts and recommendations match its person's latest 200 decisions. Null means no data."""

    decisions: int
    top1: float | None = Field(description="How often the twin's top option was the person's. Ties count in part.")
    kendall_tau: float | None = Field(description="Mean tau-b between the twin's and the person's scores, -1 to 1.")
    calibration_error: float | None = Field(
        description="Expected calibration error of the probability that the top option is chosen."
    )
    likeness: float | None = Field(description="Correlation with other twins' scores, as of the nightly self-test.")
    drift: float | None = Field(description="Earlier minus recent top-1 agreement.")
    alerts: tuple[str, ...]
    history: tuple[Agreement, ...]
    ratings: Ratings

    def has_alert(self, kind: str) -> bool:
        """Return whether there is an alert of this kind: "drift" or "likeness"."""
        return any(alert.startswith(kind) for alert in self.alerts)


def measure_faithfulness(
    decisions: Iterable[OwnChoice], ratings: Sequence[AnswerRating], likeness: float | None
) -> Faithfulness:
    """Compute a twin's accuracy metrics and alerts.

    Args:
        decisions: Oldest first. Only those in which the twin scored at least two options count.
        ratings: The person's ratings of chat answers.
        likeness: The mean of `list_likenesses` in the twin's last self-test.
    """
    judged = [decision for decision in decisions if len(_list_expected(decision)) > 1]
    hits = [measure_top1(decision) for decision in judged]
    confidences = [estimate_top_probability(_list_expected(decision)) for decision in judged]
    calibration_error = None
    if hits:
        calibration_error = round(measure_calibration_error(np.array(confidences), np.array(hits), 5), 3)

    split = len(hits) - min(RECENT_WINDOW, len(hits) // 2)
    earlier = hits[:split]
    recent = hits[split:]
    alerts = {_DRIFT_ALERT: _has_fallen(earlier, recent), _LIKENESS_ALERT: (likeness or 0) > MAX_LIKENESS}
    history = [
        Agreement(at=decision.at, top1=fmean(hits[max(0, count - RECENT_WINDOW) : count]))
        for count, decision in enumerate(judged, 1)
    ]

    return Faithfulness(
        decisions=len(judged),
        top1=_mean(hits),
        kendall_tau=_mean(map(measure_kendall_tau, judged)),
        calibration_error=calibration_error,
        likeness=likeness and round(likeness, 3),
        drift=round(fmean(earlier) - fmean(recent), 3) if len(recent) >= _MIN_OBSERVATIONS else None,
        alerts=tuple(text for text, raised in alerts.items() if raised),
        history=tuple(history[-100:]),
        ratings=Ratings(
            count=len(ratings),
            content=_mean(rating.content for rating in ratings),
            voice=_mean(rating.voice for rating in ratings),
        ),
    )


def _list_expected(decision: OwnChoice) -> list[float]:
    """List the scores that the twin had given a decision's options, where it gave any."""
    return [option.expected for option in decision.options if option.expected is not None]


def measure_top1(decision: OwnChoice) -> float:
    """Return the share of the twin's top-scored options that the person also ranked first."""
    top_score = max(_list_expected(decision), default=-1)
    favourites = [option for option in decision.options if option.expected == top_score]
    return _mean(option.score == decision.best.score for option in favourites) or 0.0


def estimate_top_probability(scores: Sequence[float]) -> float:
    """Return the probability that the best of these 0-to-5 scores is chosen, by Luce's choice rule."""
    return 1 / sum(math.exp(_LOGITS_PER_POINT * (score - max(scores))) for score in scores)


def measure_kendall_tau(decision: OwnChoice) -> float | None:
    """Return tau-b between the twin's and the person's scores, or None if either is all ties."""
    both = np.array([(option.score, option.expected) for option in decision.options if option.expected is not None])
    own, expected = np.sign([a - b for a, b in combinations(both, 2)]).T
    return _cosine(own, expected)


def measure_calibration_error(probabilities: Floats, outcomes: Floats, bins: int = 10) -> float:
    """Return the expected calibration error over equal-width bins (Naeini et al. 2015).

    Both arrays have shape (n,) and values from 0 to 1.
    """
    bin = np.minimum((probabilities * bins).astype(np.intp), bins - 1)
    return float(np.abs(np.bincount(bin, probabilities - outcomes)).sum() / len(probabilities))


def measure_correlation(a: Floats, b: Floats) -> float | None:
    """Return Pearson's correlation of two vectors, or None if either is empty or constant."""
    return _cosine(a - a.mean(), b - b.mean()) if len(a) else None


def list_likenesses(person: str, rooms: Iterable[Scores]) -> list[float]:
    """Return the mean correlation of a twin's scores with the others' in each room, or nothing for too few rooms."""
    found = []
    for room in rooms:
        own = room.get(person, {})
        others = ([scores.get(option, NO_OPINION) for option in own] for who, scores in room.items() if who != person)
        mean = _mean(measure_correlation(np.array(list(own.values())), np.array(other)) for other in others)
        if mean is not None:
            found.append(mean)
    return found if len(found) >= _MIN_OBSERVATIONS else []


def _has_fallen(earlier: Sequence[float], recent: Sequence[float]) -> bool:
    """Whether the `recent` hit rate is significantly below the `earlier` one, by Fisher's one-sided exact test."""
    recent_hits = round(sum(recent))
    hits = round(sum(earlier)) + round(sum(recent))
    tail = sum(math.comb(len(recent), k) * math.comb(len(earlier), hits - k) for k in range(recent_hits + 1))
    return tail / math.comb(len(earlier) + len(recent), hits) < DRIFT_SIGNIFICANCE


def _cosine(a: Floats, b: Floats) -> float | None:
    """Return the cosine similarity of two vectors, or None if either is zero."""
    lengths = math.sqrt(float(a @ a) * float(b @ b))
    return float(a @ b) / lengths if lengths > 1e-9 else None


def _mean(values: Iterable[float | None]) -> float | None:
    """Return the mean of the values that are not None, to three decimals, or None if there are none."""
    known = [value for value in values if value is not None]
    return round(fmean(known), 3) if known else None


async def replay_votes(judge: Judge, profile: Profile, question: RoomQuestion) -> list[float]:
    """Predict the person's votes in a room from what the twin knew before them, and measure its agreement.

    Returns:
        `measure_top1` for each list on which the person preferred one listed option to another.

    Raises:
        LlmError: Nothing was measured.
    """
    own = {choice.subject: choice for choice in judge.fold.profile.precedents.values()}
    votes = {}
    for listed in question.lists:
        vote = own.get(f"room/{question.room}#{listed.name}")
        labels = {option.label for option in listed.options}
        if vote and len({option.score for option in vote.options if option.label in labels}) > 1:
            votes[listed] = vote
    if not votes:
        return []

    blind = replace(judge, load_namespace=None, for_owner=True)  # Messages and files may tell of the vote.
    first_vote_at = min(vote.at for vote in votes.values())
    question = question.replace(lists=list(votes))
    check = await blind.check(_rewind(profile, first_vote_at), question, Draft(options=tuple(question.options)))

    hits = []
    for listed, vote in votes.items():
        expected = {option.label: check.get_verdict(option.id).counted_rating for option in listed.options}
        rated = [option for option in vote.options if option.label in expected]
        options = [option.replace(expected=expected[option.label]) for option in rated]
        hits.append(measure_top1(vote.replace(options=options)))
    return hits


def _rewind(profile: Profile, at: datetime) -> Profile:
    """Return the profile as it was just before a vote, without the value summary, which may be written from it."""
    held = [entry for entry in profile.entries if entry.stated_at < at <= (entry.superseded_at or at)]
    entries = [entry.replace(superseded_at=None) for entry in held]
    decisions = {id: choice for id, choice in profile.decisions.items() if choice.at < at}
    return profile.replace(entries=entries, decisions=decisions, value_summary=())


def describe_tendencies(decisions: Sequence[OwnChoice]) -> Iterator[str]:
    """Yield sentences such as "Stayed with an earlier choice in 3 of 4 decisions." from decisions, oldest first."""
    choices = [decision for decision in decisions if len(decision.options) > 1]
    predicted = [choice for choice in choices if any(option.expected for option in choice.options)]
    habits = {
        "Took what the twin put first": [measure_top1(choice) == 1 for choice in predicted],
        "Stayed with an earlier choice": list(_check_repeat_choices(choices)),
    }
    for habit, times in habits.items():
        if len(times) >= _MIN_OBSERVATIONS:
            yield f"{habit} in {sum(times)} of {len(times)} decisions."

    chosen = Counter(word for choice in choices for word in _list_label_words(choice, 1))
    rejected = Counter(word for choice in choices for word in _list_label_words(choice, -1))
    for verb, counts, opposite in (("choose", chosen, rejected), ("pass over", rejected, chosen)):
        often = [
            f'"{word}" ({count} times)'
            for word, count in counts.most_common()
            if count >= max(2, _MIN_OBSERVATIONS * opposite[word])
        ]
        if often:
            yield f"Tends to {verb} options with {', '.join(often[:_MIN_OBSERVATIONS])}."


def _list_label_words(decision: OwnChoice, vote: int) -> list[str]:
    """List the distinct words in the labels of the options that the person was for (`vote` 1) or against (-1)."""
    labels = (option.label for option in decision.options if score_to_polarity(option.score) == vote)
    return sorted({word for label in labels for word in list_content_words(label) if word.isalpha()})


def _check_repeat_choices(choices: Iterable[OwnChoice]) -> Iterator[bool]:
    """Yield, for each choice that offered something chosen before, whether the person took such a thing again."""
    chosen: set[str] = set()
    for choice in choices:
        if any(option.label in chosen for option in choice.options):
            yield choice.best.label in chosen
        chosen.add(choice.best.label)
