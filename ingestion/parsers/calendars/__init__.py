"""Calendars: iCalendar files and Google's API."""
