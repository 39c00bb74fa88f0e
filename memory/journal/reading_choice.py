"""Applies a person's choice of what to read to the texts of an upload.

Here, an upload's texts are those of its files, even if an earlier upload brought them. So uploading a file again is
another way to resume it. Like `TextQueue.add`, it locks the upload first, so that no new text misses a choice.
"""

from memory.journal.text_queue import LARGE_IMPORT_CHARS, schedule_reading
from memory.journal.uploads import ReadingChoice
from memory.postgres import SQL, Connection


async def choose_reading(connection: Connection, upload: str, choice: ReadingChoice) -> None:
    """Start, pause or stop the reading of an upload, or change its period. Requests in progress are finished."""
    cursor = await connection.execute(SQL["choose_reading"], {"upload": upload, **dict(choice)})
    if row := await cursor.fetchone():
        values = {"upload": upload, "person": row[0], "states": ["waiting", "paused", "skipped"]}
        await connection.execute(SQL["apply_reading_choice"], values)
        await connection.execute(SQL["reopen_files"], values)
        await schedule_reading(connection, row[0])  # After a pause or a stop, it consolidates what was read.


async def start_reading_if_allowed(connection: Connection, upload: str) -> None:
    """Once all of an upload's files are journaled, make the text due that need not wait for its person.

    Only then is it known whether the import is large.
    """
    cursor = await connection.execute(SQL["lock_upload_to_start"], {"upload": upload})
    row = await cursor.fetchone()
    if row is None:
        return

    values = {"upload": upload, "person": row[0], "states": ["paused", "skipped"], "large_chars": LARGE_IMPORT_CHARS}
    unjournaled = await connection.execute(SQL["unjournaled_file"], values)
    if not unjournaled.rowcount:
        await connection.execute(SQL["apply_reading_choice"], values)
        await connection.execute(SQL["start_small_import"], values)
        await connection.execute(SQL["reopen_files"], values)
