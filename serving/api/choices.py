"""Builds the journal events by which a twin learns from its person's votes and choices."""

import asyncio
from collections.abc import Sequence
from datetime import datetime
from typing import get_args

from actors.rating.recommendation import rate_option
from actors.twin import Twin
from ingestion.extraction.privacy import is_private
from negotiation.people.ballot_form import Ratings
from negotiation.state import RoomHistory
from parley.clock import next_timestamp
from parley.errors import VoteError
from parley.events.twin import ChoiceMade, Corrected, Retracted
from parley.identity import derive_id, room_address, twin_address
from parley.issues import Issue
from parley.journal import NewEvent, StoredEvent, select_events
from parley.options import Candidate, Option
from parley.profile.answers import record_answer
from parley.profile.decisions import NOT_CHOSEN_SCORE, OwnChoice
from parley.rooms.ballots import Rating
from parley.rooms.outcomes import PendingReason
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import CandidateAnswer, Vote
from serving.services import Services

_PREDICTION_TIMEOUT_S = 20


async def build_vote_events(
    services: Services,
    submission: Vote | CandidateAnswer,
    proposal: RoomQuestion,
    options: Sequence[Option],
    expected: Ratings,
    why: str = "",
) -> list[NewEvent]:
    """Build the events from which a twin learns its person's vote, one for each issue that the vote scores.

    Each holds the twin's prediction beside the person's scores. A twin ignores a room's own votes when predicting for
    it, so its accuracy is measured the same way whether it voted before or after its person. An earlier choice on the
    same issue is retracted.

    Args:
        submission: The person's vote, with marks on candidates or scores by option ID.
        proposal: The room's question, with the issues and their candidates.
        options: The complete answers on the ballot, each with one choice per issue. They map the option IDs in
            `submission.scores` to candidates.
        expected: The twin's ratings, by issue name and candidate ID.
        why: The person's reason, stored with the first event only.
    """
    uid = submission.person
    room = room_address(proposal.room)
    scored = {issue: scores for issue in proposal.issues if (scores := _score_candidates(submission, issue, options))}

    events: list[NewEvent] = []
    for issue, scores in scored.items():
        task = f"{issue.name}: " if issue.subject_kind == "task" else ""
        rated = (
            rate_option(task + candidate.label, score, expected.get((issue.name, candidate.id)))
            for candidate, score in scores.items()
        )
        decision = OwnChoice(
            subject=f"{room}#{issue.name}",
            question=proposal.format_question(issue),
            options=tuple(rated),
            at=await next_event_time(services, uid),
            why="" if events else why,
            goal=issue.goal,
            is_secret=proposal.is_secret,
        )
        events += await build_decision_events(services, uid, decision)
    return events


async def build_answer_events(services: Services, answer: CandidateAnswer, proposal: RoomQuestion) -> list[NewEvent]:
    """Build the events by which a twin remembers whether candidates are possible despite its person's limits.

    There are none for a plan, or for an answer that holds only in its room. One "no" to several things does not say
    which of them is impossible, and letting the others go ahead does not make a thing safe.
    """
    is_skipped = any(mark.is_rating for mark in answer.marks)
    if proposal.plan or is_skipped or sum(mark.says == "impossible" for mark in answer.marks) > 1:
        return []

    uid = answer.person
    events: list[NewEvent] = []
    subjects = {
        (issue.name, candidate.id): issue.find_subject(candidate)
        for issue in proposal.issues
        for candidate in issue.candidates
    }

    for mark in answer.marks:
        limits = [id for id in mark.evidence if id not in get_args(PendingReason)]
        if limits and (subject := subjects.get((mark.issue, mark.candidate))):
            at = await next_event_time(services, uid)
            decision = record_answer(subject, limits, at, possible=mark.says == "fine", room=proposal.room)
            events += await build_decision_events(services, uid, decision)
    return events


async def build_plan_answer_events(services: Services, answer: CandidateAnswer, history: RoomHistory) -> list[NewEvent]:
    """Build the events by which a twin remembers an answer about a plan, one for each item in doubt.

    A revision that keeps the item then does not ask again. A "no" does not say which item is impossible. It only takes
    back an earlier "yes" in the same room.
    """
    uid = answer.person
    proposal = history.get_config().proposal
    if proposal.plan is None:
        return []
    if any(mark.says == "impossible" for mark in answer.marks):
        earlier = await services.feedback.list_answers(uid, proposal.room)
        return [_build_withdrawal(choice, services) for choice in earlier]

    cleared = {id for mark in answer.marks for id in mark.evidence}
    doubts = []
    for count in history.rounds:
        if ballot := count.ballots.get(uid):
            doubts += [objection for objection in ballot.objections if objection.evidence_id in cleared]

    events: list[NewEvent] = []
    for item in proposal.plan.items:
        if ids := sorted({doubt.evidence_id for doubt in doubts if doubt.candidate == item.id}):
            decision = record_answer(item, ids, await next_event_time(services, uid), possible=True, room=proposal.room)
            events += await build_decision_events(services, uid, decision)
    return events


async def build_withdrawal_events(
    services: Services, before: Vote, submission: Vote, proposal: RoomQuestion, options: Sequence[Option]
) -> list[NewEvent]:
    """Build retractions for the issues that the vote `before` scored and its replacement omits.

    Args:
        submission: The vote that replaces `before`.
        proposal: The room's question, with the issues and their candidates.
        options: The complete answers on the ballot, which map the option IDs in both votes to candidates.
    """
    omitted = {
        f"{room_address(proposal.room)}#{issue.name}"
        for issue in proposal.issues
        if _score_candidates(before, issue, options) and not _score_candidates(submission, issue, options)
    }

    events: list[NewEvent] = []
    for subject in sorted(omitted):
        choices = await _list_choices(services, submission.person, subject)
        events += [_build_withdrawal(choice, services) for choice in choices]
    return events


async def _list_choices(services: Services, uid: str, subject: str) -> list[StoredEvent[ChoiceMade]]:
    """List a person's stored choices on one matter. For a vote, `subject` is the room's address, "#" and the issue."""
    found = await services.adapters.journal.read_about(twin_address(uid), ChoiceMade, subject.partition("#")[0])
    return [choice for choice in found if choice.event.decision.subject == subject]


async def build_reversal_events(services: Services, history: RoomHistory, issues: Sequence[Issue]) -> list[NewEvent]:
    """Build retractions of what twins have learnt from votes on those `issues` whose goal has changed.

    A vote on what to take would be misread as one on what to give up, and the other way round.
    """
    proposal = history.get_config().proposal
    before = {(issue.name, issue.goal) for issue in proposal.issues}
    room = room_address(proposal.room)
    goals = {f"{room}#{issue.name}": issue.goal for issue in issues if (issue.name, issue.goal) not in before}
    if not goals:
        return []

    submissions = history.get_submissions().values()
    voters = {submission.person for submission in submissions if isinstance(submission, Vote | CandidateAnswer)}
    events = []
    for person in sorted(voters):
        for choice in await services.adapters.journal.read_about(twin_address(person), ChoiceMade, room):
            decision = choice.event.decision
            if goals.get(decision.subject, decision.goal) != decision.goal:
                events.append(_build_withdrawal(choice, services))
    return events


def _build_withdrawal(choice: NewEvent, services: Services) -> NewEvent:
    """Build the event that retracts a stored choice."""
    return NewEvent(
        stream=choice.stream,
        key=f"retracted:withdrawn:{choice.id}",
        occurred_at=services.adapters.clock.now(),
        event=Retracted(ids=(str(choice.id),)),
    )


def _score_candidates(
    submission: Vote | CandidateAnswer, issue: Issue, options: Sequence[Option]
) -> dict[Candidate, float]:
    """Return the scores that a vote or answer gives to an issue's candidates, omitting those on which it is silent.

    A candidate gets the score of its own mark, or else of the best scored option that contains it. Failing both, it
    gets `NOT_CHOSEN_SCORE` if the issue takes one candidate and another was chosen.
    """
    marks = [mark for mark in submission.marks if mark.issue == issue.name and mark.is_rating]
    picked = not issue.picks_several and any(mark.says == "chosen" for mark in marks)
    scores = {candidate.id: NOT_CHOSEN_SCORE for candidate in issue.candidates if picked}

    by_option = submission.scores if isinstance(submission, Vote) else {}
    scored_options = [option for option in options if option.id in by_option]
    for option in sorted(scored_options, key=lambda option: by_option[option.id]):
        for choice in option.choices:
            if choice.issue == issue.name:
                scores |= {candidate.id: by_option[option.id] for candidate in choice.candidates}

    scores |= {mark.candidate: mark.score for mark in marks}
    candidates = (*issue.candidates, *submission.proposed.get(issue.name, ()))
    return {candidate: scores[candidate.id] for candidate in candidates if candidate.id in scores}


async def predict_ratings(services: Services, uid: str, proposal: RoomQuestion) -> dict[tuple[str, str], Rating]:
    """Ask a person's twin to rate a question's candidates, and return the ratings by issue name and candidate ID.

    The result is empty if the twin is unavailable or too slow, so that voting still works.
    """
    listed = proposal.close(proposal.issues)
    try:
        ballot = await asyncio.wait_for(services.twin(uid).call(Twin.preview_ballot, listed), _PREDICTION_TIMEOUT_S)
    except (VoteError, TimeoutError):
        return {}
    return ballot.index_ratings()


async def build_decision_events(
    services: Services, uid: str, decision: OwnChoice, own_words: str = ""
) -> list[NewEvent]:
    """Build the event that stores a person's choice, and the retraction of their earlier ones on the same matter.

    The twin later extracts statements from the reason, and from `own_words` if the person described their choice.
    The same choice again gives the same event. A changed mind is measured against what the twin expected at first.
    """
    earlier = await _list_choices(services, uid, decision.subject)
    if earlier:
        last = earlier[-1].event.decision
        before = {option.label: option for option in last.options}
        rated = tuple(before.get(option.label, option).replace(score=option.score) for option in decision.options)
        is_same = (rated, decision.why) == (last.options, last.why)
        if is_same and await _is_still_valid(services, earlier[-1]):
            return [earlier[-1]]
        decision = decision.replace(options=rated)

    text = f"{own_words}\n\n{decision.why}".strip()
    event = ChoiceMade(decision=decision.replace(private=is_private(text)), own_words=text)
    key = f"choice:{derive_id('choice', decision.subject, len(earlier), decision.options, decision.why).hex}"

    stream = twin_address(uid)
    events: list[NewEvent] = [NewEvent(stream=stream, key=key, occurred_at=decision.at, event=event)]
    if earlier:
        retraction = Retracted(ids=tuple(str(choice.id) for choice in earlier))
        events.append(NewEvent(stream=stream, key=f"retracted:{key}", occurred_at=decision.at, event=retraction))
    return events


async def _is_still_valid(services: Services, choice: NewEvent) -> bool:
    """Return whether a stored choice has been neither retracted nor ended by its person."""
    trail = await services.adapters.journal.read_trail(str(choice.id))
    is_ended = any(correction.change in ("not_me", "not_any_more") for correction in select_events(trail, Corrected))
    return not is_ended and not select_events(trail, Retracted)


async def next_event_time(services: Services, uid: str) -> datetime:
    """Return the current time, moved past the person's latest input even if the clock is frozen."""
    last = await services.feedback.get_last_input(uid)
    return await services.adapters.documents.next_timestamp(uid, next_timestamp(services.adapters.clock, last))
