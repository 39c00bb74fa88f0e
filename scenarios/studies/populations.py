"""The populations from which a study draws each room's participants."""

import sys
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from functools import cache
from pathlib import Path
from random import Random
from typing import NamedTuple, Protocol

import numpy as np

from ingestion.parsers.base import RejectedInputError
from negotiation.config import IssueRequest
from parley.identity import twin_address
from parley.profile.description import describe_value
from parley.profile.entries import Profile, Statement
from parley.profile.values import Preference, TextConstraint
from parley.records import Draft, EpisodeKind
from scenarios.benchmarks.faithfulness.polis_data import read_conversations
from scenarios.simulation.delegate import Delegate
from scenarios.simulation.games import Game, build_issues, generate_game
from scenarios.simulation.profile_twin import ProfileTwin, read_files
from scenarios.simulation.room import NOW, SimulatedParticipant, build_profile_draft
from scenarios.studies.study import PopulationSource

_POLIS_STATEMENTS = 8


class SampledGroup(NamedTuple):
    """The participants of one room.

    Attributes:
        members: The population's ID for each of `people`.
        issues: The issues in their utility tables, if they have tables.
        game: The underlying game, for random populations.
    """

    members: Sequence[object]
    people: Sequence[SimulatedParticipant]
    issues: tuple[IssueRequest, ...] = ()
    game: Game | None = None


class Population(Protocol):
    """A source of simulated participants."""

    def draw(self, size: int, rng: Random, says: Mapping[str, str]) -> SampledGroup:
        """Sample `size` participants.

        Args:
            says: By person ID, a text that the twin learns first. Ignored by populations with utility tables.

        Raises:
            ValueError: The population is too small, or `says` names an unknown person.
        """
        ...


@cache
def load_population(source: PopulationSource, seed: int, now: datetime) -> Population:
    """Load or generate a population, once per process.

    Raises:
        ValueError: The population's files are invalid.
        OSError: They cannot be read.
    """
    path = source.path
    match source.kind:
        case "random":
            return _RandomPeople(generate_game(source.people, seed, 0))
        case "invented":
            people = (f"p{number}" for number in range(source.people))
            return _Twins(
                {each: _invent_journal(each, source.things, Random(f"{seed}/{each}")) for each in people}, now
            )
        case "polis":
            return _PolisPeople(path)
        case "files":
            folders = [each for each in path.iterdir() if each.is_dir()]
            return _Twins({each.name: _read_folder(each, now - timedelta(hours=1)) for each in folders}, now)
        case "profiles" | "cards":
            profiles = [Profile.model_validate_json(file.read_bytes()) for file in path.glob("*.json")]
            return _Twins({profile.person: _build_journal(profile) for profile in profiles}, now)


def _invent_journal(person: str, things: Sequence[str], rng: Random) -> list[Draft]:
    """Generate entries for half of `things`: 65% likes, 30% dislikes and 5% hard constraints."""
    journal: list[Draft] = []
    for thing in rng.sample(things, (len(things) + 1) // 2):
        score = rng.choices((1, -1, 0), (13, 6, 1))[0] * rng.uniform(0.3, 1)
        value = (
            Preference(subject=thing, score=score) if score else TextConstraint(text=f"No {thing}", excludes=(thing,))
        )
        statement = Statement(value=value, quote=describe_value(value), origin="form", stated_at=NOW, valid_from=NOW)
        journal.append(build_profile_draft(person, thing, statement))
    return journal


def _read_folder(folder: Path, now: datetime) -> list[Draft]:
    """Import a person's folder. Files that cannot be parsed are skipped with a warning."""
    journal: list[Draft] = []
    for file in filter(Path.is_file, sorted(folder.rglob("[!.]*"))):
        try:
            journal += read_files(folder.name, {str(file.relative_to(folder)): file.read_bytes()}, now)
        except RejectedInputError as error:
            print(f"Skipped {file.relative_to(folder.parent)}: {error}", file=sys.stderr)
    return journal


def _build_journal(profile: Profile) -> list[Draft]:
    entries = [*profile.current, *(each.busy for each in profile.busy)]
    spans = [
        Draft(
            stream=twin_address(profile.person),
            kind=EpisodeKind.CALENDAR,
            key=f"calendar:{index}",
            occurred_at=span.start,
            payload=span.model_dump(mode="json"),
        )
        for index, span in enumerate(profile.calendars)
    ]
    return [*(build_profile_draft(profile.person, str(index), each) for index, each in enumerate(entries)), *spans]


def _sample[Member](members: Sequence[Member], size: int, rng: Random) -> list[Member]:
    if len(members) < size:
        raise ValueError(f"rooms of {size} cannot be drawn from {len(members)} people: give a smaller size")
    return rng.sample(members, size)


class _RandomPeople(NamedTuple):
    everybody: Game

    def draw(self, size: int, rng: Random, says: Mapping[str, str]) -> SampledGroup:
        members = _sample(range(len(self.everybody.points)), size, rng)
        game = self.everybody.select_people(members)
        people = game.build_delegates()
        return SampledGroup(members, people, build_issues(people[0]), game)


class _PolisPeople:
    """A group adopts one of the eight statements that most of it voted on: agree is 5, disagree 0, else no opinion."""

    def __init__(self, folder: Path) -> None:
        [conversation] = read_conversations(folder, seed=0, limit=1)
        self._person_ids, self._names = conversation.person_ids, [*map(str, conversation.statement_ids)]
        self._votes = np.zeros((conversation.people, len(conversation.texts)))
        for person, statement, value in (conversation.known, conversation.hidden):
            self._votes[person, statement] = value
        self._voters: list[int] = np.flatnonzero(np.abs(self._votes).sum(axis=1) >= _POLIS_STATEMENTS).tolist()

    def draw(self, size: int, rng: Random, says: Mapping[str, str]) -> SampledGroup:
        members = _sample(self._voters, size, rng)
        statements = np.argsort(-np.abs(self._votes[members]).sum(axis=0), kind="stable")[:_POLIS_STATEMENTS]
        tables = (
            {"statement": {self._names[index]: float(self._votes[each, index] + 1) for index in statements}}
            for each in members
        )
        people = [Delegate(f"p{index}", table, scale=2) for index, table in enumerate(tables)]
        return SampledGroup([self._person_ids[each] for each in members], people, build_issues(people[0]))


class _Twins:
    def __init__(self, journals: Mapping[str, list[Draft]], now: datetime) -> None:
        self._journals, self._names, self._now = journals, sorted(journals), now
        self._twin = cache(self._build_twin)

    def draw(self, size: int, rng: Random, says: Mapping[str, str]) -> SampledGroup:
        if unknown := says.keys() - self._journals.keys():
            raise ValueError(f"{min(unknown)} is not in the population")
        members = _sample(self._names, size, rng)
        return SampledGroup(members, [self._twin(person, says.get(person, "")) for person in members])

    def _build_twin(self, person: str, says: str) -> ProfileTwin:
        additions = read_files(person, {"correction.md": says.encode()}, self._now) if says else []
        return ProfileTwin(person, [*self._journals[person], *additions], self._now)
