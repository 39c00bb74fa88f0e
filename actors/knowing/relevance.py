"""What an LLM adds to `actors.knowing.selection`: searches beforehand, and a shortlist afterwards."""

from collections.abc import Awaitable, Callable, Mapping, Sequence

from actors.knowing.prompts import SEARCHES_PROMPT, SHORTLIST_PROMPT
from parley.errors import LlmTooLarge
from parley.llm.answers import ask, ask_and_read, compose_prompt, get_numbered
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry
from parley.profile.lines import add_date, sort_by_date
from parley.records import Value

_MIN_ENTRIES = 20


async def ask_with_fitting[Answer](
    ask_about: Callable[[Sequence[ProfileEntry]], Awaitable[Answer]], selected: Sequence[ProfileEntry]
) -> Answer:
    """Ask about the selected entries, and about their better half for as long as the model's context is too small."""
    try:
        return await ask_about(selected)
    except LlmTooLarge:
        if len(selected) <= _MIN_ENTRIES:
            raise
    return await ask_with_fitting(ask_about, selected[: len(selected) // 2])


class WrittenSearches(Value):
    """Searches in a person's profile."""

    searches: tuple[str, ...] = ()


async def _write_searches(model: ChatModel, question: str, options: Sequence[str]) -> Sequence[str]:
    """Have the LLM write searches for a question. It sees nothing of the person."""
    messages = compose_prompt(SEARCHES_PROMPT, {"question": question, "options": options})
    return (await ask(model, messages, WrittenSearches)).searches


WRITE_SEARCHES = Job("assist", llm=_write_searches)


class EntryShortlist(Value):
    """The entries that bear on a question, the most decisive first."""

    bearing: tuple[int, ...]


async def shortlist_entries(
    model: ChatModel, question: Mapping[str, object], entries: Sequence[ProfileEntry], prompt: str = SHORTLIST_PROMPT
) -> list[ProfileEntry]:
    """Have the LLM pick, by their wordings, the entries that bear on a `question`, the most decisive first."""
    oldest_first = sort_by_date(entries)
    wordings = {number: add_date(entry.wording, entry, "UTC") for number, entry in enumerate(oldest_first, 1)}

    def read(answer: EntryShortlist) -> list[ProfileEntry]:
        """Resolve the numbers to their entries. Raises ValueError for an unknown one."""
        return [get_numbered(oldest_first, number, "entry") for number in dict.fromkeys(answer.bearing)]

    messages = compose_prompt(prompt, {**question, "entries": wordings})
    return await ask_and_read(model, messages, EntryShortlist, read)


SHORTLIST = Job("speak", llm=shortlist_entries)
"""Cuts a selection down to a brief or a statement, whose reader must get only what bears on the question."""
