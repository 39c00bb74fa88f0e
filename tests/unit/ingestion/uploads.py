"""Turn Ana's uploads into item versions and the texts that the extractor reads."""

from pathlib import Path

from ingestion.events.items import DocumentItems
from ingestion.events.upload import UploadContext
from ingestion.events.versions import ItemVersion
from ingestion.parsers.base import ParsedDocument
from ingestion.parsers.registry import parse_file
from offline.extraction.extractor import OfflineExtractor
from parley.profile.extraction import Author, SourceText
from tests.unit.parsers.builders import NOW, four_letter_pieces, make_parse_options

ANA = Author(uid="ana", name="Ana Sousa", aliases=("@ana_s", "+351 912 345 678"))


def item_versions(document: ParsedDocument, upload: UploadContext) -> list[ItemVersion]:
    items = DocumentItems(document, upload, four_letter_pieces)
    sources = [(item, items.build_source(item)) for item in document.items]
    return [
        items.build_version(item, OfflineExtractor().extract_sync([source], ANA).statements if source else ())
        for item, source in sources
    ]


def make_upload(own: bool | None = None) -> UploadContext:
    return UploadContext(person=ANA, sha256="ab" * 32, name="chat.txt", size=1, uploaded_at=NOW, own=own)


REPORTED = Path(__file__).parents[2] / "fixtures" / "reported"


def read_reply(name: str, content: str | bytes) -> SourceText:
    """Return Ana's last message as the extractor gets it."""
    document = parse_file(name, content.encode() if isinstance(content, str) else content, make_parse_options())
    items = DocumentItems(document, make_upload(), four_letter_pieces)
    return [source for item in document.items if (source := items.build_source(item))][-1]
