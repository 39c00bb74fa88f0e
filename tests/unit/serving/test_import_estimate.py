"""The tokens that a running import is said to need."""

from unittest.mock import Mock

from memory.journal.uploads import FileStatus
from serving.backlog.progress import estimate_progress


def test_small_files_share_the_tokens_of_one_prompt() -> None:
    note = FileStatus(name="a.md", sha256="a", state="reading", items=1, new_chars=100)
    alone, one_of_ten = (estimate_progress(note, None, Mock(prices=None), chars) for chars in (100, 1000))
    assert alone and one_of_ten
    assert alone.tokens_left < 10 * one_of_ten.tokens_left < 1.2 * alone.tokens_left
