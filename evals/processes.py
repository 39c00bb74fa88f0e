"""Find a server's processes, to count their CPU time."""

from pathlib import Path

from parley.system.processes import ProcessId, list_process_tree

BACKGROUND_WAIT_S = 10  # for the background work that a command leaves behind


def list_server_pids(folder: Path) -> set[int]:
    """Return the processes of the server whose state is below a folder, including Ray's and the databases'."""
    roots = filter(None, map(ProcessId.read, folder.rglob("*.pid")))
    return {pid for root in roots for pid in list_process_tree(root.pid)}
