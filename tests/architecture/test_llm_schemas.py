"""Every schema that an LLM gets is plain, and is shown to it in full."""

import json
import re
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest

from actors.advising.suggestions import Ideas
from actors.chatting.tool_calls import build_reply_schema
from actors.chatting.workspace import OWNER_TOOLS
from ingestion.extraction.grounding import ExtractionResponse
from parley.llm.type_notation import describe_schema, get_json_schema
from parley.records import Value

pytestmark = pytest.mark.core

ROOT = Path(__file__).parents[2]
PACKAGES = ("actors", "ingestion", "negotiation", "parley")
NEVER_SENT = ("TurnSentence", "BriefEntry", "MemberBrief")
MAX_UNIONS = 16  # Anthropic's limit


def find_schemas() -> Iterator[type[Value]]:
    """Yield the models that are defined beside a prompt or a tool, and those that are defined elsewhere or built."""
    yield from (ExtractionResponse, Ideas, build_reply_schema(OWNER_TOOLS))
    for path in (path for package in PACKAGES for path in (ROOT / package).rglob("*.py")):
        source = path.read_text()
        relative = path.relative_to(ROOT)
        if re.search(r"PROMPT =|llm\.answers import|Tool\):", source) or relative.match("matching/prompts.py"):
            module = import_module(".".join(relative.with_suffix("").parts).removesuffix(".__init__"))
            for name in re.findall(r"\nclass ([A-Z]\w+)", source):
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


def test_all_schemas_are_plain_and_described() -> None:
    schemas = {model for model in find_schemas() if model.__name__ not in NEVER_SENT}
    assert {"ExtractionResponse", "Speech", "Judgements", "MediatorText", "DetectedCommand"} <= {
        model.__name__ for model in schemas
    }
    for schema in schemas:
        sent = json.dumps(get_json_schema(schema))
        assert not re.findall(r'"(?:(?:min|max)(?:imum|Length|Items)|exclusiveM\w+|pattern)":', sent), schema
        assert sent.count('"anyOf"') + sent.count('"oneOf"') <= MAX_UNIONS, schema
        assert '"prefixItems"' not in sent, schema  # no notation for it
        assert '"additionalProperties": {' not in sent, schema  # no notation for it
        assert "date-time" not in find_values(get_json_schema(schema), "format"), schema
        for description in find_values(get_json_schema(schema), "description"):
            assert " ".join(description.split()) in describe_schema(schema).content, schema
