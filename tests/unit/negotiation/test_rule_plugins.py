"""Voting rules that are loaded by import path."""

from pathlib import Path
from random import Random

import numpy as np
import pytest

from negotiation.poll.rules import registry
from negotiation.poll.rules.methods import BallotMatrix, RuleResult, TieBreaker
from negotiation.poll.rules.registry import describe_win, list_rules, load_rule, load_server_rules, select_winner
from parley.errors import RequestError
from tests.fakes.room_people import make_config, make_list
from tests.unit.negotiation.polls import ScriptedPoll, name_result
from tests.unit.wording import Containing

NASH = "examples.studies.nash:nash_product"


@pytest.fixture(autouse=True)
def own_registry(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(registry, "_rules", dict(registry._BUILT_IN))
    monkeypatch.syspath_prepend(tmp_path)


def write_rule(folder: Path, expression: str) -> str:
    (folder / f"{folder.name}.py").write_text(f"def rule(ballots):\n    return {expression}\n")
    return f"{folder.name}:rule"


def tally(rule: str) -> RuleResult | None:
    matrix = BallotMatrix(("ana",), ("a", "b", "c"), np.array([[1.0, 2, 3]]))
    return select_winner(matrix, rule, TieBreaker(matrix.options, Random(0)))


async def test_plugin_decides_a_room_and_is_certified() -> None:
    load_rule(NASH)
    poll = ScriptedPoll(rule=NASH, wait_for_people=False).rate("54 54 05")
    result = await poll.count()
    assert (name_result(result), result.tally.rule) == ("Heat", NASH)
    assert await poll.record() == Containing("first", "“Nash product”")


@pytest.mark.parametrize(
    "expression", ["[True, True, False]", "[0.1 + 0.2, 0.3, 0]", "ballots.scores.fill(0) or [1, 1, 0]"]
)
def test_ties_go_to_the_higher_total(tmp_path: Path, expression: str) -> None:
    load_rule(path := write_rule(tmp_path, expression))
    assert tally(path) == RuleResult("b", ("a", "b"))


@pytest.mark.parametrize("expression", ["None", "[1, 2]", "ballots.options", "[1, 2, float('nan')]"])
def test_invalid_results_are_refused(tmp_path: Path, expression: str) -> None:
    load_rule(path := write_rule(tmp_path, expression))
    with pytest.raises(ValueError, match="finite number"):
        tally(path)


def test_requests_and_stored_names_import_nothing(tmp_path: Path) -> None:
    (tmp_path / "untrusted.py").write_text("raise AssertionError('imported')")
    with pytest.raises(RequestError, match="no voting rule"):
        make_config(("ana", "ben"), {"lists": [make_list("film", "a", "b")], "rule": "untrusted:rule"})
    with pytest.raises(RequestError, match="no voting rule"):
        tally("untrusted:rule")
    assert describe_win("untrusted:rule") == "It won the vote."


@pytest.mark.parametrize(
    ("paths", "problem"),
    [
        ("nash", "module:function"),
        ("no_such_module:rule", "cannot be imported"),
        ("math:no_such_rule", "cannot be imported"),
        ("math:pi", "not a function"),
        ("mine:star", "already a voting rule"),
        (f"{NASH}, other:nash_product", "already a voting rule"),
    ],
)
def test_bad_settings_are_explained(paths: str, problem: str) -> None:
    before = list_rules()
    with pytest.raises(ValueError, match=problem):
        load_server_rules(paths)
    assert list_rules() == before
