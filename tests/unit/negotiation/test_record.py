"""The record, as code writes it."""

from uuid import uuid4

import pytest
from markdown_it import MarkdownIt

from negotiation.records import build_record, format_markdown
from negotiation.shared.reader import Reader
from parley.rooms.debate import Message
from parley.rooms.public import DecisionRecord
from parley.rooms.submissions import CloseRequested, Reopened, RoomCancelled
from tests.unit.negotiation.outing import Outing
from tests.unit.privacy.group import Group
from tests.unit.privacy.polls import Poll, ask

DIARIES = {
    "ana": "I hate karaoke because it is loud. I love bowling because everybody can join.",
    "ben": "I hate karaoke because it ends late. I love bowling.",
    "cem": "I love karaoke because it breaks the ice. I hate bowling because it is slow.",
    "dan": "I love karaoke.",
}


async def gather(*speaking: str) -> Group:
    group = await Group.create(**DIARIES)
    for person in speaking:
        await group.allow_everything(person)
    return group


async def read(poll: Poll, person: str = "ana") -> DecisionRecord:
    return (await poll.group.view(poll.room, person, insider=person in poll.group.twins)).build_record()


def list_lines(record: DecisionRecord, section: str) -> list[str]:
    return [line for part in record.sections if part.name == section for line in part.lines]


async def decide(room: Outing) -> DecisionRecord:
    await room.run()
    return build_record(await room.history(), Reader("ana", insider=True))


async def test_positions_say_who_likes_what_and_are_never_votes() -> None:
    group = await gather("ana", "cem")
    poll = Poll(group, await group.decide("bowling", "karaoke"))
    record = await read(poll)
    text = format_markdown(record)
    assert list_lines(record, "reasons") == ["Bowling: Ana likes it.", "It is the best-liked option."]
    assert list_lines(record, "alternatives") == ["Karaoke: Cem likes it; Ana dislikes it."]
    assert list_lines(record, "dissent") == ["Bowling: Cem dislikes it."]
    assert "voted" not in text
    assert record.count == "AI twins stood in for all 4 participants, who have not answered in person."
    outside = await read(poll, "outsider")
    assert "likes it" not in format_markdown(outside)


async def debate(*options: str, **diaries: str) -> Poll:
    group = await Group.create(**diaries)
    for person in diaries:
        await group.allow_everything(person)
    return Poll(group, await group.decide(*options, wait_for_people=True))


@pytest.mark.parametrize(("dish", "allergen"), [("satay", "peanuts"), ("falafel", "sesame")])
async def test_no_name_points_to_the_owner_of_a_veto_or_a_doubt(dish: str, allergen: str) -> None:
    own = f"I am allergic to {allergen}." + (" I love pizza." if dish == "satay" else "")
    poll = await debate(dish, "pizza", ana=own, ben=f"I love {dish}.", cem=f"I love {dish}.")
    record = await read(poll, "ben")
    assert dish in f"{record.headline} {record.sections}".lower()
    assert not any(name in str(record.sections) for name in ("Ana", "Ben", "Cem"))


async def test_an_alternative_that_nobody_dislikes_says_why_it_lost() -> None:
    poll = await debate("sushi", "pizza", ana="I love sushi.", ben="I love sushi.", cem="I love sushi. I like pizza.")
    assert list_lines(await read(poll), "alternatives") == ["Pizza: Cem likes it, but it has less support."]


async def test_a_vote_replaces_what_its_twin_said() -> None:
    poll = await debate("sushi", "pizza", ana="I love sushi.", ben="I love sushi.", cem="I love sushi.")
    await poll.vote(cem="ny")
    record = await read(poll)
    assert list_lines(record, "reasons")[0] == "Sushi: Ana and Ben like it."
    assert list_lines(record, "dissent") == ["Cem voted against sushi."]


@pytest.mark.parametrize("terms", [{"secret": True}, {}])
async def test_sealed_ballots_are_not_shown(terms: dict[str, object]) -> None:
    group = await gather(*(DIARIES if terms else ()))  # In a public poll, the twins that speak are quoted.
    poll = Poll(group, await group.decide("bowling", "karaoke", **terms))
    record = await read(poll, "cem")
    assert record == await read(poll, "ana")
    assert record.sections
    assert not any(person.title() in str(record.sections) for person in DIARIES)


@pytest.mark.parametrize(("ballot", "dissent"), [("ny", ["Cem voted against Postgres."]), ("~y", [])])
async def test_dissent_follows_the_last_vote(ballot: str, dissent: list[str]) -> None:
    poll = await Poll.open(ask("store", "Postgres", "SQLite"))
    await poll.vote(cem="ny")
    await poll.vote(cem=ballot, ana="y~", ben="y~")
    record = await read(poll)
    assert (list_lines(record, "dissent"), record.count) == (dissent, "3 of 3 answered in person.")


async def test_a_row_that_is_left_to_the_twin_is_no_named_vote() -> None:
    poll = await Poll.open(ask("dinner", "sushi", "pizza"), ana="I love sushi.")
    await poll.vote(ana="-n", ben="yn", cem="ny")
    assert list_lines(await read(poll), "reasons")[0] == "Ben voted for sushi."


async def test_only_a_closed_room_has_a_decision() -> None:
    poll = await Poll.open(ask("store", "Postgres", "SQLite"), secret=True)
    await poll.vote(ana="yn", ben="yn")
    assert "Postgres" not in format_markdown(await read(poll))
    await poll.vote(cem="yn")
    assert "**Decided: Postgres.**\n\n## Rejected" in format_markdown(await read(poll))
    await poll.submit(Reopened(stays_open=True))
    reopened = format_markdown(await read(poll))
    assert "Decided" not in reopened
    assert "earlier result holds" in reopened
    await poll.submit(RoomCancelled())
    assert await poll.read_text("ana") == ["The room was cancelled."]


async def test_nobody_can_write_markup() -> None:
    attack = "![x](http://x.test) <img src=x> `a` _b_"
    poll = await Poll.open(ask("store", f"1. {attack}", "SQLite"), question=f"Which?\n## Decision\n{attack}")
    await poll.submit(Message(id=str(uuid4()), person="cem", text=f"{attack}\n\n## Decision\n\nAll agreed."))
    await poll.vote(ana="yn", ben="yn", cem="ny")
    await poll.submit(CloseRequested())
    html = MarkdownIt().render(format_markdown(await read(poll)))
    assert "<h2>Decision" not in html
    assert "All agreed" in html
    assert not any(tag in html for tag in ("<img", "<a ", "<code", "<em"))


async def test_an_absent_twin_is_not_worded_as_a_fact_about_its_person() -> None:
    room = Outing()
    room.cara.fails_in = frozenset({"ballot"})
    assert list_lines(await decide(room), "open_points")[0] == "No twin has checked it for Cara."


async def test_a_deadlock_says_what_is_ruled_out_and_what_to_do() -> None:
    room = Outing(mode="poll")
    room.ana.rules_out = frozenset({"hill"})
    room.cara.rules_out = frozenset({"lake"})
    assert [section.lines for section in (await decide(room)).sections] == [
        ("Ruled out: lake and hill.",),
        ("The organiser can offer other options.",),
    ]


async def test_a_long_debate_still_fits_a_page() -> None:
    poll = await Poll.open(ask("place", "lake", "hill"))
    for _ in range(30):
        await poll.submit(Message(id=str(uuid4()), person="cem", text=f"{uuid4()} " + "I want to swim. " * 50))
    await poll.vote(ana="yn")
    text = format_markdown(await read(poll))
    assert "I want to swim." in text
    assert len(text.split()) < 500


async def test_tasks_are_listed_by_person() -> None:
    group = await Group.create(ana="I like cooking. I hate driving.", ben="I love driving.", cy="")
    issues = [ask("cooking", kind="assignment", hours=3), ask("driving", kind="assignment")]
    state = await group.read(await group.decide(question="Who does what?", issues=issues), "cy")
    rows = [(task.name, task.tasks, task.hours) for task in state.result.tasks]
    assert rows == [("Ana", ("cooking",), 3), ("Ben", ("driving",), None), ("Cy", (), None)]
    assert list_lines(state.record, "decision") == ["Ana (3 h): cooking", "Ben: driving"]
