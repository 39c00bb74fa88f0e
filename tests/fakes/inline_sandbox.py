"""A stand-in for the child process in which the product parses some formats."""

import json
from contextlib import nullcontext
from pkgutil import resolve_name

from ingestion.parsers import sandbox, sandbox_child


class InlineChild(nullcontext):
    """Speaks the child's protocol, but has neither its limits nor its cost of starting."""

    returncode = 0

    def communicate(self, payload: bytes, timeout: float) -> tuple[bytes, None]:
        line, _, data = payload.partition(b"\n")
        request = json.loads(line)
        response = sandbox_child._call_parser(resolve_name(request["function"]), data, request["options"])
        return sandbox._READY + json.dumps(response, ensure_ascii=False).encode(), None

    def kill(self) -> None:
        pass
