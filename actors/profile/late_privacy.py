"""Carry privacy between statements that are extracted in the reverse order of their writing."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from actors.profile.corrections import build_correction
from actors.profile.fold import ProfileFold
from actors.profile.validity import contradicts
from parley.journal import Draft
from parley.profile.entries import Statement


def hide_successors(found: Sequence[Statement], fold: ProfileFold, now: datetime) -> Iterator[Draft]:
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
