"""A result is firm only if nothing is unknown about its winner. The twins here are scripted."""

from contextlib import suppress
from dataclasses import replace
from itertools import count

import pytest

from negotiation.poll.counted import apply_own_vote
from negotiation.poll.own_vote import OwnVote
from negotiation.room import Room
from negotiation.shared.journal import RoomJournal
from parley.attributes import OptionAttributes
from parley.events.room import ResultReached
from parley.journal import select
from parley.options import Candidate
from parley.rooms.debate import Withdrawal
from parley.rooms.outcomes import PendingCheck
from parley.rooms.results import Result
from parley.rooms.submissions import CandidateAnswer, IssuesReviewed, Mark, ProfileChanged
from serving.erasure.redaction import HiddenWords, Pseudonym
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_candidates, make_config, read_record
from tests.unit.negotiation.crashes import CrashingJournal, SimulatedCrash

FANS = ScriptedTwin("ben", {"a": 5, "b": 3}), ScriptedTwin("cem", {"a": 5, "b": 3})
UNSURE = ScriptedTwin("ana", unchecked=frozenset("a"))


def make_harness(**terms: object) -> RoomHarness:
    return RoomHarness(make_config(["ana", "ben", "cem"], {"issues": [issue("film", "a", "b")], **terms}))


def summarise(result: Result) -> tuple[str | None, bool]:
    return result.winner.label if result.winner else None, result.provisional


@pytest.mark.parametrize(("answer", "winner"), [("yes", "a"), ("no", "b")])
async def test_an_unknown_constraint_is_announced_first_and_settled_by_one_answer(answer: str, winner: str) -> None:
    harness = make_harness()
    first = await harness.room(UNSURE, *FANS).run()
    assert "Provisional: a." in read_record(await harness.events())
    assert first.pending == (PendingCheck(kind="limit", person="ana"),)
    [question] = first.questions
    await harness.submit(harness.paper.parse_answer(question, answer))
    second = await harness.room(UNSURE, *FANS).run()
    assert (summarise(second), second.questions) == ((winner, False), ())


async def test_an_unknown_about_a_loser_or_a_mere_taste_leaves_the_result_firm() -> None:
    ana = ScriptedTwin("ana", unchecked=frozenset("b"), unsure_of=frozenset("a"))
    assert summarise(await make_harness().room(ana, *FANS).run()) == ("a", False)


@pytest.mark.parametrize("terms", [{"mode": "poll"}, {"optional": ["ana"]}, {"secret": True}])
async def test_no_term_of_a_room_hides_an_unknown(terms: dict[str, object]) -> None:
    assert summarise(await make_harness(**terms).room(UNSURE, *FANS).run()) == ("a", True)


@pytest.mark.parametrize(
    ("ana", "kind"),
    [
        (ScriptedTwin("ana", fails_in=frozenset({"position", "ballot"})), "absent"),
        (ScriptedTwin("ana", fails_in=frozenset({"ballot"})), "absent"),
    ],
)
async def test_a_person_whose_constraints_may_be_missing_is_asked(ana: ScriptedTwin, kind: str) -> None:
    harness = make_harness()
    first = await harness.room(ana, *FANS).run()
    assert [(pending.kind, pending.person) for pending in first.pending] == [(kind, "ana")]
    await harness.submit(harness.paper.parse_answer(first.questions[0], "yes"))
    assert summarise(await harness.room(ana, *FANS).run()) == ("a", False)


async def test_a_vote_does_not_end_the_wait_for_a_message() -> None:
    harness = make_harness()
    await harness.room(ScriptedTwin("ana", importing=True), *FANS).run()
    await harness.submit(harness.paper.parse_vote("ana", None, {"a": 5}))
    assert (await harness.room(ScriptedTwin("ana", importing=True), *FANS).run()).waiting_for == "text"


async def test_an_absent_persons_no_says_nothing_about_the_next_winner() -> None:
    harness = make_harness()
    ana = ScriptedTwin("ana", fails_in=frozenset({"position", "ballot"}))
    await harness.submit(harness.paper.parse_answer((await harness.room(ana, *FANS).run()).questions[0], "no"))
    assert summarise(await harness.room(ana, *FANS).run()) == ("b", True)


async def test_an_unused_part_of_the_question_waits_for_the_planner() -> None:
    harness = RoomHarness(make_harness().config.model_copy(update={"unused": ("nothing sad",)}))
    first = await harness.room(ScriptedTwin("ana"), *FANS).run()
    assert first.provisional
    assert "nothing sad" in read_record(await harness.events())
    await harness.submit(IssuesReviewed())
    assert summarise(await harness.room(ScriptedTwin("ana"), *FANS).run()) == ("a", False)


@pytest.mark.parametrize(("answer", "result"), [("yes", ("a, b", False)), ("not b", ("a", True))])
async def test_one_question_covers_all_members_of_a_set(answer: str, result: tuple[str, bool]) -> None:
    harness = make_harness(issues=[issue("menu", "a", "b").model_copy(update={"kind": "subset"})])
    ana = ScriptedTwin("ana", unchecked=frozenset("ab"))
    [question] = (await harness.room(ana, *FANS).run()).questions
    assert question.answers == ("yes", "go ahead without me", "not a", "not b", "no")
    await harness.submit(harness.paper.parse_answer(question, answer))
    assert summarise(await harness.room(ana, *FANS).run()) == result


async def test_everybody_concerned_is_asked_even_beyond_three_questions() -> None:
    people = [replace(UNSURE, person=f"p{number}", likes={"a": 5}) for number in range(5)]
    harness = RoomHarness(make_config([person.person for person in people], {"issues": [issue("film", "a", "b")]}))
    assert len((await harness.room(*people).run()).questions) == 5


@pytest.mark.parametrize(("score", "provisional"), [(1, True), (4, False)])
async def test_only_a_favourable_own_vote_settles_an_unknown(score: float, provisional: bool) -> None:
    harness = make_harness()
    await harness.submit(harness.paper.parse_vote("ana", None, {"a": score}))
    assert summarise(await harness.room(UNSURE, *FANS).run()) == ("a", provisional)


@pytest.mark.parametrize(
    ("ana", "evidence", "status"),
    [
        (UNSURE, ("no-a",), "met"),
        (UNSURE, ("an-older-constraint",), "unknown"),
        (UNSURE, (), "unknown"),
        (ScriptedTwin("ana", rules_out=frozenset("a")), ("no-a",), "violated"),
    ],
)
async def test_a_yes_settles_only_what_was_asked(ana: ScriptedTwin, evidence: tuple[str, ...], status: str) -> None:
    question = make_harness().config.question
    mark = Mark(issue="film", candidate="a", says="fine", evidence=evidence)
    answer = CandidateAnswer(person="ana", question="q", marks=(mark,))
    harness = make_harness()
    await harness.submit(answer)
    own = OwnVote("ana", (await harness.history()).get_submissions())
    assert apply_own_vote(await ana.cast_ballot(question), own, question).ratings[0].ratings[0].status == status


async def test_a_disputed_veto_stands_until_its_person_lifts_it() -> None:
    harness = make_harness()
    ana = replace(UNSURE, rules_out=frozenset("a"))
    first = await harness.room(ana, *FANS).run()
    assert (summarise(first), first.questions[0].disputed_evidence) == (("b", False), "no-a")
    await harness.submit(harness.paper.parse_answer(first.questions[0], "yes"))
    assert summarise(await harness.room(ana, *FANS).run()) == ("a", False)


@pytest.mark.parametrize(("welcome", "winner"), [(True, "c"), (False, None)])
async def test_twins_add_to_listed_options_only_where_that_is_welcome(welcome: bool, winner: str | None) -> None:
    ideas = {"film": (*make_candidates("c"), Candidate(id="a", label="forged"))}
    harness = make_harness(rules={"other_options_welcome": welcome})
    result = await harness.room(ScriptedTwin("ana", {"c": 5}, frozenset("ab"), proposes=ideas), *FANS).run()
    assert summarise(result) == (winner, False)
    assert "forged" not in str((await harness.history()).current.options)


async def test_a_crash_at_any_event_gives_the_same_provisional_result() -> None:
    people = (UNSURE, *FANS)
    expected = await make_harness().room(*people).run()
    for lives in count():
        harness = make_harness()
        room_journal = RoomJournal(
            "r1", CrashingJournal(harness, lives, after=False), harness.leases, harness.clock, "first"
        )
        with suppress(SimulatedCrash):
            await Room(harness.config, {person.person: person for person in people}, room_journal).run()
            break
        assert await harness.room(*people, owner="second").run() == expected
    assert lives == 5  # opening, positions, ballots, count, result


async def test_a_provisional_result_is_readable_after_its_person_is_erased() -> None:
    harness = make_harness()
    await harness.room(UNSURE, *FANS).run()
    events = await harness.events()
    tally = Pseudonym(await harness.history(), "ana", "former").apply(select(events, ResultReached)[0].event)
    assert tally.result.pending == (PendingCheck(kind="limit", person="former"),)
    assert "Ana" not in tally.model_dump_json()


def test_a_sentence_about_a_given_option_is_unused_and_does_not_rewrite_it() -> None:
    config = make_harness(question="What do we eat? Curry is my last offer.", issues=[issue("dish", "Curry")]).config
    assert (config.question.issues[0].candidates[0].facts, config.unused) == ((), ("Curry is my last offer",))


async def test_an_erased_persons_proposal_loses_its_ingredients_with_its_name() -> None:
    idea = Candidate(id="stew", label="Stew", attributes=OptionAttributes(contains=("okra",)))
    harness = make_harness(rules={"other_options_welcome": True})
    await harness.room(ScriptedTwin("ana", proposes={"film": (idea,)}), *FANS).run()
    await harness.submit(Withdrawal(person="ana", by_twin=True), reopen=False)
    events = await harness.events()
    hidden = HiddenWords(await harness.history(), "ana")
    redacted = [hidden.redact(event) for event in events]
    assert ("okra" in str(events), "okra" in str(redacted)) == (True, False)


async def test_an_own_vote_does_not_cover_an_unknown_that_was_learned_after_it() -> None:
    harness = make_harness()
    await harness.submit(harness.paper.parse_vote("ana", None, {"a": 4}))
    await harness.submit(ProfileChanged(person="ana"))
    first = await harness.room(UNSURE, *FANS).run()
    assert summarise(first) == ("a", True)
    await harness.submit(harness.paper.parse_answer(first.questions[0], "yes"))
    assert summarise(await harness.room(UNSURE, *FANS).run()) == ("a", False)


@pytest.mark.parametrize(("when", "takers"), [("9 January 2027 18:00-20:00", 2), ("9 January 2027", 1)])
async def test_tasks_at_the_same_hours_go_to_different_people(when: str, takers: int) -> None:
    options = [{"label": "ana"}, {"label": "ben"}]
    harness = make_harness(issues=[{"name": f"{name} on {when}", "options": options} for name in ("Bar", "Door")])
    result = await harness.room(*(ScriptedTwin(name, {"ana": 5, "ben": 2}) for name in ("ana", "ben", "cem"))).run()
    assert result.winner
    assert len({choice.candidates[0].id for choice in result.winner.choices}) == takers
