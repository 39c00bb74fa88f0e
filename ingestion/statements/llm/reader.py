"""What a text says about its owner, read with a language model: the same statements as the rules give, or the rules'.

Whose words they are is decided before (`passages`), and what the model answers is checked (`checks`). Spans, slots,
times and privacy are computed here.
"""

import asyncio
import logging
import re
from collections.abc import Sequence
from datetime import date, datetime, timedelta

from ingestion.statements.grammar.noted import Noted
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.llm.checks import QuotePlace, borne_out, evidence_start, in_the_texts_words, named_in
from ingestion.statements.llm.passages import BEFORE, Piece, SourceText, passages, shown
from ingestion.statements.llm.prompt import ORDERS, StatementsTold, ToldStatement, day_of, noted_of
from ingestion.statements.privacy import matter_of
from ingestion.statements.reader import Said, Statement, statements
from parley.errors import LlmError
from parley.language.temporal.written_dates import at_midnight, since_date
from parley.ports import ChatMessage, ChatModel
from parley.preferences import FREED, PreferenceKind
from parley.records import Value

log = logging.getLogger(__name__)

_WEEKLY = re.compile(r"[a-z]+day(?:s| [a-z]+s)\b", re.IGNORECASE)  # "Mondays", "Monday evenings"


class ModelReading(Value):
    """`by_rules`: how many passages of `passages` the model could not be asked about, which the rules read instead."""

    found: tuple[Statement, ...]
    passages: int
    by_rules: int


async def read_with_model(text: str, person: Speaker, said: Said, model: ChatModel) -> ModelReading:
    """Every statement of the text, in order; of the passages that the model does not answer about, the rules'."""
    return (await read_together([(text, said)], person, model))[0]


async def read_together(
    texts: Sequence[tuple[str, Said]], person: Speaker, model: ChatModel, at_once: int = 4
) -> list[ModelReading]:
    """The same for each of a file's texts, with `at_once` requests under way. Messages share a passage."""
    pages = await asyncio.to_thread(lambda: [SourceText(text, person, said) for text, said in texts])
    cut, gate = await asyncio.to_thread(passages, pages), asyncio.Semaphore(at_once)

    async def ask(passage: Sequence[Piece]) -> StatementsTold | None:
        async with gate:
            return await _asked(passage, person, model)

    answered = list(zip(cut, await asyncio.gather(*map(ask, cut)), strict=True))
    return await asyncio.to_thread(_readings, pages, answered)


async def _asked(passage: Sequence[Piece], person: Speaker, model: ChatModel) -> StatementsTold | None:
    messages = [
        ChatMessage(role="system", content=ORDERS.format(name=person.name)),
        ChatMessage(role="user", content=shown(passage)),
    ]
    try:
        return StatementsTold.model_validate_json(await model.complete(messages, shape=StatementsTold))
    except LlmError as failure:
        log.warning("a passage is read by the rules: the model failed", extra={"code": failure.code})
        return None


def _readings(
    pages: Sequence[SourceText], answered: Sequence[tuple[Sequence[Piece], StatementsTold | None]]
) -> list[ModelReading]:
    found = {page: list[Statement]() for page in pages}
    failed = {page: list[range]() for page in pages}  # bytes
    asked = dict.fromkeys(pages, 0)
    for passage, answer in answered:
        for page in {piece.page for piece in passage}:
            asked[page] += 1
            if answer is None:
                pieces = [piece for piece in passage if piece.page is page]
                failed[page].append(range(page.bytes[pieces[0].start], page.bytes[pieces[-1].end]))
        for told in (in_the_texts_words(passage, each) for each in (answer.statements if answer else ())):
            if (place := borne_out(passage, told)) is not None:
                found[place.piece.page] += _statements(place, told)
    for page in filter(failed.get, pages):
        by_rules = statements(page.text, page.person, page.said)
        found[page] += [each for each in by_rules if any(each.start in span for span in failed[page])]
    return [
        ModelReading(found=_without_twice(found[page]), passages=asked[page], by_rules=len(failed[page]))
        for page in pages
    ]


def _statements(place: QuotePlace, told: ToldStatement) -> list[Statement]:
    page, own, start, end = place.piece.page, place.piece.own, evidence_start(place, told), place.end
    quote = page.text[place.start : end]
    around = page.text[max(own.start, start - BEFORE) : max(end, place.spans[-1][1])]
    over = told.over if told.over and named_in(told.over, around) else None
    when, by = own.valid_from, own.dated_by
    if (since := since_date(quote, when.date()) or _begun(told, when)) is not None:
        when, by = at_midnight(since, page.said.timezone), "header"
    delicate, confided = (
        any(begin < end and start < stop for begin, stop in spans) for spans in (page.secret, page.confided)
    )
    private = told.private or delicate or told.private_about is not None
    found = [
        Statement.of(
            noted,
            strength=_strength(noted, told),
            quote=page.text[start:end],
            start=page.bytes[start],
            end=page.bytes[end],
            valid_from=when,
            written_at=None if when == own.valid_from else own.valid_from,
            dated_by=by,
            valid_until=_ends(noted, told, when, page.said.timezone),
            over=over or noted.over,
            private=private,
            private_about=(told.private_about or matter_of(quote)) if private else None,
            ranked=max(0, told.ranked or 0) or None,
            confided=confided or not private or (told.private and not noted.slot.startswith("allergy:")),
        )
        for noted in noted_of(told, quote, over)
    ]
    return [each for each in found if each is not None]


def _begun(told: ToldStatement, written: datetime) -> date | None:
    """Only a time of every week can be still to begin: a date tells itself when it is."""
    since = day_of(told.since)
    weekly = told.kind == "unavailable" and _WEEKLY.match(told.english or told.object)
    return since if since is not None and (since < written.date() or weekly) else None


def _ends(noted: Noted, told: ToldStatement, begun: datetime, timezone: str) -> datetime | None:
    """When it is over by its own word. No model ends an allergy."""
    if told.kind == "ended" or (told.kind == "indifferent" and noted.kind is PreferenceKind.LIKE):
        return begun
    last = day_of(told.until)
    if last is None or last < begun.date() or noted.slot.startswith("allergy:"):
        return None
    return at_midnight(last + timedelta(days=1), timezone)


def _strength(noted: Noted, told: ToldStatement) -> float:
    """A veto's strength is the rules': the model does not decide how hard a limit is."""
    hard = noted.kind in (PreferenceKind.DEALBREAKER, PreferenceKind.FACT, PreferenceKind.RELATION)
    return round(noted.strength if hard else max(0.1, told.strength), 2)


def _without_twice(found: Sequence[Statement]) -> tuple[Statement, ...]:
    """Where one sentence ends a taste and states the new one, the new one stays; of a time that is free again, both."""
    kept: dict[tuple[int, PreferenceKind, str], Statement] = {}
    lasting = {(one.start, one.slot) for one in found if one.valid_until != one.valid_from}
    for one in sorted(found, key=lambda one: one.start):
        if one.valid_until != one.valid_from or (one.start, one.slot) not in lasting:
            kept.setdefault((one.start, one.kind, one.slot), one)
        elif one.kind is PreferenceKind.AVAILABILITY:
            end = one.model_copy(update={"slot": FREED + one.slot.partition(":")[2]})
            kept.setdefault((end.start, end.kind, end.slot), end)
    return tuple(kept.values())
