"""Play a conversation file, and print each reply beside what was expected.

Unless the file says `reads_with_llm`, the set-up runs offline, so that every LLM chats with the same profile and rooms.
The server's clock stands still, so it is restarted a day later after each room.
"""

from datetime import timedelta
from pathlib import Path

import yaml
from pydantic import AwareDatetime, Field

from evals.bench import Bench
from evals.temporary_server import TemporaryServer, temporary_server, wait_until
from parley.client.models import ChatOut
from parley.records import Value
from scenarios.reporting import Figures, Progress

HELEN = Path(__file__).with_name("helen.yaml")
_PROJECT = "group"
_WAIT_S = 1800


class Member(Value):
    """A person, their files by name, their earlier messages to their twin, and their `posts` by other projects."""

    name: str
    aliases: tuple[str, ...] = ()
    files: dict[str, str] = Field(default_factory=dict)
    said: tuple[str, ...] = ()
    posts: dict[str, tuple[str, ...]] = Field(default_factory=dict)


class Message(Value):
    """A message, what a good reply does, and the ID of its sender if that is a guest."""

    say: str
    expect: str
    guest: str | None = None


class ConversationFile(Value):
    """A project with the questions of its `rooms`, oldest first, and messages to the twin of its first person."""

    now: AwareDatetime
    project: str
    reads_with_llm: bool = False
    people: dict[str, Member] = Field(min_length=1)
    notes: tuple[str, ...] = ()
    rooms: tuple[str, ...] = ()
    messages: tuple[Message, ...] = Field(min_length=1)

    def get_time(self, rooms_done: int) -> str:
        """Return the time after this many rooms, in ISO 8601. After the last one it is `now`."""
        return (self.now - timedelta(days=len(self.rooms) - rooms_done)).isoformat()


def run(bench: Bench, _: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Print the conversation, and return its counts. Raises `ValueError` for an invalid file."""
    try:
        conversation = ConversationFile.model_validate(yaml.safe_load(bench.data.read_text(encoding="utf-8")))
    except yaml.YAMLError as error:
        raise ValueError(f"{bench.data} is not valid YAML: {error}") from error
    settings = {"NOW": conversation.get_time(0), "INGESTION__ENTITIES": "false"}
    owner, replies = next(iter(conversation.people)), list[ChatOut]()
    reads_with_llm = bench.options["with_model"] and conversation.reads_with_llm
    with temporary_server(settings, with_model=reads_with_llm, wait_s=_WAIT_S) as server:
        _set_up(server, conversation)
        server.restart(conversation.now.isoformat(), with_model=bench.options["with_model"])
        for number, message in enumerate(conversation.messages[: bench.limit], 1):
            session = f"chat-{message.guest or owner}"
            replies.append(server.api.chat(owner, message=message.say, session_id=session, asker=message.guest))
            _print_reply(number, message, replies[-1])
    figures: Figures = {
        "messages": len(replies),
        "LLM calls": sum(each.cost.calls or 0 for each in replies if each.cost),
        "unanswered": sum(each.kind == "unanswered" for each in replies),
    }
    return {"chat": figures}, {}


def _set_up(server: TemporaryServer, conversation: ConversationFile) -> None:
    api, people = server.api, list(conversation.people)
    for uid, person in conversation.people.items():
        server.create_person(uid, name=person.name, aliases=person.aliases)
        if person.files:
            server.wait_for_upload(server.upload(uid, {name: text.encode() for name, text in person.files.items()}))
        for number, (title, texts) in enumerate(person.posts.items()):
            api.put_project(f"{uid}-{number}", title=title, members=[uid])
            for text in texts:
                api.post_message(f"{uid}-{number}", person=uid, text=text)
        for text in person.said:
            api.chat(uid, message=text, session_id="earlier")
    api.put_project(_PROJECT, title=conversation.project, members=people)
    for note in conversation.notes:
        api.add_context(_PROJECT, text=note)
    for done, question in enumerate(conversation.rooms):
        if done:
            server.restart(conversation.get_time(done))
        server.wait_for_projections()
        room = api.open_room(project=_PROJECT, question=question, participants=people).room_id
        wait_until(lambda room=room: api.get_room(room).result, "a room has a result", 0.5)
    server.wait_for_projections()


def _print_reply(number: int, message: Message, reply: ChatOut) -> None:
    details = [reply.kind, f"{len(reply.evidence)} cited"]
    lines = [f"{number}. {message.say}", *reply.answer.splitlines(), f"[{', '.join(map(str, details))}]"]
    print(*lines, f"Expected: {message.expect}\n", sep="\n    ", flush=True)
