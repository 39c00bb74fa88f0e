"""Connector configs never expose secrets."""

import pytest
from pydantic import SecretStr

from ingestion.connectors.base import ConnectorConfig, parse_config
from ingestion.parsers.base import RejectedInputError


class ExampleConfig(ConnectorConfig):
    name: str
    secret: SecretStr


def test_config_error_names_fields_but_not_values() -> None:
    with pytest.raises(RejectedInputError) as rejected:
        parse_config(ExampleConfig, {"secret": ["hunter2"], "other": "hunter2"})
    message = f"{rejected.value} {rejected.value.what_to_do}"
    assert rejected.value.code == "bad_connection"
    assert [name for name in ("name", "secret", "other") if name in message] == ["name", "secret", "other"]
    assert "hunter2" not in message + repr(rejected.value.__cause__) + repr(rejected.value.__context__)


def test_config_repr_hides_secret() -> None:
    config = parse_config(ExampleConfig, {"name": " Ana ", "secret": "hunter2"})
    assert (config.name, config.secret.get_secret_value()) == ("Ana", "hunter2")
    assert "hunter2" not in repr(config)
