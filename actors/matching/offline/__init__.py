"""Matching without an LLM: tables check hard constraints, and entries about an option score it."""
