"""The instructions with which an LLM reads a project's context in a call of its own."""

from negotiation.parsing.prompts import CONTEXT_PROMPT

QUESTION_CONTEXT_PROMPT = f"A group will vote on the issues of a question. {CONTEXT_PROMPT}"
"""Job `READ_CONTEXT`: find the rules that bear on a question. Code checks the quotes, and the room shows them."""
