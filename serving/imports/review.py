"""Builds the review of an upload. What its files have in common is said once."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence, Set
from dataclasses import dataclass

from actors.profile.plain_views import is_releasable
from actors.twin_memory import TwinMemory
from memory.journal.speakers import SELF, UNNAMED, FileVoices
from memory.journal.uploads import FileStatus, UploadStatus
from parley.events.imports import ChunkImported, ItemImported
from parley.identity import twin_address
from parley.journal import select_events
from parley.messages import Source
from parley.profile.access import AccessNeed
from parley.profile.claims import identify_claim, list_standing
from parley.profile.description import join_phrases
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.food import Allergy, Diet
from serving.imports.replacements import list_replacements
from serving.replica import Services
from serving.schemas.import_review import (
    FileAuthorship,
    FileReplacement,
    FileSpeaker,
    ReviewedFile,
    SpeakerGroup,
    UploadReview,
)
from serving.views.profile_view import present_entry

_MAX_NAMES = 3
_READ_OFFLINE = (
    "Without an LLM, your twin reads only calendars, forms and plain statements, such as “I am allergic to peanuts”. "
    "Other text is only searched. Enter anything that must never be missed in the form for limits."
)

type _AuthoredFile = tuple[FileStatus, FileAuthorship]
_MAX_HARD, _MAX_SOFT = 25, 5
_SAMPLE_CHARS = 200


async def build_review(services: Services, upload: UploadStatus) -> UploadReview:
    """Review the finished files of an upload against the present state of its owner's twin."""
    person, twin = upload.person, services.twin(upload.person)
    files = {file.sha256: file for file in upload.files if file.state == "ingested"}
    authored = [(file, await describe_authorship(services, person, file.sha256)) for file in files.values()]
    replacements = await list_replacements(services, person, files.keys())
    replacing = {each.newer for each in replacements if each.state == "replaced" and each.removed}
    others = [file for file in files.values() if file.sha256 not in replacing]

    new = files.keys() & await services.adapters.documents.list_contributing_files(upload.id)
    before, profile = await twin.call(TwinMemory.compare_files, set(files), new)
    entries = _list_file_entries(profile, new)
    difference = compare_profiles(before, profile, new)
    spans = [*(entry.span for entry in entries), *(each.busy.span for each in profile.busy)]
    is_offline = services.adapters.llm.model is None
    quoted = {span.document for span in spans if span}
    standing = [x for x in list_standing(profile) if x.span and x.span.document in files and not x.unused]

    return UploadReview(
        upload_id=upload.id,
        person=person,
        done=upload.is_done,
        authorship=group_speakers(authored),
        learned=[present_entry(entry, profile) for entry in difference.learned],
        group=_list_wordings(entry for entry in standing if entry.audience == "group"),
        mediator=_list_wordings(entry for entry in standing if entry.audience == "mediator"),
        releasable=_list_wordings(filter(is_releasable, standing)),
        unread=list(profile.unread),
        notice=_READ_OFFLINE if is_offline and files else "",
        totals=difference.totals + merge_notes(_explain_no_effect(others, new, quoted)),
        ended=[present_entry(entry, profile) for entry in difference.ended],
        replacements=replacements,
        failed=merge_notes((file.name, _explain_failure(file)) for file in upload.files if file.state == "failed"),
        skipped=[*merge_notes(_list_skipped(list(files.values()))), *upload.left_out],
    )


def _list_wordings(entries: Iterable[ProfileEntry]) -> list[Source]:
    return [Source(id=entry.id, text=entry.wording) for entry in entries]


def warn_of_replacements(sha256: str, replacements: Iterable[FileReplacement]) -> Iterator[str]:
    """Yield a warning for each removal and each open question that concerns the file with this hash."""
    for each in replacements:
        if sha256 not in (each.newer, each.earlier):
            continue
        if each.state == "asked":
            yield f"{each.description} Answer in the review."
        elif each.state == "replaced":
            removed = _shorten([f"“{line}”" for line in each.removed], "entries") or "its text"
            yield f"{each.description} Removed: {removed}. You can restore that in the review."


def _explain_no_effect(files: Iterable[FileStatus], new: Set[str], quoted: Set[str]) -> Iterator[tuple[str, str]]:
    for file in files:
        if not file.owned:  # Its warning says so.
            continue
        if file.sha256 not in new:
            yield file.name, "Nothing new: all of it was imported before."
        elif file.sha256 not in quoted:
            yield file.name, "Read, but nothing in your profile comes from it."


def _explain_failure(file: FileStatus) -> str:
    """Leave the name out, so that files which failed for the same reason share a line."""
    reason, name = file.reason or "", repr(file.name)
    return f"It{reason.removeprefix(name)}" if reason.startswith(f"{name} ") else reason


def _list_skipped(files: Sequence[FileStatus]) -> Iterator[tuple[str, str]]:
    """Warnings come first, because readers shorten the list."""
    for file in files:
        if not file.needs_answer:  # Its question says so.
            yield from ((file.name, warning) for warning in file.list_warnings())
    for file in files:
        yield from ((file.name, note) for note in file.left_out)


def merge_notes(notes: Iterable[tuple[str, str]]) -> list[str]:
    """Turn (file name, note) pairs into one line per note. Counts of the form "What: 1,200." are added up."""
    names, counts = defaultdict[str, list[str]](list), Counter[str]()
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
        lines.append(f"{_shorten(files, 'files')}: {note}{total}")
    return lines


def group_speakers(files: Iterable[_AuthoredFile]) -> list[SpeakerGroup]:
    """Group the files with an open question by their speakers, and the others by the uploader's names in them."""
    groups = defaultdict[object, list[_AuthoredFile]](list)
    for file, authorship in files:
        if authorship.speakers or authorship.unattributed:
            names = frozenset(each.name for each in authorship.speakers if each.is_person or authorship.needs_answer)
            has_own_words = bool(file.owned) and not authorship.needs_answer
            groups[authorship.needs_answer, names, has_own_words].append((file, authorship))
    return sorted(map(_merge_group, groups.values()), key=lambda group: not group.needs_answer)


def _merge_group(members: Sequence[_AuthoredFile]) -> SpeakerGroup:
    files, speakers = list[ReviewedFile](), dict[str, FileSpeaker]()
    for file, authorship in members:
        names = [speaker.name for speaker in authorship.speakers]
        files.append(ReviewedFile(name=file.name, sha256=file.sha256, speakers=names))
        for speaker in authorship.speakers:
            if speaker.name in speakers:
                speakers[speaker.name].messages += speaker.messages
            else:
                speakers[speaker.name] = FileSpeaker(**dict(speaker))
    merged = FileAuthorship(
        speakers=sorted(speakers.values(), key=lambda each: (not each.is_person, -each.messages)),
        unattributed=sum(authorship.unattributed for _, authorship in members),
        needs_answer=any(authorship.needs_answer for _, authorship in members),
    )
    has_own_words = any(file.owned for file, _ in members)
    description = _describe_group([file.name for file in files], merged, has_own_words=has_own_words)
    return SpeakerGroup(**dict(merged), files=files, description=description)


def _describe_group(files: Sequence[str], authorship: FileAuthorship, *, has_own_words: bool) -> str:
    if authorship.needs_answer:
        question = _word_question(files[0], authorship.speakers)
        question += " Until you answer, your twin learns nothing about you from it."
        return question if len(files) == 1 else f"{question} {len(files):,} files have these speakers."
    own = [each for each in authorship.speakers if each.is_person]
    others = [each for each in authorship.speakers if not each.is_person]
    if not (own and has_own_words):
        sentences = ["Nothing was read as your words."]
    elif [each.name for each in authorship.speakers] in ([SELF], [UNNAMED]):
        sentences = ["Read as your own words."]
    else:
        sentences = [f"Read as your words: {_count_passages(own)}."]
    if others:
        sentences.append(f"Only context: {_count_passages(others)}.")
    if authorship.unattributed:
        sentences.append(f"Passages without a known speaker, which count for nobody: {authorship.unattributed:,}.")
    return f"{_shorten(files, 'files')}: {' '.join(sentences)}"


def _word_question(file: str, speakers: Sequence[FileSpeaker]) -> str:
    if len(speakers) > 1:
        return f"Who are you in {file}? Choose every name under which you wrote."
    if speakers[0].name == UNNAMED:
        return f"Are all the words in {file} yours? Several people may speak in it."
    return f"Are the words in {file} yours? They may be somebody else's. For yes, choose “{speakers[0].name}”."


def _count_passages(speakers: Sequence[FileSpeaker]) -> str:
    count = sum(each.messages for each in speakers)
    noun = "passage" if count == 1 else "passages"
    names = ["you" if each.is_person and each.name == SELF else each.name for each in speakers]
    return f"{count:,} {noun} by {_shorten(names, 'people')}"


def _shorten(names: Sequence[str], plural: str) -> str:
    if len(names) <= _MAX_NAMES:
        return join_phrases(names)
    shown = _MAX_NAMES - 1
    return join_phrases([*names[:shown], f"{len(names) - shown:,} other {plural}"])


@dataclass(frozen=True)
class ProfileDifference:
    """The effect of some files on a profile.

    Attributes:
        learned: The most important entries. A hard constraint is listed even if another source states it too.
        totals: Sentences that count everything else.
        ended: The entries that would hold without the files.
    """

    learned: list[ProfileEntry]
    totals: list[str]
    ended: list[ProfileEntry]


def _list_file_entries(profile: Profile, files: Set[str]) -> list[ProfileEntry]:
    """Return the current and superseded entries that quote one of the files with these SHA-256 hashes."""
    return [entry for entry in profile.entries if entry.span and entry.span.document in files]


def compare_profiles(before: Profile, after: Profile, files: Set[str]) -> ProfileDifference:
    """Compare a profile without (`before`) and with (`after`) the entries of these files. A repetition counts once."""
    known = set(map(identify_claim, before.current))
    holding = set(map(identify_claim, after.current))
    stated = {identify_claim(entry): entry for entry in _list_file_entries(after, files) if not entry.is_ending}
    current = _sort_by_importance(entry for claim, entry in stated.items() if claim in holding)
    hard = [entry for entry in current if entry.value.is_hard]
    soft = [entry for entry in current if not entry.value.is_hard and identify_claim(entry) not in known]
    counts = {
        "More hard constraints in your profile": len(hard[_MAX_HARD:]),
        "More preferences, ratings and facts in your profile": len(soft[_MAX_SOFT:]),
        "Busy times": sum(each.busy.span.document in files for each in after.busy if each.busy.span),
        "Statements that your twin also knows from elsewhere": len(current) - len(hard) - len(soft),
        "Statements that have expired, or that newer ones replace": len(stated) - len(current),
    }
    ended = [entry for entry in before.current if identify_claim(entry) not in holding]
    return ProfileDifference(
        learned=hard[:_MAX_HARD] + soft[:_MAX_SOFT],
        totals=[f"{label}: {count:,}." for label, count in counts.items() if count],
        ended=_sort_by_importance(ended),
    )


def _sort_by_importance(entries: Iterable[ProfileEntry]) -> list[ProfileEntry]:
    """Put hard constraints first, among them those on food and access, and then the latest."""

    def rank(entry: ProfileEntry) -> tuple[bool, bool, float]:
        return entry.value.is_hard, isinstance(entry.value, Allergy | AccessNeed | Diet), entry.stated_at.timestamp()

    return sorted(entries, key=rank, reverse=True)


async def describe_authorship(services: Services, person: str, sha256: str) -> FileAuthorship:
    """List the authors of a person's file. Samples are read from the journal, so they show nothing that was erased."""
    found = await services.adapters.documents.find_speakers(person, sha256) or FileVoices()
    samples = await _load_samples(services, person, sha256, found)
    speakers: list[FileSpeaker] = []
    for voice in sorted(found.voices, key=lambda each: (not each.is_own, -each.messages, each.name)):
        sample = " ".join(samples.get(voice.sample, "").split())[:_SAMPLE_CHARS]
        speakers.append(FileSpeaker(name=voice.name, messages=voice.messages, sample=sample, is_person=voice.is_own))
    return FileAuthorship(speakers=speakers, unattributed=found.unattributed, needs_answer=found.needs_answer)


async def _load_samples(services: Services, person: str, sha256: str, found: FileVoices) -> dict[str, str]:
    """Return the text of each `FileVoice.sample`."""
    journal, stream = services.adapters.journal, twin_address(person)
    if ids := [voice.sample for voice in found.voices if voice.sample]:
        items = select_events(await journal.read_items(stream, ids), ItemImported)
        return {item.revision.item: item.text for item in items}
    first = await journal.find(stream, f"chunk:{sha256}:0")
    return {"": first.event.text} if first and isinstance(first.event, ChunkImported) else {}
