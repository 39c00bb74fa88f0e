"""A chat hands many small pieces of work to threads, and the handing costs more than the work."""

import pytest


@pytest.fixture(autouse=True)
def run_without_threads(without_threads: None) -> None:
    pass
