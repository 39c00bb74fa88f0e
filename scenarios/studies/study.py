"""The schema of a study, and its expansion into conditions."""

from collections.abc import Mapping
from dataclasses import asdict, replace
from itertools import product
from pathlib import Path
from typing import Annotated, Any, NamedTuple, Self

import yaml
from pydantic import AwareDatetime, Field, JsonValue, ValidationError, model_validator

from parley.invalid_input import describe_invalid_input
from parley.records import Value
from scenarios.simulation.room import NOW
from scenarios.studies.condition import StudyCondition
from scenarios.studies.plugins import Plugin, make_importable, replace_callables
from scenarios.studies.populations import PopulationSource
from scenarios.studies.tables import COLUMNS

BASELINE = "baseline"
_TAKEN_NAMES = {"variant", "seed", "with_a_winner", "tied", "another_result", *COLUMNS["rooms"]}


class StudyArm(NamedTuple):
    """A variant with one value of each swept parameter (`point`). It has a condition for each seed."""

    variant: str
    point: Mapping[str, JsonValue]
    conditions: list[StudyCondition]

    @property
    def label(self) -> str:
        """The variant and sweep point in words, such as "borda, size=5"."""
        return ", ".join([self.variant, *(f"{name}={value}" for name, value in self.point.items())])


class Study(Value):
    """A simulation study. Room n has the same people and seed in every variant, so results are paired.

    Attributes:
        rooms: The number of rooms per variant, sweep point and seed.
        size: The number of participants per room. None means 5, unless the population sets it.
        baseline: Fields of `StudyCondition` or `RoomRequest`, which all variants inherit.
        what_if: The variants by name, each with the fields that differ from the baseline.
        sweep: Values by field, such as `seed`, `size` or `policy.strength`. Every combination is run.
        metrics: By column name, functions from a `Trial` to a number or None.
        folder: Where plugin modules and the population's path are looked up.
    """

    title: str
    population: PopulationSource
    rooms: int = Field(ge=1)
    size: int | None = None
    seed: int = 0
    now: AwareDatetime = NOW
    baseline: dict[str, Any] = Field(default_factory=dict)
    what_if: dict[str, dict[str, Any]] = Field(default_factory=dict)
    sweep: dict[str, Annotated[list[JsonValue], Field(min_length=1)]] = Field(default_factory=dict)
    metrics: dict[str, Plugin] = Field(default_factory=dict)
    folder: Path = Field(default_factory=Path.cwd)

    @property
    def variants(self) -> dict[str, dict[str, Any]]:
        """The fields of each variant before the sweep is applied, with the baseline first."""
        shared = {"population": asdict(self.population), "now": self.now}
        size = {} if self.size is None else {"size": self.size}
        return {
            name: {**shared, **size, **self.baseline, **own} for name, own in {BASELINE: {}, **self.what_if}.items()
        }

    @property
    def seeds(self) -> list[JsonValue]:
        """The swept seeds, or the only one."""
        return self.sweep.get("seed", [self.seed])

    def list_arms(self) -> list[StudyArm]:
        """Return every variant at every point of the sweep. Plugins are imported, from `folder` if they are there.

        Raises:
            ValueError: A combination is invalid, or a plugin is missing or has the wrong shape.
        """
        swept = {name: values for name, values in self.sweep.items() if name != "seed"}
        points = [dict(zip(swept, values, strict=True)) for values in product(*swept.values())]
        arms = [StudyArm(variant, point, []) for variant in self.variants for point in points]
        for arm in arms:
            try:
                arm.conditions.extend(self._build_condition(arm, seed) for seed in self.seeds)
            except ValueError as cause:
                raise ValueError(f"{arm.label}: {_describe_error(cause)}") from cause
        return arms

    def _build_condition(self, arm: StudyArm, seed: JsonValue) -> StudyCondition:
        """Build an arm's condition for one seed, check its plugins, and make its population's path absolute."""
        fields = self.variants[arm.variant]
        for name, value in arm.point.items():
            field, _, parameter = name.partition(".")
            if not parameter:
                fields[field] = value
            elif _has_parameter(fields, name):
                fields[field] = {**fields[field], parameter: value}
        condition = StudyCondition.model_validate(fields | {"seed": seed, "metrics": self.metrics})

        folder = self.folder.resolve()
        make_importable(folder, condition.import_paths)
        condition.check_plugins()
        population = replace(condition.population, path=(folder / condition.population.path).resolve())
        return condition.replace(population=population)

    @model_validator(mode="before")
    @classmethod
    def _name_plugins(cls, data: Any) -> Any:
        """Replace plugins that are given as classes or functions by their import paths."""
        return replace_callables(data)

    @model_validator(mode="after")
    def _check_study(self) -> Self:
        """Reject names that clash, inconsistent sweeps, and any arm that cannot be built."""
        if taken := self.metrics.keys() & (_TAKEN_NAMES | self.sweep.keys()):
            raise ValueError(f"there is already a column called {min(taken)}: rename the metric")
        if BASELINE in self.what_if:
            raise ValueError(f"rename the variant {BASELINE}, or move its settings to the top-level `{BASELINE}`")
        if not all(name.isidentifier() for name in self.metrics):
            raise ValueError("name metrics with letters, digits and underscores")

        if "metrics" in self.sweep or any(fields.keys() & {"seed", "metrics"} for fields in self.variants.values()):
            raise ValueError("all variants share `seed` and `metrics`: set them at the top level")
        for name, values in self.sweep.items():
            if any(values.count(value) > 1 for value in values):
                raise ValueError(f"the sweep repeats a value of {name}")
            if any(name in fields for fields in self.what_if.values()):
                raise ValueError(f"`{name}` is in both `sweep` and `what_if`: remove one")
            if "." in name and not any(_has_parameter(fields, name) for fields in self.variants.values()):
                raise ValueError(f"no variant has {name}: give it a value in those that the sweep should change")

        self.list_arms()
        return self


def read_study(file: Path | str) -> Study:
    """Load a study from YAML. Plugins and the population's path are relative to the file.

    Raises:
        ValueError: The file is unreadable or invalid. The message names the fields.
    """
    try:
        content = yaml.safe_load(Path(file).read_bytes())
        if isinstance(content, dict):
            content["folder"] = Path(file).resolve().parent / str(content.get("folder", ""))
        return Study.model_validate(content)
    except (OSError, yaml.YAMLError) as cause:
        raise ValueError(f"{file} cannot be read: {cause}") from cause
    except ValidationError as cause:
        raise ValueError(f"{file} is not a valid study: {_describe_error(cause)}") from cause


def _has_parameter(fields: Mapping[str, Any], name: str) -> bool:
    """Return whether a variant's fields set a nested parameter, named like `policy.strength`."""
    field, _, parameter = name.partition(".")
    return isinstance(fields.get(field), Mapping) and parameter in fields[field]


def _describe_error(error: ValueError) -> str:
    """Describe an error in one line, naming each invalid field if it is a validation error."""
    return describe_invalid_input(error) if isinstance(error, ValidationError) else str(error)
