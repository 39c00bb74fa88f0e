#!/usr/bin/env bash
# Ray 2.60.0 with pydantic 2.14: returning a frozen model from an async actor can fail with a RuntimeError.
#
# All of an async actor's code runs on one event loop, so we expected an immutable result to be safe to return. But Ray
# pickles it in another thread, while the loop serves the next call. If that call first reads a cached_property of the
# model, the value is added to the __dict__ that is being pickled. The first caller gets
# "RuntimeError: dictionary changed size during iteration", which no `except` in the actor sees.
# The two events below only make this order certain. Takes about a minute. Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check --no-compile ray==2.60.0 pydantic==2.14.3
RAY_USAGE_STATS_ENABLED=0 "$folder/venv/bin/python" - <<'PYTHON'
import asyncio
import threading
from functools import cached_property

import ray
from pydantic import BaseModel


class Entry:
    def __init__(self):
        self.is_being_pickled = threading.Event()
        self.may_go_on = threading.Event()

    def __reduce__(self):
        self.is_being_pickled.set()
        self.may_go_on.wait(10)
        return str, ("Loves tea",)


class Profile(BaseModel, frozen=True):
    entry: object
    name: str

    @cached_property
    def initial(self):
        return self.name[0]


@ray.remote
class Twin:
    def __init__(self):
        self.profile = Profile(entry=Entry(), name="Ana")

    async def get_profile(self):
        return self.profile

    async def read_initial(self):
        await asyncio.to_thread(self.profile.entry.is_being_pickled.wait)
        initial = self.profile.initial
        self.profile.entry.may_go_on.set()
        return initial


ray.init(num_cpus=1, include_dashboard=False, logging_level="ERROR")
twin = Twin.remote()
try:
    seen = repr(ray.get([twin.read_initial.remote(), twin.get_profile.remote()]))
except ray.exceptions.RayTaskError as error:
    seen = repr(error.cause)
print(seen)
assert seen == "RuntimeError('dictionary changed size during iteration')", "it has changed"
PYTHON
