"""The web page with its app manifest, and Swagger UI at /docs."""

import hashlib
from pathlib import Path

from fastapi import APIRouter, Request
from fastapi.responses import HTMLResponse, JSONResponse, RedirectResponse, Response
from fastapi.staticfiles import StaticFiles

from serving.api.notifications import UnsubscribeToken
from serving.auth.sessions import issue_sign_in_link
from serving.http.authentication import CALLER_KEY
from serving.http.dependencies import ServicesDep

router = APIRouter(include_in_schema=False)

# The makers' own package, from the CDN that FastAPI uses. The hashes make browsers reject altered files.
_SWAGGER_UI = "https://cdn.jsdelivr.net/npm/swagger-ui-dist@5.36.0"
_SWAGGER_STYLE = f"{_SWAGGER_UI}/swagger-ui.css"
_SWAGGER_SCRIPT = f"{_SWAGGER_UI}/swagger-ui-bundle.js"
_DOCS = f"""<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<title>Parley</title>
<link rel="stylesheet" href="{_SWAGGER_STYLE}" crossorigin="anonymous"
  integrity="sha384-z/AtSaOHGn5MJ5auAHXUypohywlIWLBZo1jeGmhdpVIbCnFhxAH92cwdV41oyINc">
</head>
<body>
<div id="routes"></div>
<script src="{_SWAGGER_SCRIPT}" crossorigin="anonymous"
  integrity="sha384-fUpRgC19yPykTqzdrUbdAg8NTiu16NEKf9U12J+IJWCg8/1mEI8f2+PEIz60Wyd+"></script>
<script src="docs/show.js"></script>
</body>
</html>
"""
_SWAGGER_SETUP = (
    """SwaggerUIBundle({url: "openapi.json", dom_id: "#routes", validatorUrl: null, deepLinking: true})\n"""
)
_CONTENT_POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
    "manifest-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
)
_TRUSTED_TYPES_POLICY = "require-trusted-types-for 'script'; trusted-types service-worker"
_HEADERS = {
    "Cache-Control": "no-cache",
    "Content-Security-Policy": f"{_CONTENT_POLICY}; {_TRUSTED_TYPES_POLICY}",
    "Service-Worker-Allowed": "/",
}
_FOLDER = Path(__file__).parents[1] / "web"
_FILES = StaticFiles(directory=_FOLDER)
_VERSION = hashlib.sha256(b"".join(map(Path.read_bytes, sorted(_FOLDER.rglob("*.*"))))).hexdigest()[:12]
_INDEX = (_FOLDER / "index.html").read_text(encoding="utf-8").replace('"page/', f'"page/{_VERSION}/')
_MANIFEST = {
    "id": "./",
    "name": "Parley",
    "description": "Digital twins that negotiate for the people they represent",
    "scope": "./",
    "display": "standalone",
    "background_color": "#fbf8f3",
    "theme_color": "#fbf8f3",
    "icons": [
        {"src": f"page/icon-{size}.png", "sizes": f"{size}x{size}", "type": "image/png", "purpose": "any maskable"}
        for size in (192, 512)
    ],
}


@router.get("/")
async def get_index() -> HTMLResponse:
    """Serve the web page. It names its files by their version, so that two versions never mix."""
    return HTMLResponse(_INDEX, headers=_HEADERS)


@router.get("/page/{name:path}")
async def get_static_file(name: str, request: Request) -> Response:
    """Serve one of the page's files. Browsers keep it if its path names the version, and otherwise revalidate it.

    The page has over a hundred files, so revalidating them would be much of the work of opening it.
    """
    response = await _FILES.get_response(name.removeprefix(f"{_VERSION}/"), request.scope)
    response.headers.update(_HEADERS)
    if name.startswith(f"{_VERSION}/"):
        response.headers["Cache-Control"] = "max-age=31536000, immutable"
    return response


@router.get("/manifest.webmanifest")
async def get_manifest(request: Request, services: ServicesDep) -> JSONResponse:
    """Serve the app's manifest. In Apple's browsers, a signed-in person's app starts at a one-time sign-in link.

    An app on an iPhone's Home Screen has cookies of its own. Elsewhere it shares the browser's, and Chrome on Android
    sends the manifest to Google, so no other browser gets a link.
    """
    caller = request.scope[CALLER_KEY]
    agent = request.headers.get("user-agent", "")
    is_apple = "AppleWebKit/" in agent and "Chrome/" not in agent
    start_url = "./"
    if caller.session and is_apple:
        start_url = f"{issue_sign_in_link(services.settings, '.', caller.person, caller.session)}/app"
    return JSONResponse(_MANIFEST | {"start_url": start_url}, media_type="application/manifest+json")


@router.get("/docs")
async def get_docs() -> HTMLResponse:
    """Serve Swagger UI."""
    policy = _CONTENT_POLICY.replace("script-src 'self'", f"script-src 'self' {_SWAGGER_SCRIPT}")
    policy = policy.replace("style-src 'self'", f"style-src {_SWAGGER_STYLE}")
    return HTMLResponse(_DOCS, headers={"Content-Security-Policy": policy})


@router.get("/docs/show.js")
async def get_docs_script() -> Response:
    """Serve Swagger UI's set-up script, which the content security policy does not allow inline."""
    return Response(_SWAGGER_SETUP, media_type="text/javascript")


@router.get("/email/unsubscribe/{token}")
async def open_unsubscribe_page(token: UnsubscribeToken) -> RedirectResponse:
    """Redirect to the page. A GET changes nothing, because mail scanners follow links."""
    return RedirectResponse(f"../../#/unsubscribe/{token}", 303)
