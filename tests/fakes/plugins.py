"""Outside packages for tests, laid out as an installer leaves them."""

from collections.abc import Mapping
from pathlib import Path


def write_package(folder: Path, name: str, source: str, entry_points: Mapping[str, Mapping[str, str]]) -> None:
    """Write the module `name` with its metadata. A process with `folder` on its path then finds its plug-ins.

    Args:
        entry_points: For each group, the name of each plug-in and of its object in the module.
    """
    metadata = folder / f"{name}-1.0.dist-info"
    metadata.mkdir(parents=True)
    (folder / f"{name}.py").write_text(source)
    (metadata / "METADATA").write_text(f"Metadata-Version: 2.1\nName: {name}\nVersion: 1.0\n")

    lines = []
    for group, plugins in entry_points.items():
        lines += [f"[{group}]", *(f"{plugin} = {name}:{target}" for plugin, target in plugins.items())]
    (metadata / "entry_points.txt").write_text("\n".join(lines))
