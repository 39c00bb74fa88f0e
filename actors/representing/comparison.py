"""Compare the members' briefs: where they agree, and where they differ."""

from collections.abc import Mapping, Sequence
from copy import replace
from dataclasses import dataclass, field
from datetime import date
from functools import partial

from pydantic import Field

from actors.representing.brief import MemberBrief
from actors.representing.prompts import COMPARISON_PROMPT
from parley.iterables import interleave, take_fitting
from parley.llm.answers import ask_and_read, compose_prompt, require_numbers
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.records import Value
from parley.rooms.debate import Source

_MAX_COMPARISON_CHARS = 60_000


class BriefQuote(Value):
    """What a twin may tell the group for its person."""

    person: str
    text: str
    said_on: date | None = None


class BriefSide(Value):
    """A position, and the words of those who hold it."""

    view: str
    quotes: tuple[BriefQuote, ...]


class BriefPoint(Value):
    """A subject on which several members have spoken. It has one side if they agree."""

    subject: str
    sides: tuple[BriefSide, ...]
    question: str = Field(default="", description="The question for a room that would settle it.")
    settled_by: str | None = Field(default=None, description="The ID of the plan's line that answers it.")


@dataclass(frozen=True)
class ComparisonRequest:
    """What is compared. Every member may read all of it. `plan` has the lines that hold, by ID."""

    goal: str
    description: str
    members: Sequence[MemberBrief]
    plan: Mapping[str, str] = field(default_factory=dict[str, str])

    def without_passages(self) -> ComparisonRequest:
        """Return the request without the members' posts, for a provider that refuses one."""
        return replace(self, members=[replace(member, posts=()) for member in self.members])


@dataclass(frozen=True)
class Comparison:
    """The points, the words that are unrelated to the goal, and what to say `if_none` is of some kind."""

    points: Sequence[BriefPoint] = ()
    unrelated: frozenset[str] = frozenset()
    if_none: str = "None found in what members let their twins repeat. To learn more, ask the twins or the group."


class SideOutput(Value):
    """One position."""

    cites: tuple[int, ...]
    view: str


class PointOutput(Value):
    """One subject."""

    subject: str
    sides: tuple[SideOutput, ...]
    question: str = ""
    settled_by: int | None = None


class ComparedViews(Value):
    """Where the members agree and differ."""

    points: tuple[PointOutput, ...]
    unrelated: tuple[int, ...] = ()


async def _compare_with_llm(model: ChatModel, request: ComparisonRequest) -> Comparison:
    """Have the LLM find the points on which the members' briefs agree or differ."""
    quotes = dict(enumerate(_select_quotes(request.members), 1))
    if not quotes:
        return Comparison()

    line_ids = dict(enumerate(request.plan, 1))
    names = {member.person: member.name for member in request.members}
    data = {
        "goal": request.goal,
        "project": request.description,
        "decisions": {number: request.plan[id] for number, id in line_ids.items()},
        "statements": {
            number: {"by": names[quote.person], "words": _date_words(quote)} for number, quote in quotes.items()
        },
    }

    messages = compose_prompt(COMPARISON_PROMPT, data)
    return await ask_and_read(model, messages, ComparedViews, partial(_read_views, quotes, line_ids))


def _date_words(quote: BriefQuote) -> str:
    """Return a quote's words as a prompt shows them, after their day."""
    return Source(id="", text=quote.text, said_on=quote.said_on).dated_text


def _read_views(quotes: Mapping[int, BriefQuote], line_ids: Mapping[int, str], output: ComparedViews) -> Comparison:
    """Resolve the numbers in the LLM's comparison, and keep the points of several people. Raises ValueError."""
    require_numbers(output.unrelated, quotes, "statement")
    require_numbers((point.settled_by for point in output.points if point.settled_by), line_ids, "decision")
    points = [_resolve_point(point, quotes, line_ids) for point in output.points]
    unrelated = frozenset(quotes[number].text for number in output.unrelated)
    return Comparison(list(filter(_has_several_people, points)), unrelated)


def _select_quotes(members: Sequence[MemberBrief]) -> list[BriefQuote]:
    """Choose as many of the members' statements as fit into the prompt.

    Members take turns to fill the prompt, so that nobody crowds out the others.
    """
    in_turns = dict.fromkeys(interleave(map(_list_quotes, members)))
    return take_fitting(in_turns, lambda quote: len(quote.text), _MAX_COMPARISON_CHARS)


def _list_quotes(member: MemberBrief) -> list[BriefQuote]:
    """Return every statement of a member's brief as a quote by them."""
    return [
        BriefQuote(person=member.person, text=source.text, said_on=source.said_on) for source in member.list_sources()
    ]


def _resolve_point(point: PointOutput, quotes: Mapping[int, BriefQuote], line_ids: Mapping[int, str]) -> BriefPoint:
    """Replace the numbers in an LLM's point with their quotes and line. Raises ValueError for bad citations."""
    sides = []
    for side in point.sides:
        require_numbers(side.cites, quotes, "statement")
        cited = tuple(quote for number, quote in quotes.items() if number in side.cites)
        if not cited:
            raise ValueError("each side must cite a statement")
        sides.append(BriefSide(view=side.view, quotes=cited))

    settled_by = line_ids[point.settled_by] if point.settled_by else None
    return BriefPoint(subject=point.subject, sides=tuple(sides), question=point.question, settled_by=settled_by)


def _has_several_people(point: BriefPoint) -> bool:
    """Whether a point quotes at least two different people, on whichever sides."""
    return len({quote.person for side in point.sides for quote in side.quotes}) > 1


COMPARE_VIEWS = Job("assist", llm=_compare_with_llm, cached=False)
