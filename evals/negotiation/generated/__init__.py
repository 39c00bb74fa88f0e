"""`python -m evals negotiation`: generated rooms whose true utilities are hidden from the room."""
