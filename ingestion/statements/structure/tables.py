"""Tables: whose column or row is the owner's, and what its cells say: opinions, times, fields."""

import re
from collections.abc import Sequence

from ingestion.statements.grammar.lexicon import FACT, Attitude, dislikes, unskilled
from ingestion.statements.grammar.noted import Noted, said_in
from ingestion.statements.grammar.objects import slot_of
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.structure import german_sections
from ingestion.statements.structure.day_lines import read_day
from ingestion.statements.structure.lists import NOTHING, items_named, things_in
from ingestion.statements.structure.one_word_opinions import verdict_of
from ingestion.statements.structure.sections import FACTS, MIXED, section_of
from ingestion.statements.structure.speaker_turns import is_called, may_be_called
from parley.preferences import PreferenceKind

_CELL = re.compile(r"([^|]*)\|")
WHO = re.compile(
    r"(?:name|who|person|member|participant|guest|attendee|gast|wer|teilnehmer(?:in)?|mitglied)s?", re.IGNORECASE
)
_NOT = re.compile(
    r"(?:no|not|never|none|nope|barely|hardly|can't|cannot|zero|nein|nicht|nie|kaum|gar nicht|keine?)\b|0(?:/\d+)?$",
    re.IGNORECASE,
)


def cells_of(row: Passage) -> list[Passage]:
    """What stands between the marks of a row, without space and emphasis."""
    found: list[Passage] = []
    for mark in _CELL.finditer(row.text, 1 if row.text.startswith("|") else 0):
        text = mark[1].strip(" *_")
        start = row.start + mark.start(1) + mark[1].find(text)
        found.append(row.part(start, start + len(text)))
    return found


def is_rule(cells: Sequence[Passage]) -> bool:
    """The line of dashes below a table's head."""
    return bool(cells) and all(not set(cell.text) - set("-: ") for cell in cells)


def read_row(row: Passage, section: Attitude | None, head: Sequence[Passage], person: Speaker) -> list[Noted]:
    """A row: "| karaoke | hate it |", "| Mon | no |", "| diet | vegan |"; of several people, the owner's alone."""
    cells = cells_of(row)
    if len(cells) < 2 or is_rule(cells) or _is_same(cells, head) or not cells[0].text:
        return []
    if head and _is_of_others(head, person):
        return _of_person(row, cells, head) if cells[0].text.lower() in person.names else []
    value = cells[_column(head, person) if len(head) == len(cells) else 1]
    if times := read_day(row, cells[0], value):
        return times
    if (verdict := verdict_of(value.text)) is not None:
        return things_in(row, cells[0], verdict)
    return _field(row, cells[0].text, value) or _listed(row, cells[0], value, section)


def fields_of(row: Passage, head: Sequence[Passage], person: Speaker) -> list[tuple[Passage, Passage]]:
    """The keys of a row with the owner's cells. A cross says what stands at the head of its column."""
    cells = cells_of(row)
    if len(cells) < 2 or len(cells) != len(head):
        return []
    if _is_of_others(head, person):
        return list(zip(head[1:], cells[1:], strict=True)) if cells[0].text.lower() in person.names else []
    column = _column(head, person)
    if is_called(head[column].text or "-") and len(head) > 2 and head[column].text.lower() not in person.names:
        return []
    crossed = [title for title, cell in zip(head, cells, strict=True) if cell.text in ("x", "X", "✓", "✔")]
    return [(cells[0], crossed[0] if crossed else cells[column])]


def _is_of_others(head: Sequence[Passage], person: Speaker) -> bool:
    """Whether it lists people, or is the form of another. "| Guest | Kate |" is the first field of Kate's own."""
    name = head[1].text if len(head) == 2 else ""
    own = name.lower() in person.names or (name and is_called(name) and may_be_called(name, person))
    return WHO.fullmatch(head[0].text) is not None and not own


def _is_same(cells: Sequence[Passage], head: Sequence[Passage]) -> bool:
    return [(cell.start, cell.end) for cell in cells] == [(cell.start, cell.end) for cell in head]


def _listed(row: Passage, thing: Passage, value: Passage, section: Attitude | None) -> list[Noted]:
    """ "| Figma | in my sleep |" below "Skills": the first cell is a thing of the list, the second how much."""
    if section is None or section in (MIXED, FACTS) or not section.polarity or section.axis in ("diet", "budget"):
        return []
    against = {PreferenceKind.SKILL: unskilled(0.7), PreferenceKind.LIKE: dislikes(0.7)}.get(section.kind)
    return things_in(row, thing, against if against is not None and _NOT.match(value.text) else section)


def _column(head: Sequence[Passage], person: Speaker) -> int:
    """The column under the owner's name; the second where none is."""
    return next((at for at, cell in enumerate(head) if at and cell.text.lower() in person.names), 1)


def _of_person(row: Passage, cells: Sequence[Passage], head: Sequence[Passage]) -> list[Noted]:
    return [noted for key, cell in zip(head[1:], cells[1:], strict=False) for noted in _field(row, key.text, cell)]


def _field(row: Passage, key: str, value: Passage) -> list[Noted]:
    """A field and what it holds, as a "Key: value" line would say it."""
    attitude = section_of(key)
    if attitude is None or attitude is MIXED or NOTHING.match(value.text) or german_sections.NOTHING.match(value.text):
        return []
    if attitude is FACTS:
        return said_in(row, [Noted(FACT, 0, 0.5, f"{key.lower()}: {value.text}"[:200], f"fact:{slot_of(key)}")])
    return said_in(row, items_named(value, attitude, key))
