"""Assertion rewriting. It is not in `__init__.py`, which a process that measures its own memory imports too."""

import pytest

pytest.register_assert_rewrite("tests.unit.parsers.fuzzing")
