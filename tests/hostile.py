"""A seeded fuzzer for the parsers: fixed attacks, and mutations of a valid sample of each format.

`HostileFile.how` describes how a file was made, so that a failure can be reproduced.
"""

import io
import json
import random
import re
import zipfile
import zlib
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from tests.unit.parsers.builders import calendar, pdf
from tests.unit.parsers.samples import chat_exports as exports
from tests.unit.parsers.samples import chat_pages as pages
from tests.unit.parsers.samples import discord, linkedin, mail, sms, telegram, twitter, whatsapp
from tests.unit.parsers.samples import google_calendar as google
from tests.unit.parsers.samples import linkedin_page as profile
from tests.unit.parsers.samples import webpage as website
from tests.unit.parsers.writers import DOCUMENT_WRITERS, MESSAGE_WRITERS, SANDBOXED_WRITERS, Entry

NOTES = "# Notes\nDate: 3 May 2026\n\nI love ramen and I hate fog. Olá, até já!\n\n- tea\n- long walks\n"

SIGNAL = {"date": "2026-06-13T21:25:10", "sender": "Me", "body": "I love hiking", "quote": "", "sticker": ""}
_WRITERS = MESSAGE_WRITERS | DOCUMENT_WRITERS | SANDBOXED_WRITERS
_WRITTEN = (
    "assistant.json",
    "assistant.md",
    "copilot.csv",
    "gemini.html",
    "goodreads.csv",
    "reviews.json",
    "meeting.json",
    "meeting.txt",
    *SANDBOXED_WRITERS,
)
_ENTRIES = [Entry(number, "text", "I love sailing.") for number in range(10, 14)]

_OUTLOOK_CALENDAR = (
    b"Subject,Start Date,Start Time,End Date,End Time,All day event,Show time as\n"
    b"Audit,6/16/2026,9:00:00 AM,6/16/2026,5:00:00 PM,False,2\n"
)
SAMPLES: tuple[tuple[str, bytes], ...] = (
    ("memories.json", b'[{"conversations_memory": "Ana likes sailing.", "project_memories": {}, "account_uuid": "1"}]'),
    *((name, _WRITERS[name](_ENTRIES).encode()) for name in _WRITTEN),
    ("letter.pdf", pdf(["I love ramen.", "I hate fog, and I always will."])),
    ("home.ics", calendar(google.SERIES, google.MOVED, "SUMMARY:Trip\nDTSTART;VALUE=DATE:20260612")),
    ("primary.json", google.body(google.item("choir", recurrence=["RRULE:FREQ=WEEKLY;COUNT=3"]), google.MOVED_ITEM)),
    ("twitter.zip", twitter.archive()),
    ("tweets.js", twitter.script("tweets", twitter.TWEETS).encode()),
    ("tweets.json", twitter.page()),
    ("linkedin.zip", linkedin.export()),
    ("Positions.csv", linkedin.POSITIONS.encode()),
    ("Calendar.CSV", _OUTLOOK_CALENDAR),
    ("ana.html", profile.MEMBER.encode()),
    ("costs.csv", b"what,price,where\ntent,120,Porto\nstove,35,Graz\n"),
    ("post.html", website.POST.encode()),
    ("WhatsApp Chat with Ben.txt", whatsapp.ANDROID_US.encode()),
    ("chat.zip", whatsapp.make_zip(**{"_chat.txt": whatsapp.IPHONE})),
    ("result.json", telegram.to_json(telegram.GROUP)),
    ("account.json", telegram.to_json(telegram.ACCOUNT)),
    ("general.json", discord.to_json(discord.CHANNEL)),
    ("messages.html", pages.TELEGRAM.encode()),
    ("general.html", pages.DISCORD.encode()),
    ("general.txt", exports.DISCORD.encode()),
    ("Ben Hall.txt", exports.IMESSAGE.encode()),
    ("Ben Hall.html", pages.bubble("Ben Hall", "I hate boats", "Jun 13, 2026  9:25:10 PM").encode()),
    ("message_1.html", pages.MESSENGER.encode()),
    ("message_1.json", json.dumps(exports.MESSENGER).encode()),
    ("Ben Hall/data.json", json.dumps(SIGNAL | {"reactions": [], "attachments": []}).encode()),
    ("Lake People Slack export.zip", exports.workspace()),
    ("messages.csv", exports.OWN_TABLE.encode()),
    ("letter.eml", mail.EML.encode()),
    ("inbox.mbox", mail.MBOX.encode()),
    ("sms.xml", sms.BACKUP.encode()),
    (
        "talk.txt",
        b'10:01:02 From Ana to Everyone:\n\tHi\n10:01:09 From Ben to Ana(privat):\n\tReplying to "Hi"\n\n\tHo\n',
    ),
    ("notes.md", NOTES.encode()),
)
_PAYLOADS = (
    b"\x00" * 300, b"\xff\xfe", b"\xfe\xff\x00", b"\xed\xa0\x80", b"\\ud83d", b"\x1a", b"\x0c" * 50, b"9" * 6000, b"-1",
    b"1e999999", b"NaN", b"null", b"{" * 3000, b"[" * 120_000, b"(" * 50_000, b'{"a":' * 20_000, b"<div>" * 20_000,
    b"<b" * 5_000, b"&#0;" * 100, b"&#x110000;", b"]]>", b"<!--", b"'\"`", b"%s%n{0}", b"../../../etc/passwd",
    b"BEGIN:VEVENT\r\n" * 3_000, b"RRULE:FREQ=SECONDLY;COUNT=999999999\r\n", b"RRULE:FREQ=DAILY;INTERVAL=0\r\n",
    b"DTSTART:00000000T999999Z\r\n", b"RDATE:" + b"20260101T000000Z," * 4_000 + b"\r\n",
    "\u202e\u2066\u200b".encode() * 100,
    b'<!DOCTYPE a [<!ENTITY a "aaaaaaaaaa">' + b"".join(
        b'<!ENTITY %c "%s">' % (letter, b"&%c;" % (letter - 1) * 10) for letter in b"bcdefghi"
    ) + b"]><a>&i;</a>",
    b'<!DOCTYPE a [<!ENTITY x SYSTEM "file:///etc/hostname">]><a>&x;</a>', b"/Kids [2 0 R 2 0 R 2 0 R]",
    b"/Length 99999999999", b"/Filter [" + b"/FlateDecode " * 500 + b"]", b"<<" * 5_000, b"/Count 2147483647",
    b"/Prev 0", b"BI ID EI " * 2_000, b"/Encrypt 1 0 R",
)  # fmt: skip

_NAMES = (
    "../../etc/passwd.md", "a\x00b.txt", "x" * 4_000 + ".md", "\u202egpj.txt", "\ud800.txt", ".md", "", "CON.ics",
    "🍰.pdf",
    "a/b\\c.zip", "name\nwith\rlines.json", "%00.html", "'; drop table people; --.txt", "a.pdf.txt", "{0}{name!r}.csv",
)  # fmt: skip


@dataclass(frozen=True)
class HostileFile:
    name: str
    data: bytes
    how: str


Mutation = Callable[[random.Random, bytes], bytes]


def generate_hostile_files(seed: int, count: int) -> Iterator[HostileFile]:
    """Yield `count` files: the fixed attacks, then samples with one to four mutations each."""
    built = [HostileFile(name, data, f"built: {name}") for name, data in _build_attacks()]
    yield from built[:count]
    rng = random.Random(seed)
    for number in range(count - len(built)):
        name, data = rng.choice(SAMPLES)
        changes = rng.choices(_MUTATIONS, k=rng.choice((1, 1, 2, 4)))
        if data.startswith(b"PK") and rng.random() < 0.6:
            changes = [_mutate_zip_member(changes)]
        for change in changes:
            data = change(rng, data)[:3_000_000]
        how = f"{number} of seed {seed}: {name}, {', '.join(change.__name__ for change in changes)}"
        if rng.random() < 0.15:
            name = rng.choice([*_NAMES, *(other for other, _ in SAMPLES)])
        yield HostileFile(name, data, how)


def _pick_slice(rng: random.Random, data: bytes) -> slice:
    start = rng.randrange(len(data) + 1)
    return slice(start, start + int(rng.expovariate(1 / 40)))


def flip_bits(rng: random.Random, data: bytes) -> bytes:
    changed = bytearray(data)
    for _ in range(rng.choice((1, 3, 30, 300)) if changed else 0):
        changed[rng.randrange(len(changed))] ^= 1 << rng.randrange(8)
    return bytes(changed)


def truncate(rng: random.Random, data: bytes) -> bytes:
    return data[: rng.randrange(len(data) + 1)]


def delete_slice(rng: random.Random, data: bytes) -> bytes:
    part = _pick_slice(rng, data)
    return data[: part.start] + data[part.stop :]


def repeat_slice(rng: random.Random, data: bytes) -> bytes:
    part = _pick_slice(rng, data)
    return data[: part.stop] + data[part] * rng.choice((1, 3, 200)) + data[part.stop :]


def splice(rng: random.Random, data: bytes) -> bytes:
    other = rng.choice(SAMPLES)[1]
    at = rng.randrange(len(data) + 1)
    there = rng.randrange(len(other) + 1)
    return data[:at] + other[there:]


def insert_payload(rng: random.Random, data: bytes) -> bytes:
    part = _pick_slice(rng, data)
    return data[: part.start] + rng.choice(_PAYLOADS) + data[part.stop if rng.random() < 0.5 else part.start :]


def replace_numbers(rng: random.Random, data: bytes) -> bytes:
    huge = (b"9" * 400, b"-1", b"0", b"4294967296", b"1e400", b"253402300800000000", b"1.5", b"0x41")
    return re.sub(rb"\d+", lambda found: rng.choice(huge) if rng.random() < 0.1 else found[0], data)


def shuffle_lines(rng: random.Random, data: bytes) -> bytes:
    lines = data.split(b"\n")
    rng.shuffle(lines)
    return b"\n".join(lines)


def replace_references(rng: random.Random, data: bytes) -> bytes:
    """Make PDF objects refer to each other in cycles. Other formats are rarely affected."""
    return re.sub(rb"\b\d 0 R", lambda found: b"%d 0 R" % rng.randrange(9) if rng.random() < 0.3 else found[0], data)


def change_encoding(rng: random.Random, data: bytes) -> bytes:
    encoding = rng.choice(("utf-16", "utf-16-be", "utf-32", "cp1252", "utf-7", "cp500"))
    return data.decode("utf-8", "replace").encode(encoding, "replace")


def replace_types(rng: random.Random, data: bytes) -> bytes:
    """Replace JSON values with values of other types."""
    other = (b"null", b"[]", b"{}", b"7", b'"x"', b"true", b"[[[]]]")
    values = rb'(?<=": )(?:"[^"\\]{0,200}"|\d+|null|true|false|\{\}|\[\])'
    return re.sub(values, lambda found: rng.choice(other) if rng.random() < 0.15 else found[0], data)


_MUTATIONS: tuple[Mutation, ...] = (
    flip_bits, truncate, delete_slice, repeat_slice, splice, insert_payload, insert_payload,
    replace_numbers, shuffle_lines, replace_references, change_encoding, replace_types,
)  # fmt: skip


def _mutate_zip_member(changes: list[Mutation]) -> Mutation:
    """Apply the mutations to one member of a zip and repack it, so that they reach its parser."""

    def change(rng: random.Random, data: bytes) -> bytes:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            members = {member: archive.read(member) for member in archive.namelist()}
        chosen = rng.choice(sorted(members))
        for change in changes:
            members[chosen] = change(rng, members[chosen])[:3_000_000]
        return pack_zip(members)

    change.__name__ = f"inside ({', '.join(change.__name__ for change in changes)})"
    return change


def pack_zip(members: dict[str, bytes]) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, data in members.items():
            archive.writestr(zipfile.ZipInfo(name), data, zipfile.ZIP_DEFLATED)
    return out.getvalue()


def _build_attacks() -> Iterator[tuple[str, bytes]]:
    """Yield files that random mutation would not produce."""
    yield "bomb.zip", pack_zip({"data/tweets.js": b"window.YTD.tweets.part0 = [" + b" " * 60_000_000 + b"]"})
    yield "bomb2.zip", pack_zip({"Positions.csv": b"Company Name,Title," * 3_000_000})
    yield "many.zip", pack_zip({f"{number}/_chat.txt": b"" for number in range(21_000)})
    yield "climbing.zip", pack_zip({"../../../data/tweets.js": twitter.script("tweets", twitter.TWEETS).encode()})
    yield "zip-in-zip.zip", pack_zip({"_chat.txt": pack_zip({"_chat.txt": b"x" * 1_000_000})})
    yield (
        "bomb.pdf",
        _build_pdf(zlib.compress(zlib.compress(b"(a) Tj " * 8_000_000, 9), 9), b"[/FlateDecode /FlateDecode]"),
    )
    yield "nested.pdf", pdf(["x"]).replace(b"(x) Tj", b"[" * 30_000 + b"(x) Tj")
    yield "ring.pdf", pdf(["x"]).replace(b"/Kids [4 0 R]", b"/Kids [2 0 R 2 0 R 2 0 R]")
    yield "count.pdf", pdf(["x"]).replace(b"/Count 1", b"/Count 2147483647")
    yield "xref.pdf", re.sub(rb"startxref\n\d+", b"startxref\n0", pdf(["x"]))
    yield "prev.pdf", pdf(["x"], extra_trailer="/Prev 9 ")
    yield "deep.json", b'{"messages": ' + b"[" * 2_000_000
    yield "deep.html", b"<html><body>" + b"<div>" * 300_000 + b"I love tea."
    yield "wide.csv", linkedin.POSITIONS.encode().replace(b"Acme", b"," * 500_000)
    yield "quote.csv", linkedin.POSITIONS.encode() + b'"' + b"x" * 2_000_000
    yield "entities.xml", sms.BOMB.encode()
    yield "outside.xml", sms.OUTSIDE.encode()
    yield "years.ics", calendar("DTSTART:00010101T000000Z\nRRULE:FREQ=HOURLY;UNTIL=99991231T235959Z")
    yield "leap.ics", calendar("DTSTART:20260101T000000Z\nRRULE:FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=31")
    yield "bom.txt", b"\xff\xfe\x00\x00" + b"\xff" * 4_001
    yield "one-line.txt", b"Ana: " + b"a" * 3_000_000
    yield "colons.txt", b": " * 1_000_000
    yield "brackets.txt", b"[" * 2_000_000
    yield "times.txt", b"12/03/24, 10:00 - " * 100_000


def _build_pdf(content: bytes, filters: bytes) -> bytes:
    head, _, rest = pdf(["x"]).partition(b"<< /Length")
    stream = b"<< /Filter %s /Length %d >>\nstream\n" % (filters, len(content))
    return head + stream + content + b"\n" + rest[rest.index(b"endstream") :]
