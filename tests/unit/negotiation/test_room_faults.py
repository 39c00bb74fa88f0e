"""Invalid ballots, redaction, and resuming after a crash."""

from collections.abc import Sequence

import pytest
from parley.debate import Speech, Turn

from negotiation.journal import RoomJournal
from negotiation.room import Room
from negotiation.validation import validate_ballot
from parley.ballots import Ballot, CountedBallot, Move, Rating
from parley.errors import Fenced, RequestError, VoteError
from parley.events.twin import VerdictRemembered
from parley.journal import Draft
from parley.options import Candidate, Option
from parley.proposals import Proposal
from parley.results import Result
from tests.fakes.room_people import RoomHarness, ScriptedTwin, decide, make_config, make_options, veto
from tests.unit.negotiation.test_room import FILMS, PEOPLE, films, make_voters

OPTIONS = make_options("film", "a", "b")


def ratings(**more: object) -> list[Rating]:
    return [Rating(option=option.id, score=3, confidence=1).model_copy(update=more) for option in OPTIONS]


@pytest.mark.parametrize(
    ("ballot", "why"),
    [
        (CountedBallot(person="ben", ratings=tuple(ratings())), "in the name of ben"),
        (CountedBallot(person="ana", ratings=tuple(ratings()[:1])), "no rating on 1 of 2"),
        (CountedBallot(person="ana", ratings=(*ratings(), ratings()[0])), "two ratings"),
        (
            CountedBallot(person="ana", ratings=(*ratings(), ratings(option="z")[0])),
            "not an option of this room",
        ),
        (CountedBallot(person="ana", ratings=tuple(ratings(veto=veto(" ")))), "cites no evidence"),
        (
            CountedBallot(person="ana", ratings=tuple(ratings(veto=veto("he wrote so")))),
            "cites no evidence",
        ),
        (CountedBallot(person="ana", ratings=tuple(ratings(evidence=("her words",)))), "not an id"),
    ],
)
def test_invalid_ballot_is_rejected(ballot: CountedBallot, why: str) -> None:
    with pytest.raises(VoteError, match=why):
        validate_ballot(ballot, "ana", OPTIONS)


async def test_rejected_ballot_is_an_absence() -> None:
    class Impostor(ScriptedTwin):
        async def vote(self, proposal: Proposal, options: Sequence[Option]) -> CountedBallot:
            return (await super().vote(proposal, options)).model_copy(update={"person": "ana"})

    verdict = await decide(films(), *make_voters()[:2], Impostor("cara", {"c": 5}))
    assert verdict.certificate.present == 2
    assert ("cara", "cara voted in the name of ana") in {(a.person, a.reason) for a in verdict.certificate.absences}


async def test_twin_exception_is_an_absence() -> None:
    class Broken(ScriptedTwin):
        async def take_position(self, proposal: Proposal) -> Ballot:
            raise ZeroDivisionError

    verdict = await decide(films(), *make_voters()[:2], Broken("cara", {"c": 5}))
    assert verdict.outcome == "decided"
    assert ("cara", "positions") in {(each.person, each.phase) for each in verdict.certificate.absences}


async def test_quotes_never_reach_journal() -> None:
    secret = 'she wrote "my doctor told me in March"'

    class Indiscreet(ScriptedTwin):
        def _rating(self, about: str, candidates: Sequence[Candidate]) -> Rating:
            given = veto("e1", secret) if any(each.id == "c" for each in candidates) else None
            return Rating(
                option=about, score=3, confidence=1, reasons=(secret, "too long"), evidence=("e2",), veto=given
            )

        async def speak(self, turn: Turn) -> Speech:
            vetoed = next(each.option for each in turn.ballot.ratings if each.veto)
            move = Move(speaker=self.person, kind="object", option=vetoed, text=f"No: {secret}.", evidence=("e2",))
            return Speech(moves=(move,))

    harness = RoomHarness(films())
    await harness.room(*make_voters()[:2], Indiscreet("cara")).run()
    record = [event.model_dump_json() for event in await harness.events()]
    assert not [line for line in record if "doctor" in line]
    current = (await harness.history()).current
    assert {reason for rating in current.counted["cara"].ratings for reason in rating.reasons} == {"too long"}
    assert {(move.text, move.evidence) for move in current.moves if move.kind == "object"} == {
        ("I object to c.", ("e2",))
    }


# -- what is left behind, and resuming


async def test_verdict_adds_one_memory_per_twin() -> None:
    harness = RoomHarness(films())
    await harness.room(*make_voters()).run()
    await harness.room(*make_voters(), owner="second").run()
    for person in PEOPLE:
        (memory,) = await harness.journal.read(f"twin/{person}")
        assert (type(memory.event), memory.key) == (VerdictRemembered, "verdict:r1")
        assert memory.event.text == 'We were asked: "Which one?" Decided: a.'  # without anybody's reasons
        assert (memory.event.room, memory.event.project) == ("r1", "p")


class SimulatedCrash(Exception):
    """The process dies here."""


class CrashingJournal:
    """Passes on `lives` appends, then dies before it writes, or right after."""

    def __init__(self, harness: RoomHarness, lives: int, after: bool) -> None:
        self._harness = harness
        self._lives = lives
        self._after = after

    def __getattr__(self, name: str) -> object:
        return getattr(self._harness.journal, name)

    async def append(self, drafts: Sequence[Draft], transaction_id: str, **more: object) -> object:
        self._lives -= 1
        if self._lives < 0 and not self._after:
            raise SimulatedCrash
        written = await self._harness.journal.append(drafts, transaction_id, **more)
        if self._lives < 0:
            self._after = False  # no writes after the crash
            raise SimulatedCrash
        return written


APPENDS = 16  # what a room of three writes when nothing goes wrong


def make_crashing_room(harness: RoomHarness, lives: int, after: bool) -> Room:
    journal = CrashingJournal(harness, lives, after)
    room_journal = RoomJournal("r1", journal, harness.leases, harness.clock, "first")
    return Room(harness.config, {person.person: person for person in make_voters()}, room_journal)


async def run_without_crash() -> tuple[Result, list[str]]:
    harness = RoomHarness(films())
    return await harness.room(*make_voters()).run(), await harness.steps()


@pytest.mark.slow
@pytest.mark.parametrize("after", [False, True], ids=["before writing", "after writing"])
@pytest.mark.parametrize("lives", range(APPENDS))
async def test_resumes_to_same_verdict_after_crash(lives: int, after: bool) -> None:
    expected, expected_steps = await run_without_crash()
    assert len(expected_steps) == APPENDS + 3  # a move is written together with its turn
    harness = RoomHarness(films())
    with pytest.raises(SimulatedCrash):
        await make_crashing_room(harness, lives, after).run()
    written = await harness.steps()
    second = make_voters()
    assert await harness.room(*second, owner="second").run() == expected
    assert sorted(await harness.steps()) == sorted(expected_steps)
    for person in second:
        for kind, call in (("position", "position"), ("ballot", "sealed")):
            assert f"{kind} of {person.person}" not in written or call not in person.asked


async def test_new_owner_fences_old_owner() -> None:
    harness = RoomHarness(films())
    people = make_voters()

    class Usurping(ScriptedTwin):
        async def take_position(self, proposal: Proposal) -> Ballot:
            await harness.leases.claim("room/r1", "second")
            return await super().take_position(proposal)

    with pytest.raises(Fenced):
        await harness.room(Usurping("ana", {"a": 5}), *people[1:]).run()
    assert await harness.steps() == ["opened"]


async def test_resume_rejects_different_config() -> None:
    harness = RoomHarness(films())
    with pytest.raises(SimulatedCrash):
        await make_crashing_room(harness, lives=5, after=True).run()
    harness.config = make_config(PEOPLE, {"issues": FILMS, "rule": "approval"})
    with pytest.raises(RequestError, match="different configuration") as refused:
        await harness.room(*make_voters()).run()
    assert refused.value.status == 409
