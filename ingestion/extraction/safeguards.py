"""Keep an extractor's bug from losing a text, and an LLM's oversight from losing an allergy."""

import logging
import traceback
from collections.abc import Generator, Sequence
from contextlib import contextmanager

from ingestion.extraction.grounding import ByteRange
from ingestion.extraction.offline.extractor import OfflineExtractor
from parley.errors import TwinError
from parley.extraction import Author, Caution, ExtractedStatement, Extraction, SourceText
from parley.profile.entries import ProfileEntry
from parley.profile.food import Allergy
from parley.text.foods import translate_food
from parley.text.tables import find_section

log = logging.getLogger(__name__)


async def extract_in_isolation(
    extractor: OfflineExtractor, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
) -> Extraction:
    """Extract from all texts, retrying them one by one after an unexpected exception.

    That confines an extractor's bug to the text that triggers it, reported as `extractor_error`.
    """
    with isolate_bugs():
        return await extractor.extract(texts, author, known)
    if len(texts) <= 1:
        return Extraction(cautions=frozenset({"extractor_error"}))
    statements, cautions = list[ExtractedStatement](), frozenset[Caution]()
    for index, text in enumerate(texts):
        result = await extract_in_isolation(extractor, [text], author, known)
        statements += [each.replace(source=index) for each in result.statements]
        cautions |= result.cautions
    return Extraction(statements=statements, cautions=cautions)


def select_missed_allergies(
    allergies: Sequence[ExtractedStatement], found: Sequence[ExtractedStatement], dismissed: Sequence[ByteRange]
) -> list[ExtractedStatement]:
    """Return the plainly stated allergies that the LLM neither extracted nor explicitly dismissed.

    Where the LLM found an allergy in the same sentence, only another allergen of the tables counts as missed.
    """
    extracted = {_identify_allergen(each) for each in found}
    read = [each for each in found if isinstance(each.statement.value, Allergy)]
    return [
        _inherit_privacy(each, found)
        for each in allergies
        if _identify_allergen(each) not in extracted
        and not any(_overlap(each, span) for span in dismissed)
        and (_is_listed(each) or not any(_overlap(each, other) for other in read))
    ]


def _is_listed(allergy: ExtractedStatement) -> bool:
    value = allergy.statement.value
    return isinstance(value, Allergy) and find_section(translate_food(value.allergen)) is not None


def _inherit_privacy(allergy: ExtractedStatement, found: Sequence[ExtractedStatement]) -> ExtractedStatement:
    """An added allergy must not reveal a sentence that the LLM found private."""
    overlapping = (each.statement for each in found if _overlap(allergy, each))
    return allergy.replace(statement=allergy.statement.inherit_privacy(overlapping))


def _overlap(one: ExtractedStatement, other: ExtractedStatement | ByteRange) -> bool:
    return one.source == other.source and one.start < other.end and other.start < one.end


def _identify_allergen(extracted: ExtractedStatement) -> str:
    value = extracted.statement.value
    return translate_food(value.allergen).casefold().removesuffix("s") if isinstance(value, Allergy) else value.key


@contextmanager
def isolate_bugs() -> Generator[None]:
    """Log and suppress unexpected exceptions. Outages and lack of resources propagate, so that the caller retries."""
    try:
        yield
    except (TwinError, OSError, MemoryError):
        raise
    except Exception as error:  # noqa: BLE001  its message may hold personal text, so only its location is logged
        frame = traceback.extract_tb(error.__traceback__)[-1]
        place = f"{frame.filename}:{frame.lineno} {frame.name}"
        log.error("an extractor failed; the text is kept", extra={"error": type(error).__name__, "place": place})
