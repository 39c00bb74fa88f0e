"""With an LLM, no layout decides whose words a free text holds. All LLM answers here are scripted."""

import pytest

from actors.knowing.passages import retrieve_passages
from scenarios.library.in_memory.importing import GivenFile
from scenarios.library.in_memory.twin import InMemoryTwin
from tests.fakes.extraction import CarefulExtraction, ScriptedExtraction, claim
from tests.graph_fixtures import WordsEmbedder
from tests.unit.actors.world import ManualClock
from tests.unit.ingestion.authorship import NOW, UPLOAD

WORDS = "I am allergic to sesame."
SESAME = claim("allergy", "allergic to sesame", "sesame")
BENS = "I am allergic to celery."
MAIL = "From: Ana Sousa <ana@mail.example>\nTo: Ben Hall <ben@mail.example>\nSubject: {}\n\n{}"
WALK = "<p>We walked along the river all afternoon, and then sat in the old market hall until it closed.</p>" * 4
PAGE = f"<html><head><title>Sesame</title></head><body><article>{WALK}{{}}</article></body></html>"
FILES = {
    "KakaoTalkChats.txt": f"[Ben] [12:31 PM] {BENS}\n[Ana] [12:32 PM] {WORDS}\n[Ben] [12:33 PM] I see.",
    "[LINE] Ben.txt": f"2026/05/04(Mon)\n12:31\tBen\t{BENS}\n12:32\tAna\t{WORDS}\n12:33\tBen\tI see.",
    "pasted.md": f"[04/05/2026, 12:31:00] Ana: Soup?\n[04/05/2026, 12:32:00] Ben: {BENS}\n\n# Notes\n\n{WORDS}",
    "callout.html": PAGE.format(f'<figure class="callout"><div>{WORDS}</div></figure><p hidden>{BENS}</p>'),
    "aside.html": PAGE.format(f'<aside>I am allergic to <a href="x">sesame</a>.</aside><p class="comment">{BENS}</p>'),
    "keep.html": f'<html><body><div class="note"><div class="content">{WORDS}</div></div></body></html>',
    "recipe.html": f"<html><body><h1>Halva</h1><p>By Rose Hall</p>{WALK}<p>My note: {WORDS}</p></body></html>",
    "runs.csv": f"date,km,notes\n2026-05-03,12,Canal and back.\n2026-05-04,6,{WORDS}",
    "card.eml": MAIL.format("Dinner", f"Please give the kitchen this:\n\n> {WORDS}"),
    "below.eml": MAIL.format("Re: Soup", f"-----Original Message-----\n> From: ben@mail.example\n> {BENS}\n\n{WORDS}"),
}


async def import_note(text: str, model: ScriptedExtraction, name: str = "note.md") -> InMemoryTwin:
    core = await InMemoryTwin(UPLOAD.person, WordsEmbedder(), ManualClock(NOW), model).activate()
    await core.import_files([GivenFile(name, text.encode())])
    return core


async def list_keys(core: InMemoryTwin) -> list[str]:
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
        "I am allergic to jargon.",
        "{}",
        "Ben wrote:\n\n> {}",
        "[4 May 12:31] Ana: Noodles?\n[4 May 12:32] Ben: No. {}\n[4 May 12:33] Ana: I forgot.",
        "Ana » Noodles?\nBen » No. {}\nAna » I forgot.",
        "Ben Hall\n\nI repair boats. {}",
        "Chat with Ben\n\nAna: Noodles?\nBen: No. {}\nAna: I forgot.",
    ],
)
async def test_code_adds_no_allergy(layout: str) -> None:
    assert await list_keys(await import_note(layout.format(WORDS), ScriptedExtraction([]))) == []


@pytest.mark.parametrize("name", FILES)
async def test_a_format_hides_none_of_their_words_and_adds_none_of_bens(name: str) -> None:
    core = await import_note(FILES[name], CarefulExtraction(SESAME), name)
    assert await list_keys(core) == ["allergy:sesame"]


@pytest.mark.parametrize(
    ("wording", "audience"),
    [("I am to pass on that from April 2027 the yard shuts early.", "group"), ("The yard's PIN is 4711.", "self")],
)
async def test_only_a_secret_in_a_wording_overrules_its_audience(wording: str, audience: str) -> None:
    fact = claim("knowledge", "yard shuts early", "Yard") | {"detail": "shut", "audience": "group", "wording": wording}
    core = await import_note("The yard shuts early.", ScriptedExtraction([fact]))
    [entry] = (await core.twin.memory.profile()).current
    assert entry.audience == audience
