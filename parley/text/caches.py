"""Clear in-process caches, so that erased text does not stay in memory."""

import sys
import threading
import time
from functools import cache, lru_cache

SWEEP_INTERVAL_S = 600.0
_PACKAGES = ("actors.", "graph.", "ingestion.", "memory.", "negotiation.", "offline.", "parley.", "serving.")
_CACHE_TYPE = type(lru_cache(len))
_MAX_MODEL_CACHE_SIZE = 4  # Smaller caches, and unbounded ones, hold models and tables rather than user text.


def clear_caches() -> None:
    """Clear every bounded, module-level `lru_cache` with more than four slots in Parley's packages."""
    modules = sys.modules.copy()  # noqa: TID251  read only
    for name, module in modules.items():
        if not name.startswith(_PACKAGES):
            continue
        for member in vars(module).copy().values():
            if type(member) is _CACHE_TYPE and (member.cache_info().maxsize or 0) > _MAX_MODEL_CACHE_SIZE:
                member.cache_clear()


@cache
def start_cache_sweeper() -> None:
    """Start one daemon thread that calls `clear_caches` every ten minutes.

    This covers the processes that are not notified of erasures: API replicas, workers and room hosts.
    """

    def sweep() -> None:
        """Clear the caches every ten minutes, for ever."""
        while True:
            time.sleep(SWEEP_INTERVAL_S)
            clear_caches()

    threading.Thread(target=sweep, name="cache-sweeper", daemon=True).start()
