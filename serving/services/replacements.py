"""The person's answer to whether a file replaces an earlier one."""

from memory.text_queue.store import TextQueue
from parley.identity import new_transaction
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.imports.replacements import list_replacements, open_replacements
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.import_review import FileReplacement, ReplacementAnswer
from serving.services.operation import operation


@operation(is_self("uid"))
async def set_replacement(
    replica: Replica, access: Access, uid: Uid, sha256: str, earlier: str, body: ReplacementAnswer
) -> list[FileReplacement]:
    """Say whether a calendar or note replaces an earlier one, and get what it now replaces.

    Entries that the person has confirmed, or that the newer file repeats, stay. The answer can be changed.
    """
    store = await open_replacements(replica, uid)
    await store.answer(sha256, earlier, new_transaction(), replaces=body.replaces)
    if not body.replaces:
        await TextQueue(replica.adapters.postgres, uid).move("replaced", "waiting")
    return await list_replacements(replica, uid, {sha256})
