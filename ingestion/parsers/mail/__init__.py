"""Parsers for single emails and mailboxes."""
