"""Disk errors leave no partial files and give advice."""

import multiprocessing
import resource
import signal
from pathlib import Path

import pytest

from memory.files.originals import FolderStore, OriginalStore
from parley.errors import SyncError
from serving.api.schema import STATUS_BY_CODE


def _put_with_size_limit(folder: Path, results: multiprocessing.Queue[tuple[str, bool, int]]) -> None:
    import asyncio

    signal.signal(signal.SIGXFSZ, signal.SIG_IGN)  # then the write fails, as on a full disk
    resource.setrlimit(resource.RLIMIT_FSIZE, (1_000, 1_000))
    try:
        asyncio.run(OriginalStore(FolderStore(folder)).put(b"x" * 5_000))
    except SyncError as error:
        results.put((str(error), error.retryable, STATUS_BY_CODE[error.code]))


@pytest.mark.own_process("The limit on the size of files would hold for all of this process.")
def test_full_disk_leaves_no_partial_file(tmp_path: Path) -> None:
    context = multiprocessing.get_context("spawn")
    results = context.Queue()
    child = context.Process(target=_put_with_size_limit, args=(tmp_path, results))
    child.start()
    message, retryable, status = results.get(timeout=120)
    child.join()
    assert "Check free disk space" in message
    assert (retryable, status) == (True, 503)
    assert [path for path in tmp_path.rglob("*") if path.is_file()] == []


async def test_unusable_state_folder_is_reported(tmp_path: Path) -> None:
    (tmp_path / "originals").write_text("a file stands in the way")
    with pytest.raises(SyncError, match="state folder") as error:
        await OriginalStore(FolderStore(tmp_path / "originals")).put(b"x")
    assert error.value.retryable
