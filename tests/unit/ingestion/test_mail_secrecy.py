"""What a request for secrecy covers in a mail thread."""

import pytest

from ingestion.events.items import DocumentItems
from ingestion.parsers.registry import parse_file
from parley.profile.entries import Statement
from parley.profile.extraction import ExtractedStatement
from parley.profile.facts import PersonalFact
from tests.unit.ingestion.uploads import make_upload
from tests.unit.parsers.builders import NOW, four_letter_pieces, make_parse_options

THREAD = """\
From ana@example.org Mon May  4 09:00:00 2026
From: Ana Sousa <ana@example.org>
Date: Mon, 04 May 2026 09:00:00 +0000
Subject: News

I have an interview today.

From ana@example.org Mon May  4 20:00:00 2026
From: Ana Sousa <ana@example.org>
Date: Mon, 04 May 2026 20:00:00 +0000
Subject: News

I got the job. It starts in June. Don't tell the others.

The hall closes at four.
"""


@pytest.mark.parametrize("quote", ["The hall closes at four.", "I have an interview today."])
@pytest.mark.parametrize(("origin", "audience"), [("llm", "group"), ("offline", "self")])
def test_a_request_covers_nearby_words_only_without_an_llm(quote: str, origin: str, audience: str) -> None:
    document = parse_file("mail.mbox", THREAD.encode(), make_parse_options())
    items = DocumentItems(document, make_upload().replace(has_llm=origin == "llm"), four_letter_pieces)
    [mail] = [item for item in document.items if quote in item.text]
    statement = Statement(
        value=PersonalFact(text=quote), quote=quote, origin=origin, audience="group", stated_at=NOW, valid_from=NOW
    )
    start = mail.text.index(quote)
    extracted = ExtractedStatement(statement=statement, source=0, start=start, end=start + len(quote))

    imported, stated = items.build_version(mail, [extracted]).events

    assert stated.event.statement.audience == audience
    assert imported.event.confidential == (origin == "offline")
