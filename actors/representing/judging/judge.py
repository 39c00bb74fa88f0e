"""Judge a draft for one person: gather the evidence, ask the matcher, and check the facts.

Debates, polls, recommendations and conflicts all get their verdicts here.
"""

from collections.abc import Sequence, Set
from dataclasses import dataclass
from itertools import batched

from actors.knowing.passages import MAX_CHARS, LoadNamespace, Passage, retrieve_passages
from actors.knowing.profile.budget import BUDGET_TOKENS, select_entries, sort_by_ranking
from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.visibility import hide_unused_words
from actors.knowing.selection import EntrySelector, join_searches
from actors.representing.judging.facts import FactChecker
from actors.representing.judging.fingerprints import list_known_limits
from actors.representing.judging.request import MatchRequest, MatchResult, OptionMatcher, cite_limit
from actors.representing.judging.settling import would_settle
from actors.representing.judging.threads import run_scoring
from actors.representing.judging.verdict import settle_verdicts
from actors.representing.judging.workload import measure_workload
from actors.representing.speaking import word_for_mediator
from parley.errors import LlmError, LlmFailure
from parley.iterables import interleave
from parley.options import MAX_OPTIONS, Option, OptionList, split_lines
from parley.profile.claims import list_standing, restore_reasons
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.lines import estimate_tokens
from parley.records import Evidence
from parley.rooms.debate import Source, Thresholds
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft, TwinVerdicts, Verdict

_BRIEF_TOKENS = 3_500  # for entries. With 2,500, `evals first-prompt --check` loses deciding ones.
_BRIEF_SEARCHES = 2  # for passages, beside the question
_BRIEF_PASSAGE_CHARS = 2_500


def frame_question(question: RoomQuestion, draft: DraftToJudge) -> RoomQuestion:
    """Return the question for which entries and appointments are selected: its lists hold the draft's options."""
    if set(draft.options) <= set(question.options):
        return question
    lists = [OptionList(name="proposal", options=options) for options in batched(draft.options, MAX_OPTIONS)]
    return question.replace(lists=lists)


@dataclass(frozen=True)
class Judge:
    """Gives one person's verdicts.

    Attributes:
        fold: Says which of the person's words are withdrawn.
        load_namespace: Gives the person's memories. None means that the profile alone is used.
        selector: Chooses the entries that an LLM is shown. None means all.
        for_owner: The verdicts are for the person. An LlmError is then raised; otherwise only the facts are checked.
        sure_to_settle: How sure a verdict must be, in percent, for the twin to agree in its person's place.
    """

    matcher: OptionMatcher
    fold: ProfileFold
    load_namespace: LoadNamespace | None = None
    selector: EntrySelector | None = None
    for_owner: bool = False
    sure_to_settle: int = Thresholds().settle

    async def judge(self, policy: DisclosurePolicy, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        """Answer a room's draft, with a `policy` that was loaded for `frame_question`. The reasons are still in it.

        The person's votes in the room are left out. So a later call repeats the earlier one, and the cache answers it.
        """
        profile = _exclude_votes(policy.profile, question.room)
        response = await self._respond(await self.build_request(profile, question, draft, policy))
        check = response.check.replace(booking_version=policy.booking_version)
        if draft.is_proposal and draft.options:
            settles = would_settle(policy, question, draft.options[0], check.verdicts[0], self.sure_to_settle)
            check = check.replace(settles=settles)
        entries = _select_for_mediator(policy, check.verdicts) if draft.is_proposal else ()
        return ResponseToDraft(check=check, struck=response.struck, entries=entries)

    async def check(self, profile: Profile, question: RoomQuestion, draft: DraftToJudge) -> TwinVerdicts:
        """Judge a draft outside a room, by a profile that was selected for `frame_question`."""
        response = await self._respond(await self.build_request(profile, question, draft))
        return response.check

    async def _respond(self, request: MatchRequest) -> ResponseToDraft:
        """Ask the matcher, and settle each verdict."""
        profile, question, draft = request.profile, request.question, request.draft
        noes = [listed.options[1] for listed in question.lists if listed.is_motion]
        judged = [option for option in draft.options if option not in noes]
        options = [option if draft.is_proposal else _spell_out(option, question) for option in judged]
        checkers = {option.id: FactChecker(profile, question, option) for option in options}
        open_limits = {id: checker.list_open_limits() for id, checker in checkers.items()}
        request = request.replace(draft=draft.replace(options=options), open_limits=open_limits)

        result, failure = await self._match(request)
        verdicts = await run_scoring(settle_verdicts, request, checkers, result)
        ordered = [verdicts.get(option.id, Verdict(option=option.id)) for option in draft.options]
        tasks = [task for option in options for task in option.facts.tasks if task.owner is None]
        check = TwinVerdicts(
            person=profile.person,
            verdicts=tuple(ordered),
            workload=await run_scoring(measure_workload, profile, question, tasks) if tasks else None,
            known_limits=() if failure else list_known_limits(profile, ordered),
            llm_failure=failure,
        )
        return ResponseToDraft(check=check, struck=tuple(result.struck) if draft.may_strike else ())

    async def _match(self, request: MatchRequest) -> tuple[MatchResult, LlmFailure | None]:
        """Return what the matcher reads, or why it failed. The open limits are then in doubt, except in a debate."""
        if not (request.draft.options or request.draft.words):
            return MatchResult(), None
        try:
            return await self.matcher.match(request), None
        except LlmError as error:
            if self.for_owner:
                raise
            unchecked = {} if request.draft.is_proposal else request.open_limits
            verdicts = [Verdict(option=id, doubts=tuple(map(cite_limit, limits))) for id, limits in unchecked.items()]
            return MatchResult(verdicts), error.failure

    async def build_request(
        self, profile: Profile, question: RoomQuestion, draft: DraftToJudge, policy: DisclosurePolicy | None = None
    ) -> MatchRequest:
        """Gather the evidence on a draft: the person's passages and entries, and what the project has written.

        A check is brief if the twin has picked a note, unless it may also agree in its person's place.
        """
        is_brief = bool(draft.heard and policy and policy.mode == "speak_for_me")
        unused = policy.unused if policy else ()
        sayable = policy.list_sayable() if policy and draft.may_strike else []
        texts = [*(line for option in draft.options for line in split_lines(option.text)), *draft.words]
        texts += filter(None, [draft.diff])

        passages: Sequence[Passage] = ()
        if self.load_namespace is not None:
            queries = [question.text, *(join_searches(texts, _BRIEF_SEARCHES) if is_brief else texts)]
            chars = _BRIEF_PASSAGE_CHARS if is_brief else MAX_CHARS
            use = "advice" if self.for_owner else "ballot"
            passages = await retrieve_passages(
                self.load_namespace, self.fold, queries, question.asked_at, use=use, unused=unused, found_chars=chars
            )

        entries = self.fold.profile.entries
        elsewhere = [entry for entry in entries if entry.scope.project not in (None, question.project)]
        request = MatchRequest(
            profile=hide_unused_words(profile, [*unused, *elsewhere]),
            question=question,
            draft=draft,
            passages=(*_list_cited_posts(policy, question, passages), *passages) if policy else tuple(passages),
            sayable=frozenset(entry.id for entry in sayable),
            conversation=tuple(policy.conversation) if policy else (),
            project_notes=() if policy and policy.is_guest else _list_project_notes(question),
            is_brief=is_brief,
        )
        said = [message.text for message in question.messages if message.person != profile.person and not is_brief]
        notable = [*sayable, *policy.list_entries("mediator")] if policy and is_brief else []
        read = [*(texts if draft.is_proposal else ()), *said]
        return await self._select_evidence(request, read, {entry.id for entry in notable})

    async def _select_evidence(self, request: MatchRequest, read: Sequence[str], notable: Set[str]) -> MatchRequest:
        """Add to a request the entries and choices nearest to its question, and to the other texts that are `read`.

        All that the twin has cited in the room is among them, since the mediator may repeat it. In a brief check, the
        note stands for what bears on the question, so the rest is what is nearest to the proposal. What is not
        `notable`, such as a secret or a fresh import, is in no note, and stays.
        """
        if self.selector is None:
            return request

        question = request.question
        searches = await self.selector.list_searches(question)
        updates = [id for passage in request.passages for id in passage.updates]
        ranking = [*updates, *await self.selector.rank([*searches, *join_searches(read)])]

        profile = request.profile
        entries = [*_list_superseded(profile, question.cited, updates), *restore_reasons(profile).current]
        choices = list(sort_by_ranking(profile.precedents, ranking))
        cited = {*question.cited, *(source.id for source in request.draft.heard)}
        selected = select_entries(entries, ranking, kept=cited)
        if request.is_brief:
            unnoted = {entry.id: estimate_tokens(entry) for entry in selected if entry.id not in notable}
            budget = min(_BRIEF_TOKENS, BUDGET_TOKENS - sum(unnoted.values()))
            ranking = [*updates, *await self.selector.rank(join_searches(read))]
            selected = select_entries(entries, ranking, budget, cited.union(unnoted))
        return request.replace(entries=selected, choices=choices)


def _spell_out(option: Option, question: RoomQuestion) -> Option:
    """Return a poll's option as it is judged. The one that keeps the plan stands for the lines that it keeps."""
    kept = question.briefing.quote_lines(question.project_context.ends) if option.keeps_plan else ()
    return option.replace(text="\n".join([option.text, *kept])) if kept else option


def _exclude_votes(profile: Profile, room: str) -> Profile:
    """Return the profile without the person's votes in a room. Their answers about limits stay."""
    prefix = f"room/{room}#"
    kept = {id: vote for id, vote in profile.decisions.items() if vote.answer or not vote.subject.startswith(prefix)}
    return profile.replace(decisions=kept)


def _select_for_mediator(policy: DisclosurePolicy, verdicts: Sequence[Verdict]) -> tuple[Source, ...]:
    """Return the wordings of the entries behind a veto or a low rating that the mediator may read."""
    cited: set[str] = set()
    for verdict in verdicts:
        if verdict.vetoes or verdict.is_against:
            cited.update(verdict.against, (veto.evidence_id for veto in verdict.vetoes))
    if policy.mode == "only_vote" or not cited:
        return ()

    readable = [*policy.list_entries("group"), *policy.list_entries("mediator")]
    return tuple(word_for_mediator(policy, entry) for entry in readable if entry.id in cited)


def _list_superseded(profile: Profile, cited: Sequence[str], updates: Sequence[str]) -> list[ProfileEntry]:
    """List the entries that a verdict needs although they are not current.

    One that was `cited` may since have been repeated, and one that `updates` a passage may only end a view.
    """
    superseded = {entry.id for entry in profile.entries if entry.superseded_at}.intersection(cited)
    repeated = [entry for entry in list_standing(profile) if entry.id in superseded] if superseded else []
    endings = [entry for id in updates if (entry := profile.by_id.get(id)) and entry.is_ending]
    return repeated + endings


def _list_cited_posts(policy: DisclosurePolicy, question: RoomQuestion, found: Sequence[Passage]) -> list[Passage]:
    """Return as passages the person's posts that their twin has cited, unless the search has `found` them."""
    cited = [post for post in policy.posts if post.id in question.cited]
    missed = [post for post in cited if not any(post.text in passage.evidence.quote for passage in found)]
    return [Passage(evidence=Evidence(id=post.id, source="context", quote=post.text, whose="own")) for post in missed]


def _list_project_notes(question: RoomQuestion) -> tuple[str, ...]:
    """List what the matcher is told of the project: its title and background, then notes and decisions in turn.

    Without a briefing, the notes are those that the question was asked with.
    """
    briefing = question.briefing
    notes = briefing.notes or question.context[::-1]
    decisions = [decision.describe() for decision in briefing.decisions]
    return (*question.context[-1:], *question.background, *interleave([notes, decisions]))
