"""Commands that add people, chat with their twins and make decisions."""

import hashlib
import sys
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

from rich.table import Table
from typer import Argument, Option, Typer

from serving.cli.console import Json, Url, build_table, build_text, describe_costs, open_client, report, show_spinner
from serving.cli.decisions import describe_warnings
from serving.cli.modes import ask_to_choose

if TYPE_CHECKING:
    from parley.client import Client, models

PANEL = "Twins and decisions"
_PROGRESS_INTERVAL_S = 5
app = Typer()
command = partial(app.command, rich_help_panel=PANEL)
people = Typer(help="Add people and see what their twins know.", no_args_is_help=True)
rooms = Typer(
    help="Show, close or reopen a room, vote or comment in it, or answer its questions.", no_args_is_help=True
)
app.add_typer(people, name="people", rich_help_panel=PANEL)
app.add_typer(rooms, name="rooms", rich_help_panel=PANEL)

Person = Annotated[str, Argument(help="The person's ID, such as ana.")]
RoomId = Annotated[str, Argument(help="The room's ID, as printed by `parley decide`.")]
RemarkId = Annotated[str, Argument(help="The remark's ID, from `parley rooms show --as PERSON`.")]
Explain = Annotated[bool, Option("--explain", help="Print the verdict's full explanation, and each remark's ID.")]

_JOBS = {
    "extract": "reading your text",
    "match": "judging options",
    "parse": "reading the question",
    "answer": "answering",
    "debate": "debating",
}
_DRAFT_STATES = {
    "unsent": "Only you see this draft. Add --send, --send-text TEXT or --discard.",
    "sent": "You have sent this position.",
    "empty": "Your twin knows nothing that bears on this question. To say something yourself, add --send-text TEXT.",
    "discarded": "The draft is discarded. For a new one, add --again.",
    "off": "There is no draft: you have not chosen “Show me first”, or the room takes no position now.",
}


@people.command("add")
def add_person(
    person: Person,
    name: Annotated[str | None, Option(help="Display name. Default: the capitalised ID.")] = None,
    alias: Annotated[list[str] | None, Option(help="A name or address in imported files. Repeatable.")] = None,
    timezone: Annotated[str | None, Option(help="IANA time zone. Default: UTC.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Create a person and their twin, or update the given fields of an existing person."""
    from parley.client import Problem, models

    with open_client(url) as client:
        try:
            current, action = client.get_person(person), "Updated"
        except Problem as problem:
            if problem.status != 404:
                raise
            current, action = models.Person(uid=person, name=person.title()), "Added"
        saved = client.put_person(
            person, name=name or current.name, aliases=alias or current.aliases, timezone=timezone or current.timezone
        )
    report(as_json, saved, f"{action} {saved.name}.")


@people.command("list")
def list_people(url: Url = None, as_json: Json = False) -> None:
    """List everyone who has a twin."""
    with open_client(url) as client:
        everyone = client.list_people()
    rows = [(person.uid, person.name, person.timezone) for person in everyone]
    report(as_json, everyone, build_table(["ID", "Name", "Time zone"], rows))


@people.command("show")
def show_profile(person: Person, url: Url = None, as_json: Json = False) -> None:
    """Show a person's constraints and preferences."""
    with open_client(url) as client:
        profile = client.get_profile(person)
    rows = []
    for entry in profile.entries:
        if not entry.superseded:
            scope = "" if entry.only_for is None else ", only this time"
            rows.append((entry.description + scope, entry.status, entry.origin))
    report(as_json, profile, build_table(["Entry", "Status", "Origin"], rows))


@people.command("values")
def show_values(
    person: Person,
    add: Annotated[str | None, Option(help="Add a statement in your own words.")] = None,
    delete: Annotated[str | None, Option(help="Delete the statement with this ID. With --add, rewrite it.")] = None,
    refresh: Annotated[bool, Option("--refresh", help="Have the LLM write them again now.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Show or correct what a twin takes its person's values and trade-offs to be."""
    with open_client(url) as client:
        if add:
            client.add_value(person, text=add, replaces=delete)
        elif delete:
            client.delete_value(person, delete)
        fallback = client.refresh_values(person).fallback if refresh else None
        if fallback:
            raise ValueError(f"The values were not written again: {fallback.reason}")
        values = client.get_profile(person).values
    lines = list[str]()
    for value in values:
        sources = [f"    “{each.quote}”" for each in value.evidence or () if value.origin == "llm"]
        lines += [value.text, *sources, f"    ID: {value.id}"]
    report(as_json, values, "\n".join(lines) or "Nothing yet. Say why in an interview or a choice, or use --add.")


@command()
def chat(
    person: Person,
    message: Annotated[str | None, Argument(help="If omitted, each line of stdin is a message.")] = None,
    session: Annotated[str, Option(help="The chat session to continue.")] = "cli",
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Tell a person's twin something, or ask it a question."""
    with open_client(url) as client:
        if message is None and sys.stdin.isatty():
            print("Type a message and press Enter. Ctrl-D ends the chat.", file=sys.stderr)
        for text in filter(None, map(str.strip, sys.stdin)) if message is None else [message]:
            response = _send_message(client, person, text, session)
            report(as_json, response, response.answer, *describe_fallbacks(response))


def _send_message(client: "Client", person: str, text: str, session: str) -> "models.ChatOut":
    """Return the twin's stored answer. Until then, a terminal shows the words that have arrived."""
    from parley.client import models

    provisional, stored = "", ""
    with show_spinner("Your twin is thinking…") as spinner:
        for event in client.chat_events(person, message=text, session_id=session):
            if event.kind == "token":
                provisional += event.json["text"]
                spinner.update(build_text(provisional))
            elif event.kind == "done":
                stored = event.data
    return models.ChatOut.model_validate_json(stored)


@command()
def decide(
    question: Annotated[str, Argument(help='For example "Dinner: satay or pizza?"')],
    participants: Annotated[
        list[str] | None, Option("--with", metavar="PERSON", help="A participant. Repeatable. Default: all members.")
    ] = None,
    option: Annotated[list[str] | None, Option(help="An option. Repeatable. Default: those in the question.")] = None,
    project: Annotated[str | None, Option(help="An existing project. Default: one for these participants.")] = None,
    rule: Annotated[str | None, Option(help="Voting rule, such as star, schulze, approval or borda.")] = None,
    wait: Annotated[bool, Option("--wait", help="Keep the room open until everybody has answered.")] = False,
    supersedes: Annotated[list[str] | None, Option(help="The ID of a decision to replace. Repeatable.")] = None,
    drop: Annotated[bool, Option("--drop", help="The question asks what to drop or cancel.")] = False,
    about: Annotated[
        list[str] | None, Option(help="food, place (or an activity) or neither. Repeatable. Default: what it names.")
    ] = None,
    secret: Annotated[bool, Option("--secret", help="Show nobody's vote, and no count until it closes.")] = False,
    explain: Explain = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Let several people's twins decide a question."""
    from parley.client import Problem, models

    if not (participants or project):
        raise ValueError("Say who decides: --with PERSON, or --project for all of its members.")
    project_id = project or _derive_project_id(participants or ())
    candidates = [models.OptionRequest(label=label) for label in option or ()]
    issues = [models.IssueRequest(name="choice", options=candidates)] if candidates else None
    topics = _parse_topics(about) if about else None
    with open_client(url) as client:
        participants = participants or list(client.get_project(project_id).members)
        open_room = partial(
            client.open_room,
            project=project_id,
            question=question,
            participants=participants,
            issues=issues,
            goal="give_up" if drop else None,
            topics=topics,
            rule=rule,
            supersedes=supersedes or [],
            expected=len(participants) if wait else None,
            secret=secret,
        )
        with show_spinner("Reading the question…"):
            try:
                room = open_room()
            except Problem as problem:
                if project or problem.status not in (403, 404):
                    raise
                client.put_project(project_id, title=", ".join(participants)[:100], members=participants)
                room = open_room()
        if not as_json:
            ask_to_choose(client, project_id, participants)
        report_room(client, room.room_id, explain, as_json)


@command()
def describe(
    project: Annotated[str, Argument(help="The project's ID.")],
    text: Annotated[str, Argument(help='What it is about. "" erases the description.')],
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Say what a project is about. Twins and the mediator write proposals from it."""
    with open_client(url) as client:
        known = client.get_project(project)
        client.put_project(project, title=known.title, description=text, members=[*known.members, *known.invited])
        report(as_json, client.get_project(project), "Saved. It applies to the rooms that open from now on.")


@rooms.command("show")
def show_room(
    room: RoomId,
    person: Annotated[str | None, Option("--as", metavar="PERSON", help="Add what it means for this person.")] = None,
    explain: Explain = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Show a room's decision, or where it stands while it is open."""
    with open_client(url) as client:
        report_room(client, room, explain, as_json, person)


@rooms.command("record")
def show_record(
    room: RoomId,
    sources: Annotated[bool, Option("--sources", help="Cite and quote the remarks behind each point.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Print a room's decision record as Markdown: the decision, reasons, alternatives, dissent and open points."""
    with open_client(url) as client:
        _wait_for_count(client, room)
        if as_json:
            report(as_json, client.get_record(room))
        else:
            report(as_json, None, *client.get_record_markdown(room, sources=sources).splitlines())


@rooms.command("vote")
def cast_vote(
    room: RoomId,
    person: Person,
    option: Annotated[str, Argument(help="The label of their favourite option, or yes, maybe or no.")],
    comment: Annotated[str | None, Option(help="A reason to post in the room, with their name.")] = None,
    reopen: Annotated[bool, Option("--reopen", help="Reopen the room if it is closed.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Cast a person's own vote, and show the room. Unless the poll is secret, its participants see the vote."""
    with open_client(url) as client:
        client.cast_vote(room, person, option=option, why=comment, post_why=bool(comment), reopen=reopen)
        print(client.get_ballot(room, person).notice, file=sys.stderr)
        report_room(client, room, False, as_json, person)


@rooms.command("rank")
def cast_order(
    room: RoomId,
    person: Person,
    items: Annotated[list[str], Argument(help="The labels, best first. Leave out those without an opinion.")],
    reopen: Annotated[bool, Option("--reopen", help="Reopen the room if it is closed.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Cast a person's own order in a ranking, and show the room. Unless the poll is secret, participants see it."""
    with open_client(url) as client:
        ballot = client.get_ballot(room, person)
        client.cast_vote(room, person, orders={each.issue: items for each in ballot.sections}, reopen=reopen)
        print(ballot.notice, file=sys.stderr)
        report_room(client, room, False, as_json, person)


@rooms.command("value")
def give_value(
    room: RoomId,
    person: Person,
    value: Annotated[str | None, Argument(help="A number in the question's unit, or a date: 2030-03-01.")] = None,
    at_least: Annotated[str | None, Option(help="A hard limit.")] = None,
    at_most: Annotated[str | None, Option(help="A hard limit.")] = None,
    show_limits: Annotated[bool, Option("--show-limits", help="Show the limits, and count them exactly.")] = False,
    issue: Annotated[str | None, Option(help="Its name, if the room asks for several numbers.")] = None,
    reopen: Annotated[bool, Option("--reopen", help="Reopen the room if it is closed.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Give a person's own number or date, and show the room. Unless the poll is secret, its participants see it."""
    from parley.figures import FigureAnswer

    given = {"value": value, "at_least": at_least, "at_most": at_most, "show_limits": show_limits}
    try:
        answer = FigureAnswer.model_validate(given)
    except ValueError:
        raise ValueError("Give plain numbers such as 12.5, or dates such as 2030-03-01.") from None
    with open_client(url) as client:
        ballot = client.get_ballot(room, person)
        names = [each.issue for each in ballot.sections if each.number]
        if not issue and len(names) != 1:
            raise ValueError(f"Say with --issue which number you mean. The room has: {'; '.join(names) or 'none'}.")
        client.cast_vote(room, person, figures={issue or names[0]: answer}, reopen=reopen)
        print(ballot.notice, file=sys.stderr)
        report_room(client, room, False, as_json, person)


@rooms.command("comment")
def post_comment(
    room: RoomId,
    person: Person,
    text: Annotated[str, Argument(help="Everybody in the room sees it, with the person's name.")],
    reply_to: Annotated[str | None, Option(help="The ID of a remark, from `parley rooms show --explain`.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Say something in a room, and show it with the twins' replies. A comment is not a vote."""
    with open_client(url) as client:
        client.post_comment(room, person=person, text=text, replies_to=reply_to)
        report_room(client, room, False, as_json, person)


@rooms.command("withdraw")
def withdraw_remark(room: RoomId, remark: RemarkId, url: Url = None, as_json: Json = False) -> None:
    """Take back your comment, or what your twin said."""
    with open_client(url) as client:
        client.withdraw_remark(room, remark)
    report(as_json, {"withdrawn": remark}, "Withdrawn.")


@rooms.command("correct")
def correct_remark(
    room: RoomId,
    remark: RemarkId,
    text: Annotated[str, Argument(help="What you say instead, under your name.")],
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Replace your comment, or what your twin said, in this room. To change what it knows, use `parley chat`."""
    with open_client(url) as client:
        correction = client.correct_remark(room, remark, text=text)
        report_room(client, room, False, as_json, correction.author)


@rooms.command("close")
def close_room(
    room: RoomId,
    accept: Annotated[str | None, Option(help="If no time suits everybody: the label of a best attended one.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Stop waiting for people, and show the decision."""
    with open_client(url) as client:
        ids = {label: id for id, label in client.get_room(room).labels.items()}
        client.close_room(room, accept=accept and ids.get(accept, accept))
        report_room(client, room, False, as_json)


@rooms.command("reopen")
def reopen_room(room: RoomId, url: Url = None, as_json: Json = False) -> None:
    """Count a closed room again, with what the twins know now."""
    with open_client(url) as client:
        client.reopen_room(room)
        report_room(client, room, False, as_json)


@rooms.command("supersede")
def confirm_supersession(
    room: RoomId,
    number: Annotated[int, Argument(min=1, help="Which of the decisions that the room mentions.")] = 1,
    replaces: Annotated[bool, Option("--yes/--no", help="Whether the room's result replaces it.")] = True,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Say whether a room's result replaces a related decision."""
    with open_client(url) as client:
        warnings = client.get_room(room).understanding.decisions
        if number > len(warnings):
            raise ValueError("The room mentions no such decision. Ask again with: parley decide --supersedes ID")
        warning = warnings[number - 1]
        client.confirm_supersession(room, decision=warning.decision, item=warning.item, replaces=replaces)
        report_room(client, room, False, as_json)


@rooms.command("reverse")
def reverse_room(room: RoomId, url: Url = None, as_json: Json = False) -> None:
    """Switch between choosing the best-liked option and dropping the least-liked, and count again."""
    with open_client(url) as client:
        is_reversed = any(issue.goal == "give_up" for issue in client.get_room(room).understanding.issues)
        client.change_room(room, goal="take" if is_reversed else "give_up")
        report_room(client, room, False, as_json)


@rooms.command("questions")
def list_questions(room: RoomId, person: Person, url: Url = None, as_json: Json = False) -> None:
    """List the questions that a room has for a person."""
    with open_client(url) as client:
        questions = client.list_room_questions(room, person)
        wordings = _index_wordings(client.get_room(room, person=person))
        has_draft = not as_json and client.get_draft(room, person).status == "unsent"
    lines = []
    for question in questions:
        answers = " / ".join(question.answers) or "free text"
        if question.kind == "rating":
            answers = f"yes, if_need_be, no, cannot or 0 to 5 for each, separated by commas / {answers}"
        lines.append(f"{question.id}  {question.text} ({answers})")
        about = (question.candidate, *(part.candidate for part in question.parts))
        lines += [wording for id, wording in wordings.items() if id in about]
        for id, quote in question.suspected.items():
            lines.append(f"  If “{quote}” is no limit of yours, answer with --not-limit {id}")
    lines = lines or ["No open questions."]
    if has_draft:
        lines.append(f"Your twin has drafted a position. To read it: parley rooms draft {room} {person}")
    report(as_json, questions, *lines)


@rooms.command("draft")
def review_draft(
    room: RoomId,
    person: Person,
    send: Annotated[bool, Option("--send", help="Send the draft as it was last shown.")] = False,
    send_text: Annotated[str | None, Option(help="Send these words instead.")] = None,
    discard: Annotated[bool, Option("--discard", help="Discard the draft.")] = False,
    again: Annotated[bool, Option("--again", help="Have the twin write a new draft.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Show the position that a twin has drafted for its person, or send or discard it."""
    if sum((send, send_text is not None, discard, again)) > 1:
        raise ValueError("Give only one of --send, --send-text, --discard and --again.")
    with open_client(url) as client:
        if send or send_text is not None:
            client.send_draft(room, person, text=send_text)
            report_room(client, room, False, as_json, person)
            return
        if discard:
            client.discard_draft(room, person)
        with show_spinner("Your twin is thinking…"):
            draft = client.get_draft(room, person, redraft=again)
    report(as_json, draft, draft.text)
    if not as_json:
        print(_DRAFT_STATES[draft.status], draft.notice, file=sys.stderr)


@rooms.command("answer")
def answer_question(
    room: RoomId,
    person: Person,
    question: Annotated[str, Argument(help="The question's ID, from `parley rooms questions`.")],
    answer: Annotated[str, Argument(help="One of the listed answers, or ratings such as yes,no,3.")],
    not_limit: Annotated[
        list[str] | None, Option(help="The ID of a suspected limit to remove from the profile.")
    ] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Answer a room's question and show the new verdict."""
    with open_client(url) as client:
        client.answer_room(room, person, question=question, answer=answer, not_limits=not_limit or [])
        report_room(client, room, False, as_json)


@rooms.command("import-polis")
def import_polis(
    folder: Annotated[Path, Argument(help="A Polis export with comments.csv and participants-votes.csv.")],
    people: Annotated[int | None, Option(min=2, help="Take only this many: those with the most votes.")] = None,
    open_ballots: Annotated[bool, Option("--open-ballots", help="Do not keep the ballots secret.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Run a room on the statements and votes of a Polis conversation. Adds a person for each voter."""
    from scenarios.demo.polis import read_export, replay_export

    export = read_export(folder, people)
    with open_client(url) as client:
        print(f"Counting {len(export.votes):,} people's votes on {len(export.statements)} statements.", file=sys.stderr)
        report_room(client, replay_export(client, export, open_ballots=open_ballots), False, as_json)


def _parse_topics(words: list[str]) -> list[Literal["food", "place"]]:
    if not set(words) <= {"food", "place", "neither"}:
        raise ValueError("--about takes food, place or neither.")
    return [topic for topic in ("food", "place") if topic in words]


def _derive_project_id(participants: Sequence[str]) -> str:
    """Return the same ID for the same people, so that their decisions share one history."""
    return "group-" + hashlib.sha256(" ".join(sorted(participants)).encode()).hexdigest()[:12]


def _wait_for_count(client: "Client", room_id: str) -> "models.RoomState":
    """Wait for as long as the room counts. If that takes a while, its progress goes to stderr."""
    shown = ""
    try:
        while (room := client.get_room(room_id, wait_s=_PROGRESS_INTERVAL_S)).progress:
            if room.progress != shown:
                print(room.progress, file=sys.stderr)
                shown = room.progress
    except KeyboardInterrupt:
        print(f"\nThe room goes on counting. To see its result: parley rooms show {room_id}", file=sys.stderr)
        raise
    return room


def report_room(client: "Client", room_id: str, explain: bool, as_json: bool, reader: str | None = None) -> None:
    """Wait for a room's count and print it, as the person `reader` sees it if one is given. Its ID goes to stderr."""
    room = _wait_for_count(client, room_id)
    if reader:
        room = client.get_room(room_id, person=reader)
    lines = [
        *filter(None, [room.sequel]),
        *_describe_room(room, explain),
        *describe_warnings(room),
        *_describe_wait(room),
        *_describe_conversation(room, explain),
        *describe_costs(room.cost),
    ]
    wordings = _index_wordings(room)
    if wordings and (explain or room.status == "open"):
        lines += ["\nProposals", *wordings.values()]
    report(as_json, room, *lines, *describe_fallbacks(room))
    if not as_json:
        print(f"Room: {room_id}", file=sys.stderr)


def _index_wordings(room: "models.RoomState") -> dict[str, str]:
    """Return a line for each written proposal, by candidate ID."""
    return {each.id: f"  {each.label}: {each.text}" for issue in room.issues for each in issue.candidates if each.text}


def _describe_room(room: "models.RoomState", explain: bool) -> Iterator[str | Table]:
    if (verdict := room.verdict) is None:
        yield room.headline
        return
    summary = verdict.summary
    if explain:
        yield from filter(None, (verdict.explanation, summary.wording))
    else:
        yield from filter(None, (summary.decision, summary.wording))
        if summary.timeline:
            dated = (
                (x.task, x.name, f"{x.hours:g}" if x.hours else "", str(x.start), str(x.end)) for x in summary.timeline
            )
            yield build_table(("Task", "Owner", "Hours", "From", "To"), dated)
        elif summary.tasks:
            rows = (
                (each.name, "\n".join(each.tasks) or "-", f"{each.hours:g}" if each.hours else "")
                for each in summary.tasks
            )
            yield build_table(("Person", "Tasks", "Hours"), rows)
        yield from filter(None, (summary.works_for, *summary.why, summary.next_step, summary.for_you))
    if room.review:
        yield from room.review.report
    if summary.assumption and room.may_manage and all(issue.candidates for issue in room.understanding.issues):
        yield f"{summary.assumption} To reverse that: parley rooms reverse ROOM"
    elif summary.assumption:
        yield summary.assumption
    yield from _describe_pictures(room)
    if room.grid and room.grid.voters and not (room.opinion_map or summary.pictures):
        yield _build_grid(room.grid, room.names)
    if room.opinion_map:
        yield from _describe_groups(room.opinion_map)
    if verdict.provisional or (verdict.best_guess and room.closed_by == "twins"):
        yield from (f"Open question: {each}" for each in verdict.open_questions)
        yield "To see what somebody is asked: parley rooms questions ROOM PERSON"


def _describe_pictures(room: "models.RoomState") -> Iterator[str | Table]:
    """Yield what the pictures show beyond the summary's words."""
    for picture in room.verdict.summary.pictures if room.verdict else ():
        if picture.kind == "ranking":
            yield build_table(("Place", "Item"), ((str(each.place), each.label) for each in picture.items))
        elif picture.kind == "number" and picture.marks:
            yield build_table(("Person", "Answer"), ((room.names[each.person], each.label) for each in picture.marks))
        elif picture.kind == "attendance":
            for each in picture.people:
                if each.estimate:
                    yield f"Not counted: {room.names[each.person]}'s twin thinks that they are {each.estimate} to come."


def _describe_conversation(room: "models.RoomState", explain: bool) -> Iterator[str]:
    from parley.public.conversation import Remark

    if room.conversation:
        yield "\nConversation"
    for remark in room.conversation:
        if remark.part_of and not explain:
            continue
        yield Remark.model_validate(remark, from_attributes=True).describe()
        if (explain or remark.is_yours) and not remark.is_withdrawn:
            yield f"    ID: {remark.id}"
    if not explain and any(remark.part_of for remark in room.conversation):
        yield "To list the facts that twins reported from these remarks, add --explain."


def _build_grid(grid: "models.VoteGrid", names: Mapping[str, str]) -> Table:
    rows = []
    for row in grid.rows:
        voters = defaultdict[str | None, list[str]](list)
        for person, vote in row.votes.items():
            voters[vote.answer].append(names[person])
        rows.append((row.label, *(", ".join(voters[answer]) for answer in ("yes", "if_need_be", "no"))))
    return build_table(("Public votes", "Yes", "If need be", "No"), rows)


def _describe_wait(room: "models.RoomState") -> Iterator[str]:
    if room.unsent_drafts:
        yield f"Drafts not sent: {room.unsent_drafts}. To read one: parley rooms draft ROOM PERSON"
    if room.closes_at:
        until = f"{room.closes_at.astimezone():%Y-%m-%d %H:%M %Z}"
        kind = "secret" if room.secret else "public"
        yield f"This {kind} poll is open until {until}. To decide now: parley rooms close {room.room_id}"


def _describe_groups(opinions: "models.OpinionMap") -> Iterator[str | Table]:
    if not opinions.groups:
        yield "No groups stand out: people's votes go together no more than they would by chance."
        return
    yield "Opinion groups: " + ", ".join(f"{each.name} (about {each.size:,} people)" for each in opinions.groups)
    for title, listed in ("What bridges the groups", opinions.bridging), ("What divides them", opinions.dividing):
        if rows := [(each.label, *(f"{one.agree}/{one.disagree}" for one in each.support)) for each in listed]:
            yield build_table([f"{title} (% for/against)", *(each.name for each in opinions.groups)], rows)


def describe_fallbacks(
    response: "models.ChatOut | models.RoomState | models.RecommendationsOut | models.Brief | models.InquiryOut",
) -> list[str]:
    """Return a warning for each reason why jobs ran offline although an LLM is configured."""
    from parley.profile.description import join_phrases

    jobs = defaultdict[str, set[str]](set)
    for fallback in response.fallbacks:
        jobs[fallback.reason].add(_JOBS.get(fallback.job, fallback.job))
    return [f"Offline mode was used for {join_phrases(sorted(names))}: {reason}" for reason, names in jobs.items()]
