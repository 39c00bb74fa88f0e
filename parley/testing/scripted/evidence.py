"""Read the numbered lines of a chat's prompt as strictly as they are written."""

import json
import re
from typing import Any

_NUMBERED = re.compile(r"\[(\d+)\] (.*)")
_NAME = re.compile(r'"(?:[^"\\]|\\.)*"|[^:|]*[^:| ]')
_DAY = re.compile(r"\d{4}-\d\d-\d\d")


def read_items(prompt: str) -> list[dict[str, Any]]:
    """Return each line's fields, with its `id` and `heading`. A text is split into `by` and `text`."""
    items = []
    heading = ""
    for line in prompt.splitlines():
        if line.startswith("# "):
            heading = line.removeprefix("# ")
        elif numbered := _NUMBERED.fullmatch(line):
            items.append({"id": numbered[1], "heading": heading, **_read_fields(numbered[2])})
    return items


def _read_fields(line: str) -> dict[str, Any]:
    fields: dict[str, Any] = {}
    while match := _NAME.match(line):
        name, value, line = match[0], True, line[match.end() :]
        if line.startswith(": "):
            value, end = json.JSONDecoder().raw_decode(line, 2)
            line = line[end:]
        line = line.removeprefix(" | ")

        if name.startswith('"') and value is True:
            fields["entry"] = json.loads(name)
        elif name in ("you", "record", "unknown") or name.startswith('"'):
            fields |= {"by": name, "text": value}
        elif _DAY.fullmatch(name):
            fields["entry"] = f"{name}: {value}"
        else:
            fields["entry" if name == "undated" else name] = value
    return fields
