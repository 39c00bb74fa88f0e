"""Where and when an extracted statement holds, offline and with a scripted LLM."""

from copy import replace
from datetime import timedelta
from typing import Any

import pytest

from actors.knowing.profile.validity import resolve_entries
from ingestion.extraction.job import LlmExtractor
from offline.extraction.extractor import OfflineExtractor
from parley.errors import LlmUnusable
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, SourceText
from parley.profile.money import PriceLimit
from parley.profile.scope import Scope
from parley.profile.wording import word_statement
from parley.profile.work import Capacity
from tests.fakes.extraction import ScriptedExtraction, claim
from tests.profiles import NOW, make_entry

ANA = Author(uid="ana", name="Ana", timezone="Europe/Berlin", projects=[("c", "Choir"), ("j", "Day job")])
CHAT = SourceText(text="Some words.", kind="a chat", written_at=NOW, project="c")
POST = replace(CHAT, is_post=True)


def read_offline(text: str, source: SourceText = CHAT, *known: Any) -> list[Statement]:
    found = OfflineExtractor().extract_sync([replace(source, text=text)], ANA, known)
    return [statement.statement for statement in found.statements]


async def read_claim(source: SourceText, kind: str, *known: ProfileEntry, **fields: Any) -> Statement:
    answer = [claim(kind, "Some words", **fields)]
    [found] = (await LlmExtractor(ScriptedExtraction(answer, answer)).extract([source], ANA, known)).statements
    return found.statement


@pytest.mark.parametrize(
    ("source", "text", "scopes"),
    [
        (CHAT, "I can work 2 hours a week.", [""]),
        (CHAT, "I can work on this project for 2 hours a week.", ["in c"]),
        (CHAT, "I can give 5 hours a week to my day job.", ["in j"]),
        (CHAT, "I can spend at most 15 euros on lunch and 600 euros on a laptop.", ["for lunch", "for a laptop"]),
        (CHAT, "My budget for the kitchen is £5,000.", ["for the kitchen"]),
        (CHAT, "I can pay at most €15 per person for lunch.", ["for lunch"]),
        (CHAT, "I can only do evenings on weekdays for yoga.", ["for yoga"]),
        (CHAT, "For dinner, I can only do weekends.", ["for dinner"]),
        (POST, "For rehearsals I can only do weekends.", ["for rehearsals, in c"]),
        (POST, "I can't do Mondays.", ["in c"]),
        (POST, "In general I can't do Mondays.", [""]),
        (POST, "I am vegan. I use a wheelchair. I love jazz.", ["", "", ""]),
        (replace(CHAT, project=None), "I can work 2 hours a week on this project.", []),
        (CHAT, "I am away on Friday for a wedding.", []),
        (CHAT, "I can't do Mondays for two weeks.", []),
        (CHAT, "I can spend 50 euros on Friday.", []),
        (CHAT, "For yoga I can do Mondays but not Tuesdays.", []),
    ],
)
def test_a_limit_is_read_with_its_scope_or_not_at_all(source: SourceText, text: str, scopes: list[str]) -> None:
    assert [statement.scope.describe() for statement in read_offline(text, source)] == scopes


def test_a_denial_in_the_chat_ends_a_posted_limit() -> None:
    [posted] = read_offline("I work on Fridays.", replace(POST, written_at=NOW - timedelta(days=1)))
    [denial] = read_offline("I don't work on Fridays any more.", CHAT, posted)
    assert all(entry.superseded_at for entry in resolve_entries({"a": posted, "b": denial}, NOW))


@pytest.mark.parametrize(
    ("source", "more", "scope"),
    [(POST, {}, "in c"), (POST, {"everywhere": True}, ""), (CHAT, {}, ""), (CHAT, {"project": 2}, "in j")],
)
async def test_the_llm_may_change_the_default_scope(source: SourceText, more: object, scope: str) -> None:
    assert (await read_claim(source, "capacity", amount=2, more=more)).scope.describe() == scope


async def test_the_llm_cannot_narrow_an_allergy_or_invent_a_project() -> None:
    assert (await read_claim(POST, "allergy", object="kiwi", more={"occasion": "lunch"})).scope == Scope()
    with pytest.raises(LlmUnusable):
        await read_claim(CHAT, "capacity", amount=2, more={"project": 3})


@pytest.mark.parametrize(("purpose", "category"), [("lunch", "food"), ("gifts", "item"), ("hotels", "lodging")])
async def test_a_budget_has_one_key_whoever_reads_it(purpose: str, category: str) -> None:
    [offline] = read_offline(f"I can spend €15 on {purpose}.")
    by_llm = await read_claim(CHAT, "price", amount=20, category=category, more={"occasion": purpose})
    assert offline.key == by_llm.key != PriceLimit(amount=15).key


def test_the_wording_names_the_occasion() -> None:
    [limit] = read_offline("I can spend €15 on lunch.")
    assert word_statement(limit, "UTC") == "I can pay at most 15 EUR per person for lunch."


async def test_a_period_can_end_at_a_time_of_day() -> None:
    statement = await read_claim(CHAT, "dislike", object="calls", more={"until": "2026-11-20T13:00"})
    assert (statement.valid_from, statement.valid_until) == (NOW, NOW + timedelta(hours=3))


async def test_the_llm_sees_the_project_and_known_entries_side_by_side() -> None:
    lasting = make_entry(Capacity(amount=9))
    model = ScriptedExtraction()
    known = [lasting, lasting.limit_to(Scope(project="j")), replace(lasting, valid_until=NOW + timedelta(days=1))]
    await LlmExtractor(model).extract([CHAT], ANA, known)
    for part in ("2. Day job", "a chat; project: Choir", "(in Day job)", "3. (2026-11-20, ends 2026-11-21 10:00)"):
        assert part in model.prompts[0]
