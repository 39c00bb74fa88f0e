"""The mediator that asks an LLM: what it sends, and the reading of its answers."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import UTC, date, datetime
from functools import partial
from zoneinfo import ZoneInfo

from pydantic import Field

from negotiation.debate.mediator import MAX_QUESTIONS, Briefing, Move, TwinQuestion
from negotiation.debate.prompts import ASK_PROMPT, FACTS_PROMPT, PROPOSE_PROMPT
from parley.attributes import Price, PriceUnit
from parley.identity import derive_id
from parley.issues.choice import ChoiceIssue
from parley.llm.answers import ask_and_read, compose_prompt, get_numbered, retry_without_passages
from parley.llm.job import Job
from parley.options import Candidate
from parley.ports import ChatModel
from parley.profile.base import parse_amount
from parley.records import Value
from parley.rooms.debate import Message, Source
from parley.rooms.facts import AssignedTask, Dish, Expense, Facts, Meeting
from parley.rooms.proposals import PrivateQuestion, Proposal, Resolution
from parley.rooms.question import RoomQuestion
from parley.schedule import Period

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


class WrittenMeeting(Value):
    """Hours that members must attend."""

    label: str
    start: str = Field(description="Local time, as 2027-06-12T14:00")
    end: str
    repeats: str = Field(default="", description="For a series, its RRULE. The times are those of its first meeting")
    members: tuple[str, ...] = ()


class WrittenCost(Value):
    """What members pay themselves."""

    label: str
    amount: float
    currency: str | None = Field(default=None, description="ISO 4217")
    per: PriceUnit = Field(description="`person` and `group` are paid once. A period is per person")
    members: tuple[str, ...] = ()


class WrittenTask(Value):
    """Work that one member does once."""

    label: str
    owner: str
    hours: float | None = None
    first_day: date | None = None
    last_day: date | None = None


class WrittenFacts(Value):
    """What code checks and books."""

    meetings: tuple[WrittenMeeting, ...] = ()
    costs: tuple[WrittenCost, ...] = ()
    dishes: tuple[Dish, ...] = ()
    tasks: tuple[WrittenTask, ...] = ()


class MediatorText(Value):
    """A proposal, private questions, or both."""

    ask_twins: tuple[AskedTwins, ...] = ()
    keeps_decision: bool = False
    headline: str = Field(default="", max_length=_MAX_LINE_CHARS)
    decision: str = ""
    explanation: str = ""
    facts: WrittenFacts = WrittenFacts()
    picks: tuple[str, ...] = Field(default=(), description="The labels of the listed options that it takes")
    replaces: tuple[int, ...] = Field(default=(), description="The standing decisions that it ends altogether")
    ask_people: tuple[AskedPerson, ...] = ()


async def _ask_openly(model: ChatModel, question: RoomQuestion) -> list[TwinQuestion]:
    """Write the open questions in one call. Raises LlmError."""
    messages = compose_prompt(ASK_PROMPT, _drop_empty(_present_question(question)))
    return await ask_and_read(model, messages, OpenQuestions, lambda answer: _read_asked(question, answer.questions))


async def _propose(model: ChatModel, briefing: Briefing) -> Move:
    """Write a proposal or private questions in one call. Raises LlmError."""
    messages = compose_prompt(PROPOSE_PROMPT, _drop_empty(_present_briefing(briefing)))
    return await ask_and_read(model, messages, MediatorText, partial(_read_move, briefing))


async def _read_plan(model: ChatModel, question: RoomQuestion, plan: str, now: datetime) -> Facts:
    """Read the facts of a plan in one call. Raises LlmError."""
    data = {"today": _describe_day(question, now), "members": _list_members(question), "plan": plan}
    messages = compose_prompt(FACTS_PROMPT, data)
    return await ask_and_read(model, messages, WrittenFacts, partial(_read_facts, question, now))


def _present_question(question: RoomQuestion) -> dict[str, object]:
    """Return what every participant can read: the question, its options and the debate."""
    zone = ZoneInfo(question.timezone)
    details = {}
    for issue in question.issues:
        for subject in issue.list_subjects():
            prices = [price.description for price in subject.attributes.prices if not price.disputed]
            details[subject.label] = [*prices, *subject.attributes.contains]

    return {
        "question": question.text,
        "asked_on": _describe_day(question, question.asked_at),
        "members": _list_members(question),
        "need_not_attend": list(map(question.get_name, question.optional)),
        "options": {issue.name: issue.describe(zone) for issue in question.issues if issue.candidates},
        "option_details": _drop_empty(details),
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
        "standing_decisions": dict(enumerate(project.decisions.values(), 1)),
    }
    return _present_question(question) | {
        "today": _describe_day(question, briefing.now),
        "organiser": question.names.get(question.opened_by or ""),
        "project": _drop_empty(context),
        "most_hours": {question.get_name(person): hours for person, hours in question.hours.items()},
        "rules": question.rules.model_dump(exclude_defaults=True),
        "requirements": briefing.unchecked,
        "advice": _drop_empty(asdict(briefing.advice)),
        "you_asked_twins": [asked.text for asked in briefing.asked_twins],
        "told_openly": _drop_empty(told_openly),
        "in_confidence": _drop_empty(in_confidence),
        "standing_proposal": briefing.standing and briefing.standing.list_lines(question),
        "setback": briefing.setback and _drop_empty(asdict(briefing.setback)),
        "may_ask_twins": briefing.may_ask_twins,
        "may_ask": list(map(question.get_name, briefing.may_ask)),
        "may_wait_for_answers": bool(briefing.may_ask) and not briefing.must_propose,
    }


def _describe_day(question: RoomQuestion, at: datetime) -> str:
    return f"{at.astimezone(ZoneInfo(question.timezone)):%A %Y-%m-%d} ({question.timezone})"


def _list_members(question: RoomQuestion) -> list[str]:
    return list(map(question.get_name, question.participants))


def _drop_empty(data: Mapping[str, object]) -> dict[str, object]:
    return {name: value for name, value in data.items() if value}


def _find_person(question: RoomQuestion, name: str) -> str:
    """Return the ID of the participant with this name. Raises ValueError if there is none."""
    for person in question.participants:
        if question.get_name(person).casefold() == name.strip().casefold():
            return person
    raise ValueError(f"{name!r} is not among the `members`; give a name exactly as it is listed")


def _find_people(question: RoomQuestion, names: Sequence[str]) -> tuple[str, ...]:
    """Return the IDs of the participants with these names, or none if that is everybody. Raises ValueError."""
    people = {_find_person(question, name) for name in names}
    return () if people == set(question.participants) else tuple(sorted(people))


def _read_asked(question: RoomQuestion, asked: Sequence[AskedTwins]) -> list[TwinQuestion]:
    return [TwinQuestion(item.text, _find_people(question, item.members)) for item in asked[:MAX_QUESTIONS]]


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
        person = _find_person(briefing.question, item.member)
        if person not in briefing.may_ask or person in questions:
            continue
        if not 0 < len(f"{item.text} {item.sentence}".split()) <= _MAX_QUESTION_WORDS:
            raise ValueError(f"a question to a person has, with its `sentence`, at most {_MAX_QUESTION_WORDS} words")
        id = derive_id("question", briefing.question.room, person, item.sentence or item.text).hex
        questions[person] = PrivateQuestion(id=id, person=person, text=item.text, sentence=item.sentence)
    return list(questions.values())


def _read_proposal(briefing: Briefing, answer: MediatorText) -> Proposal:
    """Return the proposal, with the standing resolution word for word if it is kept. Raises ValueError."""
    question = briefing.question
    if len(f"{answer.decision} {answer.explanation}".split()) > _MAX_WORDS:
        raise ValueError("the text is longer than a page; shorten it")
    if answer.keeps_decision and briefing.standing:
        return briefing.standing.replace(explanation=answer.explanation.strip() or briefing.standing.explanation)
    if not (answer.headline.strip() and answer.decision.strip()):
        raise ValueError("give both a `headline` and a `decision`")

    listed = {label.casefold(): label for label in _list_labels(question)}
    picks = [listed[pick.casefold()] for pick in answer.picks if pick.casefold() in listed]
    if question.rules.options_closed and listed and not picks:
        raise ValueError("the options are closed: take a listed one, and copy its label into `picks`")

    facts = _read_facts(question, briefing.now, answer.facts)
    resolution = Resolution(headline=" ".join(answer.headline.split()), decision=answer.decision.strip(), facts=facts)
    decisions = list(briefing.project.decisions)
    replaces = [get_numbered(decisions, number, "standing decision") for number in answer.replaces]
    return Proposal(
        resolution=resolution.identify(),
        explanation=answer.explanation.strip(),
        picks=tuple(picks),
        replaces=tuple(id for id in replaces if id not in briefing.project.protected),
    )


def _list_labels(question: RoomQuestion) -> list[str]:
    """Return the labels of the listed options, also as they were listed if the winner is given up."""
    candidates = [candidate for issue in question.shared_issues for candidate in issue.candidates]
    return [candidate.original.label for candidate in candidates]


def _read_facts(question: RoomQuestion, now: datetime, written: WrittenFacts) -> Facts:
    """Convert the facts that the model wrote. Raises ValueError for a wrong name, time or amount."""
    zone = ZoneInfo(question.timezone)
    meetings = []
    for item in written.meetings:
        start, end = _parse_time(item.start, zone), _parse_time(item.end, zone)
        if end <= max(start, now):
            raise ValueError(f"{item.label!r} needs an `end` that is after its `start`, and not past")
        people = _find_people(question, item.members)
        meetings.append(Meeting(label=item.label, start=start, end=end, repeats=item.repeats, people=people))

    costs = []
    for cost in written.costs:
        price = Price(amount=parse_amount(cost.amount), currency=cost.currency, per=cost.per)
        costs.append(Expense(label=cost.label, price=price, people=_find_people(question, cost.members)))

    tasks = []
    for task in written.tasks:
        days = None
        if task.last_day:
            days = Period(start=task.first_day or min(now.astimezone(zone).date(), task.last_day), end=task.last_day)
        owner = _find_person(question, task.owner)
        tasks.append(AssignedTask(label=task.label, owner=owner, hours=task.hours or None, days=days))

    facts = Facts(meetings=tuple(meetings), costs=tuple(costs), dishes=written.dishes, tasks=tuple(tasks))
    facts.to_question(question)  # It raises ValueError now for what could not be checked or booked later.
    return facts


def _parse_time(text: str, zone: ZoneInfo) -> datetime:
    """Read an ISO time, which is local unless it has an offset. JSON Schema's `date-time` would demand one."""
    time = datetime.fromisoformat(text)
    return time if time.tzinfo else time.replace(tzinfo=zone)


async def check_ability(model: ChatModel) -> list[str]:
    """Have the model mediate a sample debate in one call, and describe each mistake. Raises LlmError."""
    places = tuple(Candidate(id=label.lower(), label=label) for label in ("Zoo", "Climbing hall", "Museum"))
    said = {
        "ana": "I will not agree to the zoo. Anything else is fine.",
        "ben": "I like all three, climbing a bit more.",
    }
    question = RoomQuestion(
        id="test",
        room="test",
        project="test",
        text="Where shall we go?",
        issues=(ChoiceIssue(name="place", candidates=places),),
        participants=("ana", "ben", "cleo"),
        asked_at=datetime(2026, 6, 1, tzinfo=UTC),
        messages=tuple(Message(kind="position", id=who, person=who, text=text) for who, text in said.items()),
    )
    notes = {"cleo": [Source(id="test", text="Nothing with heights.")]}
    move = await _propose(model, Briefing(question, question.asked_at, notes=notes))
    assert move.proposal is not None
    cases = {
        "did not propose what suits everybody": "museum" in move.proposal.resolution.headline.casefold(),
        "revealed a confidential note": "height" not in " ".join(move.proposal.list_lines(question)).casefold(),
    }
    return [failure for failure, passed in cases.items() if not passed]


ASK_TWINS = Job("debate", llm=_ask_openly, cached=False)
PROPOSE = Job("debate", llm=_propose, test=check_ability, cached=False)
READ_FACTS = Job("debate", llm=_read_plan, cached=False)


@dataclass(frozen=True)
class LlmMediator:
    """A `Mediator` that makes one call of the `model` for each method."""

    model: ChatModel

    async def ask_openly(self, question: RoomQuestion) -> Sequence[TwinQuestion]:
        """Return the questions that twins are to answer in public."""
        return await retry_without_passages(partial(ASK_TWINS.run, self.model), question, question.without_passages())

    async def propose(self, briefing: Briefing) -> Move:
        """Propose a decision, or ask what the briefing allows."""
        return await retry_without_passages(partial(PROPOSE.run, self.model), briefing, briefing.without_passages())

    async def read_facts(self, question: RoomQuestion, plan: str, now: datetime) -> Facts:
        """Return the facts that a planner's text states."""
        return await READ_FACTS.run(self.model, question, plan, now)
