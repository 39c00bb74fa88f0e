"""Subscriptions to decisions: projects' webhooks and people's calendar feeds."""
