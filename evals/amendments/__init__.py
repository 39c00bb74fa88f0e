"""Whether a plan stays free of contradictions when decisions amend each other."""

from pathlib import Path

TEAM = Path(__file__).with_name("team.yaml")
