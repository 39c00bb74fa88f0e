"""Decide which events still count, from a person's files and their answers.

An event counts for as long as some file that holds it has not lost it to a newer one. This is worked out anew after
each import and each answer, so a retry changes nothing and an answer can be changed.
"""

from collections.abc import Iterable, Iterator, Sequence, Set
from datetime import datetime
from zoneinfo import ZoneInfo

from ingestion.events.versions import collect_retracted_ids
from ingestion.replacements.files import CalendarPair, FileComparison, ImportedFile, compare_notes, group_by_file
from parley.events.imports import FilesLinked
from parley.events.twin import Corrected, PreferenceStated, Retracted
from parley.journal import StoredEvent, select, select_events
from parley.profile.claims import identify_claim


class FileHistory:
    """Some of a person's files, and what has become of them.

    Args:
        reviewed: The files whose edits of single items matter.
        zone: The person's time zone.

    Attributes:
        files: The files that were added, by SHA-256.
        answers: The person's answer, if any, for each linked pair of a newer and an earlier file.
        edits: The retractions of edited messages and fields.
        hidden: The file that has replaced each event, by journal ID.
        gone: The IDs of events that were removed in another way. They are never restored.
    """

    def __init__(self, reviewed: Set[str], zone: ZoneInfo) -> None:
        self._reviewed, self._zone, self._rulings = reviewed, zone, dict[int, StoredEvent]()
        self.files: dict[str, ImportedFile] = {}
        self.answers: dict[tuple[str, str], bool | None] = {}
        self.add_rulings([])

    def add_rulings(self, stored: Sequence[StoredEvent]) -> None:
        """Take in all links of some files, or all retractions and corrections of some events."""
        self._rulings |= {each.version: each for each in stored}
        rulings = [self._rulings[version] for version in sorted(self._rulings)]
        linked = {(each.sha256, each.earlier): each.replaces for each in select_events(rulings, FilesLinked)}
        self.answers = linked | self.answers
        self.edits: list[Retracted] = []
        self.hidden: dict[str, str] = {}
        self._confirmed, others = set[str](), list[StoredEvent]()
        for stored_event in rulings:
            match event := stored_event.event:
                case Retracted(item=str()) if event.sha256 not in self._reviewed:
                    continue
                case Retracted(sha256=str(cause)):
                    if event.item:
                        self.edits.append(event)
                    self.hidden |= dict.fromkeys(event.ids, cause)
                    for id in event.restores:
                        self.hidden.pop(id, None)
                case Corrected(change="confirm"):
                    self._confirmed.update(event.ids)
                case _:
                    others.append(stored_event)
        self.gone = collect_retracted_ids(others)

    def add_files(self, stored: Sequence[StoredEvent]) -> None:
        """Take in all events of some files."""
        self.files |= group_by_file(stored)

    def find_replacer(self, sha256: str) -> str | None:
        """Return the file that has replaced the whole of this one, if any."""
        return self.hidden.get(str(self.files[sha256].document.id))

    def list_relatives(self, files: Set[str]) -> set[str]:
        """Return these files, those that are linked to them, and every confirmed version of those."""
        return self.list_versions(set(files).union(*(pair for pair in self.answers if not files.isdisjoint(pair))))

    def list_versions(self, files: Set[str]) -> set[str]:
        """Return these files with all that the person has confirmed or rejected as their versions."""
        found = set(files)
        confirmed = [pair for pair, answer in self.answers.items() if answer]
        while further := [pair for pair in confirmed if len(found.intersection(pair)) == 1]:
            found.update(*further)
        return found.union(*map(self._list_rejected, found))

    def _list_rejected(self, sha256: str) -> list[str]:
        """List the files that the person has not let replace this one."""
        return [newer for (newer, earlier), answer in self.answers.items() if earlier == sha256 and answer is False]

    def compare(self, newer: str, earlier: str) -> FileComparison:
        """Compare two files, given by SHA-256."""
        new, old = self.files[newer], self.files[earlier]
        if not new.calendar:
            return compare_notes(new, old)
        kept: set[str] = set()
        if self.answers.get((newer, earlier)) is None:
            for rejected in self.files.keys() & self._list_rejected(earlier):
                kept |= old.ids - self.files[rejected].ids
        return CalendarPair(new, old, self._zone).compare(kept)

    def find_links(self, sha256: str) -> Iterator[FilesLinked]:
        """Yield a link to each current file of which this one may be a newer or an older version."""
        for other, file in self.files.items():
            is_linked = (sha256, other) in self.answers or (other, sha256) in self.answers
            if is_linked or not self.files[sha256].may_replace(file) or self.find_replacer(other):
                continue
            found = {pair: self.compare(*pair) for pair in ((sha256, other), (other, sha256))}
            # Links in both directions could remove both versions of an appointment.
            pair = max(found, key=lambda pair: (len(found[pair].shown), bool(found[pair].question)))
            if found[pair].shown or found[pair].question:
                yield FilesLinked(sha256=pair[0], earlier=pair[1])

    def find_changes(self, reviewed: Set[str], now: datetime) -> tuple[dict[str, str], set[str]]:
        """Return the IDs to retract, each with the file that replaces it, and the IDs to restore.

        Args:
            reviewed: Files that are judged again even if they have been replaced. Their relatives must be present.
            now: A replaced calendar keeps the appointments before this time that no newer file covers.
        """
        held = set(self._confirmed)
        lost: dict[str, str] = {}
        for sha256, file in self.files.items():
            replacer = None if sha256 in reviewed else self.find_replacer(sha256)
            losses: dict[str, str] = {} if replacer else self._find_losses(sha256)
            if replacer := replacer or losses.get(str(file.document.id)):
                for id in file.ids - file.find_past(now):
                    lost.setdefault(id, replacer)
            else:
                held |= (file.ids - losses.keys()) | self.find_survivors(file, self.files.values())
            lost.update(losses)
        retracted = set(lost).difference(held, self.hidden, self.gone)
        present = set[str]().union(*(file.ids for file in self.files.values()))
        return {id: lost[id] for id in sorted(retracted)}, (held & present & self.hidden.keys()) - self.gone

    def _find_losses(self, sha256: str) -> dict[str, str]:
        losses: dict[str, str] = {}
        for (newer, earlier), answer in self.answers.items():
            if earlier == sha256 and newer in self.files:
                losses |= dict.fromkeys(self.compare(newer, earlier).select_removed(answer), newer)
        return losses

    def find_survivors(self, newer: ImportedFile, earlier: Iterable[ImportedFile]) -> set[str]:
        """Find the entries that outlive their `earlier` file: confirmed ones, and those that `newer` repeats."""
        claims = {identify_claim(each.statement) for each in select_events(newer.events.values(), PreferenceStated)}
        survivors = set(self._confirmed)
        for file in earlier:
            for entry in select(file.events.values(), PreferenceStated):
                if identify_claim(entry.event.statement) in claims or entry.event.statement.quote in newer.sentences:
                    survivors.add(str(entry.id))
        return survivors
