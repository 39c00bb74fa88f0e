"""A brief and the twins' answers have all that members allow, and depend on nothing else. LLM answers are scripted."""

import json
from copy import replace
from datetime import date
from typing import Any

import pytest

from actors.hosting.jobs import LlmTwinJobs
from actors.representing.brief import MemberBrief, TwinAnswer
from actors.representing.comparison import COMPARE_VIEWS, BriefPoint, ComparisonRequest
from offline import fallback
from parley.errors import LlmError
from parley.events.twin import Disclosed
from parley.journal import select_events
from parley.ports import ChatModel
from parley.profile.tastes import Preference
from parley.schedule import Period
from parley.testing import Call, Scenario, ScriptedLlm, entry
from serving.api.planning import BriefFacts, build_sections, word_answer
from tests.unit.actors.world import PROJECT
from tests.unit.matching.requests import ScriptedModel
from tests.unit.privacy.group import Group
from tests.unit.privacy.posts import post

FOR = "I love karaoke."
AGAINST = "I hate karaoke."
HOURS = "I can work at most 10 hours a week."
AWAY = "I am away from 7 to 13 September 2026."
NO_FACTS = dict.fromkeys(("context", "decisions", "tasks", "open_questions", "agreements", "differences"), ())
FORTNIGHT = Period(start=date(2026, 9, 7), end=date(2026, 9, 20))


READING = Scenario(
    sentences={
        HOURS: entry("capacity", amount=10, per="week"),
        AWAY: entry("unavailable", dates=["2026-09-07/2026-09-13"]),
        "I can pay at most €37.": entry("price", audience="mediator", amount=37, currency="EUR"),
    }
)


async def create_group(**diaries: str) -> Group:
    group = await Group.create(**dict.fromkeys(diaries, ""))
    group.world.llm.play(READING)
    for person, diary in diaries.items():
        if diary:
            await group.world.upload(person, "diary.md", diary, shared=False)
    return group


@pytest.fixture
async def band() -> Group:
    """Create a group in which Ana and Ben let their twins speak, and Cleo has not chosen a mode."""
    group = await create_group(
        ana=f"{FOR}\n\nI like jazz.\n\nI like tea.\n\n{HOURS}",
        ben="I hate karaoke, because of zqxcause.\n\nI love jazz.\n\nI like coffee.\n\nI like sushi.",
        cleo="I hate jazz, because of zqxreason.",
    )
    for person in ("ana", "ben"):
        await group.allow_everything(person)
    await group.twins["cleo"].editor.correct(await group.find_entry("cleo", "jazz"), "group", "widen")
    return group


async def gather(group: Group) -> ComparisonRequest:
    return ComparisonRequest(
        "A party", "", [await twin.informant.brief(PROJECT, "A party") for twin in group.twins.values()]
    )


async def ask_ana(group: Group, question: str, model: ChatModel | None = None) -> TwinAnswer:
    jobs = LlmTwinJobs(model) if model else fallback.build_twin_jobs()
    group.world.dependencies = replace(group.world.dependencies, jobs=jobs)
    return await (await group.world.twin("ana")).informant.answer_inquiry(PROJECT, question, "ben")


def list_sides(point: BriefPoint) -> dict[str, list[str]]:
    return {side.view: [quote.person for quote in side.quotes] for side in point.sides}


def cite(prompt: Any, words: str) -> list[int]:
    return [int(number) for number, statement in prompt.get("statements", {}).items() if words in str(statement)]


async def test_a_point_needs_the_words_of_several_members(band: Group) -> None:
    def compare(prompt: Any) -> object:
        def side(view: str, words: str) -> object:
            return {"view": view, "cites": cite(prompt, words)}

        points = {
            "Singing": [side("It involves all.", FOR), side("No.", AGAINST)],
            "Food": [side("All want sushi.", "sushi")],
        }
        drafts = [{"subject": subject, "sides": sides} for subject, sides in points.items()]
        return {"points": drafts, "unrelated": cite(prompt, "tea") + cite(prompt, "hours")}

    model = ScriptedModel(compare)
    request = await gather(band)
    compared = await COMPARE_VIEWS.run(model, request)
    [point] = compared.points
    assert (list_sides(point), point.settled_by) == ({"It involves all.": ["ana"], "No.": ["ben"]}, None)
    ana = request.members[0].leave_out(compared.unrelated)
    assert (len(ana.wants), len(ana.hours), ana.left_out) == (2, 1, 1)
    assert len(model.prompts) == 1
    assert "zqx" not in str(model.prompts)


async def test_a_point_names_the_line_of_the_plan_that_settles_it(band: Group) -> None:
    def compare(prompt: Any) -> object:
        [settling] = [int(number) for number, line in prompt["decisions"].items() if "karaoke" in line]
        side = {"view": "They differ.", "cites": cite(prompt, FOR) + cite(prompt, AGAINST)}
        return {"points": [{"subject": "Singing", "sides": [side], "settled_by": settling}]}

    request = replace(await gather(band), plan={"a1": "Food: Sushi.", "b2": "Music: No karaoke."})
    [point] = (await COMPARE_VIEWS.run(ScriptedModel(compare), request)).points
    assert point.settled_by == "b2"


@pytest.mark.parametrize("cites", [[], [1, 99]])
async def test_invented_points_fail_the_comparison(band: Group, cites: list[int]) -> None:
    model = ScriptedModel(lambda _: {"points": [{"subject": "Opera", "sides": [{"view": "Yes", "cites": cites}]}]})
    with pytest.raises(LlmError):
        await COMPARE_VIEWS.run(model, await gather(band))


async def test_a_brief_leaves_out_what_its_twin_is_not_sure_of(band: Group) -> None:
    jobs = LlmTwinJobs(ScriptedLlm(Scenario(sure={"karaoke": 69})))
    band.world.dependencies = replace(band.world.dependencies, jobs=jobs)
    ana = await band.world.twin("ana")
    brief = await ana.informant.brief(PROJECT, "I love karaoke, and I like jazz.")
    assert "I like jazz." in [want.words for want in brief.wants]
    assert "karaoke" not in str(brief)


async def test_hours_over_a_period_count_only_disclosed_absences() -> None:
    group = await create_group(ana=f"{HOURS}\n\n{AWAY}")
    await group.allow_everything("ana")
    totals = [(await group.twins["ana"].informant.brief(PROJECT, "Work", FORTNIGHT)).hours_in_period]
    for words in ("away", "hours"):
        await group.twins["ana"].editor.correct(await group.find_entry("ana", words), "mediator", words)
        totals.append((await group.twins["ana"].informant.brief(PROJECT, "Work", FORTNIGHT)).hours_in_period)
    assert totals == [10, 20, None]


@pytest.mark.parametrize("mode", ["speak_for_me", "only_vote"])
async def test_a_twin_with_a_secret_reads_like_one_without(mode: str) -> None:
    outputs = []
    for diary in ("", "I am allergic to peanuts.\n\nI can pay at most €37."):
        group = await create_group(ana=diary)
        await group.allow("ana", mode=mode)
        assert len(await group.list_quotes("ana")) == (2 if diary else 0)
        echo = ScriptedModel(lambda prompt: {"cites": [1], "basis": "said", "answer": json.dumps(prompt)})
        brief = await group.twins["ana"].informant.brief(PROJECT, "Peanuts", FORTNIGHT)
        outputs.append([brief, await ask_ana(group, "Peanuts for €40?"), await ask_ana(group, "Peanuts?", echo)])
    assert outputs[0] == outputs[1]


@pytest.mark.parametrize(
    ("words", "basis", "shown", "logged"),
    [
        ("karaoke", "said", "She loves it.", ["karaoke", "jazz", "tea", "hours"]),
        ("karaoke", "guessed", "The twin's guess, not confirmed: She loves it.", ["karaoke", "jazz", "tea", "hours"]),
        ("karaoke", "unknown", "", []),
        ("nobody's words", "guessed", "", []),
    ],
)
async def test_an_answer_rests_on_its_citations_and_is_logged(
    band: Group, words: str, basis: str, shown: str, logged: list[str]
) -> None:
    def reply(call: Call) -> object:
        return {"cites": cite(call.data, words), "basis": basis, "answer": "She\nloves it."}

    answer = await ask_ana(band, "Shall we sing?", ScriptedLlm(Scenario(answers={"InquiryReply": reply})))
    assert answer.basis == (basis if shown else "unknown")
    assert word_answer(answer).text == f"{answer.name}: {shown or 'Their twin does not know, or may not say.'}"
    [event] = select_events(await band.world.journal.read("twin/ana"), Disclosed)
    assert (event.record.question, event.record.audience) == ("Shall we sing?", ("ben",))
    assert event.record.answer == shown
    assert event.record.named == tuple(source.id for source in answer.citations)
    assert set(event.record.read) == {await band.find_entry("ana", words) for words in logged}


async def test_each_wording_is_logged_once_for_each_asker(band: Group, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("actors.representing.brief.MAX_WANTS", 2)
    for topic in ["karaoke and jazz", "jazz and tea", "tea and karaoke"] * 2:
        await band.twins["ana"].informant.brief(PROJECT, topic, asker="ben")
        await band.twins["ana"].informant.brief(PROJECT, topic, program="scheduler")

    records = [event.record for event in select_events(await band.world.journal.read("twin/ana"), Disclosed)]
    told = [(record.audience, record.program) for record in records for source in record.said if source.text == FOR]
    assert told == [(("ben",), ""), ((), "scheduler")]
    assert all(record.said for record in records)


async def test_offline_a_twin_quotes_only_what_is_close(band: Group) -> None:
    assert [citation.text for citation in (await ask_ana(band, "Karaoke?")).citations] == [FOR]
    assert not (await ask_ana(band, "Which database is best?")).citations


def test_every_empty_part_says_why() -> None:
    members = [MemberBrief(person="ana", name="Ana")]
    facts = BriefFacts(description="", decisions_left_out=0, members=members, **NO_FACTS)
    notes = {section.title: section.note for section in build_sections(facts, "None found.")}
    assert all(notes.values())
    assert "Speak for me" in notes["Where members differ"]


async def test_a_colleagues_post_puts_no_words_into_a_twins_mouth() -> None:
    def take_for_a_yes(call: Call) -> object:
        offer = {"kind": "agree", "object": "gladly doing the accounts", "quote": "Thanks", "audience": "group"}
        return {"statements": [offer | {"wording": "I will gladly do the accounts every month."}]}

    group = await create_group(ana="", ben="")
    await group.allow("ana", mode="speak_for_me")
    llm = group.world.llm
    llm.play(Scenario(answers={"ExtractionResponse": take_for_a_yes}))
    asked = await post(group, "ben", "The minutes are out. Ana will do the accounts every month, right?")
    await post(group, "ana", "Thanks, more later.", asked)
    assert await group.list_quotes("ana") == ["Thanks, more later."]

    brief = await group.twins["ana"].informant.brief(PROJECT, "Who does the accounts?")
    assert [want.words for want in brief.wants] == ["Thanks, more later."]
    room = await group.decide(question="Who does the accounts?", mode="debate", lists=())
    assert "gladly" not in await group.read_everything(room, "ben")
    await group.world.chat("ana", "Will you do the accounts?", asker="ben")
    assert "gladly" not in llm.list_prompts(None)[-1]


async def test_a_post_is_not_quoted_for_one_entry_once_another_has_withheld_its_words() -> None:
    words = "I love karaoke and zqxpoker."
    likes = [entry("like", liked, quote=words, wording=f"I love {liked}.") for liked in ("karaoke", "zqxpoker")]
    group = await create_group(ana="")
    await group.allow("ana", mode="speak_for_me")
    group.world.llm.play(Scenario(answers={"ExtractionResponse": {"statements": likes}}))
    await post(group, "ana", words)
    assert await group.list_quotes("ana") == [words, words]
    twin = group.twins["ana"]
    *_, poker = (await twin.informant.brief(PROJECT, "Games")).wants

    await twin.editor.correct(poker.id, "self", "restrict")
    assert (await twin.informant.brief(PROJECT, "Games")).list_sources() == []


@pytest.mark.parametrize("wording", ["", "Outings must suit my son, who is two."])
async def test_old_words_reach_others_with_their_day(wording: str) -> None:
    group = await create_group(ana="", ben="")
    await group.allow("ana", mode="speak_for_me")
    await group.world.add_entry(Preference(subject="outings", score=1), 2017, audience="group", wording=wording)
    twin, llm = group.twins["ana"], group.world.llm

    answer = await twin.informant.answer_inquiry(PROJECT, "What must outings suit?", "ben")
    brief = await twin.informant.brief(PROJECT, "Outings")
    await COMPARE_VIEWS.run(llm, ComparisonRequest("Outings", "", [brief]))
    await group.world.chat("ana", "What must outings suit?", asker="ben")
    for schema in ("InquiryReply", "ComparedViews", None):
        assert llm.list_prompts(schema, "2017-05-01"), schema

    facts = BriefFacts(description="", decisions_left_out=0, members=[brief], **NO_FACTS)
    [cited] = (await group.world.journal.read_turns("ana", "talk"))[-1].event.answer.evidence
    for shown in (word_answer(answer).details, build_sections(facts, ""), cited.valid_from):
        assert "2017-05-01" in str(shown)


async def test_a_post_reaches_others_with_its_day() -> None:
    group = await create_group(ana="")
    await group.allow("ana", mode="speak_for_me")
    posted = await post(group, "ana", "The minutes are out.")
    [quoted] = (await group.twins["ana"].informant.brief(PROJECT, "Minutes")).posts
    assert quoted.said_on == posted.occurred_at.date()
