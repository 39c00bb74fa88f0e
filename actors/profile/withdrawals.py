"""Find what a twin has told rooms and may no longer tell them, and build the events that take it back.

It compares the two states, so it covers every way of forgetting or restricting, and a crash only delays it.
An entry that a newer statement has merely replaced is not taken back.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime

from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.profile.told import Told
from parley.disclosure import Reach
from parley.events.room import Submitted
from parley.events.twin import Disclosed, DisclosureWithdrawn
from parley.identity import derive_id, room_address, twin_address
from parley.journal import NewEvent, StoredEvent, select_events
from parley.messages import Withdrawal
from parley.profile.withheld import fingerprint_statements, remove_withheld

_BY_AUDIENCE = {"self": Reach.NOBODY, "mediator": Reach.NOTE, "group": Reach.POSTED}
_BY_MODE = {"only_vote": Reach.NOBODY, "show_me_first": Reach.UNSENT, "speak_for_me": Reach.POSTED}


def fingerprint_restricted(fold: ProfileFold) -> frozenset[str]:
    """Return the fingerprints of the sentences that are forgotten, confided, out of use, or no longer shared."""
    policy, state = DisclosurePolicy(fold, ""), fold.state
    confided = [each for each in policy.whole.entries if each.confidential]
    shared = [x for x in fold.profile.entries if x.id in state.projects and (x.span or x.id in state.corrected)]
    recalled = [each for each in shared if each.private or state.corrected.get(each.id) == "not_any_more"]
    return state.silenced | fingerprint_statements([*policy.unused, *confided, *recalled])


def find_restricted(
    fold: ProfileFold, project: str, posts: Mapping[str, str], withheld: frozenset[str]
) -> DisclosureWithdrawn:
    """Return what has to leave a project's rooms. `posts` are the texts, by ID, that may have `withheld` sentences."""
    policy, forgotten = DisclosurePolicy(fold, project), fold.state.forgotten
    entries, unused = {each.id: each for each in policy.whole.entries}, {each.id for each in policy.unused}

    def find_allowed(id: str, told: Told) -> Reach:
        if id in forgotten or id in unused or told.post in forgotten:
            return Reach.NOBODY
        if id in entries:
            is_made_bare = entries[id].confidential and fold.statements[id].wording != told.wording
            return Reach.NOBODY if is_made_bare else _BY_AUDIENCE[entries[id].audience]
        sentences = posts.get(id, told.quote)  # of a post, or of an entry whose file has been read again
        return Reach.NOBODY if sentences and remove_withheld(sentences, withheld) != sentences else told.reach

    by_mode = _BY_MODE[fold.state.modes.get(project, "speak_for_me")]  # Only a choice restricts, and no default.
    unchecked = fold.state.told.list_unchecked(project)
    allowed = {id: min(by_mode, find_allowed(id, told)) for id, told in unchecked.items()}
    return DisclosureWithdrawn(project=project, allowed={id: x for id, x in allowed.items() if x < unchecked[id].reach})


def build_withdrawal_events(
    fold: ProfileFold, lost: DisclosureWithdrawn, disclosures: Sequence[StoredEvent], at: datetime
) -> list[NewEvent]:
    """Build the twin's event and then each room's, to be appended together, from the `disclosures` of what is lost."""
    held = defaultdict[str, dict[str, Reach]](dict)  # by source and room
    for event in select_events(disclosures, Disclosed, DisclosureWithdrawn):
        if isinstance(event, Disclosed) and event.record.project == lost.project:
            for id, reach in event.record.reaches.items():
                held[id][event.record.room] = max(reach, held[id].get(event.record.room, reach))
        elif isinstance(event, DisclosureWithdrawn) and event.project == lost.project:
            for id, allowed in event.allowed.items():
                held[id] = {room: reach for room, reach in held[id].items() if reach <= allowed}
    by_room = defaultdict[str, list[str]](list)
    for id, allowed in lost.allowed.items():
        for room in (room for room, reach in held[id].items() if reach > allowed):
            by_room[room].append(id)
    key = f"withdrawal:{derive_id('withdrawal', fold.person, lost.project, fold.position).hex}"
    events: list[NewEvent] = [NewEvent(stream=twin_address(fold.person), key=key, occurred_at=at, event=lost)]
    for room, ids in by_room.items():
        submitted = Submitted(submission=Withdrawal(person=fold.person, sources=tuple(ids)))
        events.append(NewEvent(stream=room_address(room), key=key, occurred_at=at, event=submitted))
    return events
