"""What a twin tells a planner: its person's brief, and answers to inquiries.

Only posts are read, and the `group` wordings of those who let their twin speak. So a twin that may not say answers
exactly like one that does not know.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple, Self

from pydantic import Field

from actors.matching.similarity import SimilarityService
from actors.profile.disclosure import DisclosurePolicy
from actors.prompts import COMPARISON_PROMPT, INQUIRY_PROMPT
from parley.decisions import LoggedDecision
from parley.iterables import interleave, take_fitting
from parley.llm.answers import ask_and_read, compose_prompt, require_numbers
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import compute_working_hours
from parley.profile.tastes import Leaning, Preference
from parley.profile.values import ProfileValue
from parley.profile.wording import word_statement
from parley.profile.work import Capacity, Skill
from parley.records import Value
from parley.rooms.debate import Source, SpeakingMode
from parley.rooms.public import PublicQuote
from parley.schedule import Period
from parley.text.words import measure_overlap, split_words, stem

MAX_WANTS = 40
_MAX_OFFLINE_QUOTES = 3
_MIN_COSINE = 0.35
_MIN_OVERLAP = 0.5
_MAX_INQUIRY_CHARS = 12_000
_MAX_COMPARISON_CHARS = 60_000


class BriefEntry(Value):
    """A profile entry in the `words` that the group may hear."""

    id: str
    words: str
    value: ProfileValue | None = Field(default=None, description="Only if it says no more than the words.")


class MemberBrief(Value):
    """What one member discloses. Empty lists do not mean that they have no limits."""

    person: str
    name: str
    mode: SpeakingMode | None = Field(default=None, description="Null if their twin could not be reached.")
    needs: tuple[BriefEntry, ...] = Field(default=(), description="The hard limits that they let the group hear.")
    skills: tuple[BriefEntry, ...] = ()
    hours: tuple[BriefEntry, ...] = Field(default=(), description="The most work that they can take on.")
    hours_in_period: float | None = Field(default=None, description="What `hours` and `needs` leave of the period.")
    wants: tuple[BriefEntry, ...] = Field(default=(), description="Tastes and opinions, the most relevant first.")
    posts: tuple[Source, ...] = Field(default=(), description="What they wrote to the project.")
    left_out: int = Field(default=0, description="How many disclosed wants and posts were less relevant.")
    available: bool = Field(default=True, description="False if their twin could not be reached.")

    def list_sources(self) -> list[Source]:
        """Return the words of every entry and post in the brief, each with its ID."""
        entries = (*self.needs, *self.wants, *self.skills, *self.hours)
        return [*(Source(id=entry.id, text=entry.words) for entry in entries), *self.posts]

    def leave_out(self, texts: Collection[str]) -> Self:
        """Return the brief without the wants and posts that have these words."""
        wants = [want for want in self.wants if want.words not in texts]
        posts = [post for post in self.posts if post.text not in texts]
        removed = len(self.wants) + len(self.posts) - len(wants) - len(posts)
        return self.replace(wants=wants, posts=posts, left_out=self.left_out + removed)


async def write_brief(
    policy: DisclosurePolicy, topic: str, period: Period | None, similarity: SimilarityService
) -> MemberBrief:
    """Sort what a person discloses in a project by kind, and by its relevance to a topic. Raises RetrievalError."""
    profile = policy.profile
    entries = {entry.id: entry for entry in _list_sayable(policy)}

    parts: dict[str, list[BriefEntry]] = defaultdict(list)
    posts: list[Source] = []
    for source in await _rank_sources(policy, topic, similarity):
        entry = entries.get(source.id)
        if entry is None:
            posts.append(source)
        else:
            parts[_choose_part(entry.value)].append(_present_entry(entry))

    disclosed = Profile(
        person=profile.person, name=profile.name, timezone=profile.timezone, entries=tuple(entries.values())
    )
    return MemberBrief(
        person=profile.person,
        name=profile.name,
        mode=policy.mode,
        needs=tuple(parts["needs"]),
        skills=tuple(parts["skills"]),
        hours=tuple(parts["hours"]),
        hours_in_period=_add_up_hours(disclosed, period) if period else None,
        wants=tuple(parts["wants"][:MAX_WANTS]),
        posts=tuple(posts),
        left_out=len(parts["wants"][MAX_WANTS:]),
    )


def _list_sayable(policy: DisclosurePolicy) -> list[ProfileEntry]:
    """List the entries that the group may hear, or none unless the person lets their twin speak."""
    return policy.list_entries("group") if policy.mode == "speak_for_me" else []


def _present_entry(entry: ProfileEntry) -> BriefEntry:
    """Convert an entry for a brief: its wording, and its typed value only if that reveals no more.

    The free text of a value may hold what the wording leaves out.
    """
    is_plain = isinstance(entry.value, Leaning | Skill) and entry.wording == word_statement(entry, "UTC")
    value = entry.value if is_plain or isinstance(entry.value, Capacity) else None
    return BriefEntry(id=entry.id, words=entry.wording, value=value)


async def _rank_sources(policy: DisclosurePolicy, topic: str, similarity: SimilarityService) -> dict[Source, float]:
    """Return all that a planner may read, with its cosine similarity to the topic, highest first."""
    wordings = [Source(id=entry.id, text=entry.wording) for entry in _list_sayable(policy)]
    sources = list({source.text: source for source in (*policy.posts, *wordings)}.values())
    [cosines] = await similarity.compare([topic], [source.text for source in sources])
    return {sources[index]: float(cosines[index]) for index in (-cosines).argsort(kind="stable")}


def _add_up_hours(profile: Profile, period: Period) -> float | None:
    """Return the hours that the person can work in a period, or None if they would only be assumed."""
    hours = compute_working_hours(profile, period)
    return None if hours.assumed else hours.total


def _choose_part(value: ProfileValue) -> str:
    """Return the name of the field of `MemberBrief` in which an entry with this value is listed."""
    match value:
        case Skill():
            return "skills"
        case Capacity():
            return "hours"
        case _:
            return "needs" if value.is_hard else "wants"


class TwinAnswer(Value):
    """One twin's answer. Without `citations`, it does not know or may not say."""

    person: str
    name: str
    text: str = Field(default="", description="What an LLM concludes from the citations. It is no vote or promise.")
    citations: tuple[Source, ...] = ()
    available: bool = Field(
        default=True, description="False if the twin could not be reached, or the LLM gave no answer."
    )


class InquiryReply(Value):
    """An answer for one member."""

    cites: tuple[int, ...]
    answer: str


class _Reply(NamedTuple):
    citations: tuple[Source, ...] = ()
    text: str = ""


async def answer_inquiry(
    policy: DisclosurePolicy, question: str, similarity: SimilarityService, model: ChatModel | None
) -> tuple[TwinAnswer, list[Source]]:
    """Return a person's answer, and the sources from which it was written. Raises RetrievalError and LlmError."""
    profile = policy.profile
    ranked = await _rank_sources(policy, question, similarity)
    read = take_fitting(ranked, lambda source: len(source.text), _MAX_INQUIRY_CHARS)

    if model:
        reply = await ANSWER_INQUIRY.run(model, profile.name, question, read)
    else:
        reply = _quote_closest(question, ranked)

    answer = TwinAnswer(person=profile.person, name=profile.name, text=reply.text, citations=reply.citations)
    return answer, read if reply.text else list(reply.citations)


async def _answer_with_llm(model: ChatModel, name: str, question: str, allowed: Sequence[Source]) -> _Reply:
    """Have the LLM answer for a member from the `allowed` statements. An answer that cites none is dropped."""
    if not allowed:
        return _Reply()

    sources = dict(enumerate(allowed, 1))
    statements = {number: source.text for number, source in sources.items()}
    data = {"name": name, "statements": statements, "question": question}
    messages = compose_prompt(INQUIRY_PROMPT, data)

    def read(reply: InquiryReply) -> _Reply:
        require_numbers(reply.cites, sources, "statement")
        cited = tuple(source for number, source in sources.items() if number in reply.cites)
        return _Reply(cited, reply.answer if cited else "")

    return await ask_and_read(model, messages, InquiryReply, read)


def _quote_closest(question: str, cosines: Mapping[Source, float]) -> _Reply:
    """Answer offline by citing up to three sources that are close to the question in meaning or in words."""
    close = []
    for source, cosine in cosines.items():
        if cosine >= _MIN_COSINE or measure_overlap(question, source.text) >= _MIN_OVERLAP:
            close.append(source)
    return _Reply(tuple(close[:_MAX_OFFLINE_QUOTES]))


ANSWER_INQUIRY = Job("answer", llm=_answer_with_llm, cached=False)


class BriefSide(Value):
    """A position, and the words of those who hold it."""

    view: str
    quotes: tuple[PublicQuote, ...]


class BriefPoint(Value):
    """A subject on which several members have spoken. It has one side if they agree."""

    subject: str
    sides: tuple[BriefSide, ...]
    question: str = Field(default="", description="With an LLM: the question for a room that would settle it.")
    settled_by: str | None = Field(default=None, description="With an LLM: the ID of a decision that answers it.")


@dataclass(frozen=True)
class ComparisonRequest:
    """What is compared. Every member may read all of it."""

    goal: str
    description: str
    members: Sequence[MemberBrief]
    decisions: Sequence[LoggedDecision] = ()


@dataclass(frozen=True)
class Comparison:
    """The points, and the words that an LLM found unrelated to the goal."""

    points: Sequence[BriefPoint] = ()
    unrelated: frozenset[str] = frozenset()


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

    binding = [decision for decision in request.decisions if decision.binding]
    decisions = dict(enumerate(binding, 1))
    names = {member.person: member.name for member in request.members}
    shown = {"question", "result", "items"}
    data = {
        "goal": request.goal,
        "project": request.description,
        "decisions": {number: decision.model_dump(include=shown) for number, decision in decisions.items()},
        "statements": {number: {"by": names[quote.person], "words": quote.text} for number, quote in quotes.items()},
    }

    messages = compose_prompt(COMPARISON_PROMPT, data)
    return await ask_and_read(model, messages, ComparedViews, partial(_read_views, quotes, decisions))


def _read_views(
    quotes: Mapping[int, PublicQuote], decisions: Mapping[int, LoggedDecision], output: ComparedViews
) -> Comparison:
    """Resolve the numbers in the LLM's comparison, and keep the points of several people. Raises ValueError."""
    require_numbers(output.unrelated, quotes, "statement")
    require_numbers((point.settled_by for point in output.points if point.settled_by), decisions, "decision")
    points = [_resolve_point(point, quotes, decisions) for point in output.points]
    unrelated = frozenset(quotes[number].text for number in output.unrelated)
    return Comparison(list(filter(_has_several_people, points)), unrelated)


def _select_quotes(members: Sequence[MemberBrief]) -> list[PublicQuote]:
    """Choose as many of the members' statements as fit into the prompt.

    Members take turns to fill the prompt, so that nobody crowds out the others.
    """
    in_turns = dict.fromkeys(interleave(map(_list_quotes, members)))
    return take_fitting(in_turns, lambda quote: len(quote.text), _MAX_COMPARISON_CHARS)


def _list_quotes(member: MemberBrief) -> list[PublicQuote]:
    """Return every statement of a member's brief as a quote by them."""
    return [PublicQuote(person=member.person, text=source.text) for source in member.list_sources()]


def _resolve_point(
    point: PointOutput, quotes: Mapping[int, PublicQuote], decisions: Mapping[int, LoggedDecision]
) -> BriefPoint:
    """Replace the numbers in an LLM's point with their quotes and decision. Raises ValueError for bad citations."""
    sides = []
    for side in point.sides:
        require_numbers(side.cites, quotes, "statement")
        cited = tuple(quote for number, quote in quotes.items() if number in side.cites)
        if not cited:
            raise ValueError("each side must cite a statement")
        sides.append(BriefSide(view=side.view, quotes=cited))

    settled_by = next((decision.id for number, decision in decisions.items() if number == point.settled_by), None)
    return BriefPoint(subject=point.subject, sides=tuple(sides), question=point.question, settled_by=settled_by)


def _has_several_people(point: BriefPoint) -> bool:
    return len({quote.person for side in point.sides for quote in side.quotes}) > 1


def compare_offline(request: ComparisonRequest) -> Comparison:
    """Compare only the tastes and opinions whose subjects have the same words."""
    spellings: dict[tuple[str, ...], str] = {}

    def unify_spelling(text: str) -> str:
        """Return the first text that was seen with the same stems."""
        stems = tuple(map(stem, split_words(text)))
        return spellings.setdefault(stems, text)

    views: dict[str, dict[str, list[PublicQuote]]] = defaultdict(dict)
    for member in request.members:
        for want in member.wants:
            position = want.value and _read_position(want.value)
            if position:
                subject, view = map(unify_spelling, position)
                views[subject].setdefault(view, []).append(PublicQuote(person=member.person, text=want.words))

    points = []
    for subject, by_view in sorted(views.items()):
        sides = tuple(BriefSide(view=view, quotes=tuple(quotes)) for view, quotes in by_view.items())
        points.append(BriefPoint(subject=subject, sides=sides))
    return Comparison(list(filter(_has_several_people, points)))


def _read_position(value: ProfileValue) -> tuple[str, str] | None:
    """Return a subject and the view of it, such as ("jazz", "Against"), or None if the value takes no side."""
    if isinstance(value, Preference) and value.over and value.score > 0:
        return " or ".join(sorted((value.subject, value.over), key=str.casefold)), f"For {value.subject}"
    edge = value.to_edge()
    if isinstance(value, Leaning) and edge.polarity:
        return edge.object, "For" if edge.polarity > 0 else "Against"
    return None


COMPARE_VIEWS = Job("answer", llm=_compare_with_llm, cached=False)
