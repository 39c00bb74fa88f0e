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
    return sorted(_find_entry_points(group))


def load_plugin[T](group: PluginGroup, name: str, kind: type[T]) -> T:
    """Import one plug-in. This can take seconds, so a server calls it in a thread.

    Args:
        kind: The class of which the plug-in must be an instance.

    Raises:
        PluginError: No package has this name, the name cannot be used, importing it fails, or it is of another kind.
    """
    entry = _find_entry_points(group).get(name)
    if entry is None:
        raise PluginError(f"{group} has no plug-in {name!r}. Installed are: {', '.join(list_plugins(group))}.")

    subject = f"The plug-in {entry.name!r} of {_get_package(entry)}"
    if name != entry.name:
        raise PluginError(f"{subject} has the name of another plug-in. Give it one of its own.")
    fits_in_variable = name.isidentifier() and name.islower() and "__" not in name
    if group != "parley.parsers" and not fits_in_variable:  # Parsers have no settings.
        raise PluginError(f"{subject} needs a name in lower case with single underscores, which settings can hold.")

    try:
        target = entry.load()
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
            log.warning(f"The plug-in {name!r} is left out. `parley doctor` says why.", extra={"error": str(error)})
    return loaded


@cache
def _find_entry_points(group: PluginGroup) -> dict[str, EntryPoint]:
    """Read the installed packages' metadata, once in each process: a new plug-in needs a restart.

    If two plug-ins have one name, Parley's own keeps it, or else that of the first package in the alphabet. The other
    is listed as "name (package)", and cannot be loaded.
    """
    found = {}
    entries = sorted(
        entry_points(group=group), key=lambda entry: (_get_package(entry) != "parley", _get_package(entry))
    )
    for entry in entries:
        name = f"{entry.name} ({_get_package(entry)})" if entry.name in found else entry.name
        found[name] = entry
    return found


def _get_package(entry: EntryPoint) -> str:
    return entry.dist.name if entry.dist else ""
