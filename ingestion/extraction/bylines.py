"""Find whom a text presents as its writer: a name or address that stands apart from the prose, above or below it."""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import pairwise, takewhile
from typing import NamedTuple

from ingestion.extraction.attribution import GREETING, MAIL_HEADER, find_foreign_spans
from ingestion.extraction.fields import is_field
from ingestion.extraction.spans import blank_spans
from ingestion.speakers.labels import is_about_others, is_field_name, is_person_name
from ingestion.speakers.turns import find_turns, has_narrator, has_unknown_speakers
from memory.encoders.tokenizer import count_tokens
from parley.profile.extraction import Author
from parley.text.detect import detect_language
from parley.text.words import LETTERS, STOP_WORDS, fold_text, split_words

_EDGE_CHARS = 2_000
_HEAD_LINES = 14
_BYLINE_LINES = 6
_SIGNATURE_LINES = 2
_MAX_LEAD_WORDS = 4
_PROSE_WORDS = 8  # in lower case. A wrapped line of prose need not end a sentence.
_MARKUP = re.compile(r"(?<=\]\()[^()\n]*|\*(?! )|(?<=\S)\*|[\[\]\ufeff]|\b_+|_+\b|</?\w+(?: [^<>]*)?>|\{\{.*?\}\}")
_METADATA = re.compile(
    r"""^(?:#\+|:)?(?:authors?|(?:source|url)(?=\W+http)) ?[:=](?:\n- )?[ "']*(\w[^"<(\n]{0,120})""", re.I | re.M
)
_INTRODUCTION = re.compile(r"^(?:\w+[,!.] )?(?i:my name is|\W*about the author)\W+([A-Z]\w+ [A-Z][\w-]+)", re.M)
_BODY = re.compile(
    r"""[-+*>•] |["“„«]|```|\d+[.)] |[^@]{160,}$|.*\u3002"""  # A list, a quotation, code or a paragraph
    r"|(?!#)(?:(?=.* [^\W\dA-Z]{2})[^@]*[.!?]$|.*\bI[ '][a-z])"  # A sentence
)
_SEPARATOR = re.compile(
    r"""[,;|·•()<"\t\u2013\u2014]| [-/&] | {3,}"""
    r"| (?:[a-z]{2} )?(?:[A-Z]\w+ (?=\d\d?, ))?[\d+]+"  # A number, or a date such as "on May 3, 2026"
)
_MAIL = re.compile(r"[\w.+-]{1,64}@[\w-]+\.[\w.-]+")
_PHONE = re.compile(r"(?<![\d-])(?!\d{4}-\d\d-|\d\d[.-]\d\d[.-]\d{4})(?:\d[ ().-]{0,2}){9}")
_NAME_SHAPE = re.compile(r"C(?:p{0,2}C){1,3}")  # See `_classify_word`.
_PRESENTING_WORDS = frozenset({"by", "from", "of", "von", "name", "author", "title", "guest"})
_RELATING_WORDS = STOP_WORDS | {"mit", "fur", "bei", "contact"}


class Byline(NamedTuple):
    """A writer's name or address. It `is_declared` if the text calls them its author, and does not only show them."""

    name: str = ""
    is_declared: bool = False


@lru_cache(maxsize=8)  # Several steps of an import ask whose text it is.
def find_byline(text: str, person: Author) -> Byline:
    """Return the writer in the front matter, head or signature of a text that `person` has uploaded, if there is one.

    The head of a letter may show its addressee, so there the signature comes first.
    """
    lines = _split_lines(text[:_EDGE_CHARS])
    has_front_matter = lines[:1] in (["---"], ["+++"]) and lines[0] in lines[1:]
    start = lines.index(lines[0], 1) + 1 if has_front_matter else 0
    front = lines[:start]
    lines = lines[start : start + _HEAD_LINES]
    if declared := _METADATA.search("\n".join(front + lines[:_BYLINE_LINES])):
        return Byline(declared[1].strip(" '"), is_declared=True)

    head = list(takewhile(_is_apart, lines))
    is_english = detect_language(split_words(text[:_EDGE_CHARS])) == "en"
    signed = _read_signature(text, person, is_english=is_english)
    last_lines = lines[max(0, len(head) - 1) : len(head) + 1]
    greeted = split_words(" ".join(line.partition(",")[0] for line in last_lines if _is_salutation(line)))

    if any(line.startswith("A:") for line in lines):  # In an interview with somebody, it is they who say "I".
        head = [line.rpartition(" with ")[2] for line in head]
    shown = [name for line in front if ":" in line for name in _read_names(line, person)]
    shown += _read_head(head, person, is_english=is_english)
    if not shown:  # A title may read like a sentence.
        below = [line for line in lines[1:3] if not _BODY.match(line)]
        shown = [name for line in below for name in _read_names(line, person) if name.is_declared]

    is_addressee_shown = any(word in greeted for byline in shown for word in split_words(byline.name))
    if (greeted and signed.name) or is_addressee_shown:
        return signed

    edges = "\n".join(lines[:3] + _split_lines(text[-_EDGE_CHARS:])[-2:])
    shown += map(Byline, _INTRODUCTION.findall(edges))
    return max(shown, key=lambda byline: byline.is_declared, default=signed)


def shows_other_writer(text: str, person: Author) -> bool:
    """Return whether a text bears another's name, or seems to have several speakers whose turns cannot be found."""
    byline = find_byline(text, person)
    if byline.name and not may_be_person(byline.name, person):
        return True
    turns = find_turns(text)
    return (not turns or has_narrator(text, turns)) and has_unknown_speakers(text, (person.name, *person.aliases))


def may_be_person(name: str, person: Author) -> bool:
    """Return whether a name or address fits the person, as "Ana", "A. Sousa" and "Ana Maria Sousa" fit Ana Sousa."""
    words = LETTERS.findall(fold_text(name.partition("@")[0]).removeprefix("by "))
    if name.lower() in (*person.names, "me", "ich"):
        return True

    own_names = [own_name for own_name in (person.name, *person.aliases) if "@" not in own_name]
    for own_name in own_names:
        own = LETTERS.findall(fold_text(own_name))
        is_longer = set(own) <= set(words) and (len(own) > 1 or " " not in person.name)
        abbreviations = [word for word in words if any(part.startswith(word) for part in own)]
        is_shorter = set(words) & set(own) and abbreviations == words
        is_in_address = own and "@" in name and own[-1] in "".join(words)
        if own and (is_longer or is_shorter or is_in_address):
            return True
    return False


def _is_salutation(line: str) -> bool:
    """Return whether a line opens a letter: a greeting, or a few words that end in a comma."""
    return bool(GREETING.match(line)) or (line.endswith(",") and len(line.split()) <= _MAX_LEAD_WORDS)


def _split_lines(text: str) -> list[str]:
    """Split a text into its non-blank lines, without markup."""
    return [line.strip() for line in _MARKUP.sub("", text).splitlines() if line.strip()]


def _is_apart(line: str) -> bool:
    """Return whether a line stands apart from the body of a text, as a title, an address or a signature does.

    The body may begin with a mail's sender, or with an answer such as "Diet: vegan".
    """
    if sum(word.islower() for word in line.split()) >= _PROSE_WORDS and not line.startswith("#"):
        return False
    header = MAIL_HEADER.match(line)
    return not (_BODY.match(line) or is_field(line.partition(":")[0].strip("# ")) or (header and header["sender"]))


def _read_head(head: Sequence[str], person: Author, *, is_english: bool) -> Iterator[Byline]:
    """Yield the possible writers that the lines above a text's body show, the strongest evidence first.

    In English, two rare words with capitals are a name.
    """
    whole = "\n".join(line for line in head if not MAIL_HEADER.match(line))
    mail = _MAIL.search(whole)
    phone = _PHONE.search(whole)
    for line in head:
        before = _SEPARATOR.split(line)[0].partition(":")[0]
        if "@" not in before and STOP_WORDS.isdisjoint(before.lower().split()) and may_be_person(before, person):
            yield Byline(person.name)

    names: list[Byline] = []
    for number, line in enumerate(head[:_BYLINE_LINES]):
        if number and ":" in head[number - 1] and is_field_name(head[number - 1].partition(":")[0]) and line.isalpha():
            break  # The next section of a form may be about anybody.
        is_title = number == 0 or line.startswith("#")
        names += _read_names(line, person, may_be_rare=bool(mail or phone) or (is_english and not is_title))
    yield from sorted(names, key=lambda shown: not (is_person_name(shown.name) or may_be_person(shown.name, person)))

    words = split_words(_MAIL.sub("", whole))
    if mail and not set(words).issuperset(split_words(person.name)):
        is_named = any(len(word) > 3 and word in mail[0].lower().partition("@")[0] for word in words)
        if is_named or (phone and ":" not in head[0]):
            yield Byline(mail[0])


def _read_names(line: str, person: Author, *, may_be_rare: bool = False) -> list[Byline]:
    """List the full names that end a part of a line, the person's first.

    A name starts with a common given name. After a label, or if it `may_be_rare`, uncommon words are enough.
    """
    names: list[Byline] = []
    line = re.sub(r"^[# ]*([A-Z]{3,}), (\w+)$", r"\2 \1", line)  # "HALL, Ben"
    line = re.sub(r"['\u2019]s (?=[A-Z])", ", ", line)  # "Ben Hall's CV"

    for part in _SEPARATOR.split(line):
        words = part.strip("#-=~. ").replace(":", ": ").split()
        shape = "".join(map(_classify_word, words))
        for start in range(min(len(words), _MAX_LEAD_WORDS + 1)):
            if not _NAME_SHAPE.fullmatch(shape[start:]) or is_field_name(words[-1]):
                continue
            lead = "".join(split_words(" ".join(words[:start]))[-1:])
            name = " ".join(words[start:])
            if _is_mention(lead):
                return names

            is_rare = all(count_tokens(f" {word.lower()}") > 1 for word in words[start:])
            is_labelled = bool(lead) and not (line.startswith("#") and shape[start - 1] == "C")
            if (
                lead == "by"
                or is_person_name(name)
                or may_be_person(name, person)
                or (is_rare and (is_labelled or may_be_rare))
            ):
                names.append(Byline(name, is_declared=lead == "by"))
                break
    return sorted(names, key=lambda byline: not may_be_person(byline.name, person))


def _is_mention(lead: str) -> bool:
    """Return whether the word before a name is known to give it another role, like "with", "Hotel" or "Sister"."""
    return lead not in _PRESENTING_WORDS and (lead in _RELATING_WORDS or is_field_name(lead) or is_about_others(lead))


def _classify_word(word: str) -> str:
    """Return "C" for a capitalised word, "p" for a particle such as "van", and "x" for what no name has."""
    if word.lower() in _RELATING_WORDS or word.endswith("'s") or not LETTERS.fullmatch(re.sub("[.'\u2019-]", "", word)):
        return "x"
    if word[0].isupper():
        return "C"
    return "p" if len(word) <= 3 else "x"


def _read_signature(text: str, person: Author, *, is_english: bool) -> Byline:
    """Return the name below the last sentence. It is empty if there is none, or it signs a quotation.

    In an English text, rare capitalised words count as a name too.
    """
    tail = text[-_EDGE_CHARS:]
    pasted = [span for span in find_foreign_spans(tail, person) if span[0] > 0 and "\n" in tail[slice(*span)].strip()]
    lines = [line for line in _split_lines(blank_spans(tail, pasted)) if not line.startswith(("PS", "P.S"))]
    below = list(takewhile(_is_apart, reversed(lines)))[::-1]
    if len(below) == len(lines) or lines[-len(below) - 1].startswith((">", '"', "“")):
        return Byline()

    for above, line in pairwise(["", *below[:_SIGNATURE_LINES]]):
        parts = [part.strip("-~. ") for part in _SEPARATOR.split(line)]
        if line.startswith("#") or line.endswith(":") or _PHONE.search(line):
            break
        if any(may_be_person(part, person) for part in parts):
            return Byline(person.name)

        is_signed = above.endswith(",") or line.startswith(("-", "\u2013", "\u2014"))
        if is_signed and parts[-1].istitle() and is_person_name(parts[-1]):
            is_nickname = " " not in parts[-1] and parts[-1][:4] == person.name[:4]  # "Bernie" for Bernadette
            return Byline(person.name if is_nickname else parts[-1])
        for found in _read_names(line, person, may_be_rare=is_english or is_signed):
            if found.is_declared or (found.name in parts and ":" not in line):
                return found
    return Byline()
