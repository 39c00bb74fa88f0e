"""`python -m evals questions`: how often a question's issues, options, times and prices are all parsed.

The offline parser was developed on the dev splits. Do not read the test splits or the `unseen` data.
"""

import asyncio
from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from itertools import permutations
from pathlib import Path
from typing import Literal

import yaml

from evals.bench import Bench, compute_ratio
from negotiation.parsing.interface import ParsedQuestion, ParseRequest
from negotiation.parsing.issues import apply_budget
from negotiation.parsing.job import build_parser
from parley.errors import LlmRefusal, LlmUnusable, RequestError
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.issues.base import ListIssue
from parley.issues.time import TimeIssue
from parley.llm.model import ProviderModel
from parley.options import Candidate
from parley.ports import ChatModel
from parley.records import Value
from parley.settings import load_settings
from parley.settings.model_choice import NO_LLM
from scenarios.reporting import Figures, Progress

QUESTIONS = Path(__file__).parent
ASPECTS = ("issues", "options", "times", "prices")
OUTCOMES = ("right and firm", "provisional or refused", "wrong and firm")
_MAX_EXTRA_WORDS = 3  # that a label may have beyond those that name its option


class ExpectedOption(Value):
    """An option's expected label words, local times as far as they are given, price and one detail."""

    label: str = ""
    start: str = ""
    end: str = ""
    price: float | None = None
    fact: str = ""


class ExpectedIssue(Value):
    """An expected issue. `name` and `hours` describe a task; `window` bounds the days to propose."""

    asks: Literal["one", "some", "task"]
    options: tuple[ExpectedOption, ...] = ()
    name: str = ""
    hours: float | None = None
    window: tuple[date, date] | None = None


class Case(Value):
    """A question with the issues that it should be parsed into."""

    kind: str
    language: str
    text: str
    issues: tuple[ExpectedIssue, ...]

    @property
    def request(self) -> ParseRequest:
        """The question as a parser request, with fixed participants and a fixed date."""
        people = {name.lower(): name for name in ("Ana", "Ben", "Cleo")}
        now = datetime.fromisoformat("2026-02-10T09:00+01:00")
        return ParseRequest(question=self.text, participants=people, asked_at=now, timezone="Europe/Berlin")


def read_cases(file: Path) -> list[Case]:
    """Read the cases in a YAML file. Raises `ValueError` if it is missing or malformed."""
    try:
        return [Case.model_validate(each) for each in yaml.load(file.read_text("utf-8"), yaml.CSafeLoader)]
    except (OSError, yaml.YAMLError) as cause:
        raise ValueError(f"{file} cannot be read: {cause}") from cause


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, Mapping[str, Figures]]]:
    """Return shares of questions by split for the offline parser and, if requested, for the LLM."""
    cases = {split: read_cases(bench.data / f"{name}.yaml")[: bench.limit] for split, name in bench.splits.items()}
    progress.begin(sum(map(len, cases.values())) * (2 if bench.options["with_model"] else 1))
    found = {split: asyncio.run(_measure(each, None, progress)) for split, each in cases.items()}
    if bench.options["with_model"]:
        found |= {
            f"{split}, with the model": asyncio.run(_measure_model(each, progress)) for split, each in cases.items()
        }
    return found, {}


async def _measure_model(cases: Sequence[Case], progress: Progress) -> Figures:
    settings = load_settings()
    if not settings.has_model:
        raise ValueError(NO_LLM)
    model = ProviderModel.from_settings(settings)
    try:
        return await _measure(cases, model, progress)
    finally:
        await model.close()


async def _measure(cases: Sequence[Case], model: ChatModel | None, progress: Progress) -> Figures:
    parser, results = build_parser(model), list[ParsedQuestion | None]()
    for case in cases:
        try:
            results.append(apply_budget(await parser.parse(case.request), len(case.request.participants)))
        except (RequestError, LlmRefusal, LlmUnusable):
            results.append(None)
        progress.step(case.kind)
    return _compute_shares(cases, results)


def _compute_shares(cases: Sequence[Case], results: Sequence[ParsedQuestion | None]) -> Figures:
    """A result is None if the question was refused."""
    wrong = [(case, find_faults(case, each.issues if each else ())) for case, each in zip(cases, results, strict=True)]
    outcomes = [
        "provisional or refused" if each is None or each.unused else "wrong and firm" if found else "right and firm"
        for (_, found), each in zip(wrong, results, strict=True)
    ]
    shares = {name: [each == name for each in outcomes] for name in OUTCOMES}
    shares["whole"] = [not found for _, found in wrong]
    shares |= {f"no fault in {aspect}": [aspect not in found for _, found in wrong] for aspect in ASPECTS}
    for group in dict.fromkeys([*(case.kind for case in cases), *(case.language for case in cases)]):
        shares[f"whole: {group}"] = [not found for case, found in wrong if group in (case.kind, case.language)]
    return {name: compute_ratio(sum(right), len(right)) for name, right in shares.items()}


def find_faults(case: Case, issues: Sequence[Issue]) -> set[str]:
    """Return the `ASPECTS` that were parsed wrongly, ignoring the order of the issues.

    A wrong number of issues fails all aspects.
    """
    if len(issues) != len(case.issues):
        return set(ASPECTS)
    orders = (zip(case.issues, order, strict=True) for order in permutations(issues))
    return min(({fault for pair in pairs for fault in _compare_issue(*pair)} for pairs in orders), key=len)


def _compare_issue(expected: ExpectedIssue, issue: Issue) -> set[str]:
    if expected.asks == "task":
        is_task = issue.subject_kind == "task" and _matches_name(issue.name, expected.name)
        hours = issue.hours if isinstance(issue, AssignmentIssue) else None
        return _list_failed(issues=is_task, times=hours == expected.hours)
    if expected.window and issue.candidates:
        return _list_failed(times=_covers_window(expected.window, issue.candidates))
    if len(issue.candidates) != len(expected.options):
        return set(ASPECTS[1:])
    first, after = (issue.not_before, issue.not_after) if isinstance(issue, TimeIssue) else (None, None)
    window = (first.date(), after.date() - timedelta(days=1)) if first and after else None
    found = _list_failed(issues=(issue.picks_several) == (expected.asks == "some"), times=window == expected.window)
    candidates = issue.candidates
    if (
        isinstance(issue, ListIssue) and issue.occasion and not any(each.start for each in expected.options)
    ):  # the cases do not record an occasion's time
        candidates = [each.model_copy(update={"start": None, "end": None}) for each in candidates]
    return found.union(*map(_compare_option, expected.options, candidates))


def _covers_window(window: tuple[date, date], slots: Sequence[Candidate]) -> bool:
    """Return whether generated slots run from the window's first week to its last."""
    days = [each.start.date() if each.start else date.min for each in slots]
    return len(days) > 1 and all(0 <= gap.days < 7 for gap in (min(days) - window[0], window[1] - max(days)))


def _compare_option(expected: ExpectedOption, parsed: Candidate) -> set[str]:
    start, end = (f"{each:%Y-%m-%dT%H:%M}" if each else "" for each in (parsed.start, parsed.end))
    prices = [float(price.amount) for price in parsed.attributes.prices if price.amount or expected.price == 0]
    return _list_failed(
        options=(not expected.label or _matches_name(parsed.label, expected.label))
        and expected.fact in parsed.description,
        times=bool(start) == bool(expected.start) and start.startswith(expected.start) and end.endswith(expected.end),
        prices=prices == ([] if expected.price is None else [expected.price]),
    )


def _matches_name(label: str, name: str) -> bool:
    return name.casefold() in label.casefold() and len(label.split()) <= len(name.split()) + _MAX_EXTRA_WORDS


def _list_failed(**checks: bool) -> set[str]:
    return {aspect for aspect, passed in checks.items() if not passed}
