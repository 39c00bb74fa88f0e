"""A condition: everything that determines a series of simulated rooms."""

from hashlib import sha256
from typing import Any, Self

from pydantic import AwareDatetime, ConfigDict, Field, model_validator

from negotiation.config import RoomRequest
from negotiation.poll.rules.registry import load_rule
from parley.records import Value
from scenarios.simulation.policy import LIES
from scenarios.studies.plugins import Plugin, find_sources, hash_source
from scenarios.studies.populations import PopulationSource

_RESERVED_FIELDS = {
    "project",
    "participants",
    "seed",
    "wait_for_people",
    "expected",
    "closes_at",
    "confirm",
}  # set here, or interactive
_OFFERED = ("rng", "model")


class StudyCondition(Value):
    """One variant at one point of a sweep, with one seed. Any other key is a field of the room request.

    Attributes:
        size: The number of participants per room.
        liar: The name of the strategy in `LIES` that each room's first participant uses.
        absent: How many of each room's last participants do not respond.
        says: By person ID, a text that the twin learns before the room opens.
        policy: Builds a participant from an honest twin, like `TwinPolicy`.
        adopters: How many of each room's first participants use `policy`. None means all.
        llm: The name of the model that twins use. None means offline mode.
    """

    model_config = ConfigDict(frozen=True, extra="allow")

    population: PopulationSource
    size: int = Field(default=5, ge=2)
    seed: int = Field(ge=0)
    now: AwareDatetime
    metrics: dict[str, Plugin]
    liar: str | None = None
    absent: int = Field(default=0, ge=0)
    says: dict[str, str] = Field(default_factory=dict)
    policy: Plugin | None = None
    adopters: int | None = Field(default=None, ge=0)
    llm: str | None = None

    @property
    def request_fields(self) -> dict[str, Any]:
        """The fields of the `RoomRequest`."""
        return self.model_extra or {}

    @property
    def import_paths(self) -> list[str]:
        """The import paths of all plugins, including a voting rule."""
        paths = [plugin.use for plugin in (self.policy, *self.metrics.values()) if plugin]
        rule = str(self.request_fields.get("rule"))
        return [*paths, rule] if ":" in rule else paths

    def check_plugins(self) -> None:
        """Import the plugins, and raise `ValueError` if one is missing or has the wrong shape."""
        if rule := self.request_fields.get("rule"):
            if rule in self.import_paths:
                Plugin(use=rule).check("A voting rule takes a BallotMatrix and returns one number per option.", 1)
            load_rule(str(rule))

        if self.policy:
            usage = "A policy is built from a twin: subclass scenarios.studies.TwinPolicy."
            self.policy.check(usage, 1, ("write_position", "write_reply", "propose_days", "cast_ballot"), _OFFERED)

        for metric in self.metrics.values():
            metric.check("A metric is a function that takes a Trial and returns a number.", 1)

    def compute_fingerprint(self) -> str:
        """Hash the inputs, including the plugins' code and the population's files, to name saved batches."""
        digest = sha256(self.model_dump_json().encode())
        for source in find_sources(self.import_paths):
            digest.update(hash_source(source).encode())
        for file in self.population.list_files():
            digest.update(bytes(file) + file.read_bytes())
        return digest.hexdigest()[:16]

    @model_validator(mode="after")
    def _check_settings(self) -> Self:
        """Reject unknown or invalid room settings, and those that do not suit the kind of population."""
        kind = self.population.kind
        fields = self.request_fields
        has_profiles = kind in ("files", "profiles", "invented")

        known = set(RoomRequest.model_fields) - _RESERVED_FIELDS
        if not has_profiles:
            known.discard("issues")
        if unknown := fields.keys() - known:
            choices = ", ".join(sorted(known | StudyCondition.model_fields.keys() - {"metrics"}))
            raise ValueError(f"`{min(unknown)}` is not a room setting; use {choices}")
        if has_profiles and "question" not in fields:
            raise ValueError("people from files or profiles need a question: baseline: {question: ...}")
        RoomRequest.model_validate({"project": "", "question": "", "participants": (), **fields, "rule": None})
        if not isinstance(fields.get("rule"), str | None):
            raise ValueError("a rule takes no parameters: give its name or import path")

        if fields.get("mode") == "debate":
            raise ValueError("a study holds only polls, whose winner it can score. For a debate, use `parley.decide`")
        if self.liar not in (None, *LIES):
            raise ValueError(f"liar must be one of {', '.join(LIES)}")
        if self.says and not has_profiles:
            raise ValueError("`says` needs people from files or profiles")
        if kind == "tasks" and "size" in self.model_fields_set:
            raise ValueError("each task has its own group of two to six people: remove `size`")
        if self.llm and kind in ("random", "polis") and not self.policy:
            raise ValueError("`llm` needs twins with profiles: use an invented, tasks, files or profiles population")
        return self
