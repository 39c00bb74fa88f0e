"""Parsers for X (Twitter) archives and API responses."""
