"""The `extract` job: find what a person states about themselves, with safeguards against losing a text or allergy."""

import asyncio
import logging
import traceback
from collections import defaultdict
from collections.abc import Generator, Iterable, Sequence
from contextlib import contextmanager
from dataclasses import dataclass

from ingestion.extraction.ability import check_ability
from ingestion.extraction.grounding import ByteRange, overlap
from ingestion.extraction.llm import IMPORT_THREAD, extract_batches
from ingestion.extraction.spans import CharSpan
from offline.extraction.extractor import OfflineExtractor, find_plain_allergies
from offline.text.foods import mentions_allergy, translate_food
from offline.text.tables import find_section
from parley.errors import ServerError
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, Caution, ExtractedStatement, Extraction, PreferenceExtractor, SourceText
from parley.profile.food import Allergy
from parley.profile.unread import MAX_LISTED_FAILURES, Unread
from parley.profile.withheld import fingerprint_sentence

log = logging.getLogger(__name__)


def build_extractor(model: ChatModel | None) -> PreferenceExtractor:
    """Return an extractor that uses the model, or works offline if the server has none."""
    return _Extractor(model)


@dataclass(frozen=True)
class _Extractor:
    """A `PreferenceExtractor` that uses the `model`, or the offline rules if that is None."""

    model: ChatModel | None

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        """Find what the author states in the texts. Mere small talk is not read."""
        is_small_talk = all(text.states_nothing and not mentions_allergy(text.text) for text in texts)
        if is_small_talk and not await _find_allergies(texts, author):
            return Extraction()
        if self.model is None:
            found = await extract_in_isolation(OfflineExtractor(), _blank_repeated_documents(texts), author, known)
            return found.replace(statements=_assign_to_parts(found.statements, texts))
        return await EXTRACT.run(self.model, texts, author, known)

    async def mark_unread(self, texts: Sequence[SourceText], author: Author) -> Extraction:
        """Return an `Unread` statement for each text that the LLM failed to read, and the plain allergies in them.

        Everything is private, because no LLM has judged who may hear it.
        """
        found = await _find_allergies(texts, author)
        for number, text in enumerate(texts):
            if len(texts) > MAX_LISTED_FAILURES:
                value = Unread(fingerprint=fingerprint_sentence(texts[0].own_text), failed="many")
            else:
                value = Unread(fingerprint=fingerprint_sentence(text.own_text), failed="one")
            start, end = text.own_bytes
            at = text.written_at
            statement = Statement(value=value, quote=text.own_text, origin="llm", stated_at=at, valid_from=at)
            if statement.quote.strip():
                found.append(ExtractedStatement(statement=statement, source=number, start=start, end=end))

        private = [extracted.replace(statement=extracted.statement.make_private()) for extracted in found]
        return Extraction(statements=private)


async def _extract_with_llm(
    model: ChatModel, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry]
) -> Extraction:
    """Extract statements with the LLM, and add the plainly stated allergies that it has missed."""
    batches = await extract_batches(model, texts, author, known)
    statements = [found for batch in batches for found in (*batch.statements, *batch.unread)]
    cautions = frozenset(caution for batch in batches for caution in batch.cautions)
    names = {name: kind for batch in batches for name, kind in batch.names.items()}
    doubts = {index: writers for batch in batches for index, writers in batch.doubts.items()}
    asks_secrecy = any(batch.asks_secrecy for batch in batches)

    allergies = await _find_allergies(texts, author)
    dismissed = [span for batch in batches for span in batch.dismissed]
    for file in {text.file for text in texts}:
        stated = [allergy for allergy in allergies if texts[allergy.source].file == file]
        extracted = [found for found in statements if texts[found.source].file == file]
        statements += _select_missed_allergies(stated, extracted, dismissed)

    statements.sort(key=lambda found: (found.source, found.start))
    return Extraction(statements=statements, names=names, doubts=doubts, asks_secrecy=asks_secrecy, cautions=cautions)


async def _find_allergies(texts: Sequence[SourceText], author: Author) -> list[ExtractedStatement]:
    """Find the plainly stated allergies with the offline rules. If those have a bug, none are returned."""
    loop = asyncio.get_running_loop()
    thread = IMPORT_THREAD if any(text.is_imported for text in texts) else None
    with _isolate_bugs():
        found = await loop.run_in_executor(thread, find_plain_allergies, _blank_repeated_documents(texts), author)
        return _assign_to_parts(found, texts)
    return []


def _blank_repeated_documents(texts: Sequence[SourceText]) -> list[SourceText]:
    """Return the texts with every part of a document emptied, except for its first, which then spans them all.

    Offline rules go through a whole document, so once is enough for all of its parts.
    """
    borders: defaultdict[int, list[int]] = defaultdict(list)
    for text in texts:
        borders[text.file] += text.part or ()

    merged = []
    for text in texts:
        if text.part is None:
            merged.append(text)
        elif positions := borders.pop(text.file, None):
            merged.append(text.replace(part=(min(positions), max(positions))))
        else:
            merged.append(text.replace(text=""))
    return merged


def _assign_to_parts(found: Iterable[ExtractedStatement], texts: Sequence[SourceText]) -> list[ExtractedStatement]:
    """Give each statement of a document to the part in which it begins, and drop it if there is none."""
    parts = [(number, text.file, range(*text.own_bytes)) for number, text in enumerate(texts) if text.part]
    assigned = []
    for extracted in found:
        if texts[extracted.source].part is None:
            assigned.append(extracted)
        for number, file, offsets in parts:
            if file == texts[extracted.source].file and extracted.start in offsets:
                assigned.append(extracted.replace(source=number))
    return assigned


EXTRACT = Job("extract", llm=_extract_with_llm, test=check_ability)


async def extract_in_isolation(
    extractor: OfflineExtractor, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
) -> Extraction:
    """Extract from all texts, retrying them one by one after an unexpected exception.

    That confines an extractor's bug to the text that triggers it, reported as `extractor_error`.
    """
    with _isolate_bugs():
        return await extractor.extract(texts, author, known)
    if len(texts) <= 1:
        whole = {index: [(0, len(text.text))] for index, text in enumerate(texts)}
        return Extraction(unread=whole, cautions=frozenset({"extractor_error"}))

    statements: list[ExtractedStatement] = []
    unread: dict[int, Sequence[CharSpan]] = {}
    cautions: frozenset[Caution] = frozenset()
    for index, text in enumerate(texts):
        result = await extract_in_isolation(extractor, [text], author, known)
        statements += [extracted.replace(source=index) for extracted in result.statements]
        cautions |= result.cautions
        if result.unread:
            unread[index] = result.unread[0]
    return Extraction(statements=statements, unread=unread, cautions=cautions)


def _select_missed_allergies(
    allergies: Sequence[ExtractedStatement], found: Sequence[ExtractedStatement], dismissed: Sequence[ByteRange]
) -> list[ExtractedStatement]:
    """Return the plainly stated allergies that the LLM neither extracted nor explicitly dismissed.

    Where the LLM found an allergy in the same sentence, only another allergen of the tables counts as missed.
    """
    found_allergens = {_identify_allergen(extracted) for extracted in found}
    found_allergies = [extracted for extracted in found if isinstance(extracted.statement.value, Allergy)]

    missed: list[ExtractedStatement] = []
    for allergy in allergies:
        if _identify_allergen(allergy) in found_allergens or any(overlap(allergy, span) for span in dismissed):
            continue
        if _is_listed(allergy) or not any(overlap(allergy, other) for other in found_allergies):
            missed.append(_inherit_privacy(allergy, found))
    return missed


def _is_listed(allergy: ExtractedStatement) -> bool:
    """Return whether a statement is an allergy to something in the built-in word tables."""
    value = allergy.statement.value
    return isinstance(value, Allergy) and find_section(translate_food(value.allergen)) is not None


def _inherit_privacy(allergy: ExtractedStatement, found: Sequence[ExtractedStatement]) -> ExtractedStatement:
    """Make an added allergy as private as what the LLM `found` in the same words, so that it reveals nothing."""
    overlapping = (extracted.statement for extracted in found if overlap(allergy, extracted))
    return allergy.replace(statement=allergy.statement.inherit_privacy(overlapping))


def _identify_allergen(extracted: ExtractedStatement) -> str:
    """Return an allergy's allergen in a form for comparison, or the key of any other statement."""
    value = extracted.statement.value
    return translate_food(value.allergen).casefold().removesuffix("s") if isinstance(value, Allergy) else value.key


@contextmanager
def _isolate_bugs() -> Generator[None]:
    """Log and suppress unexpected exceptions. Outages and lack of resources propagate, so that the caller retries."""
    try:
        yield
    except (ServerError, OSError, MemoryError):
        raise
    except Exception as error:  # noqa: BLE001  its message may hold personal text, so only its location is logged
        frame = traceback.extract_tb(error.__traceback__)[-1]
        place = f"{frame.filename}:{frame.lineno} {frame.name}"
        log.error("an extractor failed; the text is kept", extra={"error": type(error).__name__, "place": place})
