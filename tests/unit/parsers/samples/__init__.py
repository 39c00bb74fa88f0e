"""Made-up files of each format, for its parser's tests and for the fuzzer."""

import pytest

pytest.register_assert_rewrite("tests.unit.parsers.samples.twitter")
