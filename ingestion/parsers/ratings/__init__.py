"""Exported ratings and reviews, read as graded preferences."""
