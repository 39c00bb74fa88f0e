"""Let a made-up person's twin speak freely in a project. Rooms are private unless a person chooses this."""

from itertools import batched
from typing import get_args

from parley.client import Client
from parley.profile.base import DisclosureCategory

_NAMEABLE_IN_BULK = tuple(each for each in get_args(DisclosureCategory) if each not in ("access", "notes"))
_ENTRIES_PER_REQUEST = 2_000


def opt_in(client: Client, person: str, project: str) -> None:
    """Open a member's ballot, and let their twin name every current entry that is not private.

    Of the entries that are added later, only those that a bulk choice covers may be named. Calling it again names the
    others.

    Args:
        client: Acts as the person, or as the owner of a server without sign-in.
        person: The person's ID.
        project: The ID of a project of which they are a member.
    """
    overview = client.change_disclosure(
        person, project, mode="speak_for_me", categories=dict.fromkeys(_NAMEABLE_IN_BULK, "named")
    )
    public = {entry.id for entry in client.get_profile(person).entries if not entry.private}
    unnamed = (
        each.id for each in overview.entries if each.id in public and not (each.chosen and each.level == "named")
    )
    for ids in batched(unnamed, _ENTRIES_PER_REQUEST):
        client.change_disclosure(person, project, entries=dict.fromkeys(ids, "named"))
