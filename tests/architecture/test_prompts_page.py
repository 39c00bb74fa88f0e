"""The page about prompts lists exactly the jobs and the modules of prompts that exist."""

import re

import pytest

from parley.settings import REPOSITORY
from tests.architecture.tracked_files import list_tracked_files

pytestmark = pytest.mark.core

PAGE = (REPOSITORY / "docs/reference/prompts.md").read_text()


def test_every_job_has_a_row() -> None:
    jobs: set[str] = set()
    for file in list_tracked_files():
        if file.suffix == ".py" and not file.is_relative_to(REPOSITORY / "tests"):
            jobs.update(re.findall(r"(?m)^(\w+) = Job\(", file.read_text()))

    assert set(re.findall(r"(?m)^\| `(\w+)`", PAGE)) == jobs


def test_every_module_of_prompts_is_named() -> None:
    modules = {str(file.relative_to(REPOSITORY)) for file in list_tracked_files() if file.name == "prompts.py"}
    assert set(re.findall(r"`([\w/]+/prompts\.py)`", PAGE)) == modules
