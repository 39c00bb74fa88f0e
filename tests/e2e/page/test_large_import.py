"""A long chat is read only as far as its person chooses, on the page and the command line. The LLM is scripted."""

from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path

import pytest

from parley.testing.server import RunningServer
from tests.cli import run_cli
from tests.e2e.opera_model import reply
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient
from tests.fakes.model_endpoint import ModelEndpoint

WEEKS = 200


@pytest.fixture
def endpoint(keyless_client: ApiClient) -> Iterator[ModelEndpoint]:
    with ModelEndpoint(reply) as endpoint:
        keyless_client.api.change_settings(llm={"base_url": endpoint.base_url, "name": "openai-chat:gpt-6-luna"})
        yield endpoint
        keyless_client.api.change_settings(llm=None)


def write_chat(folder: Path, name: str) -> Path:
    """Write one long message a week, until June 2026."""
    filler = "Afterwards everybody wandered homewards alongside the neighbourhood allotments. " * 14
    lines = []
    for week in reversed(range(WEEKS)):
        day = date(2026, 6, 1) - timedelta(weeks=week)
        lines.append(f"{day:%d/%m/%Y}, 10:00 - {name}: Walk number {week}. {filler}\n")
    path = folder / "WhatsApp Chat with Sam.txt"
    path.write_text("".join(lines))
    return path


def list_read(endpoint: ModelEndpoint) -> list[int]:
    prompts = "".join(request.prompt for request in endpoint.requests)
    return [week for week in range(WEEKS) if f">Walk number {week}." in prompts]  # as a text, not as context


def test_the_person_sees_the_cost_and_chooses_a_period(
    keyless_server: RunningServer,
    keyless_client: ApiClient,
    tab: Tab,
    endpoint: ModelEndpoint,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    uid = keyless_client.create_person("walker")
    chat = write_chat(tmp_path, "Walker")
    preview = keyless_client.api.upload(person=uid, files=[chat], dry_run=True)

    tab.page.add_init_script(f"localStorage.setItem('person', '{uid}')")
    tab.page.goto(f"{keyless_server.url}/#/profile/sources")
    tab.page.get_by_label("Choose files").set_input_files(chat)
    tab.expect_text("How much should")
    [upload] = keyless_client.api.get_ingestion_status(uid).uploads
    assert upload.upload_id in [release.source for release in keyless_client.api.list_releases(uid)]
    keyless_client.api.wait_for_upload(upload.upload_id)
    tab.expect_text("tokens, less than US$0.01")
    tab.check_layout("import-estimate")
    assert upload.estimate == preview.estimate

    assert run_cli(["import", "--person", uid, str(chat), "--url", keyless_server.url]) == 1
    assert "To read it: parley resume-import" in capsys.readouterr().out
    assert list_read(endpoint) == []

    row = tab.entry(chat.name).last
    row.get_by_role("radio", name="Since").last.check()
    tab.press("Read", row)
    tab.expect_text("Read more of it")
    tab.check_layout("import-period")
    assert list_read(endpoint) == list(range(upload.estimate.periods[-1].texts))

    monkeypatch.setattr("serving.cli.imports._is_terminal", lambda: True)
    monkeypatch.setattr("serving.cli.estimates.prompt", lambda *_, **__: "1")
    assert run_cli(["resume-import", upload.upload_id, "--url", keyless_server.url]) == 0
    assert list_read(endpoint) == list(range(WEEKS))
