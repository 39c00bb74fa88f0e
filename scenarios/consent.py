"""Let a made-up person's twin speak freely in a project. Rooms are private unless a person chooses this."""

from itertools import batched

from parley.client import Client
from parley.disclosure import SpeakingMode

_ENTRIES_PER_REQUEST = 2_000


def opt_in(client: Client, person: str, project: str) -> None:
    """Choose `speak_for_me` for a member, and tick every current entry that is not private.

    Of the entries that are added later, only those that the mode covers may be named. Calling it again names the
    others.

    Args:
        client: Acts as the person, or as the owner of a server without sign-in.
        person: The person's ID.
        project: The ID of a project of which they are a member.
    """
    overview = client.get_disclosure(person, project, review=False)
    public = {entry.id for entry in client.get_profile(person).entries if not entry.private}
    unnamed = (each.id for each in overview.entries if each.id in public and not (each.chosen and each.listed))
    for ids in batched(unnamed, _ENTRIES_PER_REQUEST):
        client.change_disclosure(person, project, entries=dict.fromkeys(ids, "quoted"))
    client.change_disclosure(person, project, mode="speak_for_me")


def choose_mode(client: Client, person: str, project: str, mode: SpeakingMode, *, release: bool) -> None:
    """Make a member's choice on joining a project.

    Args:
        client: Acts as the person, or as the owner of a server without sign-in.
        release: With `speak_for_me`, also release the sentences whose sensitivity no LLM has judged.
    """
    overview = client.change_disclosure(person, project, mode=mode)
    if release and mode == "speak_for_me":
        for ids in batched((each.id for each in overview.unknown), _ENTRIES_PER_REQUEST):
            client.change_disclosure(person, project, entries=dict.fromkeys(ids, "quoted"))
