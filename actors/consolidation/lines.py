"""Write entries as lines, and choose the lines that one request compares."""

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple, get_args
from zoneinfo import ZoneInfo

import numpy as np

from actors.matching.similarity import SimilarityService, Vector
from actors.profile.fold import ProfileFold
from actors.profile.views import rank_by_time
from parley.profile.categories import EntryCategory
from parley.profile.entries import Statement
from parley.text.credentials import has_credentials

_NEIGHBOURS = 40  # the most other lines that a request has for each new one
_NEW_SHARE = 0.4  # of a request that cannot hold all lines
_SAME_CATEGORY = 0.15  # is added to the cosine of two lines
_NUMBER_CHARS = 8


class Line(NamedTuple):
    """An entry as the LLM reads it.

    Attributes:
        text: Its date, value, scope, period and reason.
        is_new: The request is to consolidate it. Other lines are there for comparison.
    """

    id: str
    statement: Statement
    text: str
    is_new: bool = False

    @property
    def size(self) -> int:
        """The characters that it takes in a request."""
        return len(self.text) + _NUMBER_CHARS

    def render(self, number: int) -> str:
        """Return the text after its number, and after the marks that the prompt explains."""
        statement = self.statement
        is_withdrawn = statement.correction and statement.correction.change in ("not_me", "not_any_more")
        marks = {
            "*": self.is_new,
            "?": self.is_new and statement.filed_under is None,
            "!": (statement.private and statement.audience != "group") or statement.unused or is_withdrawn,
        }
        shown = "".join(mark for mark, applies in marks.items() if applies)
        return f"{number}. {shown}{self.text}"


def list_lines(fold: ProfileFold) -> list[Line]:
    """Return a line for each entry, also an ended, unused or disowned one, oldest first. Credentials are left out."""
    zone = ZoneInfo(fold.timezone)
    titles = fold.profile.titles
    statements = fold.state.links.disowned | fold.state.statements
    entries = [*fold.state.links.list_disowned(), *fold.profile.entries]

    lines = []
    for entry in sorted(entries, key=rank_by_time):
        statement = statements[entry.id]
        if statement.private and has_credentials(f"{statement.quote}\n{statement.key}"):
            continue
        reason = f"; reason: {statement.reason}" if statement.reason else ""
        text = f"({_describe_dates(statement, zone)}) {statement.describe(zone.key, titles)}{reason}"
        lines.append(Line(entry.id, statement, " ".join(text.split())))
    return lines


def _describe_dates(statement: Statement, zone: ZoneInfo) -> str:
    """Say when a statement was made, and for which period."""
    parts = [f"{statement.stated_at.astimezone(zone):%Y-%m-%d}" if statement.is_dated else "undated"]
    if statement.begins_later:
        parts.append(f"from {statement.valid_from.astimezone(zone):%Y-%m-%d}")
    if statement.is_ending:
        parts.append("no longer true")
    elif statement.valid_until:
        parts.append(f"until {statement.valid_until.astimezone(zone):%Y-%m-%d}")
    return ", ".join(parts)


def measure_lines(lines: Iterable[Line]) -> int:
    """Return the characters that lines take in a request."""
    return sum(line.size for line in lines)


async def choose_lines(
    lines: Sequence[Line], pending: Collection[str], max_chars: int, similarity: SimilarityService
) -> list[Line]:
    """Choose one request's lines: as many with `pending` IDs as fit, marked as new, and the others nearest to them.

    They keep their order. Raises RetrievalError if the embedder is unavailable.
    """
    new = [index for index, line in enumerate(lines) if line.id in pending]
    if not new:
        return []

    do_all_fit = measure_lines(lines) <= max_chars
    if do_all_fit and len(lines) <= len(new) * _NEIGHBOURS:
        return [line._replace(is_new=line.id in pending) for line in lines]

    vectors = await _embed_lines(lines, similarity)
    if not do_all_fit:
        new = _take_fitting(_order_by_subject(new, lines, vectors), lines, max_chars * _NEW_SHARE)
    nearest = _order_by_nearness(new, vectors)[: len(new) * _NEIGHBOURS]
    chosen = _take_fitting([*new, *nearest], lines, max_chars)
    return [lines[index]._replace(is_new=index in new) for index in sorted(chosen)]


async def _embed_lines(lines: Sequence[Line], similarity: SimilarityService) -> Vector:
    """Return a row for each line. The product of two is their cosine, plus a bonus if they were filed together."""
    texts = [line.statement.value.describe() for line in lines]
    embedded = await similarity.embed_texts(texts)
    meanings = np.stack([embedded[text] for text in texts])

    filed = [[line.statement.filed_under == category for category in get_args(EntryCategory)] for line in lines]
    return np.hstack([meanings, np.array(filed, dtype=np.float32) * _SAME_CATEGORY**0.5])


def _order_by_subject(indices: Sequence[int], lines: Sequence[Line], vectors: Vector) -> list[int]:
    """Order lines by category, so that those of one request have their neighbours in common."""
    return sorted(indices, key=lambda index: lines[index].statement.category)


def _order_by_nearness(new: Sequence[int], vectors: Vector) -> list[int]:
    """Order the indices of all other lines: the nearest to each `new` line, then the second nearest, and so on."""
    nearest = np.argsort(-(vectors[new] @ vectors.T), axis=1)
    best_ranks = np.argsort(nearest, axis=1).min(axis=0)
    ordered = np.argsort(best_ranks, kind="stable")
    return ordered[~np.isin(ordered, new)].tolist()


def _take_fitting(indices: Sequence[int], lines: Sequence[Line], max_chars: float) -> list[int]:
    """Return the first indices whose lines fit `max_chars` together, and at least one."""
    totals = np.cumsum([lines[index].size for index in indices])
    return list(indices[: max(1, int(np.sum(totals <= max_chars)))])
