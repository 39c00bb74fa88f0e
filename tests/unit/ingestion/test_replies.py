"""The extractor is shown what a message answers, in each format that records it."""

import json

import pytest

from ingestion.extraction.llm import trim_context
from ingestion.parsers.registry import parse_file
from memory.erasure.payloads import dump_event
from memory.erasure.sentences import SentenceRedactor
from tests.unit.ingestion.uploads import REPORTED, item_versions, make_upload, read_reply
from tests.unit.parsers.builders import make_parse_options

ASKED = "Can you do 16 March 2027?"
OTHER = "Can you do 17 March 2027?"
NO = "No, I can't."
BEN = "Ben Hall <ben@mail.example>"
SELF = "Ana Sousa <ana@mail.example>"
CHAT = [(1, "Ben Hall", ASKED), (2, "Ben Hall", OTHER), (3, "Ana Sousa", NO)]


def write_slack(*messages: tuple[str, str, int | None]) -> str:
    """Write a Slack export from each message's author, its text, and the index of its thread's root."""
    records = []
    for index, (author, text, root) in enumerate(messages):
        record = {"type": "message", "user": author, "user_profile": {"real_name": author}, "text": text}
        thread = {} if root is None else {"thread_ts": f"{1791190800 + root}.000100"}
        records.append(record | thread | {"ts": f"{1791190800 + index}.000100"})
    return json.dumps(records)


def write_telegram(**reply: object) -> str:
    messages: list[dict[str, object]] = [
        {"id": id, "date": f"2026-03-01T10:0{id}:00", "from": who, "text": text} for id, who, text in CHAT
    ]
    messages[-1] |= reply
    return json.dumps({"type": "private_group", "id": 7, "messages": messages})


def write_telegram_topics() -> str:
    chat = json.loads(write_telegram())
    for message, topic in zip(chat["messages"], (8, 9, 8), strict=True):
        message["reply_to_message_id"] = topic
    created = {"type": "service", "action": "topic_created", "date": "2026-03-01T09:00:00", "text": ""}
    chat["messages"][:0] = [created | {"id": 8}, created | {"id": 9}]
    return json.dumps(chat)


def write_telegram_page() -> str:
    reply = '<div class="reply_to details">In reply to <a href="#go_to_message1">this message</a></div>'
    return '<div class="page_wrap">' + "".join(
        f'<div class="message default" id="message{id}"><div class="date" title="01.03.2026 10:0{id}:00"></div>'
        f'<div class="from_name">{who}</div>{reply * (text == NO)}<div class="text">{text}</div></div>'
        for id, who, text in CHAT
    )


def write_discord() -> str:
    common = {"type": "Default", "timestamp": "2026-03-01T10:00:00Z"}
    messages = [common | {"id": str(id), "author": {"name": who}, "content": text} for id, who, text in CHAT]
    messages[-1] |= {"type": "Reply", "reference": {"messageId": "1"}}
    return json.dumps({"guild": {}, "channel": {}, "messages": messages})


def write_discord_page() -> str:
    link = f"""<span class=chatlog__reply-link onclick="scrollToMessage(event,'{10**18 + 1}')">Click to see</span>"""
    return "".join(
        f"<div class=chatlog__message-container data-message-id={10**18 + id}>{link * (text == NO)}"
        f"<span class=chatlog__author>{who}</span><div class=chatlog__content>{text}</div></div>"
        for id, who, text in CHAT
    )


def write_signal(quote: str) -> str:
    messages = [{"date": f"2026-03-01T10:0{id}:00", "sender": who, "body": text} for id, who, text in CHAT]
    messages[-1] |= {"sender": "Me", "quote": f"\n\n> {quote}\n\n"}
    return "\n".join(map(json.dumps, messages))


def write_imessage() -> str:
    return (
        f"Mar 01, 2026 10:01:00 AM\nBen\n{ASKED}\n    Mar 01, 2026 10:03:00 AM\n    Me\n    {NO}\n\n"
        f"Mar 01, 2026 10:02:00 AM\nBen\n{OTHER}\n\n"
        f"Mar 01, 2026 10:03:00 AM\nMe\n{NO}\nThis message responded to an earlier message.\n"
    )


def write_imessage_page() -> str:
    def bubble(minute: int, who: str, text: str, rest: str = "", id: str = "") -> str:
        return (
            f'<div class="message"{id}><span class="timestamp">Mar 01, 2026 10:0{minute}:00 AM</span>'
            f'<span class="sender">{who}</span><span class="bubble">{text}</span>{rest}</div>'
        )

    nested = f'<div class="replies"><div class="reply" id="A">{bubble(3, "Me", NO)}</div></div>'
    repeated = bubble(3, "Me", NO, '<span class="reply_context">A reply.</span>', ', id="r-A"')
    return bubble(1, "Ben", ASKED, nested) + bubble(2, "Ben", OTHER) + repeated


def write_mail(body: str, sender: str = SELF, id: int = 3, parent: int = 1) -> str:
    return (
        f"From x@mail.example Sun Mar  1 10:00:00 2026\nFrom: {sender}\nTo: {BEN if sender == SELF else SELF}\n"
        f"Subject: Re: Trip\nDate: Sun, 1 Mar 2026 10:0{id}:00 +0000\nMessage-ID: <{id}@x>\n"
        f"In-Reply-To: <{parent}@x>\n\n{body}\n\n"
    )


REPLIES = {
    "slack.json": write_slack(("Ben", ASKED, 0), *[("Cleo", "Yes.", 0)] * 5, ("Ben", OTHER, None), ("Ana", NO, 0)),
    "slack-channel.json": write_slack(("Ben", "Hi", 0), ("Ben", ASKED, None), ("Cleo", OTHER, 0), ("Ana", NO, None)),
    "slack-new-question.json": write_slack(("Ben", OTHER, 0), ("Cleo", ASKED, 0), ("Ana", NO, 0)),
    "telegram.json": write_telegram(reply_to_message_id=1),
    "telegram-topics.json": write_telegram_topics(),
    "telegram.html": write_telegram_page(),
    "discord.json": write_discord(),
    "discord.html": write_discord_page(),
    "signal.json": write_signal(ASKED),
    "signal-cut-short.json": write_signal("Can you do 16 M..."),
    "imessage.txt": write_imessage(),
    "imessage.html": write_imessage_page(),
    "thread.mbox": write_mail(ASKED, BEN, 1, 0) + write_mail(OTHER, BEN, 2, 0) + write_mail(NO),
}


def test_slack_thread() -> None:
    reply = read_reply("slack-thread.zip", (REPORTED / "slack-thread.zip").read_bytes())
    assert (reply.question, reply.context) == (ASKED, "")


@pytest.mark.parametrize("name", REPLIES)
def test_reply_is_read_with_what_it_answers(name: str) -> None:
    reply = read_reply(name, REPLIES[name])
    assert (reply.text, reply.question) == (NO, ASKED)


@pytest.mark.parametrize(
    "content",
    [
        write_slack(("Ben", OTHER, None), ("Ana", NO, -9)),
        write_telegram(reply_to_message_id=99),
        write_telegram(reply_to_message_id=1, reply_to_peer_id="channel8"),
        write_signal("Can you do..."),
        write_mail(OTHER, BEN, 2, 0) + write_mail(NO),
    ],
    ids=["no root", "no parent", "another chat", "ambiguous quote", "mailbox"],
)
def test_no_question_is_guessed(content: str) -> None:
    reply = read_reply("export.json", content)
    assert "March" not in reply.question + reply.context


def test_reply_in_an_imessage_page_is_not_joined_to_the_message_before_it() -> None:
    document = parse_file("chat.html", write_imessage_page().encode(), make_parse_options())
    assert [item.text for item in document.items] == [ASKED, NO, OTHER]


def test_post_on_x_is_read_with_the_post_that_it_continues() -> None:
    posts = [{"id_str": str(10**18 + id), "full_text": text} for id, _, text in CHAT]
    posts[-1]["in_reply_to_status_id_str"] = posts[0]["id_str"]
    reply = read_reply("tweets.js", "window.YTD.tweets.part0 = " + json.dumps([{"tweet": post} for post in posts]))
    assert ASKED in reply.context
    assert OTHER not in reply.context


def test_old_reply_keeps_a_parent_that_is_no_question() -> None:
    chat = write_slack(
        ("Ben", "The audit is on 16 March.", 0), ("Ana", "I am in hospital for the whole of that day.", 0)
    )
    assert trim_context(read_reply("day.json", chat)).question == "The audit is on 16 March."


def test_erasing_a_sentence_reaches_the_replies_that_quote_it() -> None:
    mail = write_mail(f"{NO}\n\n> {ASKED}")
    [version] = item_versions(parse_file("a.eml", mail.encode(), make_parse_options()), make_upload())
    stored = dump_event(version.events[0].event)
    assert ASKED in str(stored)
    assert ASKED not in str(SentenceRedactor([ASKED]).redact(stored, near=False))
