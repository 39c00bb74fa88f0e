"""A twin's LLM calls, other than chat: the `TwinJobs` port, and `LlmTwinJobs`, which implements it."""

import logging
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Protocol

from actors.advising.suggestions import SUGGEST
from actors.advising.watching import WATCH, WatchRequest
from actors.knowing.consolidation.consolidator import Consolidator, StepResult
from actors.knowing.occasions import JudgedOccasions, judge_occasions
from actors.knowing.passages import LoadNamespace
from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.relevance import SHORTLIST, WRITE_SEARCHES, ask_with_fitting
from actors.knowing.selection import EntrySelector
from actors.knowing.value_summary import WRITE_VALUES, ValueSummaryWriter
from actors.representing.brief import ANSWER_INQUIRY, BriefJobs, CitedReply, Inquiry
from actors.representing.comparison import COMPARE_VIEWS, Comparison, ComparisonRequest
from actors.representing.discretion import Discretion, Utterances
from actors.representing.judging.judge import Judge
from actors.representing.judging.request import MatchRequest, OptionMatcher
from actors.representing.speaking import LogSources, Speaker
from actors.representing.speaking_llm import LlmSpeaker
from parley.errors import LlmError, RetrievalError
from parley.identity import new_transaction
from parley.journal import NewEvent
from parley.llm.answers import retry_without_passages
from parley.ports import ChatModel
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.scope import Fits
from parley.rooms.debate import Source, Thresholds
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import RecommendationRecord, Suggestions

log = logging.getLogger(__name__)


class Upkeep(Protocol):
    """The methods of `TwinMemory` that process new messages and entries."""

    async def read_waiting(self) -> None:
        """Extract the messages that have not been read."""

    async def schedule_consolidation(self) -> None:
        """Queue a consolidation, if one is due."""


class TwinJobs(BriefJobs, Protocol):
    """The LLM calls that a twin makes outside the chat. The async methods raise LlmError."""

    def build_judge(
        self, matcher: OptionMatcher, fold: ProfileFold, load_namespace: LoadNamespace, selector: EntrySelector
    ) -> Judge:
        """Build the `Judge`, which gathers evidence for the matcher and adds code's checks to its verdicts."""

    def build_speaker(
        self,
        policy: DisclosurePolicy,
        question: RoomQuestion,
        log_sources: LogSources,
        selector: EntrySelector,
        posts: Sequence[Source] = (),
    ) -> Speaker:
        """Build the writer of the twin's messages in a room. It may also speak from the person's `posts`."""

    async def write_searches(self, question: str, options: Sequence[str]) -> Sequence[str]:
        """Return search queries that find the entries relevant to a question in a large profile."""

    async def judge_occasions(self, profile: Profile, question: RoomQuestion, judged: JudgedOccasions) -> Fits:
        """Say whether a question is about each occasion, such as "lunch", to which an entry is restricted."""

    async def suggest(self, known: MatchRequest) -> Suggestions:
        """Propose answers to the person's own open question."""

    async def watch(
        self, request: WatchRequest, profile: Profile, entries: Sequence[ProfileEntry]
    ) -> RecommendationRecord | None:
        """Return a recommendation if a project's news calls for the person to act."""

    async def compare_views(self, request: ComparisonRequest) -> Comparison:
        """Find where the members' briefs agree and differ."""

    async def keep_up(self, memory: Upkeep) -> None:
        """Process or queue new messages and entries. This must be quick: every request to a twin begins with it."""

    async def consolidate(self, consolidator: Consolidator) -> tuple[StepResult, list[NewEvent]]:
        """Link some pending entries to those that they repeat or end, and return the events to commit."""

    async def write_values(self, writer: ValueSummaryWriter, load_namespace: LoadNamespace) -> NewEvent | None:
        """Return the event of a new value summary, if one can be written."""


@dataclass(frozen=True)
class LlmTwinJobs:
    """Implements `TwinJobs` with an LLM."""

    model: ChatModel
    thresholds: Thresholds = field(default_factory=Thresholds)

    def build_judge(
        self, matcher: OptionMatcher, fold: ProfileFold, load_namespace: LoadNamespace, selector: EntrySelector
    ) -> Judge:
        """Build a judge that shows the matcher the nearest entries and passages."""
        return Judge(matcher, fold, load_namespace, selector, sure_to_settle=self.thresholds.settle)

    def build_speaker(
        self,
        policy: DisclosurePolicy,
        question: RoomQuestion,
        log_sources: LogSources,
        selector: EntrySelector,
        posts: Sequence[Source] = (),
    ) -> Speaker:
        """Build a speaker that has the LLM write."""
        discretion = Discretion(self.model, policy, selector, self.thresholds)
        return LlmSpeaker(policy, question, log_sources, selector, self.model, discretion, posts)

    async def write_searches(self, question: str, options: Sequence[str]) -> Sequence[str]:
        """Run `WRITE_SEARCHES`."""
        return await WRITE_SEARCHES.run(self.model, question, options)

    async def judge_occasions(self, profile: Profile, question: RoomQuestion, judged: JudgedOccasions) -> Fits:
        """Run `JUDGE_OCCASIONS`, if code needs an answer that is not `judged` yet."""
        return await judge_occasions(profile, question, self.model, judged)

    async def suggest(self, known: MatchRequest) -> Suggestions:
        """Run `SUGGEST`."""
        return await SUGGEST.run(self.model, known)

    async def watch(
        self, request: WatchRequest, profile: Profile, entries: Sequence[ProfileEntry]
    ) -> RecommendationRecord | None:
        """Run `WATCH`."""
        return await WATCH.run(self.model, request, profile, entries)

    async def shortlist(self, topic: str, entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        """Run `SHORTLIST`, on as many of the entries as the model's context takes."""
        return await ask_with_fitting(partial(SHORTLIST.run, self.model, {"question": topic}), entries)

    async def answer_inquiry(self, name: str, inquiry: Inquiry, allowed: Mapping[Source, float]) -> CitedReply:
        """Run `ANSWER_INQUIRY` on all allowed statements, ignoring their similarity to the question."""
        return await ANSWER_INQUIRY.run(self.model, name, inquiry, list(allowed))

    async def is_sure(
        self, policy: DisclosurePolicy, selector: EntrySelector, answer: Utterances, *, is_guess: bool = False
    ) -> bool:
        """Run `RATE_WORDS`. A failure returns False, since an error would reveal that there was something to say."""
        try:
            return await Discretion(self.model, policy, selector, self.thresholds).allows(answer, is_guess=is_guess)
        except (LlmError, RetrievalError) as error:
            log.warning("an answer could not be rated, so it is dropped", extra={"code": error.code})
            return False

    async def keep_sure(
        self, policy: DisclosurePolicy, selector: EntrySelector, topic: str, entries: Sequence[ProfileEntry]
    ) -> list[ProfileEntry]:
        """Run `RATE_WORDS` on the statements' wordings. After a failure, none is kept."""
        try:
            return await Discretion(self.model, policy, selector, self.thresholds).keep_sure(topic, entries)
        except LlmError as error:
            log.warning("a brief could not be rated, so its entries are dropped", extra={"code": error.code})
            return []

    async def compare_views(self, request: ComparisonRequest) -> Comparison:
        """Run `COMPARE_VIEWS`."""
        return await retry_without_passages(partial(COMPARE_VIEWS.run, self.model), request, request.without_passages())

    async def keep_up(self, memory: Upkeep) -> None:
        """Queue a consolidation that is due. New messages are left to their own queue."""
        await memory.schedule_consolidation()

    async def consolidate(self, consolidator: Consolidator) -> tuple[StepResult, list[NewEvent]]:
        """Make one request of `CONSOLIDATE`."""
        return await consolidator.compare_next(self.model)

    async def write_values(self, writer: ValueSummaryWriter, load_namespace: LoadNamespace) -> NewEvent | None:
        """Gather the evidence, and run `WRITE_VALUES`."""
        material = await writer.gather(load_namespace)
        written = await WRITE_VALUES.run(self.model, material)
        return writer.build_event(material, written, new_transaction())
