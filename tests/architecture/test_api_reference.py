"""The documentation agrees with the OpenAPI document."""

import re
from typing import Any

import pytest

from parley.settings import REPOSITORY, Settings
from serving.app import create_app

pytestmark = pytest.mark.core


@pytest.fixture(scope="module")
def operations() -> dict[str, Any]:
    paths = create_app(Settings()).openapi()["paths"]
    return {f"{method.upper()} {path}": operation for path in paths for method, operation in paths[path].items()}


def test_the_core_suffices_for_the_first_decision_of_the_reference(operations: dict[str, Any]) -> None:
    core = [address.split()[1] for address, operation in operations.items() if "core" in operation["tags"]]
    known = re.compile("|".join(re.sub(r"\{\w+\}", "[^/]+", path) for path in core))
    paths = re.findall(r"\$URL(/[\w/$]+)", (REPOSITORY / "docs/reference/api.md").read_text())
    assert paths
    assert [path for path in paths if not known.fullmatch(path)] == []


def test_a_room_is_read_with_at_most_25_schemas() -> None:
    document = create_app(Settings()).openapi()
    schemas = document["components"]["schemas"]
    reached: set[str] = set()
    unread = [document["paths"]["/rooms/{id}"]["get"]["responses"]]
    while unread:
        names = set(re.findall(r"#/components/schemas/([\w-]+)", str(unread.pop())))
        unread += [schemas[name] for name in names - reached]
        reached |= names
    assert "ShownProposal" in reached
    assert len(reached) <= 25, sorted(reached)


def test_lists_are_paged_by_limit_and_offset(operations: dict[str, Any]) -> None:
    for address, operation in operations.items():
        names = {parameter["name"] for parameter in operation.get("parameters", ())}
        paging = names & {"limit", "offset", "before", "after", "last", "cursor", "page"}
        assert paging in (set(), {"limit", "offset"}), address


def test_pages_and_descriptions_name_only_operations_that_exist(operations: dict[str, Any]) -> None:
    known = re.compile("|".join(re.sub(r"\{\w+\}", "[^/]+", address) for address in operations))
    texts = [page.read_text() for page in (REPOSITORY / "docs").rglob("*.md")]
    texts += [operation["description"] for operation in operations.values()]
    named = re.findall(r"\b(?:GET|POST|PUT|PATCH|DELETE) /[\w/{}.-]*[\w}]", "\n".join(texts))
    assert {address for address in named if not known.fullmatch(address)} == set()


def test_advice_names_only_operations_that_exist(operations: dict[str, Any]) -> None:
    known = re.compile("|".join(re.sub(r"\{\w+\}", "[^/]+", address) for address in operations))
    for package in ("actors", "memory", "negotiation", "parley", "serving"):
        for file in (REPOSITORY / package).rglob("*.py"):
            for address in re.findall(r" ((?:GET|POST|PUT|PATCH|DELETE) /[\w/{}.-]*[\w}])", file.read_text()):
                assert known.fullmatch(address), file


def test_example_commands_use_only_paths_that_exist(operations: dict[str, Any]) -> None:
    paths = ["/openapi.json", *(address.split()[1] for address in operations)]
    known = re.compile("|".join(re.sub(r"\{\w+\}", "[^/]+", path) for path in paths))
    for page in (REPOSITORY / "docs").rglob("*.md"):
        for path in re.findall(r"curl .*\$URL(/[\w/$.-]+)", page.read_text()):
            assert known.fullmatch(path), page
