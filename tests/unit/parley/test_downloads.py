"""Model loading by name, from the cache and from a folder, and one-time installations."""

import os
import sys
from concurrent.futures import ThreadPoolExecutor
from copy import replace
from pathlib import Path

import pytest

from parley.errors import DownloadError, RetrievalError
from parley.settings import load_settings
from parley.system import downloads
from parley.system.models import ENGLISH_ENCODER, open_onnx_session
from serving.runtime.downloads import download_dependencies


@pytest.fixture
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The second installation root; the first cannot be created."""
    (tmp_path / "file").touch()
    monkeypatch.setattr(downloads, "INSTALL_ROOTS", (tmp_path / "file" / "root", tmp_path / "root"))
    return tmp_path / "root"


@pytest.mark.own_process("The check of FalkorDB's download runs ldd.")
def test_cached_dependencies_need_no_network(capsys: pytest.CaptureFixture[str]) -> None:
    download_dependencies(load_settings())  # unit tests cannot connect
    assert "Downloading" not in capsys.readouterr().err


def test_offline_error_explains_the_models_folder(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("parley.system.models.load_models_dir", lambda: None)
    monkeypatch.setattr("huggingface_hub.constants.HF_HUB_OFFLINE", True)
    with pytest.raises(DownloadError, match=r"(?s)not cached.*PARLEY_MODELS_DIR.*hf download Xenova/"):
        replace(ENGLISH_ENCODER, revision="0" * 40).fetch("tokenizer.json")


def test_models_folder_replaces_the_hub(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEY_MODELS_DIR", str(tmp_path))
    folder = tmp_path / ENGLISH_ENCODER.name
    with pytest.raises(DownloadError, match=f"--revision {ENGLISH_ENCODER.revision} --local-dir {folder}"):
        ENGLISH_ENCODER.fetch("tokenizer.json")
    folder.mkdir(parents=True)
    (folder / "tokenizer.json").touch()
    assert ENGLISH_ENCODER.fetch("tokenizer.json") == folder / "tokenizer.json"


def test_damaged_model_is_named_in_the_error(tmp_path: Path) -> None:
    (tmp_path / "model.onnx").write_bytes(b"half a download")
    with pytest.raises(RetrievalError, match=r"model\.onnx.*restore"):
        open_onnx_session(tmp_path / "model.onnx")


def test_concurrent_callers_install_once(root: Path) -> None:
    calls: list[Path] = []
    with ThreadPoolExecutor(8) as pool:
        folders = set(pool.map(lambda _: downloads.install_once("tool-1", calls.append), range(8)))
    assert calls == list(folders) == [root / "tool-1"]


def test_interrupted_installation_starts_again(root: Path) -> None:
    def fail(folder: Path) -> None:
        (folder / "partial").touch()
        raise DownloadError("interrupted")

    with pytest.raises(DownloadError):
        downloads.install_once("tool-1", fail)
    downloads.install_once("tool-1", lambda folder: (folder / "program").touch())
    assert [file.name for file in (root / "tool-1").glob("p*")] == ["program"]


def test_installation_is_readable_by_other_users(root: Path) -> None:
    previous = os.umask(0o077)
    try:
        folder = downloads.install_once("tool-1", lambda _: None)
    finally:
        os.umask(previous)
    assert [path.stat().st_mode & 0o777 for path in (root, folder)] == [0o755, 0o755]


@pytest.mark.own_process("It runs `false` in place of the installer.")
def test_failed_conda_installation_is_not_kept(root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "executable", "false")
    for _ in range(2):
        with pytest.raises(DownloadError, match="Cannot install tool==1 from conda-forge"):
            downloads.install_conda_packages("tool==1")
