"""The tests that every parser must pass. They need pytest, and the parser's package must be installed."""

import random
import zipfile
from collections.abc import Iterator, Mapping
from copy import replace
from datetime import UTC, datetime, timedelta
from io import BytesIO

import pytest

from ingestion.parsers.base import ParsedDocument, ParseOptions, Parser, RejectedInputError
from ingestion.parsers.registry import detect_parser, parse_file
from ingestion.unpacking import Unpacker
from parley.plugins import load_plugin

_NOTE = b"# Notes\n\nI love ramen.\n"
_FOREIGN_FILES = {
    "notes.md": _NOTE,
    "notes.txt": b"I love ramen.\n",
    "costs.csv": b"what,price\ntent,120\n",
    "page.html": b"<!doctype html><html><body><p>I love ramen.</p></body></html>",
    "settings.json": b'{"name": "Ana", "items": [{"id": 1, "text": "on"}]}',
    "list.json": b"[1, null]",
    "settings.xml": b'<?xml version="1.0"?><settings><item>on</item></settings>',
    "program.bin": bytes(range(255, -1, -1)),
}
_HARMFUL_BYTES = (b"\x00", b"\xff\xfe", b"\xed\xa0\x80", b"\\ud83d", b"&#0;", b"[" * 400, b"{" * 400, b"9" * 5000)


class ParserContract:
    """What an import relies on. Subclass it under a name that starts with `Test`, and give it two fixtures.

    Example:
        class TestRecipes(ParserContract):
            @pytest.fixture
            def plugin_name(self):
                return "recipes"

            @pytest.fixture
            def samples(self):
                return {"soup.recipe": b"Leek soup: ..."}
    """

    @pytest.fixture
    def plugin_name(self) -> str:
        """The name of the parser's entry point."""
        raise NotImplementedError

    @pytest.fixture
    def samples(self) -> Mapping[str, bytes]:
        """The content of at least one valid file, by its name."""
        raise NotImplementedError

    @pytest.fixture
    def options(self) -> ParseOptions:
        """The uploader and the time of the upload. Override it if your samples are calendars of another year."""
        return ParseOptions(now=datetime(2026, 6, 10, 12, tzinfo=UTC), timezone="Europe/Lisbon", names=("Ana Sousa",))

    @pytest.fixture
    def damaged_copies(self) -> int:
        """How many garbled copies of each sample are tried. Override it if parsing is slow."""
        return 100

    @pytest.fixture
    def parser(self, plugin_name: str) -> Parser:
        """The installed parser. If it does not load, the error says why."""
        return load_plugin("parley.parsers", plugin_name, Parser)

    def test_it_is_chosen_for_its_samples(self, parser: Parser, samples: Mapping[str, bytes]) -> None:
        """No parser of an earlier priority takes them."""
        assert samples, "Give at least one sample."
        for name, data in samples.items():
            assert parser.can_parse(name, data), f"It does not accept {name}."
            chosen = detect_parser(name, data)
            assert type(chosen) is type(parser), f"{name} goes to {chosen}, which is asked earlier."

    def test_it_leaves_other_files_alone(self, parser: Parser, samples: Mapping[str, bytes]) -> None:
        """It is asked about every file, and must neither take nor fail on those of other formats."""
        for name, data in _FOREIGN_FILES.items():
            is_taken = parser.can_parse(name, data) and name not in samples
            assert not is_taken, f"It accepts {name}, which holds {data[:60]!r}. If it should, add such a sample."
        assert not parser.select_members(list(_FOREIGN_FILES)), "It takes a zip of other files for its export."

    def test_its_documents_can_be_stored_and_quoted(
        self, parser: Parser, samples: Mapping[str, bytes], options: ParseOptions
    ) -> None:
        """Each sample gives a document with text and exact byte ranges."""
        for name, data in samples.items():
            parser.validate(name, data)
            document = parser.parse(name, data, options)
            assert document.text.strip(), f"{name} gives no text."
            check_document(document, data)

    def test_a_repeated_import_gives_the_same_text_and_ids(
        self, parser: Parser, samples: Mapping[str, bytes], options: ParseOptions
    ) -> None:
        """Otherwise a retry or a second upload would move quotes and duplicate messages."""
        next_day = replace(options, now=options.now + timedelta(days=1))
        for name, data in samples.items():
            first = parser.parse(name, data, options)
            assert parser.parse(name, data, options) == first, f"{name} is parsed differently the second time."

            later = parser.parse(name, data, next_day)
            assert later.items == first.items, f"The items of {name} depend on the day of the upload."
            is_same_text = later.text == first.text or first.calendar is not None  # A calendar's window moves.
            assert is_same_text, f"The text of {name} depends on the day of the upload."

            keys = [item.key for item in first.items if item.key]
            assert len(keys) == len(set(keys)), f"Items of {name} share a key, so only one of them would be kept."

    def test_its_samples_are_read_inside_a_zip(
        self, parser: Parser, samples: Mapping[str, bytes], options: ParseOptions
    ) -> None:
        """A sample gives the same kind of document there, and the note beside it is not lost. Media are left out."""
        for name, data in samples.items():
            upload = BytesIO()
            with zipfile.ZipFile(upload, "w", zipfile.ZIP_DEFLATED) as archive:
                archive.writestr(f"export/{name}", data)
                archive.writestr("mine/ramen.md", _NOTE)

            files = list(Unpacker("upload.zip", upload, options.limit_bytes).iter_files())
            assert not any(file.error for file in files), f"With {name}: {[file.error for file in files]}"
            found = sorted(parse_file(file.name, file.data, options).source for file in files)
            own = [] if parser.content == "media" else [parser.parse(name, data, options).source]
            assert found == sorted([*own, "text"]), f"A zip of {name} and a note gives {found}."

    def test_a_damaged_file_is_parsed_or_rejected_with_advice(
        self, parser: Parser, samples: Mapping[str, bytes], options: ParseOptions, damaged_copies: int
    ) -> None:
        """Whether it is empty, cut short or garbled, the only exception is `RejectedInputError`."""
        for name, sample in samples.items():
            for data in _damage(sample, damaged_copies):
                if not parser.can_parse(name, data):
                    continue
                try:
                    parser.validate(name, data)
                    check_document(parser.parse(name, data, options), data)
                except RejectedInputError as rejection:
                    assert rejection.what_to_do.strip(), f"{rejection!r} does not say what to do."


def check_document(document: ParsedDocument, upload: bytes) -> None:
    """Assert that a document can be stored, and that its byte ranges are exact, so that a twin can quote from it."""
    text = document.text.encode()
    assert b"\x00" not in text, "Postgres cannot store NUL. Use `clean_text`."
    assert text == upload or not document.text_is_upload, "`text_is_upload` is set, but the text is not the upload."
    ParsedDocument.model_validate_json(document.model_dump_json())

    for item in document.items:
        assert text[item.start : item.end] == item.text.encode(), f"The range of {item!r} is not in UTF-8 bytes."
    starts = [item.start for item in document.items]
    assert starts == sorted(starts), "The items are not in the order of the text."

    facts = [(fact.start, fact.end) for fact in document.stated]
    for start, end in (*document.pages, *facts, *(event.span for event in document.events)):
        assert 0 <= start <= end <= len(text), f"The range {start}:{end} is outside of the text."
        text[start:end].decode()  # Fails if the range cuts a character.


def _damage(sample: bytes, copies: int) -> Iterator[bytes]:
    """Yield an empty file, the sample cut short, and `copies` garbled ones. They are the same in every run."""
    yield from (b"", sample[: len(sample) // 2], sample[:-1])
    rng = random.Random(0)
    for _ in range(copies):
        data = bytearray(sample)
        for _ in range(rng.randint(1, 4)):
            start = rng.randint(0, len(data))
            end = start + rng.randint(0, 60)
            old = data[start:end]
            data[start:end] = rng.choice((b"", old * 2, old[::-1], rng.randbytes(8), rng.choice(_HARMFUL_BYTES)))
        yield bytes(data)
