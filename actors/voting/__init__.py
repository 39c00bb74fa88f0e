"""A twin's stances, positions, ballots and debate moves, and its recommendations to its own person."""
