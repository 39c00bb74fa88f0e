"""Name a researcher's code by import path, check its shape, and find its source files."""

import ast
import inspect
import sys
import sysconfig
from annotationlib import Format
from collections.abc import Callable, Generator, Iterable, Mapping
from contextlib import contextmanager
from functools import cache, partial
from hashlib import sha256
from importlib import import_module, invalidate_caches
from pathlib import Path
from pkgutil import resolve_name
from traceback import extract_tb
from typing import Any

from pydantic import ConfigDict, ValidationError, model_validator

from parley.errors import LlmError
from parley.invalid_input import describe_invalid_input
from parley.records import Value

_read_signature = partial(inspect.signature, annotation_format=Format.STRING)  # Its types may not be imported.
_INSTALLED = {Path(folder).resolve() for folder in sysconfig.get_paths().values()}
_PARLEY_PACKAGES = {
    "actors",
    "graph",
    "ingestion",
    "memory",
    "negotiation",
    "offline",
    "parley",
    "scenarios",
    "serving",
}
_first_hashes: dict[Path, str] = {}


class PluginError(ValueError):
    """A plugin cannot be imported, has the wrong shape, or failed."""


class Plugin(Value):
    """A class or function, written as `module:name` or as `{use: ..., parameter: value}`."""

    model_config = ConfigDict(frozen=True, extra="allow")

    use: str

    @model_validator(mode="before")
    @classmethod
    def _expand(cls, data: Any) -> Any:
        """Read a bare import path as `{use: path}`."""
        return data if isinstance(data, Mapping) else {"use": data}

    def load(self) -> Callable[..., Any]:
        """Import the class or function, or raise `PluginError`."""
        if ":" not in self.use:
            raise PluginError(f"{self.use} is not an import path. Write module:name.")
        with self.explain_errors("cannot be imported. Is its module beside the study file, or installed?"):
            target = resolve_name(self.use)
        if not callable(target):
            raise PluginError(f"{self.use} must be a class or a function, not {type(target).__name__}.")
        return target

    def check(self, usage: str, arguments: int, methods: Iterable[str] = (), offered: Iterable[str] = ()) -> None:
        """Raise `PluginError` unless the plugin can be called as the study will call it.

        Args:
            usage: Says what is expected. It is added to the error message.
            arguments: The number of positional arguments that the plugin must accept.
            methods: The async methods that it must have if it is a class.
            offered: The names of keyword arguments that are passed only if it declares them.
        """
        target = self.load()
        try:
            _read_signature(target).bind(*range(arguments), **self._select_keywords(dict.fromkeys(offered)))
        except TypeError as cause:
            raise PluginError(f"{self.use} does not fit: {cause}. {usage}") from cause

        if inspect.isclass(target):
            for name in methods:
                if not inspect.iscoroutinefunction(getattr(target, name, None)):
                    raise PluginError(f"{self.use} has no `async def {name}`. {usage}")

    def call(self, *arguments: object, **offered: object) -> Any:
        """Call it with its parameters and those of `offered` that its signature names, or raise `PluginError`."""
        with self.explain_errors():
            return self.load()(*arguments, **self._select_keywords(offered))

    def _select_keywords(self, offered: Mapping[str, object]) -> dict[str, object]:
        """Return the plugin's configured parameters, and those of `offered` that its signature names."""
        wanted = {name: value for name, value in offered.items() if name in _read_signature(self.load()).parameters}
        return wanted | (self.model_extra or {})

    @contextmanager
    def explain_errors(self, problem: str = "failed.") -> Generator[None]:
        """Turn any exception but the LLM's into a `PluginError` that names the plugin and the line in its module.

        Args:
            problem: The words that follow the plugin's name in the message.
        """
        try:
            yield
        except PluginError, LlmError:
            raise
        except Exception as cause:
            module = self.use.partition(":")[0].rpartition(".")[2]
            lines = [frame.lineno for frame in extract_tb(cause.__traceback__) if Path(frame.filename).stem == module]
            place = f" ({module}.py, line {lines[-1]})" if lines else ""
            detail = describe_invalid_input(cause) if isinstance(cause, ValidationError) else cause
            raise PluginError(f"{self.use} {problem} {type(cause).__name__}: {detail}{place}") from cause


def replace_callables(data: Any) -> Any:
    """Replace classes and functions in nested mappings and lists by their import paths.

    Raises:
        PluginError: One has no import path, such as a lambda.
    """
    if isinstance(data, Mapping):
        return {key: replace_callables(value) for key, value in data.items()}
    if isinstance(data, (list, tuple)):
        return [replace_callables(value) for value in data]
    if not callable(data):
        return data
    if "<" in getattr(data, "__qualname__", "<unnamed>"):
        raise PluginError(f"{data!r} has no import path. Use a class or function at the top level of a module.")
    return f"{data.__module__}:{data.__qualname__}"


def make_importable(folder: Path, paths: Iterable[str]) -> None:
    """Add `folder` to `sys.path` if it has the module of one of these import paths.

    Raises:
        PluginError: Such a module cannot be imported, or another module has its name.
    """
    invalidate_caches()
    for path in paths:
        name = _get_top_level(path)
        if source := _find_module(folder, name):
            if str(folder) not in sys.path:
                sys.path.append(str(folder))
            with Plugin(use=path).explain_errors("cannot be imported."):
                imported = _locate_module(name)
            if imported != source.resolve():
                raise PluginError(f"Another module is already called {name}. Rename {source}.")


def find_sources(paths: Iterable[str]) -> list[Path]:
    """Return the modules and packages behind import paths, with the neighbours that they import.

    Installed packages and Parley's own are left out.
    """
    top_levels = {_get_top_level(path) for path in paths} - _PARLEY_PACKAGES - {"__main__"}
    pending = {source for source in map(_locate_module, top_levels) if source and source.parent not in _INSTALLED}

    found: set[Path] = set()
    while pending:
        source = pending.pop()
        found.add(source)
        imported = {name for file in _list_files(source) for name in _list_imports(file.read_bytes())}
        for name in imported:
            neighbour = _find_module(source.parent, name)
            if neighbour and neighbour not in found:
                pending.add(neighbour)
    return sorted(found)


def hash_source(source: Path) -> str:
    """Hash the code of a module or package.

    Raises:
        PluginError: It has changed since the first call, so this process would run old code under the new hash.
    """
    content_hash = sha256(b"\0".join(file.read_bytes() for file in _list_files(source))).hexdigest()
    if _first_hashes.setdefault(source, content_hash) != content_hash:
        raise PluginError(f"{source} has changed since it was imported. Restart Python.")
    return content_hash


def _get_top_level(path: str) -> str:
    """Return the top-level package of an import path: `a` for `a.b:c`."""
    return path.partition(":")[0].partition(".")[0]


def _locate_module(name: str) -> Path | None:
    """Import a module, and return its file or its package's folder. None if it has neither."""
    module = import_module(name)
    location = next(iter(getattr(module, "__path__", ())), getattr(module, "__file__", None))
    return Path(location).resolve() if location else None


def _find_module(folder: Path, name: str) -> Path | None:
    """Return the module or package of this name in a folder, if there is one, without importing it."""
    return next((source for source in (folder / f"{name}.py", folder / name) if _list_files(source)), None)


def _list_files(source: Path) -> list[Path]:
    """Return the Python files of a module or package."""
    return [source] if source.suffix == ".py" and source.is_file() else sorted(source.rglob("*.py"))


@cache
def _list_imports(code: bytes) -> set[str]:
    """Return the top-level packages that the code imports, apart from Parley's own and relative imports."""
    names: list[str] = []
    for node in ast.walk(ast.parse(code)):
        if isinstance(node, ast.Import):
            names += (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.module and not node.level:
            names.append(node.module)
    return {*map(_get_top_level, names)} - _PARLEY_PACKAGES
