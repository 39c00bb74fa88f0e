"""Commands that read and write a room's comments, and a person's inbox."""

import shlex
from functools import partial
from textwrap import indent
from typing import Annotated

from typer import Argument, Typer

from serving.cli.console import Json, Url, open_client, report
from serving.cli.names import find_person
from serving.cli.twins import Person

app = Typer()
command = partial(app.command, rich_help_panel="Twins and decisions")


@command()
def comment(
    person: Person,
    room: Annotated[str, Argument(help="The room's ID, which ends its link.")],
    text: Annotated[str | None, Argument(help="If omitted, the conversation is only shown.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Comment in a room, and read its conversation. The person's twin learns from their comment."""
    with open_client(url) as client:
        person = find_person(client, person)
        if text is not None:
            client.post_room_message(room, person=person, text=text)
        conversation = client.get_room(room, person=person).conversation
        client.mark_notifications_read(person, room_id=room, kind="message")

    lines = [f"{message.label}:\n{indent(message.text, '  ')}" for message in conversation if message.text]
    report(as_json, conversation, "\n".join(lines) or "Nothing has been said here.")


@command()
def inbox(person: Person, url: Url = None, as_json: Json = False) -> None:
    """Show the questions that wait for a person, and their unread news."""
    lines: list[str] = []
    with open_client(url) as client:
        person = find_person(client, person)
        questions = client.list_questions(person)
        for question in questions:
            lines.append(f"{question.title}: {question.text}" if question.room else question.text)
            lines += [f"  parley answer {shlex.join([person, question.id, offered])}" for offered in question.answers]

        unread = [notice for notice in client.list_notifications(person).notifications if not notice.read]
        news = [notice for notice in unread if notice.kind not in ("question", "conflict", "seat")]
        page = client.get_me().page
        for notice in news:
            lines += [f"{notice.heading}: {notice.title}", f"  {notice.text}", f"  {page.url}{notice.link}"]
        if news and page.notice:
            lines.append(page.notice)
    report(as_json, {"questions": questions, "news": news}, "\n".join(lines) or "Nothing is waiting.")


@command()
def answer(
    person: Person,
    question: Annotated[str, Argument(help="Its ID, as `parley inbox` shows it.")],
    text: Annotated[str, Argument(help="One of the answers that it offers.")],
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Answer a question in a person's inbox, such as whether to reopen a decision."""
    with open_client(url) as client:
        person = find_person(client, person)
        receipt = client.answer_question(person, question=question, answer=text)
    report(as_json, receipt, "Answered.")
