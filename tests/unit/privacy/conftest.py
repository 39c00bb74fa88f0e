"""Makes twins answer in a fixed order, because tests here compare the whole event streams of two rooms."""

import pytest


@pytest.fixture(autouse=True)
def run_without_threads(without_threads: None) -> None:
    pass
