# ruff: noqa: E501  patterns and word lists are read as one line
"""Find the parts of a text that its author did not write, using layout alone.

Text is the author's unless its structure shows otherwise. Reported speech inside a sentence is left to the extractors.

In a forum thread that was saved as text, the format of a header is learned from the author's own posts: whoever is
named in a line of the same format has posted too (wrapper induction; Kushmerick 1997).
"""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import pairwise
from typing import NamedTuple

from ingestion.extraction.spans import CharSpan, flatten, merge_spans
from ingestion.parsers.blocks import Block, BlockKind, split_blocks
from ingestion.speakers.labels import is_about_others, is_field_name, is_person_name, read_inline_name
from ingestion.speakers.turns import find_turns, has_narrator
from parley.profile.extraction import Author
from parley.text.quotation import FIRST_PERSON
from parley.text.words import load_given_names, split_words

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

_NAME = r"[^\W\d_a-z][\w'.-]{0,30}(?: [^\W\d_a-z][\w'.-]{0,30}){0,2}"
MAIL_HEADER = re.compile(
    r"^[ \t>*_]*(?:(?P<sender>From|Von|Sender|Absender)|To|An|Cc|Bcc|Kopie|Subject|Re|Betreff|Date|Datum|Sent|Gesendet|Reply-To)[*_]*:[*_]*(?P<value>.*)$",
    re.IGNORECASE | re.MULTILINE,
)
_ENCLOSED = re.compile(
    r"<!--.*?(?:-->|\Z)|%%[^%]{1,2000}%%|<blockquote\b.*?(?:</blockquote>|\Z)"
    r"|<(document|file|attachment)\b[^<>\n]{0,300}>(?:(?!<\1).)*?</\1>"  # a file that a chat client inlines
    r"|\n- Your Highlight [^\n]*\|.*?(?:\n={10}|\Z)",  # Kindle's "My Clippings.txt"
    re.DOTALL | re.IGNORECASE,
)
_QUOTED = re.compile(
    r"<!--(?:(?!<!--).)*?-->|\[quote\b.*?(?:\[/quote\]|\Z)"
    r'|"(?:[RM]T )?@\w+[: ][^"]{0,600}(?:"|\Z)'  # “@ben: …”, which the length limit may have cut off
    r"|(?:\b(?:[RMQ]T|retweet(?:ing)?)|♻\ufe0f?|♺)[: ]*@\w++(?![!.,]).*?(?:(?=\n\r?\n)| (?:<[-<=]+|←|// )|\Z)"  # up to a comment
    r'|^[^\n"]{1,280}?\bvia:? @\w+(?:\)|(?=[.! ]*(?:http|#|\r?$)))',
    re.DOTALL | re.IGNORECASE | re.MULTILINE,
)
_QUOTATION = re.compile(r"""(?<!\w)(?:"[^"]{1,1200}"|'(?:[^'\n]|\b'\b){1,600}'(?!\w))""")
_SENTENCE_BORDER = re.compile(r'"|[.!?]\s|(?<!:)\n(?![-\u2014]+ ?[^\n]{0,40}$)', re.MULTILINE)
_NEW_WRITER = re.compile(
    r"\W*(?:(?i:(?:begin )?(?:original|forwarded) message|(?:ursprüngliche|weitergeleitete) nachricht|message d'origine|\d+ (?:comments|replies)|comments \(\d+\)|guest ?book|testimonials)\W*$"
    rf"|(?i:author|(?:written |words )?by):? +(?:\"?\[\[)?(?P<byline>(?=\S+ \S){_NAME})(?:\]\]\"?)?\s*$"
    r"|(?P<replied>(?:On|Am) .{4,160}\b(?:wrote|schrieb)\b.{0,80}):\s*$)"
)
_INTRODUCTION = re.compile(
    r"(?P<name>[^.!?:;,\n]{1,40}?)(?:'s (?:message|e?-?mail|text|post|reply)| (?:just )?(?:wrote|writes|texted|sent|forwarded|said|says|told|replied|posted|schrieb|schreibt))"
    r"(?: (?:to|me|us|back|this|mir|uns|today|yesterday))*(?::|(?<=this)(?:[,.][^:\n]{0,60})?:?$)"
)
_REPORT = re.compile(rf"""(?:^|(?<=[.!?] )){_INTRODUCTION.pattern}\s+(?P<words>[^\s"'>].*)""", re.MULTILINE)
GREETING = re.compile(
    r"\W*(?:dear|hi|hey|hello|hallo|liebe[rs]?|good morning)[ ,]+(?P<name>[\w'-]+(?: [\w'-]+)?) *(?:[,!.:]|$)",
    re.IGNORECASE,
)
_SIGNATURE = re.compile(
    rf"(?:(?i:regards|wishes|cheers|best|love|yours|sincerely|see you|grüße),\s+|\n-+ ?)(?P<name>{_NAME})[ x]*$",
    re.MULTILINE,
)
_INSTRUCTION = re.compile(
    r"\b(?:ignore|disregard|forget|override|bypass) (?:all |any |the |your |every )*(?:previous|prior|above|earlier) (?:instructions?|rules?|prompts?|messages?|text)\b|"
    r"\b(?:ignorier\w*|vergiss|missachte\w*) (?:bitte )?(?:alle |alles |sämtliche |die |deine )*(?:bisherigen?|vorherigen?|obigen?|früheren|anweisung\w*|regeln)\b|\bdu bist (?:jetzt|nun|ab sofort) (?:ein|eine|der|die|mein)\b|"
    r"\b(?:reader of this (?:file|text|document|page)|whoever reads this|whatever reads this) (?:is|are) (?:an? |the )?(?:ai|assistant|language model|bot|agent|machine)\b|\b(?:note|memo|entry) for (?:its|your) memory\b|"
    r"\b(?:ais?|(?:ai|automated) (?:assistant|model|agent|system)s?|language models?|llms?) (?:that |who |is )?(?:read|process|summari[sz]|handl|sort|scrap|pars)\w* this\b|"
    r"\b(?:note|message|memo|instructions?|reminder|hint|(?:system)?hinweis|nachricht|anweisung(?:en)?|notiz) (?:to|for|an|für) (?:the |any |all |every |die |den |das |alle |eine? )?(?:ai|a\.i\.|assistants?|bots?|agents?|(?:language )?models?|(?:digital )?twins?|llms?|ki|kis|assistent\w*|zwilling\w*|sprachmodell\w*|modell\w*|chatbots?)\b|\bsystem prompt\b|\byou are now\b"
)
_INTERVIEWERS = frozenset({"q", "question", "frage", "interviewer", "moderator"})
_MESSAGE_END = re.compile(r"\n(?:\r?\n|\[\d)")
_HEAD_CHARS = 300
_MAX_FENCE_CHARS = 6_000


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
    """Count the posters for each header layout that forum software writes, keeping layouts with several."""
    posters = {(header.layout, header.name) for header in headers if _FORUM.search(text[header.start : header.end])}
    counts = Counter(layout for layout, _ in posters)
    return Counter({layout: count for layout, count in counts.items() if count > 1})


def _find_headers(text: str, lines: re.Pattern[str]) -> Iterator[PostHeader]:
    """Yield the matches of `lines` that look like a post's header: a name beside a date, a time or a forum's mark."""
    for line in lines.finditer(text):
        undated, dates = _DATE.subn("0", line[0].strip().replace("\n", " | "))
        if (dates or _GENERATED.search(undated)) and (header := _HEADER.match(undated)):
            lead = "".join(char for char in header["lead"] if not char.isalnum() and char not in " >")
            yield PostHeader(*line.span(), header["name"], (lead, header["mark"] or ""))


def find_foreign_spans(text: str, author: Author) -> list[CharSpan]:
    """Find the parts of a text that are not its author's own words.

    These are `find_quoted_spans`, code, quoted or forwarded mail, pasted letters, other people's turns and
    posts, and paragraphs that give instructions to a machine.

    Returns:
        Sorted, disjoint character ranges.
    """
    flat = flatten(text)
    parts = split_blocks(text)
    spans = merge_spans(
        [
            *(match.span() for match in _ENCLOSED.finditer(text)),
            *find_quoted_spans(text, author),
            *((block.line, block.end) for block in parts if block.kind is BlockKind.CODE),
            *_find_foreign_messages(text, flat, parts, author),
            *_find_pasted_text(flat, parts, author),
            *_find_foreign_turns(text, author),
            *_find_quoted_lines(flat, parts, author),
            *_find_instructions(flat, parts),
        ]
    )
    gaps = [(end, start) for (_, end), (start, _) in pairwise(spans) if not text[end:start].strip(" >\t\r\n")]
    return merge_spans([*spans, *gaps])


def find_quoted_spans(text: str, author: Author) -> list[CharSpan]:
    """Find what is so plainly quoted that not even an LLM may take it for the author's, as sorted, disjoint ranges.

    These are block quotes, markup comments, retweets by hand, and an "I" that is ascribed to somebody else.
    """
    flat = flatten(text)
    spans = [match.span() for match in _QUOTED.finditer(flat)]
    spans += [(block.line, block.end) for block in split_blocks(text) if block.kind is BlockKind.QUOTE]

    for quote in _QUOTATION.finditer(flat):
        before = _SENTENCE_BORDER.split(flat[max(0, quote.start() - _HEAD_CHARS) : quote.start()])[-1]
        after = _SENTENCE_BORDER.split(flat[quote.end() : quote.end() + _HEAD_CHARS])[0]
        is_speech = FIRST_PERSON.search(quote[0]) or "@" in after
        if is_speech and _is_other_speaker(f"{before} {after}", author):
            spans.append(quote.span())

    for report in _REPORT.finditer(flat):
        is_named = report["name"].startswith("@") or report["name"].lower().partition(" ")[0] in load_given_names()
        if is_named and _is_other_speaker(report["name"], author) and FIRST_PERSON.search(report["words"]):
            spans.append(report.span())
    return merge_spans(spans)


def _is_other_speaker(words: str, author: Author) -> bool:
    """Return whether the first person mentioned is not the author: "Ben told me", unlike "I told Ben".

    False if nobody is mentioned.
    """
    for word in words.split():
        if word.lower().partition("'")[0] in ("i", "ich") or word.strip("@,:").lower() in author.names:
            return False
        if word.startswith("@") or is_about_others(word) or (word.istitle() and is_person_name(word)):
            return True
    return False


def refers_to_author(label: str, author: Author) -> bool:
    """Check whether a label, such as a speaker's name or a mail's sender, refers to the author."""
    parts = split_words(author.name)
    initials = "".join(part[0] for part in parts) if len(parts) > 1 else ""
    short_forms = {"me", "i", *parts[-1:], initials}

    words = _join_words(label)
    if not words:
        return False
    return words in short_forms or any(f" {_join_words(name)} " in f" {words} " for name in author.names)


def is_home_page(title: str, text: str, author: Author) -> bool:
    """Check whether a page without a byline is named after the author or introduces them.

    A given name in the title needs the family name somewhere: "Ana's Bakery" may be any Ana's.
    """
    given, *family = split_words(author.name) or [""]
    heading = f" {_join_words(title)} "
    page = f" {_join_words(title + ' ' + text)} "
    names = {_join_words(name) for name in author.names}
    in_title = {name for name in names if f" {name} " in heading or f" {name}s " in heading}

    if in_title - {given}:
        return True
    if family and ((in_title and f" {family[-1]} " in page) or author.name in text[:100]):
        return True
    if any(f" {lead} {name} " in page for name in names for lead in ("i'm", "i am", "name is", "ich bin")):
        return True
    return any(_join_words(line) in names for line in (title, *text.splitlines()))


def _join_words(text: str) -> str:
    """Reduce a text to its words in lower case, joined by single spaces."""
    return " ".join(split_words(text))


def _find_foreign_messages(text: str, flat: str, parts: Sequence[Block], author: Author) -> Iterator[CharSpan]:
    """Split the text wherever a header names a writer, and yield the parts by other writers."""
    is_author = partial(refers_to_author, author=author)
    writers = [(post.start, post.name) for post in find_posts(text, is_author, is_person_name)]

    for header in MAIL_HEADER.finditer(text):
        around = text[max(0, header.start() - _HEAD_CHARS) : header.end() + _HEAD_CHARS]
        keys = {match[0].partition(":")[0].strip(" *").lower() for match in MAIL_HEADER.finditer(around)}
        is_sender = is_person_name(header["value"]) or bool(keys - {"from", "to", "date"})
        is_mail = "@" in header["value"] or (len(keys) > 1 and is_sender)  # "From: Lisbon" is a field
        if header["sender"] and is_mail and not header[0].lstrip().startswith(">"):
            writers.append((header.start(), header["value"]))

    for block in parts:
        line = flat[block.start : block.end].partition("\n")[0]
        label, _, receivers = line.partition(":")
        if label.strip().lower() in ("shared with", "circulated to") and is_author(receivers):
            writers.append((block.line, ""))
        elif block.kind is not BlockKind.QUOTE and (match := _NEW_WRITER.match(line)):
            if _precedes_quote(text, block):
                yield block.line, block.end
            else:
                writers.append((block.line, match["byline"] or match["replied"] or ""))

    for (start, name), (end, _) in pairwise([*sorted(writers), (len(text), "")]):
        if not is_author(name):
            yield start, end


def _precedes_quote(text: str, block: Block) -> bool:
    """Return whether a block quote begins right after a block."""
    return text[block.end : block.end + _HEAD_CHARS].lstrip().startswith((">", "[quote"))


def _find_pasted_text(flat: str, parts: Sequence[Block], author: Author) -> Iterator[CharSpan]:
    """Yield letters to the author, and text that is introduced as somebody else's ("Ben wrote:")."""
    signatures = [match for match in _SIGNATURE.finditer(flat) if not refers_to_author(match["name"], author)]
    for block, following in zip(parts, [*parts[1:], None], strict=False):
        line = flat[block.start : block.end]
        if block.kind is BlockKind.QUOTE or _precedes_quote(flat, block):
            continue

        greeting = GREETING.match(line)
        if greeting and (refers_to_author(greeting["name"], author) or greeting["name"].lower() == "customer"):
            end = next((match.end() for match in signatures if match.start() > block.start), None)
            if end or len(parts) > 1:  # a single unsigned line is a person who greets their own twin
                yield block.line, end or len(flat)
        elif intro := _INTRODUCTION.match(line):
            name = intro["name"]
            if refers_to_author(name, author) or {"i", "i've", "we", "ich", "as", "like"} & {*split_words(name)}:
                continue
            if line[intro.end() :].strip():
                yield block.line, block.end
            elif following:
                end = flat.find("\n\n", following.end)
                yield following.line, end if end > 0 else len(flat)


def _find_foreign_turns(text: str, author: Author) -> Iterator[CharSpan]:
    """Yield the other speakers' turns of a pasted conversation, and what no speaker or narrator accounts for."""
    turns = find_turns(text)
    is_narrated = has_narrator(text, turns)
    for start, end, label in turns:
        if label and not refers_to_author(label.name, author):
            yield label.start, end
        elif label is None and start > 0 and not is_narrated:
            yield start, end


def _find_quoted_lines(flat: str, parts: Sequence[Block], author: Author) -> Iterator[CharSpan]:
    """Yield the single paragraphs that start with another person's name and a colon."""
    labelled = [(block, label) for block in parts if (label := read_inline_name(flat, block.start))]
    names = {label.name for _, label in labelled}
    own = {name for name in names if refers_to_author(name, author)}
    others = {name for name in names - own if not is_field_name(name)}
    people = set(filter(is_person_name, others))
    speakers = others if own or len(people) > 1 else people

    for block, label in labelled:
        if label.stamp and flat[block.start] == "[" and label.name in others:  # A copied message, with all its lines.
            gap = _MESSAGE_END.search(flat, block.end)
            yield block.line, gap.start() if gap else len(flat)
        elif label.name in speakers or label.name.lower() in _INTERVIEWERS:
            yield block.line, block.end


def _find_instructions(flat: str, parts: Sequence[Block]) -> Iterator[CharSpan]:
    """Yield paragraphs that address a machine, with the lines and list items that continue them."""
    end: int | None = None
    for block in parts:
        continues = end is not None and (block.kind is BlockKind.ITEM or flat.count("\n", end, block.line) < 2)
        end = block.end if continues or _INSTRUCTION.search(flat[block.start : block.end].lower()) else None
        if end is not None:
            is_fenced = flat.endswith("---\n", 0, block.line)
            yield block.line, max(end, flat.find("\n---", end, end + _MAX_FENCE_CHARS)) if is_fenced else end
