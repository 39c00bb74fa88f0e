"""No interface answers invalid input with a pattern, a field path or the name of a type."""

import re
from collections.abc import Iterator
from typing import Any

import pytest
from pydantic import BaseModel, ValidationError, create_model

from ingestion.connectors.base import parse_config
from ingestion.connectors.builtin import TwitterConfig
from ingestion.parsers.base import RejectedInputError
from parley.errors import RequestError
from parley.people import Person
from parley.settings import load_settings
from scenarios.library.problems import explain_bad_input
from serving.api.operation import Operation
from serving.api.rooms import RoomIn
from serving.api.schema import convert_validation_error
from serving.http.routes import list_routes
from serving.integrations.toolset import TOOLS, describe_error

JARGON = re.compile(r"[\^\[\]{}\\]|pattern|[a-z_]\.[a-z_0-9]|Value error|instance of|constrained-")
WRONG_VALUES = ("Sam Lee\n!", "", -1, ["Sam Lee"], [{"type": "?"}], {"Sam Lee": [{}]})


def spoil(example: Any) -> Iterator[Any]:
    """Yield copies of a JSON value, each with one wrong value at some depth."""
    yield from WRONG_VALUES
    if isinstance(example, dict):
        for name, value in example.items():
            yield from (example | {name: wrong} for wrong in spoil(value))
    elif isinstance(example, list):
        for item in example:
            yield from ([wrong] for wrong in spoil(item))


def list_wrong_values(annotation: Any) -> list[Any]:
    if not (isinstance(annotation, type) and issubclass(annotation, BaseModel)):
        return list(WRONG_VALUES)
    example = annotation.model_config.get("json_schema_extra", {}).get("examples", [{}])[0]
    return [*spoil(example), *(example | {name: wrong} for name in annotation.model_fields for wrong in WRONG_VALUES)]


def list_refusals(operation: Operation[..., Any]) -> Iterator[str]:
    for name, parameter in operation.signature.parameters.items():
        if name in ("services", "access", "file", "files") or parameter.kind is parameter.KEYWORD_ONLY:
            continue
        config = {"arbitrary_types_allowed": True}
        model = create_model("Arguments", __config__=config, **{name: parameter.annotation})
        for wrong in list_wrong_values(parameter.annotation):
            try:
                model.model_validate({name: wrong})
            except ValidationError as error:
                yield convert_validation_error(error).describe()


def test_every_operation_refuses_in_plain_words() -> None:
    refusals = {refusal for _, operation in list_routes() for refusal in list_refusals(operation)}
    assert len(refusals) > 300
    assert "\n".join(filter(JARGON.search, refusals)) == ""


def test_every_tool_refuses_in_plain_words() -> None:
    refusals = set()
    for tool in TOOLS.values():
        for name in tool.input_schema["properties"]:
            for wrong in WRONG_VALUES:
                try:
                    tool.parse_arguments({name: wrong})
                except RequestError as error:
                    refusals.add(describe_error(error))
    assert len(refusals) > 80
    assert "\n".join(filter(JARGON.search, refusals)) == ""


def test_an_error_in_a_list_says_which_item() -> None:
    lists = [{"name": "Food"}, {"name": 7}]
    with pytest.raises(ValidationError) as caught:
        RoomIn(project="club", question="Which?", lists=lists)
    assert str(convert_validation_error(caught.value)).startswith("Check the name in item 2 of the lists. ")


def test_the_library_says_what_an_id_is() -> None:
    with pytest.raises(ValueError, match=r"^Check the person\..*an ID, not a name"), explain_bad_input():
        Person(uid="Sam Lee", name="Sam")


def test_a_setting_shows_no_pattern() -> None:
    with pytest.raises(ValueError, match=r"PARLEY_PUBLIC_URL.*expected format"):
        load_settings(public_url="parley.example")


def test_a_connection_shows_no_pattern() -> None:
    with pytest.raises(RejectedInputError, match=r"handle.*expected format"):
        parse_config(TwitterConfig, {"handle": "Sam Lee"})
