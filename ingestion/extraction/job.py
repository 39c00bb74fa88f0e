"""The `extract` job: find what a person states about themselves."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

from ingestion.extraction.grounding import GroundedBatch
from ingestion.extraction.llm import LlmExtractor, merge_batches
from ingestion.extraction.offline.extractor import OfflineExtractor, find_plain_allergies
from ingestion.extraction.safeguards import IsolatedExtractor, isolate_bugs, select_missed_allergies
from parley.errors import LlmError
from parley.extraction import Author, Extraction, PreferenceExtractor, SourceText
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.money import PriceLimit
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.text.foods import mentions_allergy

log = logging.getLogger(__name__)

type ReportBatch = Callable[[GroundedBatch], Awaitable[None]]


def build_extractor(model: ChatModel | None, report: ReportBatch | None = None) -> PreferenceExtractor:
    """Return an extractor that uses the model, if there is one. Its bugs never prevent a text from being stored.

    If the model fails, what it has found is kept, the remaining text is read offline, and the result says why.

    Args:
        report: Gets the result of each request to the model.
    """
    return _Extractor(model, report)


@dataclass(frozen=True)
class _Extractor:
    model: ChatModel | None
    report: ReportBatch | None

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        if all(text.states_nothing for text in texts):
            with isolate_bugs():
                if not await asyncio.to_thread(_may_state_allergy, texts, author):
                    return Extraction()
        result = await EXTRACT.run_or_fall_back(self.model, _Reading(texts, author, known, self.report))
        return Extraction(
            statements=result.value.statements,
            rejected=result.value.rejected,
            fallback=result.fallback,
            cost=result.cost,
        )


@dataclass(frozen=True)
class _Reading:
    """An extraction in progress. `batches` holds the results of the LLM's finished requests, in text order."""

    texts: Sequence[SourceText]
    author: Author
    known: Sequence[ProfileEntry]
    report: ReportBatch | None
    batches: list[GroundedBatch] = field(default_factory=list[GroundedBatch])


def _may_state_allergy(texts: Sequence[SourceText], author: Author) -> bool:
    return any(mentions_allergy(each.text) for each in texts) or bool(find_plain_allergies(texts, author))


async def _extract_with_llm(model: ChatModel, reading: _Reading) -> Extraction:
    with isolate_bugs():
        async for batch in LlmExtractor(model).extract_batches(reading.texts, reading.author, reading.known):
            reading.batches.append(batch)
            if reading.report:
                await reading.report(batch)
        return await _combine(reading, rest=Extraction())
    raise LlmError("an internal error occurred; see the server log")


async def _extract_rest_offline(reading: _Reading) -> Extraction:
    offline = await IsolatedExtractor(OfflineExtractor()).extract(reading.texts, reading.author, reading.known)
    if not reading.batches:
        return offline
    last = reading.batches[-1].segments[-1].byte_range
    unread = tuple(each for each in offline.statements if (each.source, each.end) > (last.source, last.end))
    return await _combine(reading, rest=Extraction(statements=unread, rejected=offline.rejected))


async def _combine(reading: _Reading, rest: Extraction) -> Extraction:
    """Join the LLM's statements, those of the remaining text, and the plainly stated allergies that both missed."""
    if not reading.batches:
        return rest
    found = merge_batches(reading.batches)
    statements = [*found.statements, *rest.statements]
    rejected = found.rejected | rest.rejected
    if rejected:
        log.warning("extractions were rejected", extra={"rejected": rejected})
    with isolate_bugs():
        allergies = await asyncio.to_thread(find_plain_allergies, reading.texts, reading.author)
        dismissed = [span for batch in reading.batches for span in batch.dismissed]
        for file in {text.file for text in reading.texts}:
            stated = [each for each in allergies if reading.texts[each.source].file == file]
            extracted = [each for each in statements if reading.texts[each.source].file == file]
            statements += select_missed_allergies(stated, extracted, dismissed)
    statements.sort(key=lambda each: (each.source, each.start))
    return Extraction(statements=tuple(statements), rejected=rejected)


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
        "missed a constraint that a diagnosis implies",
        "Got diagnosed coeliac last spring, so that's that.",
        lambda found: found.value.is_hard and "gluten" in found.value.key and found.valid_until is None,
    ),
    _Case(
        "took another person's taste or allergy for the author's",
        "My colleague Kofi hates sushi, and his wife is allergic to sesame.",
        lambda found: found.value.is_hard or isinstance(found.value, Preference),
        forbidden=True,
    ),
    _Case(
        "turned a mild dislike into a hard constraint",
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
    extraction = await LlmExtractor(model).extract(texts, Author(uid="ana", name="Ana"), [_KARTING])
    matched = {
        statement.source for statement in extraction.statements if _CASES[statement.source].matches(statement.statement)
    }
    return [case.failure for index, case in enumerate(_CASES) if (index in matched) == case.forbidden]


EXTRACT = Job("extract", llm=_extract_with_llm, offline=_extract_rest_offline, test=check_ability)
