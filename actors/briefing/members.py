"""One member's part of a brief: what they let their twin say under their name."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from typing import Self

from pydantic import AwareDatetime, Field

from actors.matching.similarity import SimilarityService
from actors.profile.disclosure import DisclosurePolicy
from parley.disclosure import SpeakingMode
from parley.messages import Source
from parley.profile.entries import Profile
from parley.profile.hours import compute_working_hours
from parley.profile.values import ProfileValue
from parley.profile.work import Capacity, Skill
from parley.records import Value
from parley.schedule import Period

MAX_WANTS = 40


class BriefEntry(Value):
    """A profile entry with the person's own `words` and reason, as far as they may be repeated."""

    id: str
    description: str
    words: str = ""
    value: ProfileValue
    valid_until: AwareDatetime | None = None


class MemberBrief(Value):
    """What one member discloses. Empty lists do not mean that they have no constraints."""

    person: str
    name: str
    mode: SpeakingMode | None = Field(default=None, description="Null until they choose.")
    needs: tuple[BriefEntry, ...] = Field(default=(), description="Hard constraints, whatever the topic.")
    skills: tuple[BriefEntry, ...] = ()
    hours: tuple[BriefEntry, ...] = Field(default=(), description="The most work that they can take on.")
    hours_in_period: float | None = Field(default=None, description="What `hours` and `needs` leave of the period.")
    wants: tuple[BriefEntry, ...] = Field(default=(), description="Tastes and opinions, the most relevant first.")
    posts: tuple[Source, ...] = Field(default=(), description="What else they wrote to the project.")
    left_out: int = Field(default=0, description="How many disclosed wants and posts were less relevant.")
    available: bool = Field(default=True, description="False if their twin could not be reached.")

    def list_sources(self) -> list[Source]:
        """Return all of their words."""
        entries = (*self.needs, *self.wants, *self.skills, *self.hours)
        return [*(Source(id=each.id, text=each.words) for each in entries), *self.posts]

    def leave_out(self, texts: Collection[str]) -> Self:
        """Return the brief without the wants and posts that have these words."""
        wants = [each for each in self.wants if each.words not in texts]
        posts = [each for each in self.posts if each.text not in texts]
        removed = len(self.wants) + len(self.posts) - len(wants) - len(posts)
        return self.replace(wants=wants, posts=posts, left_out=self.left_out + removed)


async def write_brief(
    policy: DisclosurePolicy, topic: str, period: Period | None, similarity: SimilarityService
) -> MemberBrief:
    """Sort what a person discloses in a project by kind, and by its relevance to a topic. Raises RetrievalError."""
    profile = policy.profile
    entries = {each.id: each for each in policy.list_attributable()}
    parts, posts = defaultdict[str, list[BriefEntry]](list), list[Source]()
    for source in await rank_sources(policy.list_sources(), topic, similarity):
        entry = entries.get(source.id)
        if entry is None:
            posts.append(source)
            continue
        value, description = entry.value, entry.value.describe(profile.timezone)
        parts[_choose_part(value)].append(
            BriefEntry(
                id=entry.id, description=description, words=source.text, value=value, valid_until=entry.valid_until
            )
        )
    disclosed = Profile(
        person=profile.person, name=profile.name, timezone=profile.timezone, entries=tuple(entries.values())
    )
    return MemberBrief(
        person=profile.person,
        name=profile.name,
        mode=policy.settings.mode,
        needs=tuple(parts["needs"]),
        skills=tuple(parts["skills"]),
        hours=tuple(parts["hours"]),
        hours_in_period=_add_up_hours(disclosed, period) if period else None,
        wants=tuple(parts["wants"][:MAX_WANTS]),
        posts=tuple(posts),
        left_out=len(parts["wants"][MAX_WANTS:]),
    )


async def rank_sources(sources: Sequence[Source], topic: str, similarity: SimilarityService) -> dict[Source, float]:
    """Return each source's cosine similarity to the topic, highest first. Raises RetrievalError."""
    [cosines] = await similarity.compare([topic], [each.text for each in sources])
    return {sources[index]: float(cosines[index]) for index in (-cosines).argsort(kind="stable")}


def _add_up_hours(profile: Profile, period: Period) -> float | None:
    hours = compute_working_hours(profile, period)
    return None if hours.assumed else hours.total


def _choose_part(value: ProfileValue) -> str:
    match value:
        case Skill():
            return "skills"
        case Capacity():
            return "hours"
        case _:
            return "needs" if value.is_hard else "wants"
