"""Operations for people and their settings."""

from pydantic import ValidationError

from memory.journal.registry import Person
from parley.identity import new_transaction
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.people import AccountOut, ModelUsage, PersonIn, PersonOut
from serving.schemas.problems import convert_validation_error
from serving.services.notifications import load_email_settings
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


@operation(is_self("uid"))
async def get_person(replica: Replica, access: Access, uid: Uid) -> AccountOut:
    """Get a person's name, aliases, time zone, e-mail settings and LLM usage."""
    person = await replica.adapters.registry.get_person(uid)
    return AccountOut(
        uid=uid,
        name=person.name,
        aliases=list(person.aliases),
        timezone=person.timezone,
        email=await load_email_settings(replica, uid),
        usage=await _load_usage(replica, uid),
    )


async def _load_usage(replica: Replica, uid: str) -> ModelUsage:
    ledger, budget = replica.adapters.ledger, replica.settings.model.tokens_per_day
    today, days = await ledger.get_cost_today(uid), await ledger.get_daily_costs(uid, 31)
    return ModelUsage(tokens_per_day=budget, tokens_left=max(0, budget - today.tokens), today=today, days=days)
