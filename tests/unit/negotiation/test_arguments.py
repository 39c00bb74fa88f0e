"""What twins say in their people's names. LLM answers are scripted: these tests show what code does with them."""

from collections.abc import Sequence
from typing import Any

import pytest
from parley.debate import Speech
from parley.moves import describe_move

from negotiation.debate import take_turns
from negotiation.group_chat import run_group_chat
from negotiation.journal import RoomJournal
from negotiation.room import Room
from parley.ballots import Move
from parley.disclosure import DisclosureSettings
from parley.identity import derive_id
from parley.messages import MAX_ARGUMENT_LENGTH, Message, Withdrawal
from parley.profile.entries import Statement
from parley.profile.tastes import Preference
from parley.questions.request import IssueRequest, OptionRequest
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import NOW, build_profile_draft
from tests.fakes.room_people import issue, make_config, view_openly
from tests.unit.matching.requests import ScriptedModel
from tests.unit.negotiation.test_debate import (
    CAN_DRIVE,
    DINNER,
    NEEDS_LIFT,
    OUTING,
    SECRET,
    Negotiation,
    lake_fans,
    likes,
    make_twin,
)
from tests.unit.negotiation.test_llm_debate import call, find, make_model
from tests.unit.privacy.group import Group

ANAS_WORDS = "I love pizza, since it feeds 12 people from one oven."
QUESTION = Message(id=str(derive_id("comment", 1)), person="ben", text="Ana, would it be ready in 45 minutes?")
POSITION = Message(
    id=str(derive_id("comment", 2)), person="ana", text=f"{ANAS_WORDS}\nSushi is fine.", is_position=True
)


def make_ana(model: ScriptedModel | None, **options: Any) -> ProfileTwin:
    taste = Preference(subject="pizza", score=1)
    stated = Statement(value=taste, quote=ANAS_WORDS, origin="form", stated_at=NOW, valid_from=NOW)
    return ProfileTwin("ana", [build_profile_draft("ana", "pizza", stated)], NOW, model, **options)


def make_speaker(**arguments: object) -> ScriptedModel:
    """Ana's twin supports pizza, in reply to Ben's question."""

    def speak(data: Any) -> list[object]:
        cited = {"evidence": [find(data["evidence"], "oven")], "replies_to": [find(data["debate"], "would it be")]}
        return [
            call("say", **{"kind": "support", "candidates": [1], "text": "One oven is enough."} | cited | arguments)
        ]

    return make_model(ana=speak)


async def debate(ana: ProfileTwin, *comments: Message, **terms: Any) -> Negotiation:
    room = Negotiation([ana, make_twin("ben", *likes(sushi=1, pizza=-1))], DINNER, **terms)
    room.config = room.config.replace(proposal=room.config.proposal.replace(comments=(*comments, QUESTION)))
    await room.run()
    return room


async def list_said(room: Negotiation) -> list[Move]:
    return [move for move in (await room.history()).current.moves if move.speaker == "ana" and move.argument]


@pytest.mark.parametrize(
    ("text", "is_kept"),
    [
        ("Ben, you ask about 45 minutes. What matters to me is that it “feeds 12 people”.", True),
        ("It feeds 120 people.", False),
        ("As I said, it is “the cheapest meal”.", False),
    ],
)
async def test_prose_with_an_invented_figure_or_quotation_leaves_only_the_quotes(text: str, is_kept: bool) -> None:
    (move,) = await list_said(await debate(make_ana(make_speaker(text=text))))
    assert (move.text, move.argument.replies_to) == ("A reason for Pizza.", (QUESTION.id,))
    assert move.argument.words == (text if is_kept else ANAS_WORDS)


@pytest.mark.parametrize("fault", [{"evidence": []}, {"evidence": [9]}, {"kind": "object"}])
async def test_argument_without_a_source_or_against_the_ballot_is_dropped(fault: dict[str, object]) -> None:
    assert await list_said(await debate(make_ana(make_speaker(**fault)))) == []


async def test_long_prose_is_cut_after_a_sentence() -> None:
    (move,) = await list_said(await debate(make_ana(make_speaker(text="One oven is enough. " * 60))))
    assert move.argument.text.endswith("enough.") and len(move.argument.text) > MAX_ARGUMENT_LENGTH - 30


async def test_code_words_an_answer_that_the_person_has_not_given() -> None:
    room = await debate(make_ana(make_speaker(kind="answer", evidence=[], text="Yes, I promise.")))
    (move,) = (each for each in view_openly(await room.events()).build_state().debate if each.speaker == "ana")
    assert move.text == "Ana has shared nothing that answers this."
    assert (move.argument.text, move.argument.replies_to) == ("", (QUESTION.id,))


@pytest.mark.parametrize("settings", [None, SECRET])
@pytest.mark.parametrize("choice", ["Pizza", "Sushi"])
async def test_argument_outlasts_only_a_vote_that_agrees(settings: DisclosureSettings | None, choice: str) -> None:
    room = await debate(make_ana(make_speaker(), settings=settings), POSITION)
    (before,) = await list_said(room)
    await room.submit(room.paper.parse_vote("ana", choice, {}))
    await room.run()
    assert (before.id in [move.id for move in await list_said(room)]) is (choice == "Pizza")


@pytest.mark.parametrize("kind", ["support", "object", "accept", "trade"])
async def test_signed_moves_do_not_depend_on_a_secret_ballot(kind: str) -> None:
    said = []
    for taste in (1, -1):
        model = make_speaker(kind=kind)
        ana = make_twin("ana", *likes(pizza=taste, sushi=-taste, zqxfood=1), model=model, settings=SECRET)
        said.append(await list_said(await debate(ana, POSITION)))
        prompts = [each for each in model.prompts if each.get("you") == "Ana"]
        assert "zqxfood" not in str(prompts) and not any(each["your_scores"] for each in prompts)
    assert said[0] == said[1]
    assert [(move.kind, move.secret, move.argument.citations[0].text) for move in said[0]] == [
        ("argue", False, ANAS_WORDS)
    ]


@pytest.mark.parametrize(
    ("mode", "terms"),
    [("only_vote", {}), ("speak_for_me", {"secret": True})],
)
async def test_twin_does_not_argue_where_it_may_not(mode: str, terms: dict[str, Any]) -> None:
    ana = make_ana(make_speaker(), settings=DisclosureSettings(mode=mode))
    assert await list_said(await debate(ana, POSITION, **terms)) == []


async def test_llm_that_writes_prose_is_not_told_of_an_anonymous_need() -> None:
    model = make_model()
    ana = make_twin("ana", *likes(lake=1), NEEDS_LIFT, settings=SECRET)
    verdict = await Negotiation([ana, make_twin("ben", *likes(lake=1), CAN_DRIVE, model=model)], OUTING).run()
    prompts = [each for each in model.prompts if each.get("you") == "Ben"]
    assert prompts and not any(each["open_needs"] or "only if" in str(each["debate"]) for each in prompts)
    assert [each.person for each in verdict.commitments] == ["ben"]


async def test_withdrawn_move_is_not_made_again() -> None:
    room = await debate(make_ana(make_speaker()))
    (move,) = await list_said(room)
    await room.submit(Withdrawal(person="ana", remark=move.id))
    await room.run()
    assert await list_said(room) == []


@pytest.mark.parametrize(
    ("question", "kind", "labels", "sentences"),
    [
        (
            "Should we move to a four-day week?",
            "choice",
            ("yes", "no"),
            (
                "I think we should move to a four-day week, because people are exhausted by Thursday.",
                "I think we should not move to a four-day week, because customers need support on Fridays.",
            ),
        ),
        (
            "Which features go into the app?",
            "subset",
            ("Dark mode", "Push notifications", "Offline sync"),
            (
                "I dislike push notifications, because they annoy users.",
                "I think offline sync is essential for the app.",
            ),
        ),
    ],
)
async def test_offline_twins_quote_each_relevant_sentence_once(
    question: str, kind: str, labels: Sequence[str], sentences: Sequence[str]
) -> None:
    group = await Group.create(ana=f"{sentences[0]} I love jazz.", ben=f"{sentences[1]} I am vegetarian.")
    for person in group.twins:
        await group.allow_everything(person)
    asked = IssueRequest(name="plan", kind=kind, options=[OptionRequest(label=each) for each in labels])
    remarks = (await group.read(await group.decide(question=question, issues=(asked,)), "ana")).conversation
    assert sorted((each.author, quote) for each in remarks for quote in each.quotes) == [
        *zip(group.twins, sentences, strict=True)
    ]


async def test_shared_paragraph_is_quoted_in_place_of_its_sentences() -> None:
    paragraph = "I hate sushi. Last time half of it ended up in the bin."
    group = await Group.create(ana="I love pizza.", ben="I love sushi.")
    await group.world.upload("ana", "notes.md", paragraph, shared=True)
    remarks = (await group.read(await group.decide("Pizza", "Sushi"), "ben")).conversation
    assert [(each.label, each.headline, each.quotes) for each in remarks] == [("Ana's twin", "On Sushi.", (paragraph,))]


class Relay:
    """A resumed debate in which every turn adds a signed and an anonymous move."""

    speakers, tokens_left, seconds_left = ("ana", "ben"), 1000, 1e6

    def __init__(self, *, is_journaled: bool) -> None:
        self.transcript = [Move(id="earlier", speaker="ben", kind="argue")]
        self.heard, self._is_journaled = list[list[str]](), is_journaled

    def is_agreed(self) -> bool:
        return len(self.heard) == 3

    def select_speaker(self) -> str:
        return self.speakers[len(self.heard) % 2]

    async def take_turn(self, speaker: str, heard: Sequence[Move]) -> Speech:
        self.heard.append([move.id for move in heard])
        signed = Move(id=speaker, speaker=speaker, kind="argue")
        anonymous = Move(id=f"anonymous {len(self.heard)}", speaker="", kind="propose", secret=True)
        if self._is_journaled:
            self.transcript += [signed, anonymous]
        return Speech(moves=(signed, anonymous))


async def test_agents_know_the_debate_from_the_chat_alone() -> None:
    chat, loop = Relay(is_journaled=False), Relay(is_journaled=True)
    assert await run_group_chat(chat) == await take_turns(loop) == "agreement"
    assert chat.heard == loop.heard
    assert chat.heard[-1] == ["earlier", "ana", "anonymous 1", "ben", "anonymous 2"]


@pytest.mark.parametrize("is_delivered", [True, False])
async def test_twin_answers_only_a_need_that_was_delivered(is_delivered: bool) -> None:
    posted = list[Move]()

    async def run(debate: Any) -> str:
        while speaker := debate.select_speaker():
            posted.extend((await debate.take_turn(speaker, posted if is_delivered else ())).moves)
        return "no_new_move"

    room = Negotiation(lake_fans(settings=SECRET), OUTING)
    journal = RoomJournal("r1", room.journal, room.leases, room.clock, "test")
    verdict = await Room(room.config, room.twins, journal, run).run()
    assert bool(verdict.commitments) is is_delivered
    assert {(move.speaker, move.term.person) for move in posted} == {("", "")}


@pytest.mark.parametrize(
    ("fields", "headline"),
    [
        ({"kind": "object", "candidates": ["no"]}, "I am for the answer “yes”."),
        ({"kind": "argue", "side": "against", "candidates": ["yes"]}, "A reason for the answer “no”."),
        ({"kind": "ask", "candidates": ["no"]}, "Does anybody know more about this?"),
    ],
)
def test_yes_and_no_are_not_used_as_names(fields: dict[str, Any], headline: str) -> None:
    proposal = make_config(["ana", "ben"], {"issues": [issue("move", "yes", "no")]}).proposal
    assert describe_move(Move(speaker="ana", **fields), proposal, ()) == headline


@pytest.mark.parametrize(
    ("later", "mode"),
    [
        ("Date: 2024-03-02\n\nI hate pork ribs.", "show_me_first"),
        ("I don't eat pork any more.", "show_me_first"),
        ("I am vegetarian.", "speak_for_me"),
        ("I am allergic to pork.", "speak_for_me"),
    ],
)
async def test_twin_does_not_argue_from_a_liking_that_no_longer_holds(later: str, mode: str) -> None:
    group = await Group.create(ana="", ben=later)
    posted = "Date: 2020-08-17\n\nA long evening. I love pork ribs and corn.\n\nI like tofu."
    await group.world.upload("ben", "old.md", posted)
    await group.allow("ben", mode=mode)
    room = await group.decide("Pork ribs", "Tofu")
    said = await group.read_everything(room, "ana") + (await group.read_draft(room, "ben")).text.lower()
    assert "i like tofu" in said
    assert "love pork" not in said and "loves pork" not in said
