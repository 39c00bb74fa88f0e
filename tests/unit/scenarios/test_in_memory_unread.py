"""The library's twin keeps the doubt about a limit that its LLM has not settled."""

import pytest

from memory.encoders.embedding import make_embedder
from parley.profile.extraction import Author
from parley.settings import Settings
from scenarios.library.in_memory.importing import GivenFile
from scenarios.library.in_memory.twin import InMemoryTwin
from tests.fakes.extraction import ScriptedExtraction, claim

ANA = Author(uid="ana", name="Ana")
ANSWERS: dict[str, dict[str, object]] = {
    "unsure of the author": {"statements": [], "unsure": [{"n": 1}]},
    "misquoted": {"statements": [claim("like", "Tea", "tea"), claim("allergy", "Sesame shuts my throat", "sesame")]},
}


@pytest.mark.parametrize("answer", ANSWERS.values(), ids=list(ANSWERS))
async def test_a_possible_limit_counts_as_unread(answer: dict[str, object]) -> None:
    settings = Settings()
    twin = InMemoryTwin(ANA, make_embedder(settings), settings.clock, ScriptedExtraction(answer, answer))
    await twin.activate()

    file = GivenFile("a.md", b"Tea is nice. Sesame closes my throat.")
    await twin.import_files([file])

    assert await twin.twin.memory.has_unread_text()
