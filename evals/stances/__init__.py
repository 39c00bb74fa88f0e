"""`python -m evals stances`: what twins say on a new question, beside what their real people then said."""

from pathlib import Path

CASES = Path(__file__).with_name("cases.yaml")
