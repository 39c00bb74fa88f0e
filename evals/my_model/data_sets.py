"""Download public data sets. Parley ships none of their content."""

import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple


class DataRepository(NamedTuple):
    """Where a data set is published, and on which terms."""

    url: str
    licence: str


REPOSITORIES = {
    "ner/uner_english_ewt": DataRepository("https://github.com/UniversalNER/UNER_English-EWT", "CC BY-SA 4.0"),
    "ner/wnut17": DataRepository("https://github.com/leondz/emerging_entities_17", "CC BY 4.0"),
    "prefeval": DataRepository("https://github.com/amazon-science/PrefEval", "CC BY-NC 4.0: no commercial use"),
}
"""By their path in the data folder."""


def prepare_data_set(data: Path, name: str) -> None:
    """Download `data / name`, unless it exists. It appears whole or not at all.

    Raises:
        ValueError: The download failed.
    """
    target = data / name
    if target.exists():
        return

    target.parent.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(dir=data) as folder:
        partial = Path(folder, target.name)
        url = REPOSITORIES[name].url
        if subprocess.run(["git", "clone", "--depth=1", url, partial]).returncode:
            raise ValueError(f"{url} cannot be downloaded. Try again, or put a copy in {target}.")
        partial.rename(target)
