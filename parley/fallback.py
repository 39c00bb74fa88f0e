"""The report that a language job did without the LLM."""

from parley.records import Value


class Fallback(Value):
    """An LLM is configured, but `job`, such as "match", ran offline. `reason` holds no personal text."""

    job: str
    reason: str
