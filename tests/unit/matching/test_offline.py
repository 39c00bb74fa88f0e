"""Offline scores and suggestions, and the vector cache."""

import asyncio
import threading
from collections.abc import Sequence
from typing import override

import pytest

from actors.matching import similarity
from actors.matching.similarity import SimilarityService
from offline.matching.matcher import OfflineMatcher, find_likes, select_candidates
from offline.twin.jobs import OfflineTwinJobs
from parley.options import Candidate
from parley.profile.food import Allergy, Diet
from parley.profile.matching import MatchRequest
from parley.profile.tastes import Opinion, Preference
from parley.profile.work import Skill
from parley.system.concurrency import run_scoring
from parley.text.caches import clear_caches
from tests.profiles import make_profile
from tests.unit.matching.requests import NullEmbedder, make_option, make_passage, make_request

MATCHER = OfflineMatcher()


@pytest.mark.parametrize(
    ("subject", "label", "applies"),
    [
        ("Thai food", "Thai restaurant", True),
        ("Italian food", "Pizza", True),
        ("Italian food", "Sushi", False),
        ("chocolate", "Brownies", True),
        ("loud places", "Techno club", True),
        ("grilled sardines", "Sardines", True),
        ("playing chess", "Chess", True),
        ("horror movies", "Horror", True),
        ("playing chess", "No chess", False),
        ("Go", "Go", True),
        ("Go", "Go bowling", False),
        ("fish", "Fishing", False),
        ("mushrooms", "Pizza without mushrooms", False),
        ("jazz", "Pizza", False),
        ("jazz", "Blues", False),
        ("being late to the office", "Office", False),
        ("jazz", "The council must stop funding jazz until every pothole has been mended", False),
    ],
)
async def test_a_preference_applies_to_what_has_its_subject(subject: str, label: str, applies: bool) -> None:
    result = await MATCHER.match(make_request(make_profile(Preference(subject=subject, score=-1)), label))
    assert [assessment.estimate.lean < 0 for assessment in result.assessments if assessment.estimate] == [
        True
    ] * applies


@pytest.mark.parametrize(
    ("statement", "label", "side"),
    [
        ("We should use Postgres", "Postgres", 1),
        ("We should not use Postgres", "Postgres", -1),
        ("We should drop Postgres", "Postgres", None),
        ("We should have less parking", "Parking", None),
        ("I am not a morning person", "Move standup to 10:30", None),
    ],
)
async def test_an_opinion_rates_only_what_says_the_same(statement: str, label: str, side: int | None) -> None:
    request = make_request(make_profile(Opinion(statement=statement)), label, passages=[make_passage(f"{label}!")])
    (found,) = (await MATCHER.match(request)).assessments
    assert (found.estimate and round(found.estimate.lean)) == side


async def test_tasks_are_scored_by_skill_level() -> None:
    profile = make_profile(Skill(name="SQL", level="expert"), Skill(name="design"), Skill(name="writing", level="none"))
    tasks = [make_option(label, kind="task") for label in ("Migrate the database", "Make a poster", "Blog post")]
    result = await MATCHER.match(make_request(profile, *tasks))
    database, poster, blog = (assessment.estimate.lean for assessment in result.assessments)
    assert database > poster > 0 > blog


@pytest.mark.parametrize(
    ("issue", "labels"),
    [("Menu", ["Halloumi"]), ("Drinks", ["Lassi"]), ("Activity", ["Hiking"])],
)
async def test_suggestions_fit_the_issue_and_are_possible(issue: str, labels: list[str]) -> None:
    liked = (Preference(subject=subject, score=1) for subject in ("halloumi", "satay", "lassi", "hiking", "pronouns"))
    profile = make_profile(*liked, Allergy(allergen="peanut"))
    assert [candidate.label for candidate in propose(make_request(profile), issue)] == labels


@pytest.mark.parametrize(
    ("question", "labels"),
    [("Where shall we go on vacation?", ["Beaches"]), ("What is on the menu?", ["Curry"]), ("Any ideas?", [])],
)
async def test_suggestions_are_of_the_kind_asked_for(question: str, labels: list[str]) -> None:
    liked = (Preference(subject=subject, score=1) for subject in ("bowling", "hiking", "pubs", "beaches", "curry"))
    found = propose(make_request(make_profile(*liked), question=question), question)
    assert [candidate.label for candidate in found] == labels


LIKES = "mango lassi, coffee cake, fries, garlic, coq au vin, salmon, Thai food, Lisbon, trains, museums, tennis, Alien"


@pytest.mark.parametrize(
    ("issue", "question", "labels"),
    [
        ("main dish", "What is the main dish?", {"Coq au vin", "Salmon"}),
        ("side dishes", "Which side dishes?", {"Fries"}),
        ("choice", "What shall we have for dessert?", {"Coffee cake"}),
        ("drinks", "What shall we drink at dinner?", {"Mango lassi"}),
        ("menu", "What shall we cook?", {"Coffee cake", "Fries", "Coq au vin", "Thai food"}),  # at most four
        ("restaurant", "Which restaurant?", {"Thai food"}),
        ("destination", "Where do we go on holiday?", {"Lisbon"}),
        ("sport", "Which sport?", {"Tennis"}),
        ("wine", "Which wine for dinner?", set()),
        ("pizza topping", "Which pizza topping?", set()),
        ("choice", "What shall we watch after dinner?", set()),
    ],
)
def test_a_thing_is_proposed_for_what_it_is_and_not_for_what_is_in_it(
    issue: str, question: str, labels: set[str]
) -> None:
    profile = make_profile(*(Preference(subject=subject, score=1) for subject in LIKES.split(", ")))
    found = propose(make_request(profile, question=question), issue)
    assert {candidate.label for candidate in found} == labels


async def test_an_activity_at_an_eatery_is_not_suggested_as_a_meal() -> None:
    profile = make_profile(Preference(subject="pub quizzes", score=1))
    assert not propose(make_request(profile), "Dinner")


async def test_twins_share_one_bounded_vector_cache(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(similarity, "CACHED_VECTORS", 2)
    embedder = NullEmbedder()
    for texts in (["soup", "salad"], ["soup", "cake"], ["soup", "salad"]):
        await SimilarityService(embedder).embed_texts(texts)
    assert embedder.texts == ["soup", "salad", "cake", "salad"]


@pytest.mark.parametrize("during_embedding", [False, True])
async def test_an_erasure_leaves_no_text_in_the_vector_cache(during_embedding: bool) -> None:
    class ErasingEmbedder(NullEmbedder):
        @override
        async def embed(self, texts: Sequence[str]) -> list[list[float]]:
            clear_caches()
            return await super().embed(texts)

    service = SimilarityService(embedder := ErasingEmbedder() if during_embedding else NullEmbedder())
    await service.embed_texts(["soup"])
    if not during_embedding:
        clear_caches()
    await service.embed_texts(["soup"])
    assert embedder.texts == ["soup", "soup"]


async def test_all_scoring_shares_one_thread_off_the_event_loop() -> None:
    (thread,) = set(await asyncio.gather(*(run_scoring(threading.get_ident) for _ in range(20))))
    assert thread != threading.get_ident()


@pytest.mark.parametrize(
    ("question", "applies"),
    [("Birthday cake: lemon or carrot?", True), ("Soup: leek or carrot?", False), ("Cake or carrot?", False)],
)
async def test_an_option_may_leave_out_the_noun_of_its_question(question: str, applies: bool) -> None:
    request = make_request(make_profile(Preference(subject="carrot cake", score=-1)), "carrot", question=question)
    (found,) = (await MATCHER.match(request)).assessments
    assert (found.estimate is not None) == applies


@pytest.mark.parametrize(
    ("question", "labels"),
    [("What should I cook tonight?", ["Curry"]), ("What should I eat?", ["Curry"]), ("How do I save money?", [])],
)
async def test_open_advice_is_a_possible_like_or_says_that_it_needs_an_llm(question: str, labels: list[str]) -> None:
    liked = (Preference(subject=subject, score=1) for subject in ("curry", "steak", "hiking"))
    request = make_request(make_profile(*liked, Diet(excludes=("beef",))), question=question)
    found = await OfflineTwinJobs().suggest(request)
    assert ([candidate.label for candidate in found.candidates], "LLM" in str(found.lacking)) == (labels, not labels)


def propose(request: MatchRequest, issue: str) -> tuple[Candidate, ...]:
    return select_candidates(request, issue, find_likes(request.profile.current, issue, request.question), 4)
