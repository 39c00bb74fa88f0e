"""The library's group decisions."""

from collections.abc import Sequence
from dataclasses import dataclass
from statistics import mode
from textwrap import indent
from typing import override

from negotiation.audit import AuditedParticipant
from negotiation.config import LLM_DEADLINE_S, RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.journal import RoomJournal
from negotiation.mediator_llm import build_mediator
from negotiation.parsing.job import build_parser
from negotiation.record import build_record, format_markdown
from negotiation.room import Room
from negotiation.rules.registry import load_rule
from negotiation.state import RoomHistory
from negotiation.visibility import Reader, Visibility
from parley.errors import LlmError
from parley.identity import new_transaction
from parley.issues.request import IssueRequest, OptionRequest
from parley.rooms.ballots import Rating
from parley.rooms.config import RoomConfig
from parley.rooms.question import format_option
from scenarios.library.problems import explain_bad_input, warn
from scenarios.library.runtime import VolatileSetAside, build_model, cache_responses, run_blocking
from scenarios.library.twin import Twin
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from scenarios.volatile_twin import PROJECT


@dataclass(frozen=True, repr=False)
class Decision:
    """What a room decided. It prints as its debate and its record.

    Attributes:
        winner: The label of the winning option, or None if there is none. The record says how firm it is.
        debate: What the twins said, as plain text.
        record: The decision, its reasons and what was rejected, as Markdown.
        ratings: The sealed ballots, which no participant sees: by name and option, a score from 0 to 5, or None if
            the twin does not know. A veto is 0.
        history: The room's whole state, with its confidential notes and its `Result` in `history.current.result`.
    """

    winner: str | None
    debate: str
    record: str
    ratings: dict[str, dict[str, float | None]]
    history: RoomHistory

    @override
    def __repr__(self) -> str:
        return f"{self.debate}\n\n{self.record}".strip()

    def _repr_markdown_(self) -> str:
        """Return what Jupyter shows. The debate is a code block, so that it can add no markup."""
        return f"{indent(self.debate, '    ')}\n\n{self.record}"


def decide(
    question: str,
    twins: Sequence[Twin],
    *,
    options: Sequence[str] = (),
    context: str = "",
    rule: str = "star",
    seed: int = 0,
) -> Decision:
    """Let twins debate a question and vote. Nobody is asked in person, and no twin remembers or books the result.

    Args:
        question: In plain words. Its times are in the time zone of most twins.
        twins: From 1 to 200, with different names.
        options: What to choose from. By default, those that the question names, or else what the twins propose.
        context: What the whole group knows about the situation. Only an LLM reads it.
        rule: The name of a voting rule, or the import path of your own.
        seed: Breaks ties. It does not make an LLM repeat its answers.

    Raises:
        TypeError: `twins` is not a list of twins, or `options` is one string.
        ValueError: The request is invalid, or the twins were made with different settings.
        LlmError: The LLM was unavailable, or could not read the question.
    """
    _check_twins(twins)
    if isinstance(options, str):
        raise TypeError('Give the options as a list: options=["satay", "pizza"].')
    load_rule(rule)  # An unknown rule fails here, before any LLM is asked.

    with explain_bad_input():
        choices = [OptionRequest(label=label) for label in options or ()]
        request = RoomRequest(
            project=PROJECT.id,
            question=question,
            participants=[twin.core.person.uid for twin in twins],
            issues=[IssueRequest(name="choice", options=choices)] if choices else [],
            rule=rule,
            seed=seed,
        )
        config = run_blocking(_configure_room(request, twins, context))
        history = run_blocking(_hold_room(config, twins))
        return _build_decision(history)


def _check_twins(twins: Sequence[Twin]) -> None:
    """Raise `TypeError` or `ValueError` unless there are twins, with distinct names and equal settings."""
    if not (isinstance(twins, Sequence) and all(isinstance(twin, Twin) for twin in twins)):
        raise TypeError("Give the twins as a list: decide(question, [ana, ben]).")
    if len({twin.settings for twin in twins}) != 1:
        raise ValueError("Give at least one twin, and make all of them with the same settings.")
    if len({twin.core.person.uid for twin in twins}) < len(twins):
        raise ValueError("Give each twin once, and each a name of its own.")


async def _configure_room(request: RoomRequest, twins: Sequence[Twin], context: str) -> RoomConfig:
    """Read the question into issues and options, and return the configuration of a new room for it."""
    settings = twins[0].settings
    people = [twin.core.person for twin in twins]
    environment = RoomEnvironment(
        room=new_transaction(),
        names={person.uid: person.name for person in people},
        asked_at=settings.clock.now(),
        timezone=mode(person.timezone for person in people),
        context=[context] if context else [],
        description=context,
        answer_s=settings.room.answer_s,
        deadline_s=LLM_DEADLINE_S,
        model=settings.llm.name if settings.llm else None,
    )

    parser = build_parser(build_model(settings, VolatileSetAside()))
    parsed = await parser.parse(make_parse_request(request, environment))
    return build_room_config(request, environment, parsed).replace(paired_draws=True)


async def _hold_room(config: RoomConfig, twins: Sequence[Twin]) -> RoomHistory:
    """Let the twins debate and vote in a room in memory, and return its history.

    Raises `LlmError` if the LLM became unavailable, and warns if it gave an unusable answer.
    """
    room_id = config.proposal.room
    clock = twins[0].settings.clock
    leases = VolatileLeases()
    journal = RoomJournal(room_id, VolatileJournal(clock, leases), leases, clock, owner="library")
    participants = {twin.core.person.uid: AuditedParticipant(twin.core.twin, twin.core.journal) for twin in twins}
    mediator = build_mediator(build_model(twins[0].settings, VolatileSetAside()))

    with cache_responses(room_id):
        result = await Room(config, participants, journal, mediator=mediator).run()

    if result.llm_failure == "unavailable":
        raise LlmError("The LLM became unavailable during the debate. Test it with: parley doctor")
    if result.llm_failure:
        warn("The LLM gave an unusable answer, so the decision may lack a position, a ballot or the mediator's text.")
    return journal.history


def _build_decision(history: RoomHistory) -> Decision:
    """Present a finished room as a member of its project reads it, and add the sealed ballots."""
    reader = Reader(insider=True)
    issues = history.get_config().proposal.issues
    result = history.current.result
    messages = Visibility(history, reader).list_messages()

    return Decision(
        winner=format_option(result.winner, issues) if result and result.winner else None,
        debate="\n".join(message.describe() for message in messages),
        record=format_markdown(build_record(history, reader)),
        ratings=_collect_ratings(history),
        history=history,
    )


def _collect_ratings(history: RoomHistory) -> dict[str, dict[str, float | None]]:
    """Return the scores on the counted ballots, by the person's name and the option's label."""
    question = history.get_config().proposal
    labels = {option.id: format_option(option, question.issues) for option in history.current.options}

    ratings: dict[str, dict[str, float | None]] = {}
    for person, ballot in history.current.counted.items():
        name = question.get_name(person)
        ratings[name] = {labels[rating.option]: _get_score(rating) for rating in ballot.ratings}
    return ratings


def _get_score(rating: Rating) -> float | None:
    """Return a rating's score: 0 for a veto, and None if the twin does not know."""
    if rating.veto:
        return 0.0
    return None if rating.basis == "unknown" else rating.score
