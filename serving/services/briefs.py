"""Operations with which a planner learns what a team wants: the brief, and questions to the twins."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from datetime import datetime

from actors.brief import COMPARE_VIEWS, ComparisonRequest, MemberBrief, TwinAnswer, compare_offline
from actors.twin import Twin
from negotiation.config import distinguish_names
from parley.context import ProjectDecision
from parley.decisions import LoggedDecision
from parley.errors import LlmRefusal, LlmTooLarge, LlmUnusable, RequestError, RetrievalError
from parley.text.quotation import sanitise_name
from serving.auth.access import Access
from serving.auth.rules import in_project
from serving.decision_log import ProjectLog
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.briefs import MAX_ASKED, Brief, BriefFacts, BriefIn, InquiryIn, InquiryOut
from serving.services.context import list_context
from serving.services.decisions import explain_decisions
from serving.services.operation import operation
from serving.services.projects import require_member
from serving.services.proposals import list_open_proposals
from serving.views.brief import build_sections, word_answer

_MAX_DECISIONS = 20


@operation(in_project("id"), limit="rooms")
async def get_brief(services: Services, access: Access, id: Uid, body: BriefIn) -> Brief:
    """Get the standing decisions, open questions, where members agree and differ, and their skills and hours.

    It has only what members let their twins repeat. They see in their disclosure log what was included.
    """
    project, model = await services.adapters.registry.get_project(id), services.adapters.model
    description = await services.context.store.get_description(id)
    topic = body.topic.strip() or f"{project.title}. {description}"
    members = await ask_each(
        project.members, lambda uid: services.twin(uid).call(Twin.brief, id, topic, body.period), MemberBrief, services
    )
    log = await services.adapters.decisions.open(id)
    decisions, left_out = await _select_decisions(log, topic, services.adapters.clock.now())
    views = ComparisonRequest(topic, description, members, decisions)
    compared = await COMPARE_VIEWS.run(model, views) if model else compare_offline(views)
    notes = await list_context(services, access, id)
    facts = BriefFacts(
        description=description,
        context=[each for each in notes if not isinstance(each.value, ProjectDecision)],
        decisions=await explain_decisions(log, decisions, services, access),
        decisions_left_out=left_out,
        open_questions=await list_open_proposals(services, access, id),
        agreements=[each for each in compared.points if len(each.sides) == 1],
        differences=[each for each in compared.points if len(each.sides) > 1],
        members=[each.leave_out(compared.unrelated) for each in members],
    )
    return Brief(**dict(facts), sections=build_sections(facts, is_offline=model is None))


@operation(in_project("id"), limit="rooms")
async def ask_twins(services: Services, access: Access, id: Uid, body: InquiryIn) -> InquiryOut:
    """Put a question to the members' twins. Each answers with citations, from what its person lets it repeat.

    It decides nothing. Members see it in their disclosure log.
    """
    people = body.people or (await services.adapters.registry.get_project(id)).members
    if len(people) > MAX_ASKED:
        raise RequestError(f"At most {MAX_ASKED} twins can be asked at once.", 422, "Set `people`, or open a room.")
    for person in body.people:
        await require_member(services, person, id)

    async def ask(uid: str) -> TwinAnswer:
        return await services.twin(uid).call(Twin.answer_inquiry, id, body.question, access.caller.person)

    answers = await ask_each(people, ask, TwinAnswer, services)
    return InquiryOut(answers=answers, items=list(map(word_answer, answers)))


async def ask_each[R: (MemberBrief, TwinAnswer)](
    uids: Sequence[str], ask: Callable[[str], Awaitable[R]], kind: type[R], services: Services
) -> list[R]:
    """Return each twin's reply under a distinct name. One that cannot answer gets an empty reply of this `kind`."""
    people = await services.adapters.registry.list_people(list(uids))
    names = distinguish_names({each.uid: sanitise_name(each.name, each.uid) for each in people})
    slots = asyncio.Semaphore(services.settings.room.concurrent_twins)

    async def ask_one(uid: str) -> R:
        try:
            async with slots:
                return (await ask(uid)).replace(name=names[uid])
        except (RetrievalError, LlmRefusal, LlmUnusable, LlmTooLarge):
            return kind(person=uid, name=names[uid], available=False)

    return await asyncio.gather(*map(ask_one, names))


async def _select_decisions(log: ProjectLog, topic: str, now: datetime) -> tuple[list[LoggedDecision], int | None]:
    """Return the standing decisions that fit a brief, oldest first, and how many do not. None if that is unknown."""
    selected, left_out = await log.list_held(now, _MAX_DECISIONS + 1), 0
    if len(selected) > _MAX_DECISIONS:
        try:
            selected = list(await log.search(topic, now, _MAX_DECISIONS))
        except RetrievalError:
            return [], None
        left_out = await log.count_standing() - len(selected)
    return sorted((each.resolve(now) for each in reversed(selected)), key=lambda each: each.valid_at), left_out
