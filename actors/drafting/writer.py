"""Write a draft: select what its writer may read, run the job, and put the result into lines."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from actors.drafting.interface import DraftMaterial, Outline
from actors.drafting.llm import outline_with_llm
from actors.drafting.offline import outline_offline
from actors.matching.llm.suggestions import MAX_RIVAL_IDEAS
from actors.matching.offline.checks import screen_option
from actors.matching.proposals import select_candidates
from actors.profile.disclosure import DisclosurePolicy
from actors.voting.evaluation import Evaluator
from actors.voting.evidence import list_match_options
from parley.context_checks import keeps_context
from parley.drafts import DraftTopic, PositionDraft, split_lines
from parley.llm.job import Job
from parley.matching import MatchOption, MatchRequest
from parley.messages import MAX_COMMENT_LENGTH, Source
from parley.options import Choice
from parley.ports import ChatModel
from parley.profile.entries import Profile, ProfileEntry
from parley.text.words import split_words

DRAFT = Job("debate", llm=outline_with_llm)


@dataclass(frozen=True)
class DraftWriter:
    """Drafts one person's positions. It never sees their scores, which may rest on sensitive entries."""

    evaluator: Evaluator
    model: ChatModel | None

    async def write(self, policy: DisclosurePolicy, topic: DraftTopic) -> PositionDraft:
        """Return a draft, which has no text if nothing bears on the question. Raises RetrievalError and LlmError."""
        request = await self._build_request(policy, topic)
        if not request.profile.entries:
            return PositionDraft()
        topic = topic.replace(idea_limits=self._limit_ideas(topic))
        material = DraftMaterial(request, topic.idea_limits)
        outline = await DRAFT.run(self.model, material) if self.model else await outline_offline(material)

        ideas = _word_ideas(outline, topic, request.replace(profile=policy.profile))
        stated = {entry.id: _word_entry(entry, request.profile.timezone, ideas) for entry in outline.stated}
        return PositionDraft(
            text=_lay_out(outline.paragraphs, [*stated.values(), *ideas]),
            stated=tuple(Source(id=id, text=line) for id, line in stated.items()),
            cited=outline.cited,
            read=tuple(sorted({entry.id for entry in outline.read})),
        )

    def _limit_ideas(self, topic: DraftTopic) -> dict[str, int]:
        """An LLM drafts no more rival ideas than it would propose itself. The person may add others."""
        limits = dict(topic.idea_limits)
        for issue in topic.proposal.issues:
            if self.model and issue.name in limits and not issue.picks_several:
                limits[issue.name] = min(limits[issue.name], MAX_RIVAL_IDEAS)
        return limits

    async def _build_request(self, policy: DisclosurePolicy, topic: DraftTopic) -> MatchRequest:
        whole = policy.profile
        entries = tuple(policy.list_draftable())
        profile = Profile(person=whole.person, name=whole.name, timezone=whole.timezone, entries=entries)
        options: list[MatchOption] = []
        for issue in topic.proposal.issues:
            if issue.concerns(profile.person):
                options += list_match_options(issue)
        evaluator = replace(self.evaluator.restrict(policy), for_owner=True, load_namespace=None)
        return await evaluator.build_request(profile, topic.proposal, options)


def _word_entry(entry: ProfileEntry, timezone: str, ideas: list[str]) -> str:
    """Use the person's sentence, unless it would release a typed value that says more than the sentence does.

    If one of the lines with `ideas` already quotes it, that line stands for it.
    """
    words, description = entry.quote, entry.value.describe(timezone)
    if entry.is_term and not set(split_words(description)) <= set(split_words(words)):
        words = description
    line = " ".join(words.split())
    return next((idea for idea in ideas if line.rstrip(".") in idea), line)


def _word_ideas(outline: Outline, topic: DraftTopic, request: MatchRequest) -> list[str]:
    """Return a line for each new idea that breaks no rule of the project and no constraint in the request's profile."""
    lines = []
    for issue, ideas in outline.ideas.items():
        for idea in select_candidates(request, issue, ideas, topic.idea_limits[issue], screen_option).candidates:
            choice = Choice(issue=issue, candidates=(idea,))
            if keeps_context(topic.proposal, [choice]):
                lines.append(topic.format_idea(issue, idea))
    return lines


def _lay_out(paragraphs: Sequence[str], lines: Sequence[str]) -> str:
    """Set paragraphs apart. Leave out repetitions, and whole lines that would make the text too long to send."""
    text = ""
    for line in dict.fromkeys(split_lines("\n".join([*paragraphs, *lines]))):
        if len(text) + len(line) <= MAX_COMMENT_LENGTH:
            text += f"{line}\n\n" if line in paragraphs else f"{line}\n"
    return text.strip()
