"""Parsers for LinkedIn exports and profile pages."""
