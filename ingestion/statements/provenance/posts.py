"""The posts of a thread that was saved as text (pure).

Every forum heads its posts in a form of its own. The form is learned from the lines that head the owner's posts:
whoever is named in a line of the same form has posted too (wrapper induction; Kushmerick 1997).
"""

import re
from collections import Counter
from collections.abc import Callable, Iterator
from typing import NamedTuple

from parley.language.temporal.written_dates import WEEKDAY, WRITTEN, is_weekday

_LINE = re.compile(r"^[^\n]{4,130}$", re.MULTILINE)
_STACKED = re.compile(
    r"(?:\A|(?<=\n\n)|(?<=[-=_]{3}\n))[^\n]{2,50}(?:\n[^\n]{1,50}){1,3}?(?<=\d{4}|\d:\d\d| ago)$", re.M
)
"""A name, and below it in short lines who that is and when they wrote."""
_DAY = re.compile(rf"\b{WEEKDAY}(?=0)", re.IGNORECASE)
_SERVED = re.compile(r"\d:\d\d|#\d|\d ?\w+\.? ago\b|\bvor \d|\b(?:post(?:s|ed)|beitr\w+|wrote|schrieb)\b|\bu/", re.I)
"""What a program writes above a post, and hardly anybody above the entry of a diary."""
_FORUM = re.compile(r"^\W*(?:posted by|by .* »|u/)|^#\d+\W.*\d:\d\d|\b(?:posts|beiträge): \d|\d posts\b", re.I)
_HEAD = re.compile(
    r"(?P<lead>(?:[\W\d]|(?i:post(?:ed)?|reply|comment|by|from|on|at|[ap]m|user|author|beitrag|antwort|von)\b|u/)*+)"
    r"(?P<name>[^\W\d][\w.'-]{1,29}+(?: [A-ZÄÖÜ][\w.'-]{0,20}+){0,2})\**(?: ?[(\[][^\d)\]]{1,30}[)\]])?"
    r"(?P<mark> *(?:[^\w\s]|0|$)| (?:wrote|said|says|replied|posted|commented|on|schrieb|am)\b|\s\s|\t)(?P<rest>.*)"
)
_PROSE = re.compile(r"(?:\b[a-z']+ ){4}|[a-z]{4}[.!?]$|\bI ")


class Post(NamedTuple):
    """The line that heads it, chars [start, end), and whether the owner wrote what follows."""

    start: int
    end: int
    own: bool


class _Head(NamedTuple):
    line: re.Match[str]
    name: str
    form: tuple[str, str]


def posts(text: str, is_owner: Callable[[str], bool], is_called: Callable[[str], bool]) -> list[Post]:
    """In order; none where the owner has none, unless it is plainly a thread. `is_called`: people bear such a name."""
    found = (_of_one_form(list(_heads(text, lines)), is_owner, is_called) for lines in (_LINE, _STACKED))
    return next(filter(None, found), list[Post]())


def is_thread(text: str) -> bool:
    """Whether several people's posts are headed as only a forum heads them."""
    return bool(_of_a_forum(list(_heads(text, _LINE))))


def _of_a_forum(heads: list[_Head]) -> list[tuple[str, str]]:
    posters = Counter(form for form, _ in {(head.form, head.name) for head in heads if _FORUM.search(head.line[0])})
    return [head.form for head in heads if posters[head.form] > 1]


def _of_one_form(heads: list[_Head], is_owner: Callable[[str], bool], is_called: Callable[[str], bool]) -> list[Post]:
    often = Counter(head.name for head in heads)
    owners = set(filter(is_owner, often))
    forms = Counter(head.form for head in heads if head.name in owners) or Counter(_of_a_forum(heads))
    replies = next((head.name for head in heads if head.form in forms), None) not in owners

    def is_somebody(head: _Head) -> bool:
        """Below "Ana Sousa, 3 May" at the top of a diary, "Lisbon, 4 May" is nobody."""
        marked = _SERVED.search(head.line[0]) or head.line[0].rstrip().endswith(":") or re.search(r"[\d_]", head.name)
        return (
            bool(marked)
            or (replies and len(heads) > 2)
            or forms[head.form] > 1
            or often[head.name] > 1
            or is_called(head.name)
        )

    found = [head for head in heads if head.form in forms and (head.name in owners or is_somebody(head))]
    return [Post(*head.line.span(), head.name in owners) for head in found] if len(found) > 1 else []


def _heads(text: str, lines: re.Pattern[str]) -> Iterator[_Head]:
    for line in lines.finditer(text):
        if not re.search(r"\d", line[0]):
            continue
        bare, dates = WRITTEN.subn("0", line[0].strip().replace("\n", " | "))
        head = _HEAD.match(_DAY.sub("", bare)) if dates or _SERVED.search(bare) else None
        if head is None or is_weekday(head["name"]) or _PROSE.search(head["rest"]):
            continue
        speaks = re.search(r":\**\s+[^\W\d]", head["mark"] + head["rest"][:40]) and not re.search(r"\d\W*$", bare)
        if not speaks and not re.match(r"[-*•] |\||\d+[.)] ", bare):
            mark = head["mark"].strip()
            yield _Head(line, head["name"], (re.sub(r"[\w\s>]", "", head["lead"]), "" if mark.isalpha() else mark))
