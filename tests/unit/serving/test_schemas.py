"""Validation of request schemas."""

from datetime import UTC, datetime

import pytest
from pydantic import ValidationError

from parley.issues.request import OptionRequest


@pytest.mark.parametrize("digits", ["20260601", "1780300800", 20260601, "2026.5"])
def test_numeric_time_is_rejected(digits: str | int) -> None:
    """Read as seconds, the first of June 2026 would be a day in August 1970."""
    with pytest.raises(ValidationError, match="use ISO 8601"):
        OptionRequest.model_validate({"label": "Monday", "start": digits})


def test_iso_time_is_accepted() -> None:
    candidate = OptionRequest.model_validate({"label": "Monday", "start": "2026-06-01T18:00:00+02:00"})
    assert candidate.start == datetime(2026, 6, 1, 16, tzinfo=UTC)


def test_time_without_an_offset_is_rejected() -> None:
    with pytest.raises(ValidationError, match="timezone"):
        OptionRequest.model_validate({"label": "Monday", "start": "2026-06-01T18:00:00"})
