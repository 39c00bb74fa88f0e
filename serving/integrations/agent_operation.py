"""A service operation as an agent sees it: one flat object of arguments, and one object as the result."""

import inspect
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Literal, get_origin

from pydantic import BaseModel, Field, ValidationError, create_model
from pydantic_core import from_json

from parley.identity import UID_PATTERN
from serving.auth.access import Access
from serving.replica import Replica
from serving.schemas.base import Schema
from serving.schemas.problems import convert_validation_error
from serving.services.operation import Operation

_KEY = (str | None, Field(None, max_length=200, description="A repeated call with this key acts once."))


@dataclass(frozen=True)
class OperationCall:
    """Who calls an operation. Calls with the same `key` open the same room or get the same answer."""

    replica: Replica
    access: Access
    key: str | None = None


class Accepted(BaseModel):
    """The result of an operation that has nothing to return."""

    accepted: bool = True


@dataclass(frozen=True)
class AgentOperation:
    """One tool or skill. Its arguments are its service's parameters, with the fields of `body` among them.

    Attributes:
        service: Takes `replica` and `access` first, and checks access.
        effect: Whether it only reads, adds data or replaces data.
        description: What it does, for an LLM.
        id: What an agent calls the parameter `id`. It calls `uid` "person".
        listing: The field that holds the result, if that is a list.
    """

    service: Callable[..., Awaitable[Any]]
    effect: Literal["reads", "adds", "replaces"]
    description: str
    id: str = "room_id"
    listing: str = "entries"

    @cached_property
    def arguments(self) -> type[BaseModel]:
        """The model of its arguments."""
        base, fields = Schema, dict[str, Any]()
        for name, parameter in self._parameters.items():
            if name == "body":
                base = parameter.annotation
            elif name == "idempotency_key":
                fields[name] = _KEY
            elif parameter.name == "id":
                fields[name] = (str, Field(pattern=UID_PATTERN))
            else:
                is_required = parameter.default is parameter.empty
                fields[name] = (parameter.annotation, ... if is_required else parameter.default)
        return create_model("Arguments", __base__=base, **fields)

    @cached_property
    def result(self) -> type[BaseModel]:
        """The model of its result."""
        returned = self._signature.return_annotation
        if get_origin(returned) is list:
            fields: dict[str, Any] = {self.listing: returned}
            return create_model("Listing", **fields)
        return returned or Accepted

    @cached_property
    def input_schema(self) -> dict[str, Any]:
        """The JSON Schema of its arguments, without references or nullable unions, whose content AutoGen loses."""
        schema = self.arguments.model_json_schema()
        schema.pop("examples", None)  # those of the HTTP body lack the path parameters
        return _inline(schema, schema.pop("$defs", {}))

    def parse_arguments(self, values: Mapping[str, object]) -> BaseModel:
        """Return validated arguments. Raises RequestError if one is invalid or unknown (422)."""
        decoded = dict(values)
        for name, schema in self.input_schema["properties"].items():
            if schema.get("type") in ("array", "object") and isinstance(text := values.get(name), str):
                with suppress(ValueError):  # Some clients send these as JSON text. Validation reports any other text.
                    decoded[name] = from_json(text)
        try:
            return self.arguments.model_validate(decoded)
        except ValidationError as error:
            raise convert_validation_error(error) from error

    async def run(self, arguments: BaseModel, call: OperationCall) -> BaseModel:
        """Call the service with what `parse_arguments` returned."""
        values = dict[str, Any]()
        for name, parameter in self._parameters.items():
            if name == "body":
                given = arguments.model_fields_set & parameter.annotation.model_fields.keys()
                values[name] = parameter.annotation(**{field: getattr(arguments, field) for field in given})
            elif name == "idempotency_key":
                values[name] = getattr(arguments, name) or call.key
            else:
                values[parameter.name] = getattr(arguments, name)
        result = await self.service(call.replica, call.access, **values)
        if isinstance(result, list):
            return self.result.model_validate({self.listing: result})
        return result or Accepted()

    @property
    def _signature(self) -> inspect.Signature:
        return self.service.signature if isinstance(self.service, Operation) else inspect.signature(self.service)

    @property
    def _parameters(self) -> dict[str, inspect.Parameter]:
        """The service's own parameters, by the names that an agent uses."""
        names = {"id": self.id, "uid": "person"}
        _replica, _access, *own = self._signature.parameters.values()
        return {names.get(each.name, each.name): each for each in own}


def _inline(node: Any, definitions: Mapping[str, Any]) -> Any:
    if isinstance(node, list):
        return [_inline(each, definitions) for each in node]
    if not isinstance(node, dict):
        return node
    if node.get("anyOf", [])[1:] == [{"type": "null"}]:
        node = node["anyOf"][0] | {name: each for name, each in node.items() if name != "anyOf" and each is not None}
    own = {name: _inline(each, definitions) for name, each in node.items() if name not in ("$ref", "discriminator")}
    return _inline(definitions[node["$ref"].rpartition("/")[2]], definitions) | own if "$ref" in node else own
