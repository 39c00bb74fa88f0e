#!/usr/bin/env bash
# pypdfium2 5.15.2: turning a page by a quarter, as a viewer's "Rotate" does, reverses the order of its lines.
#
# Only /Rotate changes, and the page's content stays as it is. pypdf reads both files alike.
# PDFium gives "one two three" before, and "three two one" after. Takes some seconds. Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check fpdf2==2.8.9 pypdf==7.1.0 pypdfium2==5.15.2
venv/bin/python - <<'PYTHON'
import pypdf
import pypdfium2
from fpdf import FPDF

words = ["one", "two", "three"]
canvas = FPDF()
canvas.set_font("Helvetica")
canvas.add_page()
for line, word in enumerate(words):
    canvas.text(20, 30 + 6 * line, word)
canvas.output("upright.pdf")
writer = pypdf.PdfWriter(clone_from="upright.pdf")
writer.pages[0].rotate(90)
writer.write("turned.pdf")

upright, turned = (
    pypdfium2.PdfDocument(name)[0].get_textpage().get_text_range().split() for name in ("upright.pdf", "turned.pdf")
)
control = pypdf.PdfReader("turned.pdf").pages[0].extract_text().split()
print(f"PDFium, upright: {upright}\nPDFium, turned: {turned}\npypdf, turned: {control}")
assert upright == control == words and turned == words[::-1]
PYTHON
