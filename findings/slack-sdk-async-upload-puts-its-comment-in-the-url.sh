#!/usr/bin/env bash
# slack_sdk 3.53.0: the async client sends the message of files_upload_v2 in the URL, and the sync client in the body.
#
# Both clients have the same method, so the same call should make the same request. With an initial_comment of 700
# Cyrillic characters, WebClient posts files.completeUploadExternal to a path of 29 bytes, with a form as its body.
# AsyncWebClient posts an empty body to a path of over 3,800 bytes. The method passes its arguments as `params`, which
# the sync client encodes as a form, and aiohttp as a query. So only in async code does a limit on URLs bound a comment.
# Needs Python 3.12. The server is a local stand-in that records requests.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check slack-sdk==3.53.0 aiohttp==3.14.5
"$folder/venv/bin/python" - <<'PYTHON'
import asyncio

from aiohttp import web
from slack_sdk import WebClient
from slack_sdk.web.async_client import AsyncWebClient

COMMENT = "Привет " * 100
seen = []


async def answer(request):
    if request.path == "/upload":
        return web.Response(text="OK")
    if request.path == "/files.completeUploadExternal":
        form = await request.post()
        seen.append((request.query.get("initial_comment"), form.get("initial_comment")))
        print(f"path: {len(request.raw_path)} bytes, query: {list(request.query)}, body: {list(form)}")
    upload_url = f"http://{request.host}/upload"
    return web.json_response({"ok": True, "file_id": "F1", "upload_url": upload_url, "files": [{"id": "F1"}]})


async def main():
    app = web.Application()
    app.router.add_post("/{method}", answer)
    runner = web.AppRunner(app)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    url = f"http://127.0.0.1:{runner.addresses[0][1]}/"

    upload = {"content": "Minutes", "filename": "minutes.txt", "channel": "C1", "initial_comment": COMMENT}
    await asyncio.to_thread(WebClient("token", url).files_upload_v2, **upload)
    await AsyncWebClient("token", url).files_upload_v2(**upload)
    await runner.cleanup()


asyncio.run(main())
assert seen[0] == (None, COMMENT)
assert seen[1] == (COMMENT, None), "it has changed"
PYTHON
