"""The language jobs. Each has an LLM and an offline implementation, and reports when it falls back."""

from typing import Literal, Self

from parley.errors import LlmError
from parley.records import Value

LanguageJob = Literal["extract", "match", "parse", "answer", "debate"]


class Fallback(Value):
    """An LLM is configured, but `job` was done offline. `reason` is for users and holds no personal text."""

    job: LanguageJob
    reason: str

    @classmethod
    def from_error(cls, job: LanguageJob, error: LlmError | TimeoutError) -> Self:
        """Describe a failed or late LLM request."""
        return cls(job=job, reason=str(error) if isinstance(error, LlmError) else "The model did not answer in time.")
