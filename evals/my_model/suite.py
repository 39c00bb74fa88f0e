"""The benchmarks behind the published results, as listed in `suite.yaml`."""

from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase
from pathlib import Path

import yaml
from pydantic import TypeAdapter

from evals.my_model.proxy import PaidUsage
from parley.records import Value
from scenarios.reporting import Figures


class SuiteRow(Value):
    """A row of the result. `shows` is a format string over the figures of the family that matches `family`.

    A figure that is named by a rank, such as "5", is "top 5" there.
    """

    label: str
    family: str
    shows: str


class SuiteBenchmark(Value):
    """One run of `python -m evals`.

    Attributes:
        command: Its arguments, with `{data}` for the folder of the data sets, and `{size}`.
        size: The size of the published run.
        sample: The size of a quick one.
        usage: What a quick one uses.
        needs: The paths of its data sets below `{data}`.
        note: How it differs from the published run.
    """

    command: str
    size: int
    sample: int
    usage: PaidUsage = PaidUsage()
    needs: tuple[str, ...] = ()
    note: str = ""
    rows: tuple[SuiteRow, ...]

    def build_arguments(self, data: Path) -> list[str]:
        """Return the command line, without `python -m evals`."""
        return [word.format(data=data, size=self.size) for word in self.command.split()]

    def estimate_usage(self) -> PaidUsage:
        """Scale `usage` to `size`."""
        return PaidUsage(*(count * self.size // self.sample for count in self.usage))

    def format_rows(self, families: Mapping[str, Figures]) -> Iterator[tuple[str, str]]:
        """Yield each row's label and value. After a failed call, the value says that it is not the model's."""
        llm_failures = count_llm_failures(families)
        for row in self.rows:
            [figures] = [family for name, family in families.items() if fnmatchcase(name, row.family)]
            fields = {f"top {name}" if name.isdigit() else name: figure for name, figure in figures.items()}
            try:
                value = row.shows.format_map(fields)
            except TypeError:  # a ratio of nothing is None
                value = "undefined in this sample"
            yield row.label, f"NOT YOUR MODEL'S: {value} (LLM failures: {llm_failures})" if llm_failures else value


def read_suite() -> dict[str, SuiteBenchmark]:
    """Return the benchmarks by name."""
    content = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())
    return TypeAdapter(dict[str, SuiteBenchmark]).validate_python(content)


def count_llm_failures(families: Mapping[str, Figures]) -> int:
    """Count the cases that were done without the LLM. A benchmark that does not report them stops at the first."""
    return int(sum(figures.get("llm_failures") or 0 for name, figures in families.items() if name != "mean"))
