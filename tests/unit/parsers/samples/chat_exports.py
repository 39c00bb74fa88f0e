"""Text and JSON exports of Discord, iMessage, Messenger and Slack."""

import json
import zipfile
from io import BytesIO
from typing import Any

RULE = "=" * 62
DISCORD = (
    f"{RULE}\r\nGuild: Lake People\r\nChannel: Text Channels / general\r\nTopic: [all] of it\r\n{RULE}\r\n\r\n"
    "[6/13/2026 9:25 PM] ana.sousa\r\nI love hiking.\r\nReally\r\n\r\n"
    "[6/13/2026 9:26 PM] ben_hall#1234 (pinned)\r\nI hate boats.\r\n[not now] ok\r\n\r\n"
    "{Attachments}\r\nhttps://cdn.example/a.png\r\n\r\n{Reactions}\r\n👍 (2)\r\n\r\n"
    f"{RULE}\r\nExported 2 message(s)\r\n{RULE}\r\n"
)
IMESSAGE = (
    "Jun 13, 2026  9:25:10 PM (Read by you after 1 minute, 5 seconds)\nBen Hall\nI hate boats.\n"
    "Tapbacks:\n    Loved by Me\n    Jun 13, 2026  9:26:02 PM\n    Me\n    I love hiking.\n\n\n"
    "Jun 13, 2026  9:26:02 PM\nMe\nI love hiking.\nThis message responded to an earlier message.\n\n"
    "Jun 13, 2026  9:27:02 PM Ben Hall named the conversation Cabin\n\n"
    "Jun 13, 2026  9:28:02 PM\nMe\nJun 13, 2026  9:28:02 PM I like olives\nEdited 5 seconds later: I like grapes\n\n"
    "Jun 13, 2026  9:29:02 PM\nBen Hall\n/Users/ben/Library/Messages/Attachments/a/b.jpg\nlook\n\n"
)
OWN_TABLE = (
    "ID,Timestamp,Contents,Attachments\n1118000000000000002,2026-06-13 19:26:10.123000+00:00,I love hiking,\n"
    "1118000000000000001,2026-06-13 19:25:10+00:00,I hate boats,\n"
)


def to_mojibake(text: str) -> str:
    return text.encode().decode("latin-1")


MESSENGER: dict[str, Any] = {
    "participants": [{"name": to_mojibake("José")}, {"name": "Ana Sousa"}],
    "messages": [
        {"sender_name": "Ana Sousa", "timestamp_ms": 1781385960000, "content": to_mojibake("schön 🎆")},
        {
            "sender_name": to_mojibake("José"),
            "timestamp_ms": 1781385930000,
            "content": to_mojibake("José hat einen Anhang gesendet."),
            "share": {"link": "https://a.example"},
        },
        {"sender_name": "Ana Sousa", "timestamp_ms": 1781385920000, "content": "Reacted 😂 to your message "},
        {"sender_name": to_mojibake("José"), "timestamp_ms": 1781385910000, "content": "I hate boats"},
    ],
    "title": to_mojibake("José"),
    "thread_path": "inbox/jose_1",
}  # fmt: skip

ANA = {"id": "U1", "name": "ana.s", "profile": {"real_name": "Ana Sousa", "display_name": "ana"}}
BEN = {"id": "U2", "name": "ben", "profile": {"real_name": "Ben Hall", "display_name": ""}}
TYPED = {"media": [], "reactions": [], "type": "text"}
ENCRYPTED: dict[str, Any] = {
    "participants": ["Ana Sousa", "José"],
    "threadName": "José_12",
    "messages": [
        TYPED | {"isUnsent": False, "senderName": "José", "text": "schön", "timestamp": 1781385910000},
        TYPED | {"isUnsent": True, "senderName": "Ana Sousa", "text": "gone", "timestamp": 1781385920000},
    ],
}  # fmt: skip

SLACK_DAY: list[dict[str, Any]] = [
    {"type": "message", "user": "U1", "ts": "1781385910.002000", "text": "<@U2> I &lt;3 <https://a.example|this>"},
    {"type": "message", "subtype": "channel_join", "user": "U2", "ts": "1781385911.002000", "text": "<@U2> has joined"},
    {
        "type": "message",
        "user": "U2",
        "ts": "1781385912.0020",
        "text": "I hate boats",
        "thread_ts": "1781385910.002000",
    },
    {"type": "message", "subtype": "bot_message", "bot_id": "B1", "ts": "1781385913.002000", "text": "beep"},
]


def workspace() -> bytes:
    file = BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("channels.json", "[]")
        archive.writestr("users.json", json.dumps([ANA, BEN]))
        archive.writestr("general/2026-06-13.json", json.dumps(SLACK_DAY))
    return file.getvalue()
