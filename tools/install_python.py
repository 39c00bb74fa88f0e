"""Install conda-forge's Python 3.14 into a folder: python install_python.py FOLDER.

`create_venv.sh` runs this with whatever Python the machine has, from 3.10 on, so it imports nothing of Parley.
"""

import asyncio
import sys
import tempfile
from pathlib import Path

import rattler


async def install_python(folder: Path) -> None:
    """Install Python 3.14 with its libraries, and then create the file `complete` in the folder."""
    with tempfile.TemporaryDirectory() as cache:
        client = rattler.Client.default_client()
        gateway = rattler.Gateway(Path(cache, "index"), client=client, show_progress=True)
        machine = rattler.VirtualPackage.detect()
        packages = await rattler.solve(["conda-forge"], ["python 3.14.*"], gateway, virtual_packages=machine)
        await rattler.install(packages, folder, Path(cache, "packages"), client=client)
    (folder / "complete").touch()


if __name__ == "__main__":
    asyncio.run(install_python(Path(sys.argv[1])))
