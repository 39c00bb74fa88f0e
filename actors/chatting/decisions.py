"""Put the plans of an asker's projects into words that every member may read.

A decision's reasons differ by reader and can be withdrawn, so a tool reads those in its room.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from textwrap import shorten
from zoneinfo import ZoneInfo

from actors.chatting.workspace import ToolResult
from actors.knowing.profile.citations import PROJECT
from parley.chat import PageLink
from parley.description import format_day
from parley.plan import Decision, PlanLine, ProjectPlan
from parley.records import Evidence
from parley.text.quotation import quote_text
from parley.text.words import measure_overlap

MAX_DECISIONS = 40
_MAX_NAMES = 12
_FEW_LINES = 12
_ALL_LINES = 64
_HISTORY = {"done": "done on", "past": "took place on", "ended": "no longer holds: ended on"}


@dataclass(frozen=True)
class FoundDecision:
    """A decision of the plan, now or at the time asked about.

    Attributes:
        participants: The names of the people in its room. Empty above twelve.
        wordings: Its own texts, and those of the lines that it has ended. For matching, never for showing.
        ended_later: Its lines that a decision has ended since the time asked about, as they are today.
        project: Its project's title, if the asker's decisions are from several.
    """

    decision: Decision
    participants: Sequence[str]
    wordings: Sequence[str]
    ended_later: Sequence[PlanLine]
    project: str = ""

    @classmethod
    def build_all(cls, decisions: Sequence[Decision], plan: ProjectPlan, today: ProjectPlan) -> list[FoundDecision]:
        """Describe some decisions of a `plan`, which is that of `today` or of an earlier time."""
        wordings: defaultdict[str, list[str]] = defaultdict(list)
        for decision in plan.decisions:
            for line in decision.lines:
                wordings[line.ended_by or line.room_id] += (f"{decision.title} {line.text}", line.text)

        ended = {id: line for id, line in today.lines.items() if line.state == "ended"}
        found = []
        for decision in decisions:
            makers = decision.makers if len(decision.makers) <= _MAX_NAMES else ()
            names = [plan.names.get(person, person) for person in makers]
            later = [ended[line.id] for line in decision.holding if line.id in ended]
            found.append(cls(decision, names, wordings[decision.room_id], later))
        return found

    def cite(self, query: str, zone: ZoneInfo, *, in_full: bool = False) -> ToolResult:
        """Describe and cite the decision. Of many lines, those that best match `query` are listed."""
        decision = self.decision
        best = sorted(decision.lines, key=lambda line: (line.state != "holds", -measure_overlap(query, line.text)))
        shown = best[: _ALL_LINES if in_full else _FEW_LINES]

        rows = [f"{quote_text(decision.title)} ({self._describe_making(zone)})"]
        if decision.headline:
            rows.append(f"In short: {quote_text(decision.headline)}")
        rows += [self._describe_line(line, zone) for line in decision.lines if line in shown]
        if len(shown) < len(best):
            rows.append(f"Lines not listed: {len(best) - len(shown)}.")

        evidence = Evidence(
            id=decision.evidence_id,
            source="decision",
            quote=f"{quote_text(decision.title)} Decided: {quote_text(decision.headline or best[0].text)}",
            whose="other",
            speaker=PROJECT,
            valid_from=decision.decided_at,
        )
        link = PageLink(label=shorten(decision.title, 60, placeholder="…"), fragment=f"#/rooms/{decision.room_id}")
        return ToolResult("\n".join(rows), (evidence,), link if decision.has_room else None)

    def _describe_making(self, zone: ZoneInfo) -> str:
        """Say when, where, by whom and how firmly the decision was made."""
        parts = [f"decided on {format_day(self.decision.decided_at.astimezone(zone))}"]
        if self.project:
            parts.append(f"in {quote_text(self.project)}")
        if self.participants:
            parts.append(f"participants: {', '.join(self.participants)}")
        if not self.decision.is_firm:
            parts.append("not firm")
        if backing := self.decision.describe_backing():
            parts.append(backing)
        if self.decision.challenged_in:
            parts.append("being challenged, and holds meanwhile")
        return "; ".join(parts)

    def _describe_line(self, line: PlanLine, zone: ZoneInfo) -> str:
        """Quote a line as an item of a list, and say when it became history, if it has."""
        later = next((ended for ended in self.ended_later if ended.id == line.id), None)
        left_at = (later or line).left_at
        if left_at is None:
            return f"- {quote_text(line.text)}{self._describe_notes(line, zone)}"

        status = "held then, but was ended on" if later else _HISTORY[line.state]
        return f"- {quote_text(line.text)} ({status} {format_day(left_at.astimezone(zone))})"

    def _describe_notes(self, line: PlanLine, zone: ZoneInfo) -> str:
        """Say what the words of a line that holds do not: that its task is only offered, or its hours in a `zone`."""
        written_in = self.decision.zone
        meetings = line.facts.meetings if zone != written_in else ()
        notes = [f"for you: {meeting.describe_time(written_in, zone)}" for meeting in meetings]
        notes += ["only offered so far"] if line.is_offered else []
        return f" ({'; '.join(notes)})" if notes else ""
