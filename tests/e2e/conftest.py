"""Servers that many tests share. Each runs from the first test that needs it to the last."""

from collections.abc import Generator, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import httpx
import pytest

from evals.temporary_server import TemporaryServer
from parley.client.models import RoomState
from parley.settings import Settings
from parley.system.log import LOG_FILE
from parley.system.processes import find_free_port
from parley.testing import ScriptedEndpoint
from parley.testing.forked_server import CAN_FORK, fork_server
from parley.testing.server import (
    NO_COMPACTION,
    NO_ENTITIES,
    RUNTIME,
    SINGLE_PROCESS,
    RunningServer,
    running_server,
    start_server,
)
from parley.testing.waiting import PATIENCE_S, wait_for
from tests.e2e import stores
from tests.e2e.selftests import TOKENS_PER_DAY
from tests.e2e.server import JULY, ApiClient, assert_accepted
from tests.e2e.stories import run_and_check
from tests.fakes.google_api import Calendar, google_api, google_environment
from tests.fakes.http_server import Answer, HttpServer, Request
from tests.kindle_plugin import install_plugin
from tests.mail import MailServer


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Function) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Add the end of its servers' logs to a failure, which tells a slow server from a broken one. CI keeps no files."""
    report = yield
    if report.failed:
        for name, value in (item.funcargs or {}).items():
            if isinstance(value, RunningServer) and (value.state / LOG_FILE).exists():
                lines = (value.state / LOG_FILE).read_text(errors="replace").splitlines()
                report.sections.append((f"The log of {name}", "\n".join(lines[-10:])))
    return report


@pytest.fixture(scope="session")
def mail() -> Iterator[MailServer]:
    """The SMTP server of `server`."""
    with MailServer() as mail:
        yield mail


@pytest.fixture(scope="session")
def llm_endpoint() -> Iterator[ScriptedEndpoint]:
    with ScriptedEndpoint() as endpoint:
        yield endpoint


@pytest.fixture
def llm(llm_endpoint: ScriptedEndpoint) -> Iterator[ScriptedEndpoint]:
    """The LLM of the shared servers, with the scenarios, faults and calls of this test alone."""
    llm_endpoint.reset()
    yield llm_endpoint
    llm_endpoint.reset()


@contextmanager
def _run_shared_server(state: Path, settings: dict[str, str]) -> Generator[RunningServer]:
    settings = RUNTIME | NO_ENTITIES | NO_COMPACTION | settings
    settings |= {"PARLEY_ROOM__VOTING_RULES": "examples.studies.nash:nash_product"}
    settings |= {"PARLEY_MODEL__SERVER_TOKENS_PER_DAY": str(10**9)}  # Hundreds of teams share its one fixed day.
    with (
        google_api({"primary": Calendar("Main")}) as google,
        running_server(state, **settings, **google_environment(google)) as server,
    ):
        stores.commit_without_waiting(server)
        yield server


@pytest.fixture(scope="session")
def server(
    tmp_path_factory: pytest.TempPathFactory, mail: MailServer, llm_endpoint: ScriptedEndpoint
) -> Iterator[RunningServer]:
    """The server for tests of the API and the page. It has the scripted `llm`."""
    with _run_shared_server(tmp_path_factory.mktemp("server"), mail.env | llm_endpoint.environment) as server:
        yield server


@pytest.fixture(scope="session")
def client(server: RunningServer) -> Iterator[ApiClient]:
    client = ApiClient.at(server.url)
    yield client
    client.http.close()


@pytest.fixture(scope="session")
def keyless_server(tmp_path_factory: pytest.TempPathFactory, mail: MailServer) -> Iterator[RunningServer]:
    """Only for tests of what Parley does without an LLM."""
    with _run_shared_server(tmp_path_factory.mktemp("keyless"), mail.env) as server:
        yield server


@pytest.fixture(scope="session")
def keyless_client(keyless_server: RunningServer) -> Iterator[ApiClient]:
    client = ApiClient.at(keyless_server.url)
    yield client
    client.http.close()


@pytest.fixture(scope="module")
def shared(
    tmp_path_factory: pytest.TempPathFactory, mail: MailServer, llm_endpoint: ScriptedEndpoint
) -> Iterator[RunningServer]:
    """A new server with the built-in sign-in, for one module."""
    settings = {"PARLEY_SHARE": "true"} | SINGLE_PROCESS | NO_ENTITIES | mail.env
    with running_server(tmp_path_factory.mktemp("shared"), **settings, **llm_endpoint.environment) as server:
        yield server


@dataclass(frozen=True)
class Startup:
    """The results of two concurrent starts, and the responses that a client got meanwhile."""

    server: RunningServer
    other: RunningServer
    responses: list[httpx.Response]


def poll_until_up(port: int) -> list[httpx.Response]:
    """Return every response of a starting server, up to the first that is not a 404 or 503."""
    responses: list[httpx.Response] = []

    def send() -> bool:
        with suppress(httpx.TransportError):  # not listening yet
            responses.append(http.put("/people/early", json={"name": "Early"}))
        return bool(responses) and responses[-1].status_code not in (404, 503)

    with httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=PATIENCE_S, trust_env=False) as http:
        wait_for(send, "the server is up", 3 * PATIENCE_S)
    return responses


@pytest.fixture(scope="session")
def ray_startup(tmp_path_factory: pytest.TempPathFactory, llm_endpoint: ScriptedEndpoint) -> Iterator[Startup]:
    state = tmp_path_factory.mktemp("july")
    port = find_free_port()
    settings = {"PARLEY_SERVE__PORT": str(port), **NO_ENTITIES, **llm_endpoint.environment}
    settings["PYTHONPATH"] = str(install_plugin(tmp_path_factory.mktemp("plugin")))
    with ThreadPoolExecutor(2) as pool:
        polling = pool.submit(poll_until_up, port)
        other = pool.submit(lambda: start_server(state, JULY, **settings))
        with running_server(state, JULY, **settings) as server:
            yield Startup(server, other.result(), polling.result())


@pytest.fixture(scope="session")
def ray_server(ray_startup: Startup) -> RunningServer:
    """A server on Ray, with the July clock, the scripted `llm` and a plug-in. Tests may kill or suspend its parts."""
    return ray_startup.server


@pytest.fixture(scope="session")
def ray_client(ray_server: RunningServer) -> Iterator[ApiClient]:
    """A client of `ray_server`, which has read a first file.

    The API is up before the projector, the workers and the LLM's client have loaded. On a busy machine they take as
    long again as the start, and no test's wait should have to cover that.
    """
    client = ApiClient.at(ray_server.url)
    accepted = assert_accepted(client.post_upload("early", {"first.md": "I like coffee.\n"}))
    ray_server.wait_while_loading(lambda: client.api.get_upload(accepted["upload_id"]).done, "a first file is read")
    yield client
    client.http.close()


@dataclass
class IngestionEnv:
    """A server that watches a folder, may crawl a local website, and retries jobs quickly.

    `pages` holds the site's responses by request target. The site also stands in for Google's token endpoint.
    """

    server: RunningServer
    client: ApiClient
    watched: Path
    site: HttpServer
    pages: dict[str, Answer]
    settings: dict[str, str]

    def restart(self) -> None:
        """Start the server again after a kill, and point the client at its new port."""
        self.server = start_server(self.server.state, **self.settings)
        self.client.http.base_url = self.server.url


@pytest.fixture(scope="session")
def ingestion_env(tmp_path_factory: pytest.TempPathFactory, llm_endpoint: ScriptedEndpoint) -> Iterator[IngestionEnv]:
    pages: dict[str, Answer] = {}
    watched = tmp_path_factory.mktemp("watched")

    def answer(request: Request) -> Answer:
        return pages.get(request.target, Answer(404, b"<p>Nothing here</p>", "text/html"))

    with HttpServer(answer) as site:
        settings = SINGLE_PROCESS | {
            **llm_endpoint.environment,
            "PARLEY_INGESTION__WATCH": str(watched),
            "PARLEY_INGESTION__RETRY_S": "0.1",
            "PARLEY_INGESTION__TRIES": "3",
            "PARLEY_CONNECTORS__ICAL__NETWORKS": "127.0.0.1/32",
            "PARLEY_CONNECTORS__CALDAV__NETWORKS": "127.0.0.1/32",
            "PARLEY_CONNECTORS__WEBSITE__NETWORKS": "127.0.0.0/8",
            "PARLEY_CONNECTORS__WEBSITE__PORTS": str(site.port),
            "PARLEY_PAUSE_SCALE": "0",
            "PARLEY_CONNECTORS__GOOGLE_CALENDAR__CLIENT_ID": "a-client",
            "PARLEY_CONNECTORS__GOOGLE_CALENDAR__CLIENT_SECRET": "its-own-secret",
            "PARLEY_CONNECTORS__GOOGLE_CALENDAR__BASE_URL": site.base_url,
        }
        with running_server(tmp_path_factory.mktemp("ingestion"), **settings) as server:
            client = ApiClient.at(server.url)
            yield IngestionEnv(server, client, watched, site, pages, settings)
            client.http.close()


@pytest.fixture(scope="module")
def selftest_owner(tmp_path_factory: pytest.TempPathFactory, llm_endpoint: ScriptedEndpoint) -> Iterator[ApiClient]:
    """A client of a server that one module has to itself, because the nightly self-test covers everybody."""
    settings = {"PARLEY_MODEL__TOKENS_PER_DAY": str(TOKENS_PER_DAY), "PARLEY_INGESTION__NIGHTLY": "17 0 1 * *"}
    settings |= llm_endpoint.environment
    with running_server(tmp_path_factory.mktemp("selftest"), **SINGLE_PROCESS, **NO_ENTITIES, **settings) as server:
        client = ApiClient.at(server.url)
        wait_for(lambda: client.api.get_health().last_success["selftest"], "the run that was due at the start")
        yield client
        client.http.close()


@pytest.fixture
def forked_bench_servers(monkeypatch: pytest.MonkeyPatch) -> None:
    """Fork the single-process servers of benchmarks. Their own start then finds them running."""
    start = TemporaryServer.start

    def fork_and_start(server: TemporaryServer) -> None:
        fork_server(Settings(state=server.state), server.environment)
        start(server)

    if CAN_FORK:
        monkeypatch.setattr(TemporaryServer, "start", fork_and_start)


@pytest.fixture(scope="session")
def barbecue(keyless_server: RunningServer, tmp_path_factory: pytest.TempPathFactory) -> tuple[RoomState, str]:
    """The demo's room and output. It is played once, because twins remember their people's answers."""
    return run_and_check("barbecue", keyless_server.url, tmp_path_factory.mktemp("barbecue"))
