"""Reading some parts of a long document does not cost a reading of the whole for each."""

from ingestion.extraction.job import build_extractor
from offline.extraction.extractor import find_plain_allergies
from parley.profile.extraction import Author, SourceText
from tests.fakes.extraction import ScriptedExtraction
from tests.profiles import NOW

ANA = Author(uid="ana", name="Ana Sousa", timezone="Europe/Berlin")
ALLERGIES = ("I am allergic to sesame.", "I am allergic to celery.", "I am allergic to mustard.")


def split_document(*paragraphs: str) -> list[SourceText]:
    text = "\n\n".join(paragraphs)
    parts = [(text.index(paragraph), text.index(paragraph) + len(paragraph)) for paragraph in paragraphs]
    return [SourceText(text=text, part=part, written_at=NOW).mark_imported(NOW) for part in parts]


def test_allergies_are_sought_only_in_the_part() -> None:
    [found] = find_plain_allergies([split_document(*ALLERGIES)[1]], ANA)
    assert found.statement.quote == ALLERGIES[1]


async def test_a_missed_allergy_is_added_in_every_part_of_a_batch() -> None:
    sesame, _, mustard = split_document(*ALLERGIES)
    extraction = await build_extractor(ScriptedExtraction([])).extract([mustard, sesame], ANA)
    assert [found.statement.quote for found in extraction.statements] == [ALLERGIES[2], ALLERGIES[0]]
