"""Validation of request schemas."""

from datetime import UTC, datetime

import pytest
from pydantic import ValidationError

from parley.options import Meeting


@pytest.mark.parametrize("digits", ["20260601", "1780300800", 20260601, "2026.5"])
def test_numeric_time_is_rejected(digits: str | int) -> None:
    """Read as seconds, the first of June 2026 would be a day in August 1970."""
    with pytest.raises(ValidationError, match="use ISO 8601"):
        Meeting.model_validate({"label": "Monday", "end": "2026-06-02T00:00:00Z", "start": digits})


def test_iso_time_is_accepted() -> None:
    meeting = Meeting.model_validate(
        {"label": "Monday", "end": "2026-06-02T00:00:00Z", "start": "2026-06-01T18:00:00+02:00"}
    )
    assert meeting.start == datetime(2026, 6, 1, 16, tzinfo=UTC)


def test_time_without_an_offset_is_rejected() -> None:
    with pytest.raises(ValidationError, match="timezone"):
        Meeting.model_validate({"label": "Monday", "end": "2026-06-02T00:00:00Z", "start": "2026-06-01T18:00:00"})
