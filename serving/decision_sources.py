"""Select the standing decisions that a room reads."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from itertools import chain, zip_longest

from graph.decisions import ProjectLog
from graph.succession import END_OF_TIME
from parley.context import DecisionSource
from parley.decisions import LoggedDecision
from parley.proposals import Proposal

_MATCHES_PER_QUERY = 12
_MAX_CHARACTERS = 12_000  # Half of what the LLM reads as context.
_MAX_QUOTE_CHARS = 400
_MAX_NAMED_CHARS = 200


@dataclass(frozen=True)
class DecisionQuery:
    """What a room asks of the log.

    Attributes:
        texts: Each is searched alone, so that every item of a plan meets its own decisions.
        cited: The IDs of decisions to include for as long as they stand.
        absent: The members who have no vote in the room.
        room: The room's ID. Its own earlier results are ignored.
        first_version: The room of a plan's first version. No version binds another.
        with_unsettled: Include draws, guesses and provisional results, which a question can replace.
    """

    texts: Sequence[str]
    cited: Collection[str] = ()
    absent: Collection[str] = ()
    room: str = ""
    first_version: str | None = None
    with_unsettled: bool = False


def list_search_texts(proposal: Proposal) -> list[str]:
    """Return a question with the options that it does not name, or a plan's title and each of its items."""
    if proposal.plan:
        return [proposal.issues[0].name, *(each.description for each in proposal.plan.items)]
    unnamed = [each for each in proposal.list_labels() if each.casefold() not in proposal.question.casefold()]
    return [" ".join([proposal.question, *unnamed])]


async def select_sources(log: ProjectLog, query: DecisionQuery) -> list[DecisionSource]:
    """Return the decisions of rooms that best match, with their items, oldest first. Raises RetrievalError."""
    sources = {}
    for decision in log.succession.list_decisions(END_OF_TIME):
        plan = log.succession.entries[decision.id].first_version
        is_own_plan = plan is not None and plan == query.first_version
        if decision.room_id and not is_own_plan and (decision.binding or query.with_unsettled):
            sources[decision.id] = _cite(decision, log, query)
    ranked = list(reversed(sources))
    if len(sources) > _MATCHES_PER_QUERY or _measure([*chain(*sources.values())]) > _MAX_CHARACTERS:
        matches = [await _search(log, text, sources) for text in query.texts]
        ranked = list(filter(None, chain(*zip_longest(*matches))))
    selected, left = set(query.cited), _MAX_CHARACTERS
    for position, id in enumerate(dict.fromkeys(ranked)):
        if position < len(query.texts) or _measure(sources[id]) <= left:  # Each text gets at least its best match.
            selected.add(id)
            left -= _measure(sources[id])
    return [each for id, own in sources.items() if id in selected for each in own]


async def _search(log: ProjectLog, text: str, among: Collection[str]) -> list[str]:
    found = await log.search(text, END_OF_TIME, 2 * _MATCHES_PER_QUERY)
    return [each.id for each in found if each.id in among][:_MATCHES_PER_QUERY]


def _measure(sources: Sequence[DecisionSource]) -> int:
    return sum(len(each.quote) for each in sources)


def _cite(decision: LoggedDecision, log: ProjectLog, query: DecisionQuery) -> list[DecisionSource]:
    """Cite a decision as a whole, and each item that still stands."""
    entry = log.succession.entries[decision.id]
    entry = entry.replace(decision=entry.decision.replace(supersedes=decision.supersedes))
    quotes: dict[int | None, str] = {None: entry.describe()}
    if decision.items:
        quotes[None] = f"{decision.question[:_MAX_NAMED_CHARS]} (the result as a whole)"
    for position, item in enumerate(entry.decision.items):
        if item in decision.items:
            quotes[position] = entry.describe(position)
    is_protected = not set(entry.voters).isdisjoint(query.absent)
    return [
        DecisionSource(
            source=decision.id,
            origin="verdict",
            quote=" ".join(quote.split())[:_MAX_QUOTE_CHARS],
            entry=entry,
            item=item,
            is_protected=is_protected,
        )
        for item, quote in quotes.items()
    ]
