"""A twin's guesses, a person's own position, and the lines on who gets and gives what."""

from dataclasses import replace
from unittest.mock import patch

import pytest

from negotiation.commands import AnswerQuestion, Command, LeaveToTwin
from negotiation.debate.commands import Agree, Object, RequestPass, StatePosition
from negotiation.debate.mediator import Briefing, Move, TwinQuestion
from negotiation.shared.reader import Reader
from negotiation.shared.state import RoomHistory
from parley.errors import RequestError
from parley.rooms.debate import Withdrawal
from parley.rooms.outcomes import Question
from parley.rooms.proposals import PrivateQuestion
from parley.rooms.submissions import GuestsAdmitted, ProfileChanged
from serving.erasure.redaction import HiddenWords
from tests.fakes.debaters import DebateHarness, Debater, ScriptedMediator, make_proposal

PIZZA = make_proposal("We have pizza.")
GUESS = "I want zqxcrust."
POSTED_GUESS = f"Ana's twin (a guess): {GUESS}\n    \n    Based on: An old remark."
PROPOSED = "The mediator: We have pizza."


async def start(ana: Debater | None = None, mediator: ScriptedMediator | None = None, **terms: object) -> DebateHarness:
    ana = ana or Debater("ana", guesses={"position": GUESS})
    room = DebateHarness(mediator or ScriptedMediator([PIZZA]), ana, Debater("ben", says="I like sushi."), **terms)
    await room.run()
    return room


async def list_asked(room: DebateHarness) -> list[Question]:
    you = (await room.read("ana")).you
    assert you
    return list(you.questions)


async def answer(room: DebateHarness, words: str, *, tell_group: bool = False) -> None:
    id = (await list_asked(room))[0].id.partition(":")[2]
    await room.send(AnswerQuestion("ana", id, words, tell_group=tell_group))


async def read_as_ben(room: DebateHarness) -> str:
    view = await room.rooms.view("r1", Reader("ben", insider=True))
    return f"{view.build_state().model_dump_json()} {view.list_frames()}"


async def test_only_its_person_and_the_mediator_read_a_guess():
    room = await start(mediator=ScriptedMediator([PIZZA], asks=[TwinQuestion("Who cooks?")]))

    [asked] = await list_asked(room)
    assert (asked.kind, asked.sentence, asked.answers) == ("guess", GUESS, ("Say this",))
    assert asked.text.endswith("Based on: An old remark.")
    assert room.mediator.briefings[0].guesses["ana"] == [f"On the question: {GUESS} (Based on: An old remark.)"]
    assert "zqxcrust" not in f"{await read_as_ben(room)} {room.mediator.seen_openly} {room.twins['ben'].heard}"
    assert await room.list_said() == ["Ben's twin: I like sushi.", PROPOSED]  # nor a question that nobody answered


async def test_a_guess_can_be_answered_while_the_mediator_writes():
    ana = Debater("ana", guesses={"position": GUESS})
    room = DebateHarness(ScriptedMediator([PIZZA]), ana, Debater("ben"))
    propose = room.mediator.propose

    async def answer_first(briefing: Briefing) -> Move:
        [asked] = await list_asked(room)
        await room.rooms.submit("r1", AnswerQuestion("ana", asked.id.partition(":")[2], "Say this"))
        return await propose(briefing)

    with patch.object(room.mediator, "propose", answer_first):
        await room.run()
    assert await room.list_said() == [f"Ana: {GUESS}", PROPOSED]


async def test_a_correction_during_a_pass_drops_the_guesses_that_the_pass_has_yet_to_make():
    ana = Debater("ana", guesses={"position": GUESS, "answer": "Quality matters most."})
    room = DebateHarness(ScriptedMediator([PIZZA]), ana, Debater("ben", says="I like sushi."))

    async def correct_first(_: object) -> list[TwinQuestion]:
        for asked in await list_asked(room):
            await room.rooms.submit("r1", AnswerQuestion("ana", asked.id.partition(":")[2], "Whatever is cheapest."))
        return [TwinQuestion("Price or quality?")]

    with patch.object(room.mediator, "ask_openly", correct_first):
        await room.run()
    assert "answer" in ana.asked
    assert await list_asked(room) == []


async def test_whoever_has_agreed_is_not_asked_about_a_guess():
    room = await start()
    await room.send(Agree("ana", PIZZA.resolution.id))
    assert await list_asked(room) == RoomHistory(await room.events()).list_open_questions() == []


async def test_a_guess_does_not_return_with_a_revision():
    room = await start(mediator=ScriptedMediator([PIZZA, make_proposal("We have sushi.")]))
    await room.send(Agree("ana", PIZZA.resolution.id))
    await room.send(RequestPass("ben"))
    await room.pause()
    assert (await room.list_said())[-1] == "The mediator: We have sushi."
    assert await list_asked(room) == []


async def test_a_confirmed_guess_is_the_persons_own_word_and_starts_no_pass():
    room = await start(Debater("ana", says="I have an oven.", guesses={"position": GUESS}))
    await answer(room, "Say this")
    await room.pause()

    said = ["Ana's twin: I have an oven.", "Ben's twin: I like sushi.", PROPOSED, f"Ana: {GUESS}"]
    assert await room.list_said() == said
    assert (await list_asked(room), len(room.mediator.briefings)) == ([], 1)


@pytest.mark.parametrize("tell_group", [True, False])
async def test_a_correction_replaces_a_guess_for_good_and_starts_a_pass(tell_group: bool):
    room = await start()
    await answer(room, "I want zqxnoodles.", tell_group=tell_group)
    await room.pause()

    _, second = room.mediator.briefings
    assert room.twins["ana"].asked.count("position") == 2  # It has guessed the same again.
    assert "zqxnoodles" in repr(second)
    assert "zqxcrust" not in f"{second} {await list_asked(room)}"
    assert ("zqxnoodles" in await read_as_ben(room)) == tell_group


async def test_a_guess_is_posted_with_its_label_where_nobody_is_awaited():
    room = await start(wait_for_people=False)
    assert await room.list_said() == [POSTED_GUESS, "Ben's twin: I like sushi.", PROPOSED]
    assert room.mediator.briefings[0].question.list_heard()[0]["kind"] == "guess"


async def test_leaving_it_to_the_twin_posts_its_guesses_at_the_end_of_the_stream():
    room = await start()
    before = (await room.rooms.view("r1", Reader("ben", insider=True))).list_frames()
    await room.send(LeaveToTwin("ana"))

    after = (await room.rooms.view("r1", Reader("ben", insider=True))).list_frames()
    assert after[: len(before)] == before
    assert "zqxcrust" in str(after[len(before) :])
    assert POSTED_GUESS in await room.list_said()
    assert await list_asked(room) == []


async def test_guessing_can_be_switched_off():
    room = await start(guessing=False)
    assert "zqxcrust" not in repr(await room.events())


async def test_a_question_is_posted_with_its_first_public_answer_and_guesses_come_one_by_one():
    ana = Debater("ana", guesses={"position": GUESS, "answer": "Quality matters most."})
    room = await start(ana, ScriptedMediator([PIZZA], asks=[TwinQuestion("Price or quality?")]))
    assert "Price or quality" not in await read_as_ben(room)

    await answer(room, "Say this")
    [asked] = await list_asked(room)
    assert "“Price or quality?”" in asked.text
    await answer(room, "Say this")
    said = await room.list_said()
    assert (said[1], said[-1]) == ("The mediator: Price or quality?", "Ana: Quality matters most.")


async def test_a_correction_drops_the_other_guesses_and_no_question_is_asked_twice():
    ana = Debater("ana", guesses={"position": GUESS, "answer": "Quality matters most."})
    room = await start(ana, ScriptedMediator([PIZZA], asks=[TwinQuestion("Price or quality?")]))
    await answer(room, "Whatever is cheapest.", tell_group=True)
    await room.pause()

    assert (await list_asked(room), room.mediator.briefings[-1].guesses.get("ana", [])) == ([], [])
    assert room.mediator.seen_openly[-1].messages[-1].text == "Price or quality?"
    assert ana.asked.count("answer") == 1


async def test_to_confirm_a_guessed_objection_is_to_object():
    room = await start(Debater("ana", rates={"pizza": 1}, objects="I eat light.", guesses={"objection": "Too heavy."}))
    assert "Too heavy" not in await read_as_ben(room)
    assert room.twins["ana"].asked.count("objection") == 1

    await answer(room, "Say this")
    you = (await room.read("ana")).you
    assert you
    assert (you.response, you.questions) == ("objected", ())
    assert (await room.list_said())[-1] == "Ana: Too heavy."


async def test_an_agreement_ends_a_guessed_objection():
    room = await start(Debater("ana", rates={"pizza": 1}, objects="I eat light.", guesses={"objection": "Too heavy."}))
    await room.send(Agree("ana", PIZZA.resolution.id))
    await room.send(RequestPass(None, is_organiser=True))
    assert await list_asked(room) == []
    assert room.mediator.briefings[-1].guesses.get("ana", []) == []


@pytest.mark.parametrize("ending", [Agree("ana", PIZZA.resolution.id), Object("ana", "Too dear.", is_private=True)])
async def test_an_objection_that_is_over_is_neither_posted_nor_confirmed(ending: Command):
    room = await start(Debater("ana", rates={"pizza": 1}, objects="I eat light.", guesses={"objection": "Too heavy."}))
    [asked] = await list_asked(room)
    await room.send(ending)
    with pytest.raises(RequestError, match="settled"):
        await room.send(AnswerQuestion("ana", asked.id.partition(":")[2], "Say this"))
    await room.send(LeaveToTwin("ana"))
    assert "Too heavy" not in await read_as_ben(room)


async def test_a_guessed_objection_ends_with_its_proposal():
    ana = Debater("ana", rates={"pizza": 1}, objects="I eat light.", guesses={"objection": "Too heavy."})
    room = await start(ana, ScriptedMediator([PIZZA, make_proposal("We have soup.")]))
    assert await list_asked(room) == []
    await room.send(LeaveToTwin("ana"))
    assert "Too heavy" not in await read_as_ben(room)


async def test_a_corrected_guess_cannot_be_said_any_more():
    room = await start()
    [asked] = await list_asked(room)
    correction = AnswerQuestion("ana", asked.id.partition(":")[2], "I want soup.")
    await room.send(correction)
    await room.send(correction)
    with pytest.raises(RequestError, match="settled"):
        await room.send(replace(correction, answer="Say this"))


async def test_a_posted_guess_outlasts_private_words_and_is_not_held_again():
    room = await start()
    await room.send(LeaveToTwin("ana"))
    await room.send(Agree("ana", PIZZA.resolution.id))
    await room.send(ProfileChanged(person="ana"))
    await room.send(RequestPass(None, is_organiser=True))
    assert await list_asked(room) == []

    for text in ("I want soup.", "I want salad.", "I want soup."):
        await room.send(StatePosition("ana", text, is_private=True))
    await room.pause()
    assert POSTED_GUESS in await room.list_said()
    assert room.mediator.briefings[-1].confided["ana"][-1].endswith("I want soup.")


async def test_a_twin_guesses_anew_once_guests_are_admitted():
    room = await start()
    room.twins["ana"].guesses = {"position": "I want bread."}
    await room.send(GuestsAdmitted())
    assert [asked.sentence for asked in await list_asked(room)] == ["I want bread."]


async def test_a_guess_goes_with_the_entry_that_it_rests_on():
    room = await start()
    room.twins["ana"].guesses = {}
    await room.send(Withdrawal(person="ana", sources=("ana-principle",)))

    events = await room.events()
    hidden = HiddenWords(RoomHistory(events))
    assert await list_asked(room) == []
    assert "zqxcrust" in repr(events)
    assert not any(word in repr([*map(hidden.redact, events)]) for word in ("zqxcrust", "An old remark"))


async def test_an_own_position_replaces_the_twins_before_any_proposal():
    ana = Debater("ana", says="I like pizza.", guesses={"position": GUESS})
    waits = Move(to_people=[PrivateQuestion(id="q", person="ben", text="Can you pay?")])
    room = await start(ana, ScriptedMediator([waits, PIZZA]))
    await room.send(StatePosition("ana", "I want soup."))
    await room.send(StatePosition("ana", "I want soup."))

    assert await room.list_said() == ["Ben's twin: I like sushi.", "Ana: I want soup."]
    assert await list_asked(room) == []
    with pytest.raises(RequestError, match="needs words"):
        await room.send(StatePosition("ana", " "))


async def test_words_to_the_mediator_change_nothing_in_public():
    room = await start(Debater("ana", says="I like pizza."))
    before = await room.list_said()
    room.twins["ana"].says = "I like salad."
    await room.send(StatePosition("ana", "I am off cheese.", is_private=True))
    await room.pause()

    assert room.mediator.briefings[-1].confided["ana"] == ["On the question, wrote to you: I am off cheese."]
    assert await room.list_said() == before


async def test_a_doubt_waits_while_the_mediator_asks():
    asks = Move(PIZZA, [PrivateQuestion(id="q", person="ana", text="Can you host?")])
    room = await start(Debater("ana", doubts=("pizza",)), ScriptedMediator([asks, PIZZA]))
    assert [asked.kind for asked in await list_asked(room)] == ["private"]
    await answer(room, "Yes")
    assert [asked.kind for asked in await list_asked(room)] == ["unknown"]


async def test_each_member_is_shown_their_share_unless_their_twin_strikes_it():
    shares = {"ana": "Ana gets pizza, and pays €5 more.", "ben": "Ben never cared."}
    mediator = ScriptedMediator([PIZZA.replace(shares=shares, explanation="It is near.")])
    room = DebateHarness(mediator, Debater("ana"), Debater("ben", strikes="never cared"))
    debate = await room.run()

    assert debate.proposal
    assert debate.proposal.explanation == f"### Who gets and gives what\n- {shares['ana']}\n\nIt is near."
    assert [(await room.show(person)).you.for_you for person in shares] == [[shares["ana"]], []]
