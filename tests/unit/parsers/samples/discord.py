"""A Discord channel, exported as JSON."""

import json
from typing import Any

ANA = {
    "id": "201", "name": "ana.sousa", "discriminator": "0000", "nickname": "Ana ☀", "color": "#FF0000", "isBot": False,
    "roles": [], "avatarUrl": "https://cdn.example/a.png",
}  # fmt: skip
BEN = ANA | {"id": "202", "name": "ben", "nickname": "Ben"}
BOT = ANA | {"id": "203", "name": "DiceBot", "nickname": "DiceBot", "isBot": True}


def message(number: int, content: str, author: object = ANA, **more: object) -> dict[str, Any]:
    return {
        "id": f"12345678901234{number:04}",
        "type": "Default",
        "timestamp": f"2024-05-01T10:{number:02}:00.1234567+00:00",
        "timestampEdited": None,
        "callEndedTimestamp": None,
        "isPinned": False,
        "content": content,
        "author": author,
        "attachments": [],
        "embeds": [],
        "stickers": [],
        "reactions": [],
        "mentions": [],
    } | more


CHANNEL: dict[str, Any] = {
    "guild": {"id": "1", "name": "Lisbon Climbers", "iconUrl": "https://cdn.example/i.png"},
    "channel": {
        "id": "2",
        "type": "GuildTextChat",
        "categoryId": "3",
        "category": "Text",
        "name": "general",
        "topic": None,
    },
    "dateRange": {"after": None, "before": None},
    "exportedAt": "2024-06-01T10:00:00+00:00",
    "messages": [
        message(1, "I love bouldering"),
        message(2, "rolled a 6", BOT),
        message(3, "Ben joined", BEN, type="GuildMemberJoin"),
        message(4, "ask <@201> or <@!999> <:cake:123>", BEN, type="Reply", mentions=[ANA]),
        message(5, "I hate rain", timestampEdited="2024-05-01T11:00:00+00:00"),
        message(6, "", forwardedMessage={"content": "Steaks are great", "timestamp": "2024-04-01T10:00:00+00:00"}),
        message(7, "", embeds=[{"title": "A page"}]),
    ],
    "messageCount": 7,
}


def to_json(value: object) -> bytes:
    return json.dumps(value, indent=2).encode()
