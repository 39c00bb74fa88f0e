"""The tokens that a running import is said to need."""

from unittest.mock import Mock

from memory.journal.text_queue import TextAmount
from memory.journal.uploads import FileRecord
from serving.api.uploads import estimate_progress


def test_small_files_share_the_tokens_of_one_prompt() -> None:
    note = FileRecord(name="a.md", sha256="a", state="reading", items=1)
    amount = TextAmount(chars=100, is_bulk=False)
    llm = Mock(compute_dollars=lambda _: None)
    alone, one_of_ten = (estimate_progress(note, dict.fromkeys(files, amount), llm) for files in ("a", "abcdefghij"))
    assert alone
    assert one_of_ten
    assert alone.tokens_left < 10 * one_of_ten.tokens_left < 1.2 * alone.tokens_left
