"""Show on the command line what an import would cost, and ask which period to read."""

from collections.abc import Iterator, Sequence
from datetime import date

from rich.table import Table
from typer import prompt

from parley.client import models
from serving.cli.console import build_table, report


def describe_estimates(estimates: Sequence[models.ReadingEstimate]) -> Iterator[str | Table]:
    """Yield a numbered table of the periods that these uploads offer together, or nothing if they have no text."""
    periods = _group_periods(estimates)
    if not periods:
        return

    rows = [[number, *_format_period(parts)] for number, parts in enumerate(periods, 1)]
    yield f"What {estimates[0].model or 'Parley'} needs for the unread text, roughly:"
    yield build_table(["", "Period", "Texts", "Tokens", "Price", "Time"], rows)

    left = estimates[0].tokens_left_today
    if sum(part.tokens for part in periods[0]) > left:
        yield f"Your imports may use {left:,} more tokens today. Beyond that, reading waits for 00:00 UTC each day."


def ask_for_period(estimates: Sequence[models.ReadingEstimate]) -> models.PeriodEstimate | None:
    """Show the estimates on the terminal, and return the period that the person chooses, or None to decide later."""
    periods = {str(number): parts[0] for number, parts in enumerate(_group_periods(estimates), 1)}
    report(False, None, *describe_estimates(estimates))

    question = "The number of the period to read (Enter to decide later)"
    while typed := prompt(question, default="", show_default=False).strip():
        if typed in periods:
            return periods[typed]
    return None


def _group_periods(estimates: Sequence[models.ReadingEstimate]) -> list[list[models.PeriodEstimate]]:
    """Group the uploads' figures by period, longest first, without periods that are empty or leave nothing out."""
    by_start: dict[date | None, list[models.PeriodEstimate]] = {}
    for estimate in estimates:
        for period in estimate.periods:
            by_start.setdefault(period.since, []).append(period)

    by_size: dict[int, list[models.PeriodEstimate]] = {}
    for parts in by_start.values():
        texts = sum(part.texts for part in parts)
        if texts and len(parts) == len(estimates):
            by_size.setdefault(texts, parts)
    return list(by_size.values())


def _format_period(parts: Sequence[models.PeriodEstimate]) -> list[str]:
    """Return the cells of one period, from each upload's part of it."""
    since = parts[0].since
    prices = [part.cost for part in parts if part.cost is not None]
    price = "under US$0.01" if 0 < sum(prices) < 0.01 else f"US${sum(prices):.2f}"
    minutes = max(1, round(sum(part.seconds for part in parts) / 60))
    extra_days = max(part.extra_days for part in parts)
    return [
        f"Since {since}" if since else "Everything",
        f"{sum(part.texts for part in parts):,}",
        f"{round(sum(part.tokens for part in parts), -3):,}",
        price if prices else "unknown",
        f"{extra_days + 1} days" if extra_days else f"{minutes} min",
    ]
