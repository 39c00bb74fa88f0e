"""Histories of a debate or a plan, with scripted twins and a scripted LLM behind the real mediator."""
