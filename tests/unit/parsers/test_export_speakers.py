"""In an export, words whose speaker is not recognised never go to the previous speaker or to the uploader."""

import json
from typing import Any

import pytest

from ingestion.parsers.base import ParsedDocument, RejectedInputError
from parley.text.block_quotes import find_block_quotes
from tests.unit.parsers.chats import list_messages, parse_chat
from tests.unit.parsers.samples.chat_pages import telegram, telegram_message, text
from tests.unit.parsers.sources import list_own_texts, pack

ANA = "Ana Sousa"
BEN = "Ben Hall"
SAILING = "I love sailing."
PEANUTS = "I am allergic to peanuts."
STAMP = "13/06/2026, 21:41 - "


def assert_only_sailing_is_own(document: ParsedDocument) -> None:
    own = ""
    for words in list_own_texts(document, ANA):
        foreign = find_block_quotes(words)
        own += "".join(char for at, char in enumerate(words) if not any(start <= at < end for start, end in foreign))
    assert SAILING in own
    assert PEANUTS not in own


def parse_whatsapp(lines: str) -> ParsedDocument:
    opening = f"{STAMP}{ANA}: Hello\n{STAMP}Cleo: Any wishes?\n{STAMP}{ANA}: {SAILING}\n"
    return parse_chat("WhatsApp Chat.txt", f"{opening}{lines}\n{STAMP}Cleo: Thanks\n")


@pytest.mark.parametrize("name", ["WhatsApp Chat.txt", "chat.txt"])
@pytest.mark.parametrize("stamp", [STAMP, "[13.06.26, 21:41:05] "])
def test_whatsapp_lines_with_no_space_after_the_colon(name: str, stamp: str) -> None:
    messages = [(ANA, SAILING), (BEN, f"Note: {PEANUTS}\nReally."), (ANA, "10:30 is fine"), ("+49 151 23", "ok")]
    document = parse_chat(name, "".join(f"{stamp}{author}:{words}\n" for author, words in messages))
    assert list_messages(document) == messages


@pytest.mark.parametrize(
    ("header", "author"),
    [
        (f"{STAMP}{BEN}:", BEN),
        (f"{STAMP}{BEN}\uff1a", BEN),
        (f"{STAMP}~\u202fMe: ", "Me"),
        (f"{STAMP}🦊: ", "🦊"),
        (f"{STAMP}Ben :): ", "Ben :)"),
        (f"{STAMP}\u200e: ", ""),
        (f"{STAMP}~: ", ""),
        (f"{STAMP}Ben 6'2\": ", ""),
        (f"{STAMP}Ben who left: ", ""),
        (f"{STAMP}{'Ben ' * 30}: ", ""),
        (f"14/06/2026, 21:41 - {BEN}: ", BEN),
        (f"6/13/26, 9:41 PM - {BEN}: ", BEN),
        (f"[13/06/2026, 21:41:30] {BEN}: ", BEN),
        ("[13/06/2026, 21:41:30] Me: ", ""),
        (f"13.6.2026 klo 21.41 - {BEN}: ", BEN),
    ],
)
def test_whatsapp_header_ends_the_previous_message(header: str, author: str) -> None:
    document = parse_whatsapp(f"{header}Sorry.\n\n{PEANUTS}")
    assert_only_sailing_is_own(document)
    assert [item.author for item in document.items if PEANUTS in item.text] == [author]


def parse_telegram(**fields: Any) -> ParsedDocument:
    first = {"id": 1, "date": "2026-06-13T21:41:00", "from": ANA, "from_id": "user1", "text": SAILING}
    return parse_chat("result.json", json.dumps({"id": 7, "messages": [first, first | {"id": 2} | fields]}))


def parse_telegram_page(message: str) -> ParsedDocument:
    return parse_chat("messages.html", telegram(telegram_message(1, ANA, text(SAILING)), message))


@pytest.mark.parametrize("question", ["Any allergies?", ["Any ", {"type": "bold", "text": "allergies?"}]])
def test_telegram_polls(question: object) -> None:
    answers = [{"text": PEANUTS, "voters": 2, "chosen": False}, {"text": "None", "voters": 1, "chosen": True}]
    poll = (
        '<div class="media_poll"><div class="question bold">Any allergies?</div>'
        f'<div class="answer">- {PEANUTS} <span class="details">2 votes</span></div>'
        '<div class="answer">- None <span class="details">1 vote, chosen vote</span></div></div>'
    )
    for document in (
        parse_telegram(text="", poll={"question": question, "answers": answers}),
        parse_telegram_page(telegram_message(2, "", poll)),
    ):
        assert list_messages(document)[1] == (
            ANA,
            f"Any allergies?\n> - {PEANUTS} (2 votes)\n> - None (1 vote, chosen vote)",
        )
        assert_only_sailing_is_own(document)


@pytest.mark.parametrize("fields", [{"from": None, "from_id": "user2"}, {"forwarded_from": None}])
def test_telegram_deleted_account(fields: dict[str, Any]) -> None:
    assert_only_sailing_is_own(parse_telegram(text=PEANUTS, **fields))


@pytest.mark.parametrize(
    "message",
    [
        telegram_message(2, " ", text("Hi")) + telegram_message(3, "", text(PEANUTS)),
        telegram_message(2, "Deleted Account", "") + telegram_message(3, "", text(PEANUTS)),
        telegram_message(2, "", f'<div class="forwarded body">{text(PEANUTS)}</div>'),
    ],
    ids=["blank name", "deleted account", "forwarded"],
)
def test_telegram_joined_message(message: str) -> None:
    assert_only_sailing_is_own(parse_telegram_page(message))


@pytest.mark.parametrize("author", ["", " ", " \u200b", " Deleted User", f" {ANA}\n{{Forwarded Message}}"])
def test_discord_text(author: str) -> None:
    preamble = f"{'=' * 62}\nGuild: Club\nChannel: general\n{'=' * 62}\n\n"
    stamp = "[13/06/2026 21:41]"
    assert_only_sailing_is_own(
        parse_chat("club.txt", f"{preamble}{stamp} {ANA}\n{SAILING}\n\n{stamp}{author}\n{PEANUTS}\n")
    )


@pytest.mark.parametrize("header", ["", '<span class="chatlog__author"></span>'])
def test_discord_group_without_an_author(header: str) -> None:
    group = (
        '<div class="chatlog__message-group"><div class="chatlog__message-container" data-message-id="{}">'
        '{}<div class="chatlog__content">{}</div></div></div>'
    )
    own = group.format(10**18, f'<span class="chatlog__author">{ANA}</span>', SAILING)
    assert_only_sailing_is_own(parse_chat("club.html", own + group.format(10**18 + 1, header, PEANUTS)))


def test_signal_message_without_a_sender() -> None:
    first = {"date": "2026-06-13T21:41:00", "sender": "Me", "body": SAILING, "quote": PEANUTS}
    document = parse_chat("data.json", "\n".join(map(json.dumps, [first, first | {"sender": "", "body": PEANUTS}])))
    assert_only_sailing_is_own(document)
    assert f"somebody: {PEANUTS}" in document.text


@pytest.mark.parametrize(
    "rest",
    [
        "{0}\n\n{1}",
        "{0}\nMe\nAttachment missing!\n\n{0} Ben renamed the conversation to {1}",
        "    {0}\n    Ben\n    {1}",
    ],
    ids=["no sender", "notice after a picture", "nested reply"],
)
def test_imessage(rest: str) -> None:
    stamp = "Jun 13, 2026  9:41:00 PM"
    document = parse_chat("Club.txt", f"{stamp}\nMe\n{SAILING}\n\n{rest.format(stamp, PEANUTS)}\n")
    assert_only_sailing_is_own(document)
    assert f"me: {PEANUTS}" not in document.text


@pytest.mark.parametrize(
    "fields",
    [
        {"text": "Look", "attachments": [{"is_share": True, "author_name": BEN, "text": PEANUTS}]},
        {"text": f"&gt; {PEANUTS}\nNoted."},
        {"text": PEANUTS, "user": "U9"},
    ],
    ids=["shared", "quoted", "unknown user"],
)
def test_slack(fields: dict[str, Any]) -> None:
    first = {"type": "message", "user": "U1", "ts": "1781379660.000100", "text": SAILING}
    day = json.dumps([first, first | {"ts": "1781379670.000100"} | fields])
    users = json.dumps([{"id": "U1", "real_name": ANA}])
    document = parse_chat("slack.zip", pack({"users.json": users, "general/2026-06-13.json": day}))
    assert_only_sailing_is_own(document)
    assert PEANUTS in document.text


def test_log_is_read_only_if_it_is_a_chat() -> None:
    document = parse_chat("club.log", f"[21:41] <ana> {SAILING}\n[21:42] <ben> {PEANUTS}\n")
    assert SAILING in document.text
    with pytest.raises(RejectedInputError, match="unsupported"):
        parse_chat("server.log", "[21:41] INFO: Started\n[21:42] ERROR: Stopped\n")


def write_mail(sender: str, body: str, envelope: str = "From list Sat Jun 13 21:41:00 2026") -> str:
    return f"{envelope}\nFrom: {sender}\nSubject: Re: Trip\nMessage-ID: <{len(body)}@mail.example>\n\n{body}\n\n"


@pytest.mark.parametrize(
    ("address", "author"),
    [
        ("ana@mail.example", f"{ANA} (@ana@mail.example)"),
        ("ana at mail.example", f"{ANA} (@ana@mail.example)"),
        ("@n@ @end|ng |rom m@||@ex@mp|e", ANA),
        ("|n|o @end|ng |rom m@||@ex@mp|e", ANA),
    ],
)
def test_pipermail_archive(address: str, author: str) -> None:
    document = parse_chat("2026-June.txt", write_mail(f"{address} ({ANA})", SAILING) + write_mail("", PEANUTS))
    assert list_messages(document) == [(author, SAILING), ("", PEANUTS)]
    assert_only_sailing_is_own(document)


@pytest.mark.parametrize("envelope", ["From ", "From - ", "From ben Sat Jun 13 21:41:00 2026 UTC"])
def test_mbox_separator_without_a_final_year(envelope: str) -> None:
    mailbox = write_mail(ANA, SAILING, envelope) + write_mail(BEN, PEANUTS, envelope)
    assert list_messages(parse_chat("Inbox.mbox", mailbox)) == [(ANA, SAILING), (BEN, PEANUTS)]
