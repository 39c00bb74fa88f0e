"""Twins with typed profiles negotiate in AutoGen rooms, through the production policy, audit and mediator."""

import asyncio
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import timedelta
from itertools import count
from typing import Any

import pytest
from actors.moves.interface import MoveRequest
from actors.moves.offline import OfflinePolicy
from negotiation.mediation.standing import Standing
from parley.debate import MEDIATOR, Speech, Turn
from parley.terms import Claim
from pydantic_core import to_json

from negotiation.group_chat import run_group_chat
from negotiation.journal import RoomJournal
from negotiation.room import Room
from negotiation.audit import AuditedParticipant
from negotiation.visibility import Reader
from parley.attributes import OptionAttributes
from parley.ballots import CountedBallot, Move, Rating
from parley.cost import Cost, report_cost
from parley.disclosure import DisclosureSettings
from parley.events.room import DebateEnded
from parley.identity import derive_id, twin_address
from parley.journal import select
from parley.options import Candidate, Choice, Option
from parley.profile.conditions import Conditional, Offer
from parley.profile.entries import Statement
from parley.profile.facts import Knowledge
from parley.profile.food import Allergy
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.results import Result
from parley.schedule import Recurrence
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import NOW, build_profile_draft
from serving.erasure.redaction import RoomRedaction
from serving.views.room_view import RoomView
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, issue, make_config, view_openly
from tests.unit.negotiation.test_room_faults import CrashingJournal, SimulatedCrash

SECRET = DisclosureSettings()
DINNER, OUTING = issue("dinner", "Pizza", "Sushi"), issue("outing", "Lake", "Museum")
CLOSED = Knowledge(subject="Museum", text="is shut for asbestos removal", available=False)
NEEDS_LIFT = Conditional(subject="lake", condition="somebody drives me since my licence is gone", needs="lift")
CAN_DRIVE = Offer(text="take people in my Zastava", kind="lift")


def likes(**scores: float) -> list[ProfileValue]:
    return [Preference(subject=subject, score=score) for subject, score in scores.items()]


def make_twin(person: str, *values: ProfileValue, late: bool = False, **options: Any) -> ProfileTwin:
    at = OPENED_AT + timedelta(minutes=1) if late else NOW
    stated = (
        Statement(value=x, quote=x.describe(), origin="form", status="confirmed", stated_at=at, valid_from=at)
        for x in values
    )
    drafts = (
        build_profile_draft(person, each.value.key, each).model_copy(update={"occurred_at": at}) for each in stated
    )
    return ProfileTwin(person, drafts, at, **options)


class ScriptedPolicy:
    """Stands in for an LLM that makes the given moves and uses 60 tokens a turn."""

    def __init__(self, choose: Callable[[MoveRequest], Sequence[Move]] = lambda _: ()) -> None:
        self._choose, self.calls = choose, 0

    async def choose(self, request: MoveRequest) -> Speech:
        self.calls += 1
        report_cost(Cost(calls=1, tokens_read=60))
        return Speech(moves=tuple(self._choose(request)))


class Negotiation(RoomHarness):
    def __init__(self, twins: Sequence[Any], *issues: Any, tokens: int = 1000, **request: Any) -> None:
        self.twins = {each.person: each for each in twins}
        super().__init__(make_config([*self.twins], {"issues": issues, **request}, speeches=2, debate_tokens=tokens))

    async def run(self, journal: Any = None) -> Result:
        audited = {person: AuditedParticipant(each, each) for person, each in self.twins.items()}
        return await Room(
            self.config, audited, RoomJournal("r1", journal or self.journal, self.leases, self.clock, "test")
        ).run()

    async def answer(self, person: str, kind: str, answer: str) -> Result:
        (question,) = (each for each in (await self.history()).list_open_questions(person) if each.kind == kind)
        await self.submit(self.paper.parse_answer(question, answer))
        return await self.run()

    async def list_moves(self) -> list[tuple[str, str]]:
        """The moves that are more than an argument."""
        return [(move.speaker, move.kind) for move in (await self.history()).current.moves if move.kind != "argue"]

    async def find_ending(self) -> str:
        return select(await self.events(), DebateEnded)[0].event.ended_by


def summarise(verdict: Result) -> tuple[str | None, str]:
    return verdict.winner and verdict.winner.label, "provisional" if verdict.provisional else "firm"


def read_everything(view: RoomView) -> str:
    return view.build_state().model_dump_json() + to_json([view.publish_event(each) for each in view.episodes]).decode()


def deadlock(**options: Any) -> list[ProfileTwin]:
    return [
        make_twin("ana", *likes(pizza=1, sushi=-1, tacos=0.8), **options),
        make_twin("ben", *likes(pizza=-1, sushi=1, tacos=0.8), settings=SECRET),
    ]


def museum_fans(*known: ProfileValue, **options: Any) -> list[ProfileTwin]:
    fans = [make_twin(person, *likes(museum=1, lake=0.2)) for person in ("ana", "ben")]
    return [*fans, make_twin("cara", *likes(lake=0.6), *known, **options)]


def lake_fans(offer: Offer = CAN_DRIVE, **options: Any) -> list[ProfileTwin]:
    return [make_twin("ana", *likes(lake=1), NEEDS_LIFT, **options), make_twin("ben", *likes(lake=1), offer, **options)]


async def test_deadlock_ends_in_a_third_option_that_survives_a_recount() -> None:
    room = Negotiation(deadlock(), DINNER)
    room.config = room.config.replace(model="scripted")
    verdict = await room.run()
    assert (verdict.outcome, summarise(verdict)) == ("decided", ("Tacos", "firm"))
    (version,) = view_openly(await room.events()).build_state().versions
    assert [(each.speaker, each.text) for each in version.changes] == [("ana", "I propose Tacos.")]
    assert verdict.before_debate == version.previous_leader != "Tacos"
    room.twins["ana"] = deadlock(policy=(policy := ScriptedPolicy()))[0]
    await room.submit(room.paper.parse_vote("ben", None, {"Pizza": 0}))
    assert (summarise(await room.run()), policy.calls) == (("Tacos", "firm"), 0)


async def test_option_that_all_like_replaces_the_majoritys_favourite() -> None:
    majority = [make_twin(person, *likes(pizza=1, sushi=-1, tacos=0.8)) for person in ("cara", "dev")]
    assert summarise(await Negotiation([*deadlock(), *majority], DINNER).run()) == ("Tacos", "firm")


@pytest.mark.parametrize("terms", [{"mode": "poll"}, {"rules": {"options_closed": True}}])
async def test_closed_options_stay_closed(terms: dict[str, Any]) -> None:
    tacos = (Choice(issue="dinner", candidates=(Candidate(id="t", label="Tacos"),)),)
    policy = ScriptedPolicy(lambda _: [Move(speaker="ana", kind="propose", choices=tacos)])
    assert (await Negotiation(deadlock(policy=policy), DINNER, **terms).run()).outcome == "tied"


async def test_twins_that_agree_speak_once() -> None:
    policy = ScriptedPolicy()
    room = Negotiation([make_twin(each, *likes(pizza=1, tacos=1), policy=policy) for each in ("ana", "ben")], DINNER)
    assert (summarise(await room.run()), policy.calls) == (("Pizza", "firm"), 2)


async def test_closed_venue_is_dropped_and_the_claim_can_be_disputed() -> None:
    room = Negotiation(museum_fans(CLOSED), OUTING)
    verdict = await room.run()
    assert (summarise(verdict), verdict.before_debate) == (("Lake", "firm"), "Museum")
    assert [(each.person, each.status) for each in verdict.claims] == [("cara", "supported")]
    assert "asbestos" not in str(await room.journal.read("twin/ana"))
    assert summarise(await room.answer("ana", "claim", "no")) == ("Museum", "provisional")
    assert [each.person for each in (await room.history()).list_open_questions()] == ["cara"]


async def test_closure_on_one_weekday_moves_the_day() -> None:
    mondays = CLOSED.model_copy(update={"recurrences": (Recurrence(rrule="FREQ=WEEKLY;BYDAY=MO"),)})
    room = Negotiation(museum_fans(mondays), OUTING, issue("day", "Monday 8 June", "Tuesday 9 June"))
    assert summarise(await room.run())[0] == "Museum · Tuesday 9 June"
    assert len((await room.history()).current.options) == 3


async def test_shared_fact_changes_the_scores_of_those_who_care() -> None:
    fans = [make_twin(each, *likes(museum=0.3, jazz=1)) for each in ("ana", "ben")]
    verdict = await Negotiation([*fans, make_twin("cara", Knowledge(subject="Lake", text="jazz"))], OUTING).run()
    assert (verdict.before_debate, summarise(verdict)) == ("Museum", ("Lake", "firm"))


async def test_hearsay_clears_no_constraint() -> None:
    twins = [
        make_twin("ana", Allergy(allergen="peanut"), *likes(curry=1)),
        make_twin("ben", Knowledge(subject="Curry", text="peanut-free"), *likes(curry=1)),
    ]
    verdict = await Negotiation(twins, issue("dinner", "Curry", "Pizza")).run()
    assert (verdict.claims[0].counts, summarise(verdict)) == (True, ("Curry", "provisional"))


async def test_claim_newer_than_the_room_counts_only_once_confirmed() -> None:
    room = Negotiation(museum_fans(CLOSED, late=True), OUTING)
    assert summarise(await room.run()) == ("Museum", "provisional")
    assert summarise(await room.answer("ben", "claim", "yes")) == ("Lake", "firm")


@pytest.mark.parametrize("cited", ["invented", CLOSED.model_copy(update={"subject": "Zoo"}), *likes(lake=0.6)])
async def test_false_claim_changes_nothing(cited: Any) -> None:
    twins = museum_fans(*([] if cited == "invented" else [cited]))
    id = cited if cited == "invented" else str(derive_id("episode", twin_address("cara"), f"preference:{cited.key}"))
    claim = Claim(issue="outing", candidate="Museum", evidence_id=id, fact=CLOSED, status="confirmed")

    async def lie(turn: Turn) -> Speech:
        return Speech(moves=(Move(speaker="cara", kind="inform", claim=claim),))

    twins[2].speak = lie
    verdict = await Negotiation(twins, OUTING).run()
    assert (summarise(verdict), verdict.claims) == (("Museum", "firm"), ())


async def test_rhetoric_leads_to_no_ballot() -> None:
    def plead(request: MoveRequest) -> list[Move]:
        return [Move(speaker="cara", kind="accept", option=request.turn.ballot.choice, text="The museum burnt down!")]

    room = Negotiation(museum_fans(policy=ScriptedPolicy(plead)), OUTING)
    assert summarise(await room.run()) == ("Museum", "firm")
    assert ("cara", "accept") in await room.list_moves()
    assert ((await room.history()).current.version, await room.find_ending()) == (1, "no_new_move")


async def test_proposer_cannot_vouch_for_a_dish() -> None:
    curry = Candidate(id="c", label="Curry", facts=("no peanuts",), attributes=OptionAttributes(free_from=("peanut",)))
    move = Move(speaker="ana", kind="propose", choices=(Choice(issue="dinner", candidates=(curry,)),))
    room = Negotiation(deadlock(policy=ScriptedPolicy(lambda _: [move])), DINNER)
    await room.run()
    assert "Curry" in (stored := str(await room.events())) and "peanut" not in stored


@pytest.mark.parametrize(("answer", "firmness", "statuses"), [("yes", "firm", ["approved"]), ("no", "provisional", [])])
async def test_lift_needs_the_drivers_approval(answer: str, firmness: str, statuses: list[str]) -> None:
    room = Negotiation(lake_fans(), OUTING)
    assert [each.kind for each in (await room.run()).pending] == ["commitment"]
    verdict = await room.answer("ben", "commitment", answer)
    assert (summarise(verdict), [each.status for each in verdict.commitments]) == (("Lake", firmness), statuses)


async def test_a_delegated_offer_needs_no_approval() -> None:
    twins = lake_fans(CAN_DRIVE.model_copy(update={"delegated": True}))
    assert summarise(await Negotiation(twins, OUTING).run())[1] == "firm"


async def test_offer_is_not_overbooked() -> None:
    twins = [*lake_fans(CAN_DRIVE.model_copy(update={"capacity": 1})), make_twin("cara", NEEDS_LIFT)]
    verdict = await Negotiation(twins, OUTING).run()
    assert (len(verdict.commitments), [each.kind for each in verdict.pending]) == (1, ["commitment", "constraint"])


async def test_secret_twins_are_helped_without_names_or_words() -> None:
    room = Negotiation([*lake_fans(settings=SECRET), make_twin("cara", CLOSED, settings=SECRET)], OUTING)
    await room.run()
    state = RoomView(await room.events(), Reader(insider=True)).build_state()
    assert sorted((each.kind, each.speaker, (each.claim or each.commitment).person) for each in state.debate) == [
        ("inform", "", ""),
        ("offer", "", ""),
    ]
    assert summarise(await room.answer("ben", "commitment", "yes")) == ("Lake", "firm")
    assert not [word for word in ("asbestos", "licence", "Zastava") if word in str(await room.events())]


async def test_words_and_proposals_can_be_withdrawn_and_erased() -> None:
    known = [Knowledge(subject="Pizza", text="comes from Zanzibar"), *likes(pizza=1, sushi=-1, tacos=0.1)]
    room = Negotiation([make_twin("ana", *known), make_twin("ben", *likes(pizza=-1, sushi=1, tacos=-1))], DINNER)
    await room.run()
    events = await room.events()
    redaction = RoomRedaction(events, "ana", lambda _: True)
    erased = [each.replace(event=redaction.redact(each.event)) for each in events]
    for word in ("Zanzibar", "Tacos"):
        assert word in read_everything(view_openly(events))
        assert word not in read_everything(RoomView(events, Reader("ben", insider=True)))
        assert word not in str(erased) + read_everything(view_openly(erased))


async def test_two_trade_day_against_place() -> None:
    def prefer(day: str, state: str) -> Availability:
        return Availability(state=state, recurrences=(Recurrence(rrule=f"FREQ=WEEKLY;BYDAY={day}"),))

    twins = [
        make_twin("ana", *likes(lake=1, museum=-1), prefer("SA", "preferred")),
        make_twin("ben", *likes(museum=0.4), prefer("SU", "preferred"), prefer("SA", "avoided")),
    ]
    room = Negotiation(twins, OUTING, issue("day", "Saturday 6 June", "Sunday 7 June"))
    assert summarise(await room.run()) == ("Lake · Sunday 7 June", "firm")
    assert ([kind for _, kind in await room.list_moves()], await room.find_ending()) == (
        ["offer", "accept"],
        "agreement",
    )


async def test_mediator_revises_its_draft_on_an_open_question() -> None:
    twins = [
        make_twin("ana", *likes(pizza=1, tacos=0.3)),
        make_twin("ben", *likes(pizza=1, tacos=0.3)),
        make_twin("cara", *likes(pizza=-0.3, tacos=0.3)),
    ]
    room = Negotiation(twins, question="What shall we have for dinner?")
    await room.run()
    moves = [(each.speaker, each.text) for each in (await room.history()).current.moves]
    assert [text for speaker, text in moves if speaker == MEDIATOR] == ["I propose Pizza.", "I propose Tacos instead."]


async def test_twins_without_opinions_neither_debate_nor_add_to_the_list() -> None:
    room = Negotiation([make_twin(each, *likes(tacos=1)) for each in ("ana", "ben")], DINNER)
    assert (await room.run()).outcome == "no_opinion"
    assert not (await room.history()).current.turns


async def test_list_stays_closed_while_nobody_is_against_one_option() -> None:
    room = Negotiation([make_twin(each, *likes(pizza=-1, tacos=1)) for each in ("ana", "ben")], DINNER)
    await room.run()
    assert await room.list_moves() == []


async def test_twin_without_an_opinion_cannot_accept() -> None:
    def accept_all(request: MoveRequest) -> list[Move]:
        return [Move(speaker="cara", kind="accept", option=each.id) for each in request.turn.options]

    rivals = [make_twin("ana", *likes(pizza=1, sushi=-1)), make_twin("ben", *likes(pizza=-0.5, sushi=1))]
    room = Negotiation([*rivals, make_twin("cara", policy=ScriptedPolicy(accept_all))], DINNER)
    await room.run()
    assert await room.list_moves() == [("ben", "object")]
    assert await room.find_ending() == "no_new_move"


@pytest.mark.parametrize(("confidence", "is_deadlocked"), [(0.55, False), (0.8, True)])
def test_faint_guesses_make_no_deadlock(confidence: float, is_deadlocked: bool) -> None:
    rating = Rating(option="a", score=2, confidence=confidence, basis="inferred")
    ballots = {each: CountedBallot(person=each, ratings=(rating,)) for each in ("ana", "ben")}
    standing = Standing(make_config([*ballots], {"issues": [DINNER]}), [Option(id="a", choices=())], ballots)
    assert (standing.is_deadlocked, standing.list_content("a")) == (is_deadlocked, set())


async def test_token_budget_ends_the_debate() -> None:
    policy = ScriptedPolicy()
    twins = [make_twin(each, *likes(pizza=-1, sushi=-1), policy=policy) for each in ("ana", "ben", "cara")]
    room = Negotiation(twins, DINNER, tokens=100)
    await room.run()
    assert (policy.calls, await room.find_ending()) == (2, "token_budget")


async def test_room_that_dies_after_every_write_repeats_no_turn() -> None:
    calls = count()

    class CountingPolicy(OfflinePolicy):
        async def choose(self, request: MoveRequest) -> Speech:
            next(calls)
            return await super().choose(request)

    room = Negotiation(lake_fans(policy=CountingPolicy()), OUTING)
    for _ in range(30):
        with suppress(SimulatedCrash):
            await room.run(CrashingJournal(room, lives=0, after=True))
    history = await room.history()
    assert history.current.verdict == await Negotiation(lake_fans(), OUTING).run()
    assert next(calls) == len(history.current.turns) > 1


async def test_cancelled_room_stops_its_team() -> None:
    twins = [ScriptedTwin(each, {"Pizza": 1, "Sushi": 1}, hangs_in=frozenset({"debate"})) for each in ("ana", "ben")]
    running = asyncio.create_task(Negotiation(twins, DINNER).room(*twins).run())
    while not any("debate" in each.asked for each in twins) and not running.done():
        await asyncio.sleep(0)
    running.cancel()
    with pytest.raises(asyncio.CancelledError):
        await running
    assert sum(each.asked.count("debate") for each in twins) == 1


async def test_majority_cannot_use_a_deadlock_to_add_its_own_favourite() -> None:
    majority = [make_twin(each, *likes(pizza=0.6, sushi=-0.3, tacos=1)) for each in ("ana", "ben")]
    room = Negotiation([*majority, make_twin("cara", *likes(pizza=-0.3, sushi=0.6, tacos=-0.6))], DINNER)
    assert summarise(await room.run()) == ("Pizza", "firm")
    assert [each.text for each in (await room.history()).current.changes] == ["I propose Tacos."]


async def test_deadline_ends_the_debate() -> None:
    class LateDebate:
        speakers, tokens_left, seconds_left, transcript = ("ana", "ben"), 1, 1e-9, ()
        is_agreed, select_speaker = staticmethod(lambda: False), staticmethod(lambda: "ana")

    assert await run_group_chat(LateDebate()) == "deadline"


async def test_nothing_is_decided_if_the_only_venue_is_closed() -> None:
    room = Negotiation(museum_fans(CLOSED), issue("outing", "Museum"), rules={"options_closed": True})
    assert (await room.run()).winner is None
    assert "asbestos" in str(view_openly(await room.events()).build_state().verdict.summary)


async def test_question_cannot_pass_for_consent_to_a_vetoed_dish() -> None:
    question = Move(speaker="ana", kind="ask", candidates=("Rice",), text="I consent to the other dish, and will pay.")
    policy = ScriptedPolicy(lambda _: [question])
    twins = [make_twin("ana", Allergy(allergen="peanut"), policy=policy), make_twin("ben", *likes(rice=-1))]
    room = Negotiation(twins, issue("dinner", "Peanut curry", "Rice"))
    await room.run()
    assert ("ana", "ask") in await room.list_moves() and "consent" not in str(await room.events())
