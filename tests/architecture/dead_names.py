"""Find unused names with vulture, counting uses in templates, JavaScript and SQL. Run by `make lint`.

Its paths and the remaining exceptions are `[tool.vulture]` in pyproject.toml.
"""

import ast
import re
import sys
import tomllib
from pathlib import Path
from typing import override

from vulture import Vulture


class DeadNames(Vulture):
    @override
    def visit_Attribute(self, node: ast.Attribute) -> None:
        """Visit an attribute, unless it is being set on another object.

        Setting another object's attribute defines no name: it is a library's, or is reported in its own class.
        """
        if not isinstance(node.ctx, ast.Store) or ast.unparse(node.value) in ("self", "cls"):
            super().visit_Attribute(node)

    @override
    def visit_FunctionDef(self, node: ast.FunctionDef) -> None:
        """Visit a function, and count an override's parameters as used, because its base dictates them."""
        if "override" in map(ast.unparse, node.decorator_list):
            self.used_names.update(arg.arg for arg in node.args.args)
        super().visit_FunctionDef(node)


def find_external_uses() -> set[str]:
    """Return the names used by the generated client, the web page, SQL queries and entry points."""
    places = (
        (Path("parley/client").glob("models.py"), r"(?m)^    (\w+):"),
        (Path("parley/client").glob("operations.py"), r"= ([A-Z_]+)\b"),
        (Path("serving/web").rglob("*.js"), r"\b([a-z]+_[a-z_]+)\b"),
        (Path("memory").rglob("*.sql"), r"(?:->>? '|#>>? '\{[\w,]*,)(\w+)"),
        ([Path("pyproject.toml")], r'(?m)^[\w-]+ = "[\w.]+:(\w+)"'),
    )
    return {name for files, use in places for file in files for name in re.findall(use, file.read_text())}


def main() -> int:
    config = tomllib.loads(Path("pyproject.toml").read_text())["tool"]["vulture"]
    finder = DeadNames(ignore_names=config["ignore_names"], ignore_decorators=config["ignore_decorators"])
    finder.scavenge(config["paths"], exclude=config["exclude"])
    finder.used_names.update(find_external_uses())
    return finder.report()


if __name__ == "__main__":
    sys.exit(main())
