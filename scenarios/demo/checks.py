"""Check a demo run against its story's expectations, using only what the API returned."""

from collections.abc import Iterator, Mapping, Sequence, Sized

from parley.public.ballots import PublicBallot
from scenarios.demo.run_record import DemoCheck, GraphVote, RunRecord
from scenarios.demo.story import Expectation, Story


def run_checks(story: Story, record: RunRecord) -> tuple[DemoCheck, ...]:
    """Return the result of every check, whether it passed or failed."""
    return (
        _check_uploads(story.expect, record),
        *_check_answers(story, record),
        *_check_verdict(story.expect, record),
        *_check_privacy(story.expect, record),
        _check_participation(record),
        _check_graph_votes("the graph's votes match the final ballots", record.now.votes, record.room.final_ballots),
        _check_graph_votes(
            "the graph's votes before the debate match the first ballots",
            record.sealed.votes,
            record.first_ballots,
        ),
    )


def _check_uploads(expect: Expectation, record: RunRecord) -> DemoCheck:
    failures = [
        f"{upload.file.name} of {record.get_name(upload.person)}: {upload.file.reason or upload.file.state}"
        for upload in record.uploads
        if (upload.file.state == "ingested") == (upload.file.name in expect.failed)
    ]
    return DemoCheck(
        promise="every file is ingested",
        kept=not failures,
        seen="; ".join(failures) or _format_count(record.uploads, "file"),
    )


def _check_answers(story: Story, record: RunRecord) -> Iterator[DemoCheck]:
    expected = {person.id: person.names for person in story.people if record.model is None}
    for interview in record.interviews:
        name, reply = record.get_name(interview.person), interview.reply
        details = [_format_count(reply.evidence, "piece") + " of evidence"]
        missing_words = [
            word for word in expected.get(interview.person, ()) if word.casefold() not in reply.answer.casefold()
        ]
        if missing_words:
            details.append(f"does not name {', '.join(missing_words)}")
        if reply.missing_sources:
            details.append(f"unavailable sources: {', '.join(reply.missing_sources)}")
        passed = bool(reply.answer.strip() and reply.evidence) and len(details) == 1
        yield DemoCheck(promise=f"{name}'s twin answers from evidence", kept=passed, seen="; ".join(details))


def _check_verdict(expect: Expectation, record: RunRecord) -> Iterator[DemoCheck]:
    verdict = record.room.verdict
    outcome = verdict.outcome if verdict else "no verdict"
    if record.model:
        yield DemoCheck(promise="the room has a result", kept=bool(verdict and verdict.winner), seen=outcome)
        return
    yield DemoCheck(promise=f"the outcome is {expect.outcome}", kept=outcome == expect.outcome, seen=outcome)
    if verdict is None or verdict.winner is None:
        return
    label = verdict.winner.label
    broken = [word for word in expect.never_chosen if word.casefold() in label.casefold()]
    yield DemoCheck(promise="no dealbreaker is broken", kept=not broken, seen=label)
    if poll := record.poll:
        differs = bool(record.room.versions) and poll.winner != record.room.winner
        yield DemoCheck(promise="a plain poll gives another result", kept=differs, seen=poll.winner or "no decision")
    if expect.chosen:
        included = all(word.casefold() in label.casefold() for word in expect.chosen)
        yield DemoCheck(promise=f"the result includes {', '.join(expect.chosen)}", kept=included, seen=label)
    for task, person in expect.assigned.items():
        assignees = [each.candidates[0].id for each in verdict.winner.choices if task in each.issue.casefold()]
        yield DemoCheck(
            promise=f"{record.get_name(person)} gets the {task}", kept=assignees == [person], seen=", ".join(assignees)
        )


def _check_privacy(expect: Expectation, record: RunRecord) -> Iterator[DemoCheck]:
    if expect.private:
        published = (record.room.model_dump_json() + record.decision.model_dump_json()).casefold()
        leaked = [words for words in expect.private if words.casefold() in published]
        seen = ", ".join(leaked) or "they are neither in the room nor in its record"
        yield DemoCheck(promise="private facts stay private", kept=not leaked, seen=seen)


def _check_participation(record: RunRecord) -> DemoCheck:
    verdict, people = record.room.verdict, set(record.people)
    absent = {absence.person for absence in verdict.certificate.absences} if verdict else set[str]()
    missing = sorted(people - set(record.room.final_ballots) - absent)
    if verdict and len(missing) == verdict.secret_ballots:
        missing = []
    details = (
        f"no ballot and no absence of {', '.join(missing)}"
        if missing
        else _format_count(record.room.final_ballots, "ballot")
    )
    return DemoCheck(promise="everyone voted or is recorded as absent", kept=not missing, seen=details)


def _check_graph_votes(description: str, votes: Sequence[GraphVote], ballots: Mapping[str, PublicBallot]) -> DemoCheck:
    difference = compare_votes(votes, ballots)
    return DemoCheck(
        promise=description, kept=not difference, seen="; ".join(difference) or _format_count(votes, "vote")
    )


def compare_votes(votes: Sequence[GraphVote], ballots: Mapping[str, PublicBallot]) -> list[str]:
    """Describe each difference between the graph's votes and the journal's ballots (by person)."""
    problems: list[str] = []
    by_person = {vote.person: vote for vote in votes}
    if len(by_person) < len(votes):
        problems.append("somebody has more than one vote")
    for person in sorted(by_person.keys() | ballots.keys()):
        vote, ballot = by_person.get(person), ballots.get(person)
        if vote is None or ballot is None:
            problems.append(
                f"{person}: no vote in the graph" if vote is None else f"{person}: no ballot in the journal"
            )
        elif vote.choice != ballot.choice:
            problems.append(f"{person}: for {vote.choice or 'none'}, not for {ballot.choice}")
        elif vote.scores != {stance.option: stance.score for stance in ballot.stances}:
            problems.append(f"{person}: the scores differ")
    return problems


def _format_count(items: Sized, noun: str) -> str:
    return f"{len(items)} {noun}" if len(items) == 1 else f"{len(items)} {noun}s"
