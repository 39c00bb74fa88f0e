"""Wait for something that happens in the background, however slow the machine is."""

import os
import time
from collections.abc import Callable
from typing import Literal

PATIENCE_S = 300.0 if os.environ.get("CI") else 90.0
"""How long a test waits for something that must happen. It only ends a hang, so a test that passes never uses it up.

In CI, several servers and browsers share two cores, and a step can take ten times as long. A developer would rather
hear of a failure soon.
"""


def wait_for[T](poll: Callable[[], T | Literal[False] | None], what: str, within_s: float = PATIENCE_S) -> T:
    """Call `poll` again and again, and return its first truthy result.

    Args:
        what: What is awaited, for the error's message, such as "the bot answers".

    Raises:
        AssertionError: There was no such result in `within_s` seconds.
    """
    deadline = time.monotonic() + within_s
    pause = 0.05
    while time.monotonic() < deadline:
        if found := poll():
            return found
        time.sleep(pause)
        pause = min(pause * 1.3, 0.5)  # fast polling would take CPU time from the server
    raise AssertionError(f"timed out after {within_s:.0f} s: {what}")
