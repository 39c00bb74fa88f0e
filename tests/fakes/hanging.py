"""Makes a server hang by suspending it, as a stalled disk or network would."""

import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from parley.system.processes import list_process_tree


@contextmanager
def hanging(pid: int) -> Iterator[None]:
    """Suspend a process and its descendants for the duration of the block."""
    os.kill(pid, signal.SIGSTOP)  # the parent first: it starts nobody new meanwhile
    stopped = list_process_tree(pid)
    try:
        for process_id in stopped[1:]:
            with suppress(ProcessLookupError):
                os.kill(process_id, signal.SIGSTOP)
        yield
    finally:
        for process_id in stopped:
            with suppress(ProcessLookupError):
                os.kill(process_id, signal.SIGCONT)


def read_pid(pid_file: Path) -> int:
    return int(pid_file.read_text().split()[0])
