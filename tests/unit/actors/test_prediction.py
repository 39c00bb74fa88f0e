"""The factorisation on invented camps; polarity; faithfulness against values worked out by hand; the voice."""

from datetime import UTC, datetime

import numpy as np
import pytest

from actors.card.voice import in_voice, measured, own_writing, tuned, voice_of
from actors.chat.project_context import SharedContext
from actors.prediction.factorisation import Votes, agreement, fit, information, place, strangers
from actors.prediction.faithfulness import calibration_error, faithfulness, kendall_tau, tendencies, top1
from actors.prediction.polarity import leanings
from actors.voting.recommendation import option_meant
from parley.preferences import Decision, PreferenceCard, Rated, Rating
from parley.records import Episode, EpisodeKind, Evidence
from parley.style import StyleTally
from scenarios.benchmarks.faithfulness.volatile_twin import CachedEmbedder, VolatileTwin
from tests.unit.actors.village import Village

AT = datetime(2026, 1, 1, tzinfo=UTC)
CARD = PreferenceCard(person="ana", name="Ana", timezone="UTC", position=0)


def test_a_divisive_question_is_asked_first_and_its_answer_predicts_the_rest_even_by_text_alone() -> None:
    sides = np.array([1, -1, 0] * 5)  # for one camp, for the other, for all; nobody votes on the last three
    cast = [(person, at, side * (-1) ** person or 1) for person in range(20) for at, side in enumerate(sides[:12])]
    statements = fit(Votes(*np.array(cast).T), np.eye(3)[sides])
    asked = information(strangers(1), statements, np.ones(15))[0].argmax()
    assert sides[asked] != 0
    chances = agreement(place(1, statements, Votes(*np.array([[0], [asked], [sides[asked]]]))), statements)[0]
    assert (chances > 0.5).tolist() == (sides >= 0).tolist()


@pytest.mark.parametrize(
    ("said", "wanted", "unwanted"),
    [
        ("I prefer trains over flying.", ("trains",), ("flying",)),
        ("I don't really enjoy opera because my father sang.", (), ("opera",)),
        ("I love hills but avoid cliffs.", ("hills",), ("cliffs",)),
        ("Loud bars don't appeal to me.", (), ("loud bars",)),
        ("I have a sesame allergy.", (), ("sesame",)),
        ("The bus was late.", (), ()),
    ],
)
def test_what_is_wanted_is_told_from_what_is_not(said: str, wanted: tuple[str], unwanted: tuple[str]) -> None:
    assert leanings(said) == (wanted, unwanted)


@pytest.mark.parametrize(
    ("said", "meant"),
    [("the sushi", "Sushi bar"), ("not the sushi bar", None), ("I hate the sushi bar", None), ("tacos", None)],
)
def test_own_words_mean_an_option_only_where_they_are_for_it(said: str, meant: str | None) -> None:
    assert option_meant(said, ["Sushi bar", "Pizza at home"]) == meant


def decision(own: list[float], expected: list[float]) -> Decision:
    both = enumerate(zip(own, expected, strict=True), 1)
    rated = tuple(Rated(label=f"€{n}0", score=score, expected=guess) for n, (score, guess) in both)
    return Decision(subject="s", question="Which?", options=rated, at=AT)


def test_agreement_is_measured_with_ties() -> None:
    tied = decision([5, 3, 1], [4, 4, 0])
    assert (top1(tied), kendall_tau(tied)) == (0.5, pytest.approx(2 / 6**0.5))
    assert kendall_tau(decision([5, 1], [2.5, 2.5])) is None
    assert calibration_error(np.array([0.9, 0.9, 0.2]), np.array([1, 0, 0])) == pytest.approx(1 / 3)
    assert "Took the cheapest in 1 of 2 decisions." in tendencies([tied, decision([1, 5], [1, 1])])


def test_alerts_are_raised_for_a_fall_and_for_sameness_and_not_for_bad_luck() -> None:
    hit, miss = decision([5, 1], [4, 2]), decision([1, 5], [4, 2])
    alike, apart = ({"ana": {"a": 5, "b": 1}, "bo": {"a": score, "b": 2}} for score in (4, 0))
    fallen = faithfulness("ana", [hit] * 14 + [miss] * 6, [], [alike] * 3)
    assert (fallen.drift, fallen.likeness, fallen.warns_of("drift"), fallen.warns_of("likeness")) == (
        0.6,
        1,
        True,
        True,
    )
    assert faithfulness("ana", [hit] * 18 + [miss] * 2, [], [alike, alike, apart]).alerts == ()


def test_a_composed_answer_takes_greeting_and_formality_from_its_persons_writing() -> None:
    letter = StyleTally.of("Good morning,\nPlease find the report of the board in the annex to the minutes.")
    evidence = [Evidence(id="1", source="preference", whose="own", quote="olives")]
    told = [
        in_voice("I don't like olives.", evidence, CARD, tally, True) for tally in (letter, sum([letter] * 10, letter))
    ]
    assert told == ["I don't like olives.", "Good morning. I do not like olives."]


def test_long_answers_that_sounded_wrong_make_a_model_be_told_to_be_brief() -> None:
    rating = Rating(evidence=("1",), manner=measured("word " * 50), voice=1)
    assert "few words" in voice_of(CARD.model_copy(update={"tuning": tuned([rating] * 2)}))
    assert tuned([rating.model_copy(update={"voice": None, "content": 1})]) == CARD.tuning


@pytest.mark.parametrize(("role", "own"), [("person", "so true"), ("guest", ""), ("twin", "")])
def test_only_the_persons_own_part_of_a_message_is_their_writing(role: str, own: str) -> None:
    payload = {"role": role, "content": "Dear all. so true", "others": [[0, 10]]}
    assert own_writing(Episode.model_construct(kind=EpisodeKind.CHAT_TURN, payload=payload)) == own


async def test_what_is_made_private_leaves_lists_wrapped_lines_and_clauses() -> None:
    village = Village({"ana": "Ana", "bo": "Bo"})
    text = (
        "# Me\n\n## Likes\n- karaoke\n\n## More\nDislikes: liver, tripe\n\n"
        "After all those long years that I have spent up in the far north I love\nsaunas, but I hate skiing.\n"
    )
    await village.upload("ana", "me.md", text)
    ana, bo = await village.twin("ana"), await village.twin("bo")
    entries = {each.preference.object: each.evidence_id for each in (await ana.current_card()).current}

    async def shared() -> str:
        return str(await SharedContext(bo.person, village.ports).nearest("trip", "", 9))

    for thing in ("karaoke", "liver", "saunas"):
        assert thing in await shared()
        await ana.correct(entries[thing], "private", thing)
        assert thing not in await shared()


async def test_a_choice_carries_over_to_like_things_only_and_what_lost_is_still_liked() -> None:
    tom = await VolatileTwin(CachedEmbedder()).wake()
    await tom.tell("I enjoy bowling.")
    await tom.choose(await tom.recommend("What to do on Sunday?", ["Museum", "Bowling", "Swimming"]), "Museum")
    unrelated = (await tom.recommend("Where to?", ["Lisbon", "Turkey", "Stay home"])).advice
    assert {each.stance.score for each in unrelated} == {2.5}
    assert (await tom.recommend("Team night?", ["Karaoke", "Bowling"])).advice[0].label == "Bowling"
    first = (await tom.recommend("Which outing?", ["Karaoke", "Science museum"])).advice[0]
    assert (first.label, first.stance.predicted) == ("Science museum", True)
