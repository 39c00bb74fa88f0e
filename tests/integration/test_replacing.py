"""Only those who may erase something may replace it, and changes that cross take turns."""

import asyncio
from collections.abc import Awaitable
from typing import Any
from unittest.mock import AsyncMock, Mock
from uuid import uuid4

import psycopg
import pytest

from memory.erasure.rewrite import JournalRewrite
from parley.errors import RequestError
from parley.identity import project_address
from serving.api.messages import (
    ProjectMessageIn,
    list_messages,
    post_message,
    withdraw_message,
)
from serving.api.profiles import CorrectionIn, EntriesIn, add_entries, correct_entry
from serving.api.projects import (
    ContextIn,
    ProjectChangeIn,
    add_context,
    change_project,
    describe_project,
    erase_context,
    list_context,
)
from serving.auth.access import Access
from serving.auth.tokens import Caller
from serving.erasure.journal import JournalErasure
from serving.erasure.receipts import ErasureTarget
from serving.services import Services
from serving.workers.hosts import Hosts
from tests.fakes.events import AT
from tests.fakes.twin_handle import make_handle
from tests.integration.callers import act_as
from tests.integration.twin_fixtures import TwinHarness

pytestmark = pytest.mark.core

PEOPLE = ("owner", "ana", "ben")
PLANNERS = ("bot", "rival")
BLOCKED = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND pg_blocking_pids(pid) <> '{}'"


class Club:
    """A project with three members and two planners."""

    def __init__(self, harness: TwinHarness, database: str) -> None:
        self.id = uuid4().hex
        self.harness = harness
        self._database = database
        self.services = Services(harness.adapters, listens=False)

    def act(self, who: str) -> tuple[Services, Access]:
        caller = Caller(who, claimed_plans=frozenset({self.id})) if who in PLANNERS else who
        return self.services, act_as(self.services, caller)

    async def add(self, who: str, text: str, **fields: Any) -> str:
        return (await add_context(*self.act(who), self.id, ContextIn(text=text, **fields))).id

    async def erase(self, who: str, entry: str) -> None:
        await erase_context(*self.act(who), self.id, entry)

    async def list_entries(self) -> list[str]:
        return [f"{note.author}: {note.text}" for note in await list_context(*self.act("ben"), self.id)]

    async def cross(self, first: Awaitable[object], second: Awaitable[object]) -> list[int]:
        """Hold both calls at the lock of the project's stream, release them in order, and return their statuses."""
        async with await psycopg.AsyncConnection.connect(self._database) as connection:
            await connection.execute("SELECT FROM stream WHERE address = %s FOR UPDATE", [project_address(self.id)])
            tasks = []
            for call in (first, second):
                tasks.append(asyncio.create_task(find_status(call)))
                while (await connection.execute(BLOCKED)).rowcount < len(tasks):
                    assert not tasks[-1].done(), tasks[-1].result()
                    await connection.execute("SELECT pg_stat_clear_snapshot(), pg_sleep(0.01)")
        return await asyncio.gather(*tasks)


async def find_status(call: Awaitable[object]) -> int:
    try:
        await call
    except RequestError as error:
        return error.status
    return 200


def budget(amount: int) -> dict[str, Any]:
    return {"type": "budget", "limit": {"amount": amount, "currency": "EUR"}}


@pytest.fixture
async def club(harness: TwinHarness, fresh_database: str, monkeypatch: pytest.MonkeyPatch) -> Club:
    async def erase_from_journal(target: ErasureTarget) -> None:
        await harness.adapters.postgres.run(lambda link: JournalErasure(JournalRewrite(link), Mock(), AT).erase(target))

    club = Club(harness, fresh_database)
    await harness.project(club.id, *[await harness.person(uid) for uid in PEOPLE])
    for planner in PLANNERS:
        await change_project(*club.act("owner"), club.id, ProjectChangeIn(planners={planner: True}))
    monkeypatch.setattr(Hosts, "erase", AsyncMock(side_effect=erase_from_journal))
    monkeypatch.setattr(Services, "twin", Mock(return_value=make_handle(await harness.activate("ana"))))
    monkeypatch.setattr(club.services.limiter, "spend", AsyncMock())
    return club


@pytest.mark.parametrize("author", ["owner", "ana", "bot"])
async def test_one_rule_decides_who_replaces_and_who_erases(club: Club, author: str) -> None:
    for who in (*PEOPLE, *PLANNERS):
        named = await club.add(author, "No dogs.")
        erased = await club.add(author, "No cats.")
        await club.add(author, "Little money.", value=budget(20))
        before = await club.list_entries()
        statuses = {
            await find_status(club.add(who, "Dogs are fine.", supersedes=named)),
            await find_status(club.add(who, "More money.", value=budget(90))),
            await find_status(club.erase(who, erased)),
        }
        if who in (author, "owner"):
            name = "Planner" if who in PLANNERS else who.title()
            assert (statuses, await club.list_entries()) == ({200}, [f"{name}: More money.", f"{name}: Dogs are fine."])
        else:
            assert (statuses, await club.list_entries()) == ({403}, before)
        await club.erase("owner", "all")


async def test_a_copy_does_not_take_over_the_owners_entry(club: Club) -> None:
    rule = await club.add("owner", "No dogs.")
    own = await club.add("ana", "Hello.")
    assert await club.add("ana", "No dogs.") == rule
    assert await find_status(club.add("ana", "No dogs.", supersedes=own)) == 403
    assert await club.list_entries() == ["Ana: Hello.", "Owner: No dogs."]


async def test_the_owners_rule_outlasts_a_members_earlier_copy(club: Club) -> None:
    copy = await club.add("ana", "No dogs.")
    assert await club.add("owner", "No dogs.") == await club.add("owner", "No dogs.") != copy
    await club.erase("ana", copy)
    assert await club.list_entries() == ["Owner: No dogs."]


async def test_of_two_replacements_the_second_is_refused(club: Club) -> None:
    entry = await club.add("ana", "At six.")
    calls = club.add("owner", "At seven.", supersedes=entry), club.add("ana", "At eight.", supersedes=entry)
    assert await club.cross(*calls) == [200, 409]
    assert await club.list_entries() == ["Owner: At seven."]


@pytest.mark.parametrize(("first", "second", "status"), [("owner", "ana", 403), ("ana", "owner", 200)])
async def test_of_two_budgets_the_owners_holds(club: Club, first: str, second: str, status: int) -> None:
    await club.add("ana", "Old.", value=budget(10))
    calls = club.add(first, "New.", value=budget(20)), club.add(second, "New.", value=budget(30))
    assert await club.cross(*calls) == [200, status]
    assert await club.list_entries() == ["Owner: New."]


async def test_an_entry_that_is_being_erased_is_not_replaced(club: Club) -> None:
    entry = await club.add("ana", "At six.")
    assert await club.cross(club.erase("owner", entry), club.add("ana", "At seven.", supersedes=entry)) == [200, 409]
    assert await club.list_entries() == []


async def test_a_members_erasure_spares_the_owners_replacement(club: Club) -> None:
    entry = await club.add("ana", "At six.")
    assert await find_status(club.erase("ana", "all")) == 403  # It would include what others add meanwhile.
    assert await club.cross(club.add("owner", "At seven.", supersedes=entry), club.erase("ana", entry)) == [200, 200]
    assert await club.list_entries() == ["Owner: At seven."]


async def test_two_descriptions_leave_one(club: Club) -> None:
    old, first, second = (
        describe_project(club.id, text, "owner", club.services) for text in ("Go.", "Chess.", "Whist.")
    )
    await old
    await club.cross(first, second)
    assert await club.list_entries() == ["Owner: Whist."]


async def test_a_message_is_corrected_once_and_not_after_its_withdrawal(club: Club) -> None:
    async def correct(message: str, text: str) -> str:
        return (await post_message(*ana, club.id, ProjectMessageIn(text=text, replaces=message))).id

    ana = club.act("ana")
    posted = await post_message(*ana, club.id, ProjectMessageIn(text="At six."))
    assert await club.cross(correct(posted.id, "At seven."), correct(posted.id, "At eight.")) == [200, 409]
    retried = await correct(posted.id, "At seven.")
    assert await club.cross(withdraw_message(*ana, club.id, retried), correct(retried, "At nine.")) == [200, 409]
    assert [message.is_withdrawn for message in (await list_messages(*ana, club.id)).messages] == [True, True]


async def save_liking(club: Club, subject: str, replaces: str | None = None) -> str:
    entry = {"value": {"type": "preference", "subject": subject, "score": 0.4}}
    body = EntriesIn.model_validate({"entries": [entry], "replaces": replaces})
    return (await add_entries(*club.act("ana"), "ana", body)).entries[0].id


async def test_of_two_edits_of_a_profile_entry_one_is_refused(club: Club) -> None:
    entry = await save_liking(club, "tea")
    statuses = await asyncio.gather(*(find_status(save_liking(club, drink, entry)) for drink in ("mate", "cocoa")))
    assert sorted(statuses) == [200, 409]


async def test_a_correction_in_the_chat_keeps_one_that_was_made_meanwhile(
    club: Club, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def correct_first(*arguments: Any) -> None:
        await correct_entry(*club.act("ana"), "ana", entry, CorrectionIn(change="do_not_use"))
        await commit(*arguments)

    twin = club.harness.twins["ana"]
    entry = await save_liking(club, "rowing")
    commit = twin.editor.commit
    monkeypatch.setattr(twin.editor, "commit", correct_first)
    await club.harness.say("ana", "Keep what I said about rowing private.", "s", "1")
    await twin.replier.reply("s", "1")
    [corrected] = [known for known in (await twin.memory.profile()).entries if known.id == entry]
    assert (corrected.confidential, corrected.unused) == (True, True)
