"""A real `TwinHandle` for a twin, or a stand-in, that lives in the test's own process."""

from types import SimpleNamespace
from typing import Any

from actors.hosting.directory import TwinHandle, find_part
from actors.hosting.remote import Invocation


def make_handle(twin: object) -> TwinHandle:
    async def call(_person: str, method: Any, *args: object, **kwargs: object) -> object:
        return await Invocation(method.__name__, args, kwargs, find_part(method)).run(twin)

    directory: Any = SimpleNamespace(call=call)
    return TwinHandle(getattr(twin, "person", ""), directory)
