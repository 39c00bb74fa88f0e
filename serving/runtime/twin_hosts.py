"""Handles to the twin hosts, for any process that starts or calls them.

The hosts' entry points are given by name, as Ray Serve does with an `import_path`, so that only a host imports them.
"""

from functools import partial
from pkgutil import resolve_name
from typing import Any

from actors.hosting.host_pool import TwinHosts
from parley.settings import Settings

_OPEN_FACTORY = "serving.twins.host:open_twin_factory"
_BUILD_STORES = "serving.composition:build_stores"


def build_twin_hosts(settings: Settings) -> TwinHosts:
    """Build the handles to the twin hosts, without starting any."""
    return TwinHosts(settings, partial(_call_entry_point, _OPEN_FACTORY), partial(_call_entry_point, _BUILD_STORES))


async def _call_entry_point(name: str, *arguments: object) -> Any:
    """Import the coroutine function named "module:function", and await it with these arguments."""
    return await resolve_name(name)(*arguments)
