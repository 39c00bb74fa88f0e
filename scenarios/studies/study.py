"""The schema of a study file."""

from dataclasses import replace
from hashlib import sha256
from pathlib import Path
from typing import Any, Literal, Self

import yaml
from pydantic import AwareDatetime, ConfigDict, Field, ValidationError, model_validator
from pydantic.dataclasses import dataclass

from negotiation.config import RoomRequest
from parley.records import Value
from scenarios.simulation.liars import LIES
from scenarios.simulation.room import NOW

type PopulationKind = Literal["random", "invented", "polis", "files", "profiles", "cards"]

BASELINE = "baseline"
_RESERVED_FIELDS = {"project", "participants", "seed", "autonomy", "on_unknown", "confirm"}  # set here, or interactive


@dataclass(frozen=True, config=ConfigDict(extra="forbid"))
class PopulationSource:
    """Where a study's people come from.

    Attributes:
        kind: `random` generates utility tables; `invented` generates twins with preferences about `things`. The others
            read `path`: `polis` one Polis export, `files` a folder per person, and `profiles` (formerly `cards`) a JSON
            profile per person.
        people: The size of a generated population.
        path: A folder, relative to the study file.
    """

    kind: PopulationKind
    people: int = Field(default=10_000, ge=2, le=1_000_000)
    path: Path = Path()
    things: tuple[str, ...] = ()


class StudyVariant(Value):
    """A change to the baseline. Any other key overrides a field of the room request.

    Attributes:
        liar: The name of the strategy in `LIES` that each room's first participant uses.
        absent: How many of each room's last participants do not respond.
        says: By person ID, a text that the twin learns before the room opens.
        negmas: Negotiate with NegMAS instead of a room.
    """

    model_config = ConfigDict(frozen=True, extra="allow")

    liar: str | None = None
    absent: int = Field(default=0, ge=0)
    says: dict[str, str] = Field(default_factory=dict)
    negmas: bool = False


class Study(Value):
    """A simulation study. Room n has the same people and seed in every variant, so results are paired.

    Attributes:
        rooms: The number of rooms per variant.
        size: The number of participants per room.
        charter: Fields of the `RoomRequest` for all variants.
        what_if: The variants to compare with the baseline, by name.
    """

    title: str
    population: PopulationSource
    rooms: int = Field(ge=1)
    size: int = Field(default=5, ge=2)
    seed: int = Field(default=0, ge=0)
    now: AwareDatetime = NOW
    charter: dict[str, Any] = Field(default_factory=dict)
    what_if: dict[str, StudyVariant] = Field(default_factory=dict)

    @property
    def variants(self) -> dict[str, StudyVariant]:
        """All variants by name, with the baseline first."""
        return {BASELINE: StudyVariant(), **self.what_if}

    def get_request_fields(self, variant: str) -> dict[str, Any]:
        """Return the study's `RoomRequest` fields with a variant's overrides applied."""
        return self.charter | (self.variants[variant].model_extra or {})

    def compute_fingerprint(self, variant: str) -> str:
        """Hash a variant's inputs, including the population's files, to name its cached batches.

        Adding rooms or other variants does not change the hash.
        """
        digest = sha256(self.model_dump_json(exclude={"title", "rooms", "what_if"}).encode())
        digest.update(f"{variant}{self.variants[variant].model_dump_json()}".encode())
        for file in (
            sorted(self.population.path.rglob("*")) if self.population.kind not in ("random", "invented") else ()
        ):
            digest.update(bytes(file) + (file.read_bytes() if file.is_file() else b""))
        return digest.hexdigest()[:16]

    @model_validator(mode="after")
    def _check_variants(self) -> Self:
        has_profiles = self.population.kind in ("files", "profiles", "cards", "invented")
        known = set(RoomRequest.model_fields) - _RESERVED_FIELDS - (set() if has_profiles else {"issues"})
        if has_profiles and "question" not in self.charter:
            raise ValueError("people from files or profiles need a question: charter: {question: ...}")
        if self.population.kind == "invented" and not self.population.things:
            raise ValueError("invented people need things to like or dislike: things: [sushi, pizza]")
        for name, variant in self.variants.items():
            if unknown := set(self.get_request_fields(name)) - known:
                raise ValueError(f"{name}: {min(unknown)} is not a room setting; use {', '.join(sorted(known))}")
            RoomRequest.model_validate(
                {"project": "", "question": "", "participants": (), **self.get_request_fields(name)}
            )
            if variant.liar not in (None, *LIES):
                raise ValueError(f"{name}: liar must be one of {', '.join(LIES)}")
            if variant.says and not has_profiles:
                raise ValueError(f"{name}: `says` needs people from files or profiles")
            if variant.negmas and self.population.kind != "random":
                raise ValueError(f"{name}: NegMAS needs a random population")
        return self


def read_study(file: Path) -> Study:
    """Load a study from YAML and resolve its population's path.

    Raises:
        ValueError: The file is unreadable or invalid. The message names the fields.
    """
    try:
        study = Study.model_validate(yaml.safe_load(file.read_bytes()))
    except (OSError, yaml.YAMLError) as cause:
        raise ValueError(f"{file} cannot be read: {cause}") from cause
    except ValidationError as cause:
        problems = "; ".join(f"{'.'.join(map(str, each['loc']))} {each['msg']}".strip() for each in cause.errors())
        raise ValueError(f"{file} is not a valid study: {problems}") from cause
    source = replace(study.population, path=(file.parent / study.population.path).resolve())
    return study.model_copy(update={"population": source})
