"""Decide which of the LLM's statements to add, and which offline entries they replace."""

from collections.abc import Iterable, Mapping, Sequence

from actors.profile.citations import spans_overlap
from actors.profile.fold import ProfileFold
from parley.events.twin import PreferenceStated
from parley.journal import Episode, select
from parley.profile.entries import Statement


class StatementMerger:
    """Merges a second reading into a profile. What the person has decided always wins.

    An entry that they corrected or removed blocks its subject everywhere. It also blocks its
    quote, which the LLM might word differently, unless they only confirmed it.
    """

    def __init__(self, fold: ProfileFold, events: Sequence[Episode]) -> None:
        stated = {str(each.id): each.event.statement for each in select(events, PreferenceStated)}
        changed = {id for id, change in fold.state.corrected.items() if change != "confirm"}
        changed.update(fold.forgotten)
        decided = changed.union(fold.state.corrected, (id for id, each in stated.items() if each.origin == "form"))
        self._keys = {each.key for id, each in stated.items() if id in decided}
        self._settled = [each for id, each in stated.items() if id in changed]

    def merge(self, old: Mapping[str, Statement], found: Iterable[Statement]) -> tuple[list[Statement], list[str]]:
        """Return the statements to add for one text, and the IDs of its `old` ones to retract."""
        unread = [id for id, each in old.items() if each.is_unread]
        old = {id: each for id, each in old.items() if not each.is_unread}
        new = [self._adapt(each, old.values()) for each in found if not self._is_blocked(each)]
        added = [each for each in new if not any(_is_same(each, other) for other in old.values())]
        retracted = [
            id for id, each in old.items() if not self._is_blocked(each) and _is_replaced(each, old.values(), new)
        ]
        return added, [*retracted, *unread]

    def _is_blocked(self, statement: Statement) -> bool:
        return statement.key in self._keys or any(_share_words(statement, each) for each in self._settled)

    def _adapt(self, statement: Statement, old: Iterable[Statement]) -> Statement:
        """A private quote stays private, and a statement cannot end what the person has decided."""
        adapted = statement.inherit_privacy(each for each in old if _share_words(each, statement))
        return adapted.replace(supersedes=[key for key in statement.supersedes if key not in self._keys])


def _share_words(one: Statement, other: Statement) -> bool:
    return spans_overlap(one.span, other.span)


def _is_same(one: Statement, other: Statement) -> bool:
    fields = {"value", "valid_from", "valid_until", "supersedes", "private", "confidential"}
    fields |= {"audience", "wording", "reason", "scope"}
    return _share_words(one, other) and one.model_dump(include=fields) == other.model_dump(include=fields)


def _is_replaced(entry: Statement, old: Iterable[Statement], new: Sequence[Statement]) -> bool:
    """The LLM's reading replaces the offline one, but an omission never removes a hard constraint."""

    def list_similar(statements: Iterable[Statement]) -> list[str]:
        overlapping = (each.value for each in statements if _share_words(each, entry))
        return [value.key for value in overlapping if type(value) is type(entry.value) and not value.is_soft_limit]

    if any(_is_same(entry, each) for each in new):
        return False
    successors = list_similar(new)
    return not entry.value.is_hard or entry.value.key in successors or len(successors) >= len(list_similar(old))
