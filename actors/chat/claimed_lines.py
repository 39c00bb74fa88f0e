"""Who has claimed which lines of the chats that were shared with a project."""

from collections.abc import Iterable

from parley.events.project import ClaimUndone, LinesClaimed, PassageShared
from parley.identity import derive_id
from parley.journal import Episode, has_event


def fingerprint_line(line: Episode[PassageShared]) -> str:
    """Hash a line's time and text, which are the same in every export of its chat."""
    return derive_id("line", line.occurred_at.timestamp(), line.event.text).hex[:16]


class Claims:
    """Folds a project's events into the claims that stand.

    Attributes:
        by_name: The claims to each author's name, oldest first. They are all by one person.
    """

    def __init__(self, episodes: Iterable[Episode] = ()) -> None:
        self.by_name: dict[str, list[Episode[LinesClaimed]]] = {}
        self._lines: dict[str, set[str]] = {}
        for episode in episodes:
            self.apply(episode)

    def apply(self, episode: Episode) -> None:
        """Read the project's next event."""
        if has_event(episode, LinesClaimed):
            self.by_name.setdefault(episode.event.name, []).append(episode)
            self._lines.setdefault(episode.event.name, set()).update(episode.event.lines)
        elif has_event(episode, ClaimUndone):
            self.by_name.pop(episode.event.name, None)
            self._lines.pop(episode.event.name, None)

    def get_claimant(self, name: str) -> str | None:
        """Return the ID of the person who has claimed an author's name, if any."""
        return self.by_name[name][0].event.by if name in self.by_name else None

    def find_author(self, line: Episode[PassageShared]) -> str | None:
        """Return the ID of the person who has claimed this very line, if any."""
        name = line.event.speaker or ""
        if name in self._lines and fingerprint_line(line) in self._lines[name]:
            return self.get_claimant(name)
        return None
