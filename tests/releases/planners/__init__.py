"""States in which a planner's proposals stand at every stage.

To save one, copy this folder into a checkout of a release, and run `python -m tests.releases.planners VERSION` there.
"""

from pathlib import Path

FOLDER = Path(__file__).parent
PLANNER = "bot"
PROPOSALS = {
    "Concert": "- We sing in the hall.",
    "Motto": "- Our motto is joy.",
    "Robes": "- We wear blue robes.",
    "Tour": "- We tour the coast.",
}
"""By title. The first is adopted, the second waits for Ben, the third is under review, and the last is withdrawn."""

REQUESTS = {"go": "Sort the songs by title.", "wait": "Rename the club.", "stop": "Serve satay with peanuts."}
"""Requests for approval, by their answers. 0.6.0 had none."""
