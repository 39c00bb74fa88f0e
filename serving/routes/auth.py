"""Routes for sign-in discovery and the caller's identity."""

from fastapi import APIRouter, Request

from memory.journal.membership import MembershipStore
from serving.api.dependencies import ReplicaDep
from serving.auth.access import AccessDep
from serving.auth.authentication import RESOURCE_METADATA_PATH
from serving.auth.tokens import LOCAL_ISSUER
from serving.schemas.people import AuthSettingsOut, CallerOut

router = APIRouter(tags=["sign-in"])


@router.get("/auth")
async def get_auth_settings(request: Request, replica: ReplicaDep, access: AccessDep) -> AuthSettingsOut:
    """Get whether sign-in is required, and which issuer to use. It also renews a session cookie."""
    auth = replica.settings.auth.model_dump(include={"issuer", "audience", "client_id"})
    if auth["issuer"] == LOCAL_ISSUER:
        if (caller := await access.identify()).session:
            request.session["id"] = caller.session
        auth |= {
            "has_session": bool(caller.session),
            "needs_setup": replica.settings.share and not await replica.sessions.list_operators(),
            "sends_email": replica.settings.smtp.host is not None,
        }
    return AuthSettingsOut(required=auth["issuer"] is not None, **auth)


@router.get(RESOURCE_METADATA_PATH + "{resource:path}", include_in_schema=False)
async def get_resource_metadata(resource: str, request: Request, replica: ReplicaDep) -> dict[str, object]:
    """Get the protected resource metadata (RFC 9728), from which MCP clients discover the issuer."""
    issuer = replica.settings.auth.issuer
    return {
        "resource": str(request.base_url).rstrip("/") + resource,
        "resource_name": "Parley",
        "bearer_methods_supported": ["header"],
        **({} if issuer in (None, LOCAL_ISSUER) else {"authorization_servers": [issuer]}),
    }


@router.get("/me")
async def get_me(access: AccessDep, replica: ReplicaDep) -> CallerOut:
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
