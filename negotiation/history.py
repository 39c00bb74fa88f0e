"""A room's event stream, folded into rounds and submissions.

A submission starts a new round. Each later round begins with a `count` event and prefixes its event keys with its
number, as in `2/pool`. Within a round, each `version` event starts another ballot, whose keys are like `v2/pool`.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from pydantic import AwareDatetime, BaseModel

from negotiation.config import RoomConfig, read_config
from negotiation.groups.grouping import Grouping
from negotiation.options.amendments import add_candidates, add_terms, list_amendable
from negotiation.options.candidates import fill_open_issues
from negotiation.parsing.offline.completion import complete_proposal
from negotiation.people.participation import apply_participation
from negotiation.people.submissions import Submission
from parley.ballots import Move, Option, Position, Proposal, ProposalVersion, Verdict
from parley.context import ProjectContext
from parley.context_checks import apply_context, fill_shortlists
from parley.cost import Cost
from parley.fallback import Fallback
from parley.outcomes import Question
from parley.records import Episode, EpisodeKind, Value

BALLOT_KEYS = ("position:", "pool", "ballot:", "unsealed", "groups", "absence:positions:", "absence:ballots:")
"""The beginnings of the keys that occur once per version of the proposal."""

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
    """

    number: int = 1
    input_version: int = 0
    events: dict[str, Episode] = field(default_factory=dict[str, Episode])
    earlier: list["RoundRecord"] = field(default_factory=list["RoundRecord"])
    _parsed: dict[str, Any] = field(default_factory=dict[str, Any], repr=False, compare=False)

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
        """Parse each event only once, because a debate reads all of them at every turn."""
        keys = [key for key in self.events if key.startswith(prefix)]
        self._parsed |= {key: parse_payload(kind, self.events[key].payload) for key in keys if key not in self._parsed}
        return [self._parsed[key] for key in keys]

    def begin_version(self) -> None:
        """Move the last ballot to `earlier`."""
        self.earlier.append(RoundRecord(self.number, self.input_version, self.events, [*self.earlier]))
        self.events = {key: event for key, event in self.events.items() if not key.startswith(BALLOT_KEYS)}

    def read[Read: BaseModel](self, kind: type[Read], prefix: str) -> dict[str, Read]:
        """Parse the events whose key starts with `prefix` as `kind`: by the rest of the key, oldest first."""
        return {
            key.removeprefix(prefix): parse_payload(kind, event.payload)
            for key, event in self.events.items()
            if key.startswith(prefix)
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
        return parse_payload(Verdict, self.events["verdict"].payload) if "verdict" in self.events else None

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
        for episode in episodes:
            self.add(episode)

    def add(self, episode: Episode) -> None:
        """Apply the next event of the stream."""
        self.last = episode
        if episode.kind is EpisodeKind.ACTION:
            self.action = episode
        if episode.kind is EpisodeKind.SUBMISSION:
            self.submissions.append(episode)
        elif episode.kind is EpisodeKind.COUNT:
            self.rounds.append(RoundRecord(episode.payload["number"], episode.payload["heard"]))
        else:
            if episode.kind is EpisodeKind.VERSION:
                self.current.begin_version()
            self.current.events[re.sub(r"^(\d+/)?(v\d+/)?", "", episode.key)] = episode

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
        included = (each for each in self.submissions if record is None or each.version <= record.input_version)
        return {str(each.id): parse_payload(Submission, each.payload) for each in included}

    def get_config(self, record: RoundRecord | None = None) -> RoomConfig:
        """Return the configuration with its corrections and participants as of a round, or the latest if None."""
        config = read_config(self.rounds[0].events["charter"].payload)
        for submission in self.get_submissions(record).values():
            if submission.kind == "understanding":
                config = config.apply_review(submission.issues)
            config = apply_participation(config, submission)
        context = self.get_context(record)
        if context == config.proposal.project_context:
            return config
        return config.model_copy(update={"proposal": config.proposal.with_context(context)})

    def get_context(self, record: RoundRecord | None = None) -> ProjectContext:
        """Return the project context as it was last read up to a round, or in any round if None."""
        rounds = self.rounds[: record.number if record else None]
        read = [event.payload for each in rounds for key, event in each.events.items() if key.startswith("context:")]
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
        twins = [position.candidates for position in record.read(Position, "candidates:").values()]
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

    def list_open_questions(self, person: str) -> list[Question]:
        """Return the person's unanswered questions from the latest round that is waiting or complete."""
        records = [record for record in self.rounds if record.waiting or "verdict" in record.events]
        answered = {each.question for each in self.get_submissions().values()}
        return [
            one for one in self.get_questions(*records[-1:]).values() if one.person == person and one.id not in answered
        ]
