"""Interpreter settings for long-running processes that serve requests."""

import gc
import sys


def tune_interpreter() -> None:
    """Reduce the latency that garbage collection and thread switching add. Call it after the imports."""
    gc.freeze()  # otherwise every full collection walks all imported modules
    gc.set_threshold(20_000)  # at the default of 700, one chat answer triggers dozens of collections
    gc.enable()
    sys.setswitchinterval(0.001)  # a request waits this long for a computing thread after every system call
