"""Ties the users, groups and messages of a chat service to Parley's people, projects and rooms. It holds no words."""

from datetime import datetime, timedelta
from functools import partial

from psycopg.types.json import Jsonb

from memory.postgres import Postgres
from parley.people import Person, Project
from parley.records import Value


class BotAccount(Value):
    """The `person` of a chat service's `user`, and their direct `chat`. The `id` changes if they link it again.

    What they write there goes to their twin's chat `session`, or before `awaited_until` to any action `awaited`.
    """

    id: str
    user: str
    person: str
    chat: str
    session: str
    linked_at: datetime
    awaited: tuple[str, ...]
    awaited_until: datetime


class LinkedGroup(Value):
    """A group chat and its project, which has at most one on each service.

    Attributes:
        founder: The user who linked it, until they have joined.
        learns: The messages of those who have joined are the project's posts.
        thread: The topic in which it was linked, and in which it reads its terms.
        joined: The UIDs of the members who have joined in the chat.
    """

    chat: str
    project: str
    title: str
    founder: str | None
    learns: bool
    thread: str
    joined: tuple[str, ...]


class GroupPost(Value):
    """What a group's `message` became. If it has no `person`, it only links a chain of replies to its `room`.

    Attributes:
        room: The ID of the room that it has opened or is under, or "" for a post of the project.
        post: The ID of the post or the comment that it became.
        question: If it has opened the room, a hash of its text. Then the room is shown in its topic, the `thread`.
    """

    chat: str
    message: str
    person: str = ""
    room: str
    post: str = ""
    question: str = ""
    thread: str = ""


class SentMessage(Value):
    """A message of the bot's.

    Attributes:
        key: Tells it from the others of its `topic`.
        nonce: Is stored before it is sent, so that the service can recognise a retry.
        message: The service's ID for it, or "" until that is known.
        digest: A hash of its content.
        actions: The name and arguments of what each button does, by the button's ID.
        account: The ID of the account whose direct chat it is in.
    """

    chat: str
    topic: str
    key: str
    nonce: str
    message: str = ""
    digest: str
    actions: dict[str, tuple[str, ...]]
    account: str | None


async def put_link_code(postgres: Postgres, person: str, code: str, lifetime: timedelta) -> None:
    """Store the code by which a person links their account on any one service, in place of any earlier code."""
    await postgres.execute("put_bot_code", person=person, code=code, lifetime=lifetime)


class BotStore:
    """The bot's tables, as far as they are about one chat service: another may use the same IDs.

    All methods raise `SyncError` if Postgres fails.
    """

    def __init__(self, postgres: Postgres, service: str) -> None:
        self._execute = partial(postgres.execute, service=service)
        self._fetch_all = partial(postgres.fetch_all, service=service)
        self._fetch_value = partial(postgres.fetch_value, service=service)
        self._fetch_record = partial(postgres.fetch_record, service=service)
        self._fetch_records = partial(postgres.fetch_records, service=service)

    async def find_account(self, *, user: str = "", person: str = "") -> BotAccount | None:
        """Return the account of a service's user, or of a person."""
        return await self._fetch_record(BotAccount, "bot_account", user=user, person=person)

    async def add_account(self, user: str, chat: str, person: Person) -> None:
        """Create a person together with their account."""
        await self._execute("add_bot_account", user=user, chat=chat, **person.model_dump())

    async def set_direct_chat(self, user: str, chat: str) -> None:
        """Make a chat that of the user's account, if they have one, with what the bot wrote there before."""
        await self._execute("move_bot_account", user=user, chat=chat)
        await self._execute("adopt_bot_messages", user=user)

    async def await_words(self, person: str, action: tuple[str, ...] = (), until: datetime | None = None) -> None:
        """Store where a person's next direct messages go. Without an `action`, they go to their twin as usual."""
        await self._execute("await_bot_words", person=person, action=list(action), until=until)

    async def drop_code(self, code: str) -> None:
        """Make a code invalid."""
        await self._execute("drop_bot_code", code=code)

    async def use_code(self, code: str, user: str, chat: str) -> bool:
        """Link a user to a code's person. Return False if the code is invalid, or the user is another person."""
        return bool(await self._execute("use_bot_code", code=code, user=user, chat=chat))

    async def list_groups(self) -> list[LinkedGroup]:
        """List all linked groups, by title."""
        return await self._fetch_records(LinkedGroup, "bot_groups", chat=None)

    async def find_group(self, chat: str) -> LinkedGroup | None:
        """Return a group, if it is linked."""
        return await self._fetch_record(LinkedGroup, "bot_groups", chat=chat)

    async def add_group(self, chat: str, project: Project, founder: str, thread: str) -> None:
        """Create a project without members, and link a group to it."""
        await self._execute(
            "add_bot_group", chat=chat, project=project.id, title=project.title, founder=founder, thread=thread
        )

    async def attach_group(self, chat: str, project: str, thread: str) -> bool:
        """Link a group to a project that exists. Return False if that has a group on this service already."""
        return bool(await self._execute("attach_bot_group", chat=chat, project=project, thread=thread))

    async def change_group(self, group: LinkedGroup) -> None:
        """Store a group's chat, its founder, and whether it learns."""
        await self._execute("change_bot_group", **group.model_dump())

    async def is_barred(self, chat: str, user: str) -> bool:
        """Return whether a user was removed from a group's project, and has been neither invited nor added since."""
        return await self._fetch_value("is_bot_user_barred", chat=chat, user=user)

    async def add_member(self, project: str, person: str) -> None:
        """Record that a member of a project has joined in the chat. That ends with their membership."""
        await self._execute("add_bot_member", project=project, person=person)

    async def drop_earlier_member(self, project: str, person: str) -> bool:
        """Forget that a member has joined in the chat, unless that made them a member. Return whether it did forget."""
        return bool(await self._execute("drop_earlier_bot_member", project=project, person=person))

    async def find_post(self, chat: str, message: str) -> GroupPost | None:
        """Return what a group's message became, if anything."""
        return await self._fetch_record(GroupPost, "bot_post", chat=chat, message=message)

    async def put_post(self, post: GroupPost) -> None:
        """Store what a group's message, or its latest edit, became."""
        await self._execute("put_bot_post", **post.model_dump())

    async def find_thread(self, chat: str, room: str) -> str:
        """Return the group's topic in which a room was asked for, or ""."""
        return await self._fetch_value("bot_thread", chat=chat, room=room) or ""

    async def is_asked_in(self, chat: str, room: str) -> bool:
        """Return whether a message in a group has opened a room."""
        return await self._fetch_value("bot_thread", chat=chat, room=room) is not None

    async def list_open_rooms(self, chat: str) -> list[str]:
        """List the IDs of the open rooms that were asked for in a group."""
        return [room for (room,) in await self._fetch_all("bot_open_questions", chat=chat)]

    async def list_messages(self, chat: str, topic: str) -> list[SentMessage]:
        """List the bot's messages on one topic."""
        return await self._fetch_records(SentMessage, "bot_messages", chat=chat, topic=topic)

    async def find_message(self, chat: str, message: str) -> SentMessage | None:
        """Return the message with this ID of the service's, if it is the bot's."""
        return await self._fetch_record(SentMessage, "bot_message", chat=chat, message=message)

    async def list_obsolete(self) -> list[SentMessage]:
        """List the messages that an erasure has left behind, and old prompts while they can still be deleted."""
        return await self._fetch_records(SentMessage, "obsolete_bot_messages")

    async def put_message(self, sent: SentMessage) -> None:
        """Store a message that is about to be sent, or has been sent or edited."""
        await self._execute("put_bot_message", **sent.model_dump() | {"actions": Jsonb(sent.actions)})

    async def drop_message(self, sent: SentMessage) -> None:
        """Forget a deleted message."""
        await self._execute("drop_bot_message", chat=sent.chat, topic=sent.topic, key=sent.key)

    async def is_handled(self, update: str) -> bool:
        """Return whether the update with this ID has been handled."""
        return await self._fetch_value("is_bot_update_handled", id=update)

    async def mark_handled(self, update: str) -> None:
        """Remember an update's ID for at least a week."""
        await self._execute("add_bot_update", id=update)

    async def load_cursor(self, address: str) -> str:
        """Return how far the bot with this address has read, or "" if it is new."""
        return await self._fetch_value("bot_cursor", address=address) or ""

    async def save_cursor(self, address: str, position: str) -> None:
        """Store how far the bot with this address has read."""
        await self._execute("put_bot_cursor", address=address, position=position)

    async def list_views(self) -> dict[tuple[str, ...], str]:
        """Return a version of each view that the bot keeps up to date, by the view's name and arguments."""
        return {tuple(view): version for view, version in await self._fetch_all("bot_views")}

    async def find_last_withdrawal(self, room: str) -> int:
        """Return the stream version at which words were last taken out of a room, or 0."""
        rows = await self._fetch_all("last_withdrawals", rooms=[room], citing=[])
        return dict(rows).get(room, 0)
