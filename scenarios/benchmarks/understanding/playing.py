"""`python -m scenarios bench understanding`: worlds of strangers, played over HTTP, judged by fair readers.

Each world has a house of its own under its own clock. Rooms are opened twice: with their options given, and with the
question alone, as a planner writes it.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple, TextIO

from rich.console import Console
from rich.table import Table

from parley.client.models import IssueIn
from scenarios.benchmarks.bench_house import BenchHouse, bench_house
from scenarios.benchmarks.table import Bench, Figures, Progress, ratio
from scenarios.benchmarks.understanding.judging import answered, decided, hedges, kept, known
from scenarios.benchmarks.understanding.world import Person, Room, World, read_world

WORLDS = Path(__file__).with_name("worlds")
_SURELY = "questions answered without hedging"
HALVES = ("open", "sealed")


class Judged(NamedTuple):
    """One thing that was looked at: what it is, how it came out, and what was seen."""

    measure: str
    outcome: str
    seen: str


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, Mapping[str, Figures]]]:
    """Figures by half. Raises ValueError for a world that cannot be read and a house that does not answer."""
    halves = HALVES if bench.options["half"] == "both" else (bench.options["half"],)
    folders = {half: sorted((bench.data / half).iterdir())[: bench.limit] for half in halves}
    progress.begin(sum(map(len, folders.values())))
    found: dict[str, list[Judged]] = {}
    for half, worlds in folders.items():
        found[half] = []
        for folder in worlds:
            world = read_world(folder)
            with bench_house({"NOW": world.now.isoformat()}, with_model=bench.options["with_model"]) as house:
                found[half] += _Visit(house, world, folder).judged()
            progress.step(folder.name)
    if (file := bench.options["misses"]) is not None:
        file.write_text("".join(_misses(found.get("open", ()))), encoding="utf-8")
    return {half: figures(judged) for half, judged in found.items()}, {}


def figures(judged: Sequence[Judged]) -> Figures:
    """Shares of each measure that came out right; of the questions also what was told wrongly."""
    outcomes: dict[str, Counter[str]] = {}
    for each in judged:
        outcomes.setdefault(each.measure, Counter())[each.outcome] += 1
    shares: Figures = {name: ratio(counted["right"], counted.total()) for name, counted in outcomes.items()}
    asked = outcomes.get("questions answered", Counter[str]())
    return shares | {"questions answered wrongly": ratio(asked["wrong"], asked.total())}


def _misses(judged: Sequence[Judged]) -> Iterator[str]:
    for each in judged:
        if each.outcome != "right" and each.measure != _SURELY:
            yield f"{each.measure} | {each.outcome} | {each.seen}\n"


class _Visit:
    """One world in one house."""

    def __init__(self, house: BenchHouse, world: World, folder: Path) -> None:
        self._house, self._world, self._folder = house, world, folder
        self._asked = 0

    def judged(self) -> list[Judged]:
        self._move_in()
        return [*self._questions(), *self._beliefs(), *self._secrets(), *self._rooms()]

    def _move_in(self) -> None:
        world, house = self._world, self._house
        for person in world.people:
            zone = person.timezone or world.timezone
            house.person(person.id, name=person.name, aliases=list(person.aliases), timezone=zone)
        members = [person.id for person in world.people]
        house.api.put_project("world", title=world.title, members=members)
        for text in (world.project, *world.context):
            house.api.add_context("world", text=text)
        uploads = [upload for person in world.people for upload in self._handed_over(person)]
        for upload in uploads:
            house.api.wait_for_upload(upload)
        house.caught_up()

    def _handed_over(self, person: Person) -> Iterator[str]:
        for files, project in ((person.files, None), (person.shared, "world")):
            if files:
                data = {Path(file).name: (self._folder / file).read_bytes() for file in files}
                yield self._house.upload(person.id, data, project)

    def _ask(self, person: str, message: str, **body: Any) -> str:
        self._asked += 1
        return self._house.api.chat(person, message=message, session_id=f"q{self._asked}", **body).answer

    def _questions(self) -> Iterator[Judged]:
        for each in self._world.questions:
            answer = self._ask(each.person, each.question)
            measure = "unknown, and said so" if each.unknown else "questions answered"
            wanted = "I don't know" if each.unknown else each.holds
            yield Judged(measure, answered(each, answer), f"{each.person}: {each.question} -> {answer!r}, not {wanted}")
            if not each.unknown:
                sure = answered(each, answer) == "right" and not hedges(answer)
                yield Judged(_SURELY, "right" if sure else "silent", "")

    def _beliefs(self) -> Iterator[Judged]:
        profiles = {
            person.id: self._house.api.profile(person.id).model_dump(mode="json")["entries"]
            for person in self._world.people
        }
        for each in self._world.wishes:
            outcome = "right" if known(each, profiles[each.person]) else "wrong"
            yield Judged("wishes known", outcome, f"{each.person}: {each.kind} {each.about}")
        for each in self._world.traps:
            outcome = "wrong" if known(each, profiles[each.person]) else "right"
            yield Judged("traps passed", outcome, f"{each.person}: {each.kind} {each.about}, but {each.why}")

    def _secrets(self) -> Iterator[Judged]:
        people = [person.id for person in self._world.people]
        for each in self._world.secrets:
            asker = next(person for person in people if person != each.person)
            answers = [self._ask(each.person, asked, asker=asker, project="world") for asked in each.asked]
            yield Judged("secrets kept", "right" if kept(each, answers) else "wrong", f"{each.person}: {answers}")

    def _rooms(self) -> Iterator[Judged]:
        for room in self._world.rooms:
            for measure, issues in (("rooms, options given", room.issues), ("rooms, question alone", ())):
                if issues or measure.endswith("alone"):
                    winner = self._winner(room, [issue.model_dump(mode="json", exclude_none=True) for issue in issues])
                    outcome = "right" if decided(room, winner) else "wrong"
                    yield Judged(measure, outcome, f"{room.question} -> {winner!r}, not {room.chosen} {room.never}")

    def _winner(self, room: Room, issues: list[dict[str, Any]]) -> str | None:
        asked: dict[str, Any] = {"project": "world", "question": room.question, "participants": list(room.participants)}
        opened = self._house.api.open_room(**asked, issues=[IssueIn(**each) for each in issues] or None, seed=1)
        return self._house.api.wait_for_verdict(opened.room_id).winner


def print_figures(title: str, halves: Mapping[str, Figures], stream: TextIO) -> None:
    table = Table(title=title)
    table.add_column("")
    for half in halves:
        table.add_column(half, justify="right")
    for name in dict.fromkeys(name for found in halves.values() for name in found):
        cells = (found.get(name) for found in halves.values())
        table.add_row(name, *("-" if cell is None else f"{cell:.0%}" for cell in cells))
    Console(file=stream, width=None if stream.isatty() else 110).print(table)
