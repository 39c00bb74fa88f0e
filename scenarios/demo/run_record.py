"""The record of a demo run, which is saved as run.json and rendered as the report."""

from typing import Self

from pydantic import AwareDatetime, BaseModel, Field

from parley.client.models import PublicConfig, RoomStep
from parley.fallback import Fallback
from parley.options import Option
from parley.public.ballots import PublicBallot
from parley.public.conversation import Remark
from parley.public.moves import PublicVersion
from parley.public.record import DecisionRecord
from parley.public.verdicts import PublicVerdict
from parley.records import Value


class ResponseSubset(Value):
    """The fields of an API response that the record keeps."""

    @classmethod
    def from_response(cls, response: BaseModel) -> Self:
        """Copy this class's fields from a response model."""
        return cls.model_validate(response, from_attributes=True)


class FileState(ResponseSubset):
    """An uploaded file. `state` is queued, reading, ingested or failed (failed, with a reason)."""

    name: str
    state: str
    code: str | None = None
    reason: str | None = None

    @property
    def is_finished(self) -> bool:
        """Whether the file has been ingested or has failed."""
        return self.state in ("ingested", "failed")


class CitedEvidence(ResponseSubset):
    """A quote that supports a twin's answer, with its source."""

    id: str
    quote: str
    source_file: str | None = None
    valid_from: AwareDatetime | str | None = None


class TwinAnswer(ResponseSubset):
    """A twin's answer with its verified evidence."""

    answer: str
    evidence: tuple[CitedEvidence, ...] = ()
    missing_sources: tuple[str, ...] = ()


class RecordedRoom(ResponseSubset):
    """A room as returned by `GET /rooms/{id}`. Ballots are included once they are unsealed."""

    room_id: str
    proposal_id: str
    phase: str
    question: str
    config: PublicConfig | None = None
    options: tuple[Option, ...] = ()
    ballots: tuple[PublicBallot, ...] = ()
    conversation: tuple[Remark, ...] = ()
    versions: tuple[PublicVersion, ...] = ()
    verdict: PublicVerdict | None = None
    winner: str | None = None
    fallbacks: tuple[Fallback, ...] = ()
    timeline: list[RoomStep] = Field(default_factory=list)

    @property
    def final_ballots(self) -> dict[str, PublicBallot]:
        """Each person's latest ballot."""
        return {ballot.person: ballot for ballot in self.ballots}


class GraphVote(ResponseSubset):
    """A vote as read back from the fact graph. `scores` is by option id."""

    person: str
    choice: str
    label: str = ""
    confidence: float = 0.0
    scores: dict[str, float] = Field(default_factory=dict)
    valid_from: AwareDatetime
    invalid_at: AwareDatetime | None = None


class RecordedUpload(Value):
    """A file and the ID of the person who uploaded it."""

    person: str
    file: FileState


class Interview(Value):
    """A question to a twin and its answer."""

    person: str
    question: str
    reply: TwinAnswer


class DemoCheck(Value):
    """The result of one check.

    Attributes:
        promise: What was expected.
        kept: Whether the check passed.
        seen: What was observed.
    """

    promise: str
    kept: bool
    seen: str = ""


class VoteSnapshot(Value):
    """The votes that were valid in the graph at time `at`. None means now."""

    at: AwareDatetime | None
    votes: tuple[GraphVote, ...]


class RunRecord(Value):
    """One run of a story, from the first upload to the last check.

    Attributes:
        played_under: The server's clock at the start.
        model: The name of the LLM, or None in offline mode.
        choices: What each person chose on joining, in words.
        poll: The same question as a plain poll, if the story asks for one.
        first_ballots: The ballots from before the debate, by person.
        sealed: The graph's votes at that time.
        now: The graph's votes at the end.
    """

    story: str
    title: str
    summary: str = ""
    played_under: AwareDatetime
    timezone: str = "UTC"
    people: dict[str, str]  # uid -> name
    model: str | None = None
    choices: dict[str, str]
    uploads: tuple[RecordedUpload, ...] = ()
    interviews: tuple[Interview, ...] = ()
    room: RecordedRoom
    decision: DecisionRecord
    poll: RecordedRoom | None = None
    first_ballots: dict[str, PublicBallot]
    sealed: VoteSnapshot
    now: VoteSnapshot
    checks: tuple[DemoCheck, ...] = ()
    seconds: float = 0.0

    def get_name(self, person: str) -> str:
        """Return a person's display name, or the ID itself if it is unknown."""
        return self.people.get(person, person)
