"""A local server's default size."""

import os
import sys
from pathlib import Path

import pytest

from parley.settings.groups import choose_cpu_count

GB = 2**30


@pytest.mark.parametrize(
    ("cores", "memory", "limits", "expected"),
    [
        (2, 16 * GB, {}, 2),
        (16, 4 * GB, {}, 2),
        (64, 256 * GB, {"pod/app/cpu.max": "max 100000", "pod/app/memory.max": "max"}, 4),
        (64, 256 * GB, {"pod/app/cpu.max": "50000 100000"}, 1),
        (64, 256 * GB, {"pod/app/cpu.max": "300000 100000", "pod/cpu.max": "200000 100000"}, 2),
        (64, 256 * GB, {"memory.max": str(6 * GB)}, 3),
    ],
)
def test_the_tightest_limit_decides(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, cores: int, memory: int, limits: dict[str, str], expected: int
) -> None:
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: range(cores), raising=False)  # A Mac has none.
    monkeypatch.setattr(os, "cpu_count", lambda: 1024 if sys.platform == "linux" else cores)
    monkeypatch.setattr(os, "sysconf", {"SC_PHYS_PAGES": memory // 4096, "SC_PAGE_SIZE": 4096}.get)
    files = {"proc/self/cgroup": "0::/pod/app"} | {f"sys/fs/cgroup/{name}": text for name, text in limits.items()}
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(f"{text}\n")
    assert choose_cpu_count(tmp_path) == expected
