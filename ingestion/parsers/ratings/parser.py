"""Parse ratings in JSON, GeoJSON, XML and HTML. Those in CSV files and spreadsheets are found by `documents.table`."""

import mimetypes
import re
from collections.abc import Iterator

from defusedxml import ElementTree
from lxml import html

from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.documents.text import decode_head, decode_text, get_suffix
from ingestion.parsers.json_fields import as_list, as_records, get_first, get_record, try_parse_json
from ingestion.parsers.ratings.preferences import add_ratings, normalize_field
from ingestion.parsers.ratings.services import Fields, find_layouts
from ingestion.parsers.text_builder import TextBuilder

_SNIFF_BYTES = 65_536
_MAX_DEPTH = 20
_FILE_NAME = re.compile(r"\.(?:json|geojson|xml)$|(?:^|/)user_review\.html$", re.IGNORECASE)  # The page is Yelp's.
_RATING_KEY = re.compile(r"rating|stars|score", re.IGNORECASE)
_KNOWN_EXPORT = re.compile(r'"google.maps.url"|<myanimelist>', re.IGNORECASE)


class RatingsParser:
    """Parser for lists of rated or saved things."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        head = decode_head(data, _SNIFF_BYTES) if _FILE_NAME.search(name) and "://" not in name else ""
        if _KNOWN_EXPORT.search(head):
            return bool(_read_records(name, data))
        return bool(_RATING_KEY.search(head) and find_layouts(name, _read_records(name, data)))

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Make a preference of each rating. What was only saved is searchable, but is no preference."""
        builder, records = TextBuilder(name, options), _read_records(name, data)
        facts = add_ratings(builder, records, find_layouts(name, records), options)
        return ParsedDocument(
            name=name,
            media_type=mimetypes.guess_type(name)[0] or "application/json",
            text=builder.text,
            text_is_upload=False,
            source="ratings",
            stated=tuple(facts),
        )


def _read_records(name: str, data: bytes) -> list[Fields]:
    if get_suffix(name) == ".xml":
        try:
            rows = ElementTree.fromstring(data)
        except (ElementTree.ParseError, ValueError, LookupError):
            return []
        return [{normalize_field(cell.tag): (cell.text or "").strip() for cell in row} for row in rows]
    if get_suffix(name) == ".html":
        page = html.fromstring(f"<div>{decode_text(name, data)[0]}</div>")
        table = [[cell.text_content().strip() for cell in row.xpath("th|td")] for row in page.iter("tr")]
        return [dict(zip(map(normalize_field, table[0]), row, strict=False)) for row in table[1:]]
    root = try_parse_json(data)
    records = as_records(get_first(root, "features", "reviews", "ratings", "items") or root)
    return [dict(_flatten(get_record(record, "properties") or record)) for record in records]


def _flatten(value: object, *path: str) -> Iterator[tuple[str, str]]:
    if isinstance(value, str | int | float):
        yield normalize_field(".".join(path)), str(value)
    elif len(path) < _MAX_DEPTH:
        for key, inner in value.items() if isinstance(value, dict) else enumerate(as_list(value), 1):
            yield from _flatten(inner, *path, str(key))
