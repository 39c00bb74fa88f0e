"""Operational data for monitoring: counts and times, never people's text."""
