"""Render a demo run as one self-contained HTML page, without scripts. All user content is escaped."""

from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from jinja2 import Environment, FileSystemLoader, StrictUndefined, Template

from negotiation.record.markdown import format_record
from parley.options import Option
from parley.public.ballots import PublicBallot, PublicStance
from parley.public.verdicts import PublicVetoRecord
from parley.records import Value
from scenarios.demo.run_record import GraphVote, RunRecord

DECISION_FILE = "decision.md"
MAX_SCORE = 5.0
HUES = 8  # The number of colours in the style sheet. They repeat for more people.
MAX_VISIBLE_OPTIONS = 8  # The rest are collapsed.


class Avatar(Value):
    """A person's name, initials and colour index."""

    person: str
    name: str
    initials: str
    hue: int


class ScoreCell(Value):
    """One person's stance on one option. A score is None if there is no ballot for that round."""

    seat: Avatar
    sealed: float | None
    final: float | None
    veto: str | None
    reasons: tuple[str, ...]
    unknowns: tuple[str, ...]

    @property
    def changed(self) -> float:
        """The final score minus the first score as they are shown, or 0 if either is missing."""
        return 0.0 if self.sealed is None or self.final is None else round(self.final, 1) - round(self.sealed, 1)


class OptionRow(Value):
    """One option with everyone's stance on it. `total` is the sum of the final scores."""

    option: Option
    cells: tuple[ScoreCell, ...]
    total: float
    winner: bool

    @property
    def vetoed(self) -> bool:
        """Whether anyone vetoed the option."""
        return any(cell.veto for cell in self.cells)


class VetoGroup(Value):
    """The options that one person vetoed for one reason, with the cited evidence."""

    name: str
    reason: str
    options: tuple[str, ...]
    evidence: tuple[str, ...]


class VoteHistory(Value):
    """One person's votes in the graph, in the order they became valid."""

    seat: Avatar
    votes: tuple[GraphVote, ...]


def render_report(record: RunRecord) -> str:
    """Return the report's HTML."""
    return _load_template(record.timezone).render(_build_context(record))


@cache
def _load_template(timezone: str) -> Template:
    environment = Environment(
        loader=FileSystemLoader(Path(__file__).parent),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    environment.filters.update(moment=_make_time_formatter(timezone), points=_format_points, share=_format_width)
    return environment.get_template("report.html")


def write_report(record: RunRecord, out: Path) -> Path:
    """Write report.html, decision.md and run.json into a folder, and return the report's path."""
    out.mkdir(parents=True, exist_ok=True)
    (out / "run.json").write_text(record.model_dump_json(indent=2), encoding="utf-8")
    (out / DECISION_FILE).write_text(format_record(record.decision, with_sources=True), encoding="utf-8")
    page = out / "report.html"
    page.write_text(render_report(record), encoding="utf-8")
    return page


def _build_context(record: RunRecord) -> dict[str, Any]:
    table = build_option_rows(record)
    return {
        "record": record,
        "verdict": record.room.verdict,
        "seats": build_avatars(record),
        "rows": table[:MAX_VISIBLE_OPTIONS],
        "folded": table[MAX_VISIBLE_OPTIONS:],
        "numbers": {remark.id: number for number, remark in enumerate(record.room.conversation, 1)},
        "labels": {option.id: option.label for option in record.room.options},
        "rulings": group_vetoes(record),
        "tracks": list_vote_histories(record),
        "broken": [check for check in record.checks if not check.kept],
    }


def build_avatars(record: RunRecord) -> dict[str, Avatar]:
    """Return each participant's avatar, by person ID."""
    return {
        person: Avatar(person=person, name=name, initials=_get_initials(name), hue=index % HUES)
        for index, (person, name) in enumerate(record.people.items())
    }


def build_option_rows(record: RunRecord) -> list[OptionRow]:
    """Return a row per option: the winner, then acceptable options by total score, then vetoed ones."""
    winner = record.room.verdict.winner.id if record.room.verdict and record.room.verdict.winner else None
    table = [_build_row(record, option, winner) for option in record.room.options]
    return sorted(table, key=lambda row: (not row.winner, row.vetoed, -row.total, row.option.label))


def _build_row(record: RunRecord, option: Option, winner: str | None) -> OptionRow:
    sealed, final = record.first_ballots, record.room.final_ballots
    cells = tuple(
        _build_cell(seat, _find_stance(sealed, person, option.id), _find_stance(final, person, option.id))
        for person, seat in build_avatars(record).items()
        if person in final
    )
    return OptionRow(
        option=option, cells=cells, total=sum(cell.final or 0.0 for cell in cells), winner=option.id == winner
    )


def _find_stance(ballots: dict[str, PublicBallot], person: str, option: str) -> PublicStance | None:
    return ballots[person].find_stance(option) if person in ballots else None


def _build_cell(seat: Avatar, sealed: PublicStance | None, final: PublicStance | None) -> ScoreCell:
    return ScoreCell(
        seat=seat,
        sealed=sealed.score if sealed else None,
        final=final.score if final else None,
        veto=final.veto.reason if final and final.veto else None,
        reasons=final.reasons if final else (),
        unknowns=final.unknowns if final else (),
    )


def group_vetoes(record: RunRecord) -> list[VetoGroup]:
    """Group the certificate's vetoes by person and reason."""
    verdict = record.room.verdict
    grouped: dict[tuple[str, str], list[PublicVetoRecord]] = {}
    for veto in verdict.certificate.vetoes if verdict else ():
        grouped.setdefault((veto.person, veto.veto.reason), []).append(veto)
    return [
        VetoGroup(
            name=record.get_name(person),
            reason=reason,
            options=tuple(dict.fromkeys(veto.label for veto in vetoes)),
            evidence=tuple(dict.fromkeys(f"{veto.veto.kind} {veto.veto.evidence_id}" for veto in vetoes)),
        )
        for (person, reason), vetoes in grouped.items()
    ]


def list_vote_histories(record: RunRecord) -> list[VoteHistory]:
    """Return the vote history of everyone who has a vote in the graph."""
    return [
        VoteHistory(seat=seat, votes=votes)
        for person, seat in build_avatars(record).items()
        if (votes := _list_votes(record, person))
    ]


def _list_votes(record: RunRecord, person: str) -> tuple[GraphVote, ...]:
    found = {vote.valid_from: vote for vote in (*record.sealed.votes, *record.now.votes) if vote.person == person}
    return tuple(found[moment] for moment in sorted(found))


def _get_initials(name: str) -> str:
    words = [word for word in name.split() if word[0].isalnum()]
    return (words[0][0] + (words[-1][0] if len(words) > 1 else "")).upper() if words else "?"


def _make_time_formatter(timezone: str) -> Any:
    zone = ZoneInfo(timezone)

    def format_time(value: datetime | str | None, precise: bool = False) -> str:
        """Format a time in the story's time zone. Strings are returned unchanged."""
        if not isinstance(value, datetime):
            return value or ""
        local = value.astimezone(zone)
        return f"{local:%H:%M:%S}.{local.microsecond // 1000:03d}" if precise else f"{local:%-d %B %Y}"

    return format_time


def _format_points(value: float | None) -> str:
    return "-" if value is None else f"{value:.1f}".removesuffix(".0")


def _format_width(value: float | None, maximum: float = MAX_SCORE) -> str:
    """Format a value as a bar's width in percent."""
    return f"{100 * min(max((value or 0.0) / maximum, 0.0), 1.0):.1f}%" if maximum else "0%"
