"""`python -m scenarios bench questions`: is a question read whole: its issues, options, times, prices and facts?

The tagger was trained on the open half.
The sealed half, and those of `--data .../unseen` and `.../everyday`, were never read.
docs/decisions/reading-questions.md has the figures.
"""

import asyncio
from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from itertools import permutations
from pathlib import Path
from typing import Literal

import yaml

from negotiation.framing.issues import OpenQuestion, read_issues
from negotiation.framing.model_draft import drafted_issues
from parley.ballots import Candidate, Issue, IssueKind
from parley.errors import RequestError
from parley.language.amounts import amounts
from parley.llm.openai_model import OpenAIModel
from parley.records import Value
from parley.settings import load_settings
from scenarios.benchmarks.table import Bench, Figures, Progress, ratio

QUESTIONS = Path(__file__).parent
ASPECTS = ("issues", "options", "times", "prices")
_MORE_WORDS = 3  # that a label may have beyond those that name its option


class Listed(Value):
    """An option: words of its label, local times as far as the question tells them, its price, a word said about it."""

    label: str = ""
    start: str = ""
    end: str = ""
    price: float | None = None
    fact: str = ""


class Meant(Value):
    """An issue. `name`, `hours`: of a task. `window`: the first and the last day that twins may propose."""

    asks: Literal["one", "some", "task"]
    options: tuple[Listed, ...] = ()
    name: str = ""
    hours: float | None = None
    window: tuple[date, date] | None = None


class Case(Value):
    kind: str
    language: str
    text: str
    issues: tuple[Meant, ...]

    @property
    def asked(self) -> OpenQuestion:
        people = {name.lower(): name for name in ("Ana", "Ben", "Cleo")}
        now = datetime.fromisoformat("2026-02-10T09:00+01:00")
        return OpenQuestion(question=self.text, participants=people, asked_at=now, timezone="Europe/Berlin")


def read_cases(file: Path) -> list[Case]:
    """Raises ValueError for a file that is missing or malformed."""
    try:
        return [Case.model_validate(each) for each in yaml.load(file.read_text("utf-8"), yaml.CSafeLoader)]
    except (OSError, yaml.YAMLError) as cause:
        raise ValueError(f"{file} cannot be read: {cause}") from cause


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, Mapping[str, Figures]]]:
    """Shares of questions by half; with a model, the rules are measured beside it."""
    halves = ("open", "sealed") if bench.options["half"] == "both" else (bench.options["half"],)
    cases = {half: read_cases(bench.data / f"{half}.yaml")[: bench.limit] for half in halves}
    found = {half: _figures(each, [_by_rule(case) for case in each]) for half, each in cases.items()}
    if bench.options["with_model"]:
        progress.begin(sum(map(len, cases.values())))
        for half, each in cases.items():
            drafts = asyncio.run(_drafts(each, progress))
            read = [draft or _by_rule(case) for case, draft in zip(each, drafts, strict=True)]
            held = ratio(sum(map(bool, drafts)), len(each))
            found[f"{half}, with the model"] = _figures(each, read) | {"drafts that held": held}
    return found, {}


def _by_rule(case: Case) -> Sequence[Issue]:
    try:
        return read_issues(case.asked)
    except RequestError:
        return ()


async def _drafts(cases: Sequence[Case], progress: Progress) -> list[Sequence[Issue]]:
    settings = load_settings()
    if not settings.has_model:
        raise ValueError("--with-model needs OPENAI_API_KEY or OPENAI_BASE_URL")
    model, drafts = OpenAIModel.from_settings(settings), list[Sequence[Issue]]()
    try:
        for case in cases:
            drafts.append(await drafted_issues(case.asked, model))
            progress.step(case.kind)
    finally:
        await model.close()
    return drafts


def _figures(cases: Sequence[Case], read: Sequence[Sequence[Issue]]) -> Figures:
    wrong = [(case, faults(case, issues)) for case, issues in zip(cases, read, strict=True)]
    shares = {"whole": [not found for _, found in wrong]}
    shares |= {f"no fault in {aspect}": [aspect not in found for _, found in wrong] for aspect in ASPECTS}
    for group in dict.fromkeys([*(case.kind for case in cases), *(case.language for case in cases)]):
        shares[f"whole: {group}"] = [not found for case, found in wrong if group in (case.kind, case.language)]
    return {name: ratio(sum(right), len(right)) for name, right in shares.items()}


def faults(case: Case, issues: Sequence[Issue]) -> set[str]:
    """The aspects that were read wrongly, in whatever order the issues stand. One too many or too few spoils all."""
    if len(issues) != len(case.issues):
        return set(ASPECTS)
    orders = (zip(case.issues, order, strict=True) for order in permutations(issues))
    return min(({fault for pair in pairs for fault in _of_issue(*pair)} for pairs in orders), key=len)


def _of_issue(meant: Meant, issue: Issue) -> set[str]:
    if meant.asks == "task":
        is_task = issue.kind is IssueKind.ASSIGNMENT and _names(issue.name, meant.name)
        return _failed(issues=is_task, times=issue.hours == meant.hours)
    if meant.window and issue.candidates:
        return _failed(times=_fills(meant.window, issue.candidates))
    if len(issue.candidates) != len(meant.options):
        return set(ASPECTS[1:])
    first, after = issue.not_before, issue.not_after
    window = (first.date(), after.date() - timedelta(days=1)) if first and after else None
    found = _failed(issues=(issue.kind is IssueKind.SUBSET) == (meant.asks == "some"), times=window == meant.window)
    return found.union(*map(_of_option, meant.options, issue.candidates))


def _fills(window: tuple[date, date], slots: Sequence[Candidate]) -> bool:
    """For "an hour next week" or "a Saturday in May" a room lists the slots itself: from its first week to its last."""
    days = [each.start.date() if each.start else date.min for each in slots]
    return len(days) > 1 and all(0 <= gap.days < 7 for gap in (min(days) - window[0], window[1] - max(days)))


def _of_option(meant: Listed, read: Candidate) -> set[str]:
    start, end = (f"{each:%Y-%m-%dT%H:%M}" if each else "" for each in (read.start, read.end))
    prices = [amount.value for amount in amounts(read.described) if amount.is_money]
    return _failed(
        options=(not meant.label or _names(read.label, meant.label)) and meant.fact in read.described,
        times=bool(start) == bool(meant.start) and start.startswith(meant.start) and end.endswith(meant.end),
        prices=prices == ([] if meant.price is None else [meant.price]),
    )


def _names(label: str, name: str) -> bool:
    return name.casefold() in label.casefold() and len(label.split()) <= len(name.split()) + _MORE_WORDS


def _failed(**holds: bool) -> set[str]:
    return {aspect for aspect, held in holds.items() if not held}
