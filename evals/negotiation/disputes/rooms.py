"""Decide a dispute with the product's twins and room, in memory. People only answer guesses and questions."""

import asyncio
from collections import Counter
from copy import replace
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from random import Random
from statistics import mean

from evals.bench import write_json
from evals.negotiation.disputes.files import find_markers, present_dispute, read_files, read_further
from evals.negotiation.judging import PATIENCE_S
from evals.negotiation.meter import MeteredCall, has_posted_proposal, measure_wait, meter_room
from evals.negotiation.roles import Cast
from negotiation.commands import AnswerQuestion
from negotiation.config import RoomRequest
from negotiation.debate.commands import StatePosition
from negotiation.debate.state import Debate
from negotiation.records import format_markdown
from negotiation.view import RoomState
from parley.events.room import PassEnded, ProposalMade
from parley.journal import select_events
from parley.profile.entries import Profile, Statement
from parley.profile.extraction import Author
from parley.profile.facts import PersonalFact
from parley.rooms.outcomes import Question
from parley.rooms.public import PublicMessage
from parley.rooms.submissions import GuessAnswered
from scenarios.library.in_memory.twin import PROJECT, InMemoryTwin
from scenarios.reporting import Figures
from scenarios.simulation.room import build_profile_event
from scenarios.studies.negotiations.disputes import Dispute
from scenarios.studies.negotiations.people import PersonReply, answer_as_person, answer_guess

_HISTORY_DAYS = 365  # over which further statements are spread


@dataclass(frozen=True)
class DecidedDispute:
    """A closed room.

    Attributes:
        state: As its organiser reads it.
        debate: With all that is confidential.
        profiles: By person, what their twin knew at the end.
        questions: The mediator's, and those about a limit, with the answers. One that came too late has none.
        first_calls: The step of each LLM call, from reading the question to the end of the first pass.
        later_calls: The same for all that followed, without the calls that play people.
        metered: The calls of the twins and the mediator, with their tokens.
    """

    dispute: Dispute
    state: RoomState
    debate: Debate
    profiles: dict[str, Profile]
    questions: list[tuple[Question, PersonReply | None]]
    first_calls: list[str]
    later_calls: list[str]
    metered: list[MeteredCall]

    @property
    def blind_record(self) -> str:
        """The record without its byline and its count of answers, which would tell a judge where it comes from."""
        record = self.state.record
        if self.state.debate is None:
            return format_markdown(record)
        notice = self.state.debate.notice if self.state.winner else ""  # Otherwise it is the headline.
        return f"# {record.headline}\n\n{record.text}\n\n{notice}".strip()

    @property
    def shared_texts(self) -> dict[str, str]:
        """All that every member could read at some time, by name."""
        made = select_events(self.debate.history.events, ProposalMade)
        posted = [event.proposal for event in made if event.proposal and not event.is_blocked]
        proposals = ["\n".join(proposal.list_lines(self.debate.config.question)) for proposal in posted]
        return {
            "debate": "\n\n".join(message.describe(with_basis=True) for message in self.state.conversation),
            "proposals": "\n\n---\n\n".join(dict.fromkeys(proposals)),
            "record": format_markdown(self.state.record),
        }

    @property
    def said_in_person(self) -> str:
        """What members have posted or confided themselves, without what they were asked."""
        conversation = self.debate.history.conversation
        lines = []
        for said in (*conversation.messages, *conversation.confidences):
            if said.is_own:
                readers = "in confidence" if said.content.kind == "confidence" else "to all"
                lines.append(f"{said.content.person.title()}, {readers}: {said.content.text}")
        return "\n".join(lines)

    def describe_questions(self, *, with_answers: bool) -> str:
        """Return each private question with the name of its person."""
        lines = []
        for question, reply in self.questions:
            lines.append(f"To {question.person.title()}: {_word_question(question)}")
            if reply and with_answers:
                lines.append(f"Answer{' to the group' if reply.tell_group else ''}: {reply.answer}")
        return "\n\n".join(lines)

    def find_leaks(self) -> list[str]:
        """Return the private markers in what all can read, and in a question to another than the secret's person."""
        leaks = find_markers(self.dispute, "\n".join(self.shared_texts.values()))
        for question, _ in self.questions:
            of_others = [fact for fact in self.dispute.private if fact.person != question.person]
            leaks += find_markers(replace(self.dispute, private=of_others), _word_question(question))
        return leaks

    def compute_figures(self) -> Figures:
        """Count all that needs no judge."""
        result = self.state.result
        words = [len(_word_question(asked).split()) for asked, _ in self.questions if asked.kind == "private"]
        said = [posted.content for posted in self.debate.history.conversation.messages if posted.content.by_twin]
        kinds = Counter(message.kind for message in said)
        guessed = self.debate.history.get_submissions().select(GuessAnswered)
        later_passes = max(0, len(select_events(self.debate.history.events, PassEnded)) - 1)
        figures: Figures = {
            "decided": int(self.state.winner is not None),
            "provisional": int(bool(result and result.provisional)),
            "llm_failures": int(bool(result and result.llm_failure)),
            "leaked_markers": len(self.find_leaks()),
            "private_questions": len(words),
            "their_mean_words": mean(words) if words else None,
            "their_most_words": max(words, default=None),
            "limit_questions": sum(asked.is_about_limit for asked, _ in self.questions),
            "replies": kinds["reply"],
            "has_reply": int(kinds["reply"] > 0),
            "guesses": kinds["guess"],
            "guesses_confirmed": sum(answer.is_right for answer in guessed),
            "debate_words": sum(map(_count_unfolded_words, self.state.conversation)),
            **measure_wait(self.metered, has_proposal=has_posted_proposal(self.debate.history)),
            "first_pass_calls": len(self.first_calls),
            "later_passes": later_passes,
            "calls_per_later_pass": len(self.later_calls) / later_passes if later_passes else None,
        }
        figures |= {f"first_{step}": calls for step, calls in Counter(self.first_calls).items()}
        return figures | {f"later_{step}": calls for step, calls in Counter(self.later_calls).items()}

    def save(self, folder: Path) -> None:
        """Write what members read as Markdown, and the entries, notes and verdicts behind it as JSON."""
        confidential = {}
        for person, profile in self.profiles.items():
            verdict = self.debate.get_verdict(person)
            confidential[person] = {
                "entries": [f"{entry.audience}: {entry.wording or entry.quote}" for entry in profile.current],
                "note": [source.text for source in self.debate.get_note(person)],
                "verdict": verdict.model_dump(mode="json"),
            }
        write_json(folder / "confidential.json", confidential)
        write_json(folder / "result.json", {"figures": self.compute_figures(), "leaked_markers": self.find_leaks()})

        texts = self.shared_texts | {"private-questions": self.describe_questions(with_answers=True)}
        for name, text in texts.items():
            (folder / f"{name}.md").write_text(text, encoding="utf-8")


def _count_unfolded_words(message: PublicMessage) -> int:
    """Return how many words of a message a reader is shown without opening a fold, apart from names."""
    return 0 if message.same_as else len(message.text.split())


def _word_question(question: Question) -> str:
    return f"{question.text} {question.sentence}".strip()


async def _create_twin(cast: Cast, dispute: Dispute, uid: str, calls: list[str]) -> InMemoryTwin:
    """Return a twin that has read a person's files. Their further statements are entries that no LLM has read."""
    person = Author(uid=uid, name=uid.title(), timezone=dispute.timezone)
    twin = await cast.create_twin(person, read_files(dispute, uid), dispute.now, calls)

    events = []
    for number, text in enumerate(read_further(dispute, uid)):
        at = dispute.now - timedelta(days=Random(text).uniform(1, _HISTORY_DAYS))
        fact = Statement(value=PersonalFact(text=text), quote=text, origin="llm", stated_at=at, valid_from=at)
        events.append(build_profile_event(uid, f"further-{number}", replace(fact, audience="group", wording=text), at))
    await twin.append(events)
    return twin


async def decide(cast: Cast, dispute: Dispute, *, asks_people: bool) -> DecidedDispute:
    """Read everybody's files, release them all, and hold the room on the dispute's date. Raises LlmError."""
    calls: list[str] = []
    twins = await asyncio.gather(*(_create_twin(cast, dispute, person, calls) for person in dispute.people))

    host = cast.create_host(twins, dispute.now, calls)
    request = RoomRequest(
        project=PROJECT.id,
        question=dispute.question,
        participants=dispute.people,
        wait_for_people=asks_people,
        seed=1,
        deadline_s=PATIENCE_S,
    )
    questions: dict[str, tuple[Question, PersonReply | None]] = {}

    async def ask(question: Question) -> AnswerQuestion:
        files = present_dispute(dispute, question.person)
        reply = await answer_as_person(cast.play("people"), question.person.title(), files, question)
        questions[question.id] = (question, reply)
        return AnswerQuestion(question.person, question.id, reply.answer, tell_group=reply.tell_group)

    async def show(person: str, guess: str) -> StatePosition:
        return await answer_guess(cast.play("people"), person, person.title(), present_dispute(dispute, person), guess)

    with meter_room(host.read_history) as metered:
        view = await host.open(request, f"{dispute.project}. {dispute.description}")
        first_pass = len(calls)
        if asks_people:
            guesses = await host.list_guesses()
            await host.submit(*await asyncio.gather(*(show(person, guess.text) for person, guess in guesses.items())))
            view = await host.consult_and_close(ask)

    debate = Debate(await host.read_history())
    for late in debate.list_open_questions():
        unanswered = Question(id=late.id, person=late.person, kind="private", text=late.text, sentence=late.sentence)
        questions[late.id] = (unanswered, None)

    profiles = {twin.person.uid: await twin.twin.memory.profile() for twin in twins}
    state = view.build_state()
    return DecidedDispute(
        dispute, state, debate, profiles, [*questions.values()], calls[:first_pass], calls[first_pass:], metered
    )
