"""Whether a twin learns from a corrected guess."""

from pathlib import Path

CASES = Path(__file__).with_name("cases.yaml")
