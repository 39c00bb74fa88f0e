"""Commands by which a person answers a poll, leaves a room to their twin, or reopens it."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import TYPE_CHECKING, Annotated

from typer import Option, Typer

from serving.cli.console import Json, Url, open_client, report, show_and_confirm
from serving.cli.names import find_person
from serving.cli.rooms import RoomId, describe_poll_ends, describe_room, wait_for_count
from serving.cli.twins import PANEL, Person

if TYPE_CHECKING:
    from parley.client import models
    from parley.rooms.public_poll import Answer

app = Typer()
command = partial(app.command, rich_help_panel=PANEL)

Labels = Annotated[list[str] | None, Option(metavar="OPTION", help="An option on the ballot. Repeatable.")]


@command("ballot")
def show_ballot(person: Person, room_id: RoomId, url: Url = None, as_json: Json = False) -> None:
    """Show a person's ballot, with their own answers and what their twin suggests."""
    with open_client(url) as client:
        person = find_person(client, person)
        room = wait_for_count(client, room_id)
        ballot = client.get_ballot(room_id, person)
    report(as_json, ballot, *_describe_ballot(ballot, room), ballot.notice)


@command()
def vote(
    person: Person,
    room_id: RoomId,
    yes: Labels = None,
    if_need_be: Labels = None,
    no: Labels = None,
    comment: Annotated[str | None, Option(help="Posted in the room, with their name.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Vote, in place of any earlier vote. The twin rates what is left out. No to a time rules it out."""
    if not (yes or if_need_be or no):
        raise ValueError("Give --yes, --if-need-be or --no. `parley ballot` shows the options.")

    with open_client(url) as client:
        person = find_person(client, person)
        room = wait_for_count(client, room_id)
        ballot = client.get_ballot(room_id, person)
        answers = _match_answers(ballot, {"yes": yes, "if_need_be": if_need_be, "no": no})
        show_and_confirm(["Your ballot so far:", *_describe_ballot(ballot, room), ballot.notice], "Send your new vote?")
        client.cast_vote(room_id, person, answers=answers, why=comment, post_why=bool(comment))
        room = wait_for_count(client, room_id)
    report(as_json, room, f"You have voted. {room.record.headline}")


@command()
def accept(person: Person, room_id: RoomId, url: Url = None, as_json: Json = False) -> None:
    """Say "Looks right" to the ballot that a person's twin has filled in. It stays sealed."""
    with open_client(url) as client:
        person = find_person(client, person)
        room = wait_for_count(client, room_id)
        _require_open(room)
        ballot = client.get_ballot(room_id, person)
        show_and_confirm(_describe_ballot(ballot, room), "Does this look right?")

        client.accept_ballot(room_id, person, options=[row.option.id for row in _list_rows(ballot)])
        room = wait_for_count(client, room_id)
    report(as_json, room, f"You have accepted your ballot. {room.record.headline}")


@command()
def delegate(person: Person, room_id: RoomId, url: Url = None, as_json: Json = False) -> None:
    """Say "Leave it to my twin": its judgement stands for the person's, whatever leads."""
    with open_client(url) as client:
        person = find_person(client, person)
        _require_open(client.get_room_details(room_id))
        client.accept_ballot(room_id, person, delegate=True)
        room = wait_for_count(client, room_id)
    report(as_json, room, f"You have left it to your twin. {room.record.headline}")


@command()
def reopen(room_id: RoomId, url: Url = None, as_json: Json = False) -> None:
    """Open a room again that closed undecided. One that has adopted something is final."""
    with open_client(url) as client:
        client.reopen_room(room_id)
        room = wait_for_count(client, room_id)
    report(as_json, room, *describe_room(room))


def _require_open(room: models.RoomState) -> None:
    """Raise ValueError unless a room takes answers."""
    if room.status != "open":
        raise ValueError(f"The room is not open, so it needs no answer. {room.record.headline}")


def _list_rows(ballot: models.OwnBallot) -> list[models.BallotRow]:
    return [row for section in ballot.sections for row in section.rows]


def _match_answers(ballot: models.OwnBallot, given: Mapping[Answer, list[str] | None]) -> dict[str, Answer]:
    """Return the answers by option ID. Raises ValueError for an unknown or repeated label."""
    ids = {row.option.label.casefold(): row.option.id for row in _list_rows(ballot)}
    answers: dict[str, Answer] = {}
    for answer, labels in given.items():
        for label in labels or ():
            option = ids.get(label.casefold())
            if option is None:
                raise ValueError(f"{label!r} is not on the ballot. Write it as `parley ballot` shows it.")
            if option in answers:
                raise ValueError(f"Give only one answer for {label!r}.")
            answers[option] = answer
    return answers


def _describe_ballot(ballot: models.OwnBallot, room: models.RoomState) -> Iterator[str]:
    """Yield a line for each option, with a warning where a no would be a veto, and then what the poll ends."""
    caution = "  This may conflict with one of your limits, so a no rules it out."
    if not ballot.secret:
        caution += " Others see that no. To stay unnamed, leave it out: if it would win, a private question follows."

    for row in _list_rows(ballot):
        yield f"- {row.option.label}{_describe_answer(row.answer, row.suggested)}"
        if row.in_doubt:
            yield caution
    yield from describe_poll_ends(room)


def _describe_answer(own: str | None, suggested: str | None = None) -> str:
    """Return a suffix with the person's answer or else their twin's, or "" if neither has one."""
    answer = own or suggested
    speaker = "you" if own else "your twin"
    return f" ({speaker}: {answer.replace('_', ' ')})" if answer else ""
