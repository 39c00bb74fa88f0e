"""Build the extractor: the LLM with the offline extractor behind it, or the offline extractor alone."""

import asyncio
import logging
import traceback
from collections import Counter
from collections.abc import Generator, Sequence
from contextlib import contextmanager

from ingestion.extraction.grounding import ByteRange, GroundedBatch
from ingestion.extraction.llm import LlmExtractor, merge_batches
from ingestion.extraction.offline.extractor import OfflineExtractor, find_plain_allergies
from parley.errors import LlmError, TwinError
from parley.extraction import Author, ExtractedStatement, Extraction, PreferenceExtractor, SourceText
from parley.fallback import Fallback
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry
from parley.profile.values import Allergy
from parley.text.foods import translate_food
from parley.text.tables import find_section

log = logging.getLogger(__name__)


def build_extractor(model: ChatModel | None) -> PreferenceExtractor:
    """Build an LLM extractor with an offline fallback, or the offline one alone if `model` is None.

    It never raises `LlmError`, and its bugs never prevent a text from being stored.
    """
    offline = IsolatedExtractor(OfflineExtractor())
    return offline if model is None else FallbackExtractor(LlmExtractor(model), offline)


class FallbackExtractor:
    """Use the LLM. If it fails, keep what it has found and extract the remaining text offline."""

    def __init__(self, llm: LlmExtractor, offline: PreferenceExtractor) -> None:
        self._llm, self._offline = llm, offline

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        """Extract statements in text order, adding plainly stated allergies that the LLM missed.

        If the LLM fails, the result's `fallback` gives the reason.
        """
        batches: list[GroundedBatch] = []
        fallback = Fallback(job="extract", reason="an internal error occurred; see the server log")
        with _isolate_bugs():
            try:
                async for batch in self._llm.extract_batches(texts, author, known):
                    batches.append(batch)  # noqa: PERF401  a comprehension would lose them on an error
                fallback = None
            except LlmError as error:
                fallback = Fallback(job="extract", reason=str(error))
        result = merge_batches(batches)
        statements, rejected = list(result.statements), result.rejected
        if fallback is not None:
            log.warning("the LLM failed; extracting offline", extra={"completed_requests": len(batches)})
            last = batches[-1].segments[-1].byte_range if batches else ByteRange(0, 0, 0)
            offline = await self._offline.extract(texts, author, known)
            statements += [each for each in offline.statements if (each.source, each.end) > (last.source, last.end)]
            rejected = rejected | offline.rejected
        if rejected:
            log.warning("extractions were rejected", extra={"rejected": rejected})
        with _isolate_bugs():
            allergies = await asyncio.to_thread(find_plain_allergies, texts, author) if batches else []
            statements += _select_missed(allergies, statements, [span for each in batches for span in each.dismissed])
        statements.sort(key=lambda each: (each.source, each.start))
        return Extraction(statements=tuple(statements), rejected=rejected, fallback=fallback)


class IsolatedExtractor:
    """Confines an extractor bug to the text that triggers it, counted as `extractor_error`."""

    def __init__(self, extractor: PreferenceExtractor) -> None:
        self._extractor = extractor

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        """Extract from all texts, retrying them one by one after an unexpected exception."""
        with _isolate_bugs():
            return await self._extractor.extract(texts, author, known)
        if len(texts) <= 1:
            return Extraction(rejected={"extractor_error": 1})
        results = [await self.extract([text], author, known) for text in texts]
        return Extraction(
            statements=tuple(
                statement.model_copy(update={"source": index})
                for index, result in enumerate(results)
                for statement in result.statements
            ),
            rejected=sum((Counter(result.rejected) for result in results), Counter[str]()),
        )


def _select_missed(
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
    private = [each.statement for each in found if each.statement.private and _overlap(allergy, each)]
    if not private:
        return allergy
    marks = {"private": True, "confided": any(each.confided for each in (allergy.statement, *private))}
    return allergy.model_copy(update={"statement": allergy.statement.model_copy(update=marks)})


def _overlap(one: ExtractedStatement, other: ExtractedStatement | ByteRange) -> bool:
    return one.source == other.source and one.start < other.end and other.start < one.end


def _identify_allergen(extracted: ExtractedStatement) -> str:
    value = extracted.statement.value
    return translate_food(value.allergen).casefold().removesuffix("s") if isinstance(value, Allergy) else value.key


@contextmanager
def _isolate_bugs() -> Generator[None]:
    """Log and suppress unexpected exceptions. Outages and lack of resources propagate, so that the caller retries."""
    try:
        yield
    except (TwinError, OSError, MemoryError):
        raise
    except Exception as error:  # noqa: BLE001  its message may hold personal text, so only its location is logged
        frame = traceback.extract_tb(error.__traceback__)[-1]
        place = f"{frame.filename}:{frame.lineno} {frame.name}"
        log.error("an extractor failed; the text is kept", extra={"error": type(error).__name__, "place": place})
