"""The live source of docs/how-to/write-a-plugin.md as an outside package: on the page, and once it is broken."""

import io
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import expect

from parley.testing import ScriptedEndpoint
from parley.testing.connectors import ConnectorContract, LocalSource
from parley.testing.server import NO_ENTITIES, SINGLE_PROCESS, running_server
from parley.testing.waiting import wait_for
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient
from tests.fakes.http_server import Answer, HttpServer, Request
from tests.fakes.plugins import write_package
from tests.kindle_plugin import list_blocks

[RECIPE] = [block for block in list_blocks("python") if "DIARY = " in block]
TOKEN = "a-token-that-nobody-may-see"


class Diary:
    """A diary on the web, which wants a token."""

    def __init__(self) -> None:
        self.lines: list[str] = []
        self.failures: list[Answer] = []
        self.server = HttpServer(self._answer)

    def _answer(self, request: Request) -> Answer:
        if request.headers.get("authorization") != f"Bearer {TOKEN}":
            return Answer(401)
        return self.failures[0] if self.failures else Answer(body="\n\n".join(self.lines).encode())


@pytest.fixture
def diary() -> Iterator[Diary]:
    diary = Diary()
    with diary.server:
        yield diary


class TestDiary(ConnectorContract):
    @pytest.fixture
    def source(self, diary: Diary) -> LocalSource:
        module = {"__name__": "parley_diary"}
        exec(RECIPE, module)
        return LocalSource(
            kind=module["DIARY"],
            values={"name": "Travels", "address": diary.server.base_url, "token": TOKEN},
            secrets=[TOKEN],
            publish=diary.lines.append,
            revoke=lambda: diary.failures.append(Answer(403)),
            disrupt=lambda: diary.failures.append(Answer(503)),
        )


@pytest.mark.own_process("A server loads plug-ins at its start, and this one restarts with a broken one.")
def test_an_outside_source_feeds_the_twin_and_can_be_erased_once_it_is_broken(
    diary: Diary, tab: Tab, llm_endpoint: ScriptedEndpoint, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    packages = tmp_path / "packages"
    write_package(packages, "parley_diary", RECIPE, {"parley.connectors": {"diary": "DIARY"}})
    monkeypatch.syspath_prepend(packages)  # A forked server takes its path from this process.
    state = tmp_path / "state"
    settings = {**SINGLE_PROCESS, **NO_ENTITIES, **llm_endpoint.environment, "PYTHONPATH": str(packages)}
    settings["PARLEY_CONNECTORS__DIARY__NETWORKS"] = "127.0.0.1/32"
    diary.lines.append("I love walnut cake.")

    with running_server(state, **settings) as server:
        client = ApiClient.at(server.url)
        tab.open_as(client.create_person("dora"), f"{server.url}/#/profile/sources")
        tab.page.get_by_text("Connect a calendar, website").click()
        tab.press("Diary")
        tab.expect_text("Parley reads your diary every hour.")
        tab.expect_text("Where its Markdown file is.")
        expect(tab.page.get_by_label("Access token")).to_have_attribute("type", "password")
        for label, text in {"Name": "Travels", "Address": diary.server.base_url, "Access token": TOKEN}.items():
            tab.type(label, text)
        tab.check_layout("connector-plugin")
        tab.press("Connect")
        expect(tab.item("Travels")).to_contain_text("Diary · last checked")
        wait_for(lambda: client.list_preferences("dora") == ["like walnut cake"], "the diary is read")

        export = zipfile.ZipFile(io.BytesIO(client.http.get("/people/dora/export").content))
        shown = [client.http.get("/people/dora/ingestion").content, *map(export.read, export.namelist())]
        assert not [data for data in shown if TOKEN.encode() in data]
        tab.page.goto(f"{server.url}/healthz")  # The page would report that the server is gone.
        client.http.close()

    (packages / "parley_diary.py").write_text("import an_sdk_that_was_removed")
    with running_server(state, **settings) as server:
        client = ApiClient.at(server.url)
        client.api.connect("dora", "diary", "Travels")
        wait_for(lambda: client.api.get_ingestion_status("dora").connections[0].reason, "the poll fails")
        tab.page.goto(f"{server.url}/#/profile/sources")
        expect(tab.item("Travels")).to_contain_text("No longer available")
        expect(tab.item("Travels")).to_contain_text("plug-in for diary")
        tab.page.get_by_text("Connect a calendar, website").click()
        expect(tab.page.get_by_role("button", name="Website")).to_be_visible()
        tab.check_layout("connector-gone")

        tab.press("Disconnect", tab.item("Travels"))
        tab.page.get_by_label("Also erase").check()
        tab.press("Disconnect", tab.page.get_by_role("dialog"))
        expect(tab.item("Travels")).to_have_count(0)
        assert client.list_preferences("dora") == []
        tab.page.goto(f"{server.url}/healthz")
        client.http.close()

    assert not [log for log in state.glob("*.log*") if TOKEN in log.read_text(errors="replace")]
