"""The `consolidate` job: an LLM reads entries as numbered lines, and answers with numbers.

The docstrings of the response's models are part of the prompt.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from actors.knowing.consolidation.lines import EntryLine
from actors.knowing.consolidation.prompts import CONSOLIDATION_PROMPT
from parley.events.twin import EntriesLinked
from parley.llm.answers import ask, compose_prompt
from parley.llm.job import Job
from parley.llm.masking import mask_messages
from parley.ports import ChatModel
from parley.profile.categories import EntryCategory, parse_category
from parley.records import Value


class LinePair(Value):
    """The numbers of two lines."""

    earlier: int | None = None
    later: int | None = None


class FiledLines(Value):
    """A category, and the numbers of its lines."""

    category: str = ""
    lines: tuple[int, ...] = ()


class Consolidation(Value):
    """How the lines relate."""

    ends: tuple[LinePair, ...] = ()
    repeats: tuple[LinePair, ...] = ()
    categories: tuple[FiledLines, ...] = ()


class FoundLinks(NamedTuple):
    """The `links` that an LLM has found, and the `categories` that it gave to entries, by ID."""

    links: list[EntriesLinked]
    categories: dict[str, EntryCategory]


async def _consolidate_with_llm(model: ChatModel, lines: Sequence[EntryLine]) -> FoundLinks:
    """Ask how the lines, oldest first, relate. A wrong number or category is left out, and the rest counts."""
    numbered = dict(enumerate(lines, 1))
    request = "\n".join(line.render(number) for number, line in numbered.items())
    answer = await ask(model, mask_messages(compose_prompt(CONSOLIDATION_PROMPT, request)), Consolidation)

    categories: dict[str, EntryCategory] = {}
    for filed in answer.categories:
        if category := parse_category(filed.category):
            categories |= {numbered[number].id: category for number in filed.lines if number in numbered}
    return FoundLinks(list(_read_links(answer, numbered)), categories)


def _read_links(answer: Consolidation, lines: dict[int, EntryLine]) -> Iterator[EntriesLinked]:
    """Yield one link for each pair of lines that exist, are in order, and include a new one.

    The repetition of a restricted line counts in either order, since it would otherwise be spoken.
    """
    for pair in dict.fromkeys([*answer.ends, *answer.repeats]):
        if pair.earlier not in lines or pair.later not in lines or pair.earlier == pair.later:
            continue

        earlier = lines[min(pair.earlier, pair.later)]
        later = lines[max(pair.earlier, pair.later)]
        relation = "repeats" if pair in answer.repeats else "ends"
        repeats_restricted = relation == "repeats" and (earlier.is_restricted or later.is_restricted)
        if (earlier.is_new or later.is_new) and (pair.earlier < pair.later or repeats_restricted):
            yield EntriesLinked(earlier=earlier.id, later=later.id, relation=relation)


CONSOLIDATE = Job("extract", llm=_consolidate_with_llm, cached=False)
