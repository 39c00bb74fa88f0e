"""A project's plan: what a decision adds to it, what members mark in it, and what puts a decision in doubt."""
