"""Rendering of CSV tables and attribution of form responses."""

import pytest

from ingestion.events.statements import collect_sources
from ingestion.events.upload import UploadContext
from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.registry import parse_file
from parley.events.twin import PreferenceStated
from parley.journal import select_events
from parley.profile.extraction import Author
from tests.file_events import build_file_events
from tests.unit.parsers.builders import NOW, four_letter_pieces, make_parse_options

ANA = Author(uid="ana", name="Ana Sousa")


@pytest.mark.parametrize("border", [",", ";", "\t"])
def test_cells_are_labelled_by_column(border: str) -> None:
    table = "Item|In|Out\nStrings||31.40\nGig|200|\n".replace("|", border)
    assert parse_file("pot.csv", table.encode(), make_parse_options()).text.split("\n")[:2] == [
        "Item: Strings, Out: 31.40",
        "Item: Gig, In: 200",
    ]


def test_a_plain_table_is_left_to_an_llm() -> None:
    document = parse_file("guests.csv", b"Guest,Remark\nTom,I am vegan\n", make_parse_options())
    upload = UploadContext(
        person=Author(uid="ana", name="Ana"), sha256="ab" * 32, name="guests.csv", size=1, uploaded_at=NOW
    )
    [source] = collect_sources(document, upload)
    assert source.is_unattributed


def test_header_only_table_is_rejected() -> None:
    with pytest.raises(RejectedInputError, match="no rows"):
        parse_file("pot.csv", b"Item,In,Out\n", make_parse_options())


def extract_values(table: str) -> list[str]:
    """Return the allergens and amounts extracted when Ana uploads the table."""
    document = parse_file("form.csv", table.encode(), make_parse_options(names=(ANA.name,)))
    upload = UploadContext(person=ANA, sha256="ab" * 32, name="form.csv", size=1, uploaded_at=NOW)
    events = build_file_events(document, upload, four_letter_pieces)
    values = (event.statement.value.model_dump(mode="json") for event in select_events(events, PreferenceStated))
    return [found for value in values if (found := value.get("allergen") or value.get("amount"))]


@pytest.mark.parametrize(
    "table",
    [
        "Any allergies?,What is your budget?\nsesame,40 euros",
        "Question,Answer\nAny allergies?,sesame\nWhat is your budget?,40 euros",
        "Anything we should know?,Budget\nI am allergic to sesame.,40 euros",
        "Any allergies?,sesame\nWhat is your budget?,40 euros",
        "Question,Tom,Ana\nAny allergies?,eggs,sesame\nWhat is your budget?,90 euros,40 euros",
        "Your name,Any allergies?,What is your budget?\nAna Costa,eggs,90 euros\nAna Sousa,sesame,40 euros",
        "Timestamp,Name,Allergies,Budget\n2025-03-04 10:00,Ana Sousa,,\n2025-03-05 10:00,Ana Sousa,sesame,40 euros",
        "First name,Surname,Any allergies?,Budget\nAna,Costa,eggs,90 euros\nAna,Sousa,sesame,40 euros",
    ],
)
def test_only_own_form_responses_are_extracted(table: str) -> None:
    assert extract_values(table) == ["sesame", "40"]


@pytest.mark.parametrize(
    "table",
    [
        "Name,Any allergies?\nTom,eggs",
        "Child's name,Any allergies?\nTom,eggs",
        "Your name,Child's name,Child's allergies\nAna Sousa,,eggs",
        "Question,Answer\nWhat is your name?,Tom\nAny allergies?,eggs",
        "Any allergies?,What is your budget?\neggs,90 euros\nsesame,40 euros",
        "Name,Any allergies?\nAna,eggs\nAna,sesame",
        "Name,Who do you come with?,Any allergies?\nTom,Ana Sousa,eggs",
        "Name,Remark\nTom,Ana Sousa is allergic to eggs.\nAna Sousa,",
    ],
)
def test_ambiguous_responses_are_not_extracted(table: str) -> None:
    assert extract_values(table) == []


def test_form_text_is_independent_of_uploader() -> None:
    form = b"Timestamp,Name,Any allergies?\n2025-03-04 10:00,Tom,eggs\n2025-04-05 11:00,Ana,sesame"
    toms, anas = (parse_file("form.csv", form, make_parse_options(names=(name,))) for name in ("Tom", "Ana"))
    assert toms.text == anas.text
    assert [(item.author, f"{item.at:%F}") for item in anas.items] == [("Tom", "2025-03-04"), ("Ana", "2025-04-05")]


@pytest.mark.parametrize(("more", "own"), [("", ["Who: Ana, Dish: soup"]), ("\nTom,cake", [])])
def test_own_row_is_found_in_list_but_not_log(more: str, own: list[str]) -> None:
    document = parse_file(
        "list.csv", f"Who,Dish\nTom,pie\nAna,soup{more}".encode(), make_parse_options(names=(ANA.name,))
    )
    assert [item.text for item in document.items if item.author == "Ana"] == own


def test_long_column_name_stays_whole() -> None:
    column = "Foods that the kitchen at the summer camp by the lake must on no account serve"
    document = parse_file("a.csv", f"Tent,{column}\n4,peanuts\n5,fish\n".encode(), make_parse_options())
    assert f"{column}: peanuts" in document.text


def test_submission_time_may_be_in_the_afternoon() -> None:
    table = b"Timestamp,Name,Any allergies?\n2025-03-04 6:30 PM,Ana Sousa,sesame\n"
    (item,) = parse_file("form.csv", table, make_parse_options()).items
    assert str(item.at).startswith("2025-03-04 18:30")
