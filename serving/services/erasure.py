"""Operations that erase data from every store. Repeating a call returns the same receipt."""

from typing import Annotated

from pydantic import Field

from actors.profile.memories import cite_memory, list_profile_memory_ids
from actors.twin_memory import TwinMemory
from parley.records import Evidence
from serving.auth.access import Access
from serving.auth.rules import is_self, owns_upload
from serving.erasure.receipts import ErasureReceipt, ErasureTarget
from serving.replica import Services
from serving.schemas.base import Offset, Uid
from serving.services.operation import operation

_MAX_MEMORIES = 1000  # per page, and per search

MemoryId = Annotated[str, Field(max_length=64, description="The ID of a memory, a profile entry or evidence.")]


@operation(is_self("uid"), limit="erasures")
async def erase_person(services: Services, access: Access, uid: Uid) -> ErasureReceipt:
    """Erase a person permanently. Rooms keep their results, with the person under a pseudonym."""
    return await services.hosts.erase(ErasureTarget(what="person", of=uid))


@operation(owns_upload("id"), limit="erasures")
async def erase_upload(services: Services, access: Access, id: Uid) -> ErasureReceipt:
    """Erase an upload's files, all data extracted from them, and answers and reasons based on it."""
    return await services.hosts.erase(ErasureTarget(what="upload", name=id))


@operation(is_self("uid"))
async def list_memories(
    services: Services,
    access: Access,
    uid: Uid,
    about: Annotated[str, Field(max_length=500, description="A search query. If omitted, newest first.")] = "",
    limit: Annotated[int, Field(ge=1, le=_MAX_MEMORIES)] = 100,
    offset: Offset = 0,
) -> list[Evidence]:
    """List or search a twin's memories, with the IDs needed to erase them."""
    await services.adapters.registry.get_person(uid)
    if about:
        memories = await services.twin(uid).call(TwinMemory.search_memories, about, min(offset + limit, _MAX_MEMORIES))
    else:
        newest = offset + limit + len(list_profile_memory_ids(uid))
        memories = await services.stores.memory_store.list_memories(uid, newest=newest)
    found = [each for each in memories if each.metadata["journal_id"] not in list_profile_memory_ids(uid)]
    return [cite_memory(each) for each in found[offset : offset + limit]]


@operation(is_self("uid"), limit="erasures")
async def erase_memory(services: Services, access: Access, uid: Uid, id: MemoryId) -> ErasureReceipt:
    """Erase a memory's sentences wherever the person wrote them. Files keep only their other text."""
    return await services.hosts.erase(ErasureTarget(what="memory", of=uid, name=id))
