"""Commands that add people, chat with their twins and make decisions."""

import hashlib
import secrets
import sys
from collections.abc import Sequence
from functools import partial
from textwrap import indent
from typing import TYPE_CHECKING, Annotated, Literal

from typer import Argument, Option, Typer

from serving.cli.console import (
    Json,
    Url,
    build_table,
    build_text,
    describe_costs,
    open_client,
    report,
    show_aside,
    show_spinner,
)
from serving.cli.names import choose_person, find_person, find_project, is_id, load_own_name, match_names, require_one
from serving.cli.rooms import Ends, describe_room, show_link, wait_for_count

if TYPE_CHECKING:
    from parley.client import Client, models

PANEL = "Twins and decisions"
app = Typer()
command = partial(app.command, rich_help_panel=PANEL)
people = Typer(help="Add and list people.", no_args_is_help=True)
app.add_typer(people, name="people", rich_help_panel=PANEL)

Person = Annotated[str, Argument(help="The person's name or ID.")]
ProjectName = Annotated[str, Argument(help="A project's title or ID.")]


@people.command("add")
def add_person(
    person: Person,
    name: Annotated[str | None, Option(help="Display name, if it differs.")] = None,
    alias: Annotated[list[str] | None, Option(help="A name or address in imported files. Repeatable.")] = None,
    timezone: Annotated[str | None, Option(help="IANA time zone. Default: UTC.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Create a person and their twin, or update the given fields of an existing person."""
    with open_client(url) as client:
        saved, is_new = save_person(client, person, name, alias, timezone)
    report(as_json, saved, f"{'Added' if is_new else 'Updated'} {saved.name}.")


def save_person(
    client: Client, typed: str, name: str | None = None, aliases: list[str] | None = None, timezone: str | None = None
) -> tuple[models.PersonOut, bool]:
    """Update the person with this whole name or ID, or else create them. Return them, and whether they are new."""
    from parley.client import models
    from parley.identity import derive_uid_stem, is_sample

    me = client.get_me()
    known = {person.uid: person.name for person in me.people or () if not is_sample(person.uid)}
    known |= load_own_name(client)
    matches = match_names(typed, known)

    if matches:
        current = client.get_person(require_one(typed, matches, known))
    elif me.registered:
        raise ValueError(f"You are signed in as {', '.join(known.values())}. Others join by an invitation link.")
    elif is_id(typed):
        current = models.Person(uid=typed, name=typed.title())
    else:
        stem = derive_uid_stem(typed)
        unused = f"{stem}-{secrets.token_hex(2)}" if stem in known else stem
        current = models.Person(uid=me.person or unused, name=typed)

    saved = client.put_person(
        current.uid,
        name=name or current.name,
        aliases=aliases or current.aliases,
        timezone=timezone or current.timezone,
    )
    return saved, not matches


@people.command("list")
def list_people(url: Url = None, as_json: Json = False) -> None:
    """List everyone who has a twin."""
    with open_client(url) as client:
        everyone = client.get_me().people
    if everyone is None:
        raise ValueError("This server has sign-in. Its operator sees the accounts in the settings.")
    rows = [(person.uid, person.name, person.timezone) for person in everyone]
    report(as_json, everyone, build_table(["ID", "Name", "Time zone"], rows))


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
        person = find_person(client, person)
        if message is None and sys.stdin.isatty():
            print("Type a message and press Enter. Ctrl-D ends the chat.", file=sys.stderr)

        texts = filter(None, map(str.strip, sys.stdin)) if message is None else [message]
        for text in texts:
            response = _send_message(client, person, text, session)
            receipts = [indent(receipt.text, "  | ") for receipt in response.receipts]
            report(as_json, response, "\n".join([response.answer, *receipts]).lstrip("\n"))


def _send_message(client: Client, person: str, text: str, session: str) -> models.ChatOut:
    """Send a chat message and return the twin's stored answer. Meanwhile, a terminal shows the words so far."""
    from parley.client import models

    provisional = ""
    stored = ""
    with show_spinner("Your twin is thinking…") as spinner:
        for event in client.chat_events(person, message=text, session_id=session):
            if event.kind == "token":
                provisional += event.json["text"]
                spinner.update(build_text(event.json.get("step") or provisional))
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
    title: Annotated[str | None, Option(help="For lists, mail and calendars. Default: from the question.")] = None,
    project: Annotated[str | None, Option(help="A project's title or ID. Default: one for these people.")] = None,
    is_debate: Annotated[
        bool | None, Option("--debate/--poll", help="Default: with an LLM a debate, unless only a time is chosen.")
    ] = None,
    max_proposals: Annotated[int, Option(min=1, max=5, help="The most proposals in one pass of a debate.")] = 2,
    rule: Annotated[str | None, Option(help="A poll's voting rule, such as star, schulze, approval or borda.")] = None,
    wait: Annotated[bool, Option("--wait", help="Keep the room open until everybody agrees or has voted.")] = False,
    about: Annotated[
        list[str] | None, Option(help="food, place (or an activity) or neither. Repeatable. Default: what it names.")
    ] = None,
    secret: Annotated[bool, Option("--secret", help="Show nobody's vote, and no count until it closes.")] = False,
    ends: Ends = None,
    change: Annotated[
        list[str] | None, Option(help="An option that replaces the lines of --ends. Without an LLM, no other does.")
    ] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Let several people's twins decide a question. Their debate is shown as it goes."""
    from parley.client import Problem, models

    if not (participants or project):
        raise ValueError("Say who decides: --with PERSON, or --project for all of its members.")

    options = [models.OptionRequest(text=text) for text in dict.fromkeys([*(option or ()), *(change or ())])]
    lists = [models.ListRequest(name="choice", options=[*options], changes=change or None)] if options else None
    topics = _parse_topics(about) if about else None
    mode = None
    if is_debate is not None:
        mode = "debate" if is_debate else "poll"

    with open_client(url) as client:
        project_id, people = _find_group(client, project, participants or ())
        open_room = partial(
            client.open_room,
            project=project_id,
            question=question,
            title=title,
            participants=people,
            lists=lists,
            topics=topics,
            rule=rule,
            mode=mode,
            max_proposals=max_proposals,
            wait_for_people=wait,
            secret=secret,
            ends=ends or [],
        )

        with show_spinner("Reading the question…"):
            try:
                room = open_room()
            except Problem as problem:
                if project or problem.status not in (403, 404):
                    raise
                client.put_project(project_id, title=", ".join(participants or ())[:100], members=people)
                room = open_room()

        show_link(client, room.room_id)
        if is_debate and room.mode == "poll":
            show_aside("This is a poll: a debate needs an LLM, and cannot be secret.")
        room = wait_for_count(client, room.room_id, heard=set())
    report(as_json, room, *describe_room(room), *describe_costs(room.you.cost))


def _parse_topics(words: list[str]) -> list[Literal["food", "place"]]:
    """Return the topics given with `--about`; "neither" adds none. Raises ValueError for any other word."""
    if not set(words) <= {"food", "place", "neither"}:
        raise ValueError("--about takes food, place or neither.")
    return [topic for topic in ("food", "place") if topic in words]


def _find_group(client: Client, project: str | None, names: Sequence[str]) -> tuple[str, list[str]]:
    """Return the IDs of the project in which to ask, and of the people to ask. Raises ValueError for a wrong name."""
    from parley.identity import is_sample

    if project:
        found = client.get_project(find_project(client, project))
        advice = f"Only members of {found.title} can be asked in it."
        named = [choose_person(name, found.names, advice) for name in names]
        return found.id, named or list(found.members)

    named = [find_person(client, name) for name in names]
    if any(map(is_sample, named)):
        raise ValueError("The sample's people decide only in their own project. Add `--project Sample`.")
    return _derive_project_id(named), named


def _derive_project_id(participants: Sequence[str]) -> str:
    """Derive a project ID from the participants in any order, so that the same people's decisions share one plan."""
    return "group-" + hashlib.sha256(" ".join(sorted(participants)).encode()).hexdigest()[:12]
