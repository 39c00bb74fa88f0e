"""Compare a twin with its person's decisions: its hits and misses, a replay of votes, and their habits."""

import math
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from copy import replace
from datetime import datetime
from statistics import fmean

from pydantic import Field

from actors.representing.judging.judge import Judge
from parley.events.chat import AnswerRated
from parley.events.twin import ChoiceMade, Forgotten, PredictionChecked
from parley.journal import StoredEvent, select, select_events
from parley.options import NO_OPINION
from parley.profile.decisions import GivenAnswer, OwnChoice, RatedOption, score_to_polarity
from parley.profile.entries import Profile
from parley.records import Value
from parley.rooms.debate import Thresholds
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, predict_side
from parley.text.words import list_content_words

RECENT_WINDOW = 10  # predictions
DRIFT_SIGNIFICANCE = 0.02
"""Below the usual .05, because the test is repeated after every prediction."""
_MAX_MISSES = 20
_SURE_TO_SETTLE = Thresholds().settle
_ANSWERS_TO_GUESSES = ("confirmed", "corrected")
_MIN_OBSERVATIONS = 3  # decisions needed to report a habit
_MISSES: dict[GivenAnswer, str] = {
    "agreed": "I expected you to object, and you agreed.",
    "objected": "I expected you to agree, and you objected.",
    "ask_me": "I settled this for you, and you wanted to be asked.",
    "corrected": "I guessed your answer, and you corrected me.",
}


class Miss(Value):
    """A time when a twin was wrong about its person. To say why, they send it a chat message."""

    at: datetime
    question: str
    text: str = Field(description="What the twin expected, and what the person did.")
    id: str = Field(default="", description="The journal ID of the person's answer.")


class CheckedGuess(Value):
    """A guess that the person has confirmed or replaced."""

    at: datetime
    question: str
    sure: int = Field(description="How sure the twin was, in percent.")
    is_right: bool


class Sureness(Value):
    """How often a twin was sure enough to settle a proposal, whether it was allowed to or not."""

    least_sure: int = Field(description="From how many percent it counts as sure.")
    sure: int = Field(description="The proposals of which it was sure, and which the person then answered.")
    right: int = Field(description="How many of them they were content with.")


class Ratings(Value):
    """The number of rated answers, and their mean ratings from 1 to 5."""

    count: int
    content: float | None
    voice: float | None


class Faithfulness(Value):
    """How often a twin was right about its person, in debates, polls, guesses and recommendations."""

    predictions: int = Field(description="The person's own answers about which the twin had an expectation.")
    hits: int = Field(description="How many of them it had expected.")
    misses: tuple[Miss, ...] = Field(description=f"The latest {_MAX_MISSES} of the others, newest first.")
    guesses: tuple[CheckedGuess, ...] = Field(default=(), description="The latest that they confirmed or replaced.")
    proposals: Sureness = Sureness(least_sure=_SURE_TO_SETTLE, sure=0, right=0)
    is_drifting: bool = Field(description="It has lately been right less often, by more than chance.")
    ratings: Ratings

    @property
    def alignment(self) -> float | None:
        """The share of hits from 0 to 1, or None before the first prediction."""
        return self.hits / self.predictions if self.predictions else None


def measure_faithfulness(events: Sequence[StoredEvent], sure_to_settle: int = _SURE_TO_SETTLE) -> Faithfulness:
    """Count a twin's hits and misses, and its person's ratings, in events of its stream, oldest first.

    Args:
        sure_to_settle: From how many percent the twin counts as sure of a proposal.
    """
    hits: list[bool] = []
    misses: list[Miss] = []
    for stored in _list_answers(events):
        if isinstance(event := stored.event, PredictionChecked):
            question = event.question
            miss = "" if event.is_right else _MISSES.get(event.answer, _MISSES["corrected"])
        else:
            question = event.decision.question
            miss = _describe_miss(event.decision)
        if miss is not None:
            hits.append(not miss)
        if miss:
            misses.append(Miss(at=stored.occurred_at, question=question, text=miss, id=str(stored.id)))

    ratings = {rated.rating.evidence: rated.rating for rated in select_events(events, AnswerRated)}.values()
    return Faithfulness(
        predictions=len(hits),
        hits=sum(hits),
        misses=tuple(misses[::-1][:_MAX_MISSES]),
        guesses=tuple(_list_guesses(events)[::-1][:_MAX_MISSES]),
        proposals=_measure_sureness(events, sure_to_settle),
        is_drifting=_has_fallen(hits),
        ratings=Ratings(
            count=len(ratings),
            content=_mean(rating.content for rating in ratings),
            voice=_mean(rating.voice for rating in ratings),
        ),
    )


def _list_guesses(events: Sequence[StoredEvent]) -> list[CheckedGuess]:
    """List the guesses that the person has confirmed or replaced, oldest first."""
    guesses = []
    for stored in select(events, PredictionChecked):
        checked = stored.event
        if checked.sure is not None and checked.answer in _ANSWERS_TO_GUESSES:
            at = stored.occurred_at
            guesses.append(CheckedGuess(at=at, question=checked.question, sure=checked.sure, is_right=checked.is_right))
    return guesses


def _measure_sureness(events: Sequence[StoredEvent], least_sure: int) -> Sureness:
    """Count the answered proposals of which the twin was sure. An objection is wrong, whatever else it expected."""
    answers = [event for event in select_events(events, PredictionChecked) if event.answer not in _ANSWERS_TO_GUESSES]
    sure = [event for event in answers if event.sure is not None and event.sure >= least_sure]
    return Sureness(least_sure=least_sure, sure=len(sure), right=sum(event.answer == "agreed" for event in sure))


def _list_answers(events: Sequence[StoredEvent]) -> list[StoredEvent[ChoiceMade | PredictionChecked]]:
    """List the person's answers, oldest first, without the choices that they have replaced or forgotten."""
    forgotten: set[str] = set()
    for request in select_events(events, Forgotten):
        forgotten = forgotten.union(request.ids).difference(request.restores)

    latest = {stored.event.decision.subject: str(stored.id) for stored in select(events, ChoiceMade)}
    current = set(latest.values()) - forgotten
    answers = select(events, ChoiceMade, PredictionChecked)
    return [stored for stored in answers if isinstance(stored.event, PredictionChecked) or str(stored.id) in current]


def _describe_miss(choice: OwnChoice) -> str | None:
    """Say how a choice differs from what the twin expected. That is "" for a hit, and None if it expected nothing.

    If the person preferred an option, the twin must have rated it highest. If they marked all alike, or only one,
    it must have been on their side.
    """
    if len({option.score for option in choice.options}) > 1:
        favourites = _list_favourites(choice)
        if len(favourites) == len(choice.options):
            return None
        if any(option.score == choice.best.score for option in favourites):
            return ""
        return f"I expected you to prefer “{favourites[0].label}”, and you preferred “{choice.best.label}”."

    predicted = [option for option in choice.options if predict_side(option.expected)]
    if not (predicted and choice.polarity):
        return None
    for option in predicted:
        if predict_side(option.expected) != choice.polarity:
            expected, actual = ("against", "for") if choice.polarity > 0 else ("for", "against")
            return f"I expected you to be {expected} “{option.label}”, and you were {actual} it."
    return ""


def _list_favourites(choice: OwnChoice) -> list[RatedOption]:
    """List the options that the twin had rated highest. One that it did not know counts as neutral."""
    ratings = [NO_OPINION if option.expected is None else option.expected for option in choice.options]
    return [option for option, rating in zip(choice.options, ratings, strict=True) if rating == max(ratings)]


def _has_fallen(hits: Sequence[bool]) -> bool:
    """Whether the recent hit rate is significantly below the earlier one, by Fisher's one-sided exact test."""
    recent = min(RECENT_WINDOW, len(hits) // 2)
    earlier = len(hits) - recent
    tail = sum(math.comb(recent, k) * math.comb(earlier, sum(hits) - k) for k in range(sum(hits[earlier:]) + 1))
    return tail / math.comb(len(hits), sum(hits)) < DRIFT_SIGNIFICANCE


def _mean(values: Iterable[float | None]) -> float | None:
    """Return the mean of the values that are not None, to three decimals, or None if there are none."""
    known = [value for value in values if value is not None]
    return round(fmean(known), 3) if known else None


async def replay_votes(judge: Judge, profile: Profile, question: RoomQuestion) -> list[float]:
    """Predict the person's votes in a room from what the twin knew before them, and measure its agreement.

    Returns:
        For each list on which the person preferred one option to another, the share of the twin's favourites that
        they also ranked first.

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
    question = replace(question, lists=list(votes))
    check = await blind.check(_rewind(profile, first_vote_at), question, DraftToJudge(options=tuple(question.options)))

    hits = []
    for listed, vote in votes.items():
        expected = {option.label: check.get_verdict(option.id).expected_score for option in listed.options}
        rated = [option for option in vote.options if option.label in expected]
        replayed = replace(vote, options=[replace(option, expected=expected[option.label]) for option in rated])
        hits.append(fmean(option.score == replayed.best.score for option in _list_favourites(replayed)))
    return hits


def _rewind(profile: Profile, at: datetime) -> Profile:
    """Return the profile as it was just before a vote, without the value summary, which may be written from it."""
    held = [entry for entry in profile.entries if entry.stated_at < at <= (entry.superseded_at or at)]
    entries = [replace(entry, superseded_at=None) for entry in held]
    decisions = {id: choice for id, choice in profile.decisions.items() if choice.at < at}
    return replace(profile, entries=entries, decisions=decisions, value_summary=())


def describe_tendencies(decisions: Sequence[OwnChoice]) -> Iterator[str]:
    """Yield sentences such as "Stayed with an earlier choice in 3 of 4 decisions." from decisions, oldest first."""
    choices = [decision for decision in decisions if len(decision.options) > 1]
    repeats = list(_check_repeat_choices(choices))
    if len(repeats) >= _MIN_OBSERVATIONS:
        yield f"Stayed with an earlier choice in {sum(repeats)} of {len(repeats)} decisions."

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
