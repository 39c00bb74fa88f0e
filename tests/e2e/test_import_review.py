"""The review of an import, its questions on the command line, and undoing it."""

import shlex
from collections.abc import Callable
from io import StringIO
from pathlib import Path

import pytest

from parley.client import models
from tests.cli import run_cli
from tests.e2e.server import ApiClient, RunningServer, assert_accepted

VEGAN = {"old.md": "Date: 2026-01-10\n\nI am vegan. I love jazz. I love camping.\n"}
CHANGED = {
    "new.md": "Date: 2026-05-20\n\nI love tea. I love jazz. I hate camping. I am allergic to celery.\n\n"
    "I am not vegan any more.\n"
}
CHAT = "{day}/03/2026, 10:00 - Skipper: I love sailing.\n{day}/03/2026, 10:01 - Ben Holt: I am allergic to peanuts.\n"

type Shell = Callable[[str], str]


@pytest.fixture
def shell(capsys: pytest.CaptureFixture[str]) -> Shell:
    def run(command: str) -> str:
        run_cli(shlex.split(command)[1:])
        return capsys.readouterr().out

    return run


def import_files(client: ApiClient, uid: str, files: dict[str, str], project: str | None = None) -> models.UploadReview:
    upload = assert_accepted(client.post_upload(uid, files, project))["upload_id"]
    client.wait_for_upload(upload)
    return client.api.get_upload(upload, review=True).review


def build_calendar(title: str) -> dict[str, str]:
    event = f"BEGIN:VEVENT\nUID:{title}\nSUMMARY:{title}\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z\nEND:VEVENT"
    return {"home.ics": f"BEGIN:VCALENDAR\nVERSION:2.0\nX-WR-CALNAME:Home\n{event}\nEND:VCALENDAR\n"}


def list_quotes(entries: list[models.ProfileEntryOut]) -> list[str]:
    return [entry.evidence.quote for entry in entries]


def test_review_shows_what_changed_and_undo_reverts_it(client: ApiClient) -> None:
    uid = client.create_person("rhea-review")
    client.upload(uid, VEGAN)
    before = client.profile(uid)["entries"]
    review = import_files(client, uid, CHANGED)
    first, *others = list_quotes(review.learned)
    assert (first, sorted(others)) == ("I am allergic to celery.", ["I hate camping.", "I love tea."])
    assert list_quotes(review.ended) == ["I am vegan.", "I love camping."]
    assert review.totals == ["Statements that your twin also knows from elsewhere: 1."]
    client.api.erase_upload(review.upload_id)
    assert client.profile(uid)["entries"] == before


def test_three_reasons_for_learning_nothing_are_told_apart(client: ApiClient) -> None:
    uid = client.create_person("noor-review")
    client.upload(uid, VEGAN)
    table = "item,price,who\nstrings,31,Ana\ndiesel,22,Ben\n"
    review = import_files(client, uid, VEGAN | {"shed.md": "The shed is green.", "pot.csv": table})
    assert review.learned == []
    assert review.totals == [
        "old.md: Nothing new: all of it was imported before.",
        "shed.md: Read, but nothing in your profile comes from it.",
    ]
    repeated, read, unread = (file.warning for file in client.api.get_upload(review.upload_id).files)
    assert (repeated, read) == (None, None)
    assert review.skipped[0] == f"pot.csv: {unread}"
    assert "Nothing in it was read as your own words" in unread


def test_review_offers_no_secret_and_marks_a_letter_from_somebody_else(
    server: RunningServer, client: ApiClient, shell: Shell, tmp_path: Path
) -> None:
    uid = client.create_person("jon-review", name="Jon")
    client.create_project("review", uid)
    files = {
        "tea.md": "I love tea.",
        "secret.md": "Keep this secret: I love karaoke.",
        "letter.txt": "Hi Jon,\nthis is for your list. I'm allergic to celery.\nBest, Petra\n",
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    client.api.change_disclosure(uid, "review", mode="speak_for_me")
    output = shell(f"parley import {tmp_path} --person {uid} --url {server.url}")
    assert "What your twin could say\n" in output
    assert "  I love tea.\n  Released to no project." in output
    assert "Loves tea: " in output
    assert "Loves karaoke: " in output
    assert "  letter.txt: Nothing was read as your words." in output


@pytest.mark.parametrize("undone", ["first", "second"])
def test_undo_keeps_a_file_of_another_upload_but_stops_sharing_it(client: ApiClient, undone: str) -> None:
    project = f"undo-{undone}"
    ana, ben = client.create_group(project, {"ana": {}, "ben": {}})
    uploads = {
        turn: import_files(client, ana, {"a.md": "I love kohlrabi."}, project if turn == undone else None).upload_id
        for turn in ("first", "second")
    }
    assert "kohlrabi" in client.ask(ana, "Who loves kohlrabi?", asker=ben)["evidence"][0]["quote"]
    assert "more than once" in client.api.erase_upload(uploads.pop(undone)).remains[0]
    [kept] = uploads.values()
    client.wait_for_upload(kept)
    assert list_quotes(client.api.get_upload(kept, review=True).review.learned) == ["I love kohlrabi."]
    assert client.ask(ana, "Who loves kohlrabi?", asker=ben)["evidence"] == []


def test_one_answer_covers_a_folder_and_the_printed_command_undoes_it(
    server: RunningServer, client: ApiClient, shell: Shell, tmp_path: Path
) -> None:
    uid = client.create_person("fola-review")
    for day in (13, 14):
        (tmp_path / f"{day}.txt").write_text(CHAT.format(day=day))
    output = shell(f"parley import {tmp_path} --person {uid} --url {server.url}")
    assert "Skipper: “I love sailing.”" in output
    assert f"{server.url}/#/profile/sources" in output
    [upload] = client.api.get_ingestion_status(uid, limit=50).uploads
    [group] = client.api.get_upload(upload.upload_id, review=True).review.authorship
    client.api.change_document(uid, group.files[0].sha256, speakers=["Skipper"])
    client.wait_for_upload(upload.upload_id)
    review = client.api.get_upload(upload.upload_id, review=True).review
    [group] = review.authorship
    assert "Read as your words: 2 passages by Skipper." in group.description
    assert not group.needs_answer
    assert review.replacements == []
    assert client.list_preferences(uid) == ["like sailing"]
    shell(output.partition("To undo: ")[2].splitlines()[0])
    assert client.list_preferences(uid) == []


def test_a_removed_appointment_is_reported_and_comes_back(client: ApiClient) -> None:
    uid = client.create_person("cato-review")
    first = import_files(client, uid, build_calendar("Dentist"))
    assert first.totals == ["Busy times: 1."]
    upload = import_files(client, uid, build_calendar("Choir")).upload_id
    assert "may replace" in client.api.get_upload(upload).files[0].warning
    [asked] = client.api.get_upload(upload, review=True).review.replacements
    client.api.change_document(uid, asked.newer, replaces={asked.earlier: True})
    client.wait_for_upload(upload)
    assert "Removed: “Dentist" in client.api.get_upload(upload).files[0].warning
    client.api.erase_upload(upload)
    assert client.api.get_upload(first.upload_id, review=True).review.totals == ["Busy times: 1."]


def test_a_terminal_asks_until_the_answer_is_valid(
    server: RunningServer, client: ApiClient, shell: Shell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    uid = client.create_person("tariq-review")
    (tmp_path / "chat.txt").write_text(CHAT.format(day=13))
    monkeypatch.setattr("serving.cli.imports._is_terminal", lambda: True)
    monkeypatch.setattr("sys.stdin", StringIO("7\n2\n"))
    assert "2. Skipper" in shell(f"parley import {tmp_path} --person {uid} --url {server.url}")
    assert client.list_preferences(uid) == ["like sailing"]
    project = client.create_project(f"{uid}-crew", uid)
    released = shell(f"parley import {tmp_path} --person {uid} --release-to {project} --url {server.url}")
    assert "What your twin could say\n  I love sailing." in released
    assert f"Released to: {project}." in released
