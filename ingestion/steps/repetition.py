"""Find the earlier files that an uploaded file repeats in full.

What they state is not stated again. So the twin has to be told that the new upload holds their entries too.
"""

from collections.abc import Mapping, Sequence

from ingestion.events.authorship import build_item_id
from ingestion.parsers.base import Item
from ingestion.steps.parsing import ParsedFile
from ingestion.steps.stores import IngestionStores
from parley.events.imports import FilesRepeated


async def find_repetition(
    stores: IngestionStores, file: ParsedFile, earlier_files: Mapping[str, str], *, is_copy: bool
) -> FilesRepeated | None:
    """Return the event that says which files of other uploads this one repeats, or None if there are none.

    Args:
        earlier_files: The SHA-256 of the file in which another upload has brought each known item, by item ID.
        is_copy: Another upload has brought the very same file.
    """
    upload = file.upload
    if upload.connection:  # All that it fetches is one source anyway.
        return None

    history = stores.open_history(file.job.person)
    repeated = await history.select_complete(set(earlier_files.values()), earlier_files.keys())
    if is_copy:
        repeated.add(upload.sha256)
    if not repeated:
        return None

    known: list[Item] = []
    added: list[Item] = []
    for item in file.document.items:
        if earlier_files.get(build_item_id(item)) in repeated:
            known.append(item)
        else:
            added.append(item)

    return FilesRepeated(
        sha256=upload.sha256,
        files=tuple(sorted(repeated)),
        is_continuation=not is_copy and _continues(added, known),
        project=None if file.document.calendar else upload.project,  # A calendar's notes are never shared.
    )


def _continues(added: Sequence[Item], known: Sequence[Item]) -> bool:
    """Return whether the `added` items only go on where the conversations of the `known` ones ended.

    Otherwise the earlier file was an excerpt, which its person may have chosen with care.
    """
    ends: dict[str, float] = {}
    for item in known:
        if item.at:
            ends[item.thread] = max(item.at.timestamp(), ends.get(item.thread, 0))
    return all(item.at and item.thread in ends and item.at.timestamp() >= ends[item.thread] for item in added)
