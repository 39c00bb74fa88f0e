"""Propose options for an open issue with an LLM."""

from collections import defaultdict

from actors.matching.llm.context import (
    DATA_ONLY,
    PromptEvidence,
    build_messages,
    may_be_repeated,
    number_items,
    select_entries,
    select_evidence,
    select_project_notes,
)
from actors.matching.proposals import select_candidates
from parley.llm.answers import ask_and_read, require_numbers
from parley.llm.ideas import WORDING_RULES, Idea, Ideas
from parley.matching import MatchRequest, Screen, Suggestions
from parley.ports import ChatModel
from parley.records import Value

SUGGEST_PROMPT = f"""\
You propose options for an open issue on behalf of one person: their own ideas, best first, at most `limit`.
Each is one concrete answer to the issue that keeps the terms of the question and of the `project`, keeps the person's \
hard constraints, and differs from the existing options. Propose only what the `evidence` shows they want or would \
like, and nothing if it does not bear on the issue. Add no measure or figure that they did not give.
If the issue `is_a_set`, each item (a dish, a field of a form) is an option of its own. Otherwise only one wins, \
so measures that they want together are one option. A `text` has up to three sentences, and says nothing about the \
person. If an option means the same as one `proposed_by_others`, copy that label exactly.
{WORDING_RULES}
{DATA_ONLY}"""

PROPOSE_PROMPT = f"""\
A person asks you a `question`. Write at most `limit` proposals that differ in substance, best first. Each is a \
complete answer that they could act on. Build it from the `project_notes` and from what the numbered `evidence` shows \
that they value, with world knowledge. Keep their hard constraints and what the project has settled. Invent no fact \
about them or the project, and no local venue.
- label: a title that tells it from the others.
- text: one to three sentences, in the language of the question, that say concretely what to do and how. Give no \
reasons: those are added later. Never name a food or an obstacle that it avoids, because code would \
take it to be included.
- notes: the numbers of the project notes that it builds on.
{DATA_ONLY}"""

_MAX_PROPOSAL_CHARS = 800
MAX_RIVAL_IDEAS = 2  # of one person for one choice, so that an LLM rates those of four in one call


class FullIdea(Idea):
    """One worked-out proposal."""

    text: str
    notes: tuple[int, ...] = ()


class FullIdeas(Value):
    """Proposals, best first."""

    ideas: tuple[FullIdea, ...] = ()


async def write_proposals(
    model: ChatModel, screen: Screen, request: MatchRequest, issue: str, limit: int
) -> Suggestions:
    """Like `suggest_options`, but in sentences. They rest on private evidence, and are for the owner alone."""
    notes = number_items(select_project_notes(request))
    data = {
        "evidence": number_items([source.fields for source in select_evidence(request, request.options)]),
        "project_notes": notes,
        "question": request.question,
        "limit": limit,
    }

    def read(answer: FullIdeas) -> Suggestions:
        candidates, cited = [], {}
        for idea in answer.ideas:
            require_numbers(idea.notes, notes, "project note")
            candidate = idea.replace(text="").to_candidate().replace(facts=(idea.text.strip()[:_MAX_PROPOSAL_CHARS],))
            candidates.append(candidate)
            cited.setdefault(candidate.id, [notes[number] for number in idea.notes])
        return select_candidates(request, issue, candidates, limit, screen).replace(notes=cited)

    return await ask_and_read(model, build_messages(PROPOSE_PROMPT, request, data), FullIdeas, read)


async def suggest_options(
    model: ChatModel, screen: Screen, request: MatchRequest, issue: str, limit: int
) -> Suggestions:
    """Propose at most `limit` options. For a room, the LLM sees only what is disclosed. Without any, it is not asked.

    Args:
        screen: Checks an idea against the person's constraints, by the tables.
        issue: The name of the issue to propose candidates for.

    Raises:
        LlmError: The model failed.
    """
    sources = select_evidence(request, request.options) if request.for_owner else _select_disclosed(request, issue)
    if not (sources or request.for_owner):
        return Suggestions(candidates=())
    if not (request.picks_several or request.for_owner):
        limit = min(limit, MAX_RIVAL_IDEAS)
    data = {
        "evidence": number_items([source.fields for source in sources]),
        "project": request.background,
        "question": request.question,
        "issue": issue,
        "is_a_set": request.picks_several,
        "existing_options": [option.candidate.label for option in request.options],
        "limit": limit,
        **({"proposed_by_others": request.proposed} if request.proposed else {}),
    }
    ideas = await ask_and_read(model, build_messages(SUGGEST_PROMPT, request, data), Ideas, Ideas.list_candidates)
    read = sorted({id for source in sources for id in source.ids})
    return select_candidates(request, issue, ideas, limit, screen).replace(read=read)


def _select_disclosed(request: MatchRequest, issue: str) -> list[PromptEvidence]:
    """Return the words that may be repeated, and the typed values of the entries that may be named."""
    ids = defaultdict[str, list[str]](list)
    for source in request.sources:
        ids[source.text].append(source.id)
    words = [PromptEvidence(tuple(each), {"words": text}) for text, each in ids.items()]
    nameable = [entry for entry in request.profile.current if may_be_repeated(entry, request.nameable)]
    return [*select_entries(request, nameable, f"{issue} {request.question}", with_quotes=False), *words]
