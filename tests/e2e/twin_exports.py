"""Export a twin from a server, and import it again."""

import io
from zipfile import ZipFile

import httpx

from tests.e2e.server import ApiClient


def fetch_export(client: ApiClient, uid: str) -> dict[str, str]:
    with ZipFile(io.BytesIO(client.http.get(f"/people/{uid}/export").raise_for_status().content)) as archive:
        return {name: archive.read(name).decode() for name in archive.namelist()}


def post_import(client: ApiClient, uid: str, members: dict[str, str]) -> httpx.Response:
    with ZipFile(file := io.BytesIO(), "w") as archive:
        for name, text in members.items():
            archive.writestr(name, text)
    return client.http.post(f"/people/{uid}/import", files={"file": ("export.zip", file.getvalue())})
