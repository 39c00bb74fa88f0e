"""Common given names, by which offline code tells a person from a thing."""

from functools import cache
from pathlib import Path


@cache
def load_given_names() -> frozenset[str]:
    """Load the given names of the 1990 US census (public domain) in lower case, without most that are common words."""
    return frozenset(Path(__file__).with_suffix(".txt").read_text(encoding="utf-8").split())
