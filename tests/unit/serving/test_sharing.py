"""The option that serves other devices, and the links that sign them in."""

import time
from pathlib import Path

import httpx
import pytest

from parley.errors import RequestError
from parley.settings import load_settings
from serving.app import create_app
from serving.auth.sessions import LINK_MINUTES, issue_sign_in_link, read_sign_in_token
from serving.auth.tokens import TokenVerifier, issue_local_token
from serving.http.authentication import build_session_middleware
from serving.http.gate import OriginPolicy
from serving.runtime.links import write_link_notice


@pytest.mark.parametrize(("scheme", "bound"), [("http", "0.0.0.0"), ("https", "127.0.0.1")])
def test_sharing_turns_sign_in_on_and_accepts_the_public_name(tmp_path: Path, scheme: str, bound: str) -> None:
    settings = load_settings(state=tmp_path, share=True, public_url=f"{scheme}://parley.example")
    assert (settings.auth.issuer, settings.serve.host) == ("local", bound)
    assert build_session_middleware(settings)[0].kwargs["https_only"] == (scheme == "https")
    OriginPolicy(settings.serve).check("POST", {"host": "parley.example", "origin": f"{scheme}://parley.example"})


def test_sharing_keeps_an_openid_provider(tmp_path: Path) -> None:
    settings = load_settings(state=tmp_path, share=True, auth={"issuer": "https://id.example"})
    assert (settings.auth.issuer, build_session_middleware(settings)) == ("https://id.example", [])


def test_sign_in_link_is_for_one_server_and_expires(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    settings = load_settings(state=tmp_path)
    token = issue_sign_in_link(settings, "", "ana").rpartition("/")[2]
    assert read_sign_in_token(settings, token).person == "ana"
    with pytest.raises(RequestError):
        read_sign_in_token(load_settings(state=tmp_path / "other"), token)
    later = time.time() + LINK_MINUTES * 60 + 2
    monkeypatch.setattr(time, "time", lambda: later)
    with pytest.raises(RequestError, match="expired"):
        read_sign_in_token(settings, token)


async def test_browser_at_an_unknown_host_is_told_how_to_share(tmp_path: Path) -> None:
    async with httpx.AsyncClient(transport=httpx.ASGITransport(create_app(load_settings(state=tmp_path)))) as http:
        page = await http.get("http://laptop.local/", headers={"accept": "text/html"})
    assert page.status_code == 403
    assert "<h1>" in page.text
    assert "parley serve --share" in page.text


async def test_nodes_with_their_own_folders_accept_each_others_sign_ins(tmp_path: Path) -> None:
    cluster = {"share": True, "ray": {"address": "auto"}, "s3": {"bucket": "files"}}
    with pytest.raises(ValueError, match="PARLEY_SECRET_KEY"):
        load_settings(**cluster)
    head, worker = (load_settings(state=tmp_path / node, secret_key="k" * 32, **cluster) for node in ("head", "worker"))
    assert build_session_middleware(head)[0].args == build_session_middleware(worker)[0].args
    assert read_sign_in_token(worker, issue_sign_in_link(head, "", "ana").rpartition("/")[2]).person == "ana"
    verifier = TokenVerifier(worker.auth, worker.folder, cluster_key=worker.cluster_key)
    assert (await verifier.verify(issue_local_token(head.folder, "ana", cluster_key=head.cluster_key))).person == "ana"


@pytest.mark.parametrize(
    ("settings", "advice"),
    [
        ({}, "run `parley serve --share`, sign in"),
        ({"serve": {"host": "0.0.0.0", "published_locally": True}}, "Serve over TLS"),
        ({"share": True, "public_url": "http://localhost:8000"}, "remove the setting `PARLEY_PUBLIC_URL`"),
        ({"share": True}, "restart with `parley serve --share`"),
    ],
)
def test_a_local_link_names_what_keeps_it_local(settings: dict[str, object], advice: str) -> None:
    assert advice in write_link_notice(load_settings(**settings), "http://127.0.0.1:8000/#/join/x")


def test_only_a_local_link_has_a_notice() -> None:
    local = ["localhost", "app.localhost", "[::1]", "0.0.0.0", "127.0.1.1"]
    hosts = [*local, "192.168.1.7", "localhost.example"]
    assert [host for host in hosts if write_link_notice(load_settings(), f"http://{host}:8000/")] == local
