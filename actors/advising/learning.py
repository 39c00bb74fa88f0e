"""Builds the journal events by which a twin learns from its person's votes and choices."""

from collections.abc import Awaitable, Callable
from copy import replace
from datetime import datetime

from actors.hosting.dependencies import ChatJournal
from actors.representing.judging.answers import record_answer
from parley.events.twin import ChoiceMade, Corrected, PredictionChecked, Retracted
from parley.identity import derive_id, room_address, twin_address
from parley.journal import NewEvent, StoredEvent, select_events
from parley.options import OptionList
from parley.ports import Clock
from parley.profile.decisions import CHOSEN_SCORE, REFUSAL, WHOLE_PROPOSAL, OwnChoice, RatedOption, Review
from parley.rooms.feedback import (
    AgreementFeedback,
    Feedback,
    LimitFeedback,
    PredictionFeedback,
    RefusalFeedback,
    ReviewFeedback,
    VoteFeedback,
)
from parley.rooms.submissions import Vote
from parley.text.credentials import has_credentials

_REVIEW_SCORES: dict[Review, float] = {"agreed": CHOSEN_SCORE, "ask_me": CHOSEN_SCORE / 2, "objected": 0}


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

    async def build_events(self, feedback: Feedback) -> list[NewEvent]:
        """Build the events that record a room's feedback for twins, and that retract any feedback it replaces."""
        match feedback:
            case AgreementFeedback():
                return await self._build_agreement_events(feedback)
            case LimitFeedback():
                return await self._build_answer_events(feedback)
            case VoteFeedback():
                return await self._build_vote_events(feedback)
            case RefusalFeedback():
                return await self._build_refusal_events(feedback)
            case PredictionFeedback():
                return [self._build_prediction(feedback)]
            case ReviewFeedback():
                return await self._build_review_events(feedback)

    async def build_choice_events(self, uid: str, decision: OwnChoice, own_words: str = "") -> list[NewEvent]:
        """Build the event that stores a person's choice, and the retraction of their earlier ones on the same matter.

        The twin later extracts statements from the reason, and from `own_words` if the person described their choice.
        The same choice again gives the same event. A changed mind is measured against the twin's first prediction.
        """
        earlier = await self._list_choices(uid, decision.subject)
        if earlier:
            last = earlier[-1].event.decision
            before = {option.label: option for option in last.options}
            rated = tuple(replace(before.get(option.label, option), score=option.score) for option in decision.options)
            is_same = (rated, decision.why, decision.is_agreement) == (last.options, last.why, last.is_agreement)
            if is_same and await self._is_still_valid(earlier[-1]):
                return [earlier[-1]]
            decision = replace(decision, options=rated)

        text = f"{own_words}\n\n{decision.why}".strip()
        event = ChoiceMade(decision=replace(decision, private=has_credentials(text)), own_words=text)
        key = f"choice:{derive_id('choice', decision.subject, len(earlier), decision.options, decision.why).hex}"

        stream = twin_address(uid)
        events: list[NewEvent] = [NewEvent(stream=stream, key=key, occurred_at=decision.at, event=event)]
        if earlier:
            retraction = Retracted(ids=tuple(str(choice.id) for choice in earlier))
            events.append(NewEvent(stream=stream, key=f"retracted:{key}", occurred_at=decision.at, event=retraction))
        return events

    def _build_prediction(self, feedback: PredictionFeedback) -> NewEvent:
        """Build the event of a hit or a miss. A later answer on the same subject has the same key, and adds nothing."""
        room = feedback.question.room
        event = PredictionChecked(
            room=room,
            question=feedback.question.text,
            answer=feedback.answer,
            is_right=feedback.is_right,
            sure=feedback.sure,
        )
        key = f"prediction:{derive_id('prediction', room, feedback.subject).hex}"
        return NewEvent(stream=twin_address(feedback.person), key=key, occurred_at=self._clock.now(), event=event)

    async def _build_agreement_events(self, feedback: AgreementFeedback) -> list[NewEvent]:
        """Build the events by which a twin remembers that its person accepted a room's adopted wording."""
        decision = OwnChoice(
            subject=room_address(feedback.room) + WHOLE_PROPOSAL,
            question=feedback.question,
            options=(RatedOption(label=feedback.wording, score=CHOSEN_SCORE),),
            at=await self._next_time(feedback.person),
            is_agreement=True,
        )
        return await self.build_choice_events(feedback.person, decision)

    async def _build_refusal_events(self, feedback: RefusalFeedback) -> list[NewEvent]:
        """Build the events by which a twin remembers that its person has refused a wording, or forgets that."""
        resolution = feedback.resolution
        subject = f"{room_address(feedback.question.room)}{REFUSAL}{resolution.id}"
        if feedback.is_lifted:
            return list(map(self._build_withdrawal, await self._list_choices(feedback.person, subject)))

        is_titled = not (resolution.is_intention or resolution.keeps_plan)
        refusal = OwnChoice(
            subject=subject,
            question=feedback.question.text,
            options=(RatedOption(label=resolution.text if is_titled else resolution.details, score=0),),
            at=await self._next_time(feedback.person),
        )
        return await self.build_choice_events(feedback.person, refusal)

    async def _build_review_events(self, feedback: ReviewFeedback) -> list[NewEvent]:
        """Build the events by which a twin learns whether it was right to settle. Only a first answer is counted."""
        at = await self._next_time(feedback.person)
        choice = OwnChoice(
            subject=room_address(feedback.room) + WHOLE_PROPOSAL,
            question=feedback.question,
            options=(RatedOption(label=feedback.wording, score=_REVIEW_SCORES[feedback.answer]),),
            at=at,
            review=feedback.answer,
        )
        is_right = feedback.answer == "agreed"
        checked = PredictionChecked(
            room=feedback.room,
            question=feedback.question,
            answer=feedback.answer,
            is_right=is_right,
            sure=feedback.sure,
        )
        counted = NewEvent(
            stream=twin_address(feedback.person), key=f"review:{feedback.room}", occurred_at=at, event=checked
        )
        return [*await self.build_choice_events(feedback.person, choice), counted]

    async def _build_vote_events(self, feedback: VoteFeedback) -> list[NewEvent]:
        """Build the events from which a twin learns its person's vote, one for each list that the vote marks.

        Each holds the person's marks beside the twin's ratings, if it has any. The first has the reason. The
        replaced vote's events about any other list are retracted.
        """
        question = feedback.question
        uid = feedback.vote.person
        why = feedback.why

        events: list[NewEvent] = []
        for listed in question.lists:
            subject = f"{room_address(question.room)}#{listed.name}"
            if rated := _list_marked(feedback.vote, listed, feedback):
                decision = OwnChoice(
                    subject=subject,
                    question=f"{question.text} ({listed.name})" if len(question.lists) > 1 else question.text,
                    options=rated,
                    at=await self._next_time(uid),
                    why=why,
                    is_secret=question.is_secret,
                )
                events += await self.build_choice_events(uid, decision)
                why = ""
            elif feedback.replaced and _list_marked(feedback.replaced, listed, feedback):
                events += map(self._build_withdrawal, await self._list_choices(uid, subject))
        return events

    async def _build_answer_events(self, feedback: LimitFeedback) -> list[NewEvent]:
        """Build the events by which a twin remembers whether an option is possible despite its person's limits."""
        answer = feedback.answer
        question = feedback.question
        option = feedback.option
        if option.label not in question.list_labels():  # "Yes" alone would not tell the person what they answered.
            option = replace(option, text=f"{question.text} {option.label}")

        at = await self._next_time(answer.person)
        decision = record_answer(option, answer.limits, at, possible=answer.is_possible, room=question.room)
        return await self.build_choice_events(answer.person, decision) if answer.limits else []

    async def _list_choices(self, uid: str, subject: str) -> list[StoredEvent[ChoiceMade]]:
        """List a person's stored choices on one matter. For a vote, `subject` is "room/ID#list"."""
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


def _list_marked(vote: Vote, listed: OptionList, feedback: VoteFeedback) -> tuple[RatedOption, ...]:
    """List the options of a list that a vote marks, with its own ideas, each beside the twin's rating."""
    marks = {mark.option: mark.rating for mark in vote.marks}
    options = {option.id: option for option in (*listed.options, *vote.proposed.get(listed.name, ()))}
    return tuple(
        RatedOption(label=option.label, score=marks[id], expected=feedback.expected.get_verdict(id).expected_score)
        for id, option in options.items()
        if id in marks
    )
