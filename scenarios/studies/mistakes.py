"""Mistakes in a study, and the lines of its file on which they are."""

from collections.abc import Generator, Iterator
from contextlib import contextmanager

import yaml
from pydantic import ValidationError

from parley.invalid_input import describe_invalid_input

type Keys = tuple[str | int, ...]


class StudyMistake(ValueError):
    """An invalid setting. `keys` lead to it, from the outermost; some may be missing."""

    def __init__(self, message: str, *keys: str | int) -> None:
        super().__init__(message)
        self.keys = keys


@contextmanager
def blame(*keys: str) -> Generator[None]:
    """Raise a block's ValueError as a mistake in the setting with these keys."""
    try:
        yield
    except ValueError as cause:
        raise StudyMistake(describe_error(cause), *keys) from cause


def describe_error(error: Exception) -> str:
    """Describe an error in one line, naming each invalid field if it is a validation error."""
    return describe_invalid_input(error) if isinstance(error, ValidationError) else str(error)


def list_keys(error: object) -> Keys:
    """Return the keys that lead to an error's first mistake, as far as they are known."""
    if isinstance(error, ValidationError):
        # A misspelt key is also a missing one, which is on no line.
        failure = min(error.errors(), key=lambda failure: failure["type"] == "missing")
        return (*failure["loc"], *list_keys(failure.get("ctx", {}).get("error")))
    return error.keys if isinstance(error, StudyMistake) else ()


def find_line(text: str, keys: Keys) -> int:
    """Return the line of a YAML text, from 1, whose path best matches the keys. The innermost key counts most.

    A variant inherits from the baseline and the sweep, so no exact path is known.
    """
    lines = dict(_list_paths(yaml.compose(text), ()))
    best = max(lines, key=lambda path: ([key in path for key in reversed(keys)], -len(path)), default=())
    return lines.get(best, 1)


def _list_paths(node: yaml.Node | None, path: Keys) -> Iterator[tuple[Keys, int]]:
    """Yield the path and line of each key and item below a node. A key such as `models.judge` counts as two."""
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            inner = (*path, key.value, *key.value.split("."))
            yield inner, key.start_mark.line + 1
            yield from _list_paths(value, inner)
    elif isinstance(node, yaml.SequenceNode):
        for number, item in enumerate(node.value):
            yield (*path, number), item.start_mark.line + 1
            yield from _list_paths(item, (*path, number))
