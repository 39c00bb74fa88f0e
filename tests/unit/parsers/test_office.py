"""Office documents and spreadsheets."""

import pytest

from ingestion.parsers.base import RejectedInputError
from tests.unit.parsers.sources import OTHER, OWN, docx, edited_docx, ods, own_words, parse


def test_deleted_and_struck_out_text_is_not_read() -> None:
    document = parse("without-extension", edited_docx())
    assert own_words(document) == OWN
    assert document.skipped == {"Tracked deletions": 1, "Struck-out and hidden passages": 1}


def test_rtf() -> None:
    assert parse("a.rtf", r"{\rtf1\ansi I love {\b caf\'e9s}.}").text == "I love cafés."


def test_every_sheet_is_searchable_but_only_the_users_row_is_theirs() -> None:
    answers = [["Summer trip"], ["Name", "Anything else?"], ["Ben Hall", OTHER], ["Ana Sousa", OWN]]
    document = parse("a.ods", ods(Answers=answers, Costs=[["Item", "Price", "Paid"], ["Boat", "300"]]))
    assert OWN in own_words(document)
    assert OTHER not in own_words(document)
    assert "Item: Boat, Price: 300" in document.items[-1].text
    assert "Paid" in document.text


def test_a_single_cell_is_not_lost_as_a_header() -> None:
    assert OWN in parse("a.ods", ods(Notes=[[OWN]])).text


@pytest.mark.parametrize(("data", "code"), [(docx(OWN)[:200], "malformed"), (docx(), "no_text")], ids=["cut", "blank"])
def test_unreadable_document_is_rejected(data: bytes, code: str) -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse("a.docx", data)
    assert rejection.value.code == code
