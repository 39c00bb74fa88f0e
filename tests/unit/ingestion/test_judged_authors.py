"""With an LLM, no layout decides whose words a free text holds. All LLM answers here are scripted."""

import pytest

from actors.rating.passages import retrieve_passages
from scenarios.volatile_import import parse_upload
from scenarios.volatile_twin import VolatileTwin
from tests.fakes.extraction import ScriptedExtraction, claim
from tests.graph_fixtures import WordsEmbedder
from tests.unit.actors.world import ManualClock
from tests.unit.ingestion.authorship import NOW, UPLOAD

WORDS = "I am allergic to sesame."
SESAME = claim("allergy", "allergic to sesame", "sesame")


async def import_note(text: str, model: ScriptedExtraction) -> VolatileTwin:
    core = await VolatileTwin(UPLOAD.person, WordsEmbedder(), ManualClock(NOW), model).activate()
    await core.import_files([parse_upload(core.person, "note.md", text.encode(), NOW, has_llm=True)])
    return core


async def list_keys(core: VolatileTwin) -> list[str]:
    return [entry.value.key for entry in (await core.twin.memory.profile()).current]


@pytest.mark.parametrize(
    "layout",
    [
        "# Health\n\n> [!warning] For every restaurant\n> {}\n\nThe next check-up is in spring.",
        "[4 May 12:31] Ben: Noodles?\n[4 May 12:32] Ana: {}\n[4 May 12:33] Ben: I forgot.",
        "# Consult Mr. Hall\n\nI called him this morning. {}",
        "Rose: I swam in the sea.\nThorn: {}\nRose: I slept well today.\nThorn: I missed the ferry.",
        "Ben: Shall I book the noodle bar?\nAna: I will think about it.\nBen: I can wait.\n\n# Later\n\n{}",
        "<html><body><p>{} That is for every restaurant.</p></body></html>",
    ],
    ids=["callout", "unknown chat", "name in the title", "labels", "below a chat", "note in HTML"],
)
async def test_their_words_reach_the_profile_and_a_ballot(layout: str) -> None:
    core = await import_note(layout.format(WORDS), ScriptedExtraction([SESAME]))
    assert await list_keys(core) == ["allergy:sesame"]

    memory = core.twin.memory
    [passage] = await retrieve_passages(memory.retrieval.load_namespace, memory.fold, ["Noodles"], NOW, use="ballot")
    assert WORDS in passage.evidence.quote


@pytest.mark.parametrize(
    "layout",
    [
        "Ben wrote:\n\n> {}",
        "[4 May 12:31] Ana: Noodles?\n[4 May 12:32] Ben: No. {}\n[4 May 12:33] Ana: I forgot.",
        "Ana » Noodles?\nBen » No. {}\nAna » I forgot.",
        "Ben Hall\n\nI repair boats. {}",
        "Chat with Ben\n\nAna: Noodles?\nBen: No. {}\nAna: I forgot.",
    ],
)
async def test_code_does_not_add_somebody_elses_allergy(layout: str) -> None:
    assert await list_keys(await import_note(layout.format(WORDS), ScriptedExtraction([]))) == []


@pytest.mark.parametrize(("unsure", "keys"), [([], ["allergy:sesame"]), ([{"n": 1}], [])])
async def test_a_plain_allergy_is_added_unless_the_llm_doubts_its_author(unsure: list[object], keys: list[str]) -> None:
    assert await list_keys(await import_note(WORDS, ScriptedExtraction({"statements": [], "unsure": unsure}))) == keys


def test_a_chat_that_names_them_and_every_other_speaker_is_split_by_code() -> None:
    chat = b"Ben: Shall I book?\nAna: I think so.\nBen: I will."
    document, _ = parse_upload(UPLOAD.person, "chat.txt", chat, NOW, has_llm=True)
    assert [item.author for item in document.items] == ["Ben", "Ana", "Ben"]
