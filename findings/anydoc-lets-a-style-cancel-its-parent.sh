#!/usr/bin/env bash
# firecrawl-anydoc 0.2.5: text in a DOCX file is not struck out if both its style and that style's parent strike out.
#
# The two settings cancel each other, so "golf" is read as current text. LibreOffice 7.4 shows it struck out, and once
# it has saved the file as ODT, anydoc gives "~~golf~~" too.
# Takes some seconds. Needs Python 3.12 and LibreOffice Writer 7.4 (libreoffice-writer in Debian 12).
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check firecrawl-anydoc==0.2.5 python-docx==1.2.0
venv/bin/python - <<'PYTHON'
import subprocess
from pathlib import Path

import anydoc
from docx import Document
from docx.enum.style import WD_STYLE_TYPE

document = Document()
done = document.styles.add_style("Done", WD_STYLE_TYPE.CHARACTER)
cancelled = document.styles.add_style("Cancelled", WD_STYLE_TYPE.CHARACTER)
cancelled.base_style = done
done.font.strike = cancelled.font.strike = True
document.add_paragraph().add_run("tennis", done)
document.add_paragraph().add_run("golf", cancelled)
document.save("plans.docx")
profile = f"-env:UserInstallation={Path('profile').resolve().as_uri()}"
subprocess.run(["soffice", profile, "--headless", "--convert-to", "odt", "plans.docx"], check=True)
print(docx := anydoc.to_markdown("plans.docx").split(), odt := anydoc.to_markdown("plans.odt").split(), sep="\n")
assert docx == ["~~tennis~~", "golf"] and odt == ["~~tennis~~", "~~golf~~"]
PYTHON
