"""Have the LLM judge each entry once, and journal what it finds."""

import asyncio
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Iterator, Sequence
from itertools import batched

from actors.dependencies import TwinDependencies
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.profile.overview import build_addition
from actors.profile.sensitivity import is_always_sensitive
from actors.review.llm import JUDGE_RELEVANCE, SCREEN, QuotedEntry
from parley.disclosure import ListAddition, Relevance
from parley.errors import LlmError, LlmUnavailable
from parley.events.twin import EntriesReviewed
from parley.identity import derive_id
from parley.llm.cause import Cause, bind_cause, current_cause
from parley.llm.deadline import get_llm_time
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry

_BATCH_SIZE = 60
_WAIT_S = 10.0  # for a caller without a deadline, such as a chat


class Reviewer:
    """Reviews one person's entries. Without an LLM, the offline rules apply to them.

    Args:
        save: Journals an event and folds it.
    """

    def __init__(
        self, fold: ProfileFold, dependencies: TwinDependencies, save: Callable[[EntriesReviewed], Awaitable[None]]
    ) -> None:
        self._fold, self._dependencies, self._save = fold, dependencies, save
        self._locks = defaultdict[str, asyncio.Lock](asyncio.Lock)
        self._asked: dict[str, set[str]] = {}  # by project, the entries about which the LLM was last asked

    async def review(self, project: str, *, is_choosing: bool = False) -> None:
        """Judge the entries that are new to a project. Those on which the LLM fails stay unreviewed.

        If the project's title or description has changed, unrelated entries are judged again, but only while the person
        `is_choosing` or has another mode. Its owner can thus neither lengthen nor shorten a list that was agreed to.

        Raises:
            LlmUnavailable: Call again later for the rest.
        """
        if (model := self._dependencies.model) is None:
            return
        title = (await self._dependencies.people.get_project(project)).title
        topic = f"{title}\n{await self._dependencies.get_description(project)}".strip()
        async with self._locks[project]:
            state, entries = self._fold.state, self._list_reviewable(project)
            relevance = state.relevance.get(project, {})
            judged = set(relevance)
            if is_choosing or project not in self._fold.list_speaking_projects():
                judged = {id for id, each in relevance.items() if each.is_relevant or each.topic == _hash(topic)}
            calls = [self._screen(model, batch) for batch in _batch_new(entries, set(state.screenings))]
            calls += [self._judge_relevance(model, batch, project, topic) for batch in _batch_new(entries, judged)]
            errors = await asyncio.gather(*calls, return_exceptions=True)
        for error in filter(None, errors):
            if isinstance(error, LlmUnavailable) or not isinstance(error, LlmError):
                raise error

    async def catch_up(self, project: str) -> None:
        """Review what a speaking twin has just learnt. Only work with a deadline waits long."""
        if self._dependencies.model is None or project not in self._fold.list_speaking_projects():
            return
        state, left_s = self._fold.state, get_llm_time()
        done = state.screenings.keys() & state.relevance.get(project, {}).keys()
        new = {each.id for each in self._list_reviewable(project)} - done
        if new <= self._asked.get(project, set()):
            return
        try:
            with bind_cause(Cause(self._fold.profile.person, current_cause().priority)):
                await asyncio.wait_for(self.review(project), _WAIT_S if left_s is None else left_s)
        except (TimeoutError, LlmUnavailable):
            return
        self._asked[project] = new

    async def list_projects(self) -> set[str]:
        """Return the projects in which the twin speaks for a current member, or for a guest of an open room."""
        person, speaking = self._fold.person, self._fold.list_speaking_projects()
        if not speaking:
            return speaking
        memberships = await self._dependencies.people.get_memberships(person)
        rooms = await self._dependencies.list_open_rooms(person)
        return speaking & memberships.union(rooms.values())

    async def list_additions(self, entry_ids: Collection[str]) -> list[ListAddition]:
        """Review new entries, and return what they have added to each project's list."""
        if not entry_ids:
            return []
        projects, additions = await self.list_projects(), list[ListAddition]()
        await asyncio.gather(*map(self.catch_up, projects))
        memberships = await self._dependencies.people.get_memberships(self._fold.person)
        posted_in = memberships.intersection(map(self._fold.projects.get, entry_ids))
        for project in sorted(projects | posted_in):
            title = (await self._dependencies.people.get_project(project)).title
            additions.append(build_addition(DisclosurePolicy(self._fold, project), title, entry_ids))
        return [each for each in additions if each.words or each.unknown]

    def _list_reviewable(self, project: str) -> list[ProfileEntry]:
        policy = DisclosurePolicy(self._fold, project)
        entries = [each for each in policy.whole.current if policy.follows_mode(each) and not is_always_sensitive(each)]
        return sorted(entries, key=lambda each: (each.quote, each.value.key))

    async def _screen(self, model: ChatModel, entries: Sequence[ProfileEntry]) -> None:
        found = await SCREEN.run(model, self._present(entries))
        screenings = {entry.id: each for entry, each in zip(entries, found, strict=True)}
        await self._save(EntriesReviewed(screenings=screenings))

    async def _judge_relevance(
        self, model: ChatModel, entries: Sequence[ProfileEntry], project: str, topic: str
    ) -> None:
        found = await JUDGE_RELEVANCE.run(model, self._present(entries), topic)
        relevance = {}
        for entry, is_relevant in zip(entries, found, strict=True):
            relevance[entry.id] = Relevance(is_relevant=is_relevant, topic=_hash(topic))
        await self._save(EntriesReviewed(project=project, relevance=relevance))

    def _present(self, entries: Sequence[ProfileEntry]) -> list[QuotedEntry]:
        return [QuotedEntry(entry=each.value.describe(self._fold.timezone), words=each.quote) for each in entries]


def _batch_new(entries: Sequence[ProfileEntry], known: set[str]) -> Iterator[Sequence[ProfileEntry]]:
    return batched((each for each in entries if each.id not in known), _BATCH_SIZE)


def _hash(topic: str) -> str:
    return derive_id("topic", topic).hex[:8]
