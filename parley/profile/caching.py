"""Derive something from a profile once. A profile is immutable, so the result cannot become stale."""

import weakref
from collections.abc import Callable
from functools import wraps

from parley.profile.entries import Profile


def cache_per_profile[T](derive: Callable[[Profile], T]) -> Callable[[Profile], T]:
    """Keep a function's result for as long as its profile lives. The result must not refer to that profile.

    Unlike `functools.cache`, it hashes no entries, and keeps no words that were erased since.
    """
    results: dict[int, T] = {}

    @wraps(derive)
    def derive_once(profile: Profile) -> T:
        key = id(profile)
        if key not in results:
            results[key] = derive(profile)
            weakref.finalize(profile, results.pop, key, None)
        return results[key]

    return derive_once
