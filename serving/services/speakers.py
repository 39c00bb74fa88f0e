"""The person's answers about a file: which of its authors they are, and whether it replaces an earlier one."""

from collections.abc import Sequence

from memory.text_queue.store import TextQueue
from parley.errors import RequestError
from parley.extraction import Author
from parley.identity import new_transaction
from parley.people import Person
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.imports.replacements import list_replacements, open_replacements
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.import_review import FileReplacement, ReplacementAnswer, SpeakerAnswer
from serving.services.operation import operation


@operation(is_self("uid"), limit="uploads")
async def set_speaker(services: Services, access: Access, uid: Uid, sha256: str, body: SpeakerAnswer) -> None:
    """Say which of a file's authors you are, or that you are none of them. Other files follow the answer.

    The files are read again: see the status of their uploads. A new answer takes back what a wrong one added.
    """
    documents = services.adapters.documents
    speakers = await documents.find_speakers(uid, sha256)
    if speakers is None:
        raise RequestError("No such file has been read.", 404, "Wait for its upload, and see the upload's review.")
    if not speakers.names.issuperset(body.names):
        raise RequestError("The file has no author of this name.", 422, "Copy the name from the upload's review.")
    if not await services.adapters.originals.has(sha256):
        advice = "Undo its import, and upload it again."
        raise RequestError("Part of this file was erased, so it cannot be read again.", 409, advice)
    for voice in speakers.voices:
        if voice.name in body.names and not (voice.is_own or voice.is_label):
            await _require_free_name(services, uid, voice.name)
    await documents.save_speaker_answer(uid, sha256, body.names)
    await services.hosts.reattribute(uid)


async def _require_free_name(services: Services, person: str, name: str) -> None:
    """Refuse another member's name, in each project that would get the lines under it as the person's."""
    registry = services.adapters.registry
    for project in await services.adapters.documents.list_projects_with_speaker(person, name):
        members = await registry.list_people(list((await registry.get_project(project)).members))
        namesakes = _list_namesakes(members, name)
        if namesakes and person not in namesakes:
            raise RequestError("Another member has this name.", 409, "If it is yours too, add it to your aliases.")


def _list_namesakes(members: Sequence[Person], name: str) -> list[str]:
    """Return the IDs of the members who have this very name or, if there are none, its first word."""
    authors = [Author(uid=each.uid, name=each.name, aliases=each.aliases) for each in members]
    for wanted in (name.lower(), *name.lower().split()[:1]):
        namesakes = [author.uid for author in authors if wanted in author.names]
        if namesakes:
            return namesakes
    return []


@operation(is_self("uid"))
async def set_replacement(
    services: Services, access: Access, uid: Uid, sha256: str, earlier: str, body: ReplacementAnswer
) -> list[FileReplacement]:
    """Say whether a calendar or note replaces an earlier one, and get what it now replaces.

    Entries that the person has confirmed, or that the newer file repeats, stay. The answer can be changed.
    """
    store = await open_replacements(services, uid)
    await store.answer(sha256, earlier, new_transaction(), replaces=body.replaces)
    if not body.replaces:
        await TextQueue(services.adapters.postgres, uid).move("replaced", "waiting")
    return await list_replacements(services, uid, {sha256})
