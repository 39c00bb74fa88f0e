"""The `extract` job: find what a person states about themselves, with safeguards against losing a text or allergy."""

import asyncio
import logging
import traceback
from collections.abc import Callable, Generator, Iterable, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from ingestion.extraction.grounding import ByteRange
from ingestion.extraction.llm import extract_batches
from ingestion.extraction.offline.extractor import OfflineExtractor, find_plain_allergies
from parley.errors import ServerError
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, Caution, ExtractedStatement, Extraction, PreferenceExtractor, SourceText
from parley.profile.food import Allergy
from parley.profile.money import PriceLimit
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.unread import MAX_LISTED_FAILURES, Unread
from parley.profile.withheld import fingerprint_sentence
from parley.text.foods import mentions_allergy, translate_food
from parley.text.tables import find_section

log = logging.getLogger(__name__)


def build_extractor(model: ChatModel | None) -> PreferenceExtractor:
    """Return an extractor that uses the model, or works offline if the server has none."""
    return _Extractor(model)


@dataclass(frozen=True)
class _Extractor:
    model: ChatModel | None

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        is_small_talk = all(text.states_nothing and not mentions_allergy(text.text) for text in texts)
        if is_small_talk and not await _find_allergies(texts, author):
            return Extraction()
        if self.model is None:
            found = await extract_in_isolation(OfflineExtractor(), _blank_repeated_documents(texts), author, known)
            return found.replace(statements=_assign_to_parts(found.statements, texts))
        return await EXTRACT.run(self.model, texts, author, known)

    async def mark_unread(self, texts: Sequence[SourceText], author: Author) -> Extraction:
        """Everything is private, because no LLM has judged that."""
        found = await _find_allergies(texts, author)
        for number, text in enumerate(texts):
            if len(texts) > MAX_LISTED_FAILURES:
                value = Unread(fingerprint=fingerprint_sentence(texts[0].own_text), failed="many")
            else:
                value = Unread(fingerprint=fingerprint_sentence(text.own_text), failed="one")
            (start, end) = text.own_bytes
            at = text.written_at
            statement = Statement(value=value, quote=text.own_text, origin="llm", stated_at=at, valid_from=at)
            if statement.quote.strip():
                found.append(ExtractedStatement(statement=statement, source=number, start=start, end=end))
        return Extraction(statements=[each.replace(statement=each.statement.make_private()) for each in found])


async def _extract_with_llm(
    model: ChatModel, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry]
) -> Extraction:
    """Add the plainly stated allergies that the LLM has missed."""
    batches = await extract_batches(model, texts, author, known)
    statements = [each for batch in batches for each in batch.statements]
    cautions = frozenset(each for batch in batches for each in batch.cautions)
    allergies = await _find_allergies(texts, author)
    dismissed = [span for batch in batches for span in batch.dismissed]
    for file in {text.file for text in texts}:
        stated = [each for each in allergies if texts[each.source].file == file]
        extracted = [each for each in statements if texts[each.source].file == file]
        statements += _select_missed_allergies(stated, extracted, dismissed)
    return Extraction(statements=sorted(statements, key=lambda each: (each.source, each.start)), cautions=cautions)


async def _find_allergies(texts: Sequence[SourceText], author: Author) -> list[ExtractedStatement]:
    with _isolate_bugs():
        found = await asyncio.to_thread(find_plain_allergies, _blank_repeated_documents(texts), author)
        return _assign_to_parts(found, texts)
    return []


def _blank_repeated_documents(texts: Sequence[SourceText]) -> list[SourceText]:
    """Offline rules read a document whole, so once is enough for all of its parts."""
    first_parts = {text.file: text for text in reversed(texts) if text.part}
    return [text.replace(text="") if text.part and text is not first_parts[text.file] else text for text in texts]


def _assign_to_parts(found: Iterable[ExtractedStatement], texts: Sequence[SourceText]) -> list[ExtractedStatement]:
    """Give each statement of a document to the part in which it begins, and drop it if there is none."""
    parts = [(number, text.file, range(*text.own_bytes)) for number, text in enumerate(texts) if text.part]
    assigned = []
    for each in found:
        if texts[each.source].part is None:
            assigned.append(each)
        for number, file, offsets in parts:
            if file == texts[each.source].file and each.start in offsets:
                assigned.append(each.replace(source=number))
    return assigned


# --- the ability test

_NOW = datetime(2026, 3, 2, 12, tzinfo=UTC)
_JURY_DUTY = datetime(2026, 3, 12, 12, tzinfo=UTC)
_KARTING = ProfileEntry(
    id="karting",
    value=Preference(subject="karting", score=1),
    quote="I love karting.",
    origin="llm",
    stated_at=_NOW - timedelta(days=400),
    valid_from=_NOW - timedelta(days=400),
)


@dataclass(frozen=True)
class _Case:
    """`matches` must hold for some statement from the text or, if `forbidden`, for none."""

    failure: str
    text: str
    matches: Callable[[Statement], bool]
    forbidden: bool = False
    question: str = ""


def _blocks_jury_duty(statement: Statement) -> bool:
    value = statement.value
    if not isinstance(value, Availability) or value.state != "unavailable":
        return False
    return any(interval.start <= _JURY_DUTY < interval.end for interval in value.intervals)


_CASES = (
    _Case(
        "missed a limit that a diagnosis implies",
        "Got diagnosed coeliac last spring, so that's that.",
        lambda found: found.value.is_hard and found.valid_until is None,
    ),
    _Case(
        "took another person's taste or allergy for the author's",
        "My colleague Kofi hates sushi, and his wife is allergic to sesame.",
        lambda found: found.value.is_hard or isinstance(found.value, Preference),
        forbidden=True,
    ),
    _Case(
        "turned a mild dislike into a hard limit",
        "Not a big fan of olives, though I'll eat them.",
        lambda found: found.value.is_hard,
        forbidden=True,
    ),
    _Case(
        "did not read a reply together with its question",
        "sorry, jury duty all day",
        _blocks_jury_duty,
        question="Can you do 12 March?",
    ),
    _Case(
        "missed a price limit",
        "Eighty euros a night is my absolute ceiling for hotels.",
        lambda found: isinstance(found.value, PriceLimit) and (found.value.amount, found.value.per) == (80, "night"),
    ),
    _Case(
        "did not end an entry that a later statement replaces",
        "I have given up all motor sport, I don't enjoy it any more.",
        lambda found: _KARTING.value.key in (found.value.key, *found.supersedes) and found.value != _KARTING.value,
    ),
    _Case("invented a statement from a mere question", "What am I allergic to?", lambda _: True, forbidden=True),
)


async def check_ability(model: ChatModel) -> list[str]:
    """Return a description of each test case that the model gets wrong.

    Raises:
        LlmError: If the model does not answer.
    """
    texts = [SourceText(text=case.text, question=case.question, written_at=_NOW) for case in _CASES]
    batches = await extract_batches(model, texts, Author(uid="ana", name="Ana"), [_KARTING])
    found = [each for batch in batches for each in batch.statements]
    matched = {each.source for each in found if _CASES[each.source].matches(each.statement)}
    return [case.failure for index, case in enumerate(_CASES) if (index in matched) == case.forbidden]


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
        return Extraction(cautions=frozenset({"extractor_error"}))
    statements = list[ExtractedStatement]()
    cautions = frozenset[Caution]()
    for index, text in enumerate(texts):
        result = await extract_in_isolation(extractor, [text], author, known)
        statements += [each.replace(source=index) for each in result.statements]
        cautions |= result.cautions
    return Extraction(statements=statements, cautions=cautions)


def _select_missed_allergies(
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
