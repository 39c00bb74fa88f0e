"""The contract of a live source: what Parley's page and poller rely on. It needs pytest and pytest-asyncio.

Subclass `ConnectorContract`, and give it a fixture `source` that runs a local stand-in for the service:

    class TestDiary(ConnectorContract):
        @pytest.fixture
        def source(self, diary_server):
            return LocalSource(kind=DIARY, values={"address": diary_server.url}, publish=diary_server.add, ...)
"""

import json
import logging
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

import pytest

from ingestion.connectors.base import ConnectorKind, FetchResult
from ingestion.connectors.kinds import Connectors
from ingestion.parsers.base import ParseOptions, RejectedInputError
from ingestion.parsers.registry import parse_file
from parley.clock import SystemClock
from parley.errors import IngestionError
from parley.settings import Settings

_KIND = "sample"
_MAX_BATCHES = 20
_DRAWN_TYPES = ("string", "integer", "number", "boolean", "array")
_FIRST = "I love walnut cake"
_SECOND = "I dislike liquorice"


@dataclass(kw_only=True)
class LocalSource:
    """A kind of source, and an account at a local stand-in for its service.

    Attributes:
        values: The form as a person would fill it in, with its secrets.
        settings: The operator's settings by field, as texts. `networks` allows the loopback network by default.
        secrets: Every password, token or secret URL in `values` and `settings`, and any that the service hands out.
        publish: Adds an item with these words to the account, such as a post or an appointment.
        revoke: Makes the service refuse for good, as after a changed password or a deleted account.
        disrupt: Makes the next fetch fail for a passing reason, such as a status of 503.
        now: The time on Parley's clock.
    """

    kind: ConnectorKind
    values: dict[str, Any]
    settings: Mapping[str, str] = field(default_factory=dict)
    secrets: Sequence[str] = ()
    publish: Callable[[str], object]
    revoke: Callable[[], object]
    disrupt: Callable[[], object]
    now: datetime = field(default_factory=SystemClock().now)


class ConnectorContract:
    """The tests that every kind of live source must pass."""

    def test_the_page_can_draw_the_form(self, source: LocalSource) -> None:
        """The page has a control for each field that the person must fill in."""
        schema = source.kind.schema
        for name, described in schema["properties"].items():
            drawn = described.get("anyOf", [described])[0]
            assert drawn.get("type") in _DRAWN_TYPES, f"the page has no control for {name}"
            assert drawn.get("items", {"type": "string"}).get("type") == "string", f"{name} is no list of texts"
            if described.get("x-hidden") and name in schema.get("required", ()):
                assert source.kind.consent, f"{name} is required and hidden, so nobody can fill it in"
        assert schema["properties"][source.kind.name_field].get("type") == "string", "the first field is a name"

    def test_secrets_are_stored_apart(self, source: LocalSource) -> None:
        """The form accepts the values, and no secret is among those that the API returns."""
        name = source.values[source.kind.name_field]
        connection = _install(source).validate_connection(_KIND, name, source.values, None)
        _assert_no_secret(source, json.dumps(connection.wanted), "a field that is no SecretStr")

    @pytest.mark.asyncio
    async def test_each_poll_brings_what_is_new(self, source: LocalSource, caplog: pytest.LogCaptureFixture) -> None:
        """New words arrive in files that a parser reads, and no secret is in those or in the log."""
        caplog.set_level(logging.DEBUG)
        source.publish(_FIRST)
        first = await _poll(source, {})
        assert _FIRST in _read(source, first)

        quiet = await _poll(source, first.cursor)
        assert not quiet.files, "nothing has changed, so there is nothing to import"

        source.publish(_SECOND)
        second = await _poll(source, quiet.cursor)
        assert _SECOND in _read(source, second)

        repeated = await _poll(source, quiet.cursor)
        assert _SECOND in _read(source, repeated), "after a crash, the same cursor must bring the same items"

        _assert_no_secret(source, caplog.text, "the log")
        assert _FIRST not in caplog.text, "the person's words are in the log"

    @pytest.mark.asyncio
    async def test_a_refusal_is_final(self, source: LocalSource, caplog: pytest.LogCaptureFixture) -> None:
        """Parley does not retry, and the person is told what to do."""
        caplog.set_level(logging.DEBUG)
        source.publish(_FIRST)
        source.revoke()
        with pytest.raises(RejectedInputError) as refusal:
            await _poll(source, {})
        assert refusal.value.what_to_do, "the person is not told what to do"
        _assert_no_secret(source, refusal.value.describe() + caplog.text, "the error or the log")

    @pytest.mark.asyncio
    async def test_an_outage_is_temporary(self, source: LocalSource, caplog: pytest.LogCaptureFixture) -> None:
        """Parley retries, and shows the error meanwhile."""
        caplog.set_level(logging.DEBUG)
        source.publish(_FIRST)
        source.disrupt()
        with pytest.raises(IngestionError) as outage:
            await _poll(source, {})
        assert outage.value.retryable
        _assert_no_secret(source, f"{outage.value} {outage.value.context} {caplog.text}", "the error or the log")


def _install(source: LocalSource) -> Connectors:
    """Return the connectors of a server that has only this kind, and does not pause."""
    given = {"networks": "127.0.0.0/8", **source.settings}
    settings = Settings.model_validate({"connectors": {_KIND: given}, "now": source.now, "pause_scale": 0})
    return Connectors(settings, {_KIND: source.kind})


async def _poll(source: LocalSource, cursor: Mapping[str, Any]) -> FetchResult:
    """Fetch all batches as the poller does: each with a new connector, and a cursor that was stored as JSON."""
    files = []
    for _ in range(_MAX_BATCHES):
        connector, config = _install(source).open(_KIND, source.values)
        fetched = await connector.fetch(config, json.loads(json.dumps(cursor)))
        files += fetched.files
        cursor = fetched.cursor
        for file in fetched.files:
            _assert_no_secret(source, file.name + file.data.decode(errors="replace"), "a file, which is exported")
        if not fetched.more:
            return FetchResult(files=tuple(files), cursor=fetched.cursor)
    pytest.fail(f"`more` is still set after {_MAX_BATCHES} batches")


def _read(source: LocalSource, fetched: FetchResult) -> str:
    """Return all that the installed parsers read in these files."""
    options = ParseOptions(now=source.now)
    return "\n".join(parse_file(file.name, file.data, options).model_dump_json() for file in fetched.files)


def _assert_no_secret(source: LocalSource, text: str, place: str) -> None:
    """Fail if a text, which comes from `place`, quotes one of the source's secrets."""
    assert [secret for secret in source.secrets if secret in text] == [], f"a secret is in {place}"
