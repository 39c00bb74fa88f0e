"""Bring a person's files in line with their answers about authors, and restore what erased files had replaced."""

from collections.abc import Collection

from ingestion.events.authorship import apply_answers
from memory.erasure.rewrite import JournalRewrite
from memory.files.originals import OriginalStore
from memory.journal.speakers import SELF, UNNAMED, AnsweredFile, FileVoices
from memory.postgres import parse_row
from parley.events.twin import PreferenceStated, Retracted
from parley.identity import twin_address
from parley.journal import select


async def reattribute_files(rewrite: JournalRewrite, originals: OriginalStore, person: str) -> None:
    """Erase what was stored under the wrong author, and queue the affected files to be read again.

    The lines of all other authors stay, and so do the person's corrections of what was learned from them.
    """
    rows = await rewrite.fetch_all("take_files_to_check", person=person)
    files = [(sha256, FileVoices.model_validate(speakers)) for sha256, speakers in rows]
    answers = [parse_row(AnsweredFile, row) for row in await rewrite.fetch_all("speaker_answers", person=person)]
    outdated, changed_names = set[str](), set[str]()
    for sha256, before in files:
        after = apply_answers(before, sha256, answers)
        is_changed = (after.own_names, after.needs_answer) != (before.own_names, before.needs_answer)
        if is_changed and await originals.has(sha256):
            outdated.add(sha256)
            changed_names |= (before.own_names ^ after.own_names) & before.lasting_names
            wrong = await _list_wrong_events(rewrite, person, sha256, before, after)
            await restore_replaced(rewrite, person, wrong)
            await rewrite.blank(wrong)
    for sha256, speakers in files:  # Another export of the same chat relies on the erased lines.
        if speakers.names & changed_names and await originals.has(sha256):
            outdated.add(sha256)
    await rewrite.reingest_files(person, sorted(outdated))


async def _list_wrong_events(
    rewrite: JournalRewrite, person: str, sha256: str, before: FileVoices, after: FileVoices
) -> list[str]:
    names = list(before.own_names ^ after.own_names)
    has_items = any(voice.sample for voice in before.voices)
    if not names or (has_items and before.needs_answer):  # Nothing was learned or shared, so reading it is enough.
        return []
    if not has_items:
        return await rewrite.find_file_events(person, [sha256])
    if SELF in names or UNNAMED in names:
        names.append("")
    ids = await rewrite.fetch_ids("events_of_speakers", person=person, file=sha256, names=names)
    if not after.own_names:  # The fields of a profile go with its author.
        ids += await rewrite.find_file_events(person, [sha256], PreferenceStated.get_kind())
    return ids


async def restore_replaced(rewrite: JournalRewrite, person: str, erased: Collection[str]) -> None:
    """Have the projections write again what a person's events with these IDs retract. Call it before blanking them.

    If a message was edited once more, the later edit takes over the retraction instead.
    """
    stream, erased = twin_address(person), set(erased)
    rulings = await rewrite.fetch_events("file_rulings", stream=stream, ids=list(erased))
    affected, inherited = set[str](), dict[str | None, set[str]]()
    for stored in select(rulings, Retracted):
        event = stored.event
        if str(stored.id) in erased:
            affected.update(event.ids, event.restores)
            inherited[event.item] = inherited.get(event.item, set()).union(event.ids).difference(event.restores)
        elif event.item and event.ids and event.item in inherited:
            await rewrite.replace(stored, event.replace(ids=sorted(inherited.pop(event.item).union(event.ids))))
    rewrite.restored[stream].update(affected, await rewrite.fetch_ids("corrections_of", ids=list(affected)))
    await rewrite.blank(await rewrite.fetch_ids("links_to_files", ids=list(erased)))
