"""Put the decisions of an asker's projects into words that every member may read.

Their reasons differ by reader and can be withdrawn, so a tool reads those in the decision's room.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass, replace
from textwrap import shorten
from zoneinfo import ZoneInfo

from actors.chat.workspace import ToolResult
from actors.profile.citations import PROJECT
from parley.chat import PageLink
from parley.decisions import LinkedDecision, LoggedDecision
from parley.description import format_day
from parley.iterables import interleave
from parley.records import Evidence
from parley.text.quotation import quote_text
from parley.text.words import measure_overlap

MAX_DECISIONS = 40
BEST = 8
NEWEST = 3
_MAX_NAMES = 12
_MAX_CHARS = 300  # of a question, a result or an item
_FEW_ITEMS = 4
_ALL_ITEMS = 64


@dataclass(frozen=True)
class FoundDecision:
    """A decision that held at the time asked about.

    Attributes:
        headline: That of its room's record.
        project: Its project's title, if the asker's decisions are from several.
        wordings: Its own text and items, and the texts of those in its succession. For matching, never for showing.
        participants: The names of the people in its room. Empty above twelve, and for all but the best matches.
    """

    decision: LoggedDecision
    headline: str
    voters: Sequence[str]
    wordings: Sequence[str]
    project: str = ""
    participants: Sequence[str] = ()

    @classmethod
    def build(cls, linked: LinkedDecision, matched: Sequence[str]) -> "FoundDecision":
        """Describe a decision. `matched` are the texts through which a search found it."""
        decision = linked.resolve()
        entry = linked.entry
        wordings = [*decision.items, entry.search_text]
        wordings += [text for text in matched if text not in entry.decision.items]
        wordings += [replaced.search_text for replaced in linked.earlier]
        return cls(decision, entry.headline, entry.voters, wordings)

    def cite(self, query: str, zone: ZoneInfo, *, in_full: bool = False) -> ToolResult:
        """Describe and cite the decision. Unless `in_full`, only the few items that best match `query` are listed."""
        decision = self.decision
        heading = "Result" if self.headline else "Decided"
        result = self.headline or decision.result
        summary = f"{quote_text(_shorten(decision.question))} {heading}: {quote_text(_shorten(result))}"
        lines = [f"{summary} ({self._describe_validity(zone)})"]
        if decision.wording:
            lines.append(f"Adopted wording: {quote_text(decision.wording)}")

        items = _select_items(decision.items, query, _ALL_ITEMS if in_full else _FEW_ITEMS)
        lines += [f"- {quote_text(_shorten(item))}" for item in items]
        if len(items) < len(decision.items):
            lines.append(f"Items not listed: {len(decision.items) - len(items)}.")

        evidence = Evidence(
            id=decision.id,
            source="decision",
            quote=summary,
            whose="other",
            speaker=PROJECT,
            valid_from=decision.valid_at,
        )

        label = shorten(decision.question, 60, placeholder="…")
        link = PageLink(label=label, fragment=f"#/rooms/{decision.room_id}")
        return ToolResult("\n".join(lines), (evidence,), link)

    def _describe_validity(self, zone: ZoneInfo) -> str:
        """Say when, where and by whom the decision was made, and whether it still holds."""
        decision = self.decision
        parts = [format_day(decision.valid_at.astimezone(zone))]
        if self.project:
            parts.append(f"in {quote_text(self.project)}")
        if self.participants:
            parts.append(f"participants: {', '.join(self.participants)}")
        if decision.supersedes:
            parts.append("it replaced an earlier decision")
        if not decision.binding:
            parts.append("not binding")

        if decision.invalid_at:
            parts.append(f"no longer holds since {format_day(decision.invalid_at.astimezone(zone))}")
        return "; ".join(parts)


async def merge_projects(
    projects: Sequence[tuple[str, Sequence[FoundDecision]]], load_name: Callable[[str], Awaitable[str]]
) -> list[FoundDecision]:
    """Interleave the ranked decisions of projects, given with their titles, and name who made the best ones."""
    ranked = []
    names: dict[str, str] = {}
    for title, decisions in projects:
        found = [replace(decision, project=title if len(projects) > 1 else "") for decision in decisions]
        for position, decision in enumerate(found[: BEST + NEWEST]):
            if len(decision.voters) <= _MAX_NAMES:
                new = [uid for uid in decision.voters if uid not in names]
                names |= zip(new, await asyncio.gather(*map(load_name, new)), strict=True)
                found[position] = replace(decision, participants=[names[uid] for uid in decision.voters])
        ranked.append(found)
    return interleave(ranked)


def _select_items(items: Collection[str], query: str, limit: int) -> list[str]:
    """Return up to `limit` items that share the most words with a query, in their order."""
    best = sorted(items, key=lambda item: -measure_overlap(query, item))[:limit]
    return [item for item in items if item in best]


def _shorten(text: str) -> str:
    """Cut a text after 300 characters, and mark the cut with an ellipsis."""
    return text if len(text) <= _MAX_CHARS else f"{text[:_MAX_CHARS]}…"
