"""Unit tests of the negotiation package."""

import pytest

pytest.register_assert_rewrite("tests.unit.negotiation.scripted_parsing")
