#!/usr/bin/env bash
# trafilatura 2.3.1: a callout in the middle of an article is dropped if it is a <figure> or an <aside>, although it
# holds only text. `favor_recall=True` does not bring it back. The same callout in a <div> is kept. In a personal note,
# that is the sentence which its author marked as the most important.
#
# Seen, as (kept by default, kept with favor_recall): div (True, True); figure (False, False); aside (False, False).
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check 'trafilatura==2.3.1'
"$folder/venv/bin/python" - <<'PYTHON'
import trafilatura

DAY = "<p>On day {} we walked along the coast, and stopped at a small harbour where the boats were being painted.</p>"

seen = {}
for tag in ("div", "figure", "aside"):
    callout = f'<{tag} class="callout"><p>I am allergic to sesame.</p></{tag}>'
    page = f"<html><body><article>{DAY.format(1)}{DAY.format(2)}{callout}{DAY.format(3)}</article></body></html>"
    seen[tag] = tuple("sesame" in trafilatura.extract(page, favor_recall=recall) for recall in (False, True))
print(f"trafilatura {trafilatura.__version__}: {seen}")
assert seen == {"div": (True, True), "figure": (False, False), "aside": (False, False)}, "it has changed"
PYTHON
