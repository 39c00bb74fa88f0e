"""Tests of a twin's profile."""

import pytest

pytest.register_assert_rewrite("tests.unit.profile.pair")
