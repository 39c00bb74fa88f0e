"""The architecture page names every function and trigger that the migrations leave in the database."""

import re

import pytest

from memory.postgres import MIGRATIONS
from parley.settings import REPOSITORY


def list_current(kind: str, sql: str) -> set[str]:
    """Return the names of the objects of this kind that a script creates, and does not drop afterwards."""
    statement = rf"^\s*(CREATE|DROP) (?:OR REPLACE )?(?:CONSTRAINT )?{kind} (?:IF EXISTS )?(?!pg_temp\.)(\w+)\b"
    last_verbs = {name: verb for verb, name in re.findall(statement, sql, re.IGNORECASE | re.MULTILINE)}
    return {name for name, verb in last_verbs.items() if verb.upper() == "CREATE"}


def test_a_dropped_function_is_not_current() -> None:
    sql = "CREATE FUNCTION old();\nCREATE OR REPLACE FUNCTION new();\nDROP FUNCTION IF EXISTS old;"
    assert list_current("FUNCTION", sql) == {"new"}


@pytest.mark.parametrize("kind", ["FUNCTION", "TRIGGER"])
def test_the_architecture_names_the_logic_in_sql(kind: str) -> None:
    migrations = "\n".join(file.read_text() for file in sorted(MIGRATIONS.glob("*.sql")))
    current = list_current(kind, migrations)

    page = (REPOSITORY / "docs/reference/architecture.md").read_text()
    section = page.partition("\n## Logic in SQL\n")[2].partition("\n## ")[0]
    named = set(re.findall(r"`(\w+)`", section))

    assert current
    assert current - named == set(), "add them to 'Logic in SQL' in docs/reference/architecture.md"
