"""The library's group decisions: twins `decide` alone, or propose to their people in a `Room`."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from textwrap import indent
from typing import override

from actors.profile.citations import cite_entries
from negotiation.commands import AnswerQuestion, CastVote, Command, LeaveToTwin, PostComment
from negotiation.config import RoomRequest
from negotiation.debate.commands import Agree
from negotiation.outcomes.turnout import list_answered
from negotiation.records import format_markdown
from negotiation.reopening import Role
from negotiation.rules.registry import load_rule
from negotiation.state import RoomHistory
from negotiation.view import RoomView
from parley.issues.request import IssueRequest, OptionRequest
from parley.options import NO_OPINION
from parley.rooms.ballots import Rating
from parley.rooms.outcomes import Question
from parley.rooms.question import format_option
from parley.rooms.submissions import CloseRequested, Reopened
from scenarios.library.host import VolatileRoomHost
from scenarios.library.problems import explain_bad_input, list_options
from scenarios.library.runtime import run_blocking
from scenarios.library.twin import Twin
from scenarios.volatile_twin import PROJECT


@dataclass(frozen=True, repr=False)
class Decision:
    """What a room decided or, while it is open, what leads. It prints as its debate and its record.

    Attributes:
        winner: The label of the winning option, or None if there is none. The record says how firm it is.
        debate: What the twins said, as plain text.
        record: The decision, its reasons and what was rejected, as Markdown.
        ratings: The sealed ballots, which no participant sees: by name and option, a score from 0 to 5, or None if
            the twin does not know. A veto is 0. A person's own vote replaces their twin's score.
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
    with explain_bad_input():
        request = _build_request(question, twins, options, rule, seed)
        host = VolatileRoomHost([twin.core for twin in twins], twins[0].settings)
        return _build_decision(host, run_blocking(host.open(request, context)))


class Room:
    """A decision that waits for people. The twins debate at once, and you then act for each person, and as organiser.

    It takes the arguments of `decide`, with at least two twins, and closes by itself once everybody has answered.
    A twin learns from its person's votes, comments and answers, and books a decided time. What it is told elsewhere
    counts the next time that you use the open room.

    Every method raises `ValueError` if the room does not take its input, and `LlmError` if the LLM is unavailable.
    It is safe to repeat the call.
    """

    def __init__(
        self,
        question: str,
        twins: Sequence[Twin],
        *,
        options: Sequence[str] = (),
        context: str = "",
        rule: str = "star",
        seed: int = 0,
    ) -> None:
        with explain_bad_input():
            request = _build_request(question, twins, options, rule, seed)
            if len(twins) < 2:
                raise ValueError("A room needs at least two twins. For one person, use `twin.recommend`.")

            self._twins = tuple(twins)
            self._host = VolatileRoomHost([twin.core for twin in twins], twins[0].settings)
            run_blocking(self._host.open(request.replace(expected=len(twins)), context))

    @property
    def decision(self) -> Decision:
        """What leads now or, once the room is closed, what was decided."""
        return _build_decision(self._host, self._refresh())

    @property
    def is_open(self) -> bool:
        """Whether the room still takes votes."""
        return self._refresh().status == "open"

    @property
    def waiting_for(self) -> list[Twin]:
        """The twins whose people have yet to answer the open room, or are asked again because something else leads."""
        history = self._read_history()
        result = history.current.result
        if history.status != "open" or result is None:
            return []
        answered = list_answered(history, history.current, result)
        return [twin for twin in self._twins if twin.core.person.uid not in answered]

    def describe_for(self, twin: Twin) -> list[str]:
        """Return sentences on what the decision, or what leads, means for the person: their tasks, time and price."""
        uid = self._get_uid(twin)
        self._refresh()
        return run_blocking(self._host.view(uid)).build_state(twin.core.person.timezone).you.for_you

    def agree(self, twin: Twin) -> None:
        """Say the person's own yes to the proposal of a debate. In a poll, use `vote` or `leave_to_twin`."""
        uid = self._get_uid(twin)
        result = run_blocking(self._host.view()).build_state().result
        if result is None or result.id is None:
            raise ValueError("Nothing leads yet. Use `room.vote`, or see `room.list_questions`.")
        self._submit(Agree(uid, result.id))

    def leave_to_twin(self, twin: Twin) -> None:
        """Let the twin's ballot stand as the person's answer, whatever leads. The twin learns nothing from that."""
        self._submit(LeaveToTwin(self._get_uid(twin)))

    def vote(self, twin: Twin, choice: str | Mapping[str, float], *, why: str = "") -> None:
        """Cast the person's own vote, in place of their twin's ratings and of any earlier vote.

        Args:
            choice: Their favourite's label, or scores from 0 to 5 by label. An unscored option is left to their twin.
            why: Their reason, which only their twin reads.
        """
        uid = self._get_uid(twin)
        if isinstance(choice, str):
            self._submit(CastVote(uid, option=choice, why=why))
        elif isinstance(choice, Mapping) and choice:
            self._submit(CastVote(uid, scores=choice, why=why))
        else:
            raise ValueError('Give a favourite or scores: room.vote(ana, "pizza") or room.vote(ana, {"pizza": 4}).')

    def comment(self, twin: Twin, text: str) -> None:
        """Post the person's own words for all to read."""
        if not (isinstance(text, str) and text.strip()):
            raise ValueError('Give a comment: room.comment(ana, "I can drive.").')
        self._submit(PostComment(self._get_uid(twin), text))

    def list_questions(self, twin: Twin) -> list[Question]:
        """List what the room asks the person. Each has a `text`, its `answers`, and their own words as `evidence`."""
        questions: list[Question] = []
        for question in self._read_history().list_open_questions(self._get_uid(twin)):
            cited = {id for part in question.parts for id in part.evidence}
            entries = [entry for entry in twin.profile.entries if entry.id in cited]
            questions.append(question.replace(evidence=cite_entries(entries)))
        return questions

    def answer(self, question: Question, answer: str) -> None:
        """Give a person's answer to one of `list_questions`. One about a limit reopens a closed room.

        Args:
            answer: One of its `answers`, or any words if it has none. If it asks for ratings, give one for each of its
                `parts`, such as "yes, no, 3".
        """
        if not (isinstance(question, Question) and isinstance(answer, str)):
            raise TypeError('Give a question and a text: room.answer(room.list_questions(ana)[0], "yes").')
        self._submit(AnswerQuestion(question.person, question.id, answer))

    def close(self) -> Decision:
        """Close the room, and return its decision. Twins stand in for those who have not answered."""
        return _build_decision(self._host, self._submit(CloseRequested()))

    def reopen(self) -> None:
        """Open a closed room again, until you `close` it."""
        self._submit(Reopened(stays_open=True), reopen_as="organiser")

    @override
    def __repr__(self) -> str:
        return repr(self.decision)

    def _get_uid(self, twin: Twin) -> str:
        """Return the ID of a participant. Raises ValueError for anything else, also for a copy of their twin."""
        if twin not in self._twins:
            names = ", ".join(participant.name for participant in self._twins)
            raise ValueError(f"Give one of the Twin objects with which this room was opened: those of {names}.")
        return twin.core.person.uid

    def _refresh(self) -> RoomView:
        return run_blocking(self._host.refresh())

    def _read_history(self) -> RoomHistory:
        self._refresh()
        return run_blocking(self._host.read_history())

    def _submit(self, command: Command, reopen_as: Role | None = None) -> RoomView:
        with explain_bad_input():
            return run_blocking(self._host.submit(command, reopen_as))


def _build_request(question: str, twins: Sequence[Twin], options: Sequence[str], rule: str, seed: int) -> RoomRequest:
    """Check the arguments of `decide`, before any LLM is asked, and return them as a request for a room."""
    _check_twins(twins)
    load_rule(rule)
    choices = [OptionRequest(label=label) for label in list_options(options)]
    return RoomRequest(
        project=PROJECT.id,
        question=question,
        participants=[twin.core.person.uid for twin in twins],
        issues=[IssueRequest(name="choice", options=choices)] if choices else [],
        rule=rule,
        seed=seed,
    )


def _check_twins(twins: Sequence[Twin]) -> None:
    """Raise `TypeError` or `ValueError` unless there are twins, with distinct names and equal settings."""
    if not (isinstance(twins, Sequence) and all(isinstance(twin, Twin) for twin in twins)):
        raise TypeError("Give the twins as a list: decide(question, [ana, ben]).")
    if len({twin.settings for twin in twins}) != 1:
        raise ValueError("Give at least one twin, and make all of them with the same settings.")
    if len({twin.core.person.uid for twin in twins}) < len(twins):
        raise ValueError("Give each twin once, and each a name of its own.")


def _build_decision(host: VolatileRoomHost, view: RoomView) -> Decision:
    """Present a room as its organiser reads it, and add the sealed ballots."""
    state = view.build_state()
    history = run_blocking(host.read_history())
    return Decision(
        winner=state.winner,
        debate="\n".join(message.describe() for message in state.conversation),
        record=format_markdown(state.record),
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
        ratings[name] = {labels[rating.option]: _get_counted_score(rating) for rating in ballot.ratings}
    return ratings


def _get_counted_score(rating: Rating) -> float | None:
    """Return the score that was counted, or None for an unknown 2.5. A heavy workload lowers even an unknown one."""
    return None if rating.is_unknown and rating.score == NO_OPINION else rating.score
