"""A poll: ballots on listed options, and a voting rule. `rounds.py` holds a round, and `tally.py` counts it."""
