"""Turn a benchmark into a subcommand that has the shared options, and that prints and saves its result."""

import inspect
import sys
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import redirect_stdout
from dataclasses import dataclass, field
from pathlib import Path
from typing import Annotated, Any, TextIO

from typer import BadParameter, Exit, Option, Typer

from evals.bench import Bench, collect_versions, write_json
from scenarios.reporting import Figures, Progress, print_table
from serving.cli.console import Json, report

app = Typer(
    help="Run a benchmark and compare with its baselines.",
    no_args_is_help=True,
    pretty_exceptions_enable=False,
    add_completion=False,
)

type _Result = tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]]
type _Printer = Callable[[str, _Result, TextIO], None]


def _print_with_baselines(title: str, result: _Result, stream: TextIO) -> None:
    print_table(title, {"parley": result[0], **result[1]}, stream)


def omit_baselines(printer: Callable[[str, Mapping[str, Figures], TextIO], None]) -> _Printer:
    """Adapt a printer of Parley's own figures so that it takes a whole result, and ignores the baselines."""
    return lambda title, result, stream: printer(title, result[0], stream)


@dataclass(frozen=True)
class Benchmark:
    """A benchmark that is ready to run.

    Attributes:
        run: Returns Parley's metrics by task family, and the same for each baseline.
        data: The data set's folder. Unused by benchmarks that generate their data.
        print_result: Prints a title and the result to a stream.
        options: The benchmark's own options, by name.
        has_failed: Whether a result is incomplete or too low. It is still printed, but the exit status is 1.
    """

    run: Callable[[Bench, Progress], _Result]
    data: Path = Path()
    print_result: _Printer = _print_with_baselines
    options: Mapping[str, object] = field(default_factory=dict)
    has_failed: Callable[[_Result], bool] | None = None


def register(configure: Callable[..., Benchmark]) -> None:
    """Add a subcommand with the name, docstring and options of `configure`, plus the shared options."""
    name = configure.__name__.replace("_", "-")

    def command(
        *,
        seed: Annotated[int, Option(help="Seed for all random choices.")] = 0,
        limit: Annotated[int | None, Option(min=1, help="Maximum number of tasks per family.")] = None,
        out: Annotated[Path | None, Option(help="Also write the result to this JSON file.")] = None,
        as_json: Json = False,
        **options: Any,
    ) -> None:
        """Run the benchmark, print and save its result, and exit with status 1 if it has failed."""
        benchmark = configure(**options)
        started = time.monotonic()
        with redirect_stdout(sys.stderr if as_json else sys.stdout), Progress(sys.stderr) as progress:
            figures, baselines = benchmark.run(Bench(name, benchmark.data, seed, limit, benchmark.options), progress)
        seconds = round(time.monotonic() - started, 3)

        result = {
            "figures": figures,
            "baselines": baselines,
            "seed": seed,
            "versions": collect_versions(),
            "seconds": seconds,
        }
        if as_json:
            report(as_json, result)
        else:
            benchmark.print_result(f"{name}, seed {seed}, {seconds:.1f} s", (figures, baselines), sys.stdout)
        if out:
            write_json(out, result)

        if benchmark.has_failed and benchmark.has_failed((figures, baselines)):
            raise Exit(1)

    *shared, _ = inspect.signature(command).parameters.values()
    own = inspect.signature(configure).parameters.values()
    vars(command)["__signature__"] = inspect.Signature([*own, *shared])
    app.command(name, help=configure.__doc__)(command)


def select_choices(selected: Sequence[str] | None, choices: Collection[str]) -> list[str]:
    """Validate a repeatable option whose choices are too slow to import for `--help`.

    Returns:
        The selected values, or all choices if none was selected.

    Raises:
        BadParameter: A value is not among the choices.
    """
    if unknown := [value for value in selected or () if value not in choices]:
        raise BadParameter(f"{unknown[0]!r} is not one of {', '.join(choices)}.")
    return list(selected or choices)
