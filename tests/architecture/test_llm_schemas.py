"""Every schema that an LLM gets can be shown to it in full, and can be enforced by llama.cpp's grammars."""

import re
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from typing import Any

from parley.llm.type_notation import describe_schema, get_json_schema
from parley.records import Value

ROOT = Path(__file__).parents[2]
PACKAGES = ("actors", "ingestion", "negotiation", "parley")
NEVER_SENT = ("TurnSentence",)


def find_schemas() -> Iterator[type[Value]]:
    """Yield the models that are passed as a `schema`, or are defined beside a prompt or a tool."""
    for path in (path for package in PACKAGES for path in (ROOT / package).rglob("*.py")):
        source, relative = path.read_text(), path.relative_to(ROOT)
        if re.search(r"PROMPT =|schema=[A-Z]|Tool\):", source) or relative.match("matching/llm/*"):
            module = import_module(".".join(relative.with_suffix("").parts).removesuffix(".__init__"))
            for name in re.findall(r"(?:\nclass |schema=)([A-Z]\w+)", source):
                if issubclass(found := getattr(module, name), Value):
                    yield found


def find_values(node: Any, keyword: str) -> Iterator[str]:
    if isinstance(node, dict):
        if isinstance(node.get(keyword), str):
            yield node[keyword]
        node = list(node.values())
    if isinstance(node, list):
        for child in node:
            yield from find_values(child, keyword)


def test_all_schemas_are_described_and_enforceable() -> None:
    schemas = {each for each in find_schemas() if each.__name__ not in NEVER_SENT}
    assert {"ExtractionResponse", "DraftTool", "DetectedCommand"} <= {each.__name__ for each in schemas}
    patterns = [pattern for each in schemas for pattern in find_values(get_json_schema(each), "pattern")]
    assert patterns
    assert not [each for each in patterns if re.search(r"\\[dws]", each, re.IGNORECASE)]
    for schema in schemas:
        assert "date-time" not in find_values(get_json_schema(schema), "format"), schema
        for description in find_values(get_json_schema(schema), "description"):
            assert " ".join(description.split()) in describe_schema(schema).content, schema
