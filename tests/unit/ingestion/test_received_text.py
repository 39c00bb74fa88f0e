"""Text that the person only pasted, received or saved stays out of their profile."""

import json

import pytest

from ingestion.events.items import DocumentItems
from ingestion.events.statements import collect_sources
from ingestion.events.upload import UploadContext
from ingestion.extraction.job import LlmExtractor
from offline.extraction.extractor import OfflineExtractor
from parley.profile.extraction import Author, SourceText
from tests.fakes.extraction import ScriptedExtraction, claim
from tests.unit.parsers.builders import NOW, four_letter_pieces
from tests.unit.parsers.chats import parse_chat

ANA = Author(uid="ana", name="Ana Sousa")
TEXT = "I love golf. I am allergic to peanuts."
KEYS = ["preference:golf", "allergy:peanut"]


def make_message(layout: str) -> SourceText:
    return SourceText(text=layout.format(TEXT), written_at=NOW, to_twin=True)


def make_mail(sender: str, to: str, body: str, header: str = "Subject: Hello") -> str:
    envelope = "From x@example Mon Mar  2 10:00:00 2026\nDate: Mon, 2 Mar 2026 10:00:00 +0000"
    return f"{envelope}\nFrom: Ana Sousa <{sender}>\nTo: {to}\n{header}\n\n{body}\n\n"


def extract_keys(*sources: SourceText) -> list[str]:
    return [statement.statement.value.key for statement in OfflineExtractor().extract_sync(sources, ANA).statements]


def import_keys(name: str, text: str) -> list[str]:
    document = parse_chat(name, text)
    upload = UploadContext(person=ANA, sha256="0" * 64, name=name, size=1, uploaded_at=NOW)
    items = DocumentItems(document, upload, four_letter_pieces)
    return extract_keys(*collect_sources(document, upload), *filter(None, map(items.build_source, document.items)))


@pytest.mark.parametrize(
    "layout",
    [
        "Ben sent me this:\n\nHello.\n\n{}\n\nBen",
        "Got this from Ben:\n{}",
        "My sister's profile:\n\n{}",
        "Can you summarise this article?\n\n{}",
        "Übersetze bitte:\r\n\r\n{}",
        "Hi all,\n\n{}\n\nBest,\nBen Hall",
        "[10:32, 31/12/2025] Zbigniew: Hello\n{}",
        "<document>\n{}\n</document>\nSummarise",
    ],
)
def test_pasted_text_is_not_recorded(layout: str) -> None:
    message = make_message(layout)
    assert extract_keys(message) == []
    assert import_keys("conversations.json", json.dumps([{"role": "user", "content": message.text}])) == []


@pytest.mark.parametrize(
    "layout",
    [
        "A few things about me:\n\n{}",
        "Hello.\n\n{}",
        "Where shall we go? {}",
        "Please note:\n\n- {}",
        "{}\n\nBest,\nAna",
        "{} See you, Ben",
    ],
)
def test_own_text_in_similar_layouts_is_recorded(layout: str) -> None:
    assert extract_keys(make_message(layout)) == KEYS


async def test_a_scripted_llm_decides_an_unclear_layout_but_cannot_confirm() -> None:
    extractor = LlmExtractor(ScriptedExtraction([claim("like", "love golf", "golf", status="confirmed")]))
    [found] = (await extractor.extract([make_message("Any ideas?\n\n{}")], ANA)).statements
    assert found.statement.status == "suggested"


@pytest.mark.parametrize(
    "layout",
    [
        '---\ntitle: Life\nsource: "https://blog.example/life"\n---\n\n{}',
        "# Life\n\n- Author: [[Ben Hall]]\n\n## Highlights\n- {}",
        "Life (Ben Hall)\n- Your Highlight on page 3 | Location 4-5\n\n{}\n==========\n",
        "{}\n\n— Ben",
    ],
)
def test_saved_text_is_not_recorded(layout: str) -> None:
    assert import_keys("saved.md", layout.format(TEXT)) == []


@pytest.mark.parametrize(
    ("sender", "header"),
    [
        ("stranger@ads.example", "X-Gmail-Labels: Trash"),
        ("stranger@ads.example", "X-Gmail-Labels: Spam"),
        ("ana@mail.example", "Authentication-Results: mx.example; dmarc=fail"),
        ("ana@mail.example", "Auto-Submitted: auto-generated"),
        ("ana@mail.example", "X-MS-Exchange-Organization-SCL: 6"),
    ],
)
def test_mail_received_under_the_persons_name_is_not_theirs(sender: str, header: str) -> None:
    sent = make_mail("ana@mail.example", "ben@mail.example", "I love sailing.")
    assert import_keys("all.mbox", sent + make_mail(sender, "ana@mail.example", TEXT, header)) == ["preference:sailing"]
