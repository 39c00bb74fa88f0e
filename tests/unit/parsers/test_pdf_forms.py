"""PDF: what was typed into a form's fields and text boxes."""

import re

from tests.unit.parsers.builders import pdf
from tests.unit.parsers.pdfs import extract_text, rebuild_xref


def form(text: str, *fields: str) -> bytes:
    """A page that shows `text`, under fields and text boxes as a PDF writes them."""
    head, _, tail = pdf([text]).partition(b"xref\n")
    first = len(re.findall(rb"\n\d+ 0 obj", head)) + 1
    numbers = b" ".join(b"%d 0 R" % number for number in range(first, first + len(fields)))
    head = head.replace(b"/Type /Catalog", b"/Type /Catalog /AcroForm << /Fields [%s] >>" % numbers)
    head = head.replace(b"/Type /Page ", b"/Type /Page /Annots [%s] " % numbers)
    written = (f"{first + at} 0 obj\n<< /F 4 {field} >>\nendobj\n".encode() for at, field in enumerate(fields))
    return rebuild_xref(head + b"".join(written) + b"xref\n" + tail)


def at(left: int, line: int = 0, wide: int = 200) -> str:
    """A place on the height of the page's line."""
    return f"/Rect [{left} {716 - 20 * line} {left + wide} {732 - 20 * line}]"


TEXT, CHOICE, BOX = (f"/Subtype /Widget /FT /{kind}" for kind in ("Tx", "Ch", "Btn"))


def test_field_follows_printed_label() -> None:
    printed = "Name:) Tj 0 -20 Td (Favourite food) Tj 0 -20 Td (Do you sing?"
    data = form(
        printed,
        f"{TEXT} /T (Text1) /V (Ana) {at(150)}",
        f"{CHOICE} /T (food) /Opt [[(1) (tea)] [(2) (ramen)]] /V (2) {at(200, 1)}",
        f"{TEXT} /T (s) /V <FEFF006E00E3006F> {at(200, 2)}",
    )
    assert extract_text(data) == "Name: Ana\nFavourite food ramen\nDo you sing? não"


def test_unlabelled_field_uses_its_name() -> None:
    data = form(
        "Registration",
        f"{TEXT} /T (f1\\137[0]) /TU (Allergies) /V (peanuts) {at(72, 2)}",
        f"{TEXT} /T (favouriteFood) /V (ramen) {at(72, 3)}",
        f"{BOX} /T (Step-free) /AS /Yes {at(72, 6, 12)}",
    )
    assert extract_text(data) == "Registration\nAllergies: peanuts\nfavouriteFood: ramen\nStep-free: ☒"


def test_field_follows_the_label_above_it() -> None:
    data = form("Allergies) Tj 0 -60 Td (Signature", f"{TEXT} /T (Text4) /V (peanuts) {at(72, 1)}")
    assert extract_text(data) == "Allergies\nText4: peanuts\nSignature"


def test_box_stands_between_the_words_of_one_printed_line() -> None:
    boxes = (f"{BOX} /T (a) /AS /Off {at(58, 0, 12)}", f"{BOX} /T (b) /AS /Yes {at(110, 0, 12)}")
    assert extract_text(form("vegan          halal", *boxes)) == "☐ vegan ☒ halal"


def test_checkboxes_are_attached_to_labels() -> None:
    printed = "vegetarian) Tj 100 0 Td (vegan) Tj -100 -20 Td (step-free"
    boxes = [
        f"{BOX} /T (a{number}) /AS /%s {at(*place, 12)}" for number, place in enumerate(((58, 0), (158, 0), (58, 1)))
    ]
    ticked = [box % state for box, state in zip(boxes, ("Off", "Yes", "1"), strict=True)]
    assert extract_text(form(printed, *ticked)) == "☐ vegetarian ☒ vegan\n☒ step-free"


def test_text_annotation_counts_as_field() -> None:
    data = form("Name: ________________", f"/Subtype /FreeText /Contents (Ana Lopes) {at(108)}")
    assert extract_text(data) == "Name: Ana Lopes ________________"


def test_empty_hidden_and_password_fields_are_skipped() -> None:
    data = form(
        "Name:",
        f"{TEXT} /T (name) {at(150)}",
        f"{TEXT} /T (more) /V () {at(150, 1)}",
        f"{TEXT} /T (secret) /Ff 8192 /V (hunter2) {at(150, 3)}",
        f"{TEXT} /T (script) /V (x = 1) {at(150, 4)}".replace("/T ", "/F 2 /T "),
    )
    assert (
        extract_text(data.replace(b"/F 4 /Subtype /Widget /FT /Tx /F 2", b"/F 2 /Subtype /Widget /FT /Tx")) == "Name:"
    )


def test_words_that_a_reader_struck_out_are_marked() -> None:
    assert extract_text(form("golf tennis", f"/Subtype /StrikeOut {at(71, wide=21)}")) == "~~golf~~ tennis"
