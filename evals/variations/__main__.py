"""Run newcomers' variations of the README's ten lines: `python -m evals.variations [dev|test]`.

The cases are invented, by somebody who had read only the README. Use the test split only for final results.
"""

import json
import sys
import warnings
from collections import Counter
from pathlib import Path
from typing import Any

from parley import Twin, decide


def judge_decision(case: dict[str, Any], twins: list[Twin]) -> str:
    """Return whether a case's decision is "right", "wrong", "provisional" and not right, or "breaks a limit"."""
    decision = decide(case["question"], twins)
    winner = (decision.winner or "").casefold()
    result = decision.history.current.result
    assert result is not None

    if assigned := case.get("assigned"):
        choices = result.winner.choices if result.winner else ()
        owners = {choice.issue.casefold(): choice.candidates[0].label for choice in choices if choice.candidates}
        is_right = all(_find_owner(task, owners) == name for task, name in assigned.items())
    else:
        is_right = any(words.casefold() in winner for words in case["right"])

    breaks_limit = any(words.casefold() in winner for words in case["never"])
    if is_right and not breaks_limit:
        return "right"
    if result.provisional or not winner:
        return "provisional"
    return "breaks a limit" if breaks_limit else "wrong"


def _find_owner(task: str, owners: dict[str, str]) -> str | None:
    return next((owner for issue, owner in owners.items() if task.casefold() in issue), None)


def main(split: str = "dev") -> None:
    """Print each case's outcome, and then the totals."""
    warnings.simplefilter("ignore")  # of text that was not understood
    totals = Counter[str]()
    for case in json.loads(Path(__file__).with_name(f"{split}.json").read_text()):
        twins = {name: Twin(name, text) for name, text in case["people"].items()}
        asked = case["ask"]
        answer = str(twins[asked["person"]].ask(asked["question"]))
        answered = "answered" if asked["expect"].casefold() in answer.casefold() else "not answered"
        outcome = judge_decision(case, list(twins.values()))

        totals.update([outcome, answered])
        print(f"{outcome:16}{answered:14}{case['question']}")
    print(dict(sorted(totals.items())))


if __name__ == "__main__":
    main(*sys.argv[1:])
