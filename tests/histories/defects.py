"""Puts defects in, to show that the machine finds them. Each function returns a patch."""

from contextlib import AbstractContextManager
from typing import Any
from unittest.mock import patch

from negotiation.people.consent import IssueDiff


def _forget_vetoes_of_absent_twins() -> AbstractContextManager[Any]:
    """Plant a defect: a twin that misses a ballot loses the vetoes of its last one."""
    return patch("negotiation.tally.recall_ballot", lambda *_: None)


def _forget_vetoes_with_their_options() -> AbstractContextManager[Any]:
    """Plant a defect: removing an option and adding it again lifts a person's veto."""
    return patch.object(IssueDiff, "list_heirs", lambda *_: [])


DEFECTS = {
    "absence-lifts-veto": _forget_vetoes_of_absent_twins,
    "adding-again-lifts-veto": _forget_vetoes_with_their_options,
}
