"""Digital twins that negotiate for the people they represent.

    from parley import Twin, decide

The library is loaded on first use, because the modules of this package are also the lowest layer of every server
process: identifiers, records, profiles, ballots, ports, errors and settings.
"""

from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING

__all__ = ["Answer", "Decision", "Recommendation", "Room", "Twin", "decide"]

_LIBRARY_PACKAGES = ("actors", "graph", "ingestion", "memory", "negotiation", "offline", "scenarios")

if TYPE_CHECKING:
    from scenarios.library import Answer, Decision, Recommendation, Room, Twin, decide
else:

    def __getattr__(name: str) -> object:
        """Load the library, and return one of its names."""
        if name not in __all__:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        _require_library_packages()
        return getattr(import_module("scenarios.library"), name)


def __dir__() -> list[str]:
    """List the library's names too, so that a notebook completes them."""
    return sorted({*globals(), *__all__})


def _require_library_packages() -> None:
    """Raise `ImportError` if the library's packages are not installed, or if another module hides one of them."""
    installation = Path(__file__).resolve().parents[1]
    if not (installation / "scenarios" / "library").exists():
        raise ImportError(
            "Only Parley's HTTP client is installed: `from parley.client import Client`. "
            "For Twin and decide, uninstall parley-client, and install all of Parley: see docs/how-to/install.md."
        )

    for package in _LIBRARY_PACKAGES:
        found = find_spec(package)
        if found and found.origin and Path(found.origin).resolve().parent != installation / package:
            raise ImportError(
                f"{found.origin} hides Parley's own package `{package}`. Rename your module, or move it into a "
                f"package. Parley needs these top-level names: {', '.join(_LIBRARY_PACKAGES)}."
            )
