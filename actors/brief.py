"""What a twin tells a planner: its person's brief, and answers to inquiries.

Only posts are read, and what `DisclosurePolicy.list_sayable` allows. So a twin that may not say answers
exactly like one that does not know.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple, Self

from pydantic import Field

from actors.matching.similarity import SimilarityService
from actors.profile.disclosure import DisclosurePolicy
from actors.prompts import INQUIRY_PROMPT
from parley.iterables import take_fitting
from parley.llm.answers import ask_and_read, compose_prompt, require_numbers
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import compute_working_hours
from parley.profile.values import ProfileValue
from parley.profile.wording import is_worded_plainly
from parley.profile.work import Capacity, Skill
from parley.records import Value
from parley.rooms.debate import Source, SpeakingMode
from parley.schedule import Period
from parley.text.words import measure_overlap

MAX_WANTS = 40
_MAX_OFFLINE_QUOTES = 3
_MIN_COSINE = 0.35
_MIN_OVERLAP = 0.5
_MAX_INQUIRY_CHARS = 12_000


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
        """Return the brief without the wants and posts whose whole text is in `texts`, and count them as left out."""
        wants = [want for want in self.wants if want.words not in texts]
        posts = [post for post in self.posts if post.text not in texts]
        removed = len(self.wants) + len(self.posts) - len(wants) - len(posts)
        return self.replace(wants=wants, posts=posts, left_out=self.left_out + removed)


async def write_brief(
    policy: DisclosurePolicy, topic: str, period: Period | None, similarity: SimilarityService
) -> MemberBrief:
    """Build a member's brief for a planner: their posts and what the group may hear, by kind, closest to `topic` first.

    With a `period`, it also gives the hours that they can work in it. Raises RetrievalError.
    """
    profile = policy.profile
    entries = {entry.id: entry for entry in policy.list_sayable()}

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


def _present_entry(entry: ProfileEntry) -> BriefEntry:
    """Convert an entry for a brief: its wording, and its typed value only if that reveals no more."""
    value = entry.value if is_worded_plainly(entry) or isinstance(entry.value, Capacity) else None
    return BriefEntry(id=entry.id, words=entry.wording, value=value)


async def _rank_sources(policy: DisclosurePolicy, topic: str, similarity: SimilarityService) -> dict[Source, float]:
    """Map the person's posts and the wordings that the group may hear to their cosine with the topic, highest first."""
    wordings = [Source(id=entry.id, text=entry.wording) for entry in policy.list_sayable()]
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
    """Answer a planner's question from the person's posts and what the group may hear. Without a `model`, only quote.

    Return the answer, and all sources that may have shaped it. Raises RetrievalError and LlmError.
    """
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
        """Resolve the cited numbers to their statements. Raises ValueError for an unknown number."""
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
