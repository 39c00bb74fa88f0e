"""Operations that describe the server and the caller."""

from negotiation.rules.registry import list_rules
from serving.auth.access import Access
from serving.auth.rules import PUBLIC, SIGNED_IN
from serving.auth.tokens import LOCAL_ISSUER
from serving.replica import Replica
from serving.schemas.people import CallerOut
from serving.schemas.settings import AuthSettingsOut, ServerOut
from serving.services.health import probe_llm
from serving.services.operation import operation


@operation(PUBLIC)
async def get_server(replica: Replica, access: Access) -> ServerOut:
    """Get how to sign in, the LLM in use and the voting rules. It also renews a session cookie."""
    model = replica.adapters.llm.name

    llm, budget = await probe_llm(replica)
    return ServerOut(
        auth=await _describe_sign_in(replica, access),
        model=model,
        llm=llm,
        llm_budget=budget,
        voting_rules=list_rules(),
    )


async def _describe_sign_in(replica: Replica, access: Access) -> AuthSettingsOut:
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
    rights = await access.load_rights()
    return CallerOut(
        person=caller.person,
        registered=bool(await adapters.registry.list_people([caller.person or ""])),
        owner=caller.owner,
        operator=caller.operator,
        may_create_projects=rights.may_create_projects,
        may_invite=rights.may_invite,
        plans=sorted(caller.plans),
        awaiting_admission=sorted(caller.claimed_plans - caller.plans),
        planner_id=caller.planner_id if caller.claimed_plans else None,
        projects=[project.id for project in await access.list_projects()],
        invitations=await replica.memberships.list_invitations(caller.person or ""),
    )
