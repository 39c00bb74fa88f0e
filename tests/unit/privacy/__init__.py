"""Disclosure settings and secret ballots."""
