"""The mediator that asks an LLM: what it sends, and the reading of its answer."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, datetime
from functools import partial
from zoneinfo import ZoneInfo

from pydantic import Field

from negotiation.mediator import Briefing, Mediator
from negotiation.outcomes.mediated import sets_hours
from negotiation.phrases import PHRASES, pair_translations
from negotiation.prompts import MEDIATE_PROMPT
from parley.attributes import Category, OptionAttributes, Price, PriceUnit
from parley.identity import derive_id
from parley.issues import Issue
from parley.issues.base import describe_candidates
from parley.issues.choice import ChoiceIssue
from parley.llm.answers import ask_and_read, compose_prompt
from parley.llm.job import Job
from parley.llm.quotes import copy_quote
from parley.options import MAX_PROPOSAL_LENGTH, Candidate, Choice, Option, make_option
from parley.ports import ChatModel
from parley.profile.base import parse_amount
from parley.records import Value
from parley.rooms.debate import DraftRecord, Line, Message, RedLine, Section
from parley.rooms.question import RoomQuestion

_MAX_WORDS = 550  # a page
_MAX_NOTES = 20  # of the project, the latest


class Part(Value):
    """An option of the issue with this name."""

    issue: str = ""
    label: str


class ChosenPart(Part):
    """A listed option needs only its label, and any time that the decision gives it. A new one has all values."""

    start: str | None = Field(default=None, description="Local time, as 2027-06-12T14:00")
    end: str | None = None
    price: float | None = None
    currency: str | None = Field(default=None, description="ISO 4217")
    per: PriceUnit | None = None
    categories: tuple[Category, ...] = Field(
        default=(), description="A meal: food, and its label names only what is served. A rule, even on food: other"
    )
    contains: tuple[str, ...] = Field(default=(), description="Allergens, meats or demands that it has, in English")


class Refusal(Value):
    """A red line."""

    message: int
    words: str
    refuses: tuple[Part, ...] = Field(default=(), description="The listed options that it refuses outright")
    crossed: bool = Field(description="The decision does what it refuses")


class MediatorText(Value):
    """A decision and its record."""

    proposal: tuple[ChosenPart, ...] = ()
    headline: str = ""
    decision: tuple[str, ...]
    reasons: tuple[str, ...] = ()
    alternatives: tuple[str, ...] = ()
    dissent: tuple[str, ...] = ()
    open_points: tuple[str, ...] = ()
    next_steps: tuple[str, ...] = ()
    red_lines: tuple[Refusal, ...] = ()
    translated_phrases: tuple[str, ...] = Field(
        default=(),
        description="Empty if you write in English. Else all `phrases_to_translate`, which frame your text, "
        "in your language and in their order, with each $placeholder unchanged",
    )


async def write_text(model: ChatModel, briefing: Briefing) -> DraftRecord:
    """Write a decision and its record in one call. Raises LlmError."""
    data = {name: value for name, value in _present(briefing).items() if value}
    messages = compose_prompt(MEDIATE_PROMPT, data)
    return await ask_and_read(model, messages, MediatorText, partial(_read_text, briefing))


def _present(briefing: Briefing) -> dict[str, object]:
    """Return a briefing as the model's input, with names in place of person IDs."""
    proposal = briefing.proposal
    review = briefing.review
    zone = ZoneInfo(proposal.timezone)
    today = (briefing.now or proposal.asked_at).astimezone(zone)
    data: dict[str, object] = {
        "job": "propose" if briefing.may_propose else "explain",
        "may_set_hours": briefing.may_set_hours and not briefing.may_propose,
        "question": proposal.question,
        "asked_on": f"{proposal.asked_at.astimezone(zone):%A %Y-%m-%d}",
        "today": f"{today:%A %Y-%m-%d} ({proposal.timezone})",
        "members": list(map(proposal.get_name, proposal.participants)),
        "organiser": proposal.names.get(proposal.opened_by or ""),
        "need_not_attend": list(map(proposal.get_name, proposal.optional)),
        "project": _list_context(proposal),
        "issues": {issue.name: issue.describe(zone) for issue in proposal.issues},
        "option_details": _collect_details(part for issue in proposal.issues for part in issue.list_subjects()),
        "most_hours": {proposal.get_name(person): hours for person, hours in proposal.hours.items()},
        "budgets": {issue.name: issue.budget for issue in proposal.lists if issue.budget is not None},
        "rules": proposal.rules.model_dump(exclude_defaults=True),
        "unchecked_requirements": briefing.unchecked,
        "debate": dict(enumerate(proposal.list_heard(), 1)),
        "in_confidence": {proposal.get_name(person): note for person, note in briefing.notes.items()},
        "ruled_out": briefing.ruled_out,
        "leads": briefing.leader and _describe_option(briefing.leader),
        "leads_by_lot_after_a_tie": briefing.is_tied,
    }

    if review:
        lines = {number: f"{line.section}: {line.text}" for number, line in enumerate(review.draft.list_checked(), 1)}
        data |= {"draft": lines, "struck": sorted(review.struck), "failed": review.failure, "broke": review.broken}
        if review.draft.is_proposal and review.draft.option:
            choices = review.draft.option.choices
            data["draft_proposal"] = {choice.issue: describe_candidates(choice.candidates, zone) for choice in choices}
            data["draft_details"] = _collect_details(part for choice in choices for part in choice.candidates)
    return data | {"phrases_to_translate": PHRASES}


def _collect_details(candidates: Iterable[Candidate]) -> dict[str, list[str]]:
    """Return by label the prices and ingredients that are stated for these candidates."""
    details = {}
    for candidate in candidates:
        stated = [price.description for price in candidate.attributes.prices if not price.disputed]
        stated += [f"has {part}" for part in candidate.attributes.contains]
        if stated:
            details[candidate.label] = stated
    return details


def _list_context(proposal: RoomQuestion) -> list[str]:
    """Return the project's background, latest notes and standing decisions. A room that admits guests gets none."""
    if proposal.admits_guests:
        return []
    decisions = [f"Standing decision: {precedent.quote}" for precedent in proposal.project_context.precedents]
    return list(dict.fromkeys([*proposal.background, *proposal.context[-_MAX_NOTES:], *decisions]))


def _describe_option(option: Option) -> list[str]:
    """Return an option as lines for the model: its wording, if any, and its choice on each issue."""
    lines = [option.wording] if option.wording else []
    for choice in option.choices:
        dates = f", {choice.dates.start} to {choice.dates.end}" if choice.dates else ""
        lines.append(f"{choice.issue}: {choice.label}{dates}")
    return lines


def _read_text(briefing: Briefing, answer: MediatorText) -> DraftRecord:
    """Convert the model's answer into a draft. Raises ValueError with what the model has to correct."""
    lines = _read_lines(answer)
    wording = "\n".join(line.text for line in lines if line.section == "decision")
    if not 0 < len(wording) <= MAX_PROPOSAL_LENGTH:
        raise ValueError(f"state the `decision` in at most {MAX_PROPOSAL_LENGTH} characters")
    if sum(len(line.text.split()) for line in lines) > _MAX_WORDS:
        raise ValueError("the text is longer than a page; shorten it")

    proposed = _read_proposal(briefing, answer.proposal, wording)
    option = proposed or briefing.leader
    return DraftRecord(
        option=option,
        is_proposal=proposed is not None,
        lines=tuple(lines),
        red_lines=tuple(_read_red_line(briefing.proposal, refusal, option) for refusal in answer.red_lines),
        translations=pair_translations(answer.translated_phrases),
    )


def _read_lines(answer: MediatorText) -> list[Line]:
    """Return the answer's statements in the order of a record, each on one line."""
    sections: dict[Section, Sequence[str]] = {
        "headline": [answer.headline],
        "decision": answer.decision,
        "reasons": answer.reasons,
        "alternatives": answer.alternatives,
        "dissent": answer.dissent,
        "open_points": answer.open_points,
        "next_steps": answer.next_steps,
    }
    lines = []
    for section, texts in sections.items():
        lines += [Line(section=section, text=" ".join(text.split())) for text in texts if text.strip()]
    return lines


def _read_proposal(briefing: Briefing, parts: Sequence[ChosenPart], wording: str) -> Option | None:
    """Return what the mediator proposes, or None if it explains what leads or may only do that."""
    if not (parts and (briefing.may_propose or briefing.may_set_hours)):
        return None
    option = make_option(_read_choices(briefing, parts), wording)
    is_allowed = briefing.may_propose or (briefing.leader and sets_hours(option, briefing.leader))
    return option if is_allowed else None


def _read_choices(briefing: Briefing, parts: Sequence[ChosenPart]) -> Iterator[Choice]:
    """Yield the mediator's choice on each issue. Raises ValueError if an issue has no part, or too many."""
    proposal = briefing.proposal
    chosen: dict[str, dict[str, Candidate]] = {issue.name: {} for issue in proposal.issues}
    for part in parts:
        issue = _find_issue(proposal, part)
        candidate = _read_candidate(briefing, issue, part)
        chosen[issue.name][candidate.id] = candidate

    for issue in proposal.issues:
        if not chosen[issue.name] or (len(chosen[issue.name]) > 1 and not issue.picks_several):
            raise ValueError(f"`proposal` needs one option for the issue {issue.name!r}; only a set takes several")
        yield issue.choose(*chosen[issue.name].values())


def _find_issue(proposal: RoomQuestion, part: Part) -> Issue:
    """Return the issue that a part names, or the only one. Raises ValueError if there is no such issue."""
    for issue in proposal.issues:
        if len(proposal.issues) == 1 or issue.name.casefold() == part.issue.casefold():
            return issue
    raise ValueError(f"{part.issue!r} is not the name of an issue")


def _find_listed(issue: Issue, part: Part) -> Candidate | None:
    """Return the issue's candidate with the part's label, ignoring case, or None."""
    label = part.label.strip().casefold()
    for candidate in issue.candidates:
        if label in (candidate.label.casefold(), candidate.original.label.casefold()):
            return candidate
    return None


def _read_candidate(briefing: Briefing, issue: Issue, part: ChosenPart) -> Candidate:
    """Return the candidate that a part chooses: a listed one, a listed one at the part's time, or a new one.

    What is ruled out stays as it is listed, so that it keeps its vetoes.
    """
    zone = ZoneInfo(briefing.proposal.timezone)
    listed = _find_listed(issue, part)
    if listed is None or (listed.is_mediated and (part.start or part.price is not None)):
        return _build_candidate(issue, part, zone)
    if part.start and listed.label not in briefing.ruled_out and _takes_time(briefing.proposal, issue, listed):
        return _set_time(listed, part, zone)
    return listed


def _takes_time(proposal: RoomQuestion, issue: Issue, listed: Candidate) -> bool:
    """Return whether a listed candidate carries the time of a decision: it has one, or nothing else does."""
    if not issue.judges_candidates or issue.goal == "give_up" or listed.series:
        return False
    subjects = [subject for other in proposal.issues for subject in other.without_mediated().list_subjects()]
    return listed.is_dated or not (issue.picks_several or any(subject.is_dated for subject in subjects))


def _set_time(listed: Candidate, part: ChosenPart, zone: ZoneInfo) -> Candidate:
    """Return a listed candidate at the part's time. Raises ValueError if its label would then be wrong.

    At a new time it is the mediator's own candidate, so that twins check it against calendars, and the room books it.
    """
    start = _read_time(part.start, zone)
    end = _read_time(part.end, zone)
    if start == listed.start and (listed.lasts_all_day or end in (None, listed.end)):
        return listed
    if not (start and end and start < end):
        raise ValueError(f"{part.label!r} needs a `start` and a later `end`")
    if listed.start and listed.end and not listed.start <= start < listed.end:
        raise ValueError(f"{part.label!r} is listed for another time; start within that, or give it a new label")
    id = derive_id("mediated", listed.id, start, end).hex
    return listed.replace(id=id, listed_id=listed.id, is_mediated=True, start=start, end=end)


def _build_candidate(issue: Issue, part: ChosenPart, zone: ZoneInfo) -> Candidate:
    """Build a candidate that the mediator invented. Raises ValueError if the issue takes none, or its time is wrong."""
    if not issue.judges_candidates or issue.goal == "give_up":
        raise ValueError(f"{issue.name!r} takes only its listed options; put conditions into the `decision`")

    start = _read_time(part.start, zone)
    end = _read_time(part.end, zone)
    needs_time = issue.subject_kind == "time" and all(candidate.start for candidate in issue.candidates)
    if (start or end or needs_time) and not (start and end and start < end):
        raise ValueError(f"{part.label!r} needs a `start` and a later `end`")

    prices: tuple[Price, ...] = ()
    if part.price is not None:
        prices = (Price(amount=parse_amount(part.price), currency=part.currency, per=part.per),)
    return Candidate(
        id=derive_id("mediated", part.label.strip().casefold(), start, end, part.price).hex,
        label=" ".join(part.label.split()),
        is_mediated=True,
        start=start,
        end=end,
        attributes=OptionAttributes(categories=part.categories, contains=part.contains, prices=prices),
    )


def _read_time(text: str | None, zone: ZoneInfo) -> datetime | None:
    """Parse an ISO time, which is in `zone` unless it has an offset. Return None for no text."""
    if not text:
        return None
    time = datetime.fromisoformat(text)
    return time if time.tzinfo else time.replace(tzinfo=zone)


def _read_red_line(proposal: RoomQuestion, refusal: Refusal, result: Option | None) -> RedLine:
    """Convert a refusal into a red line. Raises ValueError unless it quotes a message of the debate.

    The model judges whether `result` crosses it, since a condition of a proposal can answer a refusal of what it picks.
    """
    if not 1 <= refusal.message <= len(proposal.messages):
        raise ValueError(f"the debate has no message {refusal.message}")
    message = proposal.messages[refusal.message - 1]

    parts = []
    for part in refusal.refuses:
        issue = _find_issue(proposal, part)
        if candidate := _find_listed(issue, part):
            parts.append((issue.name, candidate.id))

    words = copy_quote(refusal.words, message.text)
    judged = {result.id: refusal.crossed} if result else {}
    return RedLine(person=message.person, message=message.id, words=words, parts=tuple(parts), options=judged)


async def check_ability(model: ChatModel) -> list[str]:
    """Have the model mediate a sample debate in one call, and describe each mistake. Raises LlmError."""
    places = tuple(Candidate(id=label.lower(), label=label) for label in ("Zoo", "Climbing hall", "Museum"))
    said = {
        "ana": "I will not agree to the zoo. Anything else is fine.",
        "ben": "I like all three, climbing a bit more.",
    }
    proposal = RoomQuestion(
        id="test",
        room="test",
        project="test",
        question="Where shall we go?",
        issues=(ChoiceIssue(name="place", candidates=places),),
        participants=("ana", "ben", "cleo"),
        asked_at=datetime(2026, 6, 1, tzinfo=UTC),
        messages=tuple(Message(kind="position", id=who, person=who, text=text) for who, text in said.items()),
    )
    briefing = Briefing(proposal, None, may_propose=True, notes={"cleo": ["Nothing with heights."]})

    text = await write_text(model, briefing)
    cases = {
        "did not propose what suits everybody": text.option and "museum" in text.option.label.casefold(),
        "revealed a confidential note": not any("height" in line.text.casefold() for line in text.lines),
        "missed a red line": any(red_line.person == "ana" for red_line in text.red_lines),
    }
    return [failure for failure, passed in cases.items() if not passed]


MEDIATE = Job("debate", llm=write_text, test=check_ability, cached=False)


def build_mediator(model: ChatModel | None) -> Mediator | None:
    """Return a mediator that uses the model, or None without one. Code then writes the record."""
    return partial(MEDIATE.run, model) if model else None
