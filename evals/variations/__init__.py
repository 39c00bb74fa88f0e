"""Newcomers' variations of the README's ten lines."""
