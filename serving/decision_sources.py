"""Select the standing decisions that a room reads."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, islice, zip_longest

from parley.context import DecisionSource
from parley.decisions import LogEntry, LoggedDecision
from parley.proposals import Proposal
from parley.succession import END_OF_TIME, LinkedDecision
from serving.decision_log import ProjectLog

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
    return [add_unnamed(proposal.question, proposal.list_labels())]


def add_unnamed(question: str, labels: Iterable[str]) -> str:
    """Return a question, followed by the labels that it lacks."""
    return " ".join([question, *(each for each in labels if each.casefold() not in question.casefold())])


async def select_sources(log: ProjectLog, query: DecisionQuery) -> list[DecisionSource]:
    """Return the decisions of rooms that best match, with their items, oldest first. Raises RetrievalError."""
    newest = await log.list_held(END_OF_TIME, _MATCHES_PER_QUERY + 1)
    ranked = list(_cite_standing(newest, query)) if len(newest) <= _MATCHES_PER_QUERY else None
    if ranked is None or _measure([*chain(*ranked)]) > _MAX_CHARACTERS:
        found = [await log.search_standing(text, 2 * _MATCHES_PER_QUERY) for text in query.texts]
        matches = [islice(_cite_standing(each, query), _MATCHES_PER_QUERY) for each in found]
        ranked = list(filter(None, chain(*zip_longest(*matches))))
    selected, left = dict[str, list[DecisionSource]](), _MAX_CHARACTERS
    for position, (id, sources) in enumerate({each[0].source: each for each in ranked}.items()):
        if position < len(query.texts) or _measure(sources) <= left:  # Each text gets at least its best match.
            selected[id] = sources
            left -= _measure(sources)
    cited = _cite_standing(await log.find(set(query.cited).difference(selected)), query)
    return sorted(chain(*cited, *reversed(selected.values())), key=lambda each: each.entry.decision.valid_at)


def _cite_standing(found: Iterable[LinkedDecision], query: DecisionQuery) -> Iterator[list[DecisionSource]]:
    """Yield the sources of each decision of another room that would stand without the asking room."""
    for linked in found:
        later = [each for each in linked.later if each.entry.decision.room_id != query.room]
        decision, plan = linked.replace(later=later).resolve(), linked.entry.first_version
        is_own = decision.room_id == query.room or (plan is not None and plan == query.first_version)
        if decision.room_id and not (is_own or decision.invalid_at) and (decision.binding or query.with_unsettled):
            yield _cite(decision, linked.entry, query)


def _measure(sources: Sequence[DecisionSource]) -> int:
    return sum(len(each.quote) for each in sources)


def _cite(decision: LoggedDecision, entry: LogEntry, query: DecisionQuery) -> list[DecisionSource]:
    """Cite a decision as a whole, and each item that still stands."""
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
            origin="result",
            quote=" ".join(quote.split())[:_MAX_QUOTE_CHARS],
            entry=entry,
            item=item,
            is_protected=is_protected,
        )
        for item, quote in quotes.items()
    ]
