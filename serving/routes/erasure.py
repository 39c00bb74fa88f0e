"""Routes that erase data from every store. Repeating a call returns the same receipt."""

from typing import Annotated

from fastapi import APIRouter, Path, Query

from actors.profile.memories import cite_memory, make_style_memory_id
from actors.twin import Twin
from parley.records import Evidence
from serving.api.dependencies import ReplicaDep, Uid
from serving.erasure.receipts import ErasureReceipt, ErasureTarget

router = APIRouter(tags=["export and erasure"], responses={404: {}})

MemoryId = Annotated[str, Path(max_length=64, description="The ID of a memory, a profile entry or evidence.")]


@router.delete("/people/{uid}")
async def erase_person(uid: Uid, replica: ReplicaDep) -> ErasureReceipt:
    """Erase a person permanently. Rooms keep their verdicts, with the person under a pseudonym."""
    return await replica.erase(ErasureTarget(what="person", of=uid))


@router.delete("/uploads/{id}")
async def erase_upload(id: Uid, replica: ReplicaDep) -> ErasureReceipt:
    """Erase an upload's files, all data extracted from them, and answers and reasons based on it."""
    return await replica.erase(ErasureTarget(what="upload", name=id))


@router.get("/twin/{uid}/memories")
async def list_memories(
    uid: Uid,
    replica: ReplicaDep,
    about: Annotated[str, Query(max_length=500, description="A search query. If omitted, newest first.")] = "",
    limit: Annotated[int, Query(ge=1, le=1000)] = 100,
) -> list[Evidence]:
    """List or search a twin's memories, with the IDs needed to erase them."""
    await replica.adapters.registry.get_person(uid)
    if about:
        memories = await replica.twin(uid).call(Twin.search_memories, about, limit)
    else:
        memories = sorted(
            await replica.stores.recall.list_memories(uid), key=lambda each: (each.metadata["created_at"], each.id)
        )[::-1]
    return [cite_memory(each) for each in memories if each.metadata["journal_id"] != make_style_memory_id(uid)][:limit]


@router.delete("/twin/{uid}/memories/{id}")
async def erase_memory(uid: Uid, id: MemoryId, replica: ReplicaDep) -> ErasureReceipt:
    """Erase a memory's sentences wherever the person wrote them. Files keep only their other text."""
    return await replica.erase(ErasureTarget(what="memory", of=uid, name=id))
