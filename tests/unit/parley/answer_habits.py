"""The ways in which LLMs deviate from the requested JSON, as edits of a right answer."""

import json
import re
from collections.abc import Callable
from typing import Any

from pydantic.alias_generators import to_pascal

type Edit = Callable[[str], str]
CHOICES = ("kind", "type", "basis", "per", "access", "action", "audience", "name")


def swap(pattern: str, replacement: str) -> Edit:
    return lambda text: re.sub(pattern, replacement, text)


def edit_objects(edit: Callable[[dict[str, Any]], object]) -> Edit:
    return lambda text: json.dumps(json.loads(text, object_hook=edit), ensure_ascii=False)


def edit_fields(edit: Callable[[Any], object], *names: str) -> Edit:
    return edit_objects(lambda old: {key: edit(x) if key in names or not names else x for key, x in old.items()})


def add_blanks(blank: object) -> Edit:
    names = ("more", "private", "opposing", "replies_to", "denies", "time", "budget", "unused", "question", "until")
    return edit_objects(lambda old: dict.fromkeys(names, blank) | old)


def omit_middle(mark: str) -> Edit:
    return edit_fields(swap(r" .* ", mark), "quote")


HABITS: dict[str, Edit] = {
    "a fence": lambda text: f"```json\n{text}\n```",
    "prose": lambda text: f"Here's the {{answer}} for [1]:\n{text}\nThat's \"all.",
    "other JSON in prose": lambda text: f'Given {{"today": "Monday"}}: {text}',
    "said twice": lambda text: f"{text}\n```\n{text}\n```",
    "indented": lambda text: json.dumps(json.loads(text), indent=2),
    "a byte order mark": lambda text: f"\ufeff{text}",
    "trailing commas": swap(r"(?<!\[)[\]}]", r",\g<0>"),
    "comments": swap(r"\}", ", // that's it\n /* } */ }"),
    "bare keys": swap(r'"(\w+)":', r"\1:"),
    "curly delimiters": swap(r'"(.*?)"', r"“\1”"),
    "Python": lambda text: repr(json.loads(text)),
    "an escaped apostrophe": swap("'", r"\\'"),
    "encoded twice": json.dumps,
    "a wrapper": lambda text: f'{{"result": {text}}}',
    "in a list": lambda text: f"[{text}]",
    "no wrapper": swap(r'^\{"(?:statements|calls|command)": (.*)\}$', r"Sure: \1"),
    "another name for the list": swap('"(statements|calls)"', '"items"'),
    "another spelling": swap('"judgements"', '"judgments"'),
    "a singular": swap('"(date|price|break|option)s"', r'"\1"'),
    "keys in another case": edit_objects(lambda old: {to_pascal(key): value for key, value in old.items()}),
    "extra keys": edit_objects(lambda old: old | {"confidence": 0.9, "notes": ["x"], "meta": {"id": 1}}),
    "nulls": add_blanks(None),
    "empty texts": add_blanks(""),
    "empty lists": add_blanks([]),
    "empty objects": add_blanks({}),
    "none in words": add_blanks("None"),
    "a null in a list": swap(r"(?<!\[)\]", ", null]"),
    "numbers as texts": lambda text: json.dumps(json.loads(text, parse_int=str, parse_float=str)),
    "integers as floats": lambda text: json.dumps(json.loads(text, parse_int=float)),
    "a number for a text": edit_fields(lambda _: 7, "topic", "reason"),
    "a truth value as text": swap("false", '"False"'),
    "a list as text": edit_fields(json.dumps, "keeps", "statements", "people"),
    "an item for a list": edit_fields(lambda x: x[0] if isinstance(x, list) and len(x) == 1 else x),
    "a list for an item": edit_fields(lambda x: [x], "more", "candidate", "private", "time"),
    "choices in another case": edit_fields(lambda x: x.replace("_", " ").title(), *CHOICES),
    "a currency in lower case": swap("EUR", "eur"),
    "a clock with seconds": swap("19:00", "19:00:00"),
    "another order": edit_fields(lambda x: x[::-1], "statements", "judgements", "issues", "options", "calls"),
    "a synonym": swap('"diet", "object": "gluten_free"', '"allergy", "object": "wheat"'),
    "a long reason": edit_fields(lambda x: f"{x} " * 10, "reason", "text"),
    "arguments as text": edit_fields(json.dumps, "arguments"),
    "parameters": swap('"arguments"', '"parameters"'),
    "flat fields": swap(r'"(?:arguments|more|rules)": \{((?:[^{}]|\{.*?\})*)\}', r"\1"),
    "native calls": edit_objects(lambda old: {"type": "function", "function": old} if "arguments" in old else old),
    "a call without arguments": edit_fields(lambda x: [*x, {"name": "stay_silent"}], "calls"),
    "curly apostrophes": swap("'", "\u2019"),
    "no apostrophes": swap("'", ""),
    "a quote in capitals": edit_fields(str.upper, "quote"),
    "bold": edit_fields(lambda x: f"**{x}**", "quote", "label", "kind"),
    "a quote in quotation marks": edit_fields(lambda x: f"“{x}.”", "quote"),
    "ellipses around a quote": edit_fields(lambda x: f"...{x}…", "quote"),
    "an ellipsis": omit_middle("…"),
    "three dots": omit_middle(" ... "),
    "dots in brackets": omit_middle(" [...] "),
}
