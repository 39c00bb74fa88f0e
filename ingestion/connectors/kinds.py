"""The supported connector kinds and the validation of new connections."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, NoReturn

from ingestion.connectors.base import Connector
from ingestion.parsers.base import RejectedInputError
from parley.errors import RequestError
from parley.extras import EXTRAS, format_install_hint, has_extra
from parley.settings import Settings


@dataclass(frozen=True)
class ConnectorKind:
    """How connections of one kind are configured.

    Attributes:
        name_field: The config field that defaults to the connection's name.
        secrets: Fields that are stored separately and never returned.
        every_s: Default seconds between polls. None to fetch once.
    """

    name_field: str
    secrets: frozenset[str] = frozenset()
    every_s: int | None = None


CONNECTOR_KINDS: Mapping[str, ConnectorKind] = {
    "twitter": ConnectorKind("handle"),
    "telegram": ConnectorKind("chat", frozenset({"session"}), every_s=300),
    "google_calendar": ConnectorKind("calendar", frozenset({"refresh_token"}), every_s=900),
    "ical": ConnectorKind("name", frozenset({"url"}), every_s=900),
    "caldav": ConnectorKind("name", frozenset({"url", "password"}), every_s=300),
    "website": ConnectorKind("address", every_s=86_400),
    "linkedin": ConnectorKind("address"),
}


@dataclass(frozen=True)
class ConnectionSpec:
    """A validated connection: its public settings, secrets and polling interval in seconds."""

    wanted: dict[str, Any]
    secret: dict[str, Any]
    every_s: int | None


def validate_connection(
    connectors: Mapping[str, Connector], kind: str, name: str, values: Mapping[str, Any], every_s: int | None
) -> ConnectionSpec:
    """Validate a new connection and separate its secrets from its other settings.

    Args:
        connectors: Connectors by kind.
        values: Settings supplied by the user.
        every_s: Seconds between polls, or None for the kind's default.

    Raises:
        RequestError: If the kind is unknown or its connector rejects the settings.
    """
    if kind not in CONNECTOR_KINDS:
        raise RequestError(
            f"{kind!r} is not a supported source.", 404, f"Use one of {', '.join(sorted(CONNECTOR_KINDS))}."
        )

    definition = CONNECTOR_KINDS[kind]
    config = {definition.name_field: name, **values}
    if config.get("name", name) != name:
        raise RequestError("The name is given in the path.", 422, "Leave out the field `name`.")
    connectors[kind].validate(config)

    return ConnectionSpec(
        wanted={key: value for key, value in config.items() if key not in definition.secrets},
        secret={key: value for key, value in config.items() if key in definition.secrets},
        every_s=every_s or definition.every_s,
    )


def list_setup_steps(kind: str, settings: Settings) -> list[str]:
    """List what the operator must do before a kind of source can be connected. No SDK is imported.

    Args:
        kind: The connector's kind, such as "google_calendar" or "telegram".
    """
    extra = kind.replace("_", "-")
    steps = [format_install_hint(extra)] if extra in EXTRAS and not has_extra(extra) else []

    if kind == "google_calendar" and not (settings.google.client_id and settings.google.client_secret):
        steps += [
            "In the Google Cloud console, enable the Calendar API and create an OAuth client for a web application.",
            "Add the address of Parley's page as its redirect URI.",
            "Set PARLEY_GOOGLE__CLIENT_ID and PARLEY_GOOGLE__CLIENT_SECRET.",
        ]
    elif kind == "telegram" and not (settings.telegram.api_id and settings.telegram.api_hash):
        steps += [
            "Create an application at my.telegram.org.",
            "Set PARLEY_TELEGRAM__API_ID and PARLEY_TELEGRAM__API_HASH.",
        ]
    elif kind == "twitter" and not settings.twitter.bearer_token:
        steps += ["Create a project with read access at developer.x.com.", "Set PARLEY_TWITTER__BEARER_TOKEN."]

    return [*steps, "Restart Parley."] if steps else []


@dataclass(frozen=True)
class MissingConnector:
    """Rejects every use of the source `kind` with the `steps` that set it up."""

    kind: str
    steps: list[str]

    def validate(self, config: Mapping[str, Any]) -> NoReturn:
        """Always raise `RejectedInputError`, with the steps that set the connector up."""
        advice = " ".join([*self.steps, "Or upload an export instead."])
        raise RejectedInputError("not_configured", f"The {self.kind} connector is not set up.", advice)

    async def fetch(self, config: Mapping[str, Any], cursor: Mapping[str, Any]) -> NoReturn:
        """Always raise `RejectedInputError`, as the connector of this existing connection is no longer set up."""
        self.validate(config)
