"""Tests of a whole server."""

import pytest

pytest.register_assert_rewrite("tests.e2e.agent_protocols", "tests.e2e.club")
