"""Describe what a file has replaced, or may replace, for the review of its import."""

import asyncio
from collections import defaultdict
from collections.abc import Iterator, Set
from zoneinfo import ZoneInfo

from ingestion.replacements.files import ImportedFile
from ingestion.replacements.history import FileHistory
from ingestion.replacements.store import ReplacementStore
from parley.events.imports import ItemImported
from parley.events.twin import PreferenceStated
from parley.journal import StoredEvent, select_events
from parley.profile.calendars import Busy
from serving.replica import Services
from serving.schemas.import_review import FileReplacement, ReplacementState

_LISTED_TIMES = 3
_QUOTE_CHARS = 200
_DESCRIPTIONS = {
    "asked": "{new} may replace the earlier {old}. Until you answer, both count.",
    "replaced": "{new} replaced {part}the earlier {old}.",
    "kept": "{new} and the earlier {old} both count.",
}


async def open_replacements(services: Services, person: str) -> ReplacementStore:
    """Return the store for a person's ID. Raises RequestError (404) if there is no such person."""
    adapters = services.adapters
    zone = ZoneInfo((await adapters.registry.get_person(person)).timezone)
    return ReplacementStore(adapters.journal, person, zone, adapters.clock.now())


async def list_replacements(services: Services, person: str, files: Set[str]) -> list[FileReplacement]:
    """List what a person's files, given by SHA-256, replace or may replace, and what has replaced them."""
    store = await open_replacements(services, person)
    history, edits = await store.load(files)
    found = await asyncio.to_thread(list, _describe_links(history, files, store.zone))
    for (newer, earlier), events in edits.items():
        state: ReplacementState = "replaced" if any(str(each.id) in history.hidden for each in events) else "kept"
        for document in await services.adapters.documents.list_documents(person, earlier):
            replacement = FileReplacement(
                newer=newer,
                earlier=earlier,
                name=document.name,
                state=state,
                description=_DESCRIPTIONS[state].format(new="This import", old=document.name, part="part of "),
                reason="It has other versions of the same messages or fields.",
                removed=_describe_words(events, store.zone),
            )
            found.append(replacement)
    return found


def _describe_links(history: FileHistory, reviewed: Set[str], zone: ZoneInfo) -> Iterator[FileReplacement]:
    for newer, earlier in history.answers:
        new, old = history.files.get(newer), history.files.get(earlier)
        if not (new and old):
            continue
        is_whole = history.find_replacer(earlier) == newer
        is_outdated = earlier in reviewed and (is_whole or old.came_after(new))
        if not (newer in reviewed or is_outdated):
            continue
        name = new.name if newer in reviewed else f"{new.name} from another import"
        for state, reason, ids in _list_states(history, newer, earlier):
            yield FileReplacement(
                newer=newer,
                earlier=earlier,
                name=old.name,
                state=state,
                description=_DESCRIPTIONS[state].format(new=name, old=old.name, part="" if is_whole else "part of "),
                reason=reason,
                removed=_describe_removed(new, old, ids, zone),
            )


def _list_states(history: FileHistory, newer: str, earlier: str) -> Iterator[tuple[ReplacementState, str, Set[str]]]:
    """Yield each state with its reason and journal IDs. A calendar can be replaced in part, and asked about too."""
    answer, comparison = history.answers[newer, earlier], history.compare(newer, earlier)
    if removed := history.hidden.keys() & comparison.select_removed(answer):
        yield "replaced", "You said that it is a newer version." if answer else comparison.evidence, removed
    new, old = history.files[newer], history.files[earlier]
    staying = new.ids | history.find_survivors(new, [old])
    removable = {id for id in comparison.replaceable - staying - history.gone if id not in history.hidden}
    are_current = not (history.find_replacer(newer) or history.find_replacer(earlier))
    if answer is False:
        yield "kept", "You chose to keep both.", removable
    elif answer is None and comparison.question and are_current:
        yield "asked", comparison.question, removable - comparison.shown


def _describe_removed(newer: ImportedFile, earlier: ImportedFile, ids: Set[str], zone: ZoneInfo) -> list[str]:
    """Give one line for each entry, and one for all appointments with the same title."""
    successors = {each.revision.item: each.busy for each in newer.appointments.values()}
    times = defaultdict[str, list[str]](list)
    removed = [each for id, each in earlier.appointments.items() if id in ids]
    for old in sorted(removed, key=lambda each: each.busy.start):
        new = successors.get(old.revision.item)
        change = f" (now {new.title}, {_format_time(new, zone)})" if new else ""
        times[old.busy.title].append(_format_time(old.busy, zone) + change)
    lines = _describe_words([each for id, each in earlier.events.items() if id in ids], zone)
    for title, listed in times.items():
        more = f"; and {len(listed) - _LISTED_TIMES} more" if len(listed) > _LISTED_TIMES else ""
        lines.append(f"{title}, {'; '.join(listed[:_LISTED_TIMES])}{more}")
    return lines


def _describe_words(events: list[StoredEvent], zone: ZoneInfo) -> list[str]:
    """Hard constraints come first."""
    statements = [each.statement for each in select_events(events, PreferenceStated) if not each.statement.is_unread]
    statements.sort(key=lambda each: not each.value.is_hard)
    lines: list[str] = []
    for each in statements:
        words = each.scope.qualify(each.value.describe(zone.key))
        if each.is_ending:
            lines.append(f"No longer: {words}")
        else:
            lines.append(f"{words} (a hard constraint)" if each.value.is_hard else words)
    return lines + [f'The wording "{each.text[:_QUOTE_CHARS]}"' for each in select_events(events, ItemImported)]


def _format_time(busy: Busy, zone: ZoneInfo) -> str:
    if busy.all_day:
        return f"{busy.start.day} {busy.start:%B %Y}"
    start, end = busy.start.astimezone(zone), busy.end.astimezone(zone)
    return f"{start.day} {start:%B %Y, %H:%M}-{end:%H:%M}"
