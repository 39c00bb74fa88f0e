"""Detects folders in the working directory that would be imported instead of Parley's packages."""

import importlib.util
from pathlib import Path

from parley.settings import REPOSITORY
from parley.system.processes import ServerFailed

PACKAGES = (
    "parley",
    "actors",
    "negotiation",
    "ingestion",
    "memory",
    "graph",
    "offline",
    "scenarios",
    "serving",
    "serve_app",
)


def find_shadowed_packages() -> dict[str, str]:
    """Map each package that would not be imported from the repository to its actual origin."""
    shadowed: dict[str, str] = {}
    for name in PACKAGES:
        spec = importlib.util.find_spec(name)
        origin = spec.origin if spec else None
        if origin is None or not Path(origin).resolve().is_relative_to(REPOSITORY):
            shadowed[name] = origin or "nowhere"
    return shadowed


def check_packages(where: str) -> None:
    """Verify that this process imports Parley's own packages.

    Args:
        where: Name of the process, for the error message.

    Raises:
        ServerFailed: A package is shadowed or missing.
    """
    if shadowed := find_shadowed_packages():
        lines = "; ".join(f"{name} is imported from {origin}" for name, origin in shadowed.items())
        raise ServerFailed(
            f"In the {where}, packages are not the repository's own: {lines}. "
            "Start from the repository's folder, and rename what shadows them."
        )
