"""The posts of a forum thread that was saved as text.

Every forum has its own header format. The format is learned from the headers of the author's posts: whoever is named
in a line of the same format has posted too (wrapper induction; Kushmerick 1997).
"""

import re
from collections import Counter
from collections.abc import Callable, Iterator
from typing import NamedTuple

_LINE = re.compile(r"^(?=.*\d)[^\n]{4,130}$", re.MULTILINE)
_STACKED_LINES = re.compile(
    r"(?:\A|(?<=\n\n)|(?<=[-=_]{3}\n))[^\n]{2,50}(?:\n[^\n]{1,50}){1,3}?(?<=\d{4}|\d:\d\d| ago)$", re.MULTILINE
)
_DATE = re.compile(
    r"(?:\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]*,? )?"
    r"(?:\d{1,4}[-./]\d\d?[-./]\d{2,4}|\d\d?\w{0,2}\.? [A-Z]\w{2,8}\.?(?:,? \d{4})?|[A-Z]\w{2,8} \d\d?, \d{4})"
)
_GENERATED = re.compile(r"\d:\d\d|#\d|\d ?\w+\.? ago\b|\b(?:post(?:s|ed)|wrote|schrieb)\b|\bu/", re.IGNORECASE)
_FORUM = re.compile(r"^\W*(?:posted by|by .* »|u/)|^#\d+\W.*\d:\d\d|\b(?:posts|beiträge): \d|\d posts\b", re.I)
_HEADER = re.compile(
    r"(?![-*•] |\||\d+[.)] )"  # not a list item or a table row
    r"(?P<lead>(?:[\W\d]|(?i:post(?:ed)?|reply|comment|by|from|on|at|[ap]m|user|author|beitrag|antwort|von)\b|u/)*+)"
    r"(?P<name>[^\W\d][\w.'-]{1,29}+(?: [A-ZÄÖÜ][\w.'-]{0,20}+){0,2})\**(?: ?[(\[][^\d)\]]{1,30}[)\]])?"
    r"(?!.*(?:(?:\b[a-z']+ ){4}|[a-z]{4}[.!?]$|\bI ))"  # not prose
    r"(?:(?!.{0,40}:\**\s+[^\W\d])|(?=.*\d\W*$))"  # not a line of a chat
    r"(?: *(?P<mark>[^\w\s]|0|$)| (?:wrote|said|says|replied|posted|commented|on|schrieb|am)\b|\s\s|\t)"
)


class PostHeader(NamedTuple):
    """The characters [start, end) above a post, the poster's name, and the punctuation around that name."""

    start: int
    end: int
    name: str
    layout: tuple[str, str]


def find_posts(text: str, is_author: Callable[[str], bool], is_name: Callable[[str], bool]) -> list[PostHeader]:
    """Find the headers of all posts, in order. The result is empty if the text is not a thread.

    Args:
        is_author: Returns whether a name in a header is that of the person whose text is being read.
        is_name: Returns whether a word or phrase in a header looks like a person's name.
    """
    for lines in (_LINE, _STACKED_LINES):
        headers = list(_find_headers(text, lines))
        layouts = Counter(header.layout for header in headers if is_author(header.name))
        layouts = layouts or _count_forum_layouts(text, headers)
        headers = [header for header in headers if header.layout in layouts]
        names = Counter(header.name for header in headers)
        is_reply = len(headers) > 2 and not is_author(headers[0].name)
        # Below "Ana Sousa, 3 May" at the top of a diary, "Lisbon, 4 May" is not a poster.
        posts = [
            header
            for header in headers
            if is_reply
            or max(layouts[header.layout], names[header.name]) > 1
            or is_author(header.name)
            or is_name(header.name)
            or not header.name.replace(" ", "").isalpha()
            or _GENERATED.search(text, header.start, header.end)
        ]
        if len(posts) > 1:
            return posts
    return []


def is_thread(text: str) -> bool:
    """Check whether several people's posts have headers that only forum software writes."""
    return bool(_count_forum_layouts(text, list(_find_headers(text, _LINE))))


def _count_forum_layouts(text: str, headers: list[PostHeader]) -> Counter[tuple[str, str]]:
    posters = {(header.layout, header.name) for header in headers if _FORUM.search(text[header.start : header.end])}
    counts = Counter(layout for layout, _ in posters)
    return Counter({layout: count for layout, count in counts.items() if count > 1})


def _find_headers(text: str, lines: re.Pattern[str]) -> Iterator[PostHeader]:
    for line in lines.finditer(text):
        undated, dates = _DATE.subn("0", line[0].strip().replace("\n", " | "))
        if (dates or _GENERATED.search(undated)) and (header := _HEADER.match(undated)):
            lead = "".join(char for char in header["lead"] if not char.isalnum() and char not in " >")
            yield PostHeader(*line.span(), header["name"], (lead, header["mark"] or ""))
