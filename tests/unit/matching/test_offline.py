"""Offline scores and suggestions, and the vector cache."""

import asyncio
import threading
from collections.abc import Sequence
from typing import override

import pytest

from actors.knowing import similarity
from actors.knowing.similarity import SimilarityService
from actors.representing.judging.request import MatchRequest
from actors.representing.judging.threads import run_scoring
from actors.representing.speaking import get_liked
from offline.matching.matcher import find_likes
from offline.twin.jobs import OfflineTwinJobs
from parley.attributes import Price
from parley.description import capitalise
from parley.llm.cause import Cause, Priority, bind_cause
from parley.options import NO_OPINION, Expense, Facts, Task, make_option
from parley.profile.conditions import TextLimit
from parley.profile.decisions import OwnChoice, RatedOption
from parley.profile.entries import Profile
from parley.profile.facts import Knowledge
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.tastes import Opinion, Preference
from parley.profile.work import Skill
from parley.text.caches import clear_caches
from tests.profiles import NOW, make_entry, make_profile
from tests.unit.matching.keyless import make_question, match
from tests.unit.matching.requests import NullEmbedder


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
    [verdict] = await match(make_profile(Preference(subject=subject, score=-1)), make_question(label))
    assert (verdict.rating is not None, bool(verdict.against), verdict.supporting) == (applies, applies, ())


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
    [verdict] = await match(make_profile(Opinion(statement=statement)), make_question(label))
    assert (None if verdict.rating is None else round(verdict.rating / NO_OPINION - 1)) == side


async def test_tasks_are_scored_by_skill_level() -> None:
    profile = make_profile(Skill(name="SQL", level="expert"), Skill(name="design"), Skill(name="writing", level="none"))
    labels = ("Migrate the database", "Make a poster", "Blog post")
    tasks = [make_option(label, Facts(tasks=[Task(label=label)])) for label in labels]
    database, poster, blog = (verdict.rating for verdict in await match(profile, make_question(*tasks, kind="tasks")))
    assert database > poster > NO_OPINION > blog


async def test_a_task_for_somebody_else_breaks_no_limit() -> None:
    options = [make_option(uid, Facts(tasks=[Task(label="climb the ladder", owner=uid)])) for uid in ("ana", "ben")]
    profile = make_profile(TextLimit(text="No ladders", excludes=["ladder"]))
    own, other = await match(profile, make_question(*options))
    assert (bool(own.vetoes), other.limits) == (True, ())


@pytest.mark.parametrize("name", ["order oysters", "Answer"])
async def test_yes_is_judged_by_what_is_proposed(name: str) -> None:
    question = make_question("Yes", "No", text="Should we order oysters?", name=name)
    [verdict] = await match(make_profile(Allergy(allergen="shellfish")), question)
    assert [breach.kind for breach in verdict.vetoes] == ["food"]


async def test_the_reason_quotes_what_prevails() -> None:
    liked = make_entry(Preference(subject="sushi", score=1), quote="I love sushi")
    [verdict] = await match(make_profile(liked), make_question("Sushi"))
    assert (verdict.rating, verdict.supporting, verdict.reason) == (5, (liked.id,), "You said: “I love sushi”.")


@pytest.mark.parametrize(
    ("label", "asked", "now", "rating"),
    [
        ("Pizza", "Which?", "Pizza", 5),
        ("Pizza", "Lunch?", "Pizza", 4.5),
        ("Pizza", "Which?", "Lasagne", None),
        ("Room 2", "Lunch?", "Room 2", None),
    ],
)
async def test_an_earlier_choice_counts_only_for_that_very_option(
    label: str, asked: str, now: str, rating: float | None
) -> None:
    choice = OwnChoice(subject="room/r0#x", question=asked, options=[RatedOption(label=label, score=5)], at=NOW)
    [verdict] = await match(make_profile(decisions={"choice": choice}), make_question(now))
    assert verdict.rating == rating


async def test_a_known_closure_or_price_counts_against_a_place() -> None:
    known = [Knowledge(subject="Café Lume", available=False), Knowledge(subject="Zibbo", price=80)]
    profile = make_profile(*known, PriceLimit(amount=30))
    closed, dear = await match(profile, make_question("Café Lume", "Zibbo"))
    assert (closed.rating, [breach.kind for breach in dear.vetoes]) == (0, ["money"])


@pytest.mark.parametrize(
    ("limit", "label", "cheapest", "is_doubted"),
    [
        (PriceLimit(amount=30), "Opera, €25 plus €10 for the cloakroom", 25, True),
        (PriceLimit(amount=30), "Opera, 20-40 EUR", 20, True),
        (PriceLimit(amount=30), "Opera, 20-30 EUR", 20, False),
        (PriceLimit(amount=30, per="night"), "Hostel, €120 for our stay", 120, True),
        (PriceLimit(amount=30, per="night"), "Hostel, €25 for our stay", 25, False),
    ],
)
async def test_a_named_sum_above_a_budget_leaves_a_doubt(
    limit: PriceLimit, label: str, cheapest: int, is_doubted: bool
) -> None:
    option = make_option(label, Facts(costs=[Expense(label=label, price=Price(amount=cheapest, currency="EUR"))]))
    [verdict] = await match(make_profile(limit), make_question(option))
    assert (bool(verdict.doubts), verdict.vetoes) == (is_doubted, ())


@pytest.mark.parametrize(
    ("name", "labels"),
    [("Menu", ["Halloumi"]), ("Drinks", ["Lassi"]), ("Activity", ["Hiking"])],
)
async def test_suggestions_fit_the_list_and_are_possible(name: str, labels: list[str]) -> None:
    liked = (Preference(subject=subject, score=1) for subject in ("halloumi", "satay", "lassi", "hiking", "pronouns"))
    profile = make_profile(*liked, Allergy(allergen="peanut"))
    assert propose(profile, name) == labels


@pytest.mark.parametrize(
    ("question", "labels"),
    [("Where shall we go on vacation?", ["Beaches"]), ("What is on the menu?", ["Curry"]), ("Any ideas?", [])],
)
async def test_suggestions_are_of_the_kind_asked_for(question: str, labels: list[str]) -> None:
    liked = (Preference(subject=subject, score=1) for subject in ("bowling", "hiking", "pubs", "beaches", "curry"))
    found = propose(make_profile(*liked), question, question)
    assert found == labels


LIKES = "mango lassi, coffee cake, fries, garlic, coq au vin, salmon, Thai food, Lisbon, trains, museums, tennis, Alien"


@pytest.mark.parametrize(
    ("name", "question", "labels"),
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
    name: str, question: str, labels: set[str]
) -> None:
    profile = make_profile(*(Preference(subject=subject, score=1) for subject in LIKES.split(", ")))
    found = propose(profile, name, question)
    assert set(found) == labels


async def test_an_activity_at_an_eatery_is_not_suggested_as_a_meal() -> None:
    profile = make_profile(Preference(subject="pub quizzes", score=1))
    assert not propose(profile, "Dinner")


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


async def test_a_request_does_not_wait_for_the_scoring_of_rooms() -> None:
    answered = threading.Event()
    of_room = asyncio.create_task(run_scoring(answered.wait, 60))
    await asyncio.sleep(0)
    with bind_cause(Cause(priority=Priority.INTERACTIVE)):
        await run_scoring(answered.set)
    assert await of_room


@pytest.mark.parametrize(
    ("question", "applies"),
    [("Birthday cake: lemon or carrot?", True), ("Soup: leek or carrot?", False), ("Cake or carrot?", False)],
)
async def test_an_option_may_leave_out_the_noun_of_its_question(question: str, applies: bool) -> None:
    profile = make_profile(Preference(subject="carrot cake", score=-1))
    [verdict] = await match(profile, make_question("carrot", text=question))
    assert (verdict.rating is not None) == applies


@pytest.mark.parametrize(
    ("question", "labels"),
    [("What should I cook tonight?", ["Curry"]), ("What should I eat?", ["Curry"]), ("How do I save money?", [])],
)
async def test_open_advice_is_a_possible_like_or_says_that_it_needs_an_llm(question: str, labels: list[str]) -> None:
    liked = (Preference(subject=subject, score=1) for subject in ("curry", "steak", "hiking"))
    request = MatchRequest(
        profile=make_profile(*liked, Diet(excludes=("beef",))), question=make_question(text=question)
    )
    found = await OfflineTwinJobs().suggest(request)
    assert ([option.label for option in found.options], "LLM" in str(found.lacking)) == (labels, not labels)


def propose(profile: Profile, name: str, text: str = "Which?") -> list[str]:
    question = make_question(text=text, name=name)
    likes = find_likes(profile.current, profile, question, question.lists[0])
    return [capitalise(get_liked(entry)) for entry in likes[:4]]
