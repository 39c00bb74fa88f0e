"""Reads what people did from the payloads of Socket Mode. It calls nothing, since Slack waits only 3 s for an answer.

Source: https://docs.slack.dev/reference/events/message, and
https://docs.slack.dev/reference/interaction-payloads/block_actions-payload
"""

import re
from textwrap import indent
from typing import Literal

from pydantic import BaseModel

from parley_slack.api import Json
from parley_slack.blocks import read_words

PREFIX = "!"
"""Slack keeps "/" for slash commands, which do not work in threads."""

_SLACKBOT = "USLACKBOT"  # It writes notices into other bots' direct chats, and is not marked as a bot.
_SENT_SUBTYPES = (None, "file_share", "thread_broadcast", "me_message")  # unlike notices, such as a new topic
_COMMAND = re.compile(rf"\A{PREFIX}(?=[a-zA-Z])")


class SlackEvent(BaseModel, frozen=True):
    """Something that a person did, as the inbox keeps it. Fields that `Incoming` has too mean the same.

    Attributes:
        kind: With `opened`, the user has opened their direct chat with the bot, or has been invited to it.
        ts: When it happened, as Slack's timestamp. For `opened`, any later message means that the chat is in use.
        thread: The timestamp of the message under which it happened, also in a direct chat.
        files: Their IDs.
    """

    id: str
    kind: Literal["message", "edit", "deletion", "tap", "left", "opened"]
    chat: str
    user: str
    ts: str
    message: str = ""
    thread: str = ""
    text: str = ""
    forwarded_from: str = ""
    files: tuple[str, ...] = ()

    @property
    def is_direct(self) -> bool:
        """Whether it is in a direct chat with the bot. Those of several people have IDs with C or G, like channels."""
        return self.chat.startswith("D")


def read_payload(payload: Json) -> SlackEvent | None:
    """Return what a person did, or None if the payload is about anything else, such as a bot's message."""
    match payload:
        case {"type": "block_actions", "message": message, "actions": [action]}:
            user = payload["user"]["id"]
            return SlackEvent(
                id=f"{user} {action['action_ts']}",
                kind="tap",
                chat=payload["channel"]["id"],
                user=user,
                ts=action["action_ts"],
                message=message["ts"],
                thread=_find_thread(message),
                text=action["action_id"],
            )
        case {"type": "event_callback", "event_id": id, "event": event}:
            return _read_event(id, event)
    return None


def _read_event(id: str, event: Json) -> SlackEvent | None:
    match event:
        case {"type": "app_home_opened", "tab": "messages"}:
            return SlackEvent(id=id, kind="opened", chat=event["channel"], user=event["user"], ts="0")
        case {"type": "member_left_channel"}:
            return SlackEvent(id=id, kind="left", chat=event["channel"], user=event["user"], ts=event["event_ts"])
        # A deleted message that has replies is changed into a tombstone.
        case {"subtype": "message_deleted"} | {"subtype": "message_changed", "message": {"subtype": "tombstone"}}:
            deleted = _read_message(id, "deletion", event, event.get("previous_message", {}))
            return deleted and deleted.model_copy(update={"text": "", "forwarded_from": "", "files": ()})
        case {"subtype": "message_changed", "message": message}:
            # Slack also reports a link's preview and a new reply as changes.
            is_edited = read_words(message) != read_words(event.get("previous_message", message))
            return _read_message(id, "edit", event, message) if is_edited else None
        case {"type": "message"}:
            return _read_message(id, "message", event, event)
    return None


def _read_message(
    id: str, kind: Literal["message", "edit", "deletion"], event: Json, message: Json
) -> SlackEvent | None:
    """Read the `message` that an `event` is about, if a person sent it."""
    is_from_person = message.get("user", _SLACKBOT) != _SLACKBOT and not message.get("bot_id")
    if not is_from_person or message.get("subtype") not in _SENT_SUBTYPES:
        return None

    own_words = _COMMAND.sub("/", read_words(message))
    forwarded = [part for part in message.get("attachments", ()) if part.get("is_share")]
    quotations = [indent(read_words(part), "> ") for part in forwarded]
    return SlackEvent(
        id=id,
        kind=kind,
        chat=event["channel"],
        user=message["user"],
        ts=event["event_ts"],
        message=message["ts"],
        thread=_find_thread(message),
        text="\n".join([own_words, *quotations]).strip(),
        # Parley puts that name first, where it would hide a command of the sender's.
        forwarded_from=forwarded[0].get("author_name", "") if forwarded and not own_words else "",
        files=tuple(file["id"] for file in message.get("files", ())),
    )


def _find_thread(message: Json) -> str:
    """Return the message under which one is, or "". A message with replies has its own timestamp as `thread_ts`."""
    thread = message.get("thread_ts", "")
    return "" if thread == message["ts"] else thread
