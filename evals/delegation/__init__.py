"""`python -m evals delegation`: how much twins settle for their people, and how often those would mind.

The people and decisions of `invented_teams.json` are invented, by a model that had not seen the prompts.
"""

from pathlib import Path

TEAMS = Path(__file__).with_name("invented_teams.json")
