"""The voting rules of this process by name: the built-in ones, and plugins.

Requests and stored rooms only look up names. Nothing is imported except by `load_rule`, for a simulation, and by
`load_server_rules`, for the operator's settings.
"""

from collections.abc import Callable
from copy import replace
from functools import partial
from pkgutil import resolve_name
from typing import NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from negotiation.poll.rules.methods import (
    BallotMatrix,
    RuleResult,
    TieBreaker,
    select_highest,
    tally_approval,
    tally_borda,
    tally_plurality,
    tally_schulze,
    tally_star,
)
from parley.errors import RequestError
from parley.rooms.results import Rule

type VotingRule = Callable[[BallotMatrix], ArrayLike]
"""A plugin: a deterministic function that returns one finite number per option. The highest wins."""


class RegisteredRule(NamedTuple):
    """A rule's tally, its `label` in a menu, and the `reason` that completes the sentence "The winner ..."."""

    tally: Callable[[BallotMatrix, TieBreaker], RuleResult]
    label: str
    reason: str


_BUILT_IN = {
    "star": RegisteredRule(
        tally_star, "Scores, then a runoff (STAR)", "won the runoff between the two highest-scoring options (STAR)"
    ),
    "schulze": RegisteredRule(
        tally_schulze, "Pairwise comparison (Schulze)", "won the head-to-head comparisons (Schulze)"
    ),
    "approval": RegisteredRule(tally_approval, "Approval", "had the most approvals (3 points or more)"),
    "plurality": RegisteredRule(tally_plurality, "First choices (plurality)", "had the most first choices (plurality)"),
    "borda": RegisteredRule(tally_borda, "Average rank (Borda)", "had the best average rank (Borda)"),
}
_rules = dict(_BUILT_IN)


def list_rules() -> dict[Rule, str]:
    """Return the label of each available rule by name."""
    return {name: rule.label for name, rule in _rules.items()}


def get_rule(name: Rule) -> RegisteredRule:
    """Look up a built-in or loaded rule. Raises RequestError (422) for any other name."""
    if name not in _rules:
        raise RequestError(f"There is no voting rule {name!r}.", 422, f"Use one of {', '.join(_rules)}.")
    return _rules[name]


def describe_win(name: Rule) -> str:
    """Say why an option won, even if its rule is no longer installed."""
    return f"It {_rules[name].reason if name in _rules else 'won the vote'}."


def select_winner(matrix: BallotMatrix, rule: Rule, tie_breaker: TieBreaker) -> RuleResult | None:
    """Apply a voting rule.

    Args:
        matrix: Scores, shape (people, options).
        rule: The name of a built-in or loaded rule.
        tie_breaker: A seeded order of the options, used only for ties.

    Returns:
        The winner and any tie, or None if there are no voters or no options.

    Raises:
        RequestError: The rule is unknown (422).
        ValueError: A plugin failed, or did not return one finite number per option.
    """
    return get_rule(rule).tally(matrix, tie_breaker) if matrix.options and matrix.people else None


def load_rule(name: str) -> None:
    """Make a rule available under its import path, `module:function`. A known name is left as it is.

    This runs the module's code, so never pass a value from a request or a store.

    Raises:
        ValueError: It is neither a known name nor the path of a function.
    """
    if name not in _rules:
        _rules[name] = _import_rule(name)


def load_server_rules(paths: str) -> None:
    """Make the rules at comma-separated import paths available under the names of their functions.

    Raises:
        ValueError: A path cannot be imported, or two rules have the same name.
    """
    loaded: dict[Rule, RegisteredRule] = {}
    for path in paths.replace(",", " ").split():
        name = path.rpartition(":")[2]
        if name in _BUILT_IN or name in loaded:
            raise ValueError(f"There is already a voting rule {name!r}. Give {path} another name.")
        loaded[name] = _import_rule(path)
    _rules.update(loaded)


def _import_rule(path: str) -> RegisteredRule:
    """Import the function at `module:function` as a voting rule. Raises ValueError if that fails."""
    if ":" not in path:
        raise ValueError(f"There is no voting rule {path!r}. Use {', '.join(_BUILT_IN)} or a path: module:function.")

    try:
        function: VotingRule = resolve_name(path)
    except (ImportError, AttributeError, SyntaxError, ValueError) as cause:
        raise ValueError(f"The voting rule {path} cannot be imported: {cause}. Check it and PYTHONPATH.") from cause
    if not callable(function):
        raise ValueError(f"The voting rule {path} is not a function.")

    label = path.rpartition(":")[2].replace("_", " ").capitalize()
    return RegisteredRule(partial(_tally_plugin, path, function), label, f"came first under the rule “{label}”")


def _tally_plugin(path: str, function: VotingRule, matrix: BallotMatrix, tie_breaker: TieBreaker) -> RuleResult:
    """Select the option that a plugin scores highest. Raises ValueError if it fails or returns invalid numbers.

    The plugin gets a copy, so that changing the arrays in place cannot alter the tally.
    """
    copy = replace(matrix, scores=matrix.scores.copy())
    try:
        values = np.asarray(function(copy))
    except Exception as cause:
        raise ValueError(f"The voting rule {path} failed. {type(cause).__name__}: {cause}") from cause

    if values.shape != (len(matrix.options),) or values.dtype.kind not in "biuf" or not np.isfinite(values).all():
        raise ValueError(f"The voting rule {path} must return one finite number for each option.")
    return select_highest(matrix, values.astype(np.float64), tie_breaker)
