"""A room's event stream, folded into rounds and submissions.

A submission starts a new round. Each later round begins with a `count` event and prefixes its event keys with its
number, as in `2/pool`. Within a round, each `version` event starts another ballot, whose keys are like `v2/pool`.
An incremental round starts with the events of the round before, except those of the people who are asked again.
"""

import re
from bisect import bisect_right
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from itertools import islice
from typing import Any, Literal

from pydantic import AwareDatetime, BaseModel

from negotiation.config import read_config
from negotiation.options.amendments import add_candidates, add_terms, list_amendable
from negotiation.options.candidates import fill_open_issues
from negotiation.parsing.offline.completion import complete_proposal
from negotiation.people.participation import apply_submissions
from negotiation.people.submissions import Submission, mark_outdated
from negotiation.vetoes import overrule_ballot
from parley.ballots import Move, ProposalVersion, SealedBallot, SealedCandidates, SealedPosition
from parley.context import ProjectContext
from parley.context_checks import apply_context, fill_shortlists
from parley.cost import Cost
from parley.fallback import Fallback
from parley.journal import Episode, EpisodeKind
from parley.options import Option
from parley.outcomes import Question
from parley.proposals import Proposal
from parley.records import Value
from parley.rooms.config import RoomConfig
from parley.rooms.groups import Grouping
from parley.verdicts import Verdict

BALLOT_KEYS = ("position:", "pool", "ballot:", "unsealed", "groups", "absence:positions:", "absence:ballots:")
"""The beginnings of the keys that occur once per version of the proposal."""

_NOT_CARRIED_KEYS = ("pool", "unsealed", "groups", "tally", "verdict", "absence:", "failure:", "wait", "action")
_KEY_PREFIX = re.compile(r"^(\d+/)?(v\d+/)?")  # the round and the version, as in "2/v1/pool"

WaitKind = Literal["understanding", "votes", "answers"]


class Waiting(Value):
    """What a room is waiting for: the planner's confirmation, or the votes or answers of `people`."""

    what: WaitKind
    people: tuple[str, ...]
    until: AwareDatetime


class TurnRecord(Value):
    """One call to a speaker, even a silent one. It keeps a resumed room from calling again.

    Attributes:
        moves: The numbers of the `move` events that it produced.
        restated: The speaker only repeated moves from before a recount.
    """

    speaker: str
    version: int
    moves: tuple[int, ...]
    restated: bool
    cost: Cost
    fallback: Fallback | None
    rejected: dict[str, int]


def parse_payload[Read: BaseModel](kind: type[Read], payload: Mapping[str, Any]) -> Read:
    """Validate an event payload as the model `kind`, ignoring keys that are not its fields."""
    return kind.model_validate({name: payload[name] for name in kind.model_fields if name in payload})


@dataclass
class RoundRecord:
    """The events of one round.

    Attributes:
        number: The round number, from 1.
        input_version: The round includes the submissions up to this stream version.
        events: Events by key, without a prefix. Positions, pool and ballots are those of the latest version.
        earlier: The round as it stood at the end of each earlier version.
        is_incremental: It took over the answers and the debate of the round before.
    """

    number: int = 1
    input_version: int = 0
    events: dict[str, Episode] = field(default_factory=dict[str, Episode])
    earlier: list["RoundRecord"] = field(default_factory=list["RoundRecord"])
    is_incremental: bool = False
    _parsed: dict[tuple[type, int], Any] = field(default_factory=dict[tuple[type, int], Any], repr=False, compare=False)

    @property
    def version(self) -> int:
        """The number of the proposal's current version, from 1."""
        return len(self.earlier) + 1

    @property
    def versions(self) -> list[ProposalVersion]:
        """How the debate changed the proposal, oldest first."""
        return self._list(ProposalVersion, "version:")

    @property
    def changes(self) -> list[Move]:
        """The moves that make up the current version."""
        return [move for version in self.versions for move in version.changes]

    @property
    def moves(self) -> list[Move]:
        """The debate on all versions, with the names of secret speakers."""
        return self._list(Move, "move:")

    @property
    def turns(self) -> list[TurnRecord]:
        """The calls to speakers, oldest first."""
        return self._list(TurnRecord, "turn:")

    def _list[Read: BaseModel](self, kind: type[Read], prefix: str) -> list[Read]:
        return list(self.read(kind, prefix).values())

    def parse[Read: BaseModel](self, kind: type[Read], event: Episode) -> Read:
        """Parse one of the room's events as `kind`, only once."""
        if (kind, event.version) not in self._parsed:
            self._parsed[kind, event.version] = parse_payload(kind, event.payload)
        return self._parsed[kind, event.version]

    def carry_over(self, number: int, input_version: int, people: Iterable[str | None]) -> "RoundRecord":
        """Begin an incremental round. It asks these people again, and those who were absent or still importing.

        Args:
            number: The new round's number.
            input_version: The new round includes the submissions up to this stream version.
            people: The IDs of the people whose positions and ballots are dropped. None is ignored.
        """
        events = {key: each for key, each in self.events.items() if not key.startswith(_NOT_CARRIED_KEYS)}
        unfinished = (x for key, x in self.events.items() if key.startswith("absence:") or "importing" in x.payload)
        for person in {*people, *(each.payload["person"] for each in unfinished)}:
            events.pop(f"position:{person}", None)
            events.pop(f"ballot:sealed:{person}", None)
        return RoundRecord(number, input_version, events, [*self.earlier], True, self._parsed)

    def begin_version(self) -> None:
        """Move the last ballot to `earlier`."""
        self.earlier.append(replace(self, earlier=[*self.earlier]))
        self.events = {key: event for key, event in self.events.items() if not key.startswith(BALLOT_KEYS)}

    def read[Read: BaseModel](
        self, kind: type[Read], prefix: str, only: Callable[[str], bool] | None = None
    ) -> dict[str, Read]:
        """Parse the events whose key starts with `prefix` as `kind`: by the rest of the key, oldest first.

        `only` selects by the rest of the key, before anything is parsed.
        """
        return {
            key.removeprefix(prefix): self.parse(kind, event)
            for key, event in self.events.items()
            if key.startswith(prefix) and (only is None or only(key.removeprefix(prefix)))
        }

    @property
    def ballots(self) -> dict[str, SealedBallot]:
        """The sealed ballots as they count, by person: an overruled veto is a score of 0."""
        overruled = self.overruled_options
        return {
            who: overrule_ballot(each, overruled) for who, each in self.read(SealedBallot, "ballot:sealed:").items()
        }

    @property
    def overruled_options(self) -> Collection[str]:
        """The IDs of the options whose vetoes do not block them."""
        return self.events["unsealed"].payload.get("overruled", ()) if "unsealed" in self.events else ()

    def list_vetoers(self, option: Option) -> set[str]:
        """Return who vetoed an option, overruled or not. Without a ballot on it, a veto against a part counts."""
        stances = {who: each.find_stance(option.id) for who, each in self.read(SealedBallot, "ballot:sealed:").items()}
        return {who for who, stance in stances.items() if stance and stance.veto} | {
            who
            for who, position in self.read(SealedPosition, "position:", lambda who: not stances.get(who)).items()
            if any(x.veto and (each.issue, x.option) in option.parts for each in position.stances for x in each.stances)
        }

    @property
    def options(self) -> list[Option]:
        """The options put to the vote; empty until the pool is built."""
        pool = self.events.get("pool")
        return [Option.model_validate(option) for option in pool.payload["options"]] if pool else []

    @property
    def grouping(self) -> Grouping | None:
        """The opinion groups on the current version. None in a small room, and until the ballots are in."""
        return parse_payload(Grouping, self.events["groups"].payload) if "groups" in self.events else None

    @property
    def verdict(self) -> Verdict | None:
        """The round's verdict, or None if it has not reached one."""
        return self.parse(Verdict, self.events["verdict"]) if "verdict" in self.events else None

    @property
    def waiting(self) -> Episode | None:
        """The event that started a wait which has not timed out, if any."""
        started = (event for key, event in self.events.items() if key.startswith("waiting:"))
        return next((event for event in started if f"waited:{event.payload['what']}" not in self.events), None)


class RoomHistory:
    """The rounds and submissions of a room, built from its events in stream order."""

    def __init__(self, episodes: Iterable[Episode] = ()) -> None:
        self.rounds = [RoundRecord()]
        self.submissions: list[Episode] = []
        self.last: Episode | None = None
        self.action: Episode | None = None  # the latest
        self._contexts: list[tuple[int, dict[str, Any]]] = []  # with the number of the round that read it
        self._submissions: dict[str, Submission] = {}
        self._configs: dict[int, RoomConfig] = {}  # by the number of submissions applied
        for episode in episodes:
            self.add(episode)

    def add(self, episode: Episode) -> None:
        """Apply the next event of the stream."""
        self.last = episode
        if episode.kind is EpisodeKind.ACTION:
            self.action = episode
        if episode.kind is EpisodeKind.PROJECT_CONTEXT:
            self._contexts.append((self.current.number, episode.payload))
        if episode.kind is EpisodeKind.SUBMISSION:
            self.submissions.append(episode)
        elif episode.kind is EpisodeKind.COUNT:
            self.rounds.append(self._begin_round(episode.payload))
        else:
            if episode.kind is EpisodeKind.VERSION:
                self.current.begin_version()
            self.current.events[_KEY_PREFIX.sub("", episode.key)] = episode
            if episode.kind is EpisodeKind.POOL and self.current.is_incremental:
                self._drop_outdated_ballots()

    def _begin_round(self, count: Mapping[str, Any]) -> RoundRecord:
        if not count.get("incremental"):
            return RoundRecord(count["number"], count["heard"])
        new = (each for each in self.submissions if self.current.input_version < each.version <= count["heard"])
        return self.current.carry_over(count["number"], count["heard"], {each.payload.get("person") for each in new})

    def _drop_outdated_ballots(self) -> None:
        """Everybody votes again if the options have changed."""
        record = self.current
        if {each.id for each in record.options} != {each.id for each in self.rounds[-2].options}:
            record.events = {key: each for key, each in record.events.items() if not key.startswith("ballot:")}

    def list_overruled(self, record: RoundRecord, verdict: Verdict | None = None) -> set[str]:
        """Return who vetoed the winner of a round, or of its uncommitted `verdict`. Never publish it."""
        verdict = verdict or record.verdict
        if verdict is None or verdict.winner is None:
            return set()
        rounds = [each for each in self.rounds[: record.number] if "unsealed" in each.events]
        if not rounds or not any(self.get_config(each).veto_limit for each in reversed(rounds)):
            return set()
        return rounds[-1].list_vetoers(verdict.winner)  # an accepted decision outlasts a round that failed

    @property
    def version(self) -> int:
        """The stream version of the last event, or 0."""
        return self.last.version if self.last else 0

    @property
    def current(self) -> RoundRecord:
        """The latest round."""
        return self.rounds[-1]

    @property
    def ballot_records(self) -> list[RoundRecord]:
        """One record for each version of each round, oldest first."""
        return [each for record in self.rounds for each in (*record.earlier, record)]

    @property
    def completed_rounds(self) -> list[RoundRecord]:
        """The rounds that reached a verdict, oldest first."""
        return [record for record in self.rounds if "verdict" in record.events]

    @property
    def has_new_submissions(self) -> bool:
        """Whether a submission arrived after the current round began."""
        return bool(self.submissions) and self.submissions[-1].version > self.current.input_version

    @property
    def is_cancelled(self) -> bool:
        """Whether a cancellation has been submitted."""
        return any(each.payload["kind"] == "cancel" for each in self.submissions)

    @property
    def is_settled(self) -> bool:
        """Whether the current round has a verdict and no submission is pending."""
        return "verdict" in self.current.events and not self.has_new_submissions

    @property
    def status(self) -> str | None:
        """What was last done about the decision: `accepted`, `done` or `cancelled`."""
        return self.action.payload["status"] if self.action else None

    def get_option(self, id: str, record: RoundRecord) -> Option:
        """Return an option of a round, or else of the latest one before it that had this ID."""
        return next(each for one in reversed(self.rounds[: record.number]) for each in one.options if each.id == id)

    def get_submissions(self, record: RoundRecord | None = None) -> dict[str, Submission]:
        """Return the submissions that a round includes (all if None) by journal ID, oldest first."""
        for event in self.submissions[len(self._submissions) :]:
            self._submissions[str(event.id)] = parse_payload(Submission, event.payload)
        included = dict(islice(self._submissions.items(), self._count_submissions(record)))
        return mark_outdated(included, self.get_config(self.rounds[0]).proposal.issues) if included else {}

    def _count_submissions(self, record: RoundRecord | None) -> int:
        if record is None:
            return len(self.submissions)
        return bisect_right(self.submissions, record.input_version, key=lambda each: each.version)

    def get_config(self, record: RoundRecord | None = None) -> RoomConfig:
        """Return the configuration with its corrections and participants as of a round, or the latest if None."""
        if not self._configs:
            self._configs[0] = read_config(self.rounds[0].events["charter"].payload)
        if (count := self._count_submissions(record)) not in self._configs:
            self._configs[count] = apply_submissions(self._configs[0], self.get_submissions(record).values())
        config, context = self._configs[count], self.get_context(record)
        if context == config.proposal.project_context:
            return config
        return config.model_copy(update={"proposal": config.proposal.with_context(context)})

    def get_context(self, record: RoundRecord | None = None) -> ProjectContext:
        """Return the project context as it was last read up to a round, or in any round if None."""
        read = [payload for number, payload in self._contexts if record is None or number <= record.number]
        opening = self.rounds[0].events["charter"].payload["proposal"].get("project_context", {})
        return ProjectContext.model_validate(read[-1] if read else opening)

    @property
    def concessions(self) -> dict[str, int]:
        """In how many earlier rooms each participant gave way. It derives from secret ballots: never publish it."""
        events = (record.events["concessions"] for record in self.rounds if "concessions" in record.events)
        return next((event.payload["rooms"] for event in events), {})

    def build_proposal(self, record: RoundRecord) -> Proposal:
        """Build what a round votes on: the latest version, without what the context or a claim rules out."""
        allowed = add_terms(apply_context(self.merge_candidates(record)), record.changes)
        return allowed.model_copy(update={"version": record.version})

    def merge_candidates(self, record: RoundRecord) -> Proposal:
        """Build a round's proposal, with every candidate that twins, the mediator and people have added."""
        twins = [position.candidates for position in record.read(SealedCandidates, "candidates:").values()]
        people = [each.proposed for each in self.get_submissions(record).values()]
        config = self.get_config(record)
        typed = config.proposal.issues if config.typed_options else ()
        listed = {each.name for each in list_amendable(config.proposal) if each not in config.proposal.open_issues}
        approved = ({name: each[name] for name in each.keys() & listed} for each in people)
        filled = fill_open_issues(fill_shortlists(config.proposal), [*twins, *people])
        merged = add_candidates(filled, record.changes, approved)
        parts = ((issue.name, each.id) for issue in merged.issues if issue.name in listed for each in issue.candidates)
        added = tuple(part for part in parts if not filled.find_candidate(*part))
        return complete_proposal(merged.model_copy(update={"added": added}), typed)

    def get_questions(self, *records: RoundRecord) -> dict[str, Question]:
        """Return the questions that these rounds asked people, by question ID."""
        events = [event for record in records for event in record.events.values()]
        sources = [event for event in events if event.kind in (EpisodeKind.WAITING, EpisodeKind.VERDICT)]
        return {
            one["id"]: Question.model_validate(one) for each in sources for one in each.payload.get("questions", ())
        }

    def list_open_questions(self, person: str | None = None) -> list[Question]:
        """Return one person's or all unanswered questions from the latest round that is waiting or complete."""
        records = [record for record in self.rounds if "verdict" in record.events or record.waiting]
        answered = {each.question for each in self.get_submissions().values() if not each.outdated}
        return [
            one
            for one in self.get_questions(*records[-1:]).values()
            if person in (None, one.person) and one.id not in answered
        ]
