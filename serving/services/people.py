"""Operations for people and their settings."""

from pydantic import ValidationError

from memory.journal.registry import Person
from parley.identity import new_transaction
from serving.auth.access import Access
from serving.auth.rules import if_present, is_member, is_self
from serving.projection.recounts import RecountScheduler
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.people import (
    ConfidentialProjects,
    ModelUsage,
    PersonIn,
    PersonOut,
)
from serving.schemas.problems import convert_validation_error
from serving.services.operation import operation


@operation(is_self("uid"))
async def put_person(replica: Replica, access: Access, uid: Uid, body: PersonIn) -> PersonOut:
    """Create a person, or update their name, aliases and time zone."""
    try:
        person = Person(uid=uid, name=body.name, aliases=tuple(body.aliases), timezone=body.timezone)
    except ValidationError as cause:
        raise convert_validation_error(cause) from cause
    await replica.adapters.registry.put_person(person, new_transaction())
    return PersonOut(uid=uid, **body.model_dump())


@operation(is_self("uid") & if_present(is_member, "body.projects"))
async def set_confidential_projects(
    replica: Replica, access: Access, uid: Uid, body: ConfidentialProjects
) -> ConfidentialProjects:
    """Set the projects in whose rooms a person's confidential entries count. The default is none.

    Rooms in which this changes the twin's position are recounted.
    """
    adapters, transaction = replica.adapters, new_transaction()
    await adapters.registry.get_person(uid)
    await adapters.registry.set_trusted_projects(uid, body.projects, transaction)
    await RecountScheduler(adapters.journal, adapters.clock, replica.twin, replica.stores.embedder).review(
        uid, transaction
    )
    return body


@operation(is_self("uid"))
async def get_usage(replica: Replica, access: Access, uid: Uid) -> ModelUsage:
    """Get a person's LLM usage for files, chat and rooms, and their remaining budget."""
    await replica.adapters.registry.get_person(uid)
    ledger, budget = replica.adapters.ledger, replica.settings.model.tokens_per_day
    today, days = await ledger.get_cost_today(uid), await ledger.get_daily_costs(uid, 31)
    return ModelUsage(tokens_per_day=budget, tokens_left=max(0, budget - today.tokens), today=today, days=days)
