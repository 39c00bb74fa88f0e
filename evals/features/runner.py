"""Runs the parts of `evals features` at each size, and sets each cost beside its floor, its growth and a baseline."""

from collections.abc import Callable, Mapping, Sequence
from copy import replace
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import TextIO

from evals.bench import Bench, compute_ratio, print_progress
from evals.features import commands, library, server
from evals.features.inputs import Inputs
from evals.features.trial import Trial
from evals.history.data import load_realtalk
from evals.history.stopwatch import Elapsed
from scenarios.reporting import Figures, Progress, print_table

type _Part = Callable[[Trial], None]
type _Result = tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]]

_WITHOUT_SIZE: dict[str, _Part] = {"start": commands.start_server, "demo": commands.run_demo}
PARTS: dict[str, _Part] = {
    "twin": library.use_twin,
    "learning": library.learn_entries,
    "threads": library.make_twins,
    "chats": server.import_chats,
    "longest": server.import_longest_chat,
    "pdf": server.import_pdf,
    "files": server.import_files,
    "profile": server.use_profile,
    **_WITHOUT_SIZE,
}


def run(bench: Bench, _: Progress) -> _Result:
    """Return a row for each feature and size. A machine's speed drifts, so each part is compared at once."""
    chats, _questions = load_realtalk(bench.data)
    scales = sorted(bench.options["scales"])

    def try_part(part: str, scale: float, checkout: Path | None) -> Trial:
        print_progress(f"{part}, {scale:g} times the usual size, {checkout or 'this checkout'}")
        with TemporaryDirectory(prefix="parley-bench-") as name:
            folder = Path(name)
            folder.chmod(0o711)  # Under root, Postgres runs as another user.
            trial = Trial(checkout, Inputs(chats, scale, bench.seed, folder / "inputs"), folder)
            PARTS[part](trial)
        return trial

    rows: dict[str, Figures] = {}
    checkout: Path | None = bench.options["baseline"]
    for part in bench.options["only"]:
        sizes = scales[:1] if part in _WITHOUT_SIZE else scales
        smallest, largest = sizes[0], sizes[-1]
        kinds = [(scale, None) for scale in sizes] + ([(largest, checkout)] if checkout else [])
        rounds = [[try_part(part, *kind) for kind in kinds] for _ in range(bench.options["rounds"])]
        medians = list(map(_take_medians, zip(*rounds, strict=True)))
        baseline = medians.pop() if checkout else None
        trials = dict(zip(sizes, medians, strict=True))
        for feature in trials[smallest].costs:
            for scale, trial in trials.items():
                earlier = trials[smallest] if scale > smallest else None
                name = feature if part in _WITHOUT_SIZE else f"{feature}, {scale:g}x"
                rows[name] = _summarise(feature, trial, earlier, baseline if scale == largest else None)
    return rows, {}


def _take_medians(repeats: Sequence[Trial]) -> Trial:
    """Return a trial with the median of each figure of its repeats."""
    first = repeats[0]
    costs = {name: zip(*(trial.costs[name] for trial in repeats), strict=True) for name in first.costs}
    return replace(
        first,
        costs={name: Elapsed(*map(median, figures)) for name, figures in costs.items()},
        floors={name: median(trial.floors[name] for trial in repeats) for name in first.floors},
    )


def _summarise(feature: str, trial: Trial, smallest: Trial | None, baseline: Trial | None) -> Figures:
    """Return a feature's costs, and their ratios to its floor, to the smallest size and to the baseline."""
    cost = trial.costs[feature]
    figures: dict[str, float | None] = {"CPU_s": cost.cpu, "wall_s": cost.wall, "MB": round(cost.peak_mb)}
    if feature in trial.floors:
        figures |= {"floor_s": trial.floors[feature], "to_floor": compute_ratio(cost.cpu, trial.floors[feature])}
    if smallest:
        figures["growth"] = compute_ratio(cost.cpu, smallest.costs[feature].cpu)
    if baseline and (old := baseline.costs.get(feature)):
        figures["CPU_to_baseline"] = compute_ratio(cost.cpu, old.cpu)
        figures["wall_to_baseline"] = compute_ratio(cost.wall, old.wall)
        figures["MB_to_baseline"] = compute_ratio(cost.peak_mb, old.peak_mb)
    return figures


def print_result(title: str, result: _Result, stream: TextIO) -> None:
    """Print a row for each feature and size, and a column for each figure that any of them has."""
    rows, _ = result
    columns = dict.fromkeys(name for figures in rows.values() for name in figures)
    table = {row: {"": {column: figures.get(column) for column in columns}} for row, figures in rows.items()}
    print_table(title, table, stream)
