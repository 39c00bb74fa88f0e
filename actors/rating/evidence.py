"""Step 1 of an evaluation: find what bears on each subject, in the profile and in the person's own words."""

import logging
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from datetime import datetime
from itertools import batched, chain, islice, zip_longest
from math import ceil
from typing import NamedTuple

from parley.moves import add_facts, names_candidate

from actors.profile.fold import ProfileFold
from actors.profile.memories import cite_memory
from actors.profile.sentence_types import keep_statements
from actors.rating import plans
from actors.rating.reasons import derive_shifts
from actors.rating.views import ViewKeeper
from memory.retrieval.namespace import MemoryQuery, Namespace
from parley.errors import LlmFailure, RetrievalError
from parley.matching import MatchOption, MatchRequest, MatchResult, News, Passage, ScoredOption, assess_typed
from parley.options import Candidate
from parley.profile.assessment import Assessment, Shift, is_in_force
from parley.profile.claims import list_outdated
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.facts import Knowledge
from parley.profile.tastes import Preference
from parley.profile.unread import Unread
from parley.profile.withheld import fingerprint_statements, remove_withheld
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.plan import PlanIssue
from parley.records import Memory
from parley.text.credentials import has_credentials
from parley.text.quotation import FIRST_PERSON, split_quotable
from parley.text.words import split_words

log = logging.getLogger(__name__)

MAX_PASSAGES = 32
MAX_CHARS = 7_000
MAX_SEARCHES = 8

type LoadNamespace = Callable[[], Awaitable[Namespace]]
type Match = Callable[[Sequence[MatchOption], Sequence[ScoredOption]], Awaitable[MatchResult]]


class Subject(NamedTuple):
    """One thing to judge: as the room has `listed` it, and `informed` by what the person knows about it."""

    listed: MatchOption
    informed: MatchOption


class GatheredEvidence(NamedTuple):
    """What the matcher found.

    Attributes:
        subjects: By the name of each issue that concerns the person and has candidates.
        matches: The assessment of both forms of every subject, from the person's own evidence.
        news: The facts and offers from the debate.
        shifts: What those change, by informed subject.
    """

    subjects: Mapping[str, Sequence[Subject]]
    matches: Mapping[MatchOption, Assessment]
    news: Sequence[News]
    shifts: Mapping[MatchOption, Sequence[Shift]]
    llm_failure: LlmFailure | None


async def gather_evidence(
    profile: Profile, proposal: Proposal, match: Match, known: Mapping[MatchOption, Assessment], keeper: ViewKeeper
) -> GatheredEvidence:
    """Assess every subject of a proposal.

    Args:
        match: Asks the matcher. It is called at most once.
        known: Earlier assessments that still hold.
        keeper: Has the news, and the views of earlier ballots. Those are updated.
    """
    found, subjects = dict(known), dict[str, list[Subject]]()
    plan = proposal.plan
    for issue in proposal.issues:
        if not issue.concerns(profile.person) or not issue.candidates:
            continue
        subjects[issue.name] = []
        for option in list_match_options(issue):
            if plan and option.candidate == plan.total:
                found[option] = plans.assess_total(plan, option.candidate, profile, len(proposal.participants))
                informed = option
            else:
                informed = add_own_knowledge(option, profile, proposal)
            subjects[issue.name].append(Subject(option, informed))

    everything = list(chain(*subjects.values()))
    options = dict.fromkeys([each.listed for each in everything] + [each.informed for each in everything])
    new = [option for option in options if option not in found]
    rated = dict.fromkeys(each.informed for each in everything)
    affected = [option for option in rated if option in known and keeper.has_news_for(option)]
    result = MatchResult(assessments=())
    if new or affected:
        scored = [ScoredOption(option=_as_asked(option), assessment=found[option]) for option in affected]
        result = await match(list(map(_as_asked, new)), scored)
    for option, fresh in zip(new, result.assessments, strict=True):
        found[option] = keeper.hold_assessment(option, fresh, result)

    shifts = dict[MatchOption, list[Shift]]()
    for option in rated if keeper.news else ():
        judged = keeper.hold_shifts(option, result.shifts.get(_as_asked(option)), result)
        shifts[option] = [*judged, *derive_shifts(option, keeper.news, profile, proposal)]
    matches = {option: found[option] for option in options}
    return GatheredEvidence(subjects, matches, keeper.news, shifts, result.llm_failure)


def _as_asked(option: MatchOption) -> MatchOption:
    return option.replace(candidate=option.candidate.original)


def name_for_matcher(issue: Issue) -> str:
    """Return an issue's name as the matcher gets it. A plan's title says nothing about any one item."""
    return "plan" if isinstance(issue, PlanIssue) else issue.name


def list_match_options(issue: Issue) -> list[MatchOption]:
    """Return an issue's subjects as the matcher gets them."""
    name = name_for_matcher(issue)
    return [
        MatchOption(
            issue=name, kind=issue.subject_kind, candidate=each, goal="give_up" if issue.gives_up(each) else "take"
        )
        for each in issue.list_subjects()
    ]


def assess_by_arithmetic(profile: Profile, proposal: Proposal, option: MatchOption) -> Assessment:
    """Assess an option by its typed time, prices and attributes, without the matcher."""
    request = MatchRequest(
        profile=profile,
        question=proposal.question,
        asked_at=proposal.asked_at,
        timezone=proposal.timezone,
        group_size=len(proposal.participants),
    )
    return assess_typed(request, option)


# The profile


def find_knowledge(candidate: Candidate, profile: Profile, proposal: Proposal) -> dict[str, Knowledge]:
    """Return what the person knows about a candidate, by evidence ID."""
    return {
        entry.id: entry.value
        for entry in profile.current
        if isinstance(entry.value, Knowledge)
        and names_candidate(entry.value.subject, candidate)
        and is_in_force(entry, candidate, proposal.asked_at)
    }


def add_own_knowledge(option: MatchOption, profile: Profile, proposal: Proposal) -> MatchOption:
    """Return the option with what the person knows about it in its description."""
    facts = list(find_knowledge(option.candidate, profile, proposal).values())
    if option.candidate.text:  # A written proposal may change the very thing that they know. Code still checks prices.
        facts = [each for each in facts if each.price is not None]
    return option.replace(candidate=add_facts(option.candidate, facts))


def hide_withheld_words(profile: Profile, unused: Sequence[ProfileEntry]) -> Profile:
    """Prepare a profile for a room. The matcher sees what a confidential entry rules out, but never why.

    Args:
        unused: Entries that must not count. Another entry or a choice that repeats one loses its words too.
    """
    confidential = [entry for entry in profile.entries if entry.private and entry.confidential]
    withheld = _collect_sentences([*unused, *confidential])
    entries = list[ProfileEntry]()
    for entry in profile.entries:
        is_withheld = entry in confidential or _repeats(entry.quote, withheld)
        entries.append(entry.hide_words(profile.timezone) if is_withheld else entry)
    decisions = dict(profile.decisions)
    for id, decision in profile.decisions.items():
        if decision.private or _repeats(decision.why, withheld):
            decisions[id] = decision.replace(why="")
    return profile.replace(entries=tuple(entries), decisions=decisions)


def exclude_room_votes(profile: Profile, room: str) -> Profile:
    """Return the profile without the person's votes in the room with this ID."""
    prefix = f"room/{room}#"
    kept = {id: each for id, each in profile.decisions.items() if each.answer or not each.subject.startswith(prefix)}
    return profile.replace(decisions=kept)


# The person's own words


async def retrieve_passages(
    load_namespace: LoadNamespace,
    fold: ProfileFold,
    queries: Sequence[str],
    now: datetime,
    *,
    for_owner: bool,
    unused: Sequence[ProfileEntry] = (),
    scale: int = 1,
) -> tuple[Passage, ...]:
    """Return the pieces of the person's own text that are most relevant to the queries, best first.

    If the person has written little, all of it is returned, oldest first. If the store is unavailable, nothing is.

    Args:
        load_namespace: Returns the search index of the person's memories.
        fold: The person's folded journal.
        for_owner: The result is for the person alone, so private text is included.
        unused: Entries that must not count. Paragraphs that state one are left out.
        scale: Multiplies the limits on searches, passages and characters.
    """
    max_passages, max_chars = scale * MAX_PASSAGES, scale * MAX_CHARS
    visible = _VisibleText(fold, unused, for_owner=for_owner)
    try:
        namespace = await load_namespace()
        memories = list(islice(filter(visible.is_own, namespace.known.values()), max_passages + 1))
        memories.sort(key=lambda each: (each.metadata["created_at"], each.metadata.get("start", 0), each.id))
        if len(memories) > max_passages or sum(len(each.text) for each in memories) > max_chars:
            memories = await _search(
                namespace, MemoryQuery("", [fold.name], now, visible.is_searchable), queries, scale
            )
    except RetrievalError:
        log.warning("Memory store unavailable; matching from the profile only")
        return ()
    passages, size = list[Passage](), 0
    for memory in islice(filter(visible.is_own, memories), max_passages):
        if size < max_chars and (quote := visible.read(memory)):
            previous = namespace.find_question(memory, visible.is_searchable)
            question = visible.read(previous) if previous else ""
            passages.append(Passage(evidence=cite_memory(memory).replace(quote=quote), question=question))
            size += len(quote) + len(question)
    return tuple(passages)


async def list_writings(load_namespace: LoadNamespace, fold: ProfileFold, unused: Sequence[ProfileEntry]) -> list[str]:
    """Return the sorted IDs of all that `retrieve_passages` could find for a room."""
    visible = _VisibleText(fold, unused, for_owner=False)
    try:
        namespace = await load_namespace()
    except RetrievalError:
        return []
    return sorted(each.id for each in namespace.known.values() if visible.is_own(each))


async def _search(namespace: Namespace, search: MemoryQuery, queries: Sequence[str], scale: int) -> list[Memory]:
    """Interleave the results of the queries, so that no option crowds out the others."""
    groups = batched(queries, ceil(len(queries) / (scale * MAX_SEARCHES)))
    rankings = [await namespace.search(search._replace(text=", ".join(group))) for group in groups]
    return list({each.id: each for each in chain(*zip_longest(*rankings)) if each is not None}.values())


class _VisibleText:
    """Decides which memories, and which of their sentences, may influence a rating."""

    def __init__(self, fold: ProfileFold, unused: Sequence[ProfileEntry], *, for_owner: bool) -> None:
        profile = fold.profile
        self._for_owner, self._forgotten = for_owner, fold.forgotten
        settled = list_outdated(profile) + [entry for entry in profile.entries if entry.id in profile.corrected]
        one_off = [entry for entry in profile.entries if entry.is_one_off]  # They count only as entries.
        self._withdrawn = fold.silenced | fingerprint_statements([*settled, *one_off])
        private = [*unused, *(entry for entry in profile.entries if entry.private and not for_owner)]
        ended = [entry for entry in settled if profile.corrected.get(entry.id) == "not_any_more"]
        subjects = (entry.value.subject for entry in (*private, *ended) if isinstance(entry.value, Preference))
        self._hidden = {*map(_normalise, subjects), *_collect_sentences(private)} - {""}
        self._withheld_turns = {*fold.unextracted, *fold.state.set_aside, *profile.corrected}
        self._confidential_transactions = fold.state.confidential_transactions
        self._is_importing = fold.is_importing
        unread = [each for each in fold.statements.values() if each.is_unread]
        self._private_spans = [each.span for each in (*profile.entries, *unread) if each.private and each.span]
        given_up = [each for each in unread if isinstance(each.value, Unread) and each.value.failed == "many"]
        self._unread_files = {each.span.document for each in given_up if each.span}

    def is_searchable(self, memory: Memory) -> bool:
        """Other people's messages are searched too: a reply is often found by its question."""
        data = memory.metadata
        if data.get("deferred") and not self._for_owner and (self._is_importing or self._may_be_private(memory)):
            return False
        is_text = data["source"] in ("document", "context") or (data["domain"] == "chat" and self._may_use_turn(memory))
        return is_text and not data.get("calendar") and data["journal_id"] not in self._forgotten

    def _may_use_turn(self, memory: Memory) -> bool:
        """In a room, a message counts whole or not at all. Its extraction or a later message can withhold it."""
        data = memory.metadata
        if not keep_statements(memory.text):
            return False  # Asking about an option is no opinion on it.
        if self._for_owner:
            return True
        if data["journal_id"] in self._withheld_turns or data.get("transaction_id") in self._confidential_transactions:
            return False
        return bool(data.get("may_count")) and not _repeats(memory.text, self._hidden)

    def _may_be_private(self, memory: Memory) -> bool:
        """A text that was journaled before its extraction is not marked as private itself."""
        data = memory.metadata
        return data["sha256"] in self._unread_files or any(
            span.document == data["sha256"] and span.start < data["end"] and data["start"] < span.end
            for span in self._private_spans
        )

    def is_own(self, memory: Memory) -> bool:
        """A shared page without a first person, such as minutes or a plan, belongs to the group."""
        data = memory.metadata
        if data.get("whose") != "own" or not self.is_searchable(memory):
            return False
        return not (data.get("project") and "chunk" in data) or FIRST_PERSON.search(memory.text) is not None

    def read(self, memory: Memory) -> str:
        if has_credentials(memory.text):
            return ""
        return remove_withheld("\n\n".join(self._list_paragraphs(memory)), self._withdrawn).strip()

    def _list_paragraphs(self, memory: Memory) -> Iterator[str]:
        data = memory.metadata
        start, has_private = data.get("start", 0), data.get("private") and not self._for_owner
        for paragraph in memory.text.split("\n\n"):
            end = start + len(paragraph.encode())
            private = has_private and data.get("private_from", start) <= end and start <= data.get("private_to", end)
            if not private and not _repeats(paragraph, self._hidden):
                yield paragraph
            start = end + 2


def _collect_sentences(entries: Sequence[ProfileEntry]) -> set[str]:
    return {_normalise(sentence) for entry in entries for sentence in split_quotable(entry.quote)} - {""}


def _repeats(text: str, phrases: set[str]) -> bool:
    """The phrases must be normalised."""
    if not phrases:
        return False
    plain = _normalise(text)
    return any(phrase in plain for phrase in phrases)


def _normalise(text: str) -> str:
    return "".join(f" {word} " for word in split_words(text))
