"""Parley's own parsers pass the contract of a plug-in, and the right one wins where several accept a file."""

import json
from collections.abc import Mapping

import pytest

from ingestion.parsers.base import Parser
from ingestion.parsers.registry import find_parser
from parley.plugins import list_plugins, load_plugin
from parley.testing.parsers import ParserContract
from tests.hostile import SAMPLES
from tests.unit.parsers.builders import calendar, pdf
from tests.unit.parsers.outlook import msg
from tests.unit.parsers.samples import chat_exports, chat_pages, linkedin_page, whatsapp
from tests.unit.parsers.sources import docx

PROFILE = {"user_profile": {"real_name": "Ben Hall"}}
FILES = dict(SAMPLES) | {
    "letter.docx": docx("I love lakes."),
    "letter.msg": msg({"001A": "IPM.Note", "1000": "I love lakes.", "0C1A": "Ana"}),
    "José_12.json": json.dumps(chat_exports.ENCRYPTED).encode(),
    "2026-06-13.json": json.dumps([message | PROFILE for message in chat_exports.SLACK_DAY]).encode(),
    "notes.txt": b"I love lakes.",
    "page.html": b"<p>I love lakes.</p>",
}
SAMPLE_NAMES = {
    "assistant-json": ["assistant.json"],
    "assistant-text": ["assistant.md"],
    "calendar-csv": ["Calendar.CSV"],
    "captions": ["meeting.vtt"],
    "claude-memory": ["memories.json"],
    "contacts": ["contacts.vcf"],
    "copilot": ["copilot.csv"],
    "discord-html": ["general.html"],
    "discord-json": ["general.json"],
    "discord-package": ["messages.csv"],
    "discord-text": ["general.txt"],
    "email": ["letter.eml", "inbox.mbox", "letter.msg"],
    "gemini-page": ["gemini.html"],
    "google-calendar": ["primary.json"],
    "icalendar": ["home.ics"],
    "imessage-html": ["Ben Hall.html"],
    "imessage-text": ["Ben Hall.txt"],
    "linkedin-export": ["linkedin.zip", "Positions.csv"],
    "linkedin-page": ["ana.html"],
    "meeting-json": ["meeting.json"],
    "messenger-html": ["message_1.html"],
    "messenger-json": ["message_1.json", "José_12.json"],
    "office": ["notes.rtf", "letter.docx"],
    "pdf": ["letter.pdf"],
    "ratings": ["reviews.json"],
    "signal": ["Ben Hall/data.json"],
    "slack": ["Lake People Slack export.zip", "2026-06-13.json"],
    "sms": ["sms.xml"],
    "table": ["costs.csv", "goodreads.csv"],
    "telegram-html": ["messages.html"],
    "telegram-json": ["result.json", "account.json"],
    "text": ["notes.md", "notes.txt", "meeting.txt"],
    "twitter-api": ["tweets.json"],
    "twitter-archive": ["twitter.zip", "tweets.js"],
    "web-page": ["post.html", "page.html"],
    "whatsapp": ["WhatsApp Chat with Ben.txt", "chat.zip"],
    "zoom-chat": ["talk.txt"],
}
SANDBOXED = ("captions", "contacts", "icalendar", "office", "pdf")


@pytest.mark.usefixtures("inline_sandbox")
class TestOwnParsers(ParserContract):
    @pytest.fixture(params=SAMPLE_NAMES)
    def plugin_name(self, request: pytest.FixtureRequest) -> str:
        return request.param

    @pytest.fixture
    def samples(self, plugin_name: str) -> Mapping[str, bytes]:
        return {name: FILES[name] for name in SAMPLE_NAMES[plugin_name]}

    @pytest.fixture
    def damaged_copies(self, plugin_name: str) -> int:
        """Leave the garbling to test_hostile_files.py where a file may need the sandbox's limits."""
        return 0 if plugin_name in SANDBOXED else 150


def test_every_parser_has_samples() -> None:
    need_programs = {"picture", "voice-note"}  # See test_media.py.
    assert set(list_plugins("parley.parsers")) - SAMPLE_NAMES.keys() == {*need_programs, "unsupported-chat"}


CONVERSATION = '[{"role": "user", "content": "Hello", "speaker": "Ana", "text": "Hello"}]'
TURNS = "\nYou said:\nHello\n\nChatGPT said:\nHello\n"


@pytest.mark.parametrize(
    ("winner", "loser", "name", "data"),
    [
        ("pdf", "office", "letter.docx", FILES["letter.pdf"]),
        ("pdf", "icalendar", "letter.ics", pdf(["BEGIN:VCALENDAR"])),
        ("office", "email", "page.doc", FILES["letter.eml"]),
        ("email", "icalendar", "invitation.eml", b"From: ana@mail.example\nSubject: Hi\n\n" + calendar()),
        ("email", "imessage-html", "a.eml", b"From: ana@mail.example\nSubject: Hi\n\n" + FILES["Ben Hall.html"]),
        ("telegram-html", "unsupported-chat", "messages.html", chat_pages.TELEGRAM.encode()),
        ("linkedin-page", "web-page", "ana.html", linkedin_page.MEMBER.encode()),
        ("unsupported-chat", "web-page", "messages.html", FILES["page.html"]),
        ("web-page", "assistant-json", "https://ana.example/blog", f"<html><script>{CONVERSATION}".encode()),
        ("whatsapp", "assistant-text", "WhatsApp Chat with Ben.txt", (whatsapp.ANDROID_US + TURNS).encode()),
        ("assistant-json", "meeting-json", "talk.json", CONVERSATION.encode()),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_the_order_decides_between_two_that_accept_a_file(winner: str, loser: str, name: str, data: bytes) -> None:
    assert load_plugin("parley.parsers", loser, Parser).can_parse(name, data)
    assert type(find_parser(name, data)) is type(load_plugin("parley.parsers", winner, Parser))
