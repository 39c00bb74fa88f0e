"""People choose and vote through the library, and their twins learn."""

import re
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from parley import Room, Twin, decide
from parley.errors import LlmError
from parley.testing import ScriptedLlm

DINNER = "Dinner: satay or pizza?"
GAMES = ["chess", "poker"]


@pytest.fixture
def ana() -> Twin:
    return Twin("Ana", "I love satay. I like pizza.")


@pytest.fixture
def ben() -> Twin:
    return Twin("Ben", "I love satay. I like pizza.")


@pytest.fixture
def room(ana: Twin, ben: Twin) -> Room:
    return Room(DINNER, [ana, ben])


def test_a_recommendation_keeps_to_limits_and_can_propose_options(ana: Twin) -> None:
    assert "Satay" in str(ana.recommend("What shall I eat?").best)
    ana.learn("I can't spend more than €20.")
    advice = ana.recommend("Dinner?", ["satay (€30)", "ramen (€9)", "pizza (€12)"])
    assert advice.scores == {"pizza (€12)": 4, "ramen (€9)": None, "satay (€30)": 0}
    assert str(advice).startswith("I recommend “pizza (€12)”.")


def test_a_choice_teaches_and_the_next_replaces_it(ana: Twin) -> None:
    advice = ana.recommend("Which game?", GAMES)
    assert advice.best is None
    for game in GAMES:
        advice.choose(game.title())
        assert ana.recommend("A game for Sunday?", GAMES).best == game
    assert len(ana.profile.decisions) == 1


def test_a_vote_teaches_only_its_twin_and_is_saved_with_it(ana: Twin, ben: Twin, tmp_path: Path) -> None:
    room = Room("Which game?", [ana, ben], options=GAMES)
    room.vote(ana, "poker", why="I love bluffing.")
    assert "bluffing" not in str(room.close())

    ana.save(tmp_path / "ana.twin")
    loaded = Twin.load(tmp_path / "ana.twin")
    assert "bluffing" in str(loaded)
    assert loaded.recommend("A game for Sunday?", GAMES).best == "poker"
    assert ben.recommend("A game for Sunday?", GAMES).best is None


def test_a_room_closes_when_all_answer_from_any_thread(room: Room, ana: Twin, ben: Twin) -> None:
    assert room.decision.winner == "satay"
    assert room.waiting_for == [ana, ben]
    with ThreadPoolExecutor() as pool:
        list(pool.map(room.leave_to_twin, [ana, ben]))
    assert not room.is_open
    room.leave_to_twin(ben)  # a retry


def test_a_person_reads_their_task_and_leaves_it_to_their_twin() -> None:
    fay = Twin("Fay", "I love cooking.")
    gil = Twin("Gil", "I love driving.")
    room = Room("Who does what: cooking (3 hours), driving (2 hours)?", [fay, gil])
    assert room.describe_for(fay) == ["cooking: 3 h"]
    room.leave_to_twin(fay)
    assert room.waiting_for == [gil]


def test_a_decision_is_final(room: Room, ana: Twin) -> None:
    room.close()
    with pytest.raises(ValueError, match="final") as caught:
        room.vote(ana, "pizza")
    assert "POST" not in str(caught.value)
    with pytest.raises(ValueError, match="new Room"):
        room.reopen()


def test_an_undecided_room_can_be_reopened(room: Room, ana: Twin, ben: Twin) -> None:
    for twin in (ana, ben):
        room.vote(twin, {"satay": 0, "pizza": 0})
    assert room.close().winner is None

    room.reopen()
    room.vote(ana, {"satay": 0, "pizza": 5})
    assert room.close().winner == "pizza"


def test_a_new_limit_changes_an_open_room(room: Room, ana: Twin) -> None:
    ana.learn("I am allergic to peanuts.")
    assert room.decision.winner == "pizza"


def test_a_comment_teaches_its_authors_twin_and_changes_the_room(room: Room, ana: Twin, ben: Twin) -> None:
    ana.learn(*["I love satay."] * 50)  # Under a stopped clock, these are ahead of the room's time.
    room.comment(ana, "I hate satay.")
    assert "Ana: I hate satay." in room.decision.debate
    assert room.decision.winner == "pizza"
    assert ana.recommend("Lunch?", ["satay", "pizza"]).best == "pizza"
    assert ben.recommend("Lunch?", ["satay", "pizza"]).best == "satay"

    room.leave_to_twin(ana)
    room.leave_to_twin(ben)
    assert not room.is_open

    ana.learn("I really love satay.")
    assert ana.recommend("Lunch?", ["satay", "pizza"]).best == "satay"


def test_forgotten_words_leave_a_closed_room(room: Room, ana: Twin) -> None:
    assert re.search("Ana's twin:.*satay", room.close().debate)
    ana.ask("Forget that I love satay.")
    assert not re.search("Ana's twin:.*satay", room.decision.debate)


def test_an_answer_about_a_limit_counts_and_is_remembered(ana: Twin, ben: Twin) -> None:
    ana.learn("I am allergic to sesame. I love bobotie.")
    ben.learn("I love bobotie.")
    room = Room("Dinner: bobotie or pizza?", [ana, ben])
    (question,) = room.list_questions(ana)
    assert [evidence.quote for evidence in question.evidence] == ["I am allergic to sesame."]
    assert room.list_questions(ben) == []

    room.answer(question, "no")
    assert room.decision.winner == "pizza"
    assert ana.recommend("Dinner?", ["bobotie", "pizza"]).scores["bobotie"] == 0


def test_a_closed_room_books_its_time(ana: Twin, ben: Twin) -> None:
    times = ["13 June 18:00", "20 June 18:00"]
    room = Room("When do we meet?", [ana, ben], options=times)
    room.vote(ana, times[0])
    assert room.close().winner == times[0]
    assert decide("When is the concert?", [ben], options=times).ratings["Ben"][times[0]] == 0


def test_with_an_llm_an_agreement_costs_nothing_and_later_advice_reads_it(
    llm: ScriptedLlm, room: Room, ana: Twin
) -> None:
    llm.calls.clear()
    room.agree(ana)
    assert room.is_open
    assert llm.calls == []

    room.close()
    advice = ana.recommend("What now?", ["bridge", "go"])
    assert "We go with this" in llm.list_prompts("Judgements")[-1]

    advice.choose("go", why="I love quiet games.")
    assert "I love quiet games." in str(ana)


def test_a_comment_is_read_beside_the_others_words_under_their_own_names(
    llm: ScriptedLlm, room: Room, ana: Twin, ben: Twin
) -> None:
    room.comment(ben, "I love ramen.")
    room.comment(ben, "Who else?")
    room.comment(ana, "Not me.")
    assert "ben: I love ramen." in llm.list_prompts("ExtractionResponse", "Not me.")[-1]


@pytest.mark.parametrize("schema", ["ExtractionResponse", "MediatorText"])
def test_a_comment_can_be_repeated_after_an_outage(llm: ScriptedLlm, room: Room, ana: Twin, schema: str) -> None:
    llm.unavailable_for = {schema}
    with pytest.raises(LlmError):
        room.comment(ana, "I love ramen.")

    llm.unavailable_for = set()
    llm.calls.clear()
    room.comment(ana, "I love ramen.")
    assert room.decision.debate.count("I love ramen.") == 1
    assert "I love ramen." in llm.list_prompts("MediatorText")[-1]
    assert "I love ramen." in str(ana)


@pytest.mark.parametrize(
    ("call", "words"),
    [
        (lambda room, _: room.agree("Ana"), "one of the Twin objects"),
        (lambda room, _: room.agree(Twin("Ana")), "one of the Twin objects"),
        (lambda room, ana: room.agree(ana), "A poll has no proposal"),
        (lambda room, ana: room.vote(ana, "sushi"), "not on the ballot"),
        (lambda room, ana: room.vote(ana, {}), "favourite or scores"),
        (lambda room, ana: room.vote(ana, {"pizza": 6}), "equal to 5"),
        (lambda room, ana: room.comment(ana, " "), "Give a comment"),
        (lambda _, ana: Room(DINNER, [ana]), "at least two"),
        (lambda _, ana: ana.recommend(""), "Give a question"),
        (lambda _, ana: ana.recommend("Which?", GAMES).choose("go"), "not one of"),
    ],
)
def test_bad_input_is_explained(room: Room, ana: Twin, call: Callable[[Room, Twin], object], words: str) -> None:
    with pytest.raises(ValueError, match=words):
        call(room, ana)
