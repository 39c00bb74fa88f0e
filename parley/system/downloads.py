"""Programs and data that are installed on first use, such as conda-forge's Postgres.

They go into the Python environment, or into the user's cache folder if the environment is read-only. conda-forge
packages are installed with rattler, so neither conda nor micromamba is needed.
"""

import asyncio
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from filelock import FileLock
from platformdirs import user_cache_path

from parley.errors import DownloadError
from parley.system.processes import copy_environment

INSTALL_ROOTS = (Path(sys.prefix, "parley"), user_cache_path("parley"))

_CHANNEL = "conda-forge"
_COMPLETE = ".complete"


def install_once(name: str, install: Callable[[Path], None]) -> Path:
    """Return the folder of an installation, creating it if necessary.

    Concurrent processes install only once, and an interrupted installation is started again.

    Args:
        name: The folder's name. Include the version, since an existing installation is never updated.
        install: Fills the empty folder that it is given.

    Raises:
        DownloadError: None of `INSTALL_ROOTS` is writable.
    """
    for root in INSTALL_ROOTS:
        with suppress(PermissionError):
            if (root / name / _COMPLETE).exists():
                return root / name

    folder = _find_writable_root() / name
    with FileLock(f"{folder}.lock"):
        if not (folder / _COMPLETE).exists():
            shutil.rmtree(folder, ignore_errors=True)
            _make_public_folder(folder)
            install(folder)
            (folder / _COMPLETE).touch()
    return folder


def install_conda_packages(*specs: str, data_only: bool = False) -> Path:
    """Install conda-forge packages unless they are installed already, and return their folder.

    Args:
        specs: Packages with exact versions, such as `postgresql==18.6`.
        data_only: Unpack platform-independent packages without their dependencies.

    Raises:
        DownloadError: The packages cannot be downloaded or installed.
    """

    def install(folder: Path) -> None:
        """Install the packages into a folder, in a child process. Raises `DownloadError` if that fails."""
        print(f"Downloading {', '.join(specs)} from {_CHANNEL}", file=sys.stderr)
        # A child process has its own umask, and frees the channel's index when it exits.
        command = [sys.executable, "-m", __name__, "unpack" if data_only else "install", folder, *specs]
        result = subprocess.run(
            command,
            cwd=Path(__file__).parents[1],
            env=copy_environment(),
            stdout=subprocess.PIPE,
            text=True,
            umask=0o022,
            check=False,
        )

        if result.stdout.strip() != _COMPLETE:
            reason = result.stdout.strip() or f"exit status {result.returncode}"
            raise DownloadError(f"Cannot install {', '.join(specs)} from {_CHANNEL} ({reason}). Check the network.")

    return install_once("_".join(specs).replace("==", "-"), install)


def _find_writable_root() -> Path:
    """Create and return the first of `INSTALL_ROOTS` that is writable, or raise `DownloadError`."""
    for root in INSTALL_ROOTS:
        with suppress(OSError):
            _make_public_folder(root)
            return root
    raise DownloadError(f"Downloads need one of these folders to be writable: {', '.join(map(str, INSTALL_ROOTS))}")


def _make_public_folder(folder: Path) -> None:
    """Create a folder that all users can read, whatever the umask: Postgres may run as another user."""
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o755)


async def _run_rattler(action: str, folder: Path, specs: list[str]) -> None:
    """Put conda packages into a folder: with their dependencies if `action` is "install", else only unpacked."""
    import rattler
    from rattler.package_streaming import download_and_extract

    with tempfile.TemporaryDirectory(dir=folder) as cache:
        client = rattler.Client.default_client()
        gateway = rattler.Gateway(Path(cache, "index"), client=client, show_progress=True)
        if action == "install":
            records = await rattler.solve([_CHANNEL], specs, gateway, virtual_packages=rattler.VirtualPackage.detect())
            await rattler.install(records, folder, Path(cache, "packages"), client=client)
            return

        for spec in specs:
            [builds] = await gateway.query([_CHANNEL], ["noarch"], [spec], recursive=False)
            record = max(builds, key=lambda build: build.build_number)
            content_hash, _ = await download_and_extract(client, record.url, folder, record.sha256)
            if content_hash != record.sha256:
                raise DownloadError(f"{record.file_name} does not match its checksum")


if __name__ == "__main__":
    try:
        asyncio.run(_run_rattler(sys.argv[1], Path(sys.argv[2]), sys.argv[3:]))
        print(_COMPLETE, flush=True)
    except Exception as error:  # noqa: BLE001  rattler's errors have no common base class
        print(error, flush=True)
