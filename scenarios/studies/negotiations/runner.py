"""Run a study of negotiations: estimate its cost, read each person once, and hold the missing rooms all at once."""

import sys
from collections import defaultdict
from collections.abc import Generator, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import contextmanager
from copy import replace
from functools import cache, partial
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from ingestion.folders import list_files
from parley.cost import Cost, PricedCost, sum_costs
from parley.llm.prices import estimate_dollars
from parley.rooms.config import WEEK_S
from parley.settings import PROVIDER_FIELDS, Settings, load_settings
from scenarios.library.runtime import run_blocking, start_work
from scenarios.reporting import Progress
from scenarios.studies.negotiations.condition import NegotiationCondition, Role
from scenarios.studies.negotiations.people import SimulatedPerson, read_person
from scenarios.studies.negotiations.responses import (
    Responder,
    ResponseCache,
    SavedResponse,
    StudyRequest,
    save_value,
    select_model,
)
from scenarios.studies.negotiations.roles import RoleModels
from scenarios.studies.negotiations.rooms import COLUMNS, NegotiationBatch, add_calls, run_room
from scenarios.studies.negotiations.study import NegotiationStudy
from scenarios.studies.negotiations.tasks import StudyTask
from scenarios.studies.record import write_record
from scenarios.studies.results import SavedBatch, StudyResults, save_batches, write_results
from scenarios.studies.study import hash_inputs
from scenarios.studies.tables import StudyTables, TableBuilder
from scenarios.studies.version import read_version

_ROOMS_AT_ONCE = 64  # They mostly wait for the LLM, whose queue keeps its rate limits.
_CPUS_PER_ROOM = 0.5  # On Ray each has a process, with its own embedder.
_USUAL_CALL = Cost(calls=1, tokens_read=1500, tokens_written=250)
_BYTES_PER_READING_CALL = 4000


class _PendingRoom(NamedTuple):
    """A room, and the files of its `people` by name."""

    label: str
    condition: NegotiationCondition
    task: StudyTask
    number: int
    people: Mapping[str, Path]


class _SharedResponder(NamedTuple):
    """A `Responder` that keeps its cache on the library's event loop, since a plugin may run another."""

    cache: ResponseCache

    async def respond(self, request: StudyRequest) -> SavedResponse:
        return await start_work(self.cache.respond(request))


class NegotiationRun:
    """What a study still has to do in its `folder`. Responses and twins are kept in `responses`, or else there.

    Raises:
        ValueError: No LLM is configured.
    """

    def __init__(self, study: NegotiationStudy, folder: Path, responses: Path | str | None) -> None:
        self._study = study
        self._folder = folder
        self._responses = Path(responses or folder / "responses").resolve()
        self._settings = _load_study_settings(study)
        self._hash_source = cache(_hash_source)

        self._saved: list[SavedBatch] = []
        self._pending: dict[Path, _PendingRoom] = {}
        self._people: dict[Path, tuple[str, _PendingRoom]] = {}  # each with their name, and one of their rooms
        for arm in study.list_arms():
            for condition in arm.conditions:
                for file, room in self._list_pending_rooms(arm.label, condition):
                    self._saved.append(SavedBatch(arm, condition.seed, file))
                    self._people |= {path: (name, room) for name, path in room.people.items()}
                    if not file.exists() or condition.uses_main_module:
                        self._pending[file] = room

    def _list_pending_rooms(self, label: str, condition: NegotiationCondition) -> Iterator[tuple[Path, _PendingRoom]]:
        """Yield a condition's rooms, each with a file that is named after all that determines it."""
        model = self._settings.model
        llm = (model.name, model.thinking, model.max_tokens)
        reader = (llm, condition.models.get("reader"), condition.instructions.get("reader"))
        fingerprint = (condition.compute_fingerprint(), self._settings.embedding.model)
        for number, task in enumerate(self._study.loaded_tasks * self._study.rooms):
            people = {}
            for name, source in task.sources.items():
                content_hash = hash_inputs(reader, name, self._hash_source(source), str(task.now), task.timezone)
                people[name] = self._responses / "people" / f"{content_hash}.json"
            content_hash = hash_inputs(fingerprint, task.model_dump_json(), [file.name for file in people.values()])
            room = _PendingRoom(f"{label}, room {number}", condition, task, number, people)
            yield self._folder / "batches" / f"{content_hash}-{number}.zip", room

    def estimate(self) -> PricedCost:
        """Estimate the missing calls from the usual ones of small twins. Shared and saved ones count too."""
        calls = defaultdict[str | None, int](int)  # by model
        for room in self._pending.values():
            for role, count in _estimate_calls(room).items():
                for seat, name in enumerate(room.people if role == "twins" else [""]):
                    model, _ = room.condition.select(role, name, is_first=seat == 0)
                    calls[model] += count
        for file, (name, room) in self._people.items():
            if not file.exists():
                size = sum(map(_estimate_text_bytes, _read_source(room.task.sources[name]).values()))
                calls[room.condition.models.get("reader")] += 2 + size // _BYTES_PER_READING_CALL

        costs = []
        for model, count in calls.items():
            cost = Cost(**{name: value * count for name, value in _USUAL_CALL})
            settings = select_model(self._settings, model) if model else self._settings
            costs.append(PricedCost(**dict(cost), dollars=estimate_dollars(settings.require_llm(), cost)))
        return sum_costs(costs)

    def complete(self, workers: int | None, ray_address: str | None) -> StudyResults:
        """Do what is missing, and write the results. Raises ValueError."""
        with self._open_threads(workers) as (threads, responder):
            people = self._read_people(threads, responder)
            batches = {}
            for file, room in self._pending.items():
                members = [people[path] for path in room.people.values()]
                settings = self._stop_clock(room.task)
                batches[file] = NegotiationBatch(room.label, room.condition, room.task, members, room.number, settings)

            if ray_address and batches:
                finished = self._hold_on_ray(batches, ray_address)
            else:
                running = {threads.submit(run_room, responder, batch): file for file, batch in batches.items()}
                finished = ((running.pop(done), done.result()) for done in as_completed(running))
            save_batches({file: batch.label for file, batch in batches.items()}, finished)

        self._write_record()
        warnings = [f"{person.name}: {problem}" for person in people.values() for problem in person.problems]
        reading = TableBuilder(COLUMNS, {})
        add_calls(reading, (call for person in people.values() for call in person.calls), room=None)
        return write_results(self._folder, self._study, self._saved, {"calls": reading.build()["calls"]}, warnings)

    def _write_record(self) -> None:
        """Save the study with its tasks spelled out, and with the models that the settings gave it."""
        resolved = self._study.resolve() | {
            "tasks": [task.model_dump() for task in self._study.loaded_tasks],
            "llm": self._settings.model.model_dump(include={"name", "thinking", "max_tokens"}),
            "made_with": read_version() | {"embedding": self._settings.embedding.model},
        }
        write_record(self._folder, self._study.folder, resolved)

    @contextmanager
    def _open_threads(self, workers: int | None) -> Generator[tuple[ThreadPoolExecutor, Responder]]:
        """Provide threads and their LLM. After an error or Ctrl-C, the rooms end because they get no further answer."""
        responses = ResponseCache(self._responses, self._settings)
        with ThreadPoolExecutor(workers or _ROOMS_AT_ONCE) as threads:
            try:
                yield threads, _SharedResponder(responses)
            finally:
                threads.shutdown(wait=False, cancel_futures=True)
                run_blocking(responses.close())

    def _read_people(self, threads: ThreadPoolExecutor, responder: Responder) -> dict[Path, SimulatedPerson]:
        """Read and save everybody who is new, and return all by their file."""

        def read(file: Path) -> str:
            name, room = self._people[file]
            task = room.task
            roles = RoleModels(room.condition, self._settings.model.name or "", "reading", responder)
            save_value(file, read_person(name, task.sources[name], task.timezone, self._stop_clock(task), roles))
            return name

        running = [threads.submit(read, file) for file in self._people if not file.exists()]
        with Progress(sys.stderr) as progress:
            progress.begin(len(running))
            for done in as_completed(running):
                progress.step(f"read {done.result()}")
        return {file: SimulatedPerson.model_validate_json(file.read_bytes()) for file in self._people}

    def _hold_on_ray(
        self, batches: Mapping[Path, NegotiationBatch], address: str
    ) -> Generator[tuple[Path, StudyTables]]:
        from scenarios.studies import on_ray  # Ray takes a second to import.

        with on_ray.connect(address, [batch.condition for batch in batches.values()]):
            responder = on_ray.RemoteResponder(self._responses, self._settings)
            yield from on_ray.run_tasks(partial(run_room, responder), batches, _CPUS_PER_ROOM)

    def _stop_clock(self, task: StudyTask) -> Settings:
        return Settings.model_validate(dict(self._settings) | {"now": task.now})


def _load_study_settings(study: NegotiationStudy) -> Settings:
    """Load only the settings of the models, because workers get them. Raises ValueError without an LLM."""
    own = load_settings()
    name = own.require_llm().name
    return Settings.model_construct(
        model=replace(own.model, **{"name": own.model.name or name, **study.llm}),
        embedding=own.embedding,
        pause_scale=own.pause_scale,
        room=replace(own.room, answer_s=WEEK_S),  # A slow model must give the same results as its saved responses.
        **{field: getattr(own, field) for field in PROVIDER_FIELDS},
    )


def _estimate_calls(room: _PendingRoom) -> dict[Role, int]:
    """Return the usual number of a room's calls, by role and for one twin. A plugin counts as a debate."""
    condition = room.condition
    size = len(room.people)
    judge = (room.task.answer is None) + bool(room.task.secrets)
    if condition.protocol.use == "poll":
        return {"twins": 1, "mediator": 1, "judge": judge}

    proposals = condition.max_proposals + condition.ask_people + condition.people_decide
    people = condition.ask_people + 2 * size * condition.people_decide
    return {"twins": 4 + proposals, "mediator": 1 + proposals, "people": people, "judge": judge}


def _read_source(source: str | Path) -> dict[str, bytes]:
    """Return a person's prose, or the content of their files by name. As in any import, hidden ones are left out."""
    if isinstance(source, str):
        return {"": source.encode()}
    files = [source] if source.is_file() else [file for file, _ in list_files(source, on_error=lambda *_: None)]
    return {str(file.relative_to(source.parent)): file.read_bytes() for file in files}


def _estimate_text_bytes(data: bytes) -> int:
    """Guess how much text a file holds. Of a PDF, an office file or a picture, that is a small part."""
    return len(data) // 50 if b"\0" in data else len(data)


def _hash_source(source: str | Path) -> str:
    return hash_inputs({name: sha256(data).hexdigest() for name, data in _read_source(source).items()})
