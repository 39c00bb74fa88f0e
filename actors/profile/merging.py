"""Decide which of the LLM's statements to add, and which offline entries they replace."""

from collections.abc import Container, Iterable, Mapping, Sequence

from actors.profile.citations import spans_overlap
from parley.profile.entries import Statement


def merge_readings(
    old: Mapping[str, Statement], found: Iterable[Statement], corrected: Container[str]
) -> tuple[list[Statement], list[str]]:
    """Return the statements to add for one text, and the IDs of its `old` ones to retract, except `corrected` ones."""
    entries = [each for each in old.values() if not each.is_unread]
    new = [each.inherit_privacy(x for x in entries if spans_overlap(x.span, each.span)) for each in found]
    added = [each for each in new if not any(_is_same(each, other) for other in entries)]
    replaced = (id for id, each in old.items() if each.is_unread or _is_replaced(each, entries, new))
    return added, [id for id in replaced if id not in corrected or old[id].is_unread]


def _is_same(one: Statement, other: Statement) -> bool:
    fields = {"value", "valid_until", "supersedes", "private", "confidential", "audience", "wording", "reason", "scope"}
    if one.begins_later or other.begins_later:
        fields.add("valid_from")
    return spans_overlap(one.span, other.span) and one.model_dump(include=fields) == other.model_dump(include=fields)


def _is_replaced(entry: Statement, old: Iterable[Statement], new: Sequence[Statement]) -> bool:
    """The LLM's reading replaces the offline one, but an omission never removes a hard constraint."""

    def list_similar(statements: Iterable[Statement]) -> list[str]:
        overlapping = (each.value for each in statements if spans_overlap(each.span, entry.span))
        return [value.key for value in overlapping if type(value) is type(entry.value) and not value.is_soft_limit]

    if any(_is_same(entry, each) for each in new):
        return False
    successors = list_similar(new)
    return not entry.value.is_hard or entry.value.key in successors or len(successors) >= len(list_similar(old))
