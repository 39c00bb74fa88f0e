"""Outline a position with one LLM call."""

from collections.abc import Mapping
from functools import partial

from pydantic import Field

from actors.drafting.interface import DraftMaterial, Outline
from actors.matching.llm.context import (
    DATA_ONLY,
    build_messages,
    number_items,
    present_option,
    select_entries,
    select_project_notes,
)
from parley.drafts import build_idea
from parley.llm.answers import ask_and_read, require_numbers
from parley.options import Candidate
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry
from parley.profile.facts import Knowledge
from parley.records import Value
from parley.text.words import split_words

PROMPT = f"""\
A group is deciding a `question`. Draft one member's position from the numbered `evidence` about them. They will read \
it, and may send it to the group under their name. The group learns nothing else of their view, so make it complete: \
keep every figure, example, condition and caveat that bears on the question or on carrying it out, and be as firm or \
as unsure as they are. Invent no view, reason, concession or promise. Leave out other topics, and health, personal \
money and opinions of people.
Write a message to colleagues: in the first person, in the language of the question, in plain, connected sentences \
close to their own `words`, each point once, at most 350 words in all. The four texts become its paragraphs, without \
headings, so each must say by itself what kind of statement it is.
- based_on: the numbers of all evidence that you use.
- want: what I want and what I oppose, and how firmly. If I object but would not block, or am undecided, say so here.
- why: my reasons, with the facts and examples that I know. Give each fact a sentence that can be quoted alone.
- doubts: what speaks against my view, what I grant the other side, what I am unsure of, and my open questions.
- could_accept: what I would settle for, and on what condition. Word it as a concession ("I could also accept ... \
if ..."), never as a demand. What I ask for in any case belongs in `want`.
- attach: the numbers of the `attachable` evidence that bears on the question, whichever side it helps. Code adds each \
as a line, so do not repeat it.
- ideas: only for the issues in `max_ideas`. Each is one concrete answer that the evidence supports, that keeps the \
terms of the question and that is not among the `options`. Best first; one is often enough. If several items are to be \
chosen, each is an idea. Never invent a local venue.
Leave a field empty if the evidence says nothing for it, and all of them if none of it bears on the question.
{DATA_ONLY}"""


class DraftedIdea(Value):
    """A new option."""

    issue: str = Field(description="A key of `max_ideas`")
    label: str = Field(description="Its plain name, in at most eight words")
    details: str = Field(
        default="", description="Only if the label is not enough: what exactly is done, in two sentences. No reasons"
    )


class DraftedPosition(Value):
    """One person's position."""

    based_on: tuple[int, ...] = ()
    want: str = ""
    why: str = ""
    doubts: str = ""
    could_accept: str = ""
    attach: tuple[int, ...] = ()
    ideas: tuple[DraftedIdea, ...] = ()


async def outline_with_llm(model: ChatModel, material: DraftMaterial) -> Outline:
    """Write a position in the person's voice. Raises LlmError."""
    request = material.request
    question = request.question or request.plan_title
    topic = " ".join([question, *(each.candidate.description for each in request.options)])
    evidence = number_items(select_entries(request, request.profile.current, topic, with_quotes=True))
    entries = {number: each.entry for number, each in evidence.items() if each.entry}
    data = {
        "evidence": {number: each.fields for number, each in evidence.items()},
        "attachable": [number for number, entry in entries.items() if _needs_own_line(entry)],
        "project_notes": select_project_notes(request),
        "question": question,
        "options": [present_option(each, request.timezone) for each in request.options],
        "max_ideas": dict(material.idea_limits),
    }
    read = partial(_read_position, material, entries)
    return await ask_and_read(model, build_messages(PROMPT, request, data), DraftedPosition, read)


def _read_position(material: DraftMaterial, entries: Mapping[int, ProfileEntry], answer: DraftedPosition) -> Outline:
    """An idea for an issue that takes none is one too many, and is left out."""
    require_numbers((*answer.based_on, *answer.attach), entries, "evidence")
    ideas = dict[str, list[Candidate]]()
    for issue in material.idea_limits:
        own = [each for each in answer.ideas if split_words(each.issue) == split_words(issue)]
        ideas[issue] = [build_idea(each.label, each.details) for each in own if each.label.strip(" .")]
    return Outline(
        paragraphs=[" ".join(each.split()) for each in (answer.want, answer.why, answer.doubts, answer.could_accept)],
        stated=[entry for number, entry in entries.items() if number in answer.attach and _needs_own_line(entry)],
        ideas=ideas,
        cited=tuple(entry.id for number, entry in entries.items() if number in answer.based_on),
        read=list(entries.values()),
    )


def _needs_own_line(entry: ProfileEntry) -> bool:
    """Code applies conditions, offers, prices and closures. A twin can quote any other fact from the prose."""
    if isinstance(entry.value, Knowledge):
        return bool(entry.value.typed_values)
    return entry.is_term
