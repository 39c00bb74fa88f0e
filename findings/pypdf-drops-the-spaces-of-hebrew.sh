#!/usr/bin/env bash
# pypdf 7.1.0: a Hebrew sentence that LibreOffice 7.4 has saved as PDF is read as one word.
#
# `extract_text` documents support for Hebrew, and the letters are in the right order. But the three words of
# "I love tea" come without the spaces between them. PDFium reads them from the same file.
# Takes some seconds. Needs Python 3.12, LibreOffice Writer 7.4 (libreoffice-writer in Debian 12) and the DejaVu fonts.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check pypdf==7.1.0 pypdfium2==5.15.2
venv/bin/python - <<'PYTHON'
import subprocess
from pathlib import Path

import pypdf
import pypdfium2

words = ["אני", "אוהב", "תה"]
Path("note.txt").write_text(" ".join(words), encoding="utf-8-sig")
profile = f"-env:UserInstallation={Path('profile').resolve().as_uri()}"
subprocess.run(["soffice", profile, "--headless", "--convert-to", "pdf", "note.txt"], check=True)
control = pypdfium2.PdfDocument("note.pdf")[0].get_textpage().get_text_range().split()
read = pypdf.PdfReader("note.pdf").pages[0].extract_text().split()
print(f"PDFium: {control}\npypdf: {read}")
assert control == words and read == ["".join(words)]
PYTHON
