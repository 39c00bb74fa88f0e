"""`python -m evals disputes`: decision records beside those of one prompt, and of a group chat."""

from pathlib import Path

DISPUTES = Path(__file__).with_name("open")
