"""Operations for sign-in discovery and the caller's identity."""

from memory.journal.membership import MembershipStore
from serving.auth.access import Access
from serving.auth.rules import PUBLIC, SIGNED_IN
from serving.auth.tokens import LOCAL_ISSUER
from serving.replica import Replica
from serving.schemas.people import AuthSettingsOut, CallerOut
from serving.services.operation import operation


@operation(PUBLIC)
async def get_auth_settings(replica: Replica, access: Access) -> AuthSettingsOut:
    """Get whether sign-in is required, and which issuer to use. It also renews a session cookie."""
    auth = replica.settings.auth.model_dump(include={"issuer", "audience", "client_id"})
    if auth["issuer"] == LOCAL_ISSUER:
        caller = await access.identify()
        auth |= {
            "has_session": bool(caller.session),
            "needs_setup": replica.settings.share and not await replica.sessions.list_operators(),
            "sends_email": replica.settings.smtp.host is not None,
        }
    return AuthSettingsOut(required=auth["issuer"] is not None, **auth)


@operation(SIGNED_IN)
async def get_me(replica: Replica, access: Access) -> CallerOut:
    """Get your identity, roles, projects and invitations."""
    caller, adapters = access.caller, replica.adapters
    return CallerOut(
        person=caller.person,
        registered=bool(await adapters.registry.list_people([caller.person or ""])),
        owner=caller.owner,
        operator=caller.operator,
        plans=sorted(caller.plans),
        awaiting_admission=sorted(caller.claimed_plans - caller.plans),
        planner_id=caller.planner_id if caller.claimed_plans else None,
        projects=[project.id for project in await access.list_projects()],
        invitations=await MembershipStore(adapters.postgres).list_invitations(caller.person or ""),
    )
