"""Selection, limits and skip warnings for archive members."""

import io
import os
import zipfile
from base64 import b64encode
from collections.abc import Mapping
from io import BytesIO
from pathlib import PurePosixPath

import pytest

from ingestion import unpacking
from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.mail import mailboxes
from ingestion.parsers.registry import parse_file
from ingestion.unpacking import Unpacker
from tests.unit.parsers.builders import calendar, make_parse_options, pdf
from tests.unit.wording import Containing

MB = 1024 * 1024
LIMIT = 100_000
PICTURE = os.urandom(LIMIT)
CHAT = (
    "[13.06.26, 21:25:10] Ben Hall: I hate boats.\n"
    "[13.06.26, 21:26:02] Ana Sousa: I love hiking.\n"
    "[13.06.26, 21:27:02] Ben Hall: \u200e<attached: 00000012-allergies.txt>\n"
)
TELEGRAM = b"""{"name": "Ben Hall", "type": "personal_chat", "id": 4711, "messages": [{"id": 1, "type": "message",
 "date": "2026-06-13T21:25:10", "date_unixtime": "1781378710", "from": "Ana Sousa", "from_id": "user1",
 "text": "I love hiking"}]}"""
OWN_WORDS = "ID,Timestamp,Contents,Attachments\n1118000000000000002,2026-06-13 19:26:10+00:00,I love hiking,\n"
TWEETS = b"""window.YTD.tweets.part0 = [{"tweet": {"id_str": "5", "full_text": "I love hiking",
 "created_at": "Wed Nov 25 16:28:07 +0000 2026"}}]"""


def parse_all(name: str, data: bytes, options: ParseOptions) -> tuple[list[ParsedDocument], list[RejectedInputError]]:
    documents = list[ParsedDocument]()
    rejections = list[RejectedInputError]()
    for part in Unpacker(name, BytesIO(data), options.limit_bytes).iter_files():
        try:
            if part.error is not None:
                raise part.error
            documents.append(parse_file(part.name, part.data, options))
        except RejectedInputError as error:
            rejections.append(error)
    return documents, rejections


def make_zip(members: Mapping[str, str | bytes]) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, data in members.items():
            archive.writestr(name, data)
    return out.getvalue()


def unpack(name: str, members: Mapping[str, str | bytes]) -> tuple[list[tuple[str, str]], str]:
    """Return the (name, format) of each file, and the skip warnings."""
    upload = Unpacker(name, io.BytesIO(make_zip(members)), LIMIT)
    parts = list(upload.iter_files())
    assert [part.error for part in parts] == [None] * len(parts)
    return [(part.name, parse_file(part.name, part.data, make_parse_options()).source) for part in parts], " ".join(
        upload.left_out
    )


def test_zipped_calendars_become_separate_files() -> None:
    day = "DTSTART:20260612T090000Z\nDTEND:20260612T100000Z\nSUMMARY:"
    members = {"ana@mail.example.ics": calendar(f"{day}Dentist"), "Family_x1@group.ics": calendar(f"{day}School play")}
    documents, rejections = parse_all("ana@mail.example.ical.zip", make_zip(members), make_parse_options())
    assert [[event.title for event in document.events] for document in documents] == [["Dentist"], ["School play"]]
    assert [document.calendar and document.calendar.name for document in documents] == list(members)[:1] + list(
        members
    )[1:]
    assert rejections == []


def test_takeout_skips_index_page_and_media() -> None:
    mail = "From 1@xxx Sat Jun 13 19:25:10 +0000 2026\nFrom: Ana <ana@mail.example>\nSubject: Hi\n\nI love hiking.\n"
    members = {
        "Takeout/archive_browser.html": "<html><body><p>I love everything in this archive.</p></body></html>",
        "Takeout/Calendar/Family.ics": calendar(),
        "Takeout/Mail/All mail.mbox": mail,
        "Takeout/Google Photos/1.jpg": PICTURE,
    }
    documents, left_out = unpack("takeout-20260613T192510Z-001.zip", members)
    assert documents == [("Takeout/Calendar/Family.ics", "calendar"), ("Takeout/Mail/All mail.mbox", "mail")]
    assert "archive_browser.html" in left_out
    assert "1.jpg (media files)" in left_out


def test_telegram_attachments_are_skipped() -> None:
    chat = TELEGRAM.replace(b'"text"', b'"file": "files/allergies.txt", "text"')
    members = {"ChatExport_2026-06-13/result.json": chat, "ChatExport_2026-06-13/files/allergies.txt": "I hate nuts."}
    documents, left_out = unpack("ChatExport_2026-06-13.zip", members)
    assert documents == [("ChatExport_2026-06-13/result.json", "telegram")]
    assert "allergies.txt (sent in a chat" in left_out


def test_telegram_json_wins_over_html() -> None:
    page = (
        '<div class="page_wrap"><div class="message default" id="message1"><div class="text">I love hiking</div></div>'
    )
    members = {"DataExport/result.json": TELEGRAM, "DataExport/chats/chat_001/messages.html": page}
    documents, left_out = unpack("DataExport.zip", members)
    assert documents == [("DataExport/result.json", "telegram")]
    assert left_out == Containing("messages.html (", "JSON")


@pytest.mark.parametrize(
    ("name", "members", "source"),
    [
        (
            "twitter-2026.zip",
            {"data/tweets.js": TWEETS, "data/README.txt": "I love data.", "data/like.js": "x"},
            "twitter",
        ),
        (
            "package.zip",
            {"messages/c1118000000000000099/messages.csv": OWN_WORDS, "README.txt": "I love this package."},
            "discord",
        ),
        ("WhatsApp Chat - Ben Hall.zip", {"_chat.txt": CHAT, "00000012-allergies.txt": "I hate nuts."}, "whatsapp"),
        (
            "Complete_LinkedInDataExport.zip",
            {"Profile.csv": "First Name,Last Name,Headline\nAna,Sousa,Baker\n"},
            "linkedin",
        ),
    ],
)
def test_media_does_not_affect_parsed_export(name: str, members: dict[str, str | bytes], source: str) -> None:
    """A small zip is kept unchanged, which preserves its hash. A large one is repacked."""
    small = make_zip(members)
    large = make_zip(members | {"data/media/1.mp4": PICTURE})
    [part] = Unpacker(name, io.BytesIO(small), LIMIT).iter_files()
    assert (part.name, part.data) == (name, small)
    [part] = Unpacker(name, io.BytesIO(large), LIMIT).iter_files()
    assert len(part.data) < 1_000
    assert parse_file(name, part.data, make_parse_options()) == parse_file(name, small, make_parse_options())
    assert parse_file(name, small, make_parse_options()).source == source


def test_zip_members_go_to_matching_parsers() -> None:
    members = {
        "mine/WhatsApp Chat with Ben.txt": CHAT,
        "mine/notes.md": "I love tea.",
        "mine/cv.pdf": pdf(["Ana bakes bread"]),
        "mine/ana.ics": calendar(),
        "mine/cabin.zip": make_zip({"ChatExport/result.json": TELEGRAM}),
        "__MACOSX/mine/._notes.md": "x",
        "mine/.DS_Store": "x",
        "mine/letter.pages": "x",
    }
    documents, left_out = unpack("mine.zip", members)
    assert dict(documents) == {
        "mine/WhatsApp Chat with Ben.txt": "whatsapp",
        "mine/notes.md": "text",
        "mine/cv.pdf": "pdf",
        "mine/ana.ics": "calendar",
        "ChatExport/result.json": "telegram",
    }
    assert left_out == "Left out of 'mine.zip': letter.pages (unsupported file type)."


def test_generated_readme_is_skipped() -> None:
    members = {"README.txt": "I love this package.", "messages/c1/messages.json": "[]", "account/user.json": "{}"}
    with pytest.raises(RejectedInputError, match=r"README\.txt \(generated") as rejected:
        unpack("package.zip", members)
    assert rejected.value.code == "unsupported_type"


def test_bomb_and_encrypted_member_do_not_block_others() -> None:
    bomb = b"I love tea. " * (30 * MB // 12)
    locked = bytearray(make_zip({"a.md": "I love tea.", "b.md": "I love rice."}))
    packed = make_zip({"bomb.txt": bomb, "good.md": "I love tea."})
    upload = Unpacker("a.zip", io.BytesIO(packed), 100 * MB)
    assert [(part.name, part.error and part.error.code) for part in upload.iter_files()] == [
        ("bomb.txt", "too_large"),
        ("good.md", None),
    ]
    locked[locked.index(b"PK\x01\x02") + 8] |= 1  # the first member's flags in the directory
    upload = Unpacker("b.zip", io.BytesIO(locked), LIMIT)
    assert [(part.name, part.error and part.error.code) for part in upload.iter_files()] == [
        ("a.md", "encrypted"),
        ("b.md", None),
    ]


def test_oversized_member_is_rejected_alone() -> None:
    upload = Unpacker("a.zip", io.BytesIO(make_zip({"a.md": "tea " * LIMIT, "b.md": "I love tea."})), LIMIT)
    assert [(part.name, part.error and part.error.code) for part in upload.iter_files()] == [
        ("a.md", "too_large"),
        ("b.md", None),
    ]


def mailbox(mails: int) -> bytes:
    """Build a Google Takeout mailbox in which each mail has a picture that is larger than its words."""
    picture = b64encode(os.urandom(40_000)).decode()
    return "".join(
        f"From {number}@xxx Sat Jun 13 19:25:10 +0000 2026\r\nX-GM-THRID: {number}\r\nFrom: Ana <ana@mail.example>\r\n"
        f'Message-ID: <{number}@x>\r\nContent-Type: multipart/mixed; boundary="0000ab"\r\n\r\n--0000ab\r\n'
        f"Content-Type: text/plain\r\n\r\nI love hill {number}.\r\n--0000ab\r\n"
        f"Content-Type: image/png; name=hill.png\r\nContent-Transfer-Encoding: base64\r\n\r\n"
        f"{picture}\r\n--0000ab--\r\n\r\n"
        for number in range(mails)
    ).encode()


@pytest.mark.slow
@pytest.mark.parametrize("is_zipped", [False, True])
def test_large_mailbox_is_split(is_zipped: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(mailboxes, "_BLOCK_BYTES", 70_000)
    mails = mailbox(400)
    data = make_zip({"Takeout/Mail/All mail.mbox": mails}) if is_zipped else mails
    documents, rejections = parse_all(
        "All mail.mbox" if not is_zipped else "takeout.zip", data, make_parse_options(limit_bytes=LIMIT)
    )
    items = [item for document in documents for item in document.items]
    assert [item.text for item in items] == [f"I love hill {number}." for number in range(400)]
    assert "(attached: hill.png)" in documents[0].text
    assert rejections == []
    assert [PurePosixPath(document.name).name for document in documents[:2]] == [
        "All mail.mbox",
        "All mail (part 2).mbox",
    ]


def test_too_many_members_are_rejected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(unpacking, "MAX_PARTS", 3)
    with pytest.raises(RejectedInputError, match="holds more than 3 files"):
        unpack("many.zip", {f"{number}.md": "I love tea." for number in range(4)})


def test_zip_based_document_is_not_unpacked() -> None:
    [part] = Unpacker("cv.pages", io.BytesIO(make_zip({"word/notes.txt": "I love tea."})), LIMIT).iter_files()
    assert part.error is not None
    assert (part.error.code, str(part.error)) == ("unsupported_type", Containing("cv.pages"))


@pytest.mark.parametrize("data", ['{"zoom": 11}', '{"messages": [{"role": "user", "content": "Which knot?"}]}'])
@pytest.mark.parametrize("place", ["Maps/view.json", "saved.json"])
def test_notes_beside_data_or_a_saved_conversation_are_read(place: str, data: str) -> None:
    notes = {"Health.md": "Sesame closes my throat.", "Maps/README.md": "I love maps."}
    documents, _ = unpack("vault.zip", notes | {place: data})
    assert dict(documents).keys() >= notes.keys()


@pytest.mark.parametrize("folder", ["Keep", "Google Notizen"])
def test_the_notes_in_a_takeout_are_not_taken_for_generated_pages(folder: str) -> None:
    page = '<html><body><div class="content">Sesame closes my throat.</div></body></html>'
    note = f"Takeout/{folder}/Health"
    members = {"Takeout/archive_browser.html": page, f"{note}.html": page, f"{note}.json": '{"title": "Health"}'}
    documents, _ = unpack("takeout.zip", members)
    assert documents == [(f"{note}.html", "website")]
