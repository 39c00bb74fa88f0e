"""Written proposals and the procedure of a debate. The LLM's answers are scripted: only code is tested."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from itertools import count
from typing import Any, override
from uuid import uuid4

import pytest
from actors.moves.prompt import TASKS
from negotiation.mediation.job import build_mediator
from parley.debate import MEDIATOR

from negotiation.config import LLM_DEADLINE_S
from negotiation.debate import take_turns
from negotiation.journal import RoomJournal
from negotiation.people.ballot_form import BallotForm
from negotiation.people.submissions import BallotPaper
from negotiation.room import Room
from negotiation.audit import AuditedParticipant
from parley.client import Timeouts
from parley.disclosure import DisclosureSettings
from parley.messages import Message, Withdrawal
from parley.profile.conditions import TextConstraint
from parley.profile.facts import Knowledge
from parley.profile.tastes import Opinion
from parley.results import Result
from parley.rooms.submissions import Reopened
from tests.fakes.room_people import issue, view_openly
from tests.unit.matching.requests import ScriptedModel
from tests.unit.negotiation.test_debate import Negotiation, make_twin
from tests.unit.negotiation.test_llm_debate import call, find
from tests.unit.negotiation.test_room_faults import CrashingJournal, SimulatedCrash
from tests.unit.privacy.group import Group

PEOPLE = ("ana", "ben", "cara", "dev")
OPEN = {"name": "reviews", "kind": "choice"}
MOTION, EITHER = issue("reviews", "yes", "no"), issue("reviews", "Required", "Optional")
ABOUT = "We maintain a payments library."
DRAFT, REVISION = "Risky changes need a review.", "Risky changes need a review within a day."
SPLIT = {"Optional": (0.3, 0.3, 0.3, 4.7), "": (4.7, 4.7, 4.7, 0.3)}


class Dispute(Negotiation):
    """Four twins that answer everybody at every turn, and a mediator that writes the next of `drafts`.

    Args:
        ratings: Each person's rating of an option, by the first key that is in its text. None is a veto.
    """

    def __init__(
        self,
        asked: Any,
        ratings: Mapping[str, Sequence[float | None]],
        drafts: Sequence[Sequence[str]] = (),
        only_vote: bool = False,
        **terms: Any,
    ) -> None:
        self.model, self._ratings, self._drafts = ScriptedModel(self._answer), ratings, list(drafts)
        self.title, self.twins_propose, self._numbers = "Review risky changes", False, count(1)
        values = Opinion(statement="code reviews matter"), TextConstraint(text="I never work at night")
        choice = {"settings": DisclosureSettings(mode="only_vote")} if only_vote else {}
        twins = [make_twin(person, *values, model=self.model, **choice) for person in PEOPLE]
        super().__init__(twins, asked, tokens=10**6, question="What about code reviews?", **terms)
        self.config = self.config.replace(model="scripted", proposal=self.config.proposal.replace(description=ABOUT))

    @override
    async def run(self, journal: Any = None) -> Result:
        self.model.prompts.clear()
        stream = RoomJournal("r1", journal or self.journal, self.leases, self.clock, "test")
        return await Room(self.config, self.twins, stream, take_turns, build_mediator(self.model)).run()

    def list_prompts(self, key: str) -> list[Any]:
        return [each for each in self.model.prompts if key in each]

    def _answer(self, data: Any) -> object:
        if "task" in data:
            texts = self._drafts.pop(0) if self._drafts else ()
            drafts = [{"issue": 1, "label": self.title, "text": text} for text in texts]
            return {
                "calls": [call("draft_compromise", new=[x], builds_on=list(data["debate"])[:1]) for x in drafts]
                or [call("stay_silent")]
            }
        if "debate" in data:
            return {"calls": self._talk(data)}
        if "limit" in data:
            numbers = self._numbers if self.twins_propose else count(1)
            return {"ideas": [self._invent(next(numbers)) for _ in range(9)]}
        return {"judgements": [self._judge(data, int(number), each) for number, each in data["options"].items()]}

    def _talk(self, data: Any) -> list[object]:
        text = f"Reviews matter{' very' * next(self._numbers)} much."
        calls = [call("say", kind="comment", evidence=[1], replies_to=list(data["debate"]), text=text)]
        ideas = [self._invent(next(self._numbers)) for _ in range(2 * self.twins_propose)]
        return [*calls, *(call("propose", evidence=[1], new=[{"issue": 1, **each}]) for each in ideas)]

    def _invent(self, number: int) -> dict[str, str]:
        return {"label": f"Reviews, plan {number}", "text": f"Follow plan {number}."}

    def _judge(self, data: Any, number: int, option: Any) -> object:
        ratings = next(each for words, each in self._ratings.items() if words in option["text"])
        rating = ratings[PEOPLE.index(data["person"].lower())]
        checks = {"breaks" if rating is None else "keeps": option.get("check", [])}
        return {"options": [number], "basis": "inferred", "rating": rating or 0, "supporting": [2], **checks}


def read_result(verdict: Result) -> str:
    assert verdict.winner is not None
    return verdict.winner.text or verdict.winner.label


def revise(asked: Any = OPEN, **terms: Any) -> Dispute:
    ratings = {"an hour": (5, 5, 5, 4.9), REVISION: (4.9, 4.9, 4.9, 2), DRAFT: (4.8, 4.8, 4.8, 1), **SPLIT}
    return Dispute(asked, ratings, [[DRAFT], [REVISION], ["Review within an hour."]], **terms)


async def test_open_question_among_four_talkative_twins_takes_at_most_35_calls() -> None:
    ratings = {"Second": (2.2,) * 4, "First": (1.8,) * 4, "": (1.2,) * 4}
    room = Dispute(OPEN, ratings, [[f"{word} {each}." for each in "abcde"] for word in ("First", "Second", "Third")])
    room.twins_propose = True
    verdict = await room.run()
    assert read_result(verdict).startswith("Second") and not verdict.llm_failure
    calls = {key: len(room.list_prompts(key)) for key in ("limit", "options", "you", "task")}
    assert calls == {"limit": 4, "options": 12, "you": 14, "task": 2}
    assert len(room.model.prompts) + len(["parse", "record"]) <= 35
    assert all(ABOUT in str(each) for each in room.model.prompts)


@pytest.mark.parametrize("asked", [OPEN, MOTION, EITHER])
async def test_revision_with_the_same_title_wins_although_somebody_stays_against(asked: Any) -> None:
    room = revise(asked)
    verdict = await room.run()
    assert (read_result(verdict), verdict.outcome, verdict.is_best_guess) == (REVISION, "decided", False)
    assert verdict.winner and verdict.winner.label == "Review risky changes (2)"
    moves = (await room.history()).current.moves
    drafts = [each for each in moves if each.speaker == MEDIATOR]
    assert [(x.kind, x.argument and x.argument.replies_to) for x in drafts] == [
        ("propose", (moves[0].id,)),
        ("amend", (moves[0].id,)),
    ]


@pytest.mark.parametrize(
    ("ratings", "result"),
    [
        ((4.2, 4.2, 4.2, 2.0), DRAFT),
        ((3.0, 3.0, 4.2, 4.0), "yes"),
        ((4.2, 4.2, 4.2, 0.4), "yes"),
        ((5.0, 5.0, 5.0, None), "yes"),
    ],
    ids=["meets the minority", "loses the majority", "helps nobody", "breaks a constraint"],
)
@pytest.mark.parametrize(("goal", "yes"), [("take", "yes"), ("give_up", "doing without it")])
async def test_compromise_beats_a_majority_that_likes_it_too(
    ratings: Sequence[float | None], result: str, goal: str, yes: str
) -> None:
    room = Dispute(MOTION, {DRAFT: ratings, **SPLIT}, [[DRAFT]], goal=goal)
    assert read_result(await room.run()) == result.replace("yes", yes)
    rated = [option for each in room.list_prompts("options") for option in each["options"].values()]
    assert {"if_it_wins" in each for each in rated if DRAFT in each["text"]} == {False}


async def test_the_summary_says_that_a_compromise_replaced_the_listed_options() -> None:
    room = Dispute(MOTION, {DRAFT: (4.2, 4.2, 4.2, 4.2), **SPLIT}, [[DRAFT]])
    await room.run()
    verdict = view_openly(await room.events()).build_state().verdict
    assert verdict and "It took the place of the options that were first listed." in verdict.summary.why


async def test_votes_by_hand_rate_a_motion_and_its_compromise_apart() -> None:
    room = Dispute(MOTION, {DRAFT: (4.2, 4.2, 4.2, 2), **SPLIT}, [[DRAFT]], expected=5)
    await room.run()
    history = await room.history()
    forms = [BallotForm(room.config.proposal, history.build_proposal(history.current).issues, x) for x in PEOPLE]
    motion, compromise = (row.option for row in forms[0].list_sections([], {})[0].rows)
    assert [each.candidate for each in forms[3].parse({"reviews": {compromise.id: "no"}}, {}).marks] == [compromise.id]
    for form in forms[:3]:
        await room.submit(form.parse({"reviews": {motion.id: "yes"}}, {}))
    assert read_result(await room.run()) == "yes"
    assert not room.list_prompts("debate")


async def test_equally_rated_revision_is_no_tie() -> None:
    verdict = await Dispute(OPEN, {"Risky": (4.9, 4.9, 4.9, 1), **SPLIT}, [[DRAFT], [REVISION]]).run()
    assert (read_result(verdict), verdict.outcome) == (REVISION, "decided")


@pytest.mark.parametrize(("ratings", "is_best_guess"), [((4.3, 4.2, 4.0, 3.4), False), ((2.8, 3.6, 3.4, 3.4), True)])
async def test_people_are_asked_if_a_compromise_may_lose_one(ratings: Sequence[float], is_best_guess: bool) -> None:
    verdict = await Dispute(OPEN, {DRAFT: ratings, "plan 1": (4.8, 3.5, 3.0, 1.5), "": (2,) * 4}, [[DRAFT]]).run()
    assert (read_result(verdict), verdict.is_best_guess) == (DRAFT, is_best_guess)


async def test_closed_options_get_no_proposal() -> None:
    room = revise(MOTION, rules={"options_closed": True})
    assert read_result(await room.run()) == "yes"
    assert not room.list_prompts("task")


@pytest.mark.parametrize("text", ["Dev will do all reviews.", "Reviews are Dev's job."])
async def test_proposal_cannot_commit_a_participant(text: str) -> None:
    assert read_result(await Dispute(MOTION, {text: (5,) * 4, **SPLIT}, [[text]]).run()) == "yes"


async def test_dates_and_amounts_in_a_proposal_are_not_its_time_or_price() -> None:
    text = "From 3 July 2027 at 18:00, payments over €500 get a review. " * 30
    room = Dispute(OPEN, {"payments": (5,) * 4, **SPLIT}, [[text]])
    room.title = 'Review "large" payments over €500 from 3 July 2027'
    winner = (await room.run()).winner
    assert winner is not None
    (proposal,) = winner.choices[0].candidates
    assert (proposal.label, proposal.is_dated, proposal.attributes.prices) == (room.title, False, ())


@pytest.mark.parametrize("secret", [False, True])
async def test_mediator_searches_if_everybody_only_votes(secret: bool) -> None:
    ratings = {DRAFT: (4.5,) * 4, "plan 1": (None, 4, 4, 4), "plan 2": (3.7, 3.7, 3.7, 1), "": (1.5,) * 4}
    room = Dispute(OPEN, ratings, [[DRAFT]], only_vote=True, secret=secret)
    assert read_result(await room.run()) == DRAFT
    (slate,), (draft,) = room.list_prompts("limit"), room.list_prompts("debate")
    assert len(draft["issues"]["1"]["candidates"]) == 6
    assert (draft["ballots"], bool(draft["leading"]), bool(draft["ruled_out"])) == ([], not secret, not secret)
    assert not any(words in str([slate, draft]) for words in ("matter", "night", "3.7"))
    await room.submit(Reopened())
    assert read_result(await room.run()) == DRAFT
    assert room.list_prompts("options") == room.model.prompts


async def test_full_recount_keeps_the_conversation_without_a_new_debate() -> None:
    room = revise()
    await room.run()
    moves = (await room.history()).current.moves
    await room.submit(Reopened())
    assert read_result(await room.run()) == REVISION
    record = (await room.history()).current
    assert (record.number, record.moves, room.list_prompts("debate")) == (2, moves, [])


class LateFact(Dispute):
    """Dev's twin keeps a fact about the revision for its last word."""

    @override
    def _talk(self, data: Any) -> list[object]:
        if (data["you"], data["this_turn"]) != ("Dev", TASKS["closing"]):
            return super()._talk(data)
        return [call("inform", evidence=find(data["evidence"], "slow"), candidate=4)]


async def test_fact_among_last_words_is_a_warning_until_somebody_confirms_it() -> None:
    room = LateFact(EITHER, {REVISION: (4.9, 4.9, 4.9, 2), DRAFT: (4.8, 4.8, 4.8, 1), **SPLIT}, [[DRAFT], [REVISION]])
    known = Knowledge(subject="Risky changes", text="are slow to review"), Opinion(statement="code reviews matter")
    room.twins["dev"] = make_twin("dev", *known, model=room.model)
    room.twins["dev"] = AuditedParticipant(room.twins["dev"], room.twins["dev"])
    for _ in ("debate", "recount"):
        verdict = await room.run()
        assert ((await room.history()).current.version, [each.kind for each in verdict.pending]) == (3, ["claim"])
        await room.submit(Reopened())
    await room.run()
    assert [each.status for each in (await room.answer("ana", "claim", "yes")).claims] == ["confirmed"]


async def test_withdrawals_pay_for_only_so_many_debates(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("negotiation.mediation.thread.MAX_FRESH_DEBATES", 1)
    room = Dispute(MOTION, SPLIT, expected=5)
    verdict = await room.run()
    for _ in range(2):
        assert room.list_prompts("debate") and not verdict.llm_failure
        move = (await room.history()).current.moves[0]
        await room.submit(Withdrawal(person=move.speaker, remark=move.id))
        verdict = await room.run()
    assert not room.list_prompts("debate")
    assert not (await room.history()).current.moves


async def test_room_waits_again_for_somebody_whose_choice_went_with_a_withdrawal() -> None:
    room = Dispute(OPEN, {"Risky": (4.9,) * 4, "": (1,) * 4}, [[DRAFT], [REVISION]], expected=5)

    async def vote_for_winner(verdict: Result) -> Result:
        assert verdict.winner is not None
        await room.submit(BallotPaper((), [verdict.winner]).parse_vote("dev", verdict.winner.id, {}))
        return await room.run()

    voted = await vote_for_winner(await room.run())
    move = next(each for each in (await room.history()).current.moves if each.speaker == "ana")
    await room.submit(Withdrawal(person="ana", remark=move.id))
    rewritten = await room.run()
    voted_again = await vote_for_winner(rewritten)
    assert [each.turnout and each.turnout.answered for each in (voted, rewritten, voted_again)] == [4, 3, 4]


def test_a_client_outwaits_a_whole_debate() -> None:
    assert Timeouts().wait_s > LLM_DEADLINE_S


async def test_crashes_repeat_no_turn_and_lose_no_move() -> None:
    room, unbroken = revise(MOTION), revise(MOTION)
    await unbroken.run()
    for _ in ("debate", "recount"):
        for _ in range(40):
            with suppress(SimulatedCrash):
                await room.run(CrashingJournal(room, lives=2, after=True))
                break
        record = (await room.history()).current
        assert record.verdict and record.moves == (await unbroken.history()).current.moves
        await room.submit(Reopened())


@pytest.mark.parametrize("is_position", [False, True])
async def test_comment_continues_the_debate_and_can_lead_to_a_revision(is_position: bool) -> None:
    room = revise(expected=5)
    await room.run()
    moves = (await room.history()).current.moves
    await room.submit(Message(id=str(uuid4()), person="dev", text="A day is too slow.", is_position=is_position))
    assert read_result(await room.run()) == "Review within an hour."
    assert (await room.history()).current.moves[: len(moves)] == moves
    assert len(room.list_prompts("task")) == 1
    assert len(room.list_prompts("you")) <= len(PEOPLE) + 2


class SecondThoughts(Dispute):
    """A twin that reads its person's "never mind" rates everything low, and cites that."""

    @override
    def _judge(self, data: Any, number: int, option: Any) -> object:
        cited = [int(key) for key, each in data["evidence"].items() if "Never mind" in str(each)]
        if cited:
            return {
                "options": [number],
                "basis": "stated",
                "rating": 0.5,
                "supporting": cited,
                "keeps": option["check"],
            }
        return super()._judge(data, number, option)


async def test_sent_position_moves_only_its_own_twin_and_only_until_it_is_replaced() -> None:
    room = SecondThoughts(EITHER, {"": (4.5,) * 4}, expected=5)
    await room.run()
    for text, against in (("Never mind reviews.", {"dev"}), ("Reviews are fine.", set())):
        await room.submit(Message(id=str(uuid4()), person="dev", text=text, is_position=True))
        await room.run()
        ballots = (await room.history()).current.counted.values()
        assert {each.person for each in ballots if each.ratings[0].score < 2.5} == against


async def test_offline_opinions_are_quoted_as_ideas_only_if_disclosed() -> None:
    sentences = {
        "ana": "I think we should allow dogs in the office.",
        "ben": "I think we should not allow dogs in the office.",
        "cara": "I think dogs should stay in the office yard.",
    }
    group = await Group.create(**{who: f"{text} I think taxes should be lower." for who, text in sentences.items()})
    question = "What should we allow for dogs in the office?"
    empty = await group.read(await group.decide(question=question, issues=()), "ana")
    assert empty.verdict and "Suggest an option" in empty.verdict.summary.next_step
    for person in ("ana", "ben"):
        await group.allow_everything(person)
    state = await group.read(await group.decide(question=question, issues=()), "ana")
    assert {each.text for each in state.issues[0].candidates} == {sentences["ana"], sentences["ben"]}
