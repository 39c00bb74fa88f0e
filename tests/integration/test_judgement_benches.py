"""Benchmarks of the LLM's judgement, against endpoints with scripted answers."""

import pytest

pytestmark = pytest.mark.slow
