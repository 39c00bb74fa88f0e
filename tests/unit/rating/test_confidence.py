"""What a score rests on and how sure a twin is of it: from words, earlier choices and other people's votes."""

from datetime import timedelta

import pytest

from actors.profile.fold import ProfileFold
from actors.rating.evaluation import Evaluator
from actors.rating.precedents import apply_same_decisions
from offline.matching.matcher import OfflineMatcher
from parley.profile.decisions import OwnChoice, RatedOption
from parley.profile.entries import Profile
from parley.profile.estimates import NOTHING_KNOWN, Estimate, add_up, cite
from parley.profile.tastes import Preference
from parley.rooms.ballots import PrivateRating
from tests.profiles import NOW, make_entry, make_profile
from tests.unit.rating.fixtures import like, make_issue, make_proposal


async def judge(profile: Profile, *labels: str) -> tuple[PrivateRating, ...]:
    issue = make_issue("Plan", *labels)
    evaluator = Evaluator(OfflineMatcher(), ProfileFold("ana", "Ana", "UTC"))
    return (await evaluator.evaluate(profile, make_proposal(issue))).list_ratings(issue)


async def test_only_what_an_entry_names_is_stated_and_can_be_refused() -> None:
    profile = make_profile(make_entry(like("karaoke", -1), quote="I hate karaoke."))
    named, mentioned, other = await judge(profile, "Karaoke", "Move the karaoke to a room far from the bar", "Chess")
    assert (named.basis, named.refuses, named.explanation) == ("stated", True, "You said: “I hate karaoke.”")
    assert (mentioned.basis, mentioned.refuses) == ("inferred", False)
    assert (other.basis, other.is_opinion, other.explanation) == ("unknown", False, "")
    assert 1 > named.confidence > mentioned.confidence > other.confidence == 0.5
    assert named.score < mentioned.score < other.score


async def test_a_liking_with_a_condition_is_only_inferred() -> None:
    (rating,) = await judge(make_profile(Preference(subject="hiking", score=1, condition="it is dry")), "Hiking")
    assert rating.basis == "inferred"


async def test_conflicting_entries_lower_the_confidence() -> None:
    plain, mixed = await judge(make_profile(like("pizza", 0.7), like("olives", -0.6)), "Pizza", "Pizza with olives")
    assert plain.confidence > 0.9 > 0.7 > mixed.confidence


@pytest.mark.parametrize(("against", "confidence"), [(0, 0.9), (-0.3, 0.7), (-0.6, 0.5)])
def test_what_cancels_a_score_cancels_its_confidence(against: float, confidence: float) -> None:
    assert add_up([cite("a", 0.6, ""), cite("b", against, "")]).confidence == confidence


def test_a_whole_is_only_as_known_as_its_parts() -> None:
    liked, disliked = (PrivateRating(option="a", score=score, confidence=0.9) for score in (4.5, 1))
    unknown = PrivateRating(option="b", score=2.3, confidence=0.5, basis="unknown")
    partly = PrivateRating.merge("o", [liked, unknown], 4)
    torn = PrivateRating.merge("o", [liked, disliked], 2.9)
    assert (partly.basis, torn.basis) == ("inferred", "stated")
    assert 0.9 > partly.confidence > 0.6 > torn.confidence
    assert not PrivateRating.merge("o", [unknown, unknown], 2.3).is_opinion


def make_rated_profile(days_ago: int = 0) -> Profile:
    options = [RatedOption(label="Rowing", score=1)]
    at = NOW - timedelta(days=days_ago)
    decision = OwnChoice(subject="s", question="Which sport?", options=options, at=at, why="Too cold.")
    return make_profile(make_entry(like("rowing"), id="liking")).replace(decisions={"rating": decision})


@pytest.mark.parametrize("by_llm", [False, True])
def test_an_own_rating_holds_for_its_question(by_llm: bool) -> None:
    guess = Estimate(4, 0.8, basis="inferred", by_llm=by_llm)
    rated = apply_same_decisions(guess, make_rated_profile(), "Which sport?", "rowing")
    assert (rated.score, rated.basis, rated.confidence) == (1, "stated", 0.95)
    assert "Too cold." in rated.explanation


def test_a_rating_for_another_question_moves_only_an_offline_estimate() -> None:
    judged = Estimate(4, 0.8, basis="inferred", by_llm=True)
    profile = make_rated_profile()
    assert apply_same_decisions(judged, profile, "What to watch?", "Rowing") == judged
    moved = apply_same_decisions(NOTHING_KNOWN, profile, "What to watch?", "Rowing")
    assert moved.basis == "inferred"
    assert 1 < moved.score < 2.5


def test_a_later_statement_replaces_a_rating() -> None:
    liking = cite("liking", 0.8, "likes rowing")
    assert apply_same_decisions(liking, make_rated_profile(days_ago=900), "Which sport?", "Rowing") == liking


def test_only_the_votes_that_still_move_a_score_are_cited() -> None:
    profile = make_rated_profile()
    profile = profile.replace(decisions=dict.fromkeys(map(str, range(100)), profile.decisions["rating"]))
    moved = apply_same_decisions(NOTHING_KNOWN, profile, "What to watch?", "Rowing")
    assert (moved.score, moved.evidence) == (1, ("99", "98", "97", "96", "95", "94"))
    assert apply_same_decisions(NOTHING_KNOWN, profile, "Which sport?", "Rowing").evidence == ("99",)
