"""How a person's views have changed. Saying the same again, in whatever words, is no change."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from parley.profile.claims import identify_view
from parley.profile.entries import Profile, ProfileEntry


class EndedView(NamedTuple):
    """The `entries` that stated one view, oldest first, when it ended, and the entry that ended it, if any."""

    entries: Sequence[ProfileEntry]
    ended_at: datetime
    successor: ProfileEntry | None


def list_ended_views(profile: Profile) -> list[EndedView]:
    """Return the views that were stated as lasting and have ended, the latest first."""
    by_id = profile.by_id
    successor_ids = {entry.ended_by for entry in profile.entries}

    groups: dict[tuple[object, datetime, str], list[ProfileEntry]] = defaultdict(list)
    for entry in profile.entries:
        last = _find_last_repetition(entry, profile)
        if last.superseded_at is None or entry.is_temporary:
            continue
        if entry.is_ending and entry.id in successor_ids:  # "No longer vegan" is told with the entry that it ends.
            continue
        if last.ended_by in by_id or last.valid_until:  # Otherwise the person has taken it back.
            groups[identify_view(last), last.superseded_at, last.ended_by or ""].append(entry)

    views = [EndedView(entries, at, by_id.get(ended_by)) for (_, at, ended_by), entries in groups.items()]
    return sorted(views, key=lambda view: view.ended_at, reverse=True)


def find_linked_ends(profile: Profile) -> dict[str, datetime]:
    """Return when the graph's fact of each linked entry ends, by ID. A repetition in other words does not end it."""
    ends: dict[str, datetime] = {}
    for entry in profile.entries:
        last = entry
        while (later := _find_repetition(last, profile)) and not _takes_over(later, entry):
            last = later
        if entry.links and (end := last.superseded_at or last.valid_until):
            ends[entry.id] = end
    return ends


def _takes_over(repetition: ProfileEntry, entry: ProfileEntry) -> bool:
    """Whether a repetition's fact replaces an entry's. Two copies with one start, as of one mail, share one fact."""
    return repetition.key == entry.key and repetition.valid_from != entry.valid_from


def _find_repetition(entry: ProfileEntry, profile: Profile) -> ProfileEntry | None:
    """Return the entry that replaced this one by saying the same, if any."""
    later = profile.by_id.get(entry.ended_by or "")
    return later if later and entry.is_linked("repeated", later.id) else None


def _find_last_repetition(entry: ProfileEntry, profile: Profile) -> ProfileEntry:
    """Follow an entry through those that replaced it by saying the same, and return the last."""
    while later := _find_repetition(entry, profile):
        entry = later
    return entry
