"""CalBench: the room's schedules, the baselines, the scorer and the command."""

import json
from pathlib import Path

import pytest

from evals.calbench import (
    CalendarTask,
    Meeting,
    compute_displaced_cost,
    is_double_booked,
    read_tasks,
    schedule_in_room,
    schedule_one_at_a_time,
    schedule_randomly,
    score_schedules,
)
from tests.cli import run_evals

# agent 0 is in both meetings, so one of them cannot have slot 0: in slot 1 agent 1 pays 1, agent 2 pays 9
TASK = CalendarTask(
    id="two-meetings",
    calendars=((None, None, 5.0), (None, 1.0, 5.0), (None, 9.0, 5.0)),
    meetings=(Meeting(1, 1, (0, 1)), Meeting(2, 1, (0, 2))),
    optimum=1.0,
)


def serialise_task(task: CalendarTask) -> str:
    return json.dumps(
        {
            "task_id": task.id,
            "calendars": [[None if cell is None else {"cost": cell} for cell in each] for each in task.calendars],
            "meetings": [
                {"id": each.id, "duration": each.duration, "participants": each.participants} for each in task.meetings
            ],
            "optimal": {"cost": task.optimum},
        }
    )


@pytest.fixture
def data(tmp_path: Path) -> Path:
    (tmp_path / "tasks").mkdir()
    for family in ("uniform", "varied"):
        (tmp_path / "tasks" / f"{family}_dev.jsonl").write_text(
            f"{serialise_task(TASK)}\n{serialise_task(TASK)}\n", encoding="utf-8"
        )
    return tmp_path


async def test_room_finds_the_cheapest_schedule() -> None:
    assert await schedule_in_room(TASK, seed=0) == {1: 1, 2: 0}


async def test_greedy_baseline_is_suboptimal() -> None:
    schedule = await schedule_one_at_a_time(TASK, seed=0)
    assert schedule == {1: 0, 2: 1}
    assert compute_displaced_cost(TASK, schedule) == 9.0


async def test_random_baseline_never_double_books() -> None:
    schedules = [await schedule_randomly(TASK, seed) for seed in range(20)]
    assert all(each is not None and not is_double_booked(TASK, each) for each in schedules)
    assert len({tuple(each.values()) for each in schedules if each}) > 1


async def test_infeasible_task_has_no_schedule() -> None:
    impossible = CalendarTask("x", ((None,),), (Meeting(1, 1, (0,)), Meeting(2, 1, (0,))), 0.0)
    assert await schedule_in_room(impossible, seed=0) is None
    assert await schedule_one_at_a_time(impossible, seed=0) is None
    assert await schedule_randomly(impossible, seed=0) is None


def test_the_scorer_counts_displaced_cells_and_refuses_double_bookings() -> None:
    good, twice, outside = {1: 1, 2: 0}, {1: 0, 2: 0}, {1: 0, 2: 3}
    assert compute_displaced_cost(TASK, good) == 1.0
    assert score_schedules([TASK], [good]) == {"scheduled": 1.0, "cost_over_optimum": 1.0}
    assert score_schedules([TASK, TASK, TASK, TASK], [good, twice, outside, None])["scheduled"] == 0.25


def test_zero_optimum_counts_in_the_ratio() -> None:
    free = CalendarTask("free", ((None, 2.0),), (Meeting(1, 1, (0,)),), 0.0)
    figures = score_schedules([TASK, free], [{1: 1, 2: 0}, {1: 1}])
    assert figures["cost_over_optimum"] == 3.0  # (1 + 2) / (1 + 0)


def test_the_command_prints_a_table_and_writes_the_figures(
    data: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    out = tmp_path / "out" / "c.json"
    assert run_evals(["calbench", "--data", str(data), "--seed", "3", "--limit", "1", "--out", str(out)]) == 0
    written = json.loads(out.read_text(encoding="utf-8"))
    best = {"scheduled": 1.0, "cost_over_optimum": 1.0}
    assert written["figures"] == {"uniform": best, "varied": best}
    assert written["baselines"]["one_meeting_at_a_time"]["varied"] == {"scheduled": 1.0, "cost_over_optimum": 9.0}
    assert set(written) == {"figures", "baselines", "seed", "versions", "seconds"}
    assert written["seed"] == 3
    printed = capsys.readouterr()
    assert "random feasible slot" in printed.out
    assert "100 %" in printed.err


def test_missing_or_invalid_data_exits_with_2(tmp_path: Path, data: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_evals(["calbench", "--data", str(tmp_path / "nowhere")]) == 2
    assert "--data names the folder" in capsys.readouterr().err
    (data / "tasks" / "varied_dev.jsonl").write_text("{}\n", encoding="utf-8")
    assert run_evals(["calbench", "--data", str(data)]) == 2
    assert "not a CalBench task file" in capsys.readouterr().err


def test_a_family_without_tasks_is_refused(data: Path) -> None:
    (data / "tasks" / "uniform_dev.jsonl").write_text("", encoding="utf-8")
    with pytest.raises(ValueError, match="contains no tasks"):
        read_tasks(data / "tasks" / "uniform_dev.jsonl")
