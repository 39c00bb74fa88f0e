"""Implements `actors.hosting.jobs.TwinJobs` without an LLM. What words and tables cannot do is left undone."""

from collections.abc import Mapping, Sequence
from copy import replace

from actors.advising.watching import WatchRequest
from actors.hosting.jobs import Upkeep
from actors.knowing.consolidation.consolidator import Consolidator, StepResult
from actors.knowing.occasions import JudgedOccasions
from actors.knowing.passages import LoadNamespace
from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.selection import EntrySelector
from actors.knowing.value_summary import ValueSummaryWriter
from actors.representing.brief import CitedReply, Inquiry
from actors.representing.comparison import Comparison, ComparisonRequest
from actors.representing.discretion import Utterances
from actors.representing.judging.judge import Judge
from actors.representing.judging.request import MatchRequest, OptionMatcher
from actors.representing.speaking import LogSources, Speaker, get_liked
from negotiation.questions.interface import ParseRequest
from offline.matching.matcher import find_likes
from offline.questions.parser import parse_question
from offline.text.labels import read_heading
from offline.text.subjects import list_subjects
from offline.twin.speaker import OfflineSpeaker
from parley.description import capitalise
from parley.errors import RequestError
from parley.journal import NewEvent
from parley.options import OptionList, make_option
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.scope import QUESTION, Fit, Fits
from parley.rooms.debate import Source
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import Suggestions
from parley.text.words import collect_stems, measure_overlap

_MAX_LIKES = 4
_MAX_QUOTES = 3
_MIN_COSINE = 0.35
_MIN_OVERLAP = 0.5


class OfflineTwinJobs:
    """Rates, repeats wordings and proposes likes. Everything else waits for an LLM."""

    def build_judge(
        self, matcher: OptionMatcher, fold: ProfileFold, load_namespace: LoadNamespace, selector: EntrySelector
    ) -> Judge:
        """Build a judge that shows the matcher all entries, and no passages."""
        return Judge(matcher, fold)

    def build_speaker(
        self,
        policy: DisclosurePolicy,
        question: RoomQuestion,
        log_sources: LogSources,
        selector: EntrySelector,
        posts: Sequence[Source] = (),
    ) -> Speaker:
        """Build a speaker that repeats wordings."""
        return OfflineSpeaker(policy, question, log_sources)

    async def write_searches(self, question: str, options: Sequence[str]) -> Sequence[str]:
        """Return none."""
        return ()

    async def judge_occasions(self, profile: Profile, question: RoomQuestion, judged: JudgedOccasions) -> Fits:
        """Apply an occasion where the question or an option names it.

        Elsewhere a wish does not apply if another occasion is named. Words never lift a limit, so that is asked about.
        """
        entries = [entry for entry in profile.current if entry.scope.occasion]
        occasions = {str(entry.scope.occasion) for entry in entries}
        of_limits = {entry.scope.occasion for entry in entries if entry.value.is_hard}

        heading = read_heading(question.text)
        texts = {QUESTION: heading}
        for listed in question.lists:
            # In "Lunch: …? Dinner: …?", the heading is that of the first list only.
            has_own_occasion = any(collect_stems(occasion) <= collect_stems(listed.name) for occasion in occasions)
            context = listed.name if has_own_occasion else f"{heading} {listed.name}"
            for subject in list_subjects(question, listed):
                texts[subject.option.id] = f"{context} {subject.text}"

        fits: dict[str, dict[str, Fit]] = {occasion: {} for occasion in occasions}
        for id, text in texts.items():
            named = {occasion for occasion in occasions if collect_stems(occasion) <= collect_stems(text)}
            for occasion in occasions:
                otherwise = "no" if named and occasion not in of_limits else "unclear"
                fits[occasion][id] = "yes" if occasion in named else otherwise
        return fits

    async def suggest(self, known: MatchRequest) -> Suggestions:
        """Propose the person's likes of the kind that the question asks for, unless they break a limit."""
        question = known.question
        try:
            lists = parse_question(ParseRequest(question=question.text, asked_at=question.asked_at)).lists
        except RequestError:
            lists = ()

        listed = next((listed for listed in lists if listed.kind == "choice"), OptionList(name="choice"))
        likes = find_likes(known.profile.current, known.profile, replace(question, lists=lists), listed)
        if labels := list(dict.fromkeys(capitalise(get_liked(entry)) for entry in likes)):
            return Suggestions(options=tuple(map(make_option, labels[:_MAX_LIKES])))
        return Suggestions(lacking=("an LLM to work this out, or a like of yours that answers it",))

    async def shortlist(self, topic: str, entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        """Keep all entries."""
        return list(entries)

    async def answer_inquiry(self, name: str, inquiry: Inquiry, allowed: Mapping[Source, float]) -> CitedReply:
        """Cite up to three statements that are close to the question in meaning or in words."""
        close = []
        for source, cosine in sorted(allowed.items(), key=lambda pair: -pair[1]):
            if cosine >= _MIN_COSINE or measure_overlap(inquiry.question, source.text) >= _MIN_OVERLAP:
                close.append(source)
        return CitedReply(tuple(close[:_MAX_QUOTES]))

    async def is_sure(
        self, policy: DisclosurePolicy, selector: EntrySelector, answer: Utterances, *, is_guess: bool = False
    ) -> bool:
        """Allow it: without an LLM, a twin only repeats what its person has released."""
        return True

    async def keep_sure(
        self, policy: DisclosurePolicy, selector: EntrySelector, topic: str, entries: Sequence[ProfileEntry]
    ) -> list[ProfileEntry]:
        """Keep all entries."""
        return list(entries)

    async def compare_views(self, request: ComparisonRequest) -> Comparison:
        """Say that this needs an LLM."""
        return Comparison(if_none="It takes an LLM to compare the members' views.")

    async def watch(self, request: WatchRequest, profile: Profile, entries: Sequence[ProfileEntry]) -> None:
        """Notice nothing."""

    async def keep_up(self, memory: Upkeep) -> None:
        """Read new messages at once, which takes no time."""
        await memory.read_waiting()

    async def consolidate(self, consolidator: Consolidator) -> tuple[StepResult, list[NewEvent]]:
        """Leave the entries pending."""
        return "idle", []

    async def write_values(self, writer: ValueSummaryWriter, load_namespace: LoadNamespace) -> NewEvent | None:
        """Write none."""
        return None
