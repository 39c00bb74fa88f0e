"""A pass that meets a withdrawal, a crash, an absent twin or an earlier pass."""

from collections.abc import Sequence
from typing import Any

import pytest

from negotiation.journal import RoomJournal
from negotiation.room import Room
from negotiation.turns import PlainTeam
from parley.rooms.debate import Message, Opening, Withdrawal
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import GuestsAdmitted, PassRequested
from tests.fakes.room_people import view_openly
from tests.unit.negotiation.crashes import CrashingJournal, SimulatedCrash
from tests.unit.negotiation.outing import EXPLANATION, PROPOSAL, Outing

RED_LINE = {"message": 2, "words": "I will not agree", "refuses": [{"label": "lake"}], "crossed": False}


async def test_the_mediator_does_not_read_what_was_withdrawn_during_the_debate() -> None:
    room = Outing(EXPLANATION)

    async def chat(opening: Sequence[Message], *turns: Any) -> None:
        for message in opening:
            if message.person == "cara":
                await room.submit(Withdrawal(person="cara", message=message.id))
        await PlainTeam(opening, *turns)

    room.chat = chat
    await room.run()
    assert room.cara.says not in str(room.read)
    assert "Most want to swim." in await room.record()


async def test_no_twin_checks_a_draft_that_a_withdrawal_has_hidden() -> None:
    class Withdrawing(Outing):
        async def complete(self, *args: Any, **terms: Any) -> str:
            if not self.read:
                await self.submit(Withdrawal(person="cara", sources=("cara-view",)))
            return await super().complete(*args, **terms)

    room = Withdrawing(EXPLANATION)
    await room.run()
    assert (len(room.read), room.ana.asked.count("check")) == (2, 1)


async def test_a_pass_that_is_wanted_replaces_an_interrupted_one() -> None:
    room = Outing(EXPLANATION, wait_for_people=True)
    journal = RoomJournal("r1", CrashingJournal(room, lives=3, after=False), room.leases, room.clock, "test")
    with pytest.raises(SimulatedCrash):
        await Room(room.config, {twin.person: twin for twin in room.twins}, journal, PlainTeam).run()
    await room.run(GuestsAdmitted())
    assert room.cara.says in str(room.read[-1])
    await room.run(room.paper.parse_vote("ana", "lake", {}))
    assert not room.ben.asked


async def test_a_vote_does_not_repeat_a_pass_that_waits_for_unread_text() -> None:
    room = Outing(EXPLANATION, wait_for_people=True)
    room.cara.importing = True
    await room.run()
    await room.run(room.paper.parse_vote("cara", "lake", {}))
    assert not room.ben.asked


async def test_a_red_line_outlasts_a_failed_check() -> None:
    room = Outing(PROPOSAL | {"red_lines": [RED_LINE]})
    room.ben.fails_in = frozenset({"check"})
    assert (await room.run()).winner.label == "lake"
    assert view_openly(await room.events()).build_state().record.headline.startswith("This crosses Cara's red line.")


@pytest.mark.parametrize("failing", ["twin", "llm"])
async def test_a_position_outlasts_the_failure_to_write_the_next(failing: str) -> None:
    room = Outing(EXPLANATION, wait_for_people=True)
    room.cara.note = "No deep water."
    write = room.cara.write_position
    await room.run()

    async def fail(proposal: RoomQuestion) -> Opening:
        return (await write(proposal)).replace(position=None, llm_failure="failed")

    room.cara.write_position = fail
    room.cara.fails_in = frozenset({"position"} if failing == "twin" else ())
    await room.run(PassRequested())
    assert room.cara.says in str(room.read[1])
    assert room.cara.note in str(room.read[1])


async def test_a_failed_proposal_does_not_replace_one_that_leads_but_is_not_yet_published() -> None:
    worse = {"proposal": [{"label": "Quarry"}], "decision": ["We go to the quarry."]}
    room = Outing(PROPOSAL, worse, wait_for_people=True)
    room.cara.rates_proposal = 2
    room.ben.rates_proposal = 5
    cast = room.ana.cast_ballot

    async def rate(proposal: RoomQuestion, lines: Sequence[str] = ()) -> Any:
        room.ana.rates_proposal = 1 if "quarry" in str(lines) else 5
        if not room.read:
            await room.submit(PassRequested())
        return await cast(proposal, lines)

    room.ana.cast_ballot = rate
    assert ((await room.run()).winner.label, len(room.read)) == ("Lido", 3)


async def test_the_mediator_reads_a_repeated_reply_once() -> None:
    room = Outing(EXPLANATION, wait_for_people=True)
    await room.run()
    await room.run(PassRequested())
    assert str(room.read[1]).count(room.ben.replies) == 1
