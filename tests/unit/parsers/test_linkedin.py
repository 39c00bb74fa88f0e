# ruff: noqa: RUF001  tables are as wide as they are, and people write ranges with three kinds of dash
"""LinkedIn: the data export's tables and the saved page of a profile."""

import csv
import io
import zipfile
from datetime import UTC, date, datetime

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from ingestion.parsers import archives
from ingestion.parsers.base import ParsedDocument, RejectedInputError, StructuredFact
from ingestion.parsers.profiles import linkedin
from ingestion.parsers.profiles.careers import CareerPeriod, parse_period, parse_range
from ingestion.parsers.profiles.linkedin import LinkedInExportParser
from ingestion.parsers.registry import find_parser, parse_file
from parley.profile.work import Skill
from tests.unit.parsers.builders import get_title, make_parse_options
from tests.unit.parsers.fuzzing import check_ranges, mutate
from tests.unit.parsers.samples.linkedin import CERTIFICATIONS, EDUCATION, FILES, MESSAGES, export
from tests.unit.parsers.sources import pack

READ_ALONE = ("Profile.csv", "Positions.csv", "Shares.csv", "Comments.csv", "messages.csv")


@pytest.fixture(scope="module")
def document() -> ParsedDocument:
    return check_ranges(parse_file("Basic_LinkedInDataExport.zip", export(), make_parse_options()))


def index_facts(document: ParsedDocument) -> dict[str, StructuredFact]:
    return {fact.slot: fact for fact in document.stated}


def test_roles_have_exclusive_end_dates(document: ParsedDocument) -> None:
    found = index_facts(document)
    now = found["fact:role:rail & co:product manager"]
    before = found["fact:role:acme:analyst:2016-01-01"]
    assert (now.value.type, get_title(now)) == ("fact", "Product Manager at Rail & Co")
    assert (now.since, now.until) == (date(2019, 3, 1), None)
    assert (before.since, before.until) == (date(2016, 1, 1), date(2018, 9, 1))


def test_two_stints_in_one_role_are_two_facts(document: ParsedDocument) -> None:
    first = index_facts(document)["fact:role:acme:analyst"]
    assert (first.since, first.until) == (date(2014, 2, 1), date(2015, 1, 1))
    words = {item.key: item.text for item in document.items if "analyst" in item.key}
    assert words == {
        "linkedin:role:acme:analyst": "I hate night shifts.",
        "linkedin:role:acme:analyst:2016-01-01": "I came back for the people.",
    }
    assert "Analyst at Acme (Feb 2014 to Dec 2014)" in document.text


def test_slot_length_is_bounded_after_lowercasing() -> None:
    long = f"Company Name,Title,Started On\n{'İ' * 200},{'İ' * 200},Mar 2019\n"
    assert len(check_ranges(parse_file("x.csv", long.encode(), make_parse_options())).stated) == 1


def test_role_with_invalid_dates_gives_no_fact(document: ParsedDocument) -> None:
    assert "Intern at Odd Ltd" in document.text
    assert not any("odd ltd" in slot for slot in index_facts(document))


def test_education_and_certificates_are_facts(document: ParsedDocument) -> None:
    found = index_facts(document)
    studied = found["fact:education:university of porto:bsc informatics"]
    assert (get_title(studied), studied.since, studied.until) == (
        "BSc Informatics at University of Porto",
        date(2009, 1, 1),
        date(2014, 1, 1),
    )
    assert found["fact:certificate:red helpers:first aid"].since == date(2024, 5, 1)


def test_skills_and_languages_are_skills_and_c_plus_plus_is_not_c_sharp(document: ParsedDocument) -> None:
    skills = {fact.slot: fact for fact in document.stated if fact.value.type == "skill"}
    assert {get_title(skill) for skill in skills.values()} == {"Python", "C++", "C#", "Portuguese", "German"}
    assert skills["skill:portuguese"].value == Skill(name="Portuguese", level="expert")
    assert skills["skill:german"].value == Skill(name="German", level="beginner")


def test_posts_and_comments_are_own_items_keyed_by_their_links(document: ParsedDocument) -> None:
    found = {item.key: item for item in document.items}
    post = found["linkedin:urn:li:share:7170"]
    assert (post.kind, post.own, post.text) == ("post", True, "I prefer trains to planes.\n\nAlways have.")
    assert post.at == datetime(2024, 3, 5, 12, 34, 56, tzinfo=UTC)
    assert found["linkedin:urn:li:share:7169"].text == 'She said "no".\nI said yes.'
    comment = found["linkedin:urn:li:activity:7171:2024-03-06 09:00:00"]
    assert (comment.kind, comment.own, comment.text) == ("reply", True, 'I call it "the good fog", Mia')


def test_messages_from_profile_owner_are_own(document: ParsedDocument) -> None:
    sent = [item for item in document.items if item.kind == "message"]
    assert {(item.author, item.own, item.text, item.thread) for item in sent} == {
        ("Mia Silva", False, "I hate trains", "Mia Silva"),
        ("Ana Costa", True, "I love ramen & maps", "Mia Silva"),
        ("Ana Costa", True, "And tea", "Mia Silva"),
    }
    assert sent[0].key == "linkedin:2-abc==:2024-03-07 10:00:01 UTC"
    assert len({item.key for item in sent}) == 3


def test_ownership_is_unknown_without_profile() -> None:
    alone = check_ranges(parse_file("messages.csv", MESSAGES.encode(), make_parse_options()))
    assert {item.own for item in alone.items} == {None}
    assert {item.author for item in alone.items} == {"Mia Silva", "Ana Costa"}


def test_headline_and_summary_form_own_item(document: ParsedDocument) -> None:
    about = next(item for item in document.items if item.key == "linkedin:about:ana costa")
    assert (about.kind, about.own) == ("page", True)
    assert about.text == "Product manager, night trains\n\nI love long train rides.\nI hate fog."


def test_recommendations_are_not_own_and_contacts_are_skipped(document: ParsedDocument) -> None:
    words = next(item for item in document.items if item.author == "Tom Berg")
    assert (words.own, words.at) == (False, datetime(2021, 4, 12, 15, 16, tzinfo=UTC))
    assert "Secret" not in document.text


@pytest.mark.parametrize("name", READ_ALONE)
def test_single_file_is_recognised_by_its_columns(name: str) -> None:
    assert isinstance(find_parser("anything.csv", FILES[name].encode()), LinkedInExportParser)
    assert check_ranges(parse_file("anything.csv", FILES[name].encode(), make_parse_options())).source == "linkedin"


def test_export_is_recognised_in_a_folder_and_other_zips_are_not() -> None:
    assert isinstance(find_parser("x.bin", export("Basic_LinkedInDataExport_01/")), LinkedInExportParser)
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as packed:
        packed.writestr("Skills.csv", "Name\nPython\n")
        packed.writestr("notes/profile.txt", "First Name,Last Name,Headline")
    assert not LinkedInExportParser().can_parse("x.zip", out.getvalue())
    assert not LinkedInExportParser().can_parse("notes.txt", b"I like first names, last names, headlines.")


@pytest.mark.parametrize(
    ("line", "period"),
    [
        ("Mar 2019 - Present · 4 yrs", CareerPeriod(date(2019, 3, 1), None)),
        ("Jan. 2018 – Aug. 2020", CareerPeriod(date(2018, 1, 1), date(2020, 9, 1))),
        ("März 2019 – Heute", CareerPeriod(date(2019, 3, 1), None)),
        ("Sept. 2017 bis Dez. 2018 · 1 Jahr", CareerPeriod(date(2017, 9, 1), date(2019, 1, 1))),
        ("2014 - 2018", CareerPeriod(date(2014, 1, 1), date(2019, 1, 1))),
        ("Mar 2019 to Present", CareerPeriod(date(2019, 3, 1), None)),
        ("Aug 2020 - Jan 2018", None),
        ("Foo 2019 - Present", None),
        ("4 yrs 2 mos", None),
    ],
)
def test_ranges_of_months_are_read_in_english_and_german(line: str, period: CareerPeriod | None) -> None:
    assert parse_range(line) == period


def test_invalid_month_gives_no_period() -> None:
    assert parse_period("Mar 2019", "") == CareerPeriod(date(2019, 3, 1))
    assert parse_period("Mar 2019", "soon") is None


def test_table_with_too_many_rows_is_rejected() -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file(
            "x.zip",
            export(**{"Positions.csv": "Company Name,Title,Started On\n" + "a,b,Mar 2019\n" * 300_000}),
            make_parse_options(),
        )
    assert rejection.value.code == "too_large"


@pytest.mark.parametrize(
    ("table", "text"),
    [
        (
            "Shares.csv",
            'Date,ShareLink,ShareCommentary\n2024-03-05 12:34:56,x,Tea\n2024-03-05 12:34:56,x,"' + "a" * 200_000,
        ),
        ("messages.csv", "no such columns\n"),
    ],
)
def test_damaged_table_is_reported_and_others_are_parsed(table: str, text: str) -> None:
    whole = check_ranges(parse_file("x.zip", export(**{table: text}), make_parse_options()))
    assert f"({table} in x.zip" in whole.text.replace("'", "")
    assert {"skill:python", "fact:role:acme:analyst"} <= set(index_facts(whole))
    with pytest.raises(RejectedInputError):
        parse_file(table, text.splitlines()[0].encode(), make_parse_options())


@pytest.mark.parametrize(
    ("name", "text", "objects"),
    [
        ("Skills.csv", "Name\nPython\nCarpentry\n", {"Python", "Carpentry"}),
        ("Skills (1).csv", "Name\nPython\n", {"Python"}),
        ("Languages.csv", FILES["Languages.csv"], {"Portuguese", "German"}),
        ("school.csv", EDUCATION, {"BSc Informatics at University of Porto"}),
        ("Certifications.csv", CERTIFICATIONS, {"First Aid at Red Helpers"}),
    ],
)
def test_tables_of_an_unpacked_export_are_read_one_by_one(name: str, text: str, objects: set[str]) -> None:
    assert {
        get_title(fact) for fact in check_ranges(parse_file(name, text.encode(), make_parse_options())).stated
    } == objects


@pytest.mark.parametrize(
    ("name", "text"), [("Skills.csv", "Name,Team,Level\nBen,Blue,3\n"), ("people.csv", "Name\nBen\n")]
)
def test_unrelated_tables_are_not_detected(name: str, text: str) -> None:
    assert not LinkedInExportParser().can_parse(name, text.encode())


def test_limits_apply_across_tables(monkeypatch: pytest.MonkeyPatch) -> None:
    rows = "Company Name,Title,Started On\n" + "a,b,Mar 2019\n" * 50
    many = export(**{f"Positions_{number}.csv": rows for number in range(10)})
    monkeypatch.setattr(linkedin, "_MAX_ROWS", 300)
    with pytest.raises(RejectedInputError, match="more than 300 rows"):
        parse_file("x.zip", many, make_parse_options())
    monkeypatch.setattr(archives, "MAX_BYTES", 3_000)
    with pytest.raises(RejectedInputError, match="too large when unpacked") as rejection:
        parse_file("x.zip", many, make_parse_options())
    assert rejection.value.code == "too_large"


def test_column_count_is_limited() -> None:
    wide = "Company Name,Title,Started On," + ",".join(f"x{number}" for number in range(3_000))
    data = export(**{"Positions.csv": f"{wide}\nAcme,Cook,Mar 2019{',x' * 3_000}\n"})
    (row,) = linkedin._load_tables("x.zip", data)[0]["positions"]
    assert (len(row), row["Title"]) == (24, "Cook")


def test_nuls_and_broken_bytes_are_replaced() -> None:
    odd = export(**{"Profile.csv": "First Name,Last Name,Headline\nAna,Costa,likes \x00 tea\n"})
    assert check_ranges(parse_file("x.zip", odd, make_parse_options())).items[0].text == "likes \ufffd tea"
    raw = b"First Name,Last Name,Headline\nAna,Costa,caf\xe9\n"
    assert check_ranges(parse_file("Profile.csv", raw, make_parse_options())).items[0].text == "caf\u00e9"


@settings(max_examples=150, deadline=None, derandomize=True, suppress_health_check=list(HealthCheck))
@given(data=st.data(), name=st.sampled_from(READ_ALONE))
def test_mutated_table_is_parsed_or_rejected(data: st.DataObject, name: str) -> None:
    sample = mutate(data, FILES[name].encode())
    try:
        check_ranges(LinkedInExportParser().parse("mutated", sample, make_parse_options()))
    except RejectedInputError as rejection:
        assert str(rejection)


def test_fixture_is_valid_csv() -> None:
    assert len(list(csv.reader(io.StringIO(MESSAGES)))) == 5


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-le", "utf-16-be"])
@pytest.mark.parametrize("name", ["Positions.csv", "Skills.csv", "messages.csv", "export.zip"])
def test_linkedin_csv_files_in_utf_16(name: str, encoding: str) -> None:
    def parse(encoding: str) -> ParsedDocument:
        files = {member: text.encode(encoding) for member, text in FILES.items()}
        return parse_file(name, files.get(name) or pack(files), make_parse_options())

    document = parse(encoding)
    assert document.source == "linkedin"
    assert document == parse("utf-8")
