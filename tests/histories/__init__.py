"""State machines that play whole histories of a room or a plan. `python -m tests.histories --help` runs many."""
