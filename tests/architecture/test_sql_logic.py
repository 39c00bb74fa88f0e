"""The architecture page names every function and trigger that the migrations leave in the database."""

import re

import pytest

from parley.settings import REPOSITORY
from tools.write_schema import SCHEMA


@pytest.mark.parametrize("kind", ["FUNCTION", "TRIGGER"])
def test_the_architecture_names_the_logic_in_sql(kind: str) -> None:
    current = set(re.findall(rf"^CREATE (?:CONSTRAINT )?{kind} (\w+)", SCHEMA.read_text(), re.MULTILINE))

    page = (REPOSITORY / "docs/reference/architecture.md").read_text()
    section = page.partition("\n## Logic in SQL\n")[2].partition("\n## ")[0]
    named = set(re.findall(r"`(\w+)`", section))

    assert current
    assert current - named == set(), "add them to 'Logic in SQL' in docs/reference/architecture.md"
