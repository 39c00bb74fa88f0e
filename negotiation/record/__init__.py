"""A room's decision record. Code words the decision and every count; an LLM may sum up what people said.

Start at `negotiation.record.builder`.
"""
