"""Builds the journal events by which a twin learns from its person's votes and choices."""

from collections.abc import Awaitable, Callable
from datetime import datetime
from typing import get_args

from actors.dependencies import ChatJournal
from actors.rating.recommendation import rate_option
from parley.events.twin import ChoiceMade, Corrected, Retracted
from parley.identity import derive_id, room_address, twin_address
from parley.issues import Issue
from parley.journal import NewEvent, StoredEvent, select_events
from parley.options import Candidate
from parley.ports import Clock
from parley.profile.answers import record_answer
from parley.profile.decisions import CHOSEN_SCORE, NOT_CHOSEN_SCORE, WHOLE_PROPOSAL, OwnChoice, RatedOption
from parley.rooms.lessons import AgreementLesson, GoalLesson, Lesson, VoteLesson
from parley.rooms.outcomes import PendingReason
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import CandidateAnswer, Vote
from parley.text.credentials import has_credentials


class ChoiceLearner:
    """Implements `parley.ports.Learner`. It only reads the journal: a twin applies the events when it catches up.

    Args:
        next_time: Takes a person's ID, and returns the current time, moved past their latest input.
    """

    def __init__(
        self,
        journal: ChatJournal,
        clock: Clock,
        next_time: Callable[[str], Awaitable[datetime]],
    ) -> None:
        self._journal = journal
        self._clock = clock
        self._next_time = next_time

    async def build_events(self, lesson: Lesson) -> list[NewEvent]:
        """Build the events from which twins learn a room's lesson, and forget what it replaces."""
        if isinstance(lesson, GoalLesson):
            return await self._build_reversal_events(lesson)
        if isinstance(lesson, AgreementLesson):
            return await self._build_agreement_events(lesson)

        events = await self._build_vote_events(lesson)
        if isinstance(lesson.given, CandidateAnswer):
            events += await self._build_answer_events(lesson.given, lesson.proposal)
        if lesson.replaced:
            events += await self._build_withdrawal_events(lesson.replaced, lesson)
        return events

    async def build_choice_events(self, uid: str, decision: OwnChoice, own_words: str = "") -> list[NewEvent]:
        """Build the event that stores a person's choice, and the retraction of their earlier ones on the same matter.

        The twin later extracts statements from the reason, and from `own_words` if the person described their choice.
        The same choice again gives the same event. A changed mind is measured against the twin's first prediction.
        """
        earlier = await self._list_choices(uid, decision.subject)
        if earlier:
            last = earlier[-1].event.decision
            before = {option.label: option for option in last.options}
            rated = tuple(before.get(option.label, option).replace(score=option.score) for option in decision.options)
            is_same = (rated, decision.why, decision.is_agreement) == (last.options, last.why, last.is_agreement)
            if is_same and await self._is_still_valid(earlier[-1]):
                return [earlier[-1]]
            decision = decision.replace(options=rated)

        text = f"{own_words}\n\n{decision.why}".strip()
        event = ChoiceMade(decision=decision.replace(private=has_credentials(text)), own_words=text)
        key = f"choice:{derive_id('choice', decision.subject, len(earlier), decision.options, decision.why).hex}"

        stream = twin_address(uid)
        events: list[NewEvent] = [NewEvent(stream=stream, key=key, occurred_at=decision.at, event=event)]
        if earlier:
            retraction = Retracted(ids=tuple(str(choice.id) for choice in earlier))
            events.append(NewEvent(stream=stream, key=f"retracted:{key}", occurred_at=decision.at, event=retraction))
        return events

    async def _build_agreement_events(self, lesson: AgreementLesson) -> list[NewEvent]:
        """Build the events by which a twin remembers that its person accepted a room's adopted wording."""
        decision = OwnChoice(
            subject=room_address(lesson.room) + WHOLE_PROPOSAL,
            question=lesson.question,
            options=(RatedOption(label=lesson.wording, score=CHOSEN_SCORE),),
            at=await self._next_time(lesson.person),
            is_agreement=True,
        )
        return await self.build_choice_events(lesson.person, decision)

    async def _build_vote_events(self, lesson: VoteLesson) -> list[NewEvent]:
        """Build the events from which a twin learns its person's vote, one for each issue that the vote scores.

        Each holds the person's scores beside those on the twin's ballot, if it has cast one. The first has the reason.
        """
        submission = lesson.given
        proposal = lesson.proposal
        uid = submission.person
        room = room_address(proposal.room)

        events: list[NewEvent] = []
        for issue in proposal.issues:
            scores = _score_candidates(submission, issue)
            if not scores:
                continue

            subject = f"{room}#{issue.name}"
            why = "" if events else lesson.why
            task = f"{issue.name}: " if issue.subject_kind == "task" else ""
            rated = (
                rate_option(task + candidate.label, score, lesson.expected.get((issue.name, candidate.id)))
                for candidate, score in scores.items()
            )
            decision = OwnChoice(
                subject=subject,
                question=proposal.format_question(issue),
                options=tuple(rated),
                at=await self._next_time(uid),
                why=why,
                goal=issue.goal,
                is_secret=proposal.is_secret,
            )
            events += await self.build_choice_events(uid, decision)
        return events

    async def _build_answer_events(self, answer: CandidateAnswer, question: RoomQuestion) -> list[NewEvent]:
        """Build the events by which a twin remembers whether candidates are possible despite its person's limits.

        There are none for an answer that holds only in its room. One "no" to several things does not
        say which of them is impossible, and letting the others go ahead does not make a thing safe.
        """
        is_skipped = any(mark.is_rating for mark in answer.marks)
        if is_skipped or sum(mark.says == "impossible" for mark in answer.marks) > 1:
            return []

        uid = answer.person
        events: list[NewEvent] = []
        subjects = {
            (issue.name, candidate.id): issue.find_subject(candidate)
            for issue in question.issues
            for candidate in issue.candidates
        }

        for mark in answer.marks:
            limits = [id for id in mark.evidence if id not in get_args(PendingReason)]
            if limits and (subject := subjects.get((mark.issue, mark.candidate))):
                at = await self._next_time(uid)
                decision = record_answer(subject, limits, at, possible=mark.says == "fine", room=question.room)
                events += await self.build_choice_events(uid, decision)
        return events

    async def _build_withdrawal_events(self, before: Vote, lesson: VoteLesson) -> list[NewEvent]:
        """Build retractions for the issues that the vote `before` scored and its replacement omits."""
        submission = lesson.given
        proposal = lesson.proposal
        scored = [issue for issue in proposal.issues if _score_candidates(before, issue)]
        omitted = {
            f"{room_address(proposal.room)}#{issue.name}"
            for issue in scored
            if not _score_candidates(submission, issue)
        }

        events: list[NewEvent] = []
        for subject in sorted(omitted):
            choices = await self._list_choices(submission.person, subject)
            events += [self._build_withdrawal(choice) for choice in choices]
        return events

    async def _build_reversal_events(self, lesson: GoalLesson) -> list[NewEvent]:
        """Build retractions of what twins have learnt from votes on issues whose goal has changed.

        A vote on what to take would be misread as one on what to give up, and the other way round.
        """
        room = room_address(lesson.room)
        goals = {f"{room}#{issue}": goal for issue, goal in lesson.goals.items()}
        events = []
        for person in lesson.voters:
            for choice in await self._journal.read_about(twin_address(person), ChoiceMade, room):
                decision = choice.event.decision
                if goals.get(decision.subject, decision.goal) != decision.goal:
                    events.append(self._build_withdrawal(choice))
        return events

    async def _list_choices(self, uid: str, subject: str) -> list[StoredEvent[ChoiceMade]]:
        """List a person's stored choices on one matter. For a vote, `subject` is "room/ID#issue"."""
        found = await self._journal.read_about(twin_address(uid), ChoiceMade, subject.partition("#")[0])
        return [choice for choice in found if choice.event.decision.subject == subject]

    async def _is_still_valid(self, choice: NewEvent) -> bool:
        """Return whether a stored choice has been neither retracted nor ended by its person."""
        trail = await self._journal.read_trail(str(choice.id))
        is_ended = any(
            correction.change in ("not_me", "not_any_more") for correction in select_events(trail, Corrected)
        )
        return not is_ended and not select_events(trail, Retracted)

    def _build_withdrawal(self, choice: NewEvent) -> NewEvent:
        """Build the event that retracts a stored choice."""
        return NewEvent(
            stream=choice.stream,
            key=f"retracted:withdrawn:{choice.id}",
            occurred_at=self._clock.now(),
            event=Retracted(ids=(str(choice.id),)),
        )


def _score_candidates(submission: Vote | CandidateAnswer, issue: Issue) -> dict[Candidate, float]:
    """Return the scores that a vote or answer gives to an issue's candidates, omitting those on which it is silent.

    A candidate gets the score of its own mark. Without one, it gets `NOT_CHOSEN_SCORE` if the issue takes one candidate
    and another was chosen.
    """
    marks = [mark for mark in submission.marks if mark.issue == issue.name and mark.is_rating]
    picked = not issue.picks_several and any(mark.says == "chosen" for mark in marks)
    scores = {candidate.id: NOT_CHOSEN_SCORE for candidate in issue.candidates if picked}
    scores |= {mark.candidate: mark.score for mark in marks}
    candidates = (*issue.candidates, *submission.proposed.get(issue.name, ()))
    return {candidate: scores[candidate.id] for candidate in candidates if candidate.id in scores}
