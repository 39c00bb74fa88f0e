"""What a watching twin is shown, and what it makes of the answer. The LLM is scripted."""

from copy import replace
from datetime import date, timedelta
from typing import Any

import pytest

from actors.advising.watching import WATCH, WatchRequest
from parley.clock import FixedClock
from parley.errors import LlmUnusable
from parley.events.twin import PreferenceStated
from parley.journal import NewEvent
from parley.options import Facts, Task
from parley.plan import Decision, PlanLine, ProjectPlan
from parley.profile.calendars import Busy, KnownBusy
from parley.profile.entries import Profile, Statement
from parley.profile.extraction import Author
from parley.profile.facts import PersonalFact
from parley.records import Evidence, Span
from parley.schedule import Period
from parley.testing import Scenario, ScriptedLlm
from scenarios.library.in_memory.twin import PROJECT, InMemoryTwin
from tests.fakes.watching import notice_words
from tests.graph_fixtures import WordsEmbedder
from tests.profiles import NOW

PRINT = PlanLine(id="print", room_id="r", text="Print posters", facts=Facts(tasks=[Task(label="Print", owner="ana")]))


def build_request(*news: str, lines: tuple[PlanLine, ...] = (PRINT,), **fields: Any) -> WatchRequest:
    fixed = {"evidence_id": "e", "title": "Fair", "headline": "", "is_firm": True, "timezone": "UTC", "makers": ()}
    plan = ProjectPlan(decisions=[Decision(room_id="r", decided_at=NOW, lines=lines, **fixed)])
    posts = [Evidence(id=text, source="context", quote=text, whose="other", speaker="Ben") for text in news]
    return WatchRequest(id="w", project=PROJECT.id, now=NOW, plan=plan, news=posts, **fields)


async def create_twin(llm: ScriptedLlm) -> InMemoryTwin:
    return await InMemoryTwin(Author(uid="ana", name="Ana"), WordsEmbedder(), FixedClock(NOW), llm).activate()


async def add_facts(ana: InMemoryTwin, *texts: str, age_days: int = 0, **fields: Any) -> tuple[str, ...]:
    at = NOW - timedelta(days=age_days)
    fields = {"origin": "form", "audience": "group", "stated_at": at, "valid_from": at} | fields
    stated = [PreferenceStated(statement=Statement(value=PersonalFact(text=t), quote=t, **fields)) for t in texts]
    events = [NewEvent(stream="twin/ana", key=one.statement.quote, occurred_at=at, event=one) for one in stated]
    await ana.append(events)
    return tuple(str(event.id) for event in events)


async def test_old_entries_reach_a_bounded_prompt_through_the_news_the_plan_or_their_dates() -> None:
    llm = ScriptedLlm()
    ana = await create_twin(llm)
    await add_facts(ana, "My ladder lives in the cellar", "Posters need my toner", "Owls hoot", age_days=900)
    await add_facts(ana, "Visiting Oslo", age_days=900, valid_until=NOW + timedelta(days=9))
    await add_facts(ana, *(f"Trivia{number} " + "padding " * 30 for number in range(200)), age_days=100)

    assert await ana.twin.recommender.watch(build_request("Lovely day. The cellar is shut.")) is None
    [call] = llm.calls
    assert all(words in call.prompt for words in ("ladder", "toner", "Oslo"))
    assert len(call.data["entries"]) < 120


async def test_secrets_are_marked_and_unused_entries_are_left_out() -> None:
    llm = ScriptedLlm()
    ana = await create_twin(llm)
    await add_facts(ana, "I cycle")
    await add_facts(ana, "I am in debt", audience="self")
    await add_facts(ana, "I smoke", unused=True)
    await ana.twin.recommender.watch(build_request("Hello."))
    assert set(llm.calls[0].data["entries"].values()) == {"2026-11-20: I cycle", "[private] 2026-11-20: I am in debt"}


async def test_a_large_import_is_no_news_but_what_they_said_beside_it_is() -> None:
    llm = ScriptedLlm()
    ana = await create_twin(llm)
    span = Span(document="0" * 64, start=0, end=1)
    imported = await add_facts(ana, *(f"Diary {number}" for number in range(50)), span=span)
    await ana.twin.recommender.watch(build_request(new_entries=imported))
    assert not llm.calls

    await ana.twin.recommender.watch(
        build_request(new_entries=(*imported, *await add_facts(ana, "I broke my printer")))
    )
    assert list(llm.calls[0].data["new_entries"].values()) == ["2026-11-20: I broke my printer"]


async def test_a_long_plan_keeps_the_persons_tasks_and_no_history() -> None:
    llm = ScriptedLlm()
    rules = [PlanLine(id=str(number), room_id="r", text=f"Rule {number} " * 50) for number in range(200)]
    ended = PlanLine(id="old", room_id="r", text="Bake scones", state="ended")
    own = replace(PRINT, text="Print posters. " * 50)  # too long to fit into a gap
    await (await create_twin(llm)).twin.recommender.watch(build_request("Hello.", lines=(ended, *rules, own)))
    prompt = llm.calls[0].prompt
    assert "Print posters" in prompt
    assert "scones" not in prompt
    assert len(prompt) < 30_000


async def test_a_full_calendar_shows_the_appointments_on_the_plans_days() -> None:
    starts = [NOW + timedelta(hours=6 * number) for number in range(1, 200)]
    busy = [Busy(start=at, end=at + timedelta(hours=1), title=f"Visit on {at:%m-%d}") for at in starts]
    profile = Profile(person="ana", name="Ana", busy=[KnownBusy(evidence_id="b", busy=one) for one in busy])
    task = Task(label="Print", owner="ana", days=Period(start=date(2026, 12, 24), end=date(2026, 12, 24)))
    llm = ScriptedLlm()
    await WATCH.run(llm, build_request("Hello.", lines=(replace(PRINT, facts=Facts(tasks=[task])),)), profile, [])
    assert "Visit on 12-24" in llm.calls[0].prompt
    assert "Visit on 12-22" not in llm.calls[0].prompt


async def test_a_notice_cites_its_sources_and_is_written_once() -> None:
    llm = ScriptedLlm(Scenario(answers={"WatchAnswer": notice_words("cellar", kind="message")}))
    ana = await create_twin(llm)
    ids = await add_facts(ana, "My ladder lives in the cellar")
    record = await ana.twin.recommender.watch(build_request("The cellar is shut."))
    [advice] = record.advice
    assert advice.verdict.supporting == ids
    assert [note.quote for note in advice.notes] == ["Print posters", "Ben: The cellar is shut."]
    assert (record.draft.is_post, record.draft.ends) == (True, ())

    assert await ana.twin.recommender.watch(build_request("The cellar is shut.")) == record
    assert len(llm.calls) == 1


@pytest.mark.parametrize("fault", [{"rests_on": [99]}, {"rests_on": []}, {"draft": " "}])
async def test_a_notice_without_evidence_or_draft_is_refused(fault: dict[str, object]) -> None:
    answer = {"rests_on": [1], "text": "Look.", "step": "Ask", "kind": "message", "draft": "Well?"} | fault
    ana = await create_twin(ScriptedLlm(Scenario(answers={"WatchAnswer": {"notice": answer}})))
    with pytest.raises(LlmUnusable):
        await ana.twin.recommender.watch(build_request("Hello."))
