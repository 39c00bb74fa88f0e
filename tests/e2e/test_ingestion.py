"""Ingestion end to end: format detection, progress, authorship and re-imports."""

import hashlib
from collections.abc import Callable
from pathlib import Path

import pytest

from parley.testing import Scenario, ScriptedLlm
from tests.cli import run_cli
from tests.e2e import stores
from tests.e2e.conftest import IngestionEnv
from tests.e2e.exports import (
    PHOTO,
    ExportedMessage,
    make_calendar,
    make_event,
    make_telegram_export,
    make_whatsapp_export,
    write_files,
)
from tests.e2e.server import ApiClient, assert_accepted, assert_problem

type Parley = Callable[..., tuple[object, str]]


@pytest.fixture(scope="module")
def client(ingestion_env: IngestionEnv) -> ApiClient:
    return ingestion_env.client


@pytest.fixture
def parley(ingestion_env: IngestionEnv, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Parley:
    """Run `parley` against this server. It returns the exit code and all output on one line."""
    monkeypatch.setenv("COLUMNS", "200")

    def run(*arguments: str) -> tuple[object, str]:
        code = run_cli([*arguments, "--url", ingestion_env.server.url])
        return code, " ".join(" ".join(capsys.readouterr()).split())

    return run


# --- names


def test_entities_become_graph_facts(ingestion_env: IngestionEnv, client: ApiClient, llm: ScriptedLlm) -> None:
    names = [{"type": "PERSON", "texts": ["Carla Mendes"]}, {"type": "GPE", "texts": ["Lisbon"]}]
    llm.play(Scenario(answers={"ExtractionResponse": {"statements": [], "names": names}}))
    uid = client.create_person("neva", "Neva Ott")
    client.upload(uid, {"walk.md": "Date: 2026-05-20\n\nWith Carla Mendes I went to Lisbon.\n"})
    client.wait_for_entities(uid)
    output = [
        fact["text"] for fact in stores.facts(ingestion_env.server, f"person-{uid}") if fact["relation"] == "MENTIONS"
    ]
    assert sorted(output) == ["walk.md mentions Carla Mendes", "walk.md mentions Lisbon"]


# --- the command line


def test_cli_imports_a_mixed_folder_by_content(parley: Parley, client: ApiClient, tmp_path: Path) -> None:
    uid = client.create_person("mona", "Mona Lund")
    chat = [("Mona Lund", "I love paddling."), ("Ben", "I hate paddling."), ("Mona Lund", "See you at nine.")] * 2
    folder = write_files(
        tmp_path,
        {
            "about.md": "Date: 2026-05-20\n\nI love sushi.\n",
            "phone/chat with ben.txt": make_whatsapp_export(chat),
            "phone/export.bin": make_telegram_export(
                [ExportedMessage(1, "Mona", "I like tea."), ExportedMessage(2, "Ben", "I like coffee.")]
            ),
            "calendar.ics": make_calendar(make_event("a", "Dentist", "20260610T100000Z", "20260610T110000Z")),
            ".hidden.md": "I love secrets.",
        },
    )
    code, output = parley("import", "--person", uid, str(folder))
    assert code == 0, output
    assert "4 of 4 files ingested" in output
    assert client.list_preferences(uid) == ["like paddling", "like sushi", "like tea"]
    assert client.profile(uid)["stats"]["busy_times"] == 1


def test_cli_reports_failed_files_and_sets_the_exit_code(parley: Parley, client: ApiClient, tmp_path: Path) -> None:
    uid = client.create_person("nils")
    folder = write_files(
        tmp_path, {"good.md": "I love cherries.\n", "photo.psd": PHOTO, "torn.ics": "BEGIN:VCALENDAR\nX"}
    )
    code, output = parley("import", "--person", uid, str(folder))
    assert code == 1
    assert "1 of 3 files ingested" in output
    assert all(f"{name}: " in output.partition("Failed")[2] for name in ("photo.psd", "torn.ics"))
    assert client.list_preferences(uid) == ["like cherries"]
    code, output = parley("import", "--person", uid, str(folder / "photo.psd"))
    assert code == 1
    assert "0 of 1 files ingested" in output
    assert "Failed: photo.psd: " in output
    code, output = parley("import", "--person", "nobody-at-all", str(folder / "good.md"))
    assert code == 2
    assert "parley people add" in output


# --- authorship


def test_speaker_is_asked_for_and_cannot_be_another_member(client: ApiClient) -> None:
    uid = client.create_person("pia", "Pia Holm")
    project = client.create_project("regatta", uid, client.create_person("ben-regatta", "Ben Hall"))
    chat = b"12/05/2026, 18:03 - Stormchaser: I love sailing.\n14/05/2026, 09:00 - Ben: I hate boats.\n"
    upload = assert_accepted(client.post_upload(uid, {"_chat.txt": chat}, project))["upload_id"]
    [file] = client.wait_for_upload(upload)
    assert (file["state"], file["needs_answer"], client.list_preferences(uid)) == ("ingested", True, [])
    path = f"/people/{uid}/documents/{hashlib.sha256(chat).hexdigest()}"
    assert_problem(client.http.patch(path, json={"speakers": ["Ben"]}), 409)
    assert_problem(client.http.patch(path, json={"speakers": ["Nobody"]}), 422)
    for names, learned in ((["Stormchaser"], ["like sailing"]), ([], [])):
        client.http.patch(path, json={"speakers": names}).raise_for_status()
        [file] = client.wait_for_upload(upload)
        assert (file["needs_answer"], file["owned"], client.list_preferences(uid)) == (False, len(names), learned)


def test_failed_file_is_listed_and_redriven(ingestion_env: IngestionEnv, parley: Parley, client: ApiClient) -> None:
    uid = client.create_person("pia-redrive")
    with stores.refuse_events(ingestion_env.server, f"twin/{uid}"):
        sent = client.post_upload(uid, {"a.md": "I love sailing.", "b.md": "I love chess."})
        upload = assert_accepted(sent)["upload_id"]
        assert [file["state"] for file in client.wait_for_upload(upload)] == ["failed", "failed"]
    first, second = (letter["id"] for letter in client.http.get(f"/people/{uid}/ingestion").json()["dead_letters"])
    assert_accepted(client.http.post(f"/dead-letters/redrive?id={first}"))
    assert_problem(client.http.post(f"/dead-letters/redrive?id={first}"), 404)
    assert second in parley("dead-letters", "--person", uid)[1]
    assert "1 queued again" in parley("redrive", second)[1]
    client.wait_for_upload(upload)
    assert sorted(client.list_preferences(uid)) == ["like chess", "like sailing"]
    assert client.http.get(f"/people/{uid}/ingestion").json()["dead_letters"] == []


def test_other_authors_text_is_attributed_and_not_learned(ingestion_env: IngestionEnv, client: ApiClient) -> None:
    uid = client.create_person("quinn")
    messages = [
        ExportedMessage(1, "Quinn", "I love rowing at the lake."),
        ExportedMessage(2, "Ben", "I hate rowing, and I am allergic to walnuts."),
        ExportedMessage(3, "Ben", "The boat house opens at nine on Sundays."),
    ]
    client.upload(uid, {"result.json": make_telegram_export(messages)})
    assert client.list_preferences(uid) == ["like rowing at the lake"]
    answer = client.ask(uid, "When does the boat house open?")
    assert 'Ben wrote: "The boat house opens at nine on Sundays.' in answer["receipts"][0]["text"]
    assert [evidence["speaker"] for evidence in answer["evidence"]] == ["Ben"]
    context = [row for row in stores.memories(ingestion_env.server, uid) if row[2] == "context"]
    assert sorted(row[1] for row in context) == sorted([messages[1].text, messages[2].text])


# --- repeated imports


def test_cli_queues_maintenance(parley: Parley) -> None:
    code, output = parley("maintain")
    assert code == 0
    assert "queued" in output
