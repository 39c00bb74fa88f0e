"""Check the links that an LLM has found between entries, and apply them.

Entries that repeat each other form a view, which is listed once. A link that ends one of them sets two views against
each other, and whichever was stated last holds. A hard limit or a confirmed entry changes only if its person agrees.
"""

from bisect import bisect
from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import datetime

from actors.profile.links import LinkState
from actors.profile.validity import can_be_exception, find_end, get_category, stands_in
from parley.profile.claims import Claim, identify_claim
from parley.profile.entries import CheckedLink, LinkEffect, ProfileEntry, Statement


def apply_links(entries: Sequence[ProfileEntry], links: LinkState, now: datetime | None) -> Sequence[ProfileEntry]:
    """Return the result of `resolve_entries`, in the same order, as the links between them leave it at `now`."""
    if not links.found:
        return entries
    linked = _Views(entries, links, now).resolve()
    return [_drop(linked[entry.id], links, now) for entry in entries]


def _drop(entry: ProfileEntry, links: LinkState, now: datetime | None) -> ProfileEntry:
    """End an entry whose text has gone. A hard limit waits for its person."""
    for link in links.found:
        if link.relation == "drops" and link.earlier == entry.id and not entry.superseded_at:
            answer = links.answers.get((entry.id, link.later))
            if answer is None and entry.value.is_hard:
                return entry.replace(links=[CheckedLink(other=link.later, effect="withdrawn", waits=True)])
            if answer is not False:
                return entry.replace(links=[CheckedLink(other=link.later, effect="withdrawn")], superseded_at=now)
    return entry


class _Views:
    """Some entries, grouped into views. A view is named by the ID of one of its entries."""

    def __init__(self, entries: Sequence[ProfileEntry], links: LinkState, now: datetime | None) -> None:
        disowned = links.list_disowned()
        self._entries = {entry.id: entry for entry in sorted([*disowned, *entries], key=rank_by_time)}
        self._claims = {id: identify_claim(entry) for id, entry in self._entries.items()}
        self._confirmed = {self._claims[entry.id] for entry in entries if entry.status == "confirmed"}
        self._disowned = links.disowned
        self._now = now

        found = links.list_between(self._entries)
        answers = links.find_answers(self._entries)
        undone = [pair for pair, holds in answers.items() if not holds]
        repetitions = [(link.earlier, link.later) for link in found if link.relation == "repeats"]
        endings = [(link.earlier, link.later) for link in found if link.relation == "ends"]
        endings = [(old, new) for old, new in endings if _is_later(self._entries[new], self._entries[old])]

        self._views = self._group(repetitions, apart=[*undone, *endings])
        self._members: dict[str, list[ProfileEntry]] = defaultdict(list)
        for id, entry in self._entries.items():
            self._members[self._views[id]].append(entry)
        self._reworded = {view for id, view in self._views.items() if self._claims[id] != self._claims[view]}

        replacements = [(entry.id, entry.ended_by) for entry in entries if entry.ended_by]
        endings += [(old, new) for old, new in replacements if self._views[old] in self._reworded]
        self._rivals = self._find_rivals(endings)

        self._agreed = {(id, self._views[other]) for (id, other), holds in answers.items() if holds}
        self._kept = {(self._claims[id], self._views[other]) for id, other in undone}
        self._unrelated = {frozenset([self._views[id], self._views[other]]) for id, other in undone}

    def _group(self, repetitions: Iterable[tuple[str, str]], apart: Iterable[tuple[str, str]]) -> dict[str, str]:
        """Return each entry's view by its ID. No chain of `repetitions` joins a pair that is to stay `apart`."""
        by_claim: dict[Claim, set[str]] = defaultdict(set)
        for id, claim in self._claims.items():
            by_claim[claim].add(id)
        groups = {id: by_claim[claim] for id, claim in self._claims.items()}

        strangers: dict[str, set[str]] = defaultdict(set)
        for first, second in apart:
            strangers[first].add(second)
            strangers[second].add(first)

        for first, second in repetitions:
            small, large = sorted([groups[first], groups[second]], key=len)
            if small is large or not _can_repeat(self._entries[first], self._entries[second]):
                continue
            if all(strangers[id].isdisjoint(large) for id in small):
                large.update(small)
                groups.update(dict.fromkeys(small, large))

        views: dict[str, str] = {}
        for id in self._entries:
            if id not in views:
                views.update(dict.fromkeys(groups[id], id))
        return views

    def _find_rivals(self, endings: Iterable[tuple[str, str]]) -> dict[str, set[str]]:
        """Return the views that can end each view. A view that is stated again ends its successor, but no exception."""
        rivals: dict[str, set[str]] = defaultdict(set)
        for earlier, later in endings:
            if later not in self._disowned:
                rivals[self._views[earlier]].add(self._views[later])
                if _have_same_reach(self._entries[earlier], self._entries[later]):
                    rivals[self._views[later]].add(self._views[earlier])
        return rivals

    def resolve(self) -> dict[str, ProfileEntry]:
        """Return the entries by ID, with their links applied."""
        resolved: dict[str, ProfileEntry] = {}
        for view, members in self._members.items():
            opposed = [entry for rival in self._rivals[view] - {view} for entry in self._members[rival]]
            rivals = sorted((entry for entry in opposed if entry.id not in self._disowned), key=rank_by_time)
            narrow = [rival for rival in rivals if rival.is_narrow and not rival.superseded_at]
            withdrawn = [entry for entry in members if _find_withdrawal(entry)]

            entries = [self._withdraw(entry, withdrawn) for entry in members]
            entries = [self._oppose(entry, rivals) for entry in entries]
            entries = [self._note_exceptions(entry, narrow) for entry in entries]
            if view in self._reworded and not members[0].value.is_hard:
                entries = self._merge(entries, view)
            resolved.update((entry.id, entry) for entry in entries)
        return resolved

    def _withdraw(self, entry: ProfileEntry, withdrawn: Sequence[ProfileEntry]) -> ProfileEntry:
        """End or switch off an entry if its person has since done that to the same view in other words."""
        if entry.superseded_at or entry.unused:
            return entry

        for other in withdrawn:
            at = _find_withdrawal(other)
            if not at or self._claims[other.id] == self._claims[entry.id] or (entry.is_dated and at <= entry.stated_at):
                continue
            link = self._build_link(entry, other, "withdrawn")
            if link.waits:
                return entry.replace(links=[link])
            if other.unused:
                return entry.replace(links=[link], unused=True)
            return entry.replace(links=[link], superseded_at=max(at, entry.stated_at))
        return entry

    def _oppose(self, entry: ProfileEntry, rivals: Sequence[ProfileEntry]) -> ProfileEntry:
        """End an entry by the first of its `rivals`, oldest first, that can. Note those that wait to."""
        if entry.superseded_at or not rivals:
            return entry

        # Nobody is asked about a view to which they have returned.
        last = self._members[self._views[entry.id]][-1] if self._needs_agreement(entry) else entry
        start = bisect(rivals, rank_by_time(last), key=rank_by_time)

        waiting: dict[str, CheckedLink] = {}  # by view
        for rival in rivals[start:]:
            if _is_later(rival, last) and _can_end(rival, entry) and not self._is_undone(entry, rival):
                link = self._build_link(entry, rival, "ended")
                if not link.waits:
                    return self._end(entry.replace(links=[link]), rival)
                waiting[self._views[rival.id]] = link
        return entry.replace(links=[*entry.links, *waiting.values()])

    def _note_exceptions(self, entry: ProfileEntry, narrow: Sequence[ProfileEntry]) -> ProfileEntry:
        """Link an entry with those of its `narrow` rivals that stand in for it only because of a link."""
        if entry.superseded_at or not narrow:
            return entry

        links: dict[str, CheckedLink] = {}  # by view
        for rival in narrow:
            is_settled = _can_end(rival, entry) or stands_in(rival, entry) or self._is_undone(entry, rival)
            if can_be_exception(rival, entry) and not is_settled:
                links[self._views[rival.id]] = self._build_link(entry, rival, "narrowed")
        return entry.replace(links=[*entry.links, *links.values()])

    def _end(self, entry: ProfileEntry, later: ProfileEntry) -> ProfileEntry:
        """Return an entry as ended by a later one, or with an end date if that one has yet to begin."""
        end = max(find_end(entry, later), entry.stated_at)
        if later.begins_later and (self._now is None or self._now < later.valid_from):
            return entry.replace(valid_until=min(end, entry.valid_until or end), was_ended=not entry.is_temporary)
        return entry.replace(superseded_at=end, ended_by=later.id)

    def _merge(self, entries: Sequence[ProfileEntry], view: str) -> list[ProfileEntry]:
        """Mark the entries of a view, oldest first, and let the latest that holds stand for the others."""
        latest = next((entry for entry in reversed(entries) if not (entry.superseded_at or entry.unused)), None)

        merged: list[ProfileEntry] = []
        for entry in entries:
            if latest and self._can_stand_for(latest, entry):
                at = max(latest.stated_at, entry.stated_at)
                link = CheckedLink(other=latest.id, effect="repeated")
                merged.append(entry.replace(view=view, superseded_at=at, ended_by=latest.id, links=[link]))
            else:
                merged.append(entry.replace(view=view))
        return merged

    def _can_stand_for(self, latest: ProfileEntry, entry: ProfileEntry) -> bool:
        """Whether an entry need not be listed beside the latest of its view. Code counts a soft limit by its type."""
        if entry.superseded_at or entry.unused or self._needs_agreement(entry) or not _can_repeat(entry, latest):
            return False
        if entry.private:  # A secret is also linked with what only gives it away, which may say less.
            return False
        return not entry.value.is_soft_limit or entry.value.type == latest.value.type

    def _build_link(self, entry: ProfileEntry, other: ProfileEntry, effect: LinkEffect) -> CheckedLink:
        """Build the link by which another entry changes this one, or waits to."""
        is_agreed = (entry.id, self._views[other.id]) in self._agreed
        return CheckedLink(other=other.id, effect=effect, waits=self._needs_agreement(entry) and not is_agreed)

    def _needs_agreement(self, entry: ProfileEntry) -> bool:
        """Whether an entry is a hard limit, or its person has confirmed what it says."""
        return entry.value.is_hard or self._claims[entry.id] in self._confirmed

    def _is_undone(self, entry: ProfileEntry, rival: ProfileEntry) -> bool:
        """Whether the person has said that both hold. What needs their agreement is answered for entry by entry."""
        if self._needs_agreement(entry):
            return (self._claims[entry.id], self._views[rival.id]) in self._kept
        return frozenset([self._views[entry.id], self._views[rival.id]]) in self._unrelated


def rank_by_time(entry: ProfileEntry) -> tuple[bool, datetime, int, str]:
    """Order entries by when they were written. An undated one comes before all dated ones, unless it is confirmed."""
    position = entry.span.start if entry.span else 0
    return entry.is_dated or entry.status == "confirmed", entry.stated_at, position, entry.id


def _is_later(later: ProfileEntry, earlier: ProfileEntry) -> bool:
    """Whether one entry counts as written after another. At the same time, only their places in one file tell."""
    if later.stated_at == earlier.stated_at and later.is_dated == earlier.is_dated:
        return bool(
            later.span and earlier.span and later.file == earlier.file and earlier.span.start < later.span.start
        )
    return rank_by_time(earlier) < rank_by_time(later)


def _can_end(later: Statement, earlier: ProfileEntry) -> bool:
    """Whether a statement holds wherever an earlier one does, and is lasting unless both are temporary."""
    is_as_wide = later.scope.covers(earlier.scope) and not (get_category(later) and stands_in(later, earlier))
    return is_as_wide and (earlier.is_temporary or not later.is_temporary)


def _can_repeat(first: Statement, second: Statement) -> bool:
    """Whether two different claims can say the same. With one key they cannot: one replaces the other."""
    is_same_kind = first.value.is_hard == second.value.is_hard and first.is_ending == second.is_ending
    return first.key != second.key and is_same_kind and _have_same_reach(first, second)


def _have_same_reach(first: Statement, second: Statement) -> bool:
    """Whether two statements were made for the same scope and period."""
    reaches = {
        (stated.scope.conditions, stated.begins_later and stated.valid_from, stated.is_temporary and stated.valid_until)
        for stated in (first, second)
    }
    return len(reaches) == 1


def _find_withdrawal(entry: Statement) -> datetime | None:
    """Return when the person disowned, ended or switched off an entry, or None if they have not."""
    if entry.correction and (entry.unused or entry.correction.change in ("not_me", "not_any_more")):
        return entry.correction.at
    return None
