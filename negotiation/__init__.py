"""Rooms: the state machine that takes a question through sealed ballots and a debate to a result."""
