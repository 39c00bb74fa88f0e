"""Write memory/schema.sql, which shows what all migrations together leave in the database (`make schema`).

Tables, indexes and triggers come from the catalogue of a migrated database. Comments, views and functions are copied
from the last migration that defines them, since Postgres keeps neither their comments nor their layout.
"""

import asyncio
import re
import textwrap
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

import psycopg

from memory import embedded_postgres
from memory.postgres import MIGRATIONS, Postgres

SCHEMA = MIGRATIONS.with_name("schema.sql")

_HEADER = """\
-- The database as it is after all migrations, without the job queue's own tables. This file is for reading only.
-- To change the schema, add a file to memory/migrations/ and run `make schema`."""

_COMMENT = r"((?:^ *--.*\n)*)"
_SIMPLIFICATIONS = (
    (r"'::(?:text|jsonb|jsonpath|regclass)(?:\[\])?", "'"),
    (r"= ANY \(ARRAY\[(.*?)\]\)", r"IN (\1)"),
    (r"bigint NOT NULL DEFAULT nextval\('\w+'\)", "bigserial"),
    (" USING btree", ""),
    ("timestamp with time zone", "timestamptz"),
)
_IS_OURS = "= 'public'::regnamespace AND {name} NOT LIKE 'procrastinate%%'"
_RELATIONS = f"""
    SELECT relname FROM pg_class WHERE relkind = %s AND relnamespace {_IS_OURS.format(name="relname")} ORDER BY oid"""
_FUNCTIONS = f"""
    SELECT proname FROM pg_proc WHERE pronamespace {_IS_OURS.format(name="proname")}
    AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = pg_proc.oid AND deptype = 'e') ORDER BY oid"""
_COLUMNS = """
    SELECT attname, format_type(atttypid, atttypmod), attnotnull, attgenerated <> '', pg_get_expr(adbin, adrelid, true)
    FROM pg_attribute LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
    WHERE attrelid = %s::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum"""
_CONSTRAINTS = """
    SELECT pg_get_constraintdef(oid, true) FROM pg_constraint
    WHERE conrelid = %s::regclass AND contype IN ('p', 'u', 'f', 'c', 'x') ORDER BY contype <> 'p', oid"""
_INDEXES_AND_TRIGGERS = """
    (SELECT pg_get_indexdef(indexrelid, 0, true) FROM pg_index WHERE indrelid = %(table)s::regclass
     AND NOT EXISTS (SELECT FROM pg_constraint WHERE conindid = indexrelid AND contype <> 'f') ORDER BY indexrelid)
    UNION ALL
    (SELECT pg_get_triggerdef(oid, true) FROM pg_trigger WHERE tgrelid = %(table)s::regclass AND NOT tgisinternal
     ORDER BY tgname)"""


def describe_schema(conninfo: str) -> str:
    """Return the text of `SCHEMA` for a database that has all migrations."""
    source = "\n".join(file.read_text() for file in sorted(MIGRATIONS.glob("*.sql")))
    with psycopg.connect(conninfo) as database:
        tables = [name for (name,) in database.execute(_RELATIONS, ["r"])]
        views = [name for (name,) in database.execute(_RELATIONS, ["v"])]
        functions = dict.fromkeys(name for (name,) in database.execute(_FUNCTIONS, []))

        parts = [_HEADER, "-- TABLES"]
        parts += ["\n".join(_describe_table(database, name, source)) for name in tables]
    parts += ["-- VIEWS", *(_copy_definition("VIEW", name, source) for name in views)]
    parts += ["-- FUNCTIONS", *(_copy_definition("FUNCTION", name, source) for name in functions)]
    return "\n\n".join(parts) + "\n"


def _describe_table(database: psycopg.Connection, table: str, source: str) -> Iterator[str]:
    """Yield the lines that define a table, its indexes and its triggers."""
    created = re.findall(rf"{_COMMENT}CREATE TABLE {table} \(((?s:.*?))\);$", source, re.MULTILINE)
    comment, body = created[-1] if created else ("", "")
    body += "\n".join(re.findall(rf"^(?:--.*\n)*ALTER TABLE {table}\s(?s:.*?);$", source, re.MULTILINE))

    items = []
    for name, kind, is_required, is_generated, default in database.execute(_COLUMNS, [table]):
        column = f"{name:<16} {kind}"
        column += " NOT NULL" if is_required else ""
        if default:
            column += f" GENERATED ALWAYS AS ({default}) STORED" if is_generated else f" DEFAULT {default}"
        items.append(_find_column_comment(name, body) + column)
    items += [definition for (definition,) in database.execute(_CONSTRAINTS, [table])]

    yield f"{comment}CREATE TABLE {table} ("
    yield textwrap.indent(",\n".join(map(_simplify, items)), "    ")
    yield ");"
    for (definition,) in database.execute(_INDEXES_AND_TRIGGERS, {"table": table}):
        yield textwrap.fill(f"{_simplify(definition)};", 120, subsequent_indent="    ")


def _simplify(definition: str) -> str:
    """Return a definition as people write it, without the casts and defaults that Postgres spells out."""
    for pattern, replacement in _SIMPLIFICATIONS:
        definition = re.sub(pattern, replacement, definition)
    return definition


def _find_column_comment(column: str, body: str) -> str:
    """Return the comment lines above a column's definition and the one after it, each with its line break."""
    definition = rf"{_COMMENT}(?: +|ALTER TABLE \w+ )(?:ADD (?:COLUMN )?)?{column} .*?(--.*)?$"
    found = re.findall(definition, body, re.MULTILINE)
    lines = "".join(found[-1]).splitlines() if found else []
    return "".join(f"{line.strip()}\n" for line in lines)


def _copy_definition(kind: str, name: str, source: str) -> str:
    """Return the last statement that creates a view or a function, with the comment above it."""
    # A semicolon ends it, unless it stands in a comment, a body or a string.
    pieces = r"--.*|\$\$(?s:.*?)\$\$|BEGIN ATOMIC(?s:.*?)^END|'[^']*'|[^;]"
    statement = rf"CREATE (?:OR REPLACE )?({kind} {name}\b(?:{pieces})*;)"
    comment, definition = re.findall(f"{_COMMENT}^{statement}", source, re.MULTILINE)[-1]
    return f"{comment}CREATE {definition}"


async def _migrate(conninfo: str) -> None:
    async with Postgres(conninfo):
        pass


def main() -> None:
    """Migrate a temporary database, and describe it."""
    with TemporaryDirectory() as folder:
        try:
            conninfo = embedded_postgres.start_or_join(Path(folder))
            asyncio.run(_migrate(conninfo))
            SCHEMA.write_text(describe_schema(conninfo))
        finally:
            embedded_postgres.stop(Path(folder))


if __name__ == "__main__":
    main()
