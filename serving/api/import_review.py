"""The review of an upload: whose words were read, what was learned, and which earlier files it replaces.

What its files have in common is said once.
"""

import asyncio
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence, Set
from dataclasses import dataclass
from typing import Literal
from zoneinfo import ZoneInfo

from pydantic import Field

from actors.profile.releases import SourceRelease
from actors.profile_editor import ProfileEditor
from actors.twin_memory import TwinMemory
from ingestion.replacements.files import ImportedFile
from ingestion.replacements.store import FileHistory, ReplacementStore
from memory.journal.file_queries import ALL_MINE, SELF, UNNAMED, FileAuthors
from memory.journal.uploads import FileRecord, StoredUpload
from parley.events.imports import ChunkImported, ItemImported
from parley.events.twin import PreferenceStated
from parley.identity import PersonId, twin_address
from parley.iterables import PlainTeam
from parley.journal import StoredEvent, select_events
from parley.profile.access import AccessNeed
from parley.profile.calendars import Busy
from parley.profile.categories import describe_counts
from parley.profile.claims import identify_view
from parley.profile.description import join_phrases
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.food import Allergy, Diet
from parley.profile.unread import UnreadSentence
from serving.api.profile_view import ProfileEntryOut, present_entry
from serving.api.schema import Schema
from serving.services import Services

_LISTED_TIMES = 3
_MAX_NAMES = 3
_MAX_HARD = 25
_MAX_SOFT = 5
_QUOTE_CHARS = 200
_SAMPLE_CHARS = 200
_DESCRIPTIONS = {
    "asked": "{new} may replace the earlier {old}. Until you answer, both count.",
    "replaced": "{new} replaced {part}the earlier {old}.",
    "kept": "{new} and the earlier {old} both count.",
}
_READ_OFFLINE = (
    "Without an LLM, your twin reads only calendars, forms and plain statements, such as “I am allergic to peanuts”. "
    "Other text is only searched. Enter anything that must never be missed in the form for limits."
)

ReplacementState = Literal["asked", "replaced", "kept"]
type _AuthoredFile = tuple[FileRecord, FileAuthorship]


class FileSpeaker(Schema):
    """One of the people whose words are in a file."""

    name: str
    messages: int
    sample: str = Field(description="The beginning of one of their messages.")
    is_person: bool = Field(description="Whether these were read as the uploader's own words.")


class FileAuthorship(Schema):
    """Whose words are in a file."""

    speakers: list[FileSpeaker] = Field(description="The uploader first, then by number of messages.")
    unattributed: int = Field(description="Passages without a recognised speaker. They are only searchable.")
    needs_answer: bool = Field(description="It is unclear which speakers the uploader is.")


class FileReplacement(Schema):
    """An earlier calendar or note of which a file is, or may be, a newer version."""

    newer: str = Field(description="The SHA-256 of the newer file: the reviewed one, unless that is an older export.")
    earlier: str = Field(description="The SHA-256 of the earlier file.")
    name: str = Field(description="Its name.")
    state: ReplacementState = Field(description="Both files count unless it is `replaced`.")
    description: str = Field(description="A sentence that states it or asks about it.")
    reason: str = Field(description="What shows or suggests that this is a newer version.")
    removed: list[str] = Field(description="The appointments or statements that replacing it removes.")


class ReviewedFile(Schema):
    """A file of an upload, with the names of its speakers."""

    name: str
    sha256: str
    speakers: list[str]


class SpeakerGroup(FileAuthorship):
    """Files with the same open question, or in which the uploader has the same name.

    Answer for the first file, and fetch the review again: the others follow if their names mean the same people.
    """

    files: list[ReviewedFile]
    description: str


class UploadReview(Schema):
    """What an upload means for the twin now. Until it is `done`, this covers only its finished files."""

    upload_id: str
    person: PersonId
    done: bool
    authorship: list[SpeakerGroup] = Field(description="Whose words were read. Open questions come first.")
    learned: list[ProfileEntryOut] = Field(description="The most important entries, hard limits first.")
    release: SourceRelease | None = Field(description="What could be said from it, and where. Null if it is shared.")
    unread: list[UnreadSentence] = Field(description="Passages that the LLM failed to read, or that restate a limit.")
    asks_for_limits: bool = Field(description="Some text was not understood. Answer your question of kind `limits`.")
    notice: str = Field(description="What reading without an LLM leaves out. Empty if an LLM read all files.")
    totals: list[str] = Field(description="Sentences about what `learned` does not list, such as busy times.")
    ended: list[ProfileEntryOut] = Field(description="Entries that would hold without this upload.")
    replacements: list[FileReplacement]
    failed: list[str] = Field(description="The files that could not be read, and what to do.")
    skipped: list[str] = Field(description="What was not learned from, and why.")


@dataclass(frozen=True)
class ProfileDifference:
    """The effect of some files on a profile.

    Attributes:
        learned: The most important entries. A hard limit is listed even if another source states it too.
        totals: Sentences that count everything else.
        ended: The entries that would hold without the files.
    """

    learned: list[ProfileEntry]
    totals: list[str]
    ended: list[ProfileEntry]


async def build_review(services: Services, upload: StoredUpload, *, is_all_read: bool) -> UploadReview:
    """Review the stored files of an upload against the present state of its owner's twin.

    Only if its text `is_all_read` does the review say which files added nothing.
    """
    person = upload.person
    twin = services.twin(upload.person)
    files = {file.sha256: file for file in upload.files if file.is_journaled and file.state != "failed"}
    authored = [(file, await describe_authorship(services, person, file.sha256)) for file in files.values()]
    replacements = await list_replacements(services, person, files.keys())
    replacing = {link.newer for link in replacements if link.state == "replaced" and link.removed}
    others = [file for file in files.values() if is_all_read and file.sha256 not in replacing]

    new = files.keys() & await services.adapters.documents.list_contributing_files(upload.id)
    before, profile = await twin.call(TwinMemory.compare_files, set(files), new)
    reading = await twin.call(TwinMemory.check_reading)
    entries = _list_file_entries(profile, new)
    difference = compare_profiles(before, profile, new)
    spans = [*(entry.span for entry in entries), *(appointment.busy.span for appointment in profile.busy)]
    is_offline = services.adapters.llm.model is None
    quoted = {span.document for span in spans if span}

    return UploadReview(
        upload_id=upload.id,
        person=person,
        done=upload.is_done,
        authorship=group_speakers(authored),
        learned=[present_entry(entry, profile) for entry in difference.learned],
        release=None if upload.project else await twin.call(ProfileEditor.get_release, upload.source),
        unread=list(profile.unread),
        asks_for_limits=any(source.id == upload.source and source.cause != "awaited" for source in reading.unread),
        notice=_READ_OFFLINE if is_offline and files else "",
        totals=difference.totals + merge_notes(_explain_no_effect(others, new, quoted)),
        ended=[present_entry(entry, profile) for entry in difference.ended],
        replacements=replacements,
        failed=merge_notes((file.name, _explain_failure(file)) for file in upload.files if file.state == "failed"),
        skipped=[*merge_notes(_list_skipped(list(files.values()))), *upload.left_out],
    )


async def open_replacements(services: Services, person: str) -> ReplacementStore:
    """Return the store of a person's file replacements. Raises RequestError (404) if there is no such person."""
    adapters = services.adapters
    zone = ZoneInfo((await adapters.registry.get_person(person)).timezone)
    return ReplacementStore(adapters.journal, person, zone, adapters.clock.now())


async def list_replacements(services: Services, person: str, files: Set[str]) -> list[FileReplacement]:
    """List what a person's files, given by SHA-256, replace or may replace, and what has replaced them."""
    store = await open_replacements(services, person)
    history, edits = await store.load(files)
    found = await asyncio.to_thread(list, _describe_links(history, files, store.zone))

    for (newer, earlier), events in edits.items():
        is_replaced = any(str(stored.id) in history.hidden for stored in events)
        state: ReplacementState = "replaced" if is_replaced else "kept"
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
    """Yield the replacements, made, declined or possible, in which a reviewed file is the newer or the outdated one.

    `reviewed` has the SHA-256 hashes of the files under review.
    """
    for newer, earlier in history.answers:
        new = history.files.get(newer)
        old = history.files.get(earlier)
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
    """Yield whether one file replaces another, as (state, reason, journal IDs of what is or would be removed).

    There may be two states: a calendar can be replaced in part, and asked about too.
    """
    answer = history.answers[newer, earlier]
    comparison = history.compare(newer, earlier)
    if removed := history.hidden.keys() & comparison.select_removed(answer):
        yield "replaced", "You said that it is a newer version." if answer else comparison.evidence, removed

    new = history.files[newer]
    old = history.files[earlier]
    staying = new.ids | history.find_survivors(new, [old])
    removable = {id for id in comparison.replaceable - staying - history.gone if id not in history.hidden}
    are_current = not (history.find_replacer(newer) or history.find_replacer(earlier))
    if answer is False:
        yield "kept", "You chose to keep both.", removable
    elif answer is None and comparison.question and are_current:
        yield "asked", comparison.question, removable - comparison.shown


def _describe_removed(newer: ImportedFile, earlier: ImportedFile, ids: Set[str], zone: ZoneInfo) -> list[str]:
    """Describe the events of `earlier` with these journal `ids`, which replacing it with `newer` removes.

    Each statement or text gets a line. Appointments with the same title share one, with any new time in `newer`.
    """
    successors = {appointment.revision.item: appointment.busy for appointment in newer.appointments.values()}
    times: defaultdict[str, list[str]] = defaultdict(list)
    removed = [appointment for id, appointment in earlier.appointments.items() if id in ids]
    for old in sorted(removed, key=lambda appointment: appointment.busy.start):
        new = successors.get(old.revision.item)
        change = f" (now {new.title}, {_format_time(new, zone)})" if new else ""
        times[old.busy.title].append(_format_time(old.busy, zone) + change)

    lines = _describe_words([stored for id, stored in earlier.events.items() if id in ids], zone)
    for title, listed in times.items():
        more = f"; and {len(listed) - _LISTED_TIMES} more" if len(listed) > _LISTED_TIMES else ""
        lines.append(f"{title}, {'; '.join(listed[:_LISTED_TIMES])}{more}")
    return lines


def _describe_words(events: list[StoredEvent], zone: ZoneInfo) -> list[str]:
    """Describe the statements and imported texts among the events, one line each, with hard limits first."""
    stated = select_events(events, PreferenceStated)
    statements = [event.statement for event in stated if not event.statement.is_unread]
    statements.sort(key=lambda statement: not statement.value.is_hard)

    lines: list[str] = []
    for statement in statements:
        words = statement.scope.qualify(statement.value.describe(zone.key))
        if statement.is_ending:
            lines.append(f"No longer: {words}")
        else:
            lines.append(f"{words} (a hard limit)" if statement.value.is_hard else words)
    return lines + [f'The wording "{event.text[:_QUOTE_CHARS]}"' for event in select_events(events, ItemImported)]


def _format_time(busy: Busy, zone: ZoneInfo) -> str:
    """Format an appointment's date and, unless it lasts all day, its hours in this time zone."""
    if busy.all_day:
        return f"{busy.start.day} {busy.start:%B %Y}"
    start = busy.start.astimezone(zone)
    end = busy.end.astimezone(zone)
    return f"{start.day} {start:%B %Y, %H:%M}-{end:%H:%M}"


def warn_of_replacements(sha256: str, replacements: Iterable[FileReplacement]) -> Iterator[str]:
    """Yield a warning for each removal and each open question that concerns the file with this hash."""
    for replacement in replacements:
        if sha256 not in (replacement.newer, replacement.earlier):
            continue
        if replacement.state == "asked":
            yield f"{replacement.description} Answer in the review."
        elif replacement.state == "replaced":
            removed = _list_briefly([f"“{line}”" for line in replacement.removed], "entries") or "its text"
            yield f"{replacement.description} Removed: {removed}. You can restore that in the review."


def _explain_no_effect(files: Iterable[FileRecord], new: Set[str], quoted: Set[str]) -> Iterator[tuple[str, str]]:
    """Yield (file name, explanation) for each file with the person's words that added nothing to the profile.

    Args:
        new: The hashes of the files that had new content.
        quoted: The hashes of the files that the profile quotes.
    """
    for file in files:
        if not file.owned:  # Its warning says so.
            continue
        if file.sha256 not in new:
            yield file.name, "Nothing new: all of it was imported before."
        elif file.sha256 not in quoted:
            yield file.name, "Read, but nothing in your profile comes from it."


def _explain_failure(file: FileRecord) -> str:
    """Return why a file failed, with "It" for its name, so that files with the same reason share a line."""
    reason = file.reason or ""
    name = repr(file.name)
    return f"It{reason.removeprefix(name)}" if reason.startswith(f"{name} ") else reason


def _list_skipped(files: Sequence[FileRecord]) -> Iterator[tuple[str, str]]:
    """Yield (file name, note) for the files' warnings, and for the parts of them that were left out.

    Warnings come first, because readers shorten the list.
    """
    for file in files:
        if not file.needs_answer:  # Its question says so.
            yield from ((file.name, warning) for warning in file.list_warnings())
    for file in files:
        yield from ((file.name, note) for note in file.left_out)


def merge_notes(notes: Iterable[tuple[str, str]]) -> list[str]:
    """Turn (file name, note) pairs into one line per note. Counts of the form "What: 1,200." are added up."""
    names: defaultdict[str, list[str]] = defaultdict(list)
    counts: Counter[str] = Counter()
    for name, note in notes:
        label, _, ending = note.rpartition(": ")
        digits = ending.removesuffix(".").replace(",", "")
        if digits.isdecimal():
            counts[label] += int(digits)
            names[label].append(name)
        else:
            names[note].append(name)

    lines: list[str] = []
    for note, files in names.items():
        total = f": {counts[note]:,}." if note in counts else ""
        lines.append(f"{_list_briefly(files, 'files')}: {note}{total}")
    return lines


def group_speakers(files: Iterable[_AuthoredFile]) -> list[SpeakerGroup]:
    """Group files that a review can describe together, leaving out those without any words.

    Files in which it is unclear who the uploader is come first, grouped by their speakers. The others are grouped by
    the uploader's names in them.
    """
    groups: defaultdict[object, list[_AuthoredFile]] = defaultdict(list)
    for file, authorship in files:
        if authorship.speakers or authorship.unattributed:
            speakers = authorship.speakers
            names = frozenset(speaker.name for speaker in speakers if speaker.is_person or authorship.needs_answer)
            has_own_words = bool(file.owned) and not authorship.needs_answer
            groups[authorship.needs_answer, names, has_own_words].append((file, authorship))
    return sorted(map(_merge_group, groups.values()), key=lambda group: not group.needs_answer)


def _merge_group(members: Sequence[_AuthoredFile]) -> SpeakerGroup:
    """Combine the authorship of several files into one group, adding up each speaker's messages."""
    files: list[ReviewedFile] = []
    speakers: dict[str, FileSpeaker] = {}
    for file, authorship in members:
        names = [speaker.name for speaker in authorship.speakers]
        files.append(ReviewedFile(name=file.name, sha256=file.sha256, speakers=names))
        for speaker in authorship.speakers:
            if speaker.name in speakers:
                speakers[speaker.name].messages += speaker.messages
            else:
                speakers[speaker.name] = FileSpeaker(**dict(speaker))

    merged = FileAuthorship(
        speakers=sorted(speakers.values(), key=lambda speaker: (not speaker.is_person, -speaker.messages)),
        unattributed=sum(authorship.unattributed for _, authorship in members),
        needs_answer=any(authorship.needs_answer for _, authorship in members),
    )
    has_own_words = any(file.owned for file, _ in members)
    description = _describe_group([file.name for file in files], merged, has_own_words=has_own_words)
    return SpeakerGroup(**dict(merged), files=files, description=description)


def _describe_group(files: Sequence[str], authorship: FileAuthorship, *, has_own_words: bool) -> str:
    """Write the text that tells the uploader whose words were read in these files, or asks which speaker they are.

    `has_own_words` says whether anything in them was read as the uploader's.
    """
    if any(speaker.name == ALL_MINE for speaker in authorship.speakers):
        return _describe_doubt(files, authorship)
    own = [speaker for speaker in authorship.speakers if speaker.is_person]
    if authorship.needs_answer and own:
        known = _list_briefly([speaker.name for speaker in own], "names")
        return f"In {files[0]}, you are {known}. Did you write under another name or address too? Choose all of yours."
    if authorship.needs_answer:
        question = _word_question(files[0], authorship.speakers)
        question += " Until you answer, your twin learns nothing about you from it."
        return question if len(files) == 1 else f"{question} {len(files):,} files have these speakers."

    others = [speaker for speaker in authorship.speakers if not speaker.is_person]
    if not (own and has_own_words):
        sentences = ["Nothing was read as your words."]
    elif [speaker.name for speaker in authorship.speakers] in ([SELF], [UNNAMED]):
        sentences = ["Read as your own words."]
    else:
        sentences = [f"Read as your words: {_describe_passages(own)}."]

    if others:
        sentences.append(f"Only context: {_describe_passages(others)}.")
    if authorship.unattributed:
        sentences.append(f"Passages without a known speaker, which count for nobody: {authorship.unattributed:,}.")
    return f"{_list_briefly(files, 'files')}: {' '.join(sentences)}"


def _describe_doubt(files: Sequence[str], authorship: FileAuthorship) -> str:
    """Ask about the first of the files whose author an LLM was unsure of, or say how they were read once answered."""
    if authorship.needs_answer:
        return f"Which words in {files[0]} are yours? Your twin cannot tell, and reads it again when you answer."

    names = [speaker.name for speaker in authorship.speakers if speaker.is_person]
    if not names:
        result = "Nothing was read as your words."
    elif ALL_MINE in names:
        result = "Read as your own words."
    else:
        result = f"Read as your words: those of {join_phrases(names)}."
    return f"{_list_briefly(files, 'files')}: {result}"


def _word_question(file: str, speakers: Sequence[FileSpeaker]) -> str:
    """Write the question that asks the uploader which words in a file are theirs."""
    if len(speakers) > 1:
        return f"Who are you in {file}? Choose every name under which you wrote."
    if speakers[0].name == UNNAMED:
        return f"Are all the words in {file} yours? Several people may speak in it."
    return f"Are the words in {file} yours? They may be somebody else's. For yes, choose “{speakers[0].name}”."


def _describe_passages(speakers: Sequence[FileSpeaker]) -> str:
    """Say how much these speakers wrote, as in "12 passages by you and Ben"."""
    count = sum(speaker.messages for speaker in speakers)
    noun = "passage" if count == 1 else "passages"
    names = ["you" if speaker.is_person and speaker.name == SELF else speaker.name for speaker in speakers]
    return f"{count:,} {noun} by {_list_briefly(names, 'people')}"


def _list_briefly(names: Sequence[str], plural: str) -> str:
    """Join names into a phrase. A long list is cut short, as in "a, b and 5 other files"."""
    if len(names) <= _MAX_NAMES:
        return join_phrases(names)
    shown = _MAX_NAMES - 1
    return join_phrases([*names[:shown], f"{len(names) - shown:,} other {plural}"])


def _list_file_entries(profile: Profile, files: Set[str]) -> list[ProfileEntry]:
    """Return the current and superseded entries that quote one of the files with these SHA-256 hashes."""
    return [entry for entry in profile.entries if entry.span and entry.span.document in files]


def compare_profiles(before: Profile, after: Profile, files: Set[str]) -> ProfileDifference:
    """Return what the files with these SHA-256 hashes have added to a profile, and which entries they have ended.

    `before` is the profile without their entries, and `after` the one with them. A repeated statement counts once.
    """
    views = {entry.id: identify_view(entry) for entry in (*before.entries, *after.entries)}
    known = {views[entry.id] for entry in before.current}
    holding = {views[entry.id] for entry in after.current}
    stated = {views[entry.id]: entry for entry in _list_file_entries(after, files) if not entry.is_ending}
    current = _sort_by_importance(entry for view, entry in stated.items() if view in holding)
    hard = [entry for entry in current if entry.value.is_hard]
    soft = [entry for entry in current if not entry.value.is_hard and views[entry.id] not in known]
    soft = PlainTeam(soft, lambda entry: entry.category)

    totals: list[str] = []
    if unlisted := hard[_MAX_HARD:]:
        totals.append(f"More hard limits in your profile: {len(unlisted):,}.")
    if unlisted := soft[_MAX_SOFT:]:
        totals.append(f"More in your profile: {describe_counts(entry.category for entry in unlisted)}.")

    busy_spans = [appointment.busy.span for appointment in after.busy]
    counts = {
        "Busy times": sum(span.document in files for span in busy_spans if span),
        "Statements that your twin also knows from elsewhere": len(current) - len(hard) - len(soft),
        "Statements that have expired, or that newer ones replace": len(stated) - len(current),
    }
    totals += [f"{label}: {count:,}." for label, count in counts.items() if count]

    ended = [entry for entry in before.current if views[entry.id] not in holding]
    return ProfileDifference(
        learned=hard[:_MAX_HARD] + soft[:_MAX_SOFT],
        totals=totals,
        ended=_sort_by_importance(ended),
    )


def _sort_by_importance(entries: Iterable[ProfileEntry]) -> list[ProfileEntry]:
    """Put hard limits first, among them those on food and access, and then the latest."""

    def rank(entry: ProfileEntry) -> tuple[bool, bool, float]:
        """Return a key that is greater for a hard limit, then for one on food or access, then for a later entry."""
        return entry.value.is_hard, isinstance(entry.value, Allergy | AccessNeed | Diet), entry.stated_at.timestamp()

    return sorted(entries, key=rank, reverse=True)


async def describe_authorship(services: Services, person: str, sha256: str) -> FileAuthorship:
    """List the authors of a person's file. Samples are read from the journal, so they show nothing that was erased."""
    found = await services.adapters.documents.find_speakers(person, sha256) or FileAuthors()
    samples = await _load_samples(services, person, sha256, found)
    speakers: list[FileSpeaker] = []
    for author in sorted(found.authors, key=lambda author: (not author.is_own, -author.messages, author.name)):
        text = samples.get(author.sample, "")
        if found.candidates[1:]:  # They share one text, so each is shown with the first line that names them.
            text = next((line for line in text.splitlines() if author.name in line), "")
        sample = " ".join(text.split())[:_SAMPLE_CHARS]
        speakers.append(FileSpeaker(name=author.name, messages=author.messages, sample=sample, is_person=author.is_own))
    return FileAuthorship(speakers=speakers, unattributed=found.unattributed, needs_answer=found.needs_answer)


async def _load_samples(services: Services, person: str, sha256: str, found: FileAuthors) -> dict[str, str]:
    """Return a sample of each author's words in a file, by the item ID in `FileAuthor.sample`.

    If no author has such an item, the file's first chunk is returned under the key "".
    """
    journal = services.adapters.journal
    stream = twin_address(person)
    if ids := [author.sample for author in found.authors if author.sample]:
        items = select_events(await journal.read_items(stream, ids), ItemImported)
        return {item.revision.item: item.text for item in items}
    first = await journal.find(stream, f"chunk:{sha256}:0")
    return {"": first.event.text} if first and isinstance(first.event, ChunkImported) else {}
