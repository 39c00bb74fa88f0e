"""Pytest plugin that puts each test into one of three suites, and names the parts of the slow one.

- Without a marker: `make test`.
- `core`: `make test-core`, which CI runs too.
- `slow`: `make test-slow`. A test in one of `SLOW_FOLDERS` gets this marker, unless it is `core`.
"""

from pathlib import Path

import hypothesis
import pytest

SLOW_FOLDERS = ("plugins/", "tests/architecture/", "tests/bot/", "tests/e2e/", "tests/integration/")

FUZZED_FOLDERS = ("tests/unit/parsers/", "tests/unit/ingestion/", "tests/unit/extraction/")
"""Their Hypothesis tests are slow too."""

PARTS = {
    "crashes": ("tests/e2e/test_chaos.py", "tests/e2e/test_cluster.py", "tests/e2e/test_*kills.py"),
    "benchmarks": ("tests/**/test_*_bench*.py", "tests/e2e/test_growth.py", "tests/e2e/test_club_year.py"),
    "page": ("tests/e2e/page/*",),
    "api": ("tests/e2e/**",),
    "bot": ("tests/bot/**", "plugins/**"),
    "integration": ("tests/integration/**", "tests/contracts/**", "tests/architecture/**"),
    "unit": ("tests/**",),
}
"""For `make test-slow PART=NAME`. A test file belongs to the first part that matches it."""


def find_part(path: Path) -> str | None:
    """Return the part of a test file, given its path within the repository."""
    return next((name for name, patterns in PARTS.items() if any(map(path.full_match, patterns))), None)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--part", choices=PARTS, help="collect only the files of this part of the tests")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    part = config.getoption("part")
    if part and collection_path.match("test_*.py") and find_part(collection_path.relative_to(config.rootpath)) != part:
        return True
    return None


def _is_slow_by_folder(item: pytest.Function) -> bool:
    is_fuzzing = item.nodeid.startswith(FUZZED_FOLDERS) and hypothesis.is_hypothesis_test(item.function)
    return is_fuzzing or item.nodeid.startswith(SLOW_FOLDERS)


@pytest.hookimpl(tryfirst=True)  # before `-m`
def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    for item in items:
        if item.get_closest_marker("core") and item.nodeid.startswith("tests/unit/"):
            raise pytest.UsageError(f"{item.nodeid} would never run, because `make test-core` collects no unit tests")
        if _is_slow_by_folder(item) and not item.get_closest_marker("core"):
            item.add_marker(pytest.mark.slow)
