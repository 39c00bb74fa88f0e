"""Adding a language takes only a locale file, tested on a copy of the package."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from parley.settings import REPOSITORY

IMPORTS = """
from datetime import date
from offline.text import detect, times
from parley.text import sentences
from offline.text.temporal import dates
from ingestion.parsers.dates import weekdays, written_dates
today = date(2026, 6, 1)
"""
EXPECTED = {
    "*dates.take_dates('5 tot 12 augustus', today)[0][0]": "2026-08-05 2026-08-12",
    "written_dates.find_header_date('Woensdag 4 maart 2026: regen', today)": "2026-03-04",
    "*weekdays.find_weekdays('zaterdags')": "5",
    "*times.parse_time_pattern('zaterdag na 18 uur', today)[1:3]": "frozenset({5}) ((1080, 1440),)",
    "sentences.split_sentences('Kaas, bijv. Gouda. Lekker.', 0, 26)": "[(0, 18), (19, 26)]",
    "detect.detect_language('Ik hou niet van vis'.split())": "nl",
}


@pytest.mark.own_process("The parsers compile their patterns from the locales when they are imported.")
def test_new_locale_file_is_used_by_all_parsers(tmp_path: Path) -> None:
    shutil.copytree(REPOSITORY / "parley", tmp_path / "parley")
    shutil.copy(Path(__file__).with_name("nl.toml"), tmp_path / "parley" / "text" / "locales")
    script = IMPORTS + "\n".join(f"print({expression})" for expression in EXPECTED)
    env = os.environ | {"PYTHONPATH": str(REPOSITORY)}  # searched after the copy
    ran = subprocess.run([sys.executable, "-c", script], cwd=tmp_path, env=env, capture_output=True, text=True)
    assert ran.stdout.splitlines() == list(EXPECTED.values()), ran.stderr
