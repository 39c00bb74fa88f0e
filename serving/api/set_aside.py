"""Tell people which of their sentences no prompt holds, and let them try again. See `parley.llm.set_aside`."""

from actors.profile.unread_questions import DISMISS, TRY_AGAIN
from memory.journal.text_queue import READ_TEXT_TASK
from parley.errors import RequestError
from parley.identity import room_address
from parley.llm.set_aside import describe_sentence
from parley.rooms.outcomes import Question
from parley.system.log import bind_scope
from serving.services import Services

_MAX_SHOWN = 10
_CAUSE = "The LLM's provider refuses these words, or never answers them:"
_EFFECT = "No twin or mediator reads them. Nothing is deleted, and people still see what you posted."


async def ask_about_set_aside(person: str, services: Services, room: str | None = None) -> list[Question]:
    """List the one notice of a person's sentences that are set aside. A `room` has it only if one was written there."""
    notices = await services.adapters.set_aside.list_notices(person)
    if not any(room is None or notice.stream == room_address(room) for notice in notices):
        return []

    sentences = list(dict.fromkeys(notice.sentence for notice in reversed(notices)))
    lines = [describe_sentence(sentence) for sentence in sentences[:_MAX_SHOWN]]
    if len(sentences) > _MAX_SHOWN:
        lines.append(f"… and {len(sentences) - _MAX_SHOWN} more.")

    question = Question(
        id=f"twin:aside:{notices[-1].number}",
        person=person,
        kind="aside",
        title="Some of your text was set aside",
        text="\n".join([_CAUSE, *lines, _EFFECT]),
        answers=(TRY_AGAIN, DISMISS),
    )
    return [question]


async def try_again(person: str, services: Services) -> None:
    """Send again what is set aside of a person's text, and queue what their twin could not read.

    Raises:
        RequestError: Some of it is still refused (409). The rest is in use again.
    """
    refused = await lift_accepted(person, services)

    documents = services.adapters.documents
    for letter in await documents.list_dead_letters(person, limit=None):
        if letter.task == READ_TEXT_TASK:
            await documents.redrive(letter.id)

    for notice in await services.adapters.set_aside.list_notices(person):
        if notice.sentence in refused:
            message = f"The LLM's provider still does not accept {describe_sentence(notice.sentence)}"
            raise RequestError(message, 409, "If it matters, say it in other words.")


async def lift_accepted(person: str, services: Services) -> list[str]:
    """Let the sentences that the provider now accepts into a twin's prompts again, and return the others."""
    with bind_scope(twin=person):
        sentences = await services.adapters.set_aside.list_sentences()
        return await services.adapters.llm.try_again(sentences)
