"""The commands for a project's conversation, and for claiming one's lines in a shared chat."""

from typing import TYPE_CHECKING, Annotated

from typer import Argument, BadParameter, Option, Typer

from serving.cli.console import Json, Url, build_table, open_client, report

if TYPE_CHECKING:
    from parley.client import models

app, messages = Typer(), Typer(no_args_is_help=True, help="Read and write a project's conversation.")
app.add_typer(messages, name="messages", rich_help_panel="Twins and decisions")

_Project = Annotated[str, Argument(help="The project's ID.")]
_Person = Annotated[str, Argument(help="The person's ID, such as ana.")]
_Message = Annotated[str, Argument(help="A message's ID, from `parley messages list`.")]


@messages.command("post")
def post_message(
    project: _Project,
    person: _Person,
    text: Annotated[str, Argument(help="All members and planners see it, with the person's name.")],
    reply_to: Annotated[str | None, Option(help="The ID of the message that it answers.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Write to the project. The person's twin learns from it."""
    with open_client(url) as client:
        message = client.post_message(project, person=person, text=text, replies_to=reply_to)
    report(as_json, message, _describe_message(message))


@messages.command("list")
def list_messages(
    project: _Project,
    offset: Annotated[int, Option(help="Skip this many of the newest.")] = 0,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Show the latest messages."""
    with open_client(url) as client:
        page = client.list_messages(project, offset=offset)
    lines = list(map(_describe_message, page.messages)) or ["Nobody has written yet."]
    if page.older:
        lines.insert(0, f"For earlier messages, add --offset {page.older}")
    report(as_json, page, *lines)


@messages.command("withdraw")
def withdraw_message(project: _Project, message: _Message, url: Url = None, as_json: Json = False) -> None:
    """Take back your message. Your twin forgets what it learned from it."""
    with open_client(url) as client:
        client.withdraw_message(project, message)
    report(as_json, {"withdrawn": message}, "Withdrawn.")


@messages.command("ask")
def raise_question(
    project: _Project,
    message: _Message,
    question: Annotated[str | None, Argument(help="If omitted, the message's own words.")] = None,
    wait: Annotated[bool, Option("--wait", help="Keep the room open until all members have answered.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Put a message to all members as a question."""
    with open_client(url) as client:
        room = client.raise_question(project, message, question=question, wait_for_people=wait)
    report(as_json, room, f"Asked. For the result: parley rooms show {room.room_id}")


@messages.command("claim")
def claim_lines(
    project: _Project,
    person: _Person,
    name: Annotated[str | None, Argument(help="Their name in the chat. If omitted, the names are listed.")] = None,
    undo: Annotated[bool, Option("--undo", help="Give the name up. The twin forgets its lines.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Claim your lines in a chat that another member has shared, so that your twin learns from them."""
    if undo and not name:
        raise BadParameter("Give the name whose claim is to be undone.")
    with open_client(url) as client:
        if name and undo:
            client.undo_claim(person, project, name=name)
        elif name:
            client.claim_lines(person, project, name=name)
        authors = client.list_chat_authors(person, project)
    rows = [(each.name, each.claimed_by or "", str(each.unclaimed), "\n".join(each.sample)) for each in authors]
    report(as_json, authors, build_table(["Name", "Claimed by", "Unclaimed lines", "Sample"], rows))


def _describe_message(message: "models.ProjectMessage") -> str:
    """The words are indented, so that they cannot pose as another speaker."""
    heading = [message.label, f"{message.at:%Y-%m-%d %H:%M %Z}", message.id]
    heading += (f"replies to {each}" for each in message.replies_to)
    heading += (f"asked in room {each}" for each in message.rooms)
    return "\n    ".join([" · ".join(heading), *(message.text or "(withdrawn)").splitlines()])
