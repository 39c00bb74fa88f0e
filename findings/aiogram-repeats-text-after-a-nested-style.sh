#!/usr/bin/env bash
# aiogram 3.31.0: HTML and Markdown from its formatting helpers repeat words if a style begins with another style.
#
# Italic(Bold("Friday"), " at 7") should read "Friday at 7". as_html() gives <b><i>Friday at 7</i></b> at 7, and
# as_markdown() repeats the same words. render() lists the shorter of two entities with one offset first, and the
# conversion takes the first for the outer one. as_kwargs() has the right text, and a nested style further on is right too.
# Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check aiogram==3.31.0
"$folder/venv/bin/python" - <<'PYTHON'
from aiogram.utils.formatting import Bold, Italic

leading = Italic(Bold("Friday"), " at 7")
inside = Italic("On ", Bold("Friday"), " at 7")
print(leading.as_html(), repr(leading.as_markdown()), inside.as_html(), sep="\n")

assert leading.as_kwargs()["text"] == "Friday at 7"
assert inside.as_html() == "<i>On <b>Friday</b> at 7</i>"
assert leading.as_html() == "<b><i>Friday at 7</i></b> at 7", "it has changed"
assert leading.as_markdown().count("at 7") == 2, "it has changed"
PYTHON
