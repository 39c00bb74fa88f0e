"""Find what a twin has told rooms and may no longer tell them, and build the events that take it back.

It compares the two states, so it covers every way of forgetting or restricting, and a crash only delays it.
An entry that a newer statement has merely replaced is not taken back.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime

from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.profile.told import Reach, Told
from parley.events.room import Submitted
from parley.events.twin import DisclosureWithdrawn
from parley.identity import derive_id, room_address, twin_address
from parley.journal import Draft
from parley.messages import Source, Withdrawal
from parley.profile.withheld import fingerprint_statements, remove_withheld

_BY_AUDIENCE = {"self": Reach.NOBODY, "mediator": Reach.NOTE, "group": Reach.POSTED}
_BY_MODE = {"only_vote": Reach.NOBODY, "show_me_first": Reach.UNSENT, "speak_for_me": Reach.POSTED}


def find_restricted(fold: ProfileFold, project: str, posts: Sequence[Source]) -> Iterator[DisclosureWithdrawn]:
    """Yield what has to leave each of a project's rooms. `posts` are all of the person's; a withdrawn one is empty."""
    policy = DisclosurePolicy(fold, project)
    entries, unused = {each.id: each for each in policy.whole.entries}, {each.id for each in policy.unused}
    confided = [each for each in entries.values() if each.confidential]
    withheld = fold.state.silenced | fingerprint_statements([*confided, *policy.unused])
    texts = {each.id: each.text for each in posts}

    def find_allowed(id: str, told: Told) -> Reach:
        if id in fold.state.forgotten or id in unused or texts.get(id) == "":
            return Reach.NOBODY
        if id in entries:
            is_made_bare = entries[id].confidential and fold.statements[id].wording != told.wording
            return Reach.NOBODY if is_made_bare else _BY_AUDIENCE[entries[id].audience]
        sentences = texts.get(id, told.quote)  # of a post, or of an entry whose file has been read again
        return told.reach if remove_withheld(sentences, withheld) == sentences else Reach.NOBODY

    by_mode = _BY_MODE[fold.state.modes.get(project, "speak_for_me")]  # Only a choice restricts, and no default.
    for room, sources in fold.state.told.rooms[project].items():
        lost = [id for id, told in sources.items() if told.reach > min(by_mode, find_allowed(id, told))]
        if lost:
            yield DisclosureWithdrawn(project=project, room=room, ids=tuple(lost))


def build_withdrawal_drafts(fold: ProfileFold, lost: DisclosureWithdrawn, at: datetime) -> tuple[Draft, Draft]:
    """Build the twin's event and the room's, which are appended together."""
    key = f"withdrawal:{derive_id('withdrawal', fold.person, lost.room, fold.position).hex}"
    submitted = Submitted(submission=Withdrawal(person=fold.person, sources=lost.ids))
    return (
        Draft(stream=twin_address(fold.person), key=key, occurred_at=at, event=lost),
        Draft(stream=room_address(lost.room), key=key, occurred_at=at, event=submitted),
    )
