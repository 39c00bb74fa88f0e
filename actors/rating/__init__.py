"""A twin's ratings, positions, ballots and debate moves, and its recommendations to its own person."""
