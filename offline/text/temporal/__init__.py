"""Parsers for dates, weekdays and clock times in natural text."""
