"""Benchmarks of how well twins represent people: votes, choices, learning and recall."""
