"""Who may do what: every route has one row here. One that has none is for nobody with a token, and fails a test.

`WS` is a WebSocket. `*` is any method of what is mounted beside FastAPI's routes, for ANYBODY or SIGNED_IN only.
"""

from serving.access.rules import (
    A_PERSON,
    ANYBODY,
    OPERATOR,
    SIGNED_IN,
    Rule,
    asks_twin,
    fellows,
    if_named,
    in_project,
    in_proposal,
    in_room,
    invited_to,
    member_of,
    oneself,
    own_letter,
    own_recommendation,
    own_upload,
)

WHO_MAY: dict[str, Rule] = {
    # What holds nothing of anybody
    "GET /": ANYBODY,
    "GET /docs": ANYBODY,
    "GET /docs/show.js": ANYBODY,
    "GET /docs/{name}": ANYBODY,
    "GET /openapi.json": ANYBODY,
    "GET /auth": ANYBODY,
    "GET /.well-known/oauth-protected-resource{resource:path}": ANYBODY,
    "GET /healthz": ANYBODY,
    # A person's own
    "GET /me": SIGNED_IN,
    "PUT /people/{uid}": oneself("uid"),
    "PUT /people/{uid}/confidences": oneself("uid") & if_named(member_of, "body.projects"),
    "GET /people/{uid}/ingestion": oneself("uid"),
    "GET /people/{uid}/usage": oneself("uid"),
    "PUT /people/{uid}/sources/{kind}/{name:path}": oneself("uid").counted("uploads"),
    "POST /people/{uid}/sources/{kind}/{name:path}": oneself("uid").counted("uploads"),
    "DELETE /people/{uid}/sources/{kind}/{name:path}": oneself("uid"),
    "POST /upload": oneself("form.person").counted("uploads") & if_named(member_of, "form.project"),
    "GET /uploads/{id}": own_upload("id"),
    # Twins
    "POST /twin/{uid}/chat": asks_twin("uid") & if_named(in_project, "body.project"),
    "GET /twin/{uid}/profile": oneself("uid"),
    "POST /recommendations/generate": oneself("body.person") & if_named(member_of, "body.project"),
    "GET /recommendations/{id}": own_recommendation("id"),
    "POST /recommendations/{id}/choice": own_recommendation("id"),
    "PATCH /twin/{uid}/profile/{entry}": oneself("uid"),
    "DELETE /twin/{uid}/profile/{entry}": oneself("uid"),
    "POST /twin/{uid}/ratings": oneself("uid"),
    "GET /twin/{uid}/questions": oneself("uid"),
    "POST /twin/{uid}/questions/{question}/answer": oneself("uid"),
    # Projects
    "PUT /projects/{id}": A_PERSON,  # a free name, or their own project: decided under its lock
    "PUT /projects/{id}/members/{uid}": oneself("uid") & (invited_to("id") | member_of("id")),
    "DELETE /projects/{id}/members/{uid}": oneself("uid"),
    "POST /projects/{id}/context": in_project("id"),
    # Rooms
    "POST /rooms": in_project("body.project").counted("rooms") & if_named(fellows, "body.participants"),
    "POST /rooms/preview": in_project("body.project").counted("rooms") & if_named(fellows, "body.participants"),
    "PUT /rooms/{id}/understanding": in_room("id").counted("rooms"),  # of its members, only who opened it
    "POST /rooms/{id}/recount": in_room("id").counted("rooms"),
    "PUT /rooms/{id}/votes/{uid}": oneself("uid") & in_room("id"),
    "GET /rooms/{id}/questions/{uid}": oneself("uid") & in_room("id"),
    "POST /rooms/{id}/answers/{uid}": oneself("uid") & in_room("id"),
    "GET /rooms/{id}": in_room("id"),
    "GET /rooms/{id}/events": in_room("id").counted("streams"),
    "GET /proposals/open": SIGNED_IN,
    "GET /proposals/{pid}/status": in_proposal("pid"),
    # Other programs' protocols. What is only SIGNED_IN applies the rows above to each thing it is asked for
    "GET /v1/models": SIGNED_IN,
    "GET /v1/models/{model}": asks_twin("model"),
    "POST /v1/chat/completions": asks_twin("body.model").counted("streams"),
    "WS /twin/{uid}/ws": asks_twin("uid").counted("streams"),
    "POST /mcp": SIGNED_IN.counted("streams"),
    "POST /rooms/{id}/actions": in_room("id"),
    "GET /rooms/{id}/actions": in_room("id"),
    "GET /rooms/{id}.ics": in_room("id"),
    "POST /people/{uid}/calendar-feed": oneself("uid"),
    "DELETE /people/{uid}/calendar-feed": oneself("uid"),
    "GET /calendar/{secret}.ics": ANYBODY,  # who knows the secret
    "POST /projects/{id}/webhooks": in_project("id"),
    "GET /projects/{id}/webhooks": in_project("id"),
    "POST /projects/{id}/webhooks/{webhook}/redrive": in_project("id"),
    "DELETE /projects/{id}/webhooks/{webhook}": in_project("id"),
    # Running the house
    "GET /metrics": OPERATOR,
    "GET /ingestion": OPERATOR,
    "POST /ingestion/{task}": OPERATOR,
    "GET /dead-letters": OPERATOR | oneself("query.person"),
    "POST /dead-letters/redrive": OPERATOR | oneself("query.person"),
    "POST /dead-letters/{id}/redrive": OPERATOR | own_letter("id"),
}
