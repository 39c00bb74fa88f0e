"""What a test needs to build a connector directly."""

from datetime import UTC, datetime

from ingestion.connectors.host import ConnectorHost
from parley.clock import FixedClock

NOW = datetime(2026, 6, 1, 9, tzinfo=UTC)


def make_host(kind: str, now: datetime = NOW) -> ConnectorHost:
    """Return a host that can reach one address of the loopback network."""
    return ConnectorHost(kind, FixedClock(now), networks="127.0.0.1/32")
