"""A document that presents somebody else brings a question. One that only mentions them does not."""

import pytest

from ingestion.events.authorship import DocumentAuthorship, adapt_upload
from ingestion.events.items import DocumentItems
from ingestion.events.statements import collect_sources
from ingestion.parsers.base import ParsedDocument
from offline.extraction.extractor import find_plain_allergies
from tests.unit.ingestion.authorship import ASKS, UPLOAD, answer, decide, list_read, parse

WORDS = "I am allergic to celery."
FILLER = "<p>This page is written by hand and changes a few times a year, whenever the boatyard is quiet.</p>"
LAYOUTS = [
    "Deep Water\nAn essay by {name} (please be honest with me but not too honest)\n\n{words}",
    "CURRICULUM VITAE\n\n{NAME}\nMobile: +44 7700 900123\n\n{words}",
    "# {name}\nWelder, 07700 900123\n\n## Profile\n{words}",
    "Résumé of {name}\n\n{words}",
    "{name} | Welder | job@mail.example\n\n{words}",
    "Lebenslauf\n\nPersönliche Daten\nVor- und Nachname: {name}\n\n{words}",
    "| Born | 1990 |\n| --- | --- |\n| Name | {name} |\n\n{words}",
    "# Why I stopped eating out\n\n{name}, 3 May 2026\n\n{words}",
    "# What is for dinner?\n\nPosted by {name} on May 3, 2026\n\n{words}",
    "# A long year of eating at home, by {name}\n\n{words}",
    "# Food: a history\n\nGuest post by {name}\n\n{words}",
    "# Essen\n\nVon {name}\n\n{words}",
    "By {name}\n\nHi everyone,\n\n{words}",
    "Hi, my name is {name}. {words}",
    "# Food\n\n{words}\n\nAbout the author: {name} is a welder in Leeds.",
    "Par {name}\n\n{words}",
    "Titel: Essen\nVerfasser: {name}\n\n{words}",
    "---\ntags:\n  - food\ncreator: {name}\n---\n\n{words}",
    "---\ntags: food\n---\n# Food\nBy {name}\n\n{words}",
    "# Food\n\nText and photos: {name}\n\n{words}",
    "{words}\n\n\u2014 {name}",
    "{words}\n\nMit freundlichen Grüßen\n{name}",
    "{words}\n\n© 2026 {name}",
    "Dear Mia,\n\n{words}\n\nYours,\n{name}\n\nPS: Write back soon.",
]


def list_allergies(document: ParsedDocument, *, is_claimed: bool = False) -> list[str]:
    names = DocumentAuthorship(document, UPLOAD).speakers.names
    upload = adapt_upload(
        document, UPLOAD.replace(sha256="old", answers=answer(document, *names) if is_claimed else ())
    )
    pages = map(DocumentItems(document, upload, lambda _: []).build_source, document.items)
    sources = [*collect_sources(document, upload), *filter(None, pages)]
    return [statement.statement.quote for statement in find_plain_allergies(sources, upload.writer)]


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("name", ["Ben Hall", "Ana Lima", "Nkechi Okonjo"])
def test_another_persons_document_is_read_only_once_claimed(layout: str, name: str) -> None:
    document = parse("a.md", layout.format(name=name, NAME=name.upper(), words=WORDS))
    assert (decide(document), list_allergies(document)) == (ASKS, [])
    assert list_allergies(document, is_claimed=True) == [WORDS]


@pytest.mark.parametrize("layout", LAYOUTS)
def test_own_document_is_read_at_once(layout: str) -> None:
    document = parse("a.md", layout.format(name="Ana M. Sousa", NAME="SOUSA, ANA", words=WORDS))
    assert list_allergies(document) == [WORDS]


@pytest.mark.parametrize(
    "note",
    [
        "# Lunch with Ben Hall\n\n{}",
        "## 2026-05-03\nAt last. Ben Hall, who had the van for the day, drove us and all the boxes to\nthe flat. {}",
        "# Gift Ideas For Ben Hall\n\n{}",
        "Treffen mit Ben Hall\n\n{}",
        "Brief an Ben Hall\n\n{}",
        "Dear Ben Hall,\n\n{}",
        "Cher Ben Hall,\n\n{}",
        "Dr Ben Hall\n4 Quay Road\nben.hall@clinic.example\n\nDear Dr Hall,\n\n{}",
        "Ben Hall\n4 Quay Road\n\nDear Sir or Madam,\n\n{}\n\nYours faithfully,\nAna",
        "To: Ben Hall <ben.hall@mail.example>\n\n{}",
        "Present: Ben Hall, Ana Sousa\n\n{}",
        "# Standup\nAttendees: Ben Hall, Cleo Marsh\n\n{}",
        "# Summer Plans\n\n{}",
        "# Dietary Restrictions\n\n{}",
        "# Meine Allergien\n\n{}",
        "# Diary\n\n## San Francisco, 3 May\n\n{}",
        "Buenos Aires, 3 May 2026\n\n{}",
        "# Trip\nHotel: Santa Clara\n\n{}",
        "Email: storm@mail.example\nPhone: 07700 900123\n\n{}",
        "Emergency contact: Ben Hall, 07700 900123\n\n{}",
        "# Health\nDoctor: Ben Hall\n\n{}",
        "{}\n\nEmergency contact: Ben Hall",
        "{}\n\nCall Ben Hall",
        "{}\n\nGuests:\nBen Hall\nCleo Marsh",
        "{}\n\n> Eat what you like.\n\n\u2014 Mark Twain",
        "“Eat what you like.”\n\u2014 Mark Twain\n\n{}",
        "{}\n\nDear Ana,\nI love golf.\n\nBest,\nBen",
        "Ana Sousa\n\n{}\n\nReferences\nBen Hall",
    ],
)
def test_own_note_that_names_others_is_read_at_once(note: str) -> None:
    assert list_allergies(parse("a.md", note.format(WORDS))) == [WORDS]


@pytest.mark.parametrize(("other", "own"), [("HALL, Ben", "SOUSA, Ana"), ("# Ben Hall's CV", "# Ana Sousa's CV")])
def test_name_may_be_inverted_or_possessive(other: str, own: str) -> None:
    assert [list_allergies(parse("a.md", f"{head}\n\n{WORDS}")) for head in (other, own)] == [[], [WORDS]]


def test_letter_may_be_signed_with_a_nickname() -> None:
    letter = parse("a.txt", f"Dear Colm,\n\n{WORDS}\n\nLove,\nBernie")
    assert decide(letter, person=UPLOAD.person.replace(name="Bernadette Roe")) == {"Me"}
    assert decide(letter) is ASKS


def test_claiming_a_note_about_somebody_does_not_claim_their_other_files() -> None:
    note = parse("a.md", f"# Ben Hall\n\n{WORDS}")
    assert decide(parse("b.md", f"By Ben Hall\n\n{WORDS}"), answers=answer(note, "Ben Hall")) is ASKS


def build_page(body: str) -> ParsedDocument:
    head = '<title>Food | Ana Sousa</title><meta name="author" content="Ana Sousa">'
    return parse("a.html", f"<html><head>{head}</head><body><main><h1>Food</h1>{body}</main></body></html>")


@pytest.mark.parametrize("byline", ["<p>Guest post by {}</p>", '<p class="byline">{}</p>', "<p><i>Von {}</i></p>"])
@pytest.mark.parametrize("own", [True, None], ids=["crawled", "uploaded"])
def test_guest_post_is_asked_about(byline: str, own: bool | None) -> None:
    guest, host = (build_page(f"{byline.format(name)}<p>{WORDS}</p>{FILLER}") for name in ("Ben Hall", "Ana Sousa"))
    assert (decide(guest, own=own), decide(host, own=own)) == (ASKS, {"Ana Sousa"})
    assert list_allergies(guest, is_claimed=True) == [WORDS]


@pytest.mark.parametrize("mark", ['id="comments"', 'class="box comment"', 'itemprop="comment"', 'class="h-cite"'])
def test_visitors_comment_is_not_read(mark: str) -> None:
    comment = f'<article {mark}><span class="author">Ben Hall</span><p>{WORDS}</p></article>'
    [text] = list_read(build_page(f"<p>I love sailing.</p>{FILLER}{comment}"))
    assert "sailing" in text
    assert "celery" not in text
