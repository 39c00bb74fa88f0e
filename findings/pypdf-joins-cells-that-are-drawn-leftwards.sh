#!/usr/bin/env bash
# pypdf 7.1.0: two numbers that stand 8 cm apart on a line become one, if the right one is drawn first.
#
# `extract_text` promises the order of drawing, so "30 20" would be no surprise. But it adds a space only for a move to
# the right, and gives "3020". Chromium draws in this order when a word has `position: relative`.
# Takes some seconds. Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check pypdf==7.1.0 fpdf2==2.8.9
venv/bin/python - <<'PYTHON'
from io import BytesIO

from fpdf import FPDF
from pypdf import PdfReader


def read(*cells):
    document = FPDF()
    document.add_page()
    document.set_font("helvetica")
    for left, text in cells:
        document.text(left, 50, text)
    return PdfReader(BytesIO(document.output())).pages[0].extract_text()


print(rightwards := read((20, "20"), (100, "30")), leftwards := read((100, "30"), (20, "20")), sep="\n")
assert (rightwards, leftwards) == ("20 30", "3020")
PYTHON
