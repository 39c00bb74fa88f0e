"""The sentences of a person's own files that may steer their twin among others (pure).

Not what they told their twin, which a later message may hush; nor what was forgotten, corrected or overtaken.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from functools import lru_cache
from typing import NamedTuple

from actors.card.card import CardFold
from actors.card.corrections import fingerprints, without
from parley.language.credentials import has_credentials
from parley.language.quotation import QUOTATION
from parley.language.sentences import BlockKind, blocks, sentences
from parley.language.words import words
from parley.records import Memory

_TAKEN_BACK = ("private", "not_any_more")  # of such an entry the thing is hidden wherever it stands
_I = re.compile(r"\b(?:i(?!\.)|my|me|ich|mir|mich|meine?)\b", re.IGNORECASE)
_TITLE = 2  # words between quotation marks that are a name, and nobody's speech
_LONGEST = 600  # characters of a sentence


class Remark(NamedTuple):
    """A sentence between its neighbours of one paragraph. `evidence`: a journal id. `place`: in its file.

    `private`: something in its paragraph is. Then it may tell that a time is taken, as an appointment does; no more.
    `undated`: `at` is only when its file was handed in.
    """

    at: datetime
    place: int
    evidence: str
    before: str
    text: str
    after: str
    private: bool = False
    undated: bool = False


def is_own_writing(memory: Memory) -> bool:
    """A calendar speaks by its busy times. A shared page without an "I" is the group's: minutes, a plan."""
    data = memory.metadata
    if data["source"] != "document" or data.get("whose") != "own" or data.get("calendar"):
        return False
    return not (data.get("project") and "chunk" in data) or _I.search(memory.text) is not None


class Withheld(NamedTuple):
    """Journal ids that are `forgotten`; fingerprints of sentences that are `gone`; the words of `hidden` ones."""

    forgotten: frozenset[str]
    gone: frozenset[str]
    hidden: frozenset[str]


def withheld_by(fold: CardFold) -> Withheld:
    card = fold.card
    settled = (each.preference for each in card.preferences if each.superseded_at or each.evidence_id in card.corrected)
    quotes = (each.preference.quote for each in card.preferences if each.preference.private)
    private = (_bare(quote[start:end]) for quote in quotes for start, end in sentences(quote, 0, len(quote)))
    corrected = (x.preference.object for x in card.preferences if card.corrected.get(x.evidence_id) in _TAKEN_BACK)
    return Withheld(
        fold.forgotten,
        fold.silenced | fingerprints(settled),
        frozenset([*private, *map(_bare, corrected)]) - {""},
    )


def remarks_in(passages: Iterable[Memory], withheld: Withheld, undated: Mapping[str, datetime]) -> list[Remark]:
    """Oldest first. `undated`: see `CardFold`."""
    forgotten, gone, hidden = withheld
    found: list[Remark] = []
    for passage in passages:
        data, text = passage.metadata, passage.text
        if data["journal_id"] not in forgotten:
            at, start = datetime.fromisoformat(data["created_at"]), data.get("start", 0)
            handed_in = undated.get(data.get("sha256", "")) == at
            for paragraph in _paragraphs(text):
                end = start + len(paragraph.encode())
                marked = (
                    data.get("private")
                    and data.get("private_from", start) <= end
                    and start <= data.get("private_to", end)
                )
                private = bool(marked) or (bool(hidden) and any(map(_bare(paragraph).__contains__, hidden)))
                windows = enumerate(_kept(paragraph, gone), start)
                found += [
                    Remark(at, place, data["journal_id"], *window, private, handed_in) for place, window in windows
                ]
                start = end + 2
    return sorted(found)


@lru_cache(maxsize=2048)
def _paragraphs(passage: str) -> tuple[str, ...]:
    return () if has_credentials(passage) else tuple(passage.split("\n\n"))


@lru_cache(maxsize=4096)
def _kept(paragraph: str, gone: frozenset[str]) -> tuple[tuple[str, str, str], ...]:
    return tuple(_windows(without(paragraph, gone)))


def _bare(text: str) -> str:
    return "".join(f" {word} " for word in words(text))


def _windows(text: str) -> Iterator[tuple[str, str, str]]:
    """An item of a list follows its heading."""
    heading, text = "", QUOTATION.sub(lambda hit: "…" if len(hit[0].split()) > _TITLE else hit[0], text)
    for block in blocks(text):
        if block.kind is BlockKind.HEADING:
            heading = text[block.start : block.end]
        elif block.kind not in (BlockKind.QUOTE, BlockKind.CODE):
            said = [" ".join(text[a:b].split())[:_LONGEST] for a, b in sentences(text, block.start, block.end)]
            first = heading if block.kind is BlockKind.ITEM else ""
            yield from zip([first, *said], said, [*said[1:], ""], strict=False)
