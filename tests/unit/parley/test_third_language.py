"""A third language is a file of data: a copy of the package is given one, and no line of code."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from parley.settings import REPOSITORY

IMPORTS = """
from datetime import date
from parley.language import amounts, detect, numerals, sentences
from parley.language.temporal import dates, hours, weekdays, written_dates
from actors.matching.times import hours_told, patterns
from ingestion.statements.certainties import read_certain
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import Speaker
today = date(2026, 6, 1)
def noted(text): return read_certain(Passage.whole(text), Speaker(uid="ana", name="Ana"), pronouns=False)
[taken] = noted("Ik kan niet op zaterdag na 18 uur.")
"""
READ = {
    "*dates.read_days('5 tot 12 augustus', today)[0][0]": "2026-08-05 2026-08-12",
    "written_dates.header_date('Woensdag 4 maart 2026: regen', today)": "2026-03-04",
    "written_dates.since_date('sinds mei', today)": "2026-05-01",
    "*weekdays.weekdays_in('zaterdags')": "5",
    "hours.hours_in('18 uur')": "[(1080, 1140)]",
    "hours_told('om kwart over vijf')[0]": "1035",
    "taken.polarity, taken.object": "-1 zaterdag na 18 uur (saturday after 18)",
    "*patterns(taken.object, today)[0]": "frozenset({5}) () (1080, 1440)",
    "*((each.polarity, each.slot) for each in noted('Ik kan doordeweeks behalve op vrijdagavond.'))": (
        "(1, 'availability:weekday') (-1, 'availability:friday evening')"
    ),
    "*amounts.limit_of('hoogstens 8 mensen', True).amount": "8.0 people",
    "numerals.in_digits('vijfentwintig euro')": "25 euro",
    "sentences.sentences('Kaas, bijv. Gouda. Lekker.', 0, 26)": "[(0, 18), (19, 26)]",
    "detect.language_of('Ik hou niet van vis')": "nl",
    "detect.language_or_other('Ik hou niet van vis'.split())": "nl",
}


def test_times_amounts_sentences_and_availability_are_read_in_a_language_added_as_a_file(tmp_path: Path) -> None:
    shutil.copytree(REPOSITORY / "parley", tmp_path / "parley")
    shutil.copy(Path(__file__).with_name("nl.toml"), tmp_path / "parley" / "language" / "locales")
    script = IMPORTS + "\n".join(f"print({each})" for each in READ)
    env = os.environ | {"PYTHONPATH": str(REPOSITORY)}  # behind the copy
    ran = subprocess.run([sys.executable, "-c", script], cwd=tmp_path, env=env, capture_output=True, text=True)
    assert ran.stdout.splitlines() == list(READ.values()), ran.stderr
