"""Telegram's JSON exports of a group and of an account."""

import json
from typing import Any


def message(number: int, text: object, **more: object) -> dict[str, Any]:
    return {
        "id": number,
        "type": "message",
        "date": "2024-05-01T12:32:00",  # where it was exported
        "date_unixtime": str(1714552320 + 60 * number),
        "from": "Ana Sousa",
        "from_id": "user101",
        "text": text,
        "text_entities": [],
    } | more


GROUP: dict[str, Any] = {
    "name": "Lisbon Climbers",
    "type": "private_supergroup",
    "id": 1500000001,
    "messages": [
        {
            "id": 1,
            "type": "service",
            "date": "2024-05-01T10:00:00",
            "actor": "Ben",
            "action": "create_group",
            "text": "",
        },
        message(2, "I love bouldering"),
        message(3, ["No ", {"type": "bold", "text": "smoking"}, " please, ", {"type": "mention", "text": "@ben"}]),
        message(4, "Who is in?", **{"from": "Ben", "from_id": "user102", "reply_to_message_id": 2}),
        message(5, "Steaks are great", forwarded_from="Grill News"),
        message(6, "hidden words", forwarded_from=None),
        message(7, "I hate rain", edited="2024-05-01T13:00:00", edited_unixtime="1714554000"),
        message(8, "", photo="photos/photo_1.jpg"),
        message(9, "bye", **{"from": None, "from_id": "user103"}),
        message(10, "", poll={"question": "Pizza or ramen?", "answers": [{"text": "Pizza"}]}),
    ],
}
ACCOUNT: dict[str, Any] = {
    "about": "Here is the data you requested.",
    "personal_information": {"user_id": 101, "first_name": "Ana", "last_name": "Sousa"},
    "contacts": {"list": []},
    "chats": {
        "about": "This page lists all chats.",
        "list": [
            {"name": "Ben", "type": "personal_chat", "id": 102, "messages": [
                message(2, "I am vegetarian"),
                message(3, "I eat everything", **{"from": "Ben", "from_id": "user102"}),
            ]},
            {"type": "saved_messages", "id": 101, "messages": [message(4, "buy tofu")]},
            {"name": None, "type": "personal_chat", "id": 103, "messages": [message(5, "hello?")]},
        ],
    },
    "left_chats": {"list": [{"name": "Old", "type": "private_group", "id": 7, "messages": [message(6, "leaving")]}]},
}  # fmt: skip


def to_json(value: object) -> bytes:
    return json.dumps(value, ensure_ascii=False, indent=1).encode()
