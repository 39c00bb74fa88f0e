"""Stored results of the doctor's ability tests, shared by all processes."""

from hashlib import sha256

from memory.postgres import Postgres
from parley.llm.gate import AbilityResults
from parley.settings import Settings


class ModelAbilities:
    """The results for the configured endpoint and model name. All methods raise SyncError."""

    def __init__(self, postgres: Postgres, settings: Settings) -> None:
        self._postgres = postgres
        self._model = sha256(f"{settings.openai_base_url} {settings.model.name}".encode()).hexdigest()

    async def load(self) -> AbilityResults:
        """Return whether the model passed each job that was tested."""
        return {row[0]: row[1] for row in await self._postgres.fetch_all("model_abilities", model=self._model)}

    async def save(self, job: str, passed: bool) -> None:
        """Replace a job's result. A running server uses it from its next request."""
        await self._postgres.execute("save_model_ability", model=self._model, job=job, passed=passed)
