"""Propose options for an open issue with an LLM."""

from pydantic import Field

from actors.matching.llm.context import (
    DATA_ONLY,
    ask_model,
    may_be_repeated,
    number_items,
    select_entries,
    select_evidence,
    select_project_notes,
)
from actors.matching.proposals import select_candidates
from parley.attributes import Category, OptionAttributes
from parley.candidates import build_candidate
from parley.matching import MatchRequest, Screen, Suggestions
from parley.options import Candidate
from parley.ports import ChatModel
from parley.records import Value

SUGGEST_PROMPT = f"""\
You propose options for an open issue on behalf of one person, best first, at most `limit`.
Each is one concrete answer to the issue that keeps the terms of the question and the person's hard constraints, and \
differs from the existing options. Prefer what the numbered evidence shows that they like, and use world knowledge.
A destination is a named place, a gift one thing that can be bought or made, and each item of a set (a dish, a \
field of a form) an option of its own. Never invent a local venue: name its kind.
A label is the plain common name of the thing, in the language of the question. It says nothing about the person. \
If it means the same as one `proposed_by_others`, copy that label exactly.
{DATA_ONLY}"""

PROPOSE_PROMPT = f"""\
A person asks you a `question`. Write at most `limit` proposals that differ in substance, best first. Each is a \
complete answer that they could act on. Build it from the `project_notes` and from what the numbered `evidence` shows \
that they value, with world knowledge. Keep their hard constraints and what the project has settled. Invent no fact \
about them or the project, and no local venue.
- label: a title that tells it from the others.
- proposal: one to three sentences, in the language of the question, that say concretely what to do and how. Give no \
reasons: those are added later. Never name a food or an obstacle that it avoids, because code would \
take it to be included.
- notes: the numbers of the project notes that it builds on.
{DATA_ONLY}"""

MAX_LABEL_CHARS = 80
_MAX_PROPOSAL_CHARS = 800


class Idea(Value):
    """One proposed option."""

    label: str = Field(description="At most eight words")
    categories: tuple[Category, ...] = ()
    contains: tuple[str, ...] = Field(
        default=(), description="Allergens, meats or demands that it certainly has, in English"
    )


class Ideas(Value):
    """Proposed options, best first."""

    ideas: tuple[Idea, ...] = ()


class FullIdea(Idea):
    """One worked-out proposal."""

    proposal: str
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
    answer = await ask_model(model, PROPOSE_PROMPT, request, data, FullIdeas)
    candidates, cited = [], {}
    for idea in answer.ideas:
        if _is_short(idea.label):
            candidate = _convert_idea(idea).replace(facts=(idea.proposal.strip()[:_MAX_PROPOSAL_CHARS],))
            candidates.append(candidate)
            cited.setdefault(candidate.id, [notes[number] for number in idea.notes if number in notes])
    return select_candidates(request, issue, candidates, limit, screen).replace(notes=cited)


async def suggest_options(
    model: ChatModel, screen: Screen, request: MatchRequest, issue: str, limit: int
) -> Suggestions:
    """Propose at most `limit` options. For a room, the LLM sees only the typed values of entries that may be named.

    Args:
        screen: Checks an idea against the person's constraints, by the tables.
        issue: The name of the issue to propose candidates for.

    Raises:
        LlmError: The model failed.
    """
    if request.for_owner:
        sources = select_evidence(request, request.options)
    else:
        nameable = [entry for entry in request.profile.current if may_be_repeated(entry, request.nameable)]
        sources = select_entries(request, nameable, f"{issue} {request.question}", with_quotes=False)
    data = {
        "evidence": number_items([source.fields for source in sources]),
        "question": request.question,
        "issue": issue,
        "existing_options": [option.candidate.label for option in request.options],
        "limit": limit,
        **({"proposed_by_others": request.proposed} if request.proposed else {}),
        **({"project": request.background} if request.background else {}),
    }
    answer = await ask_model(model, SUGGEST_PROMPT, request, data, Ideas)
    candidates = (_convert_idea(idea) for idea in answer.ideas if _is_short(idea.label))
    return select_candidates(request, issue, candidates, limit, screen)


def _convert_idea(idea: Idea) -> Candidate:
    contains = tuple(filter(_is_short, idea.contains))[:10]
    return build_candidate(idea.label, OptionAttributes(categories=idea.categories, contains=contains))


def _is_short(text: str) -> bool:
    return 0 < len(text.strip()) <= MAX_LABEL_CHARS
