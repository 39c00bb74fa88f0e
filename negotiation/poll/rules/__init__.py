"""Voting rules: the built-in ones, and the registry that also loads plugins."""
