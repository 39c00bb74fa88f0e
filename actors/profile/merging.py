"""Fit statements that are extracted late into a profile: what they replace, and what they make private."""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from datetime import datetime

from actors.profile.citations import spans_overlap
from actors.profile.corrections import build_correction
from actors.profile.fold import ProfileFold
from actors.profile.validity import contradicts
from parley.journal import NewEvent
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


def hide_successors(found: Sequence[Statement], fold: ProfileFold, now: datetime) -> Iterator[NewEvent]:
    """Make known entries private that give away an older secret in `found`, unless the person has reviewed them."""
    secrets = [each for each in found if each.private]
    for id, known in fold.statements.items():
        is_settled = known.private or known.origin == "form" or id in fold.state.corrected
        if not is_settled and any(_reveals(known, secret) for secret in secrets):
            yield from build_correction(fold, [id], "private", f"inherited:{id}", now)


def _reveals(later: Statement, secret: Statement) -> bool:
    """An LLM links a statement to its successor only by ending it then, which is too vague to hide a constraint."""
    if (secret.is_dated and later.stated_at < secret.stated_at) or not (secret.confidential or later.is_ending):
        return False
    if secret.key in (later.key, *later.supersedes):
        return later.is_ending or contradicts(later, secret)
    return secret.valid_until == max(later.stated_at, later.valid_from) and not later.value.is_hard
