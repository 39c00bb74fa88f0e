import pytest


def pytest_configure(config: pytest.Config) -> None:
    """Parley's own suite wants this marker. It is registered here too, so that the tests also run without that."""
    config.addinivalue_line("markers", "own_process(reason): why the test needs a server of its own")
