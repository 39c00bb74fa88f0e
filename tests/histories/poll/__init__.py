"""Histories of a poll, with real twins and no LLM."""
