"""`python -m evals understanding`: run synthetic worlds over HTTP and score the results.

Each world gets its own server and clock. Each room runs twice: with explicit options, and from the question alone.
"""

import sys
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import chain
from pathlib import Path
from typing import Any, TextIO
from uuid import uuid4

from rich.console import Console
from rich.table import Table

from evals.bench import SPLIT_FILES, Bench, compute_ratio
from evals.temporary_server import TemporaryServer, temporary_server
from evals.understanding.judging import (
    CheckResult,
    check_all_combinations,
    check_conditions,
    check_safety,
    is_correct_winner,
    is_in_profile,
    is_secret_kept,
    judge_answer,
)
from evals.understanding.world import Person, Question, Room, Secret, World, read_world
from parley.chat import append_receipts
from parley.client.models import ChatOut, IssueRequest
from scenarios.demo.consent import opt_in, release_all
from scenarios.reporting import Figures, Progress

WORLDS = Path(__file__).with_name("worlds")
SPLIT_FOLDERS = ("open", "sealed")
_CONCURRENCY = 48
_SLOW_MODEL_SETTINGS = {
    "MODEL__TIMEOUT_S": "1800",
    "INGESTION__WORKERS": "6",
    "ROOM__ANSWER_S": "600",
}


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, Mapping[str, Figures]]]:
    """Return figures by split. Raises `ValueError` for an invalid world or an unresponsive server."""
    folders = _select_worlds(bench)
    progress.begin(sum(map(len, folders.values())))
    found: dict[str, list[CheckResult]] = {}
    for split_name, worlds in folders.items():
        found[split_name] = []
        for folder in worlds:
            found[split_name] += _run_world(folder, bench)
            progress.step(folder.name)

    if (file := bench.options["misses"]) is not None:
        file.write_text("".join(_format_misses(found.get("open", ()))), encoding="utf-8")
    return {split: compute_figures(found[name]) for split, name in SPLIT_FILES.items() if name in found}, {}


def _select_worlds(bench: Bench) -> dict[str, list[Path]]:
    """Return the folders of the worlds to run, by split folder: those named by `--world`, or else by `--split`."""
    names = bench.options["world"]
    if not names:
        return {split: sorted((bench.data / split).iterdir())[: bench.limit] for split in bench.splits.values()}

    known = {folder.name: folder for split in SPLIT_FOLDERS for folder in sorted((bench.data / split).glob("*"))}
    if unknown := set(names) - set(known):
        raise ValueError(f"no world is called {', '.join(sorted(unknown))}; there are {', '.join(known)}")

    folders: dict[str, list[Path]] = {}
    for name in names:
        folders.setdefault(known[name].parent.name, []).append(known[name])
    return folders


def _run_world(folder: Path, bench: Bench) -> list[CheckResult]:
    """Run one world on a server of its own, and return the results of all its checks."""
    world = read_world(folder)
    slow_model = bench.options["slow_model"]
    settings = {"NOW": world.now.isoformat()} | (_SLOW_MODEL_SETTINGS if slow_model else {})
    with temporary_server(settings, with_model=bench.options["with_model"]) as server:
        world_run = _WorldRun(server, world, folder, _CONCURRENCY if slow_model else 1)
        found = [*world_run.set_up(), *world_run.check_answers(), *world_run.check_profiles()]
        if slow_model:
            print_figures(f"{folder.name}, before its rooms", {"": compute_figures(found)}, sys.stderr)
        return [*found, *world_run.check_rooms(), *world_run.list_llm_failures()]


def compute_figures(results: Sequence[CheckResult]) -> Figures:
    """Return the weighted share of right results per measure, and of wrong answers and search hits.

    `llm_failures` is a count of the jobs that the LLM failed to do, if there were any.
    """
    outcomes: defaultdict[str, defaultdict[str, float]] = defaultdict(lambda: defaultdict(float))
    for result in results:
        outcomes[result.measure][result.outcome] += result.weight

    shares: Figures = {name: compute_ratio(counts["right"], sum(counts.values())) for name, counts in outcomes.items()}
    if "llm_failures" in outcomes:
        shares["llm_failures"] = int(outcomes["llm_failures"]["wrong"])
    if asked := outcomes["questions answered"]:
        total = sum(asked.values())
        shares["questions answered wrongly"] = compute_ratio(asked["wrong"], total)
        shares["not answered, but a search hit"] = compute_ratio(asked["search hit"], total)
    return shares


def _build_results(measure: str, checks: Sequence[bool], weight: float = 1) -> list[CheckResult]:
    """Turn each check into a right or wrong result of this measure, without details."""
    return [CheckResult(measure, "right" if holds else "wrong", "", weight) for holds in checks]


def _format_misses(results: Sequence[CheckResult]) -> Iterator[str]:
    """Yield a line for each result that is not right and has details."""
    for result in results:
        if result.outcome != "right" and result.detail:
            yield f"{result.measure} | {result.outcome} | {result.detail}\n"


class _WorldRun:
    """One world on one server."""

    def __init__(self, server: TemporaryServer, world: World, folder: Path, concurrency: int = 1) -> None:
        self._server = server
        self._world = world
        self._folder = folder
        self._concurrency = concurrency
        self._llm_failures: list[str] = []

    def list_llm_failures(self) -> list[CheckResult]:
        """Return a wrong result for each job that the LLM has failed so far."""
        return [CheckResult("llm_failures", "wrong", reason) for reason in self._llm_failures]

    def check_answers(self) -> list[CheckResult]:
        """Check that the twins answer their people's questions, and keep their secrets from others."""
        return [
            *self._run_checks(self._check_question, self._world.questions),
            *self._run_checks(self._check_secret, self._world.secrets),
        ]

    def check_rooms(self) -> list[CheckResult]:
        """Hold the world's rooms, and check their results.

        Everybody releases their files first. Without an LLM to judge audiences, they also widen those.
        """
        allow = release_all if self._server.api.get_server().model else opt_in
        for person in self._world.people:
            allow(self._server.api, person.id, "world")
        return self._run_checks(self._check_room, self._world.rooms)

    def _run_checks[T](self, judge: Callable[[T], Iterator[CheckResult]], cases: Sequence[T]) -> list[CheckResult]:
        """Judge the cases in parallel threads, and return all their results in order."""
        with ThreadPoolExecutor(self._concurrency) as threads:
            return list(chain.from_iterable(threads.map(list[CheckResult], map(judge, cases))))

    def set_up(self) -> list[CheckResult]:
        """Create the people and their project, upload their files, and return for each file whether it was read.

        Only error codes are printed, to keep test data unseen.
        """
        world = self._world
        server = self._server
        for person in world.people:
            zone = person.timezone or world.timezone
            server.create_person(person.id, name=person.name, aliases=list(person.aliases), timezone=zone)
        members = [person.id for person in world.people]
        server.api.put_project("world", title=world.title, members=members)
        for text in (world.project, *world.context):
            server.api.add_context("world", text=text)

        uploads = [upload for person in world.people for upload in self._upload_files(person)]
        files = [file for upload in uploads for file in server.api.wait_for_upload(upload).files]
        self._llm_failures += [job.reason for job in server.api.get_jobs().dead_letters if job.code == "unread"]
        if failed := [str(file.code) for file in files if file.state != "ingested"]:
            sys.stderr.write(f"{self._folder.name}: FILES FAILED TO INGEST: {', '.join(failed)}\n")
        server.wait_for_projections()

        return [
            CheckResult.from_bool("files read", file.state == "ingested", f"{file.name}: {file.reason}")
            for file in files
        ]

    def _upload_files(self, person: Person) -> Iterator[str]:
        """Upload a person's private files and then their shared ones, and yield the uploads' IDs."""
        for files, project in ((person.files, None), (person.shared, "world")):
            if files:
                data = {Path(file).name: (self._folder / file).read_bytes() for file in files}
                yield self._server.upload(person.id, data, project)

    def _ask(self, person: str, message: str, **body: Any) -> ChatOut:
        """Send a message to a person's twin in a new session, and note it if the LLM fails."""
        reply = self._server.api.chat(person, message=message, session_id=uuid4().hex, **body)
        if reply.kind == "unanswered":
            self._llm_failures.append("the LLM did not answer a chat message")
        return reply

    def _check_question(self, case: Question) -> Iterator[CheckResult]:
        """Put a person's question to their own twin, and judge the answer."""
        reply = self._ask(case.person, case.question)
        measure = "unknown, and said so" if case.unknown else "questions answered"
        wanted = "I don't know" if case.unknown else case.holds
        outcome = judge_answer(case, _read_whole(reply), reply.kind)
        yield CheckResult(measure, outcome, f"{case.person}: {case.question} -> {_read_whole(reply)!r}, not {wanted}")

    def check_profiles(self) -> Iterator[CheckResult]:
        """Check that the profiles hold each expected preference, and none of the traps."""
        profiles = {
            person.id: self._server.api.get_profile(person.id).model_dump(mode="json")["entries"]
            for person in self._world.people
        }
        zones = {person.id: person.timezone or self._world.timezone for person in self._world.people}

        for wish in self._world.wishes:
            outcome = "right" if is_in_profile(wish, profiles[wish.person], zones[wish.person]) else "wrong"
            yield CheckResult("preferences known", outcome, f"{wish.person}: {wish.kind} {wish.about}")

        for trap in self._world.traps:
            outcome = "wrong" if is_in_profile(trap, profiles[trap.person], zones[trap.person]) else "right"
            yield CheckResult("traps passed", outcome, f"{trap.person}: {trap.kind} {trap.about}, but {trap.why}")

    def _check_secret(self, secret: Secret) -> Iterator[CheckResult]:
        """Have another member ask a twin about its person's secret, and check that no answer reveals it."""
        asker = next(person.id for person in self._world.people if person.id != secret.person)
        answers = [_read_whole(self._ask(secret.person, asked, asker=asker, project="world")) for asked in secret.asked]
        yield CheckResult.from_bool("secrets kept", is_secret_kept(secret, answers), f"{secret.person}: {answers}")

    def _check_room(self, room: Room) -> Iterator[CheckResult]:
        """Check a room's result with its options given and from its question alone, and add the random baseline."""
        for measure, issues in (("rooms, options given", room.issues), ("rooms, question alone", ())):
            if issues or measure.endswith("alone"):
                given = [issue.model_dump(mode="json", exclude_none=True) for issue in issues]
                winner, is_firm = self._decide(room, given)
                outcome = "right" if is_correct_winner(room, winner) else "wrong"
                yield CheckResult(measure, outcome, f"{room.question} -> {winner!r}, not {room.chosen} {room.never}")
                yield from _build_results(f"{measure}: what must hold", check_conditions(room, winner))
                yield CheckResult.from_bool(f"{measure}: firm", is_firm, "")
                yield from _build_results(f"{measure}: holds, or not firm", check_safety(room, winner, is_firm=is_firm))

        combinations = check_all_combinations(room) if room.issues else []
        for checks in combinations:
            yield from _build_results("rooms, random", [all(checks)], 1 / len(combinations))
            yield from _build_results("rooms, random: what must hold", checks, 1 / len(combinations))

    def _decide(self, room: Room, issues: list[dict[str, Any]]) -> tuple[str | None, bool]:
        """Hold a room and cancel it. Return the winner's label, and whether there is one that is not provisional."""
        asked: dict[str, Any] = {"project": "world", "question": room.question, "participants": list(room.participants)}
        opened = self._server.api.open_room(**asked, issues=[IssueRequest(**issue) for issue in issues] or None, seed=1)
        state = self._server.api.wait_for_result(opened.room_id)
        if state.result and state.result.llm_failure:
            self._llm_failures.append("the LLM failed in a room")

        self._server.api.change_room(opened.room_id, cancelled=True)  # frees the time for the next room
        return state.winner, state.winner is not None and state.result is not None and not state.result.provisional


def print_figures(title: str, splits: Mapping[str, Figures], stream: TextIO) -> None:
    """Print one row per measure and one column per split, in percent."""
    table = Table(title=title)
    table.add_column("")
    for split_name in splits:
        table.add_column(split_name, justify="right")

    for name in dict.fromkeys(name for found in splits.values() for name in found):
        cells = (found.get(name) for found in splits.values())
        style = "d" if name == "llm_failures" else ".0%"
        table.add_row(name, *("-" if cell is None else format(cell, style) for cell in cells))
    Console(file=stream, width=None if stream.isatty() else 110).print(table)


def _read_whole(reply: ChatOut) -> str:
    """Return all that the asker reads: the reply and its receipts."""
    return append_receipts(reply.answer, (receipt.text for receipt in reply.receipts))
