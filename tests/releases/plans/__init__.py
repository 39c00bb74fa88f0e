"""A state of 0.6.0, whose plan was still derived from its rooms, with all that could happen to such a plan.

To save it again, copy this folder into a checkout of 0.6.0, and run `python -m tests.releases.plans` there.
"""

from pathlib import Path

STATE = Path(__file__).parent / "0.6.0.tar.gz"
PROJECT = "club"
ANA, BEN, CEM, DORA = (f"{name}-{PROJECT}" for name in ("ana", "ben", "cem", "dora"))
DEADLINE = "2026-06-01T18:00:00+01:00"
"""That of the open poll. The concert was decided at 09:00 that day, and all else happened at noon."""
