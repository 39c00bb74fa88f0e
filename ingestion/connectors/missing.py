"""A placeholder for a connector whose SDK is not installed."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, NoReturn

from ingestion.parsers.base import RejectedInputError
from parley.extras import format_install_hint


@dataclass(frozen=True)
class MissingConnector:
    """Rejects every use of the source `kind` with the command that installs `extra`."""

    kind: str
    extra: str

    def validate(self, config: Mapping[str, Any]) -> NoReturn:
        """Reject a new connection."""
        advice = f"{format_install_hint(self.extra)} Then restart the server."
        raise RejectedInputError("not_configured", f"The {self.kind} connector is not installed.", advice)

    async def fetch(self, config: Mapping[str, Any], cursor: Mapping[str, Any]) -> NoReturn:
        """Reject a poll of a connection that was created while the SDK was installed."""
        self.validate(config)
