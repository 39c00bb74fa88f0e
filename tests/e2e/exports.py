"""Builders of realistic export files about fictional people."""

import io
import json
import zipfile
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, NamedTuple

PHOTO = b"8BPS\x00\x01" + b"\0" * 64
FIRST_MAY = datetime(2026, 5, 1, 10, tzinfo=UTC)
_TWITTER_EPOCH = datetime(2010, 11, 4, 1, 42, 54, 657000, tzinfo=UTC)


class ExportedMessage(NamedTuple):
    """A chat message. `edited` is the delay of its last edit in seconds, or 0."""

    number: int
    by: str
    text: str
    edited: int = 0


def make_whatsapp_export(messages: Iterable[tuple[str, str]], start: datetime = FIRST_MAY) -> str:
    """An Android export: (author, text), two minutes apart."""
    times = (start + timedelta(minutes=2 * number) for number in range(1_000_000))
    lines = (f"{at:%d/%m/%Y, %H:%M} - {by}: {text}" for at, (by, text) in zip(times, messages, strict=False))
    return "\n".join(lines) + "\n"


def make_telegram_export(messages: Iterable[ExportedMessage], chat: int = 77, name: str = "Club") -> str:
    """Telegram Desktop's result.json of one group."""
    return json.dumps(
        {"name": name, "type": "private_group", "id": chat, "messages": [_telegram(message) for message in messages]}
    )


def _telegram(message: ExportedMessage) -> dict[str, Any]:
    at = FIRST_MAY + timedelta(minutes=message.number, seconds=30)
    record = {
        "id": message.number,
        "type": "message",
        "from": message.by,
        "from_id": f"user{len(message.by)}",
        "text": message.text,
    }
    record |= {"date": f"{at:%Y-%m-%dT%H:%M:%S}", "date_unixtime": str(int(at.timestamp()))}
    if message.edited:
        edited = at + timedelta(seconds=message.edited)
        record |= {"edited": f"{edited:%Y-%m-%dT%H:%M:%S}", "edited_unixtime": str(int(edited.timestamp()))}
    return record


def make_calendar(*events: Mapping[str, str], name: str = "Home") -> str:
    """iCalendar: each event by its fields."""
    blocks = ("".join(f"{field}:{value}\n" for field, value in event.items()) for event in events)
    inside = "".join(f"BEGIN:VEVENT\n{block}END:VEVENT\n" for block in blocks)
    text = f"BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:-//Ours//EN\nX-WR-CALNAME:{name}\n{inside}END:VCALENDAR\n"
    return text.replace("\n", "\r\n")


def make_event(uid: str, title: str, start: str, end: str, **more: str) -> dict[str, str]:
    """Return a calendar event's fields. Write `start` and `end` as in 20260610T100000Z."""
    return {"UID": uid, "SUMMARY": title, "DTSTART": start, "DTEND": end, **more}


def make_tweet_id(number: int) -> str:
    """Build the Snowflake ID of a tweet posted `number` minutes after `FIRST_MAY`."""
    at = FIRST_MAY + timedelta(minutes=number)
    return str((int((at - _TWITTER_EPOCH).total_seconds() * 1000) << 22) + number)


def make_twitter_archive(texts: Sequence[str], handle: str = "ana_c") -> bytes:
    """The official archive's zip of the tweets with these words, a minute apart."""
    account: list[Any] = [{"account": {"username": handle, "accountId": "42", "accountDisplayName": handle}}]
    tweets: list[dict[str, Any]] = [
        {
            "tweet": {
                "edit_info": {"initial": {"editTweetIds": [make_tweet_id(number)]}},
                "entities": {"urls": []},
                "id_str": make_tweet_id(number),
                "created_at": f"{FIRST_MAY + timedelta(minutes=number):%a %b %d %H:%M:%S +0000 %Y}",
                "full_text": text,
            }
        }
        for number, text in enumerate(texts)
    ]
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as packed:
        for name, record in (("account", account), ("tweets", tweets)):
            entry = zipfile.ZipInfo(f"data/{name}.js", (2026, 5, 1, 0, 0, 0))  # the same bytes whenever it is made
            packed.writestr(entry, f"window.YTD.{name}.part0 = {json.dumps(record)}")
    return out.getvalue()


def write_files(folder: Path, files: Mapping[str, str | bytes]) -> Path:
    """Write the files into the folder, and return it."""
    for name, data in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(data.encode() if isinstance(data, str) else data)
    return folder


def make_busy_calendar(*busy: tuple[str, str, str]) -> str:
    """An iCalendar file of events: start, end (as iCalendar writes them), title."""
    events = [
        f"BEGIN:VEVENT\nUID:{index}@test\nDTSTART:{start}\nDTEND:{end}\nSUMMARY:{title}\nEND:VEVENT\n"
        for index, (start, end, title) in enumerate(busy)
    ]
    return "BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:-//test//test//EN\n" + "".join(events) + "END:VCALENDAR\n"
