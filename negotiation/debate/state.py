"""Where a debate stands, as a pure function of its room's events. Hidden words are as if they had not been written."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from negotiation.shared.limits import correct_verdict
from negotiation.shared.state import RoomHistory
from parley.events.room import (
    MessageWritten,
    NoteExtended,
    PassEnded,
    PassOutcome,
    PassStarted,
    PersonAsked,
    PositionWritten,
    ProposalMade,
    RoundStarted,
    Submitted,
    VerdictsGiven,
)
from parley.journal import StoredEvent
from parley.options import Option
from parley.rooms.debate import Message, Source, Withdrawal
from parley.rooms.proposals import PrivateQuestion, Proposal, make_resolution
from parley.rooms.submissions import (
    Agreed,
    CloseRequested,
    Joined,
    Left,
    LeftToTwin,
    LimitAnswered,
    ListsReviewed,
    NoteCorrected,
    Objected,
    PlanSubmitted,
    ProfileChanged,
    QuestionAnswered,
    Removed,
    Reopened,
    Submission,
    WordsConfided,
)
from parley.rooms.verdicts import Check, Response, Verdict

type Answer = Agreed | Objected | LeftToTwin


@dataclass(frozen=True)
class _Known[Content]:
    """What a twin gave when it knew of the submissions up to the stream version `as_of`."""

    content: Content
    as_of: int
    stored: StoredEvent


class Debate:
    """A debate after the events that its room has read so far. Mappings are by person ID.

    Attributes:
        proposal: The one that people can agree to, if any.
        blocked: One that no twin struck, but that is not possible for somebody. Only they may see its decision.
        versions: The posted proposals, oldest first, and of those with one resolution only the last.
        plan: The planner's latest text, if the room has a planner.
        answers: The answer of each person that counts now. It may be about an earlier version.
        questions: What the mediator has asked people, by question ID.
        replies: People's answers to those, by question ID.
        outcome: How the last pass ended. None until one has.
        heard_version: The stream version at which that pass began.
        read_version: The same for the last pass in which the mediator did not fail.
        absent: The people without whose confidences it had to write in that pass.
        has_news: A position or a comment has come since the mediator last proposed or asked people.
        passes_paid: How many passes each person has paid for.
        spent_at: The stream version at which a pass last began that was beyond a person's budget.
        turned: The event with which a twin, checking again, turned against the proposal.
        closed_on: The ID of the resolution that the organiser saw when they closed the room, or "" if there was none.
    """

    def __init__(self, history: RoomHistory) -> None:
        self.history = history
        self.config = history.get_config()
        self.proposal: Proposal | None = None
        self.blocked: Proposal | None = None
        self.versions: list[Proposal] = []
        self.plan: PlanSubmitted | None = None
        self.questions: dict[str, PrivateQuestion] = {}
        self.replies: dict[str, QuestionAnswered] = {}
        self.outcome: PassOutcome | None = None
        self.heard_version = 0
        self.read_version = 0
        self.absent: tuple[str, ...] = ()
        self.has_news = False
        self.passes_paid = Counter[str | None]()
        self.spent_at: dict[str | None, int] = {}
        self.turned: dict[str, StoredEvent] = {}
        self.closed_on: str | None = None

        self._running: StoredEvent[PassStarted] | None = None
        self._input_version = 0
        self._changed: dict[str | None, int] = {}  # when a person's profile last changed, or under None all may have
        self._edited = 0
        self._text = ""  # the ID of the `checked` resolution, or else of the last that twins have checked
        self._answers: defaultdict[str, list[Answer]] = defaultdict(list)
        self._positions: dict[str, int] = {}
        self._checks_by_text: defaultdict[str, dict[str, _Known[Check]]] = defaultdict(dict)  # by the resolution's ID
        self._extensions: list[_Known[NoteExtended]] = []
        self._limit_answers: list[LimitAnswered] = []

        hidden = history.conversation.list_hidden_versions()
        for stored in history.events:
            self._record(stored, is_hidden=stored.version in hidden)
        self.answers = {person: answer for person in self._answers if (answer := self._select_answer(person))}

    @property
    def resolution_id(self) -> str:
        """The ID of the resolution that people can agree to, or "" if there is none."""
        return self.proposal.resolution.id if self.proposal else ""

    @property
    def _checks(self) -> dict[str, _Known[Check]]:
        return self._checks_by_text[self._text]

    @property
    def checked(self) -> Proposal | None:
        """The proposal that the verdicts are about."""
        return self.proposal or self.blocked

    def is_revised_since(self, resolution: Option) -> bool:
        """Return whether a planner's latest proposal has other words than this resolution, or ends other lines."""
        if self.plan is None:
            return False
        latest = make_resolution(self.plan.title, self.plan.text, resolution.facts, self.plan.ends)
        return (latest.text, latest.ends) != (resolution.text, resolution.ends)

    def get_check(self, person: str) -> Check | None:
        """Return a twin's check of the `checked` proposal, or None if there is none."""
        return self._checks[person].content if person in self._checks else None

    def get_verdict(self, person: str) -> Verdict:
        """Return a twin's verdict on the mediator's last text, as its person has corrected it. It may know nothing."""
        check = self.get_check(person)
        return self.correct(check, self._text) if check else Verdict(option=self._text)

    def recall_check(self, person: str, resolution: Option) -> Check | None:
        """Return a twin's last check of this very resolution, whenever that was proposed."""
        known = self._checks_by_text[resolution.id].get(person)
        return known.content if known else None

    @property
    def verdicts(self) -> dict[str, Verdict]:
        """The verdicts of those whose vetoes count."""
        return {person: self.get_verdict(person) for person in self.config.veto_holders}

    def list_checks(self) -> list[Check]:
        """Return the checks behind the `verdicts`, as far as twins have given them."""
        return list(filter(None, map(self.get_check, self.config.veto_holders)))

    def recall_responses(self) -> dict[str, Response]:
        """Return the checks by person, each with the entries of the note that speak against the proposal."""
        responses = {}
        for check in self.list_checks():
            verdict = self.get_verdict(check.person)
            cited = verdict.against if verdict.is_against else ()
            entries = [source for source in self.get_note(check.person) if source.id in cited]
            responses[check.person] = Response(check=check, entries=tuple(entries))
        return responses

    def correct(self, check: Check, option: str) -> Verdict:
        """Return the verdict on the `option` with this ID, after its person's answers to whether that is possible.

        A doubt that they have answered with no is a veto in every version that raises it again, until they say yes.
        """
        answers = [answer for answer in self._limit_answers if answer.person == check.person]
        verdict = correct_verdict(check.get_verdict(option), answers)
        is_possible = {limit: answer.is_possible for answer in answers for limit in answer.limits}
        refused = [doubt for doubt in verdict.doubts if not is_possible.get(doubt.evidence_id, True)]
        doubts = [doubt for doubt in verdict.doubts if doubt not in refused]
        return verdict.replace(vetoes=(*verdict.vetoes, *refused), doubts=doubts) if refused else verdict

    def needs_check(self, person: str) -> bool:
        """Return whether a twin has yet to check the proposal with all that it knows."""
        known = self._checks.get(person)
        if known is None or known.content.llm_failure:
            return True
        return not self._is_current(person, known.as_of)

    def needs_position(self, person: str) -> bool:
        """Return whether a twin has no position and note that still hold."""
        as_of = self._positions.get(person, -1)
        if as_of < self._edited or not self._is_current(person, as_of):
            return True
        opening = self.history.conversation.openings[person]
        return opening.is_absent or opening.importing or bool(opening.llm_failure) or self.has_outdated_note(person)

    def has_outdated_note(self, person: str) -> bool:
        """Return whether a twin has checked the proposal with other limits or views than the mediator was told of."""
        known = self._checks.get(person)
        if known is None or known.content.llm_failure or self.config.is_plan:
            return False
        if known.as_of < self._positions.get(person, -1):
            return False
        opening = self.history.conversation.openings.get(person)
        if opening is None:  # A newcomer is heard, unless their twin knows nothing.
            return bool(known.content.limits_digest) or self.get_verdict(person).rating is not None
        has_chosen_to_speak = known.content.may_speak and opening.mode == "only_vote" and not opening.is_absent
        return has_chosen_to_speak or known.content.limits_digest != opening.limits_digest

    def find_change(self, person: str) -> StoredEvent | None:
        """Return the event that showed a twin to know new limits, or to have turned against the proposal, if any."""
        return self._checks[person].stored if self.has_outdated_note(person) else self.turned.get(person)

    def get_note(self, person: str) -> list[Source]:
        """Return what a twin has told the mediator: its note, and what it has added since its profile last changed."""
        entries = {source.id: source for source in self.history.conversation.get_note(person)}
        for known in self._extensions:
            if known.content.person == person and self._is_current(person, known.as_of):
                entries |= {source.id: source for source in known.content.entries}
        return self.drop_refused(entries.values())

    def has_missed_change(self, person: str) -> bool:
        """Return whether a person's last answer was to another version. One to this version may still count."""
        last = self._answers[person][-1] if self._answers.get(person) else None
        return bool(self.proposal) and isinstance(last, Agreed | Objected) and last.proposal != self.resolution_id

    def list_own_note(self, person: str) -> list[Source]:
        """Return the part of a person's note that they have written themselves."""
        written = {note.id for note in self.history.get_submissions().select(NoteCorrected)}
        return [source for source in self.get_note(person) if source.id in written]

    def list_confided(self, person: str) -> list[WordsConfided]:
        """Return what a person has written to the mediator alone, oldest first."""
        confided = self.history.conversation.confidences
        return self.drop_refused(said.content for said in confided if said.person == person and not said.hidden_at)

    def find_asked(self, said: WordsConfided) -> str:
        """Return the mediator's private or open question that a confidence answers, or "" if it answers none."""
        if said.replies_to in self.questions:
            return self.questions[said.replies_to].text
        answered = self.history.conversation.find_message(said.replies_to)
        return answered.text if answered and answered.kind == "question" else ""

    def drop_refused[Words: (Source, Message, WordsConfided)](self, words: Iterable[Words]) -> list[Words]:
        """Return the words that may enter a prompt, since the LLM's provider has not refused them."""
        return [each for each in words if each.id not in self.history.conversation.refused]

    def list_open_questions(self) -> list[PrivateQuestion]:
        """Return the mediator's questions that participants have yet to answer."""
        seated = self.config.question.participants
        return [asked for asked in self.questions.values() if asked.id not in self.replies and asked.person in seated]

    def list_guesses(self) -> list[Message]:
        """Return the guesses that participants have yet to confirm or correct."""
        seated = self.config.question.participants
        return [guess for guess in self.history.conversation.list_held_guesses() if guess.person in seated]

    def _select_answer(self, person: str) -> Answer | None:
        """Return which of a person's answers counts: the last, unless it agrees to a version that has gone again."""
        posted = {version.resolution.id for version in self.versions}
        given = [each for each in self._answers[person] if not isinstance(each, Agreed) or each.proposal in posted]
        last = given[-1] if given else None
        if not isinstance(last, Agreed):
            return last
        named = [answer for answer in given if isinstance(answer, Agreed | Objected)]
        return next((answer for answer in reversed(named) if answer.proposal == self.resolution_id), last)

    def _is_current(self, person: str, as_of: int) -> bool:
        return as_of >= max(self._changed.get(person, 0), self._changed.get(None, 0))

    def _record(self, stored: StoredEvent, *, is_hidden: bool) -> None:
        """Advance by the next event of the room's stream."""
        match stored.event:
            case Submitted(submission=submission):
                self._record_submission(submission, stored.version)
            case RoundStarted(input_version=version):
                self._input_version = version
                self._running = None  # An interrupted pass counts for nothing, and begins anew.
            case PassStarted():
                self._running = stored.narrow(PassStarted)
            case PassEnded() as ended if self._running:
                self._record_end(self._running, ended)
                self._running = None
            case PositionWritten(opening=opening):
                self._positions[opening.person] = -1 if is_hidden else self._input_version
                self.has_news = self.has_news or opening.position is not None
            case MessageWritten(message=guess) if is_hidden and guess.is_opening:
                self._positions[guess.person] = -1
            case NoteExtended() as extension if not is_hidden:
                self._extensions.append(_Known(extension, self._input_version, stored))
            case ProposalMade() as made if not is_hidden and (made.proposal or made.is_blocked):
                self._record_proposal(made, stored)
            case VerdictsGiven(check=check):
                self._record_check(check, stored)
            case PersonAsked(question=question) if question and not is_hidden:
                self.questions[question.id] = question
                self.has_news = False

    def _record_end(self, started: StoredEvent[PassStarted], ended: PassEnded) -> None:
        """Take in the end of a pass. One that its payer could not afford leaves the causes of the others."""
        payer = started.event.payer
        if ended.outcome == "over_budget":
            self.spent_at[payer] = started.version
            if payer is None:  # Only the opener's budget is the room's concern.
                self.outcome = ended.outcome
            return

        self.outcome = ended.outcome
        self.heard_version = started.version
        if payer and ended.outcome != "unavailable":
            self.passes_paid[payer] += 1
        if ended.outcome in ("done", "awaits_answers"):
            self.read_version = started.version
            self.absent = ended.absent

    def _record_proposal(self, made: ProposalMade, stored: StoredEvent) -> None:
        """Put a proposal, or none, in the place of the last one. A twin's verdict on it holds until its next."""
        self.proposal = None if made.is_blocked else made.proposal
        self.blocked = made.proposal if made.is_blocked else None
        self._text = made.proposal.resolution.id if made.proposal else ""
        if not self._running:  # It was blocked until now, so those who are against it have yet to object.
            self.turned |= {person: stored for person in self._checks if self.get_verdict(person).is_against}

        self.has_news = False
        if self.proposal:
            if self.versions and self.versions[-1].resolution.id == self.proposal.resolution.id:
                self.versions.pop()
            self.versions.append(self.proposal)

    def _record_check(self, check: Check, stored: StoredEvent) -> None:
        """Take in a check, and note if its twin has turned against the proposal between two passes."""
        before = self.get_verdict(check.person)
        text = check.verdicts[0].option if check.verdicts else ""
        known = self._checks_by_text[text].get(check.person)
        if known and known.content == check:  # A pass repeats the checks that still hold, and those are no news.
            stored = known.stored
        self._checks_by_text[text][check.person] = _Known(check, self._input_version, stored)
        if self.checked is None:  # A struck text is not stored, but its vetoes count.
            self._text = text

        after = self.get_verdict(check.person)
        has_turned = (after.is_against and not before.is_against) or (after.vetoes and not before.vetoes)
        if has_turned and not self._running:
            self.turned[check.person] = stored

    def _record_submission(self, submission: Submission, version: int) -> None:
        """Take in a person's answer, or note what makes a twin's work out of date."""
        match submission:
            case Agreed() | Objected() | LeftToTwin(options=None):
                self._answers[submission.person].append(submission)
            case CloseRequested(proposal=seen) if self.config.wait_for_people and self.closed_on is None:
                self.closed_on = self.resolution_id if seen is None else seen
            case Message():
                self.has_news = True
            case QuestionAnswered():
                self.replies[submission.question] = submission
            case LimitAnswered():
                self._limit_answers.append(submission)
            case PlanSubmitted():
                self.plan = submission
            case ProfileChanged(person=person) | Joined(person=person):
                self._changed[person] = version
            case Withdrawal(person=str(person), sources=[_, *_]):  # Its twin may have lost an entry.
                self._changed[person] = version
            case Reopened():  # A closed room is not told of changed profiles.
                self._changed[None] = version
                self.closed_on = None
            case ListsReviewed():
                self._edited = version
            case Left(person=person) | Removed(person=person, discards_vetoes=True):
                self._answers.pop(person, None)
                self._positions.pop(person, None)
