"""Twins, and the actors that host them."""
