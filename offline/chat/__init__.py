"""Answers without an LLM: profile lookups, labelled search results and plain English commands."""
