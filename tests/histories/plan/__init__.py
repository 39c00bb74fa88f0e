"""Histories of a project's plan, over several rooms."""
