"""The plug-in of docs/how-to/write-a-plugin.md, built from the page's own code blocks."""

import re
import subprocess
import sys
from pathlib import Path

from parley.settings import REPOSITORY


def list_blocks(language: str) -> list[str]:
    page = (REPOSITORY / "docs/how-to/write-a-plugin.md").read_text()
    return re.findall(rf"```{language}\n(.*?)```", page, re.DOTALL)


def install_plugin(folder: Path) -> Path:
    """Write the two files below `folder`, and install them offline. Return the folder to put on `PYTHONPATH`."""
    source = folder / "parley-kindle"
    target = folder / "installed"
    source.mkdir()
    (source / "pyproject.toml").write_text(list_blocks("toml")[0])
    (source / "parley_kindle.py").write_text(list_blocks("python")[0])

    offline = ["--quiet", "--no-index", "--no-build-isolation", "--target", str(target)]
    subprocess.run([sys.executable, "-m", *list_blocks("sh")[0].split(), *offline], cwd=folder, check=True)
    return target
