"""Size limits and byte offsets of chunks and passages."""

from unittest.mock import patch

import pytest

from ingestion.events.chunking import CHUNK_TOKENS, PASSAGE_WORDPIECES, find_page, split_chunks, split_passages
from memory.encoders.tokenizer import count_tokens
from tests.unit.parsers.builders import four_letter_pieces

TEXTS = {
    "prose": "# Títle 🍣\n\n" + "Ünïcode words stand in this sentence. " * 1200 + "\n\n## End\n\nThe last: 終わり.\n",
    "one endless word": "é" * 9000,
    "one endless sentence": "word " * 4000,
    "a script of several tokens a letter": "ᚠᛇᚻ ᛒᛦᚦ " * 400,
    "list": "\ufeff## Likes\r\n\r\n" + "".join(f"- thing number {n}, naïve\r\n" for n in range(900)),
    "rules and code": "a b c.\n\n---\n\n```\ncode = 1\n```\n\n| x | y |\n|---|---|\n\n> quoted\n" * 200,
}


@pytest.mark.parametrize("text", TEXTS.values(), ids=TEXTS.keys())
def test_offsets_point_at_the_text_and_limits_hold(text: str) -> None:
    data = text.encode()
    chunks = split_chunks(text, four_letter_pieces)
    assert chunks
    for chunk in chunks:
        assert chunk.passages
        assert data[chunk.start : chunk.end].decode() == chunk.text
        assert count_tokens(chunk.text) <= CHUNK_TOKENS
        for passage in chunk.passages:
            assert data[passage.start : passage.end].decode() == passage.text
            assert chunk.start <= passage.start < passage.end <= chunk.end
            assert 0 < len(four_letter_pieces(passage.text)) <= PASSAGE_WORDPIECES


@pytest.mark.parametrize("text", TEXTS.values(), ids=TEXTS.keys())
def test_every_letter_is_in_a_passage(text: str) -> None:
    def letters(part: str) -> str:
        return "".join(char for char in part if char.isalnum())

    covered = "".join(
        letters(passage.text) for chunk in split_chunks(text, four_letter_pieces) for passage in chunk.passages
    )
    assert covered == letters(text)


def test_chunk_prefers_to_end_before_a_heading() -> None:
    text = "Words of the first part stand here. " * 150 + "\n\n# Second part\n\n" + "More words follow now. " * 150
    assert split_chunks(text, four_letter_pieces)[1].text.startswith("# Second part")


def test_tokens_are_counted_as_gpt2_counts_them() -> None:
    assert [count_tokens(text) for text in ("hello world", "tiktoken is great!", "<|endoftext|>")] == [2, 6, 7]


@pytest.mark.parametrize("kept", [1, 2, 99])
def test_previous_chunk_boundaries_are_reused(kept: int) -> None:
    with patch("ingestion.events.chunking.count_tokens", len):
        before = split_chunks(TEXTS["prose"], four_letter_pieces)[:kept]
    again = split_chunks(TEXTS["prose"], four_letter_pieces, previous_ends=[chunk.end for chunk in before])
    assert again[:kept] == before
    assert [chunk.number for chunk in again] == [*range(len(again))]
    assert "".join(chunk.text for chunk in again).replace(" ", "").split() == TEXTS["prose"].replace(" ", "").split()


def test_find_page() -> None:
    assert [find_page(at, ((0, 10), (12, 30))) for at in (0, 9, 12, 29)] == [1, 1, 2, 2]
    assert find_page(5, ()) is None


def test_a_short_message_is_one_passage_without_being_parsed() -> None:
    with patch("ingestion.events.chunking.split_blocks", side_effect=AssertionError):
        [passage] = split_passages("Café at 8? See you.", four_letter_pieces, 100)
    assert (passage.text, passage.start, passage.end) == ("Café at 8? See you.", 100, 120)

    [passage] = split_passages("Look " + "aB3xQ9" * 20, four_letter_pieces)
    assert passage.text.strip() == "Look"
