"""Check a demo run against its story's expectations, using only what the API returned."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from parley.client.models import ChatOut, DecisionRecord, FileStatus, RoomState, VoteOut
from scenarios.demo.story import Story, StoryPerson


class DemoCheck(NamedTuple):
    """The result of one check.

    Attributes:
        promise: What was expected.
        kept: Whether the check passed.
        seen: What was observed. It is shown only if the check failed.
    """

    promise: str
    kept: bool
    seen: str


def check_uploads(story: Story, files: Sequence[tuple[str, FileStatus]]) -> DemoCheck:
    """Check that only the expected files failed. Each file comes with the ID of its person."""
    problems = [
        f"{file.name} of {story.get_name(person)}: {file.reason or file.state}"
        for person, file in files
        if (file.state == "ingested") == (file.name in story.expect.failed)
    ]
    return _report_problems("every file is ingested", problems)


def check_answer(person: StoryPerson, reply: ChatOut, *, is_offline: bool) -> DemoCheck:
    """Check a twin's answer to its person's question. An LLM need not use the expected words."""
    problems: list[str] = []
    if not (reply.answer.strip() and reply.evidence):
        problems.append("no answer with evidence")
    missing_words = [word for word in person.names if word.casefold() not in reply.answer.casefold()]
    if is_offline and missing_words:
        problems.append(f"does not name {', '.join(missing_words)}")
    if reply.missing_sources:
        problems.append(f"unavailable sources: {', '.join(reply.missing_sources)}")
    return _report_problems(f"{person.name}'s twin answers from evidence", problems)


def check_result(story: Story, room: RoomState, poll: RoomState | None, *, is_offline: bool) -> Iterator[DemoCheck]:
    """Check what the room decided. With an LLM, any result will do.

    Args:
        poll: The same question as a plain poll, if the story asks for one.
    """
    expect, verdict = story.expect, room.verdict
    outcome = verdict.outcome if verdict else "no verdict"
    if not is_offline:
        yield DemoCheck("the room has a result", bool(verdict and verdict.winner), outcome)
        return
    yield DemoCheck(f"the outcome is {expect.outcome}", outcome == expect.outcome, outcome)
    if verdict is None or verdict.winner is None:
        return
    label = verdict.winner.label
    broken = [word for word in expect.never_chosen if word.casefold() in label.casefold()]
    yield DemoCheck("no dealbreaker is broken", not broken, label)
    if poll:
        differs = bool(room.versions) and poll.winner != room.winner
        yield DemoCheck("a plain poll gives another result", differs, poll.winner or "no decision")
    if expect.chosen:
        included = all(word.casefold() in label.casefold() for word in expect.chosen)
        yield DemoCheck(f"the result includes {', '.join(expect.chosen)}", included, label)
    for task, person in expect.assigned.items():
        assignees = [each.candidates[0].id for each in verdict.winner.choices if task in each.issue.casefold()]
        yield DemoCheck(f"{story.get_name(person)} gets the {task}", assignees == [person], ", ".join(assignees))


def check_privacy(story: Story, room: RoomState, record: DecisionRecord) -> DemoCheck:
    """Check that the story's private words are neither in the room nor in its record."""
    published = (room.model_dump_json() + record.model_dump_json()).casefold()
    leaked = [words for words in story.expect.private if words.casefold() in published]
    return _report_problems("private facts stay private", leaked)


def check_participation(room: RoomState) -> DemoCheck:
    """Check that every participant has a ballot, open or secret, or an absence."""
    missing = set(room.participants) - {ballot.person for ballot in room.ballots}
    if verdict := room.verdict:
        missing -= {absence.person for absence in verdict.certificate.absences}
        if len(missing) == verdict.secret_ballots:
            missing.clear()
    problems = [f"no ballot and no absence of {person}" for person in sorted(missing)]
    return _report_problems("everyone voted or is recorded as absent", problems)


def check_graph_votes(promise: str, votes: Sequence[VoteOut], room: RoomState) -> DemoCheck:
    """Check that the graph's votes are the room's open ballots, both read for the same moment."""
    problems: list[str] = []
    by_person = {vote.person: vote for vote in votes}
    ballots = {ballot.person: ballot for ballot in room.ballots}
    if len(by_person) < len(votes):
        problems.append("somebody has more than one vote")
    for person in sorted(by_person.keys() | ballots.keys()):
        vote, ballot = by_person.get(person), ballots.get(person)
        if vote is None:
            problems.append(f"{person}: no vote in the graph")
        elif ballot is None:
            problems.append(f"{person}: no ballot in the journal")
        elif vote.choice != ballot.choice:
            problems.append(f"{person}: for {vote.choice or 'none'}, not for {ballot.choice}")
        elif vote.scores != {rating.option: rating.score for rating in ballot.ratings}:
            problems.append(f"{person}: the scores differ")
    return _report_problems(promise, problems)


def _report_problems(promise: str, problems: Sequence[str]) -> DemoCheck:
    return DemoCheck(promise, not problems, "; ".join(problems))
