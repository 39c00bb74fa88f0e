"""Hypothesis state machines that play whole histories of a room. `python -m tests.histories --help` runs many."""
