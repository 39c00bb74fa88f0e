"""Export of a person's data, and its import."""

import json
from hashlib import sha256

import pytest
from markdown_it import MarkdownIt

from tests.e2e.server import ApiClient, assert_problem, summarise_entry
from tests.e2e.twin_exports import fetch_export, post_import

pytestmark = pytest.mark.core

NOTES = "I love tea. I love liquorice. The spare key is under the blue pot."
DIARY = "Nobody knows about Casablanca."


@pytest.fixture(scope="module")
def client(keyless_client: ApiClient) -> ApiClient:
    return keyless_client


@pytest.fixture(scope="module")
def export(client: ApiClient) -> dict[str, str]:
    mia, _ = client.create_group("moving", {"mia": {}, "ned": {"diary.md": DIARY}})
    client.upload(mia, {"../notes.md": NOTES}, project="moving")
    client.ask(mia, "I hate opera.")
    body = {"person": mia, "context": "A drink", "options": ["Tea", "Cola"]}
    ranking = client.http.post("/recommendations/generate", json=body).json()
    client.http.post(f"/recommendations/{ranking['id']}/choice", json={"option": "Tea"}).raise_for_status()
    wrong = next(entry for entry in client.profile(mia)["entries"] if summarise_entry(entry).endswith("liquorice"))
    client.http.patch(f"/twin/{mia}/profile/{wrong['id']}", json={"change": "not_me"}).raise_for_status()
    return fetch_export(client, mia)


def test_export_is_readable_and_excludes_other_people(export: dict[str, str]) -> None:
    assert '**Loves tea**: "I love tea."' in export["profile.md"]
    assert "I hate opera." in export["chats.md"]
    assert [(name.count("/"), text) for name, text in export.items() if name.startswith("files/")] == [(1, NOTES)]
    assert json.loads(export["records/project_member.json"])[0]["project"] == "moving"
    assert "Casablanca" not in str(export)


def test_import_under_another_uid_restores_the_twin_and_shares_nothing(
    client: ApiClient, export: dict[str, str]
) -> None:
    first, again = (post_import(client, "mia-moved", export).json() for _ in range(2))
    assert (first["files"], again["files"], again["events"]) == (1, 0, 0)
    assert client.list_preferences("mia-moved") == client.list_preferences("mia-moving")
    client.wait_for_projections()
    assert "blue pot" in client.ask("mia-moved", "Where is the spare key?")["answer"]
    client.create_project("moving", "mia-moved", "ned-moving")
    answer = client.ask("mia-moved", "What do you love?", asker="ned-moving")
    assert [evidence for evidence in answer["evidence"] if evidence["whose"] == "own"] == []


def test_the_marks_in_an_export_of_0_6_0_are_left_out(client: ApiClient, export: dict[str, str]) -> None:
    mark = {"kind": "task_marked", "project": "moving", "room": "r1", "line": "0123456789ab", "is_done": True}
    journal = export["journal.jsonl"]
    marked = json.dumps(json.loads(journal.splitlines()[-1]) | {"key": "task:1", "event": mark})
    post_import(client, "mia-marked", export | {"journal.jsonl": f"{journal}{marked}\n"}).raise_for_status()
    assert client.list_preferences("mia-marked") == client.list_preferences("mia-moving")


def test_forged_hash_gives_no_access_to_another_file(client: ApiClient, export: dict[str, str]) -> None:
    own, theirs = (sha256(text.encode()).hexdigest() for text in (NOTES, DIARY))
    post_import(client, "forger", {name: text.replace(own, theirs) for name, text in export.items()}).raise_for_status()
    assert "Casablanca" not in str(fetch_export(client, "forger"))


@pytest.mark.parametrize(("old", "new"), [('"passages"', '"other"'), ('"kind":"document_imported"', '"kind":"result"')])
def test_invalid_export_stores_nothing(client: ApiClient, export: dict[str, str], old: str, new: str) -> None:
    assert_problem(
        post_import(client, "broken", export | {"journal.jsonl": export["journal.jsonl"].replace(old, new)}), 422
    )
    assert_problem(client.http.get("/twin/broken/profile"), 404)


def test_an_export_of_an_earlier_format_is_refused_with_advice(client: ApiClient, export: dict[str, str]) -> None:
    refused = post_import(client, "veteran", export | {"parley.json": '{"format": 4}'})
    assert_problem(refused, 422)
    assert "has format 4" in refused.text
    assert "import it with 0.6.0 (commit 0c1ab866) first" in refused.text
    assert "folder “files”" in refused.text


def test_a_chat_is_text_in_the_export(client: ApiClient) -> None:
    noor = client.create_person("noor-markup")
    client.ask(noor, "I love <b>tea</b>.\n# ![cup](https://tracker.example/pixel.png)\u202e")
    pages = fetch_export(client, noor)
    html = MarkdownIt().render(pages["chats.md"] + pages["profile.md"])
    assert "I love &lt;b&gt;tea&lt;/b&gt;.\n# ![cup](https://tracker.example/pixel.png)</p>" in html
    assert ("<b>" in html, "<img" in html, "\u202e" in html) == (False, False, False)
