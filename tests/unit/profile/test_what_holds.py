"""Faults reported for other memories and planners: a twin knows what holds, where, when and for whom.

It is Monday, 1 June 2026. Without a scripted LLM, `offline/` reads the words and the questions.
"""

import json
from datetime import date

import pytest

from negotiation.view import RoomState
from parley.clock import FixedClock
from parley.options import Facts, Task
from parley.ports import ChatModel
from parley.profile.extraction import Author
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.profile.work import Capacity, Skill
from parley.rooms.requests import ListRequest, OptionRequest
from parley.schedule import Period
from parley.testing import Call, Scenario, ScriptedLlm
from scenarios.library.in_memory.importing import GivenFile
from scenarios.library.in_memory.twin import InMemoryTwin
from tests.encoders import remembering_embedder
from tests.fakes.extraction import CarefulExtraction, answer_extraction, claim
from tests.profiles import make_entry
from tests.unit.parsers.builders import NOW, calendar
from tests.unit.privacy.group import Group

MONDAY = "2026-07-06"
FRIDAY = "2026-07-10"
NEXT_FRIDAY = "2026-07-17"
TUESDAY_MORNING = "7 July 2026 10:00-11:00"


def write_tweets(year: int, *texts: str) -> str:
    at = f"{date(year, 3, 2):%a %b %d} 12:00:00 +0000 {year}"
    tweets = [{"tweet": {"id_str": str(n), "created_at": at, "full_text": text}} for n, text in enumerate(texts, 1)]
    return f"window.YTD.tweets.part0 = {json.dumps(tweets)}"


# --- what a twin learns


async def create_twin(model: ChatModel | None = None) -> InMemoryTwin:
    """Return Ana's twin, for which it is 11:00."""
    ana = Author(uid="ana", name="Ana Sousa", timezone="Europe/Berlin")
    return await InMemoryTwin(ana, remembering_embedder(), FixedClock(NOW), model).activate()


async def upload(ana: InMemoryTwin, name: str, text: str) -> None:
    await ana.import_files([GivenFile(name, text.encode())])


async def describe(ana: InMemoryTwin) -> list[str]:
    return sorted(entry.value.describe() for entry in (await ana.twin.memory.profile()).current)


async def test_a_longer_note_does_not_bring_back_what_was_disowned() -> None:
    ana = await create_twin()
    note = "# About me\n\nI love figs.\n\nI love rowing."
    await upload(ana, "about-me.md", note)
    [figs] = (entry for entry in (await ana.twin.memory.profile()).current if "figs" in entry.quote)
    await ana.twin.editor.correct(figs.id, "not_me", "correction")

    await upload(ana, "about-me.md", f"{note}\n\nI love jazz.")
    assert await describe(ana) == ["Loves jazz", "Loves rowing"]


async def test_home_is_home_again_after_a_stay_abroad() -> None:
    stay = claim("fact", "living in Riga", "Lives in Riga", detail="home", more={"until": "2026-04-30"})
    ana = await create_twin(CarefulExtraction(claim("fact", "live in Ghent", "Lives in Ghent", detail="home"), stay))
    chat = "{0}, 12:00 - Ben Hall: Any news?\n{0}, 12:01 - Ana Sousa: {1}\n"
    await upload(ana, "WhatsApp Chat with Club.txt", chat.format("20/01/2025", "I live in Ghent."))
    assert await describe(ana) == ["Lives in Ghent"]

    await upload(ana, "WhatsApp Chat with Ben.txt", chat.format("20/02/2026", "I am living in Riga until April ends."))
    assert "Lives in Riga" in str((await ana.twin.memory.profile()).entries)
    assert await describe(ana) == ["Lives in Ghent"]


async def test_the_next_hours_begin_at_the_time_of_writing() -> None:
    def understand_if_told_the_time(call: Call) -> object:
        absence = claim("unavailable", "next two hours", dates=["2026-06-01T11:00/2026-06-01T13:00"])
        return answer_extraction(call.prompt, [absence] if "11:00" in call.turns[-1] else [])

    ana = await create_twin(ScriptedLlm(Scenario(answers={"ExtractionResponse": understand_if_told_the_time})))
    await ana.chat("I am at the garage for the next two hours.")

    [entry] = (await ana.twin.memory.profile()).current
    [hours] = entry.value.intervals
    assert (entry.value.state, hours.start, hours.end) == ("unavailable", NOW, NOW.replace(hour=NOW.hour + 2))


@pytest.mark.parametrize("comment", ["", "What a story. "])
async def test_a_retweet_is_not_hers(comment: str) -> None:
    ana = await create_twin()
    retweet = f"{comment}RT @benhall: What a day. I am allergic to peanuts."
    await upload(ana, "tweets.js", write_tweets(2012, "I love rowing.", retweet))
    assert await describe(ana) == ["Loves rowing"]


@pytest.mark.parametrize(("name", "skills"), [("ANA SOUSA", ["carpentry"]), ("BEN HALL", [])])
async def test_somebody_elses_cv_teaches_her_twin_nothing(name: str, skills: list[str]) -> None:
    ana = await create_twin()
    text = f"CURRICULUM VITAE\n\n{name}\nMobile: +44 7700 900456\n\nSkills\nI am an expert at carpentry.\n"
    await upload(ana, "cv.txt", text)
    assert [entry.value.name for entry in (await ana.twin.memory.profile()).current] == skills


# --- a limit has a scope and an age


async def decide(group: Group, question: str, *lists: ListRequest) -> RoomState:
    """Hold a poll, and return it as Ana sees it."""
    return await group.read(await group.decide(question=question, lists=lists), "ana")


@pytest.mark.parametrize(("cheap", "dear"), [("lunch", "dinner"), ("a gift", "a laptop")])
async def test_each_budget_holds_for_its_own_occasion(cheap: str, dear: str) -> None:
    group = await Group.create_keyless(ana="", ben="")
    await group.world.chat(
        "ana", f"I can spend at most 12 euros on {cheap}.", f"I can spend at most 70 euros on {dear}."
    )
    ana = group.twins["ana"] = await group.world.twin("ana")
    assert sorted(entry.value.amount for entry in (await ana.memory.profile()).current) == [12, 70]

    for occasion, ruled_out in ((cheap, ["Birch", "Cedar"]), (dear, ["Cedar"])):
        question = f"Where do we buy {occasion}: Alder (€10 each), Birch (€40 each) or Cedar (€90 each)?"
        state = await decide(group, question)
        assert sorted(label.split()[0] for label in state.result.ruled_out) == ruled_out


@pytest.mark.parametrize(
    ("limits", "second", "is_asked"),
    [
        ("I can spend €15 on lunch. I can spend €60 on dinner.", "Dinner: steak (€55) or crab (€190)?", True),
        ("I can spend at most €45.", "Budget: €40 or €44?", False),
    ],
)
async def test_a_second_list_is_not_part_of_the_lunch(limits: str, second: str, is_asked: bool) -> None:
    group = await Group.create_keyless(ana=limits, ben="I love soup. I love steak.")
    state = await decide(group, f"Lunch: sushi (€130) or soup (€12)? {second}")
    assert "soup" in state.record.headline
    assert state.result.provisional is is_asked  # whether her lunch limit holds


@pytest.mark.parametrize(
    ("is_injured", "day", "winner"),
    [(False, "6 June", "hiking"), (True, "6 June", "bowling"), (True, "11 July", "hiking")],
)
async def test_a_passing_dislike_holds_only_until_its_end(is_injured: bool, day: str, winner: str) -> None:
    tastes = [Preference(subject="hiking", score=1), Preference(subject="bowling", score=0.3)]
    period = {"stated_at": NOW, "valid_from": NOW, "valid_until": "2026-06-15T00:00:00Z"}
    injury = make_entry(Preference(subject="hiking", score=-1), **period)
    group = await Group.create_keyless(ana=[*tastes, injury] if is_injured else tastes, ben="")
    assert (await decide(group, f"What do we do on {day} 2026: hiking or bowling?")).winner == winner


async def choose_day(year: int) -> RoomState:
    """Decide between two days. Ben can only come on the Tuesday, and in this year Ana tweeted that she cannot."""
    group = await Group.create_keyless(ana="", ben="")
    await group.world.upload("ana", "tweets.js", write_tweets(year, "I can't do Tuesdays."), shared=False)
    audit = calendar("DTSTART:20260708T060000Z\nDTEND:20260708T160000Z\nSUMMARY:Audit")
    await group.world.upload("ben", "ben.ics", audit.decode(), shared=False)
    return await decide(group, f"When is the review: {TUESDAY_MORNING} or 8 July 2026 10:00-11:00?")


async def test_an_old_routine_brings_one_question_and_no_veto() -> None:
    state = await choose_day(2014)
    assert (state.winner, state.result.provisional, len(state.result.questions)) == (TUESDAY_MORNING, True, 1)


async def test_a_recent_routine_is_a_veto() -> None:
    assert (await choose_day(2026)).result.outcome == "all_vetoed"


async def test_old_chatter_is_no_limit() -> None:
    group = await Group.create_keyless(ana="", ben="I love sushi.")
    chatter = ("I love rowing.", 'I have 380 "friends".', "A ~$190 scanner.", "I can't log in to the wifi ...")
    await group.world.upload("ana", "tweets.js", write_tweets(2011, *chatter), shared=False)
    await group.twins["ana"].editor.confirm_limits()

    state = await decide(group, "Dinner on 7 July 2026 19:00: sushi (€25) or pizza (€18)?")
    assert await group.list_quotes("ana") == ["I love rowing."]
    assert (state.winner.split()[0], state.result.provisional) == ("sushi", False)


# --- a task plan counts free hours


async def gather(*limits: ProfileValue) -> Group:
    """Return a group in which only Ana, who has these limits, has time for a task."""
    return await Group.create_keyless(ana=limits, ben=[Capacity(amount=1, per="total")])


async def plan(
    group: Group, hours: int, start: str = MONDAY, end: str = FRIDAY, label: str = "Rigging"
) -> list[tuple[str, str, str]]:
    """Put one task to the group, and return its owner and its days if it is adopted."""
    facts = Facts(tasks=[Task(label=label, hours=hours, days=Period(start=start, end=end))])
    listed = ListRequest(name="Tasks", kind="tasks", options=[OptionRequest(text=label, facts=facts)])
    adopted = (await decide(group, "Who does what?", listed)).result.adopted
    return [(task.owner, str(task.days.start), str(task.days.end)) for option in adopted for task in option.facts.tasks]


WHOLE_WEEK = "DTSTART;VALUE=DATE:20260706\nDTEND;VALUE=DATE:20260711"
ABSENCES = {
    "vacation marked as free": f"{WHOLE_WEEK}\nSUMMARY:Vacation in Wales\nTRANSP:TRANSPARENT",
    "leave marked as busy": f"{WHOLE_WEEK}\nSUMMARY:Annual leave\nTRANSP:OPAQUE",
    "daily course": "DTSTART:20260706T090000Z\nDTEND:20260706T170000Z\nRRULE:FREQ=DAILY;COUNT=5\nSUMMARY:Course",
}


@pytest.mark.parametrize("absence", ABSENCES)
async def test_a_task_waits_for_the_week_after_an_absence(absence: str) -> None:
    group = await gather(Capacity(amount=40, per="week"))
    await group.world.upload("ana", "ana.ics", calendar(ABSENCES[absence]).decode(), shared=False)
    assert await plan(group, 40) == []
    assert await plan(group, 40, end=NEXT_FRIDAY) == [("ana", MONDAY, NEXT_FRIDAY)]


async def test_five_evenings_hold_ten_hours() -> None:
    evenings = {"rrule": "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR", "start_time": "19:00", "end_time": "21:00"}
    group = await gather(Availability(state="only", recurrences=[evenings]))
    assert await plan(group, 11) == []
    assert await plan(group, 10) == [("ana", MONDAY, FRIDAY)]


async def test_a_working_week_may_begin_on_sunday() -> None:
    days = {"rrule": "FREQ=WEEKLY;BYDAY=SU,MO,TU,WE,TH", "start_time": "09:00", "end_time": "17:00"}
    group = await gather(Availability(state="only", routine="work", recurrences=[days]))
    assert await plan(group, 40, "2026-07-05", "2026-07-09") == [("ana", "2026-07-05", "2026-07-09")]


async def test_hours_given_to_one_plan_are_not_given_to_the_next() -> None:
    hours = Capacity(amount=10, per="week")
    group = await Group.create_keyless(ana=[hours, Skill(name="writing", level="expert")], ben=[hours])
    assert await plan(group, 10, label="Write the handbook") == [("ana", MONDAY, FRIDAY)]
    assert await plan(group, 10, label="Write the annual report") == [("ben", MONDAY, FRIDAY)]
