"""Start-up of a server on a local Ray, and its exposure to other users."""

from contextlib import suppress
from ipaddress import ip_address
from pathlib import Path

import grpc
import httpx
import psutil
from ray.core.generated.gcs_service_pb2 import GetAllNodeInfoReply

from parley.system.processes import list_process_tree, read_command_line
from parley.testing.server import RunningServer
from parley.testing.waiting import PATIENCE_S
from tests.e2e.conftest import Startup
from tests.e2e.server import ApiClient
from tests.kindle_plugin import list_blocks
from tests.unit.parsers.sources import pack

GCS = "/ray.rpc.NodeInfoGcsService/GetAllNodeInfo"
RAYLET = "/ray.rpc.NodeManagerService/GetSystemConfig"


def read_option(process: psutil.Process, name: str) -> str:
    return dict(argument.partition("=")[::2] for argument in process.cmdline())[name]


def call_ray(address: str, method: str, token: str | None) -> bytes | None:
    """Call a gRPC method of Ray. Return None if the token is rejected."""
    with grpc.insecure_channel(address) as channel:
        metadata = [("authorization", f"Bearer {token}")] if token else []
        try:
            return channel.unary_unary(method)(b"", metadata=metadata, timeout=PATIENCE_S)
        except grpc.RpcError as error:
            assert error.code() == grpc.StatusCode.UNAUTHENTICATED, error
            return None


def is_accessible_to_others(path: Path) -> bool:
    try:
        return not path.is_symlink() and bool(path.stat().st_mode & 0o066)
    except FileNotFoundError:  # the stores remove files while they run
        return False


def test_concurrent_starts_find_the_same_server(ray_startup: Startup) -> None:
    assert ray_startup.server == ray_startup.other


def test_requests_during_start_up_are_served_or_can_be_retried(ray_startup: Startup) -> None:
    *early, last = ray_startup.responses
    for response in early:  # Serve's proxy listens before it has routes; that 404 must not look like one of ours.
        assert response.status_code == 503 or "json" not in response.headers["content-type"]
    assert last.json()["name"] == "Early"


def test_ray_requires_the_servers_token(ray_server: RunningServer) -> None:
    gcs = read_option(ray_server.find_raylet(), "--gcs-address")
    assert gcs.startswith("127.0.0.1:")
    token = (ray_server.state / "ray.token").read_text()
    reply = call_ray(gcs, GCS, token)
    assert reply is not None
    [node] = GetAllNodeInfoReply.FromString(reply).node_info_list
    assert node.node_manager_address == "127.0.0.1"
    for address, method in ((gcs, GCS), (f"127.0.0.1:{node.node_manager_port}", RAYLET)):
        assert call_ray(address, method, token) is not None
        assert [call_ray(address, method, wrong) for wrong in (None, "0" * 64)] == [None, None]
    [pid] = [pid for pid in list_process_tree(ray_server.pid) if "ray.util.client.server" in read_command_line(pid)]
    client_server = f"127.0.0.1:{read_option(psutil.Process(pid), '--port')}"
    assert call_ray(client_server, "/ray.rpc.RayletDriver/ClusterInfo", None) is None
    for port, path in (
        (node.runtime_env_agent_port, "get_or_create_runtime_env"),
        (node.dashboard_agent_listen_port, "api/job_agent/jobs/"),
    ):
        assert httpx.post(f"http://127.0.0.1:{port}/{path}", trust_env=False, timeout=PATIENCE_S).status_code == 401


def test_every_listening_socket_is_on_loopback(ray_server: RunningServer) -> None:
    listeners: list[tuple[str, str]] = []
    for pid in ray_server.list_processes():
        with suppress(psutil.NoSuchProcess):
            sockets = [
                connection
                for connection in psutil.Process(pid).net_connections()
                if connection.status == psutil.CONN_LISTEN
            ]
            listeners += [
                (connection.laddr.ip.removeprefix("::ffff:"), read_command_line(pid)) for connection in sockets
            ]
    for expected in ("gcs_server", "raylet", "ProxyActor", "TwinHost"):
        assert any(expected in command for _, command in listeners), expected
    assert [(host, command) for host, command in listeners if not ip_address(host).is_loopback] == []


def test_rays_processes_find_an_outside_parser(ray_client: ApiClient) -> None:
    files = {"kindle.zip": pack({"documents/My Clippings.txt": list_blocks("text")[0]})}
    accepted = ray_client.post_upload(ray_client.create_person("kim"), files).raise_for_status().json()
    [file] = ray_client.wait_for_upload(accepted["upload_id"])
    assert (file["state"], file["source"]) == ("ingested", "kindle")
    assert "sailing" in ray_client.ask("kim", "What do you love?")["answer"]


def test_state_folder_is_private_after_use(ray_server: RunningServer, ray_client: ApiClient) -> None:
    ray_client.upload(ray_client.create_person("ida"), {"a.md": "I like tea.\n"})
    ray_client.ask("ida", "What do you like?")
    assert [path for path in (ray_server.state, *ray_server.state.rglob("*")) if is_accessible_to_others(path)] == []
