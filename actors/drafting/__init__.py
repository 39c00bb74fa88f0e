"""Drafts a position for a person who wants to see it before the room does."""
