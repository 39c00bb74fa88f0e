"""The result of a round, the pool of options that it counted, and the tally with which it can be verified."""

from pydantic import Field

from parley.context import ContextCheck
from parley.errors import LlmFailure
from parley.identity import PersonId
from parley.issues.assignment import PERIOD_QUESTION
from parley.options import Option
from parley.records import Value
from parley.rooms.ballots import Absence, Veto
from parley.rooms.outcomes import (
    Attendance,
    Awaited,
    Ineligible,
    Member,
    MissedTime,
    Outcome,
    PendingCheck,
    Question,
    Turnout,
)
from parley.rooms.proposals import Resolution
from parley.rooms.question import RoomQuestion

Rule = str
"""The name of a voting rule, such as `star`. Plugins can add to the built-in ones."""


class VetoedPart(Value):
    """An issue's name, and the ID of one of its candidates."""

    issue: str
    candidate: str


class VetoRecord(Value):
    """A veto in a tally. `option` is an option ID, or the ID of a candidate that is in no option.

    `parts` are the candidates that the person vetoes by themselves. Without any, they veto only the combination.
    """

    person: PersonId
    option: str
    veto: Veto
    label: str = ""
    parts: tuple[VetoedPart, ...] = ()


class Tally(Value):
    """The figures with which anybody can verify a result.

    Attributes:
        quorum: The number of ballots required.
        present: The number of ballots cast.
        seed: The room's random seed.
        tied: The options in a random tie-break. Empty if there was none.
        config_hash: The hash of the room's configuration.
    """

    rule: Rule
    vetoes: tuple[VetoRecord, ...]
    absences: tuple[Absence, ...]
    quorum: int
    present: int
    seed: int
    tied: tuple[str, ...]
    config_hash: str


class Result(Value):
    """What one round of a room found, from all ballots.

    Attributes:
        resolution: What a debate has adopted by closing. The `winner` is the same, in the form that is booked.
        turnout: Set if the room waits for people.
        provisional: The winner may be impossible for somebody who has not confirmed it, or the LLM was unavailable.
        is_best_guess: Unknown ratings could change the winner.
        pending: Why the result is provisional or incomplete.
        blind_questions: In a secret poll, those to ask while it is open. They do not depend on other people's votes.
        members: The result for each item of a `subset` issue.
        ineligible: What could not win, apart from vetoes and abstentions.
        best_attended: If no time suits everybody, what the organiser may accept, best first.
        accepted: Set if the winner is such an option.
        not_attending: Who vetoed the winner or refused its time, and is therefore not booked.
        missed: The same for each of its times, since somebody may miss only one of several meetings.
        awaited: Who has answered, but has yet to rate an idea that was added since.
        replaces: The IDs of the standing decisions whose place it takes if it closes the room.
        llm_failure: Why the count lacks an answer of the LLM.
        is_reading: A twin was still reading its person's text.
        awaits_text: Some of that is a message or a few files, and not a long history.
        context: The project context that ruled out options, or bears on the winner.
    """

    outcome: Outcome
    winner: Option | None
    resolution: Resolution | None = Field(default=None, exclude_if=lambda resolution: resolution is None)
    tally: Tally
    turnout: Turnout | None = None
    provisional: bool = False
    is_best_guess: bool = False
    pending: tuple[PendingCheck, ...] = ()
    questions: tuple[Question, ...] = ()
    blind_questions: tuple[Question, ...] | None = None
    members: tuple[Member, ...] = ()
    ineligible: tuple[Ineligible, ...] = ()
    best_attended: tuple[Attendance, ...] = ()
    accepted: Attendance | None = None
    not_attending: tuple[PersonId, ...] = ()
    missed: tuple[MissedTime, ...] = ()
    awaited: tuple[PersonId, ...] = ()
    llm_failure: LlmFailure | None = None
    is_reading: bool = False
    awaits_text: bool = False
    context: tuple[ContextCheck, ...] = ()
    replaces: tuple[str, ...] = ()

    @property
    def is_firm(self) -> bool:
        """Whether it has a winner that is not drawn at random, guessed or provisional. Only such a result binds."""
        return self.winner is not None and not (self.outcome == "tied" or self.is_best_guess or self.provisional)

    @property
    def rests_on_ballots(self) -> bool:
        """Whether ballots were counted for it, as in a poll. A room that is a debate now may have such a result."""
        return self.tally.present > 0

    @property
    def interim_questions(self) -> tuple[Question, ...]:
        """The questions to ask if the room stays open: in a secret poll, those that reveal nobody's vote."""
        return self.questions if self.blind_questions is None else self.blind_questions

    def frame(self, asked: RoomQuestion) -> RoomQuestion:
        """Return a room's question with the issues that the winner settles: its own, or those of the adopted facts."""
        return self.resolution.facts.to_question(asked) if self.resolution else asked

    def list_absent(self, issue: str, candidate: str) -> set[str]:
        """Return who must not be booked for a part of the winner, given its issue's name and its ID."""
        missed = (time.people for time in self.missed if (time.issue, time.candidate) == (issue, candidate))
        return set(self.not_attending).union(*missed)

    @property
    def waiting_for(self) -> Awaited | None:
        """What the count lacked: "llm" if that was unavailable, "text" if some will soon be read, or None.

        The room does not close by itself meanwhile.
        """
        if self.llm_failure == "unavailable":
            return "llm"
        return "text" if self.awaits_text else None


class Shortfall(Value):
    """Why tasks do not fit, and changes of which each alone was found to make them fit.

    Attributes:
        bottleneck: A sentence without any person's name or limit.
        lacks_period: They might fit if the room knew over how many weeks they are spread.
        changes: Changes to the question, each of which follows "if": "the period ended 2 weeks later".
    """

    bottleneck: str
    lacks_period: bool = False
    changes: tuple[str, ...] = ()

    @property
    def remedy(self) -> str:
        """What would make the tasks fit, or "" if no single change was found."""
        if self.lacks_period:
            return PERIOD_QUESTION
        return f"The tasks would fit if {'; or if '.join(self.changes)}." if self.changes else ""


class TaskReport(Value):
    """What the search for a task plan leaves beside its options, so that nothing has to be solved twice.

    Attributes:
        digest: A hash of the problem.
        assumed: The people whose hours are not known.
        shortfall: Set if it is proven that the tasks do not fit.
    """

    digest: str = ""
    assumed: tuple[PersonId, ...] = ()
    shortfall: Shortfall | None = None


class Pool(Value):
    """Options in display order. `exact` is False if the search for the best ones hit its limit."""

    options: tuple[Option, ...]
    exact: bool = True
    tasks: TaskReport = TaskReport()
