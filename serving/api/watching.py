"""What a twin has noticed while it watched a project's plan for its person, and the switch for that."""

from contextlib import suppress

from pydantic import ConfigDict, Field

from memory.journal.watches import WatchStore
from parley.errors import RequestError
from serving.api.operation import operation, route
from serving.api.projects import require_member
from serving.api.recommendations import RecommendationsOut, get_recommendation
from serving.api.schema import Schema, Uid
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.services import Services


class WatchIn(Schema):
    """Whether your twin watches a project's plan."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"is_on": False}]})
    is_on: bool


class WatchOut(Schema):
    """How your twin watches a project's plan. Only you see this."""

    is_on: bool
    is_available: bool = Field(description="Watching needs an LLM.")
    recommendations: list[RecommendationsOut] = Field(description="The latest that await your choice, newest first.")


@route("GET /people/{uid}/projects/{id}/watch", errors=[404])
@operation(is_self("uid"))
async def get_watch(services: Services, access: Access, uid: Uid, id: Uid) -> WatchOut:
    """Get what your twin has noticed in a project. Each recommendation has a draft, which only you can send."""
    await require_member(services, uid, id)
    store = WatchStore(services.adapters.postgres)

    recommendations = []
    for unanswered in await store.list_unanswered(uid, id):
        with suppress(RequestError):  # It may rest on something that has been forgotten.
            recommendations.append(await get_recommendation(services, access, unanswered))
    is_on = await store.find(uid, id) is not None
    return WatchOut(is_on=is_on, is_available=services.adapters.model is not None, recommendations=recommendations)


@route("PUT /people/{uid}/projects/{id}/watch", errors=[404])
@operation(is_self("uid"))
async def change_watch(services: Services, access: Access, uid: Uid, id: Uid, body: WatchIn) -> WatchOut:
    """Switch watching on or off. It costs at most one LLM call a day from your budget, and only after news."""
    await WatchStore(services.adapters.postgres).switch(uid, id, is_on=body.is_on)
    return await get_watch(services, access, uid, id)
