"""Ratings, ballots, moves and recommendations."""
