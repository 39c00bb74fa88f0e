"""The commands that read and change a project's plan."""

import pytest

from parley.testing import Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.cli import run_cli
from tests.e2e.server import ApiClient

DARTS = {"label": "Darts", "start": "2026-06-08T19:00", "end": "2026-06-08T21:00", "repeats": "FREQ=WEEKLY"}


def test_tasks_are_changed_and_a_date_is_called_off(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, capsys: pytest.CaptureFixture[str]
) -> None:
    def run(*arguments: str) -> str:
        assert run_cli([arguments[0], "terminal", *arguments[1:], "--url", server.url]) == 0
        return capsys.readouterr().out

    facts = {"meetings": [DARTS], "tasks": [{"label": "Flyers", "owner": "Ben"}]}
    llm.play(Scenario(moves=[Move("Darts", "- We play darts.", facts=facts)]))
    ana, ben = client.create_group("terminal", {"ana": {}, "ben": {}})
    room = client.decide("terminal", "What do we do?", [ana, ben], mode="debate", wait_for_people=True)
    client.api.agree(room["room_id"], ana, proposal=room["debate"]["proposal"]["id"])
    client.api.close_room(room["room_id"], proposal=room["debate"]["proposal"]["id"])
    [decision] = wait_for(lambda: client.api.get_plan("terminal").decisions, "the room closes")
    [darts] = (line.id for line in decision.lines if line.coming_days)
    [flyers] = (line.id for line in decision.lines if line.facts.tasks)

    assert "Flyers: offered to Ben" in run("plan")
    assert "Flyers: no owner" in run("task", "hand-back", flyers, "--person", ben)
    assert "Flyers: Ana" in run("task", "take", flyers, "--person", ana)
    assert "due 2026-07-01" in run("task", "move", flyers, "--due", "2026-07-01", "--person", ana)
    run("task", "add", "Buy darts", "--person", ben)
    run("call-off", darts, "--day", "2026-06-15")
    plan = run("plan")
    assert (plan.count("Buy darts"), plan.count("Monday 15 June 2026 is called off")) == (1, 1)
