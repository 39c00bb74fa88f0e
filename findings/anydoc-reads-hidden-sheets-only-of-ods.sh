#!/usr/bin/env bash
# firecrawl-anydoc 0.2.5: a hidden sheet is left out of an XLSX file, but read from the same workbook as ODS.
#
# Nothing in the output marks it as hidden: "Draft" and its "old price" follow the visible sheet.
# Takes some seconds. Needs Python 3.12 and LibreOffice Calc 7.4 (libreoffice-calc in Debian 12).
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check firecrawl-anydoc==0.2.5 openpyxl==3.1.5
venv/bin/python - <<'PYTHON'
import subprocess
from pathlib import Path
from zipfile import ZipFile

import anydoc
from openpyxl import Workbook

workbook = Workbook()
workbook.active.append(["new price"])
draft = workbook.create_sheet("Draft")
draft.append(["old price"])
draft.sheet_state = "hidden"
workbook.save("prices.xlsx")
profile = f"-env:UserInstallation={Path('profile').resolve().as_uri()}"
subprocess.run(["soffice", profile, "--headless", "--convert-to", "ods", "prices.xlsx"], check=True)
assert b'table:display="false"' in ZipFile("prices.ods").read("content.xml")
print(xlsx := anydoc.to_markdown("prices.xlsx"), ods := anydoc.to_markdown("prices.ods"), sep="\n")
assert "new price" in xlsx and "old price" not in xlsx and "old price" in ods
PYTHON
