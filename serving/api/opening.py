"""What a twin opens a new chat with: what has changed, and at most one question. No LLM is asked.

A question has no store of its own. Once it is answered or dismissed, it is the first exchange of a chat session with
its ID. So a reply has its context, it is erased with what it cites, and it is not asked again.
"""

from collections.abc import AsyncIterator, Sequence
from copy import replace
from datetime import timedelta
from zoneinfo import ZoneInfo

from pydantic import Field

from actors.advising.text import summarise_advice
from actors.chatting.twin_chat import build_answer_event
from actors.chatting.workspace import OwnTask, ToolResult, join_results
from actors.knowing.twin_memory import TwinMemory
from memory.notifications.inbox import InboxStore
from negotiation.room_state.reader import Reader
from parley.chat import PageLink
from parley.errors import RequestError
from parley.events.chat import MessageSent
from parley.identity import derive_id, make_chat_key, new_transaction, twin_address
from parley.people import Person
from parley.records import Evidence
from serving.api.chat import ChatIn, ChatThread, ToolIn, store_message
from serving.api.operation import operation, route
from serving.api.profiles import load_faithfulness
from serving.api.schema import Schema, Uid
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.notifications.content import describe_notification
from serving.services import Services
from serving.stores.chat_citations import list_own_tasks, quote_room
from serving.stores.room_index import load_listed_rooms, query_rooms

_MAX_NEWS = 4
_MAX_READ = 10  # notifications, and open rooms
_MAX_MISS_AGE = timedelta(days=14)


class OpeningQuestion(Schema):
    """What a twin would like to know."""

    id: str = Field(description="POST /twin/{uid}/opening/{id}, and then reply in the session with this ID.")
    text: str


class ChatOpening(Schema):
    """What a twin has to say before its person writes."""

    is_empty: bool = Field(description="The twin has been told nothing yet.")
    news: list[PageLink] = Field(description="Overdue tasks, and then the latest unread notifications.")
    question: OpeningQuestion | None


@route("GET /twin/{uid}/opening", errors=[404])
@operation(is_self("uid"))
async def get_opening(services: Services, access: Access, uid: Uid) -> ChatOpening:
    """Get what has changed for you, and at most one question of your twin."""
    person = await services.adapters.registry.get_person(uid)
    overdue = await _list_overdue(services, uid)
    news = [
        PageLink(label=f"Your task “{task.label}” is overdue.", fragment=f"#/projects/{task.project}")
        for task in overdue
    ]
    news += [link async for link in _list_unread(services, access, person)]

    question = None
    async for id, asked in _list_questions(services, uid, overdue):
        if not await services.adapters.journal.find(twin_address(uid), make_chat_key(id, id, "person")):
            question = OpeningQuestion(id=id, text=asked.text)
            break

    has_sources = any(await services.adapters.journal.count_sources(twin_address(uid)))
    is_empty = not (has_sources or (await services.twin(uid).call(TwinMemory.profile)).entries)
    return ChatOpening(is_empty=is_empty, news=news[:_MAX_NEWS], question=question)


@route("POST /twin/{uid}/opening/{id}", status=204, errors=[404])
@operation(is_self("uid"))
async def take_question(services: Services, access: Access, uid: Uid, id: Uid) -> None:
    """Begin the session `id` with your twin's question, so that it is not asked again.

    To dismiss the question, send no reply.
    """
    adapters = services.adapters
    overdue = await _list_overdue(services, uid)
    questions = {key: asked async for key, asked in _list_questions(services, uid, overdue)}
    if id not in questions:
        raise RequestError("Your twin no longer has this question.", 404, "Open the chat again.")

    button = ChatIn.model_validate({"message": "Ask me", "message_id": id, "tool": ToolIn(name="list_waiting")})
    await store_message(ChatThread(uid, uid, id), button, services)
    if message := await adapters.journal.find(twin_address(uid), make_chat_key(id, id, "person")):
        answer = join_results("profile", [questions[id]])
        answered = build_answer_event(message.narrow(MessageSent), answer, adapters.clock.now())
        await adapters.journal.append_if_new([answered], new_transaction())


async def _list_overdue(services: Services, uid: str) -> list[OwnTask]:
    """List the person's overdue tasks, the oldest first."""
    adapters = services.adapters
    zone = ZoneInfo((await adapters.registry.get_person(uid)).timezone)
    projects = {project.id: project.title for project in await adapters.registry.list_person_projects(uid)}
    tasks = await list_own_tasks(adapters.plans, uid, projects, adapters.clock.now().astimezone(zone).date())
    return [task for task in tasks if task.is_overdue and not task.is_free]


async def _list_unread(services: Services, access: Access, person: Person) -> AsyncIterator[PageLink]:
    """Yield a line for each unread notification. Unlike the inbox, it does not have a conflict judged again."""
    adapters = services.adapters
    latest = await InboxStore(adapters.postgres).list_latest(person.uid, _MAX_READ, credential=access.caller.credential)
    unread = [news for news in latest if not news.read and news.kind != "task_overdue"]  # The plan says that.
    listed = await load_listed_rooms(adapters.journal, list({news.stream for news in unread if news.stream}))
    rooms = {room.stream: room for room in listed}

    for news in unread:
        room = rooms.pop(news.stream or "", None)  # Only a room's latest notification gets its words.
        content = await describe_notification(news, room, adapters.registry, adapters.plans, person.timezone)
        if content and news.kind == "noticed" and (stored := await services.feedback.find_recommendation(news.detail)):
            yield PageLink(label=summarise_advice(stored.event.recommendation), fragment=content.link)
        elif content:
            yield PageLink(label=f"{content.heading}: {content.title}", fragment=content.link)


async def _list_questions(
    services: Services, uid: str, overdue: Sequence[OwnTask]
) -> AsyncIterator[tuple[str, ToolResult]]:
    """Yield the twin's questions with their IDs, the most urgent first: on open rooms, tasks, and its latest miss.

    There are none without an LLM, which alone could understand a reply.
    """
    if not services.settings.has_model:
        return

    for room in await query_rooms(services.adapters.journal, "open_rooms_of_person", person=uid, limit=_MAX_READ):
        view = await services.rooms.find(room.asked.room, Reader(uid, insider=True))
        if view is None or view.own.has_answered or room.summary.is_under_review:
            continue
        if unsure := [
            option for option, verdict in view.own.list_verdicts() if verdict.rating is None or verdict.doubts
        ]:
            text = f"On “{room.title}”, I can't tell whether “{unsure[0].label}” suits you. What do you think of it?"
            yield _make_id(room.stream), quote_room(text, room)

    for task in overdue:
        yield _make_id(task.key), replace(task.cited, text=f"What has become of “{task.label}”?")

    for miss in (await load_faithfulness(services, uid))[uid].misses[:1]:
        if miss.id and services.adapters.clock.now() - miss.at < _MAX_MISS_AGE:
            cited = Evidence(id=miss.id, source="profile", quote=miss.question, whose="record", valid_from=miss.at)
            text = f"I was wrong about you on “{miss.question}”. {miss.text} What did I miss?"
            yield _make_id(miss.id), ToolResult(text, (cited,))


def _make_id(subject: str) -> str:
    """Return the ID of the question on a subject. The list of sessions and the page know it by its prefix."""
    return f"question-{derive_id('question', subject).hex}"
