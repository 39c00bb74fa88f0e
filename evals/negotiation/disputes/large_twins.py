"""`python -m evals large-twins`: does a year of unrelated entries make a twin represent its person worse?

Each dispute is decided twice in the library, by the same twins: as their files make them, and with the entries of some
LifeBench lives added to each. A blind judge grades each record beside one that a single prompt wrote from the dispute's
files.
"""

import tempfile
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from pydantic import TypeAdapter

from evals.bench import Bench, write_json
from evals.faithfulness.lifebench import Life, write_files
from evals.negotiation.disputes.readers import grade_records, write_single_record
from evals.negotiation.judging import load_patient_settings
from evals.negotiation.roles import Cast
from evals.negotiation.scoring import Result
from parley.profile.entries import Statement
from scenarios.library import Decision, Twin, decide
from scenarios.library.runtime import run_blocking
from scenarios.reporting import Figures, Progress
from scenarios.simulation.room import build_profile_event
from scenarios.studies.negotiations.disputes import Dispute, read_disputes

_ANSWER_S = 1800
_STATEMENTS = TypeAdapter(list[Statement])


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures by dispute. Raises ValueError without an LLM or for bad data, and LlmError."""
    records: Path = bench.options["records"]
    disputes = read_disputes(bench.data)[: bench.limit]

    progress.begin(4)
    added = [entry for life in bench.options["lives"] for entry in load_entries(life, records)]
    progress.step("the lives")

    groups = [[_create_twin(person.title(), dispute.now) for person in dispute.people] for dispute in disputes]
    with ThreadPoolExecutor() as threads:
        list(threads.map(_read_files, disputes, groups))
        progress.step("the files")
        small = list(threads.map(partial(_decide, (), records / "small"), disputes, groups))
        progress.step("small twins")
        large = list(threads.map(partial(_decide, added, records / "large"), disputes, groups))
        progress.step("large twins")

    cast = Cast([f"judge={bench.options['judge']}"], records)
    figures: dict[str, Figures] = {}
    for number, dispute in enumerate(disputes):
        decisions = {"small": small[number], "large": large[number]}
        grading = _grade(bench, cast, dispute, decisions)
        figures[dispute.id] = {"entries_added": len(added), **run_blocking(grading)}
    return figures, {}


def load_entries(file: Path, records: Path) -> list[Statement]:
    """Return a life's current entries without its limits. The LLM reads it once, and `records` keeps the result."""
    saved = records / f"entries-of-{file.name}"
    if not saved.exists():
        entries = import_life(Life.model_validate_json(file.read_bytes())).profile.current
        views = [entry for entry in entries if not (entry.value.is_hard or entry.value.is_soft_limit)]
        statements = [Statement.model_validate(dict(entry), extra="ignore") for entry in views]
        write_json(saved, _STATEMENTS.dump_python(statements, mode="json"))
    return _STATEMENTS.validate_json(saved.read_bytes())


def import_life(life: Life) -> Twin:
    """Return a twin that has read a life's notes and messages, as of the last of them."""
    texts = {id: record for id, record in life.items.items() if record.end is None}
    twin = _create_twin(life.name, max(record.at for record in texts.values()))
    with tempfile.TemporaryDirectory() as folder:
        for name, text in write_files(Life(name=life.name, items=texts, questions=[])).items():
            Path(folder, name).write_text(text, encoding="utf-8")
        twin.learn(Path(folder))
    return twin


def _create_twin(name: str, now: datetime) -> Twin:
    """Return an empty twin whose clock has stopped at `now` in UTC, and which waits for a slow LLM."""
    settings = load_patient_settings()
    changes = {"now": now.replace(tzinfo=UTC), "room": dict(settings.room, answer_s=_ANSWER_S)}
    return Twin(name, settings=settings.model_validate(dict(settings) | changes))


def _read_files(dispute: Dispute, twins: Sequence[Twin]) -> None:
    """Have each twin read its own person's files."""
    for person, twin in zip(dispute.people, twins, strict=True):
        twin.learn(dispute.folder / "people" / person)


def _decide(added: Sequence[Statement], folder: Path, dispute: Dispute, twins: Sequence[Twin]) -> Decision:
    """Give every twin the `added` entries, decide the dispute, and save its debate and record in `folder`."""
    for twin in twins:
        uid = twin.core.person.uid
        events = [build_profile_event(uid, f"life:{number}", entry) for number, entry in enumerate(added)]
        run_blocking(twin.core.append(events))

    decision = decide(dispute.question, twins, context=f"{dispute.project}. {dispute.description}")
    folder.mkdir(parents=True, exist_ok=True)
    (folder / f"{dispute.id}.md").write_text(repr(decision), encoding="utf-8")
    return decision


async def _grade(bench: Bench, cast: Cast, dispute: Dispute, decisions: Mapping[str, Decision]) -> Figures:
    """Have the judge grade the record of each size of twin. Save its reviews, and return grades and leaked markers."""
    figures: Figures = {}
    single = await write_single_record(cast.play("baselines"), dispute)
    for size, decision in decisions.items():
        records = {"ours": decision.record, "single": single}
        reviews = await grade_records(cast.play("judge"), dispute, records, bench.seed)
        saved = {name: review.model_dump() | {"record": records[name]} for name, review in reviews.items()}
        write_json(bench.options["records"] / size / f"{dispute.id}.json", saved)

        figures[f"{size}_grade"] = reviews["ours"].grade
        figures[f"{size}_single_prompt"] = reviews["single"].grade
        figures[f"{size}_leaks"] = len(dispute.find_leaks(repr(decision)))
    return figures
