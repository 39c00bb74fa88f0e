"""Find and load plug-ins: parsers, connectors and chat services. Parley's own are loaded like anybody's.

A package offers a plug-in with an entry point in its `pyproject.toml`. The entry point names an object, or a class
that takes no arguments:

    [project.entry-points."parley.parsers"]
    recipes = "parley_recipes:RecipeParser"

Source: https://packaging.python.org/en/latest/specifications/entry-points/
"""

import logging
from functools import cache
from importlib.metadata import EntryPoint, entry_points
from typing import Literal

log = logging.getLogger(__name__)

PluginGroup = Literal["parley.parsers", "parley.connectors", "parley.messengers"]


class PluginError(ValueError):
    """A plug-in cannot be used. The message names it and its package, and says why."""


def list_plugins(group: PluginGroup) -> list[str]:
    """Return the names of a group's installed plug-ins in alphabetical order, without importing any."""
    return sorted({entry.name for entry in _find_entry_points(group)})


def load_plugin[T](group: PluginGroup, name: str, kind: type[T]) -> T:
    """Import one plug-in. This can take seconds, so a server calls it in a thread.

    Args:
        kind: The class of which the plug-in must be an instance.

    Raises:
        PluginError: No package or more than one has this name, importing it fails, or it is of another kind.
    """
    found = [entry for entry in _find_entry_points(group) if entry.name == name]
    if not found:
        raise PluginError(f"{group} has no plug-in {name!r}. Installed are: {', '.join(list_plugins(group))}.")

    packages = " and ".join(entry.dist.name for entry in found if entry.dist)
    subject = f"The plug-in {name!r} of {packages}"
    if len(found) > 1:
        raise PluginError(f"{subject} is there twice. Uninstall one, or give it another name.")

    try:
        target = found[0].load()
        plugin = target() if isinstance(target, type) else target
    except (Exception, SystemExit) as cause:  # Some modules exit when something is missing.
        raise PluginError(f"{subject} cannot be loaded. {type(cause).__name__}: {cause}") from cause
    if not isinstance(plugin, kind):
        raise PluginError(f"{subject} is not a {kind.__module__}.{kind.__name__}.")
    return plugin


def load_plugins[T](group: PluginGroup, kind: type[T]) -> dict[str, T]:
    """Return a group's plug-ins by name. One that cannot be used is logged and left out: `parley doctor` says why."""
    loaded = {}
    for name in list_plugins(group):
        try:
            loaded[name] = load_plugin(group, name, kind)
        except PluginError as error:
            log.warning("a plug-in is left out", extra={"error": str(error)})
    return loaded


@cache
def _find_entry_points(group: PluginGroup) -> tuple[EntryPoint, ...]:
    """Read the installed packages' metadata, once in each process: a new plug-in needs a restart."""
    return tuple(entry_points(group=group))
