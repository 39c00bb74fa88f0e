"""A real `TwinHandle` for a twin, or a stand-in, that lives in the test's own process."""

from types import SimpleNamespace
from typing import Any

from actors.hosting.directory import TwinHandle, find_part
from actors.hosting.remote import Invocation


def make_handle(twin: object) -> TwinHandle:
    async def call(_person: str, method: Any, *args: object, **kwargs: object) -> object:
        receiver = getattr(twin, find_part(method) or "", twin)  # A stand-in may have the method itself.
        return await Invocation(method.__name__, args, kwargs).run(receiver)

    directory: Any = SimpleNamespace(call=call)
    return TwinHandle(getattr(twin, "person", ""), directory)
