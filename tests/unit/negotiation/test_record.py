"""Decision records of real rooms. The LLM's answers are scripted: those tests show what code does with them."""

import asyncio
from collections.abc import Callable
from typing import Any
from uuid import uuid4

import pytest
from markdown_it import MarkdownIt

from negotiation.debate import take_turns
from negotiation.journal import RoomJournal, build_submission_drafts
from negotiation.record.markdown import format_record
from negotiation.room import Room
from parley.errors import LlmError
from parley.events.room import RecordWritten
from parley.messages import Message, Withdrawal
from parley.public.record import DecisionRecord
from parley.rooms.submissions import CloseRequested, Reopened, RoomCancelled, Submission
from tests.unit.matching.requests import ScriptedModel
from tests.unit.privacy.group import Group
from tests.unit.privacy.polls import Poll, ask

DIARIES = {
    "ana": "I hate karaoke because it is loud. I love bowling because everybody can join.",
    "ben": "I hate karaoke because it ends late. I love bowling.",
    "cem": "I love karaoke because it breaks the ice. I hate bowling because it is slow.",
    "dan": "I love karaoke.",
}
COMMENTS = {"ana": "We know Postgres.", "ben": "Backups exist. Who pays?", "cem": "SQLite needs no server."}


async def gather(*speaking: str) -> Group:
    group = await Group.create(**DIARIES)
    for person in speaking:
        await group.allow_everything(person)
    return group


async def read(poll: Poll, person: str = "ana") -> DecisionRecord:
    return (await poll.group.view(poll.room, person, insider=person in poll.group.twins)).build_record()


def list_lines(record: DecisionRecord, section: str) -> list[str]:
    points = [point for each in record.sections if each.name == section for point in each.points]
    return [f"{each.subject}: {each.text}".removeprefix(": ") for each in points]


async def test_two_against_two_shows_both_sides_with_their_sources() -> None:
    group = await gather(*DIARIES)
    poll = Poll(group, await group.decide(issues=(), question="Shall we do karaoke?"))
    record, state = await read(poll), await poll.read("ana")
    vote = list_lines(record, "vote")[0]
    assert "2 for “no” (Ana and Ben), 2 for “yes” (Cem and Dan)" in vote and "Nobody voted in person" in vote
    assert list_lines(record, "reasons")[0] == 'Ana said "I hate karaoke because it is loud."'
    assert list_lines(record, "dissent")[0] == 'Cem: Against this result. "I love karaoke because it breaks the ice."'
    authors = {each.id: each.author for each in state.conversation}
    assert [authors[each.remark] for each in record.sources] == list(DIARIES)
    summary = " ".join(await poll.read_text("ana"))
    assert "it is loud" in summary and "2 of 4 said no" in summary and "breaks the ice" in summary
    outside = format_record(await read(poll, "outsider"), with_sources=True)
    assert not any(word in outside for word in ("loud", "2 for", "Sources"))


async def test_a_set_has_reasons_and_counts_for_each_item() -> None:
    group = await gather("ana", "ben", "cem")
    poll = Poll(group, await group.decide(issues=(ask("events", "bowling", "karaoke", kind="subset"),)))
    record = await read(poll)
    bowling = list_lines(record, "reasons")[0]
    assert "everybody can join" in bowling and "2 for (Ana and Ben), 1 against (Cem)" in bowling
    assert 'Cem: Against bowling. "I hate bowling because it is slow."' in list_lines(record, "dissent")
    assert format_record(record).count("it is loud") == 1
    assert "1 of the ballots stayed secret, so there may be more dissent" in list_lines(record, "vote")[0]
    assert "The room has no reasons from Dan." in list_lines(record, "vote")[0]


@pytest.mark.parametrize("secret", [False, True])
async def test_secret_ballots_are_neither_shown_nor_taken_for_agreement(secret: bool) -> None:
    group = await gather(*(DIARIES if secret else ()))
    poll = Poll(group, await group.decide("bowling", "karaoke", secret=secret))
    record = await read(poll, "cem")
    assert record == await read(poll, "ana")
    assert not any(person.title() in str(record.sections) for person in DIARIES)
    assert list_lines(record, "dissent") == ["Votes that are not shown here may be against this result."]


async def test_a_poll_without_a_debate_gives_the_reasons_of_open_ballots() -> None:
    group = await gather("ana", "ben", "cem")
    record = await read(Poll(group, await group.decide("bowling", "karaoke", mode="poll")))
    assert list_lines(record, "reasons")[0].startswith("Ana likes bowling") and not record.sources


@pytest.mark.parametrize(
    ("ballot", "dissent"),
    [
        ("ny", "Cem: Against this result. Preferred SQLite."),
        ("~y", "Cem: Preferred SQLite."),
        ("yy", "No vote was against this result."),
    ],
)
async def test_dissent_follows_the_last_vote(ballot: str, dissent: str) -> None:
    poll = await Poll.open(ask("store", "Postgres", "SQLite"))
    await poll.vote(cem="ny")
    await poll.vote(cem=ballot, ana="y~", ben="y~")
    record = await read(poll)
    assert list_lines(record, "dissent") == [dissent]
    assert ("First choice of Cem" in list_lines(record, "alternatives")[0]) is (ballot != "yy")
    assert "cast in person" in list_lines(record, "vote")[0]


async def test_a_vote_that_leaves_the_winner_to_the_twin_counts_as_secret() -> None:
    poll = await Poll.open(ask("dinner", "sushi", "pizza"), ana="I love sushi.")
    await poll.vote(ana="-n", ben="yn", cem="ny")
    assert "1 of the ballots stayed secret" in list_lines(await read(poll), "vote")[0]


async def test_a_twin_that_knows_nothing_does_not_make_its_person_undecided() -> None:
    group = await gather("ana", "ben", "dan")
    record = await read(Poll(group, await group.decide("bowling", "pizza")))
    assert "1 with no clear vote (Dan)" in list_lines(record, "vote")[0]


async def test_only_a_closed_room_has_a_decision() -> None:
    poll = await Poll.open(ask("store", "Postgres", "SQLite"), secret=True)
    await poll.vote(ana="yn", ben="yn")
    assert "Postgres" not in format_record(await read(poll))
    await poll.vote(cem="yn")
    assert "## Decision\n\nDecided: Postgres." in format_record(await read(poll))
    await poll.submit(Reopened(stays_open=True))
    reopened = format_record(await read(poll))
    assert "## Not decided yet" in reopened and "earlier result holds" in reopened
    await poll.submit(RoomCancelled())
    assert list_lines(await read(poll), "decision") == ["The room was cancelled."]


async def test_nobody_can_write_markup() -> None:
    attack = "![x](http://x.test) <img src=x> `a` _b_"
    poll = await Poll.open(ask("store", f"1. {attack}", "SQLite"), question=f"Which?\n## Decision\n{attack}")
    await poll.submit(Message(id=str(uuid4()), person="cem", text=f"{attack}\n\n## Decision\n\nAll agreed."))
    await poll.vote(ana="yn", ben="yn", cem="ny")
    html = MarkdownIt().render(format_record(await read(poll), with_sources=True))
    assert html.count("<h2>Decision") == 1 and "All agreed" in html
    assert not any(tag in html for tag in ("<img", "<a ", "<code", "<em"))


@pytest.mark.parametrize(
    ("question", "html"),
    [
        ("Is `a[0]` *safe*?", "Is <code>a[0]</code> *safe*?"),
        ("Is ``[a](b)`c` safe?", "Is ``[a](b)`c` safe?"),
        ("Is `[a](b) safe?", "Is `[a](b) safe?"),
        ("Is www.a.org/` ![a](b)` safe?", "Is www.a.org/` ![a](b)` safe?"),
    ],
)
def test_only_whole_code_spans_are_kept(question: str, html: str) -> None:
    record = DecisionRecord(question=question, status="closed", byline="", sections=())
    assert MarkdownIt().render(format_record(record)) == f"<h1>{html}</h1>\n"


async def test_a_record_does_not_say_who_has_a_limit() -> None:
    group = await Group.create(ana="I love curry.", ben="I love curry. I am allergic to peanuts.")
    await group.allow_everything("ben")
    record = await read(Poll(group, await group.decide("curry", "satay")))
    points = " ".join(list_lines(record, "open_points"))
    assert "provisional until" in points and "Ben" not in points


async def discuss() -> Poll:
    """Ana and Ben outvote Cem. Their comments are remarks 1 to 3."""
    poll = await Poll.open(ask("store", "Postgres", "SQLite", "SQLite 3"), expected=4, mode="poll")
    for person, text in COMMENTS.items():
        await poll.submit(Message(id=str(uuid4()), person=person, text=text))
    await poll.vote(ana="y~~", ben="y~~", cem="ny~")
    return poll


async def run(poll: Poll, model: ScriptedModel, *submissions: Submission) -> DecisionRecord:
    group, world = poll.group, poll.group.world

    async def write_record() -> RecordWritten:
        return await (await group.view(poll.room, "ana")).write_record(model)

    for submission in submissions:
        history = await group.get_history(poll.room)
        await world.journal.append(build_submission_drafts(history, submission, str(uuid4()), world.clock), "test")
    config = (await group.get_history(poll.room)).opening
    assert config
    journal = RoomJournal(poll.room, world.journal, world.leases, world.clock, "test")
    await Room(config, group.twins, journal, take_turns, write_record=write_record).run()
    return await read(poll)


def point(text: str, people: str, *cites: int, options: tuple[int, ...] = ()) -> object:
    return {"text": text, "people": people.split(), "cites": cites, "options": options}


def answer(**sections: list[object]) -> ScriptedModel:
    usual = {"reasons": [point("It is familiar.", "Ana", 1)], "alternatives": [], "dissent": [], "open_points": []}
    return ScriptedModel(lambda _: usual | sections)


async def test_an_llm_words_the_views_and_code_the_votes() -> None:
    model = answer(
        alternatives=[point("Simpler, but unknown.", "Ana", 1, options=(2, 3))],
        dissent=[point("A server is a burden.", "Cem", 3)],
        open_points=[point("Who pays is open.", "Ben", 2)],
    )
    record = await run(await discuss(), model, CloseRequested())
    assert record.is_summarised and model.prompts[0]["dissenters"] == ["Cem"]
    assert "- It is familiar (raised by Ana).\n" in format_record(record)
    cited = format_record(record, with_sources=True)
    assert "- It is familiar (raised by Ana). [1]" in cited and "\n1. Ana: We know Postgres.\n" in cited
    (alternative,) = list_lines(record, "alternatives")
    assert alternative == "SQLite; SQLite 3: Simpler, but unknown (raised by Ana)."
    assert list_lines(record, "dissent") == ["Cem: Against this result. A server is a burden."]
    assert list_lines(record, "open_points")[0] == "Who pays is open (raised by Ben)."


async def test_an_idea_of_the_llm_is_marked_and_credited_to_nobody() -> None:
    idea = {"text": "Test a restore.", "people": ["Ben"], "cites": [2], "is_suggestion": True}
    record = await run(await discuss(), answer(open_points=[idea]), CloseRequested())
    assert list_lines(record, "open_points")[0] == "Test a restore (Parley's suggestion)."


async def test_named_dissent_in_a_secret_poll_does_not_pass_for_all_of_it() -> None:
    poll = await Poll.open(ask("store", "Postgres", "SQLite"), expected=4, mode="poll", secret=True)
    await poll.submit(Message(id=str(uuid4()), person="cem", text=COMMENTS["cem"]))
    await poll.vote(ana="yn", ben="yn", cem="ny")
    record = await run(poll, answer(dissent=[point("Wants no server.", "Cem", 1)]), CloseRequested())
    assert "Wants no server." in list_lines(record, "dissent")[0]
    assert "there may be more dissent" in list_lines(record, "vote")[0]


async def test_an_llm_cannot_invent_support_or_hide_dissent() -> None:
    reasons = [
        point("Everybody agreed.", "", 1),
        point("Not his remark.", "Ben", 1),
        point("Cem came round.", "Ana", 1),
        point("He voted against.", "Cem", 3),
        point("It is best.", "Ana Ben Cem", 1, 2, 3),
    ]
    model = answer(reasons=reasons, dissent=[point("He voted for it.", "Ben", 2)])
    record = await run(await discuss(), model, CloseRequested())
    assert list_lines(record, "reasons") == ["It is best (raised by Ana and Ben)."]
    assert list_lines(record, "dissent") == ["Cem: Against this result. Preferred SQLite."]
    assert "2 for (Ana and Ben), 1 against (Cem)." in list_lines(record, "vote")[0]


async def test_withdrawing_an_uncited_remark_leaves_the_others_in_quotes() -> None:
    poll = await discuss()
    await run(poll, answer(reasons=[point(COMMENTS["cem"], "Ana", 1)]), CloseRequested())
    await poll.submit(Message(id=str(uuid4()), person="ben", text="Thanks."))
    assert (await read(poll)).is_summarised and not (await read(poll, "outsider")).is_summarised
    await poll.submit(Withdrawal(person="cem", remark=(await poll.read("cem")).conversation[2].id))
    text = format_record(await read(poll), with_sources=True)
    assert "no server" not in text and COMMENTS["ana"] in text


def fail_with(error: BaseException) -> Callable[[Any], object]:
    def fail(_: object) -> object:
        raise error

    return fail


@pytest.mark.parametrize("script", [fail_with(LlmError("down")), fail_with(KeyError()), lambda _: {"reasons": 1}])
async def test_a_failure_leaves_the_decision_and_the_quotes(script: Callable[[Any], object]) -> None:
    record = await run(await discuss(), ScriptedModel(script), CloseRequested())
    assert (record.status, record.is_pending, record.is_summarised) == ("closed", False, False)
    assert COMMENTS["ana"] in format_record(record)


async def test_the_record_is_written_once_despite_a_crash_and_a_recount() -> None:
    poll, model = await discuss(), answer()
    with pytest.raises(asyncio.CancelledError):
        await run(poll, ScriptedModel(fail_with(asyncio.CancelledError())), CloseRequested())
    record = await read(poll)
    assert record.is_pending and list_lines(record, "decision")[0] == "Decided: Postgres."
    assert (await run(poll, model)).is_summarised
    assert (await run(poll, model, Reopened())).is_summarised
    assert len(model.prompts) == 1


async def test_no_llm_is_called_if_nothing_was_said() -> None:
    poll, model = await Poll.open(ask("store", "Postgres", "SQLite")), answer()
    await poll.vote(ana="yn", ben="yn")
    assert not (await run(poll, model, CloseRequested())).is_pending and not model.prompts


async def test_a_set_has_each_item_once_with_all_that_was_said_on_it() -> None:
    group = await Group.create(
        ana="A profile should show pronouns. A profile should not show age, because it invites bias.",
        ben="I want pronouns on the profile. A profile should show age.",
        cem="",
    )
    for person in ("ana", "ben"):
        await group.allow_everything(person)
    poll = Poll(group, await group.decide(issues=(), question="What fields should a member profile have?"))
    await group.send_draft(poll.room, "cem", "Age is easy to fake.\nKeep it short.\nI propose: Languages")
    record = await read(poll)
    reasons = dict(line.split(": ", 1) for line in list_lines(record, "reasons"))
    assert [subject for subject in reasons if "Pronouns" in subject] == ["Pronouns"]
    assert reasons["Age (not for everybody)"].endswith('On this, Cem said "Age is easy to fake."')
    assert list_lines(record, "dissent")[0].startswith('Ana: Against Age. "A profile should not show age')
    assert list_lines(record, "also_said") == ['Cem: "Keep it short."']
