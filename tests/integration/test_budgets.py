"""Daily LLM budgets, on Postgres."""

import asyncio
from datetime import UTC, datetime, timedelta
from itertools import count
from uuid import uuid4

import pytest

from memory.journal.registry import Registry
from memory.llm import ModelLedger
from memory.postgres import Postgres
from parley.clock import FixedClock
from parley.cost import Cost, PricedCost
from parley.errors import LlmOverBudget
from parley.llm.cause import Cause, Priority, bind_cause
from parley.llm.metered import UsageMeter
from parley.people import Person
from parley.settings import ModelSettings

LIMITS = ModelSettings.model_validate(
    {
        "tokens_per_day": 10_000,
        "server_tokens_per_day": 30_000,
        "import_tokens_per_day": 50_000,
        "server_import_tokens_per_day": 70_000,
    }
)
CHAT = Cause("payer", Priority.INTERACTIVE)
IMPORT = Cause("payer", is_import=True)
_days = count()


def open_next_day(postgres: Postgres) -> ModelLedger:
    return ModelLedger(postgres, FixedClock(datetime(2040, 1, 1, tzinfo=UTC) + timedelta(days=next(_days))), LIMITS)


@pytest.fixture
async def ledger(postgres: Postgres) -> ModelLedger:
    await Registry(postgres).put_person(Person(uid="payer", name="Pat"), "t")
    return open_next_day(postgres)


async def spend(ledger: ModelLedger, cause: Cause, tokens: int, dollars: float | None = None) -> None:
    with bind_cause(cause):
        async with UsageMeter(ledger).charge([]) as costs:
            costs.append(PricedCost(calls=1, tokens_read=tokens, dollars=dollars))


@pytest.mark.parametrize("payer", ["payer", "program:1f"])
async def test_the_last_tenth_is_kept_for_chats(ledger: ModelLedger, postgres: Postgres, payer: str) -> None:
    for tokens, allowed in (8_999, 3), (1, 1), (1_000, 0):
        await spend(ledger, Cause(payer, Priority.INTERACTIVE), tokens)
        affordable = [priority for priority in Priority if await ledger.has_budget(Cause(payer, priority))]
        assert affordable == [*Priority][:allowed]
    assert await ledger.has_budget(Cause("program:other"))
    assert await open_next_day(postgres).has_budget(Cause(payer))


async def test_an_import_uses_its_whole_allowance_and_no_budget(ledger: ModelLedger) -> None:
    await spend(ledger, IMPORT, 49_999)
    assert await ledger.get_allowance_left("payer") == 1

    await spend(ledger, IMPORT, 1)
    with pytest.raises(LlmOverBudget, match=r"Your daily allowance for imports.*MODEL__IMPORT_TOKENS_PER_DAY"):
        await spend(ledger, IMPORT, 1)
    assert await ledger.has_budget(Cause("payer", Priority.ROOM))


async def test_spent_budgets_leave_the_allowance(ledger: ModelLedger) -> None:
    await spend(ledger, CHAT, 80_000)
    await spend(ledger, IMPORT, 1_000)
    assert await ledger.get_allowance_left("payer") == 49_000
    assert (await ledger.get_server_cost()).tokens == 81_000


async def test_the_servers_allowance_limits_everybody(ledger: ModelLedger) -> None:
    await spend(ledger, Cause("program:other", is_import=True), 70_000)
    assert await ledger.get_allowance_left("payer") == 0
    with pytest.raises(LlmOverBudget, match="SERVER_IMPORT_TOKENS_PER_DAY"):
        await spend(ledger, IMPORT, 1)


async def test_one_room_leaves_budget_for_the_next(ledger: ModelLedger) -> None:
    await spend(ledger, busy := Cause("payer", Priority.ROOM, "busy", 0.5), 5_000)
    with pytest.raises(LlmOverBudget, match="This room's"):
        await spend(ledger, busy, 1)
    assert await ledger.has_budget(Cause("payer", Priority.ROOM, "next", 0.5))


async def test_erasure_does_not_refund_the_server(ledger: ModelLedger, postgres: Postgres) -> None:
    await spend(ledger, CHAT, 30_000)
    await postgres.run(lambda connection: connection.execute("DELETE FROM person WHERE uid = 'payer'"))
    assert await ledger.get_cost_today("payer") == Cost()
    with pytest.raises(LlmOverBudget, match=r"budget is too low.*SERVER_TOKENS_PER_DAY"):
        await spend(ledger, Cause(None, Priority.INTERACTIVE), 1)


@pytest.mark.parametrize(("cause", "fit"), [(CHAT, 10), (Cause(None, Priority.INTERACTIVE), 30)])
async def test_parallel_calls_hold_the_budget(ledger: ModelLedger, postgres: Postgres, cause: Cause, fit: int) -> None:
    with bind_cause(cause):
        results = await asyncio.gather(*(ledger.reserve(uuid4(), 1_000) for _ in range(200)), return_exceptions=True)
    assert fit <= results.count(None) <= fit + 20  # one more for each connection, at worst
    # Those of a process that died lapse.
    await postgres.run(
        lambda connection: connection.execute("UPDATE model_usage SET reserved_until = now() WHERE reserved > 0")
    )
    assert await ledger.has_budget(cause)


async def test_a_cancelled_call_frees_its_reservation(ledger: ModelLedger) -> None:
    with bind_cause(CHAT), pytest.raises(asyncio.CancelledError):
        async with UsageMeter(ledger).charge(["word" * 10_000]):
            assert not await ledger.has_budget(CHAT)
            raise asyncio.CancelledError
    assert await ledger.has_budget(CHAT)


async def test_a_repeated_record_counts_once(ledger: ModelLedger) -> None:
    await ledger.reserve(call := uuid4(), 100)
    for _ in range(2):
        await ledger.record(Cost(calls=1, tokens_read=7), None, call)
    assert (await ledger.get_server_cost()).tokens == 7


async def test_a_price_is_shown_only_if_every_call_has_one(ledger: ModelLedger) -> None:
    await spend(ledger, room := Cause(room="priced"), 10, 0.5)
    with bind_cause(room):
        await ledger.record(Cost(cached=1))
    assert (await ledger.get_room_cost("priced")).dollars == 0.5
    await spend(ledger, room, 10)
    assert (await ledger.get_room_cost("priced")).dollars is None
