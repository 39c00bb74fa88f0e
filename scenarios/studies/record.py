"""Save what is needed to repeat a study: its resolved file, and the files that it has read."""

import json
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import yaml
from pydantic_core import to_jsonable_python

from scenarios.studies.plugins import find_sources, list_source_files
from scenarios.studies.study import BaseStudy, hash_inputs


def write_record(
    folder: Path, study: BaseStudy[Any], resolved: Mapping[str, object], inputs: Iterable[tuple[Path, Path]]
) -> None:
    """Write resolved.yaml and inputs.zip to a folder. Once the archive is unpacked there, that study runs anywhere.

    Args:
        resolved: The fields of the study file, as from `BaseStudy.resolve`. Each `Path` in them is made relative.
        inputs: Each folder of data that the study names, with each file that is read from it. Plugins are added.
    """
    home = study.folder.resolve()
    text = json.dumps(
        resolved, default=lambda value: _relocate(value, home) if isinstance(value, Path) else to_jsonable_python(value)
    )
    (folder / "resolved.yaml").write_bytes(
        yaml.safe_dump(json.loads(text), sort_keys=False, allow_unicode=True, width=100, encoding="utf-8")
    )

    plugins = find_sources(path for arm in study.list_arms() for path in arm.conditions[0].import_paths)
    code = [(source.parent, file) for source in plugins for file in list_source_files(source)]
    files = {Path(_relocate(root, home), file.relative_to(root)): file for root, file in [*inputs, *code]}
    if files:
        with ZipFile(folder / "inputs.zip", "w", strict_timestamps=False) as archive:
            for name, file in files.items():
                archive.write(file, name)


def _relocate(folder: Path, home: Path) -> str:
    """Return a resolved folder's path from the study's `home`, or else a name that tells nothing of the machine."""
    return folder.relative_to(home).as_posix() if folder.is_relative_to(home) else f"inputs/{hash_inputs(folder)}"
