"""How a twin judges options for its person. Debates, polls, recommendations and conflict checks all use `Judge`.

    gather the evidence -> the matcher rates each option's text -> code checks its facts -> one verdict for each

The *matcher* is `LlmMatcher` in `actors/representing/judging/llm.py`, whose prompt is `JUDGE_PROMPT` in
`actors/representing/judging/prompts.py`. Without an LLM, it is `offline/matching/matcher.py`. Beside this file,
`facts.py` compares times, costs, dishes and tasks with the person's hard limits, and `verdict.py` merges both results,
so that no LLM can overrule a veto that code has found.

`Twin.judge` in `actors/twin.py` is the main caller. The input and output types are in `parley/rooms/verdicts.py`.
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

# The sizes of a shortened ("brief") request: see `Judge.build_request`.
_BRIEF_TOKENS = 3_500  # of profile entries. With 2,500, `evals first-prompt --check` loses some that decide a verdict.
_BRIEF_SEARCHES = 2  # searches of the person's own texts, in addition to one for the question
_BRIEF_PASSAGE_CHARS = 2_500


def frame_question(question: RoomQuestion, draft: DraftToJudge) -> RoomQuestion:
    """Return the question with the draft's options as its lists, unless it already lists them all.

    The profile entries and appointments that apply are selected by a question's options. A debate's proposal is not
    among those, so it has to be put there before the disclosure policy is loaded.
    """
    if set(draft.options) <= set(question.options):
        return question
    lists = [OptionList(name="proposal", options=options) for options in batched(draft.options, MAX_OPTIONS)]
    return question.replace(lists=lists)


@dataclass(frozen=True)
class Judge:
    """Gives one person's verdicts (ratings and vetoes) on options, from their profile, calendar and own texts.

    Attributes:
        matcher: Rates the text of each option. It is an LLM, or word patterns if there is none.
        fold: The twin's state. It says which of the person's words are withdrawn, and so must not be used.
        load_namespace: Loads the search index of the person's messages and documents. With None, those are not used.
        selector: Ranks profile entries, so that the most relevant fit in the prompt. With None, all are passed on.
        for_owner: The verdicts are advice to the person, so an `LlmError` is raised. Otherwise they are for a room, and
            after an `LlmError` only code checks the options' facts.
        sure_to_settle: How sure the twin must be, in percent, to agree to a proposal on its person's behalf.
    """

    matcher: OptionMatcher
    fold: ProfileFold
    load_namespace: LoadNamespace | None = None
    selector: EntrySelector | None = None
    for_owner: bool = False
    sure_to_settle: int = Thresholds().settle

    async def judge(self, policy: DisclosurePolicy, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        """Return the twin's verdicts on a room's draft, with their private reasons, which the caller must remove.

        For a debate's proposal, the response also says whether the twin would agree on its person's behalf, and which
        profile entries against the proposal the mediator may read.

        The person's own votes in this room are not used as evidence. So a vote does not change the prompt, and the LLM
        cache can answer a repeated call.

        Args:
            policy: The disclosure policy, loaded for `frame_question(question, draft)`.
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
        """Return verdicts on a draft's options for use outside a room, as in a recommendation or a conflict check.

        `profile` must already be narrowed to the entries that apply to `frame_question(question, draft)`.
        """
        response = await self._respond(await self.build_request(profile, question, draft))
        return response.check

    async def _respond(self, request: MatchRequest) -> ResponseToDraft:
        """Have the matcher (usually an LLM) rate the options and code check their facts, and merge the verdicts.

        The "No" of a yes/no question is not sent to the matcher: its verdict is the opposite of that on "Yes". If an
        option has unassigned tasks, the result also says how much work the person can take on.
        """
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
        """Run the matcher (usually an LLM), and return its result with None, or a fallback with the kind of failure.

        In the fallback, each hard limit that only the matcher could have checked becomes a doubt, so that the person is
        asked about it. For a debate's proposal the fallback is empty, and the debate handles the failure.

        Raises:
            LlmError: The matcher failed, and `for_owner` is set.
        """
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
        """Gather the evidence for judging a draft: the person's profile entries and texts, and the project's notes.

        To save tokens, the request is shortened (`is_brief`) if the twin has already picked the relevant entries for
        its note to the mediator, which `draft.heard` holds. It is never shortened for a twin that may agree on its
        person's behalf.

        Args:
            policy: The disclosure policy in a room, or None outside one.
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
        """Add to a request the most relevant profile entries that fit in a prompt, and the person's past choices.

        Entries that the twin has cited in the room are always included, since the mediator may repeat them. A shortened
        request (`is_brief`) relies on those for the question, and otherwise prefers entries near the proposal.

        Args:
            read: Texts to rank the entries by, in addition to the question: the proposal and the others' messages.
            notable: The IDs of the entries that could have been in the twin's note to the mediator. Shortening drops
                only these. Any other, such as a secret, never had the chance to be picked for the note.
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
    """Return a poll's option with the text that the judging LLM should read.

    "Keep it as it is" says nothing by itself, so the lines of the project's plan that it would keep are appended to its
    text. Any other option is returned unchanged.
    """
    kept = question.briefing.quote_lines(question.project_context.ends) if option.keeps_plan else ()
    return option.replace(text="\n".join([option.text, *kept])) if kept else option


def _exclude_votes(profile: Profile, room: str) -> Profile:
    """Return the profile without the person's votes in this room.

    Their answers to whether an option is possible despite a limit are kept.
    """
    prefix = f"room/{room}#"
    kept = {id: vote for id, vote in profile.decisions.items() if vote.answer or not vote.subject.startswith(prefix)}
    return profile.replace(decisions=kept)


def _select_for_mediator(policy: DisclosurePolicy, verdicts: Sequence[Verdict]) -> tuple[Source, ...]:
    """Return the profile entries behind the twin's vetoes and ratings below 2, worded for the mediator.

    They tell the mediator what to revise. Entries that it may not hear are left out, and the result is empty if the
    twin may only vote.
    """
    cited: set[str] = set()
    for verdict in verdicts:
        if verdict.vetoes or verdict.is_against:
            cited.update(verdict.against, (veto.evidence_id for veto in verdict.vetoes))
    if policy.mode == "only_vote" or not cited:
        return ()

    readable = [*policy.list_entries("group"), *policy.list_entries("mediator")]
    return tuple(word_for_mediator(policy, entry) for entry in readable if entry.id in cited)


def _list_superseded(profile: Profile, cited: Sequence[str], updates: Sequence[str]) -> list[ProfileEntry]:
    """List the profile entries that are no longer current, but that the judging LLM still needs to see.

    Args:
        cited: The IDs of the entries that the twin has cited in the room. One is listed if a later entry has replaced
            it by merely saying the same again.
        updates: The IDs of the entries that correct the retrieved texts. One is listed if it only ends an earlier view,
            as "I am not vegan any more" does.
    """
    superseded = {entry.id for entry in profile.entries if entry.superseded_at}.intersection(cited)
    repeated = [entry for entry in list_standing(profile) if entry.id in superseded] if superseded else []
    endings = [entry for id in updates if (entry := profile.by_id.get(id)) and entry.is_ending]
    return repeated + endings


def _list_cited_posts(policy: DisclosurePolicy, question: RoomQuestion, found: Sequence[Passage]) -> list[Passage]:
    """Return the person's project posts that their twin has cited in the room, as evidence for a verdict.

    A post is skipped if one of the passages already `found` by the search contains it.
    """
    cited = [post for post in policy.posts if post.id in question.cited]
    missed = [post for post in cited if not any(post.text in passage.evidence.quote for passage in found)]
    return [Passage(evidence=Evidence(id=post.id, source="context", quote=post.text, whose="own")) for post in missed]


def _list_project_notes(question: RoomQuestion) -> tuple[str, ...]:
    """List the project's context for the prompt that judges options, most important first.

    The title, description and budgets come first, and then notes and decisions alternate. The notes are the current
    ones in `question.briefing`, or else those stored with the question when it was asked.
    """
    briefing = question.briefing
    notes = briefing.notes or question.context[::-1]
    decisions = [decision.describe() for decision in briefing.decisions]
    return (*question.context[-1:], *question.background, *interleave([notes, decisions]))
