"""The mediator that asks an LLM: what it sends, and the reading of its answers."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import UTC, datetime
from functools import partial

from pydantic import Field

from negotiation.debate.mediator import MAX_QUESTIONS, Briefing, Move, TwinQuestion
from negotiation.debate.prompts import ASK_PROMPT, FACTS_PROMPT, PROBE_PROMPT, PROPOSE_PROMPT
from negotiation.shared.written_facts import WrittenFacts, find_people, find_person, read_facts
from parley.context import BriefedDecision, ProjectBriefing
from parley.errors import LlmRefusal
from parley.identity import derive_id
from parley.llm.answers import ask_and_read, compose_prompt, get_numbered, retry_without_passages
from parley.llm.job import Job
from parley.options import Facts, Option, OptionList, make_option
from parley.ports import ChatModel
from parley.records import Value
from parley.rooms.debate import Message, Source
from parley.rooms.proposals import PrivateQuestion, Proposal, make_resolution
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import PlanSubmitted
from parley.text.words import split_words

_MAX_WORDS = 650  # a page
_MAX_QUESTION_WORDS = 59  # a phone's screen
_MAX_LINE_CHARS = 400


class AskedTwins(Value):
    """A question to the twins of these members, or of all."""

    text: str = Field(min_length=1, max_length=_MAX_LINE_CHARS)
    members: tuple[str, ...] = ()


class OpenQuestions(Value):
    """What you ask the twins in public, if anything."""

    questions: tuple[AskedTwins, ...] = ()


class AskedPerson(Value):
    """A private question to one member."""

    member: str
    text: str
    sentence: str = ""


class MemberShare(Value):
    """What one member gets and gives."""

    member: str
    line: str = Field(min_length=1)


class MediatorText(Value):
    """A proposal, private questions, or both."""

    ask_twins: tuple[AskedTwins, ...] = ()
    keeps_decision: bool = False
    ends: tuple[int, ...] = Field(default=(), description="The numbers of the lines of the `plan` that it ends")
    headline: str = Field(default="", max_length=_MAX_LINE_CHARS)
    decision: str = ""
    shares: tuple[MemberShare, ...] = ()
    explanation: str = ""
    dissent: str = ""
    facts: WrittenFacts = WrittenFacts()
    picks: tuple[str, ...] = Field(default=(), description="The labels of the listed options that it takes")
    ask_people: tuple[AskedPerson, ...] = ()


async def _ask_openly(model: ChatModel, question: RoomQuestion) -> list[TwinQuestion]:
    """Write the open questions in one call. Raises LlmError."""
    messages = compose_prompt(ASK_PROMPT, _drop_empty(_present_question(question)))
    return await ask_and_read(model, messages, OpenQuestions, lambda answer: _read_asked(question, answer.questions))


async def _propose(model: ChatModel, briefing: Briefing) -> Move:
    """Write a proposal or private questions in one call. Raises LlmError."""
    messages = compose_prompt(PROPOSE_PROMPT, _drop_empty(_present_briefing(briefing)))
    return await ask_and_read(model, messages, MediatorText, partial(_read_move, briefing))


async def _probe(model: ChatModel, text: str) -> bool:
    """Send a text in one short call, and return whether it was refused. Raises LlmError for any other failure."""
    try:
        await model.complete(compose_prompt(PROBE_PROMPT, text))
    except LlmRefusal:
        return True
    return False


async def _read_plan(model: ChatModel, question: RoomQuestion, plan: PlanSubmitted, now: datetime) -> Option:
    """Read the facts of a planner's proposal in one call, and return its resolution. Raises LlmError."""

    def build_resolution(written: WrittenFacts) -> Option:
        facts = _read_facts(question, now, written)
        return make_resolution(plan.title, plan.text, facts, plan.ends, written.find_points(plan.text.strip()))

    members = list(_name_members(question).values())
    data = {"today": _describe_day(question, now), "members": members, "proposal": plan.text}
    return await ask_and_read(model, compose_prompt(FACTS_PROMPT, data), WrittenFacts, build_resolution)


def _present_question(question: RoomQuestion) -> dict[str, object]:
    """Return what every participant can read: the question, its options and the debate."""
    options = {}
    for listed in question.lists:
        options[listed.name] = ["; ".join(dict.fromkeys(question.list_lines(option))) for option in listed.options]

    return {
        "question": question.text,
        "asked_on": _describe_day(question, question.asked_at),
        "period": question.period and question.period.describe(),
        "members": list(_name_members(question).values()),
        "need_not_attend": list(map(question.get_name, question.optional)),
        "options": _drop_empty(options),
        "debate": question.list_heard(),
    }


def _present_briefing(briefing: Briefing) -> dict[str, object]:
    """Return a briefing as the model's input, with names in place of person IDs."""
    question = briefing.question
    project = briefing.project
    told_openly = {}
    in_confidence = {}
    for person in question.participants:
        note = briefing.notes.get(person, ())
        name = question.get_name(person)
        told_openly[name] = [source.text for source in note if source.is_open]
        in_confidence[name] = [source.text for source in note if not source.is_open]
        in_confidence[name] += briefing.confided.get(person, ())

    context = {
        "notes": project.notes,
        "conversation": project.conversation,
        "done_tasks": project.done_tasks,
        "earlier_shares": project.shares,
    }
    numbers = {id: number for number, id in enumerate(project.lines, 1)}
    standing_ends = briefing.standing.resolution.ends if briefing.standing else ()
    return _present_question(question) | {
        "today": _describe_day(question, briefing.now),
        "organiser": question.names.get(question.opened_by or ""),
        "project": _drop_empty(context),
        "plan": [_present_decision(decision, numbers) for decision in project.decisions],
        "asked_to_change": [number for id, number in numbers.items() if id in question.project_context.ends],
        "most_hours": {question.get_name(person): hours for person, hours in question.hours.items()},
        "rules": question.rules.model_dump(exclude_defaults=True),
        "requirements": briefing.unchecked,
        "free_times": briefing.free_times,
        "you_asked_twins": [asked.text for asked in briefing.asked_twins],
        "guesses": _drop_empty({question.get_name(person): lines for person, lines in briefing.guesses.items()}),
        "told_openly": _drop_empty(told_openly),
        "in_confidence": _drop_empty(in_confidence),
        "standing_proposal": briefing.standing and briefing.standing.list_lines(question),
        "standing_proposal_ends": [number for id, number in numbers.items() if id in standing_ends],
        "plan_has_changed_since": not set(project.ended).isdisjoint(standing_ends),
        "setback": briefing.setback and _drop_empty(asdict(briefing.setback)),
        "may_ask_twins": briefing.may_ask_twins,
        "may_ask": list(map(question.get_name, briefing.may_ask)),
        "may_wait_for_answers": bool(briefing.may_ask) and not briefing.must_propose,
    }


def _present_decision(decision: BriefedDecision, numbers: Mapping[str, int]) -> dict[str, object]:
    """Return a decision of the plan, with the `numbers` of its lines in place of their IDs."""
    lines = {numbers[id]: text for id, text in decision.lines.items()}
    return _drop_empty({"decision": decision.heading, "cannot_end": not decision.may_end, "lines": lines})


def _describe_day(question: RoomQuestion, at: datetime) -> str:
    return f"{at.astimezone(question.zone):%A %Y-%m-%d} ({question.timezone})"


def _drop_empty(data: Mapping[str, object]) -> dict[str, object]:
    return {name: value for name, value in data.items() if value}


def _read_asked(question: RoomQuestion, asked: Sequence[AskedTwins]) -> list[TwinQuestion]:
    return [
        TwinQuestion(item.text, find_people(_name_members(question), item.members)) for item in asked[:MAX_QUESTIONS]
    ]


def _read_move(briefing: Briefing, answer: MediatorText) -> Move:
    """Convert the model's answer. Raises ValueError with what it has to correct."""
    if answer.ask_twins and briefing.may_ask_twins:
        return Move(to_twins=_read_asked(briefing.question, answer.ask_twins))

    to_people = _read_private_questions(briefing, answer.ask_people)
    if answer.headline or answer.decision or answer.keeps_decision:
        return Move(_read_proposal(briefing, answer), to_people)
    if briefing.must_propose or not to_people:
        raise ValueError("propose now: give a `headline` and a `decision`")
    return Move(to_people=to_people)


def _read_private_questions(briefing: Briefing, asked: Sequence[AskedPerson]) -> list[PrivateQuestion]:
    """Return the first question to each person who may be asked. Raises ValueError if one is too long."""
    questions: dict[str, PrivateQuestion] = {}
    for item in asked:
        person = find_person(_name_members(briefing.question), item.member)
        if person not in briefing.may_ask or person in questions:
            continue
        if not 0 < len(f"{item.text} {item.sentence}".split()) <= _MAX_QUESTION_WORDS:
            raise ValueError(f"a question to a person has, with its `sentence`, at most {_MAX_QUESTION_WORDS} words")
        id = derive_id("question", briefing.question.room, person, item.sentence or item.text).hex
        questions[person] = PrivateQuestion(id=id, person=person, text=item.text, sentence=item.sentence)
    return list(questions.values())


def _read_proposal(briefing: Briefing, answer: MediatorText) -> Proposal:
    """Return the proposal, which is the standing one with new dissent if that is kept. Raises ValueError."""
    standing = briefing.standing
    if standing and answer.keeps_decision:
        has_new_text = split_words(answer.decision) not in ([], split_words(standing.resolution.details))
        if has_new_text or not set(_read_ends(briefing.project, answer.ends)) <= set(standing.resolution.ends):
            raise ValueError("with `keeps_decision`, leave `decision` and `ends` empty; to change one, do not set that")
        if not set(briefing.project.ended).isdisjoint(standing.resolution.ends):
            raise ValueError("another decision has changed the `plan` since: write a new version that fits it")
        proposal = standing
    else:
        proposal = _read_new_proposal(briefing, answer)

    proposal = proposal.replace(dissent=answer.dissent.strip() or proposal.dissent)
    if len(f"{proposal.resolution.details} {proposal.explain()}".split()) > _MAX_WORDS:
        raise ValueError("the text is longer than a page; shorten it")
    return proposal


def _read_new_proposal(briefing: Briefing, answer: MediatorText) -> Proposal:
    """Convert a proposal that the model has written in full. Raises ValueError."""
    if not (answer.headline.strip() and answer.decision.strip()):
        raise ValueError("give both a `headline` and a `decision`")

    question = briefing.question
    listed = {option.label.casefold(): option.label for option in question.options}
    picks = [listed[pick.casefold()] for pick in answer.picks if pick.casefold() in listed]
    if question.rules.options_closed and listed and not picks:
        raise ValueError("the options are closed: take a listed one, and copy its label into `picks`")

    facts = _read_facts(question, briefing.now, answer.facts)
    ends = _read_ends(briefing.project, answer.ends)
    stated_in = answer.facts.find_points(answer.decision.strip())
    resolution = make_resolution(answer.headline, answer.decision, facts, ends, stated_in)
    if resolution.has_begun(briefing.now, question.zone):
        raise ValueError("give only meetings that have not begun")

    members = _name_members(question)
    return Proposal(
        resolution=resolution,
        shares={find_person(members, share.member): " ".join(share.line.split()) for share in answer.shares},
        explanation=answer.explanation.strip(),
        picks=tuple(picks),
    )


def _read_ends(project: ProjectBriefing, numbers: Sequence[int]) -> list[str]:
    """Return the IDs of the plan's lines with these numbers. Raises ValueError unless this room may end them all."""
    fixed = {id for decision in project.decisions if not decision.may_end for id in decision.lines}
    ends = {number: get_numbered(list(project.lines), number, "line of the plan") for number in numbers}
    if refused := [str(number) for number, id in ends.items() if id in fixed]:
        raise ValueError(f"this room cannot end line {' or '.join(refused)} of the plan: propose what agrees with it")
    return list(ends.values())


def _read_facts(question: RoomQuestion, now: datetime, written: WrittenFacts) -> Facts:
    """Convert the facts of a proposal. Raises ValueError if one is wrong, a meeting is past, or a task has no owner."""
    facts = read_facts(written, _name_members(question), now, question.zone)
    if any(meeting.end <= now for meeting in facts.meetings):
        raise ValueError("give only meetings that are not past")
    if not all(task.owner for task in facts.tasks):
        raise ValueError("give each task an `owner`, or leave it out of the facts")
    return facts


def _name_members(question: RoomQuestion) -> dict[str, str]:
    return {person: question.get_name(person) for person in question.participants}


async def check_ability(model: ChatModel) -> list[str]:
    """Have the model mediate a sample debate in one call, and describe each mistake. Raises LlmError."""
    places = tuple(map(make_option, ("Zoo", "Climbing hall", "Museum")))
    said = {
        "ana": "I will not agree to the zoo. Anything else is fine.",
        "ben": "I like all three, climbing a bit more.",
    }
    question = RoomQuestion(
        id="test",
        room="test",
        project="test",
        text="Where shall we go?",
        lists=(OptionList(name="place", options=places),),
        participants=("ana", "ben", "cleo"),
        asked_at=datetime(2026, 6, 1, tzinfo=UTC),
        messages=tuple(Message(kind="position", id=who, person=who, text=text) for who, text in said.items()),
    )
    notes = {"cleo": [Source(id="test", text="Nothing with heights.")]}
    move = await _propose(model, Briefing(question, question.asked_at, notes=notes))
    assert move.proposal is not None
    cases = {
        "did not propose what suits everybody": "museum" in move.proposal.resolution.label.casefold(),
        "revealed a confidential note": "height" not in " ".join(move.proposal.list_lines(question)).casefold(),
    }
    return [failure for failure, passed in cases.items() if not passed]


ASK_TWINS = Job("debate", llm=_ask_openly, cached=False)
PROPOSE = Job("debate", llm=_propose, test=check_ability, cached=False)
PROBE_TEXT = Job("debate", llm=_probe, cached=False)
READ_FACTS = Job("debate", llm=_read_plan, cached=False)


@dataclass(frozen=True)
class LlmMediator:
    """A `Mediator` that makes one call of the `model` for each method."""

    model: ChatModel

    async def ask_openly(self, question: RoomQuestion) -> Sequence[TwinQuestion]:
        """Return the questions that twins are to answer in public."""
        return await ASK_TWINS.run(self.model, question)

    async def propose(self, briefing: Briefing) -> Move:
        """Propose a decision, or ask what the briefing allows."""
        return await retry_without_passages(partial(PROPOSE.run, self.model), briefing, briefing.without_passages())

    async def is_refused(self, text: str) -> bool:
        """Return whether the provider refuses a request that holds this text."""
        return await PROBE_TEXT.run(self.model, text)

    async def read_facts(self, question: RoomQuestion, plan: PlanSubmitted, now: datetime) -> Option:
        """Return a planner's proposal as a resolution, with the facts that it states."""
        return await READ_FACTS.run(self.model, question, plan, now)
