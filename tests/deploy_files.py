"""Read the repository's deployment files."""

from typing import Any

import yaml

from parley.settings import REPOSITORY


def read(name: str) -> dict[str, Any]:
    return yaml.safe_load((REPOSITORY / name).read_text(encoding="utf-8"))


def services() -> dict[str, Any]:
    return read("docker-compose.yml")["services"]
