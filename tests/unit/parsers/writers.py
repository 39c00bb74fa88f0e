"""Write the same records in every text format."""

import csv
import io
import json
from collections.abc import Callable, Iterable, Sequence
from html import escape
from typing import NamedTuple
from xml.sax.saxutils import quoteattr


class Entry(NamedTuple):
    """A record. `kind` is "text", "empty", "system" or "damaged"; a format without that kind writes it as text."""

    number: int
    kind: str
    text: str

    @property
    def author(self) -> str:
        return ("Ana Sousa", "Ben Hall")[self.number % 2]

    @property
    def line(self) -> str:
        return " ".join(self.text.split())

    @property
    def iso(self) -> str:
        return self.choose(f"2026-03-13T10:{self.number}:00Z", damaged="never")

    @property
    def unix(self) -> str:
        return self.choose(f"17700000{self.number}", damaged="never")

    @property
    def day(self) -> str:
        return self.choose("13", damaged="45")

    def choose(self, default: str, **by_kind: str) -> str:
        return by_kind.get(self.kind, default)


type Writer = Callable[[Sequence[Entry]], str]


def as_text(write: Callable[[Entry], str], frame: str = "%s") -> Writer:
    return lambda entries: frame % "".join(f"{write(entry)}\n" for entry in entries)


def as_json(write: Callable[[Entry], object], frame: str = "%s") -> Writer:
    return lambda entries: frame % json.dumps(list(map(write, entries)), ensure_ascii=False)


def as_csv(header: str, write: Callable[[Entry], Iterable[object]], delimiter: str = ",") -> Writer:
    def write_rows(entries: Sequence[Entry]) -> str:
        out = io.StringIO()
        csv.writer(out, delimiter=delimiter, lineterminator="\n").writerows([header.split(","), *map(write, entries)])
        return out.getvalue()

    return write_rows


def div(name: str, content: str, attributes: str = "") -> str:
    return f'<div class="{name}"{attributes}>{content}</div>'


def whatsapp(header: str) -> Writer:
    return as_text(
        lambda e: (
            header.format(e.day, e.number) + e.choose(f"{e.author}: {e.text or '<Media omitted>'}", system="Cleo left")
        )
    )


PAGE = "<!DOCTYPE html><html><body>%s</body></html>"
MESSAGE_WRITERS: dict[str, Writer] = {
    "WhatsApp en.txt": whatsapp("{}/03/2026, 10:{} - "),
    "WhatsApp fr.txt": whatsapp("{}/03/2026 10:{} - "),
    "WhatsApp de.txt": whatsapp("{}.03.26, 10:{} - "),
    "_chat.txt": whatsapp("[3/{}/26, 10:{}:00 AM] "),
    "telegram.json": as_json(
        lambda e: {
            "id": e.number,
            "type": e.choose("message", system="service"),
            "date": e.iso,
            "from": e.author,
            "text": e.text,
        },
        '{"type": "personal_chat", "messages": %s}',
    ),
    "telegram.html": as_text(
        lambda e: div(
            e.choose("message default", system="message service"),
            div("date", "", f' title="{e.day}.03.2026 10:00:00"')
            + div("from_name", e.author)
            + div("text", escape(e.text)),
        ),
        PAGE % div("page_wrap", "%s"),
    ),
    "discord.json": as_json(
        lambda e: {
            "id": e.number,
            "type": e.choose("Default", system="Call"),
            "timestamp": e.iso,
            "author": {"name": e.author},
            "content": e.text,
        },
        '{"guild": {}, "channel": {}, "messages": %s}',
    ),
    "discord.html": as_text(
        lambda e: div(
            "chatlog__message",
            div("chatlog__author", e.author)
            + e.choose("", system=div("chatlog__bot-tag", "BOT"))
            + div("chatlog__content", escape(e.text)),
            f' data-message-id="{10**18 + e.number}"',
        ),
        PAGE,
    ),
    "discord.txt": as_text(
        lambda e: f"[{e.day}/03/2026 10:{e.number}] {e.author}\n{e.text}\n", "=" * 30 + "\nGuild: A\nChannel: b\n\n%s"
    ),
    "discord.csv": as_csv("AuthorID,Author,Date,Content", lambda e: (1, e.author, e.iso, e.text)),
    "package.csv": as_csv("ID,Timestamp,Contents", lambda e: (e.number, e.iso, e.text)),
    "slack.json": as_json(
        lambda e: {
            "type": "message",
            "subtype": e.choose("", system="channel_join"),
            "user": "U1",
            "user_profile": {"real_name": "Ana"},
            "ts": f"{e.unix}.000000",
            "text": e.text,
        }
    ),
    "signal.json": as_text(
        lambda e: json.dumps({"date": e.iso, "sender": e.author, "body": e.text}, ensure_ascii=False)
    ),
    "sms.xml": as_text(
        lambda e: f'<sms date="{e.unix}000" type="{e.choose("1", system="3")}" body={quoteattr(e.text)}/>',
        "<smses>%s</smses>",
    ),
    "imessage.txt": as_text(lambda e: f"Mar {e.day}, 2026 10:{e.number}:00 AM\n{e.author}\n{e.text}\n"),
    "imessage.html": as_text(
        lambda e: div(
            "message",
            div("timestamp", f"Mar {e.day}, 2026 10:{e.number}:00 AM")
            + div("sender", e.author)
            + div("bubble", escape(e.text)),
        ),
        PAGE,
    ),
    "message_1.json": as_json(
        lambda e: {
            "sender_name": e.author,
            "timestamp_ms": f"{e.unix}000",
            "content": e.text,
            "is_unsent": e.kind == "system",
        },
        '{"messages": %s}',
    ),
    "message_1.html": as_text(
        lambda e: div(
            "_a6-g",
            div("_a6-h", e.author) + div("_a6-p", escape(e.text)) + div("_a6-o", f"Mar {e.day}, 2026 10:00:00 am"),
        ),
        PAGE,
    ),
    "zoom.txt": as_text(lambda e: f"10:{e.number}:00 From {e.author} to Everyone:\n\t{e.line}"),
    "mail.mbox": as_text(
        lambda e: (
            f"From a@example Mon Mar  2 10:00:00 2026\nFrom: a@mail.example\n"
            f"X-Spam-Flag: {e.choose('no', system='yes')}\n\n{e.text}\n"
        )
    ),
    "tweets.js": as_json(lambda e: {"tweet": {"id_str": e.unix, "full_text": e.text}}, "window.YTD.tweets.part0 = %s"),
    "timeline.json": as_json(lambda e: {"id": e.unix, "text": e.text}, '{"meta": {"result_count": 1}, "data": %s}'),
    "messages.csv": as_csv(
        "FROM,TO,DATE,CONTENT,IS MESSAGE DRAFT", lambda e: (e.author, "Cleo", e.iso, e.text, e.kind == "system")
    ),
    "assistant.json": as_json(lambda e: {"role": e.choose("user", system="tool"), "content": e.text}),
    "assistant.md": as_text(lambda e: f"## {('User', 'Assistant')[e.number % 2]}\n{e.text}"),
    "copilot.csv": as_csv(
        "Conversation,Time,Author,Message", lambda e: ("Trip", e.iso, e.choose("Human", system="Tool"), e.text)
    ),
}
"""Formats in which each record is one item, by file name."""

DOCUMENT_WRITERS: dict[str, Writer] = {
    "notes.md": as_text(lambda e: f"{e.text}\n"),
    "page.html": as_text(lambda e: f"<p>{escape(e.text)}</p>", PAGE),
    "comma.csv": as_csv("Number,Remark", lambda e: (e.number, e.text)),
    "semicolon.csv": as_csv("Number,Remark", lambda e: (e.number, e.text), ";"),
    "tab.tsv": as_csv("Number,Remark", lambda e: (e.number, e.text), "\t"),
    "title row.csv": as_csv("Remarks", lambda e: (e.number, e.text)),
    "goodreads.csv": as_csv(
        "Title,My Rating,Exclusive Shelf,My Review", lambda e: (e.number, e.choose("5", damaged="?"), "read", e.text)
    ),
    "reviews.json": as_json(lambda e: {"google_maps_url": "https://maps.example", "review_text_published": e.text}),
    "meeting.json": as_json(lambda e: {"speaker": e.choose(e.author, system=""), "text": e.text}),
    "meeting.txt": as_text(lambda e: f"[{e.author}] 10:00:{e.number}\n{e.text}\n"),
    "gemini.html": as_text(
        lambda e: div(
            "outer",
            div("mdl-typography--title", "Gemini Apps")
            + div(
                "content-cell",
                f"{e.choose('Prompted', system='Created')} {escape(e.text)}<br>Mar 13, 2026, 10:00:00 AM CET<br>Yes",
            ),
        ),
        PAGE,
    ),
}
"""Formats that join or divide records."""

SANDBOXED_WRITERS: dict[str, Writer] = {
    "meeting.vtt": as_text(
        lambda e: (
            f"00:00:{e.number}.000 --> {e.choose('00:01:00.000', damaged='?')}\n<v {e.author}>{escape(e.text)}</v>\n"
        ),
        "WEBVTT\n\n%s",
    ),
    "contacts.vcf": as_text(lambda e: f"BEGIN:VCARD\nVERSION:3.0\nFN:{e.author}\nNOTE:{e.line}\nEND:VCARD"),
    "notes.rtf": as_text(lambda e: rf"{e.line}\par", r"{\rtf1\ansi %s}"),
}
"""Formats that start a process for each file."""
