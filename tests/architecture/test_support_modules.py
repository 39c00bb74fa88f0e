"""Tests share helpers through support modules, and fixtures through `conftest.py` or a plugin."""

import ast
import re

import pytest

from parley.settings import REPOSITORY
from tests.architecture.tracked_files import list_tracked_files

pytestmark = pytest.mark.core

TEST_MODULE = re.compile(r"\btests(?:\.\w+)*?\.test_\w+")


def find_test_modules(source: str) -> set[str]:
    """Return the test modules that the source imports, or names in a string such as a subprocess's script."""
    found = set(TEST_MODULE.findall(source))
    if "from tests" in source:
        for node in ast.walk(ast.parse(source)):
            if isinstance(node, ast.ImportFrom):
                for alias in node.names:
                    found.update(TEST_MODULE.findall(f"{node.module}.{alias.name}"))
    return found


@pytest.mark.parametrize(
    "template",
    ["import tests.unit.{}", "from tests.unit.{} import ANA", "from tests.unit import {}", "load('tests.unit.{}.ANA')"],
)
def test_every_form_of_import_is_found(template: str) -> None:
    assert find_test_modules(template.format("test_rooms"))
    assert not find_test_modules(template.format("rooms"))


def test_no_module_imports_from_a_test_module() -> None:
    importers = {}
    for file in list_tracked_files():
        if file.suffix != ".py":
            continue
        module = ".".join(file.relative_to(REPOSITORY).with_suffix("").parts)
        if imported := find_test_modules(file.read_text()) - {module}:
            importers[module] = imported
    assert importers == {}, "move what they share into a support module"
