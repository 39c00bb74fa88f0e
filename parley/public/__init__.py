"""What readers get of a room. `negotiation.visibility` builds these types, and a field that they lack stays private."""

from collections.abc import Iterable
from typing import Self

from pydantic import ConfigDict

from parley.records import Value


class Public(Value):
    """A record for readers. It inherits no fields from its sealed counterpart, and a default never reveals anything."""

    model_config = ConfigDict(json_schema_serialization_defaults_required=True)

    @classmethod
    def pick(cls, source: Value) -> Self:
        """Take the fields that this class declares, at every level, from a record that the reader may see."""
        return cls.model_validate(source, from_attributes=True)

    @classmethod
    def pick_each(cls, sources: Iterable[Value]) -> tuple[Self, ...]:
        """Apply `pick` to several records."""
        return tuple(map(cls.pick, sources))
