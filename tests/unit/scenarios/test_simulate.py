"""`parley simulate`: populations, variants and resuming."""

import csv
from pathlib import Path

import pytest
import yaml

from parley.profile.tastes import Preference
from scenarios.simulation.room import NOW
from tests.cli import run_cli
from tests.profiles import make_entry, make_profile

pytestmark = pytest.mark.slow

DINNER = {
    "question": "Dinner?",
    "lists": [{"name": "Dinner", "options": ["Satay with peanuts", "Pizza"]}],
}


def simulate(folder: Path, workers: int = 1, **study: object) -> int:
    content = {"title": "<A study>", "population": {"kind": "random"}, "rooms": 1, "size": 2, **study}
    (folder / "study.yaml").write_text(yaml.safe_dump(content, sort_keys=False))
    return run_cli(["simulate", str(folder / "study.yaml"), "--out", str(folder / "out"), "--workers", str(workers)])


def read_column(folder: Path, name: str) -> list[str]:
    return [row[name] for row in csv.DictReader((folder / "out" / "rooms.csv").read_text().splitlines())]


def test_variants_share_people_and_only_missing_batches_rerun(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    study = {"size": 3, "what_if": {"all must come": {"absent": 1, "quorum": 3}, "lie": {"liar": "truncate"}}}
    assert simulate(tmp_path, **study) == 0
    assert read_column(tmp_path, "outcome") == ["decided", "no_quorum", "decided"]
    assert len(set(read_column(tmp_path, "members"))) == 1
    page = (tmp_path / "out" / "report.html").read_text()
    assert page.count("<svg") == 9
    assert "&lt;A study&gt;" in page
    min((tmp_path / "out" / "batches").iterdir()).unlink()
    simulate(tmp_path, **study)
    assert "Simulated 1 rooms" in capsys.readouterr().err
    assert (tmp_path / "out" / "report.html").read_text() == page


@pytest.mark.own_process("The second run uses two worker processes.")
def test_results_do_not_depend_on_worker_count(tmp_path: Path) -> None:
    for workers in (1, 2):
        (folder := tmp_path / str(workers)).mkdir()
        assert simulate(folder, workers, rooms=2, size=3, what_if={"lie": {"liar": "truncate"}}) == 0
    one, two = ((tmp_path / run / "out" / "rooms.csv").read_text().splitlines() for run in "12")
    assert one == two
    assert len(one) == 1 + 4


def test_one_corrected_memory_changes_the_winner(tmp_path: Path) -> None:
    (tmp_path / "people").mkdir()
    for person in ("ana", "ben"):
        (tmp_path / "people" / f"{person}.json").write_text(
            make_profile(
                make_entry(Preference(subject="satay", score=0.9), stated_at=NOW, valid_from=NOW), person=person
            ).model_dump_json()
        )
    what_if = {"allergy": {"says": {"ana": "I am allergic to peanuts."}}}
    assert simulate(tmp_path, population={"kind": "profiles", "path": "people"}, baseline=DINNER, what_if=what_if) == 0
    assert read_column(tmp_path, "winner") == ["Satay with peanuts", "Pizza"]


def test_polis_people_adopt_the_statement_both_agreed_with(tmp_path: Path) -> None:
    (polis := tmp_path / "polis").mkdir()
    (polis / "comments.csv").write_text("comment-id,comment-body\n")
    votes = [range(20), [1 if at in (1, 3) else -1 for at in range(20)], [1 if at > 2 else -1 for at in range(20)]]
    (polis / "participants-votes.csv").write_text("\n".join(",".join(map(str, row)) for row in votes))
    assert simulate(tmp_path, population={"kind": "polis", "path": "polis"}) == 0
    assert read_column(tmp_path, "winner") == ["statement 3"]


def test_polis_statements_and_people_keep_the_ids_of_their_export(tmp_path: Path) -> None:
    (polis := tmp_path / "polis").mkdir()
    (polis / "comments.csv").write_text("comment-id,comment-body\n")
    ids = range(10, 50, 2)
    votes = [["participant", *ids], [2], *([who, *(1 if id == 16 else -1 for id in ids)] for who in (5, 9))]
    (polis / "participants-votes.csv").write_text("\n".join(",".join(map(str, row)) for row in votes))
    assert simulate(tmp_path, population={"kind": "polis", "path": "polis"}) == 0
    assert read_column(tmp_path, "winner") == ["statement 16"]
    assert sorted(read_column(tmp_path, "members")[0].split()) == ["5", "9"]


@pytest.mark.parametrize(("what_if", "message"), [({"rool": "star"}, "`rool` is not"), ({"quorum": 9}, "quorum of 9")])
def test_invalid_study_is_explained(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], what_if: object, message: str
) -> None:
    assert simulate(tmp_path, what_if={"odd": what_if}) == 2
    assert message in capsys.readouterr().err


def test_generated_twins_vote_by_their_preferences(tmp_path: Path) -> None:
    assert (
        simulate(tmp_path, population={"kind": "invented", "people": 9, "things": ["pizza"]}, baseline=DINNER, rooms=6)
        == 0
    )
    assert set(read_column(tmp_path, "winner")) == {"Satay with peanuts", "Pizza"}


def test_no_text_in_the_table_is_a_formula(tmp_path: Path) -> None:
    names = ["=1+1", "+A1", "-2+A1", "@SUM(A1)", " =A1", "-1.5", "a=b"]
    assert simulate(tmp_path, what_if={name: {"absent": 1} for name in names}) == 0
    assert read_column(tmp_path, "variant")[1:] == ["'=1+1", "'+A1", "'-2+A1", "'@SUM(A1)", "' =A1", "-1.5", "a=b"]
