"""A room's states and procedure, and the configuration that is frozen and hashed before any vote."""

import hashlib
import json
from collections.abc import Iterable, Mapping
from copy import replace
from datetime import datetime, timedelta
from random import Random
from typing import Literal

from pydantic import AwareDatetime, Field

from parley.errors import RequestError
from parley.identity import PersonId, label_agent, sanitize_title
from parley.options import OptionList
from parley.records import Value
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Rule
from parley.text.sentences import split_sentences

ReadBy = Literal["planner", "rules", "model"]
"""Who turned the question into lists. `rules` is the offline parser."""

_NOT_HASHED = (
    "is_plan",
    "asks_approval",
    "by_planner",
    "is_sealed",
    "keepers",
    "guessing",
    "mode",
    "title",
    "wait_for_people",
    "closes_at",
    "read_by",
    "opener",
    "agent",
    "agent_id",
    "from_message",
    "unused",
    "open_to_members",
    "has_fixed_quorum",
    "concurrent_twins",
    "paired_draws",
    "redacted_from",
    "removed",
    "discarded",
)
MAX_PARTICIPANTS = 200
MAX_ASSIGNEES = 24
"""The most people among whom the solver shares out tasks."""
MAX_NAMES = 12
"""The most people whom one sentence names."""
MAX_TITLE_CHARS = 60
RECONSIDER = "Reconsider: "
CHALLENGE = "Challenge: "
"""These two begin the title of a room that takes up a decision again. The title of that follows whole."""
_MAX_REQUEST_CHARS = 160
_MAX_OPENING_CHARS = 120
_MIN_OPENING_WORDS = 5  # Fewer may be a greeting, or "I have a question".

Mode = Literal["debate", "poll"]

CONCURRENT_TWINS = 32
WEEK_S = 7 * 24 * 3600

RoomStatus = Literal["draft", "open", "closed", "cancelled"]
"""A `draft` awaits its opener's confirmation. An `open` room counts; only an undecided `closed` one can reopen."""

CloseReason = Literal["twins", "answered", "organiser", "deadline"]
"""The twins have finished, the expected people have answered, the organiser asked for it, or the time is up."""

DEFAULT_WAIT = timedelta(days=3)
_MAX_WAIT = timedelta(days=366)


class RoomTerms(Value):
    """The procedure of a room. By default, twins debate and decide without waiting for people."""

    mode: Mode | None = Field(
        default=None,
        description="debate: twins negotiate one proposal. poll: a vote on listed options. Default: a debate, except "
        "for a choice only among times, or listed options with `admits_guests`. A secret room, or one without an LLM, "
        "is always a poll",
    )
    max_proposals: int = Field(default=2, ge=1, le=5, description="The most proposals in one pass of a debate")
    guessing: bool = Field(default=True, description="In a debate, twins guess at what their people have not said")
    optional: tuple[PersonId, ...] = Field(
        default=(),
        description="Who need not attend. A time at which they are busy scores 0, but is not ruled out",
    )
    wait_for_people: bool = Field(
        default=False,
        description="Stay open until everybody agrees or, in a poll, has answered, until the organiser closes it, or "
        "until its deadline. Otherwise it closes when the twins have finished. `expected`, `closes_at` and `ends` "
        "imply it",
    )
    closes_at: AwareDatetime | None = Field(
        default=None, description="The deadline. Default: in three days, and before the earliest option"
    )
    confirm: bool = Field(default=False, description="Start as a draft, which asks nobody until it is confirmed")
    expected: int | None = Field(
        default=None,
        ge=2,
        le=MAX_PARTICIPANTS,
        description="The size of the group, with those who have yet to join. Without it, a room with a link "
        "stays open until it is closed, or until its deadline",
    )

    @property
    def asks_to_wait(self) -> bool:
        """Whether these terms set `wait_for_people`, or imply it."""
        return bool(self.wait_for_people or self.expected or self.closes_at)

    def find_majority(self, participants: Iterable[str]) -> int:
        """Return the default quorum: more than half of the participants who are required."""
        return sum(person not in self.optional for person in participants) // 2 + 1


class RoomConfig(RoomTerms):
    """The frozen configuration of a room.

    Attributes:
        mode: What kind of room it is, whether or not its opener asked for that.
        is_plan: It is a debate in which a planner writes the proposal.
        asks_approval: The room puts that proposal to the people by itself, unless its check stops it.
        by_planner: It was opened with a planner's token.
        is_sealed: No planner may read it until it has closed, since too many proposals were impossible.
        keepers: In a challenge, who had agreed to its lines in person. Never published.
        answer_s: Seconds that a twin has for one answer, apart from waiting for the LLM.
        deadline_s: Seconds that each count has.
        title: The opener's, or else the parser's, if any. Readers get `short_title`.
        concurrent_twins: How many twins are asked at once if they use an LLM.
        names: Display names by person ID, also of those who have left the room.
        open_to_members: It was opened for all members of its project, so later members may take a seat.
        has_fixed_quorum: The opener gave the quorum, so it does not grow with the room.
        paired_draws: Random draws do not depend on the rule, so that simulations can compare rules.
        unused: Parts of the question that code does not apply. A mediator observes them, and a poll is provisional.
        opener: A hash of the program that opened the room, if no person did.
        agent: The name of the program that opened it, if it has one.
        agent_id: The ID of the connected agent that opened it, if any. Never published.
        from_message: The ID of the project's message that became its question, if any.
        redacted_from: The original hash, if an erasure has changed the configuration.
        removed: Who was removed by somebody else. Their vetoes still count.
        discarded: Who was removed together with their vetoes.
    """

    mode: Mode = "poll"
    is_plan: bool = False
    asks_approval: bool = Field(default=False, exclude_if=lambda asks: not asks)
    by_planner: bool = False
    is_sealed: bool = Field(default=False, exclude_if=lambda is_sealed: not is_sealed)
    keepers: tuple[PersonId, ...] = Field(default=(), exclude_if=lambda people: not people)
    question: RoomQuestion
    rule: Rule
    quorum: int = Field(ge=1)
    answer_s: float = Field(gt=0)
    deadline_s: float = Field(gt=0)
    seed: int
    model: str | None = None
    names: Mapping[str, str] = Field(default_factory=dict)
    read_by: ReadBy = "planner"
    title: str = ""
    open_to_members: bool = False
    has_fixed_quorum: bool = False
    paired_draws: bool = False
    concurrent_twins: int = Field(default=CONCURRENT_TWINS, ge=1)
    unused: tuple[str, ...] = ()
    opener: str | None = None
    agent: str = Field(default="", exclude_if=lambda name: not name)
    agent_id: str = Field(default="", exclude_if=lambda id: not id)
    from_message: str | None = None
    redacted_from: str | None = None
    removed: tuple[PersonId, ...] = ()
    discarded: tuple[PersonId, ...] = ()

    @property
    def short_title(self) -> str:
        """What the room is called wherever it is named: its `title`, or else the opening of its question."""
        return name_room(self.title, self.question.text, self.has_planner)

    def complete_title(self, text: str) -> str:
        """Return a text for readers. The question and headline of a request for approval are cut, unlike its title."""
        return self.short_title if self.asks_approval and text == self.question.text else text

    @property
    def is_secret(self) -> bool:
        """Whether it is a secret poll, which shows nobody's vote, and no count until it closes."""
        return self.question.is_secret

    @property
    def poll_notice(self) -> str:
        """What a voter is told about who will see their vote."""
        if self.is_secret:
            return "Votes are secret: yours is not shown to anybody, and the result appears when the question closes."
        return "Votes are public: the group sees your name and what you mark."

    @property
    def opened_by(self) -> str | None:
        """The signed-in person who opened the room."""
        return self.question.opened_by

    @property
    def has_debate(self) -> bool:
        """Whether it is a debate, and not a poll."""
        return self.mode == "debate"

    @property
    def may_debate(self) -> bool:
        """Whether it can be a debate, which needs an LLM and cannot be secret."""
        return self.model is not None and not self.is_secret

    @property
    def has_statements(self) -> bool:
        """Whether twins post plain statements in it, as they do in a poll without an LLM, unless that is secret."""
        return self.model is None and not self.is_secret

    @property
    def has_planner(self) -> bool:
        """Whether a planner opened it, or somebody wrote its proposal. Only its people decide such a room."""
        return self.by_planner or self.is_plan

    @property
    def proposer(self) -> str:
        """What members call the author of its proposals, as in "The mediator". They do not know the term "planner"."""
        if not self.is_plan:
            return "The mediator"
        if self.agent:
            return label_agent(self.agent)
        return "The agent" if self.by_planner or self.asks_approval else "The organiser"

    @property
    def is_under_review(self) -> bool:
        """Whether its planner has yet to put it to the people. Until then, it notifies and binds nobody."""
        return self.has_planner and not self.wait_for_people

    @property
    def veto_holders(self) -> tuple[str, ...]:
        """The IDs of the people whose vetoes count: the participants, and those who were `removed`."""
        return (*self.question.participants, *self.removed)

    def admits(self, member: str) -> bool:
        """Return whether a member may take a seat unasked: the room is open to members, and they never had one."""
        return self.open_to_members and member not in self.names

    def format_names(self, people: Iterable[str]) -> str:
        """Join the display names of one or more person IDs, without duplicates: "Ana, Ben and Cleo".

        More than `MAX_NAMES` are only counted: "57 people".
        """
        *others, last = (self.names.get(person, person) for person in sorted(set(people)))
        if len(others) >= MAX_NAMES:
            return f"{len(others) + 1} people"
        return f"{', '.join(others)} and {last}" if others else last

    @property
    def is_read_offline(self) -> bool:
        """Whether word patterns have read the question, and judge its options."""
        return self.model is None

    def apply_review(self, lists: tuple[OptionList, ...]) -> RoomConfig:
        """Return a copy with the organiser's corrected `lists` (none to confirm) and no `unused` parts."""
        question = self.question.with_lists(lists or self.question.lists)
        if question.list_labels() != self.question.list_labels():
            question = replace(question, searches=())  # Large twins write their own for the new options.
        return replace(self, question=question, read_by="planner" if lists else self.read_by, unused=())

    @property
    def hash(self) -> str:
        """The hex SHA-256 of the configuration's canonical JSON.

        The room ID and opening time are excluded, so equal requests get equal tie-breaks in any room.
        """
        if self.redacted_from:
            return self.redacted_from

        terms = self.model_dump(
            mode="json",
            exclude={
                **dict.fromkeys(_NOT_HASHED, True),
                "question": {
                    "id",
                    "room",
                    "asked_at",
                    "names",
                    "opened_by",
                    "admits_guests",
                    "project_context",
                    "topics",
                    "searches",
                },
            },
        )
        terms["question"]["context"] = sorted(terms["question"]["context"])

        defaults = RoomTerms().model_dump(mode="json").items()  # Omitted, so that a new term changes no hash.
        return _sha256(dict(term for term in terms.items() if term not in defaults))

    def make_rng(self, purpose: str) -> Random:
        """Return a random generator seeded by the hash and `purpose`, so that anybody can repeat its draws."""
        config = replace(self, rule="star") if self.paired_draws else self
        return Random(f"{config.hash}/{purpose}")


def name_room(title: str, question: str, has_planner: bool) -> str:
    """Return a room's title, or else the opening of its question. A planner's title may be a whole sentence."""
    if title.startswith((RECONSIDER, CHALLENGE)):
        return shorten_title(title, len(RECONSIDER) + _MAX_REQUEST_CHARS)
    if title:
        return shorten_title(title, _MAX_REQUEST_CHARS if has_planner else MAX_TITLE_CHARS)
    line = sanitize_title(question, "A decision")
    if len(line) <= MAX_TITLE_CHARS:
        return line
    opening = _find_opening(line)
    return opening if len(opening) <= _MAX_OPENING_CHARS else shorten_title(line)


def name_again(prefix: str, title: str) -> str:
    """Return the title of a room that takes up the decision with this `title` again, however often that was done."""
    return prefix + title.removeprefix(RECONSIDER).removeprefix(CHALLENGE)


def _find_opening(question: str) -> str:
    """Return the first whole thought of a question: its first sentence or, of a long one, what leads up to a colon."""
    openings = (question[:end] for _, end in split_sentences(question, 0, len(question)))
    opening = next((text for text in openings if len(text.split()) >= _MIN_OPENING_WORDS), question)
    lead, colon, _ = opening.partition(": ")
    if colon and len(opening) > MAX_TITLE_CHARS and len(lead.split()) >= _MIN_OPENING_WORDS:
        return f"{lead.removesuffix('?')}?" if opening.endswith("?") else lead
    return opening


def shorten_title(text: str, max_chars: int = MAX_TITLE_CHARS) -> str:
    """Return a text as one printable line of at most `max_chars`, cut after a word unless that loses half."""
    line = sanitize_title(text, "A decision")
    if len(line) <= max_chars:
        return line
    end = line.rfind(" ", max_chars // 2, max_chars)
    if end < 0:
        end = max_chars - 1
    return line[:end].rstrip(" ,;:.") + "…"


def _sha256(value: object) -> str:
    """Return the hex SHA-256 of a value's canonical JSON."""
    canonical = json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    return hashlib.sha256(canonical.encode()).hexdigest()


def check_deadline(closes_at: datetime | None, now: datetime) -> None:
    """Raise RequestError (422) if somebody chose a deadline that is past or more than a year away."""
    if closes_at is not None and not now < closes_at <= now + _MAX_WAIT:
        raise RequestError("The deadline is past, or too far away.", 422, "Choose a time within the next year.")
