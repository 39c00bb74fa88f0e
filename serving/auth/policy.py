"""The access rule of every route.

A route without a rule is restricted to the local owner, and fails a test. `WS` is a WebSocket. `*` matches any method
of a mounted application, and works only with PUBLIC or SIGNED_IN.
"""

from typing import Any

from serving.auth.rules import (
    ANY_PERSON,
    LOCAL_OWNER,
    OPERATOR,
    OPERATOR_IN_PERSON,
    PUBLIC,
    SIGNED_IN,
    AccessRule,
    can_ask_model,
    can_ask_twin,
    if_present,
    in_project,
    in_proposal,
    in_room,
    is_invited,
    is_member,
    is_self,
    owns_dead_letter,
    owns_recommendation,
    owns_upload,
    shares_project,
)

ACCESS_POLICY: dict[str, AccessRule] = {
    # Public routes
    "GET /": PUBLIC,
    "GET /page/{name:path}": PUBLIC,
    "GET /docs": PUBLIC,
    "GET /docs/show.js": PUBLIC,
    "GET /openapi.json": PUBLIC,
    "GET /auth": PUBLIC,
    "POST /auth/authorize": PUBLIC,
    "POST /auth/token": PUBLIC,
    "GET /.well-known/oauth-protected-resource{resource:path}": PUBLIC,
    "GET /.well-known/agent-card.json": PUBLIC,
    "GET /mode": PUBLIC,
    "GET /healthz": PUBLIC,
    # Built-in sign-in and invitation links. The token of a link is the credential.
    "POST /auth/register": PUBLIC,
    "POST /auth/email": PUBLIC,
    "POST /auth/session/preview": PUBLIC,
    "POST /auth/session": PUBLIC,
    "DELETE /auth/session": ANY_PERSON,
    "DELETE /people/{uid}/browser-sessions": is_self("uid"),
    "POST /people/{uid}/sign-in-links": is_self("uid"),
    "POST /people/{uid}/question-drafts": is_self("uid").with_limit("rooms"),
    "POST /projects/{id}/links": is_member("id").with_limit("rooms") & if_present(in_room, "body.room"),
    "GET /projects/{id}/links": is_member("id"),
    "DELETE /projects/{id}/links/{link}": is_member("id"),
    "POST /invitations/preview": PUBLIC,
    "POST /people/{uid}/invitations": is_self("uid"),
    # Personal data
    "GET /me": SIGNED_IN,
    "GET /people/{uid}": is_self("uid"),
    "GET /people/{uid}/projects": is_self("uid"),
    "GET /people/{uid}/uploads": is_self("uid"),
    "GET /people/{uid}/documents/{sha256}": is_self("uid"),
    "GET /twin/{uid}/sessions": is_self("uid"),
    "GET /twin/{uid}/sessions/{session_id:path}": is_self("uid"),
    "PUT /people/{uid}": is_self("uid"),
    "PUT /people/{uid}/confidences": is_self("uid") & if_present(is_member, "body.projects"),
    "GET /people/{uid}/projects/{id}/disclosure": is_self("uid"),
    "PATCH /people/{uid}/projects/{id}/disclosure": is_self("uid"),
    "GET /people/{uid}/disclosures": is_self("uid"),
    "GET /people/{uid}/notices": is_self("uid"),
    "GET /people/{uid}/ingestion": is_self("uid"),
    "GET /people/{uid}/usage": is_self("uid"),
    "PUT /people/{uid}/sources/{kind}/{name:path}": is_self("uid").with_limit("uploads"),
    "POST /people/{uid}/sources/{kind}/{name:path}": is_self("uid").with_limit("uploads"),
    "DELETE /people/{uid}/sources/{kind}/{name:path}": is_self("uid").with_limit("erasures"),
    "GET /people/{uid}/connectors": is_self("uid"),
    "POST /people/{uid}/google-consent": is_self("uid"),
    "PUT /people/{uid}/google-consent": is_self("uid").with_limit("uploads"),
    "GET /people/{uid}/rereading": is_self("uid"),
    "POST /people/{uid}/rereading": is_self("uid").with_limit("uploads"),
    "DELETE /people/{uid}/rereading": is_self("uid"),
    "POST /upload": is_self("form.person").with_limit("uploads") & if_present(is_member, "form.project"),
    "GET /uploads/{id}": owns_upload("id"),
    # Notifications. The token from an e-mail is the credential of the public routes.
    "GET /people/{uid}/notifications": is_self("uid"),
    "POST /people/{uid}/notifications/read": is_self("uid"),
    "GET /people/{uid}/email": is_self("uid"),
    "PUT /people/{uid}/email": is_self("uid").with_limit("emails"),
    "PATCH /people/{uid}/email": is_self("uid"),
    "DELETE /people/{uid}/email": is_self("uid"),
    "POST /email/confirm": PUBLIC,
    "GET /email/unsubscribe/{token}": PUBLIC,
    "POST /email/unsubscribe/{token}": PUBLIC,
    # Export and erasure
    "GET /people/{uid}/export": is_self("uid").with_limit("uploads"),
    "POST /people/{uid}/import": is_self("uid").with_limit("uploads"),
    "DELETE /people/{uid}": is_self("uid").with_limit("erasures"),
    "DELETE /uploads/{id}": owns_upload("id").with_limit("erasures"),
    "GET /twin/{uid}/memories": is_self("uid"),
    "DELETE /twin/{uid}/memories/{id}": is_self("uid").with_limit("erasures"),
    "DELETE /projects/{id}/context": is_member("id").with_limit("erasures"),
    "DELETE /projects/{id}/context/{note}": is_member("id").with_limit("erasures"),
    # Twins
    "POST /twin/{uid}/chat": can_ask_twin("uid") & if_present(in_project, "body.project"),
    "GET /twin/{uid}/profile": is_self("uid"),
    "POST /recommendations/generate": is_self("body.person") & if_present(is_member, "body.project"),
    "GET /recommendations/{id}": owns_recommendation("id"),
    "POST /recommendations/{id}/answer": owns_recommendation("id"),
    "POST /recommendations/{id}/choice": owns_recommendation("id"),
    "POST /twin/{uid}/profile/entries": is_self("uid"),
    "PUT /twin/{uid}/profile/entries/{entry}": is_self("uid"),
    "DELETE /twin/{uid}/profile/entries/{entry}": is_self("uid"),
    "PATCH /twin/{uid}/profile/{entry}": is_self("uid"),
    "DELETE /twin/{uid}/profile/{entry}": is_self("uid"),
    "POST /twin/{uid}/selftest": is_self("uid").with_limit("streams"),
    "POST /twin/{uid}/ratings": is_self("uid"),
    "GET /twin/{uid}/questions": is_self("uid"),
    "POST /twin/{uid}/questions/{question}/answer": is_self("uid"),
    # Projects
    "GET /projects/{id}/context": in_project("id"),
    "GET /projects/{id}/rooms": in_project("id"),
    "PUT /projects/{id}": ANY_PERSON,  # The route checks under a lock that the ID is unused or the caller's.
    "PUT /projects/{id}/members/{uid}": is_self("uid") & (is_invited("id") | is_member("id")),
    "DELETE /projects/{id}/members/{uid}": is_self("uid"),
    "POST /projects/{id}/context": in_project("id"),
    "GET /projects/{id}/planners": in_project("id"),
    "PUT /projects/{id}/planners/{planner:path}": is_member("id"),
    "DELETE /projects/{id}/planners/{planner:path}": is_member("id"),
    # Rooms
    "GET /voting-rules": SIGNED_IN,
    "POST /rooms": in_project("body.project").with_limit("rooms") & if_present(shares_project, "body.participants"),
    "POST /rooms/preview": in_project("body.project").with_limit("rooms")
    & if_present(shares_project, "body.participants"),
    "PUT /rooms/{id}/understanding": in_room("id").with_limit("rooms"),  # Also `require_manager`.
    "POST /rooms/{id}/recount": in_room("id").with_limit("rooms"),
    "PUT /rooms/{id}/votes": LOCAL_OWNER,
    "PUT /rooms/{id}/votes/{uid}": is_self("uid") & in_room("id"),
    "GET /rooms/{id}/ballots/{uid}": is_self("uid") & in_room("id"),
    "PUT /rooms/{id}/ballots/{uid}": is_self("uid") & in_room("id"),
    "PUT /rooms/{id}/participants/{uid}": in_room("id").with_limit("rooms"),  # For others, also `require_manager`.
    "DELETE /rooms/{id}/participants/{uid}": in_room("id").with_limit("rooms"),  # Likewise.
    "PUT /rooms/{id}/expected": in_room("id").with_limit("rooms"),  # Also `require_manager`.
    "GET /rooms/{id}/questions/{uid}": is_self("uid") & in_room("id"),
    "POST /rooms/{id}/answers/{uid}": is_self("uid") & in_room("id"),
    "GET /people/{uid}/rooms/{id}/certificate": is_self("uid") & in_room("id"),
    "GET /people/{uid}/rooms/{id}/reasons": is_self("uid") & in_room("id"),
    "POST /rooms/{id}/cancel": in_room("id"),  # Also `require_manager`.
    "DELETE /rooms/{id}": in_room("id").with_limit("erasures"),  # Also `require_manager`.
    "GET /rooms/{id}": in_room("id"),
    "GET /rooms/{id}/events": in_room("id").with_limit("streams"),
    "GET /proposals/open": SIGNED_IN,
    "GET /proposals/{pid}/status": in_proposal("pid"),
    # Plans
    "POST /projects/{id}/brief": in_project("id").with_limit("rooms"),
    "POST /plans": in_project("body.project").with_limit("rooms") & if_present(shares_project, "body.participants"),
    "GET /plans/{id}": in_room("id").with_limit("streams"),
    # Integrations. The SIGNED_IN ones apply the rules above to each operation.
    "GET /v1/models": SIGNED_IN,
    "GET /v1/models/{model}": can_ask_model("model"),
    "POST /v1/chat/completions": can_ask_model("body.model"),
    "WS /twin/{uid}/ws": can_ask_twin("uid").with_limit("streams"),
    "POST /a2a": SIGNED_IN.with_limit("streams"),
    "POST /mcp": SIGNED_IN.with_limit("streams"),
    "POST /rooms/{id}/actions": in_room("id"),
    "GET /rooms/{id}/actions": in_room("id"),
    "GET /rooms/{id}.ics": in_room("id"),
    "POST /people/{uid}/calendar-feed": is_self("uid"),
    "DELETE /people/{uid}/calendar-feed": is_self("uid"),
    "GET /calendar/{secret}.ics": PUBLIC,  # The secret is the credential.
    "POST /projects/{id}/webhooks": in_project("id"),
    "GET /projects/{id}/webhooks": in_project("id"),
    "POST /projects/{id}/webhooks/{webhook}/redrive": in_project("id"),
    "DELETE /projects/{id}/webhooks/{webhook}": in_project("id"),
    # Operations
    "GET /settings/llm": OPERATOR_IN_PERSON,
    "PUT /settings/llm": OPERATOR_IN_PERSON,
    "DELETE /settings/llm": OPERATOR_IN_PERSON,
    "POST /settings/llm/checks": OPERATOR_IN_PERSON,
    "GET /metrics": OPERATOR,
    "PUT /metrics/evaluations": OPERATOR,
    "GET /reconciliation": OPERATOR,
    "GET /people": LOCAL_OWNER,
    "GET /ingestion": OPERATOR,
    "POST /ingestion/{task}": OPERATOR,
    "GET /dead-letters": OPERATOR | is_self("query.person"),
    "POST /dead-letters/redrive": OPERATOR | is_self("query.person"),
    "POST /dead-letters/{id}/redrive": OPERATOR | owns_dead_letter("id"),
}


def describe_access(document: dict[str, Any]) -> None:
    """Add the bearer scheme and each operation's access rule to an OpenAPI document. Idempotent."""
    rules = {route.replace(":path}", "}"): rule for route, rule in ACCESS_POLICY.items()}
    document["components"]["securitySchemes"] = {"bearer": {"type": "http", "scheme": "bearer", "bearerFormat": "JWT"}}
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            rule = rules.get(f"{method.upper()} {path}", LOCAL_OWNER)
            operation["x-who-may"] = rule.description
            if rule is not PUBLIC:
                operation["security"] = [{"bearer": []}]
                operation["responses"] |= {"401": {}, "429": {}}
