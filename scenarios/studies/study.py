"""What all studies share: variants and sweeps, and their expansion into conditions."""

from abc import abstractmethod
from collections.abc import Mapping
from hashlib import sha256
from itertools import product
from pathlib import Path
from typing import Annotated, Any, ClassVar, NamedTuple, Self

from pydantic import AwareDatetime, Field, JsonValue, model_validator

from negotiation.poll.rules.registry import load_rule
from parley.records import Value
from scenarios.simulation.room import NOW
from scenarios.studies.mistakes import StudyMistake, blame, describe_error, list_keys
from scenarios.studies.plugins import Plugin, find_sources, hash_source, make_importable, replace_callables
from scenarios.studies.tables import Columns
from scenarios.studies.version import read_version

BASELINE = "baseline"
_TAKEN_NAMES = {"variant", "seed", "with_a_winner", "tied", "another_result"}
_BY_ROLE = ("models", "instructions")  # A variant changes only the roles that it names.


class StudyCondition(Value):
    """All that determines a series of rooms: one variant at one point of a sweep, with one seed."""

    seed: int = Field(ge=0)
    metrics: dict[str, Plugin]

    @property
    def import_paths(self) -> list[str]:
        """The import paths of all plugins."""
        return [metric.use for metric in self.metrics.values()]

    @property
    def uses_main_module(self) -> bool:
        """Whether a plugin is in the running script or notebook, where it can be neither hashed nor imported."""
        return any(path.startswith("__main__:") for path in self.import_paths)

    def check_plugins(self) -> None:
        """Import the plugins, and raise `StudyMistake` if one is missing or has the wrong shape."""
        for name, metric in self.metrics.items():
            with blame("metrics", name):
                metric.check("A metric is a function that takes a finished room and returns a number.", 1)

    def compute_fingerprint(self) -> str:
        """Hash Parley's version, the settings and the plugins' code, to name saved batches."""
        code = [hash_source(source) for source in find_sources(self.import_paths)]
        return hash_inputs(read_version(), self.model_dump_json(), code)


def hash_inputs(*inputs: object) -> str:
    """Return a short hash of the inputs' `repr`, to name a file after all that determines it."""
    return sha256(repr(inputs).encode()).hexdigest()[:16]


def check_rule(rule: str) -> None:
    """Raise `StudyMistake` unless this is the name or import path of a voting rule."""
    with blame("rule"):
        if ":" in rule:
            Plugin(use=rule).check("A voting rule takes a BallotMatrix and returns one number per option.", 1)
        load_rule(rule)


class StudyArm[C: StudyCondition](NamedTuple):
    """A variant with one value of each swept parameter (`point`). It has a condition for each seed."""

    variant: str
    point: Mapping[str, JsonValue]
    conditions: list[C]

    @property
    def label(self) -> str:
        """The variant and sweep point in words, such as "borda, size=5"."""
        return ", ".join([self.variant, *(f"{name}={value}" for name, value in self.point.items())])


class BaseStudy[C: StudyCondition](Value):
    """A simulation study. Room n has the same people and seed in every variant, so results are paired.

    Attributes:
        columns: Those of its tables.
        measures: The columns of `rooms` that the report compares, with their titles.
        rooms: The number of rooms per variant, sweep point and seed.
        baseline: Fields of its condition, which all variants inherit.
        what_if: The variants by name, each with the fields that differ from the baseline.
        sweep: Values by field, such as `seed`, `max_proposals` or `policy.strength`. Every combination is run.
        metrics: By column name, functions from a finished room to a number or None.
        folder: Where plugin modules and people's files are looked up.
        made_with: In a resolved study, the versions that ran it. It has no effect.
    """

    columns: ClassVar[Columns]
    measures: ClassVar[Mapping[str, str]]

    title: str
    rooms: int = Field(default=1, ge=1)
    seed: int = 0
    now: AwareDatetime = NOW
    baseline: dict[str, Any] = Field(default_factory=dict)
    what_if: dict[str, dict[str, Any]] = Field(default_factory=dict)
    sweep: dict[str, Annotated[list[JsonValue], Field(min_length=1)]] = Field(default_factory=dict)
    metrics: dict[str, Plugin] = Field(default_factory=dict)
    folder: Path = Field(default_factory=Path.cwd)
    made_with: dict[str, str | None] = Field(default_factory=dict)

    @abstractmethod
    def build_condition(self, fields: dict[str, Any]) -> C:
        """Validate the fields of one arm with one seed. Raises ValueError."""

    @property
    def variants(self) -> dict[str, dict[str, Any]]:
        """The fields of each variant before the sweep is applied, with the baseline first."""
        return {name: _override(self.baseline, own) for name, own in {BASELINE: {}, **self.what_if}.items()}

    @property
    def seeds(self) -> list[JsonValue]:
        """The swept seeds, or the only one."""
        return self.sweep.get("seed", [self.seed])

    def list_arms(self) -> list[StudyArm[C]]:
        """Return every variant at every point of the sweep. Plugins are imported, from `folder` if they are there.

        Raises:
            StudyMistake: A combination is invalid, or a plugin is missing or has the wrong shape.
        """
        swept = {name: values for name, values in self.sweep.items() if name != "seed"}
        points = [dict(zip(swept, values, strict=True)) for values in product(*swept.values())]
        arms = [StudyArm[C](variant, point, []) for variant in self.variants for point in points]
        for arm in arms:
            try:
                arm.conditions.extend(self._expand(arm, seed) for seed in self.seeds)
            except ValueError as cause:
                keys = list_keys(cause)
                is_swept = any(set(name.split(".")).issubset(keys) for name in self.sweep)
                section = "sweep" if is_swept else arm.variant
                raise StudyMistake(f"in {arm.label}: {describe_error(cause)}", section, *keys) from cause
        return arms

    def resolve(self) -> dict[str, Any]:
        """Return the fields of an equal study that leaves nothing to a default, and names this version of Parley."""
        conditions = {arm.variant: arm.conditions[0] for arm in self.list_arms()}
        shared = type(self).model_fields.keys()
        swept = {name.partition(".")[0] for name in self.sweep}
        variants = {  # A variant may have a `population` of its own, which has defaults too.
            name: own | conditions[name].model_dump(include=own.keys() & shared)
            for name, own in {BASELINE: self.baseline, **self.what_if}.items()
        }
        baseline = conditions[BASELINE].model_dump(exclude=shared | swept) | variants.pop(BASELINE)
        return self.model_dump(exclude={"folder"}) | {
            "baseline": baseline,
            "what_if": variants,
            "made_with": read_version(),
        }

    def _expand(self, arm: StudyArm[C], seed: JsonValue) -> C:
        """Build an arm's condition for one seed, and check its plugins."""
        fields = self.variants[arm.variant]
        for name, value in arm.point.items():
            field, _, parameter = name.partition(".")
            if not parameter:
                fields = _override(fields, {field: value})
            elif _has_parameter(fields, name):
                fields[field] = {**fields.get(field, {}), parameter: value}

        condition = self.build_condition(fields | {"seed": seed, "metrics": self.metrics})
        make_importable(self.folder.resolve(), condition.import_paths)
        condition.check_plugins()
        return condition

    @model_validator(mode="before")
    @classmethod
    def _name_plugins(cls, data: Any) -> Any:
        """Replace plugins that are given as classes or functions by their import paths."""
        return replace_callables(data)

    @model_validator(mode="after")
    def _check_study(self) -> Self:
        """Reject names that clash, inconsistent sweeps, and any arm that cannot be built."""
        for name in self.metrics:
            if name in {*_TAKEN_NAMES, *self.columns["rooms"], *self.sweep}:
                raise StudyMistake(f"there is already a column called {name}: rename the metric", "metrics", name)
            if not name.isidentifier():
                raise StudyMistake("name metrics with letters, digits and underscores", "metrics", name)
        if BASELINE in self.what_if:
            advice = f"rename the variant {BASELINE}, or move its settings to the top-level `{BASELINE}`"
            raise StudyMistake(advice, "what_if", BASELINE)

        for variant, fields in {**self.variants, "sweep": self.sweep.keys() - {"seed"}}.items():
            if shared := {"seed", "metrics"}.intersection(fields):
                raise StudyMistake(f"all variants share `{min(shared)}`: set it at the top level", variant, min(shared))
        for name, values in self.sweep.items():
            with blame("sweep", *name.split(".")):
                self._check_sweep(name, values)

        self.list_arms()
        return self

    def _check_sweep(self, name: str, values: list[JsonValue]) -> None:
        if any(values.count(value) > 1 for value in values):
            raise ValueError(f"the sweep repeats a value of {name}")
        field, _, role = name.partition(".")
        for own in self.what_if.values():
            if name in own or (field in _BY_ROLE and _has_parameter(own, name) and role in own.get(field, {})):
                raise ValueError(f"`{name}` is in both `sweep` and `what_if`: remove one")
        if "." in name and not any(_has_parameter(fields, name) for fields in self.variants.values()):
            raise ValueError(f"no variant has {name}: give it a value in those that the sweep should change")


def _override(baseline: Mapping[str, Any], own: Mapping[str, Any]) -> dict[str, Any]:
    """Return the baseline's fields with a variant's in their place."""
    fields = {**baseline, **own}
    for name in _BY_ROLE:
        if isinstance(baseline.get(name), Mapping) and isinstance(own.get(name), Mapping):
            fields[name] = {**baseline[name], **own[name]}
    return fields


def _has_parameter(fields: Mapping[str, Any], name: str) -> bool:
    """Return whether a variant has a nested parameter, named like `policy.strength` or `models.twins`."""
    field, _, parameter = name.partition(".")
    nested = fields.get(field, {})
    return isinstance(nested, Mapping) and (parameter in nested or field in _BY_ROLE)
