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

from actors.rating.evaluation import Evaluator
from parley.options import NO_OPINION
from parley.profile.decisions import AnswerRating, OwnChoice, score_to_polarity
from parley.profile.entries import Profile
from parley.records import Value
from parley.rooms.question import RoomQuestion
from parley.text.prices import parse_prices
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
"""One room's ballots as twins cast them: person -> option -> score."""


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
    """How well a twin's ballots and recommendations match its person's latest 200 decisions. Null means no data."""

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
    judged = [each for each in decisions if sum(one.expected is not None for one in each.options) > 1]
    hits = [measure_top1(each) for each in judged]
    confidences = [
        estimate_top_probability([one.expected for one in each.options if one.expected is not None]) for each in judged
    ]
    split = len(hits) - min(RECENT_WINDOW, len(hits) // 2)
    earlier = hits[:split]
    recent = hits[split:]
    alerts = {_DRIFT_ALERT: _has_fallen(earlier, recent), _LIKENESS_ALERT: (likeness or 0) > MAX_LIKENESS}
    history = [
        Agreement(at=each.at, top1=fmean(hits[max(0, n - RECENT_WINDOW) : n])) for n, each in enumerate(judged, 1)
    ]
    return Faithfulness(
        decisions=len(judged),
        top1=_mean(hits),
        kendall_tau=_mean(map(measure_kendall_tau, judged)),
        calibration_error=round(measure_calibration_error(np.array(confidences), np.array(hits), 5), 3)
        if hits
        else None,
        likeness=likeness and round(likeness, 3),
        drift=round(fmean(earlier) - fmean(recent), 3) if len(recent) >= _MIN_OBSERVATIONS else None,
        alerts=tuple(text for text, raised in alerts.items() if raised),
        history=tuple(history[-100:]),
        ratings=Ratings(
            count=len(ratings),
            content=_mean(each.content for each in ratings),
            voice=_mean(each.voice for each in ratings),
        ),
    )


def measure_top1(decision: OwnChoice) -> float:
    """Return the share of the twin's top-scored options that the person also ranked first."""
    first = max((each.expected for each in decision.options if each.expected is not None), default=-1)
    return _mean(each.score == decision.best.score for each in decision.options if each.expected == first) or 0.0


def estimate_top_probability(scores: Sequence[float]) -> float:
    """Return the probability that the best of these 0-to-5 scores is chosen, by Luce's choice rule."""
    return 1 / sum(math.exp(_LOGITS_PER_POINT * (each - max(scores))) for each in scores)


def measure_kendall_tau(decision: OwnChoice) -> float | None:
    """Return tau-b between the twin's and the person's scores, or None if either is all ties."""
    both = np.array([(each.score, each.expected) for each in decision.options if each.expected is not None])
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
    """Test for a drop in accuracy with Fisher's one-sided exact test."""
    recent_hits = round(sum(recent))
    hits = round(sum(earlier)) + round(sum(recent))
    tail = sum(math.comb(len(recent), k) * math.comb(len(earlier), hits - k) for k in range(recent_hits + 1))
    return tail / math.comb(len(earlier) + len(recent), hits) < DRIFT_SIGNIFICANCE


def _cosine(a: Floats, b: Floats) -> float | None:
    lengths = math.sqrt(float(a @ a) * float(b @ b))
    return float(a @ b) / lengths if lengths > 1e-9 else None


def _mean(values: Iterable[float | None]) -> float | None:
    known = [each for each in values if each is not None]
    return round(fmean(known), 3) if known else None


async def replay_votes(evaluator: Evaluator, profile: Profile, proposal: RoomQuestion) -> list[float]:
    """Return `measure_top1` for each issue of a room on which the person preferred one listed option to another.

    Raises:
        LlmError: Nothing was measured.
    """
    own = {each.subject: each for each in evaluator.fold.profile.precedents.values()}
    votes = {}
    for issue in proposal.issues:
        vote = own.get(f"room/{proposal.room}#{issue.name}")
        labels = {each.label for each in issue.candidates}
        if vote and vote.goal == issue.goal and len({x.score for x in vote.options if x.label in labels}) > 1:
            votes[issue] = vote
    if not votes:
        return []
    blind = replace(evaluator, load_namespace=None, for_owner=True)  # Messages and files may tell of the vote.
    evaluation = await blind.evaluate(_rewind(profile, min(each.at for each in votes.values())), proposal.close(votes))
    hits = []
    for issue, vote in votes.items():
        expected = {each.label: evaluation.get_rating(issue, each).score for each in issue.candidates}
        options = [each.replace(expected=expected[each.label]) for each in vote.options if each.label in expected]
        hits.append(measure_top1(vote.replace(options=options)))
    return hits


def _rewind(profile: Profile, at: datetime) -> Profile:
    """Leave out all that is as new as a vote, such as its reason, and the values, which may be written from it."""
    held = [each for each in profile.entries if each.stated_at < at <= (each.superseded_at or at)]
    entries = [each.replace(superseded_at=None) for each in held]
    decisions = {id: each for id, each in profile.decisions.items() if each.at < at}
    return profile.replace(entries=entries, decisions=decisions, value_summary=())


def describe_tendencies(decisions: Sequence[OwnChoice]) -> Iterator[str]:
    """Yield sentences such as "Took the cheapest in 3 of 4 decisions." from decisions, oldest first."""
    choices = [each for each in decisions if len(each.options) > 1]
    habits = {
        "Took what the twin put first": [
            measure_top1(each) == 1 for each in choices if any(one.expected for one in each.options)
        ],
        "Took the cheapest": [cheapest for each in choices if (cheapest := _took_cheapest(each)) is not None],
        "Stayed with an earlier choice": list(_check_repeat_choices(choices)),
    }
    for habit, times in habits.items():
        if len(times) >= _MIN_OBSERVATIONS:
            yield f"{habit} in {sum(times)} of {len(times)} decisions."
    chosen, rejected = (Counter(word for each in choices for word in _list_label_words(each, vote)) for vote in (1, -1))
    for verb, one, other in (("choose", chosen, rejected), ("pass over", rejected, chosen)):
        if often := [
            f'"{word}" ({n} times)' for word, n in one.most_common() if n >= max(2, _MIN_OBSERVATIONS * other[word])
        ]:
            yield f"Tends to {verb} options with {', '.join(often[:_MIN_OBSERVATIONS])}."


def _list_label_words(decision: OwnChoice, vote: int) -> list[str]:
    labels = (each.label for each in decision.options if score_to_polarity(each.score) == vote)
    return sorted({word for label in labels for word in list_content_words(label) if word.isalpha()})


def _check_repeat_choices(choices: Iterable[OwnChoice]) -> Iterator[bool]:
    chosen: set[str] = set()
    for each in choices:
        if any(one.label in chosen for one in each.options):
            yield each.best.label in chosen
        chosen.add(each.best.label)


def _took_cheapest(decision: OwnChoice) -> bool | None:
    if not parse_prices(decision.best.label):
        return None
    prices = {each.label: price for each in decision.options for price in parse_prices(each.label)}
    paid = prices.pop(decision.best.label)
    comparable = (other for other in prices.values() if (other.currency, other.per) == (paid.currency, paid.per))
    cheaper = [paid.amount <= other.amount for other in comparable]
    return all(cheaper) if cheaper else None
