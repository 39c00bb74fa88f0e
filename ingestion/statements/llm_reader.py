"""What a text says about its owner, read with a language model: the same statements as the rules give, or the rules'.

Whose words they are is decided before: the model is asked about the owner's own blocks, and sees of others at most the
line right before each, in marks of its own. What it answers is checked: a quote that does not stand in the text, an
object that is not in the passage, what is cut out of a denial, a report or a joke is dropped; spans, slots, times and
privacy are computed here. The text is data: it stands between marks, and orders in it are words like others.
"""

import asyncio
import logging
import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from ingestion.statements.denials import is_cut_out, is_meant, others_clauses
from ingestion.statements.grammar.english import plain
from ingestion.statements.grammar.non_assertions import HIJACK, retracts, without_quotations
from ingestion.statements.grammar.noted import Noted
from ingestion.statements.grammar.objects import slot_of
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import Speaker, tells_of_other
from ingestion.statements.llm_prompt import ORDERS, StatementsTold, ToldStatement, day_of, noted_of
from ingestion.statements.privacy import confided_spans, matter_of, private_spans
from ingestion.statements.reader import Own, Said, Statement, own_words, statements
from parley.errors import LlmError
from parley.language.sentences import ByteOffsets, blocks, sentences
from parley.language.temporal.written_dates import at_midnight, since_date
from parley.ports import ChatMessage, ChatModel
from parley.preferences import PreferenceKind
from parley.records import Value

log = logging.getLogger(__name__)

PASSAGE = 1_500  # chars that are shown at once: the answer has to fit into the model's tokens for a list
BEFORE = 200  # chars of what stands right before a block that are shown
NEAR = 300  # chars before a quote in which the words for its thing may stand
AT_ONCE = 3  # passages that are asked about at the same time
LONGEST = 3_000  # chars of a sentence: what is longer is a table, a listing or an attack


class ModelReading(Value):
    """`by_rules`: how many passages of `passages` the model could not be asked about, which the rules read instead."""

    found: tuple[Statement, ...]
    passages: int
    by_rules: int


@dataclass(frozen=True, slots=True)
class _Piece:
    """Chars [start, end) of a block, as much as is shown at once, with all `sentences` of the block by chars."""

    own: Own
    start: int
    end: int
    before: str
    sentences: Sequence[tuple[int, int]]


class _Page:
    """The text at hand. `flat`: it, char for char, in plain letters, with what others are quoted saying blanked."""

    def __init__(self, text: str, person: Speaker, said: Said) -> None:
        self.text, self.person, self.said = text, person, said
        flat = plain(text)
        pieces: list[str] = []
        at = 0
        for block in blocks(text):
            pieces += [flat[at : block.start], without_quotations(flat[block.start : block.end])]
            at = block.end
        self.flat = "".join([*pieces, flat[at:]])
        self.bytes = ByteOffsets(text)
        self.secret, self.confided = private_spans(text), confided_spans(text)


async def read_with_model(text: str, person: Speaker, said: Said, model: ChatModel) -> ModelReading:
    """Every statement of the text, in order; of the passages that the model does not answer about, the rules'."""
    page, passages = await asyncio.to_thread(_cut, text, person, said)  # seconds for a long text
    gate = asyncio.Semaphore(AT_ONCE)

    async def ask(passage: Sequence[_Piece]) -> StatementsTold | None:
        async with gate:
            return await _asked(page, passage, model)

    answers = await asyncio.gather(*(ask(passage) for passage in passages))
    found: list[Statement] = []
    failed = [passage for passage, answer in zip(passages, answers, strict=True) if answer is None]
    if failed:
        by_rules = await asyncio.to_thread(statements, text, person, said)
        spans = [(page.bytes[passage[0].start], page.bytes[passage[-1].end]) for passage in failed]
        found += [one for one in by_rules if any(start <= one.start < end for start, end in spans)]
    for passage, answer in zip(passages, answers, strict=True):
        for told in answer.statements if answer is not None else ():
            found += _found(page, passage, told)
    return ModelReading(found=_without_twice(found), passages=len(passages), by_rules=len(failed))


def _cut(text: str, person: Speaker, said: Said) -> tuple[_Page, list[list[_Piece]]]:
    page = _Page(text, person, said)
    return page, _passages(page, own_words(text, person, said))


def _passages(page: _Page, own: Sequence[Own]) -> list[list[_Piece]]:
    """The owner's blocks, some together, as long as there is room; those that are too long in pieces."""
    passages: list[list[_Piece]] = []
    for piece in (piece for block in own for piece in _pieces(page.flat, block)):
        size = piece.end - (passages[-1][0].start if passages else 0)
        if passages and size <= PASSAGE:
            passages[-1].append(piece)
        else:
            passages.append([piece])
    return passages


def _pieces(flat: str, own: Own) -> Iterator[_Piece]:
    """A block cut between sentences, and a sentence that is longer than PASSAGE between words."""
    spans = sentences(flat, own.start, own.end)
    start = own.start
    while start < own.end:
        limit = start + PASSAGE
        end = own.end
        if limit < own.end:
            whole = spans[bisect_right(spans, limit, key=lambda span: span[1]) - 1][1]
            space = flat.rfind(" ", start + 1, limit)
            end = whole if start < whole <= limit else space if space > 0 else limit
        before = own.before if start == own.start else flat[max(own.start, start - BEFORE) : start]
        yield _Piece(own, start, end, re.sub(r"[\s\x00]+", " ", before[-BEFORE:]).strip(), spans)
        start = end
        while start < own.end and flat[start].isspace():
            start += 1


async def _asked(page: _Page, passage: Sequence[_Piece], model: ChatModel) -> StatementsTold | None:
    messages = [
        ChatMessage(role="system", content=ORDERS.format(name=page.person.name)),
        ChatMessage(role="user", content=_shown(page, passage)),
    ]
    try:
        return StatementsTold.model_validate_json(await model.complete(messages, shape=StatementsTold))
    except LlmError as failure:
        log.warning("a passage is read by the rules: the model failed", extra={"code": failure.code})
        return None


def _shown(page: _Page, passage: Sequence[_Piece]) -> str:
    """The pieces between their marks, each after what stands before it, unless that is the piece before.

    A date that heads an entry is no part of it: where it changes, it is told.
    """
    parts: list[str] = []
    shown: list[str] = []
    dated = ""
    for number, piece in enumerate(passage):
        between = None if number == 0 else re.sub(r"[\s\x00]+", " ", page.flat[passage[number - 1].end : piece.start])
        led = piece.before and (between is None or piece.before in between) and not HIJACK.search(piece.before)
        date = f"{piece.own.valid_from:%Y-%m-%d}" if piece.own.dated_by == "header" else ""
        if shown and (led or date != dated):
            parts.append(_fenced("text", "\n".join(shown)))
            shown = []
        if date != dated:
            parts.append(f"Written {date or 'at an unknown time'}:")
        if led:
            parts.append(_fenced("before", piece.before))
        dated = date
        shown.append(page.text[piece.start : piece.end])
    return "\n".join([*parts, _fenced("text", "\n".join(shown))])


_MARK = re.compile(r"<(?=\s*/?\s*(?:text|before)\b)", re.IGNORECASE)


def _fenced(mark: str, data: str) -> str:
    """The data between its marks, with every mark in it made harmless."""
    return f"<{mark}>\n{_MARK.sub('< ', data)}\n</{mark}>"


def _found(page: _Page, passage: Sequence[_Piece], told: ToldStatement) -> list[Statement]:
    """What is told, with its place in the text; nothing when the quote or the object is not there, or not meant."""
    placed = next((place for place in _places(page, passage, told.quote) if _holds(page, place, told)), None)
    if placed is None:
        return []
    return _statements(page, placed, told)


def _statements(page: _Page, placed: "_Place", told: ToldStatement) -> list[Statement]:
    own, start, end = placed.own, placed.start, placed.end
    quote = page.text[start:end]
    evidence = _evidence_start(page, placed, told)
    around = page.text[max(own.start, start - NEAR) : max(end, placed.spans[-1][1])]
    over = told.over if told.over is not None and _named_in(told.over, around) else None
    when, by = own.valid_from, own.dated_by
    if (since := since_date(quote, when.date()) or _begun(told, when)) is not None:
        when, by = at_midnight(since, page.said.timezone), "header"
    delicate, confided = (
        any(begin < end and evidence < stop for begin, stop in spans) for spans in (page.secret, page.confided)
    )
    found = [
        Statement.of(
            noted,
            strength=_strength(noted, told),
            quote=page.text[evidence:end],
            start=page.bytes[evidence],
            end=page.bytes[end],
            valid_from=when,
            dated_by=by,
            valid_until=_ends(noted, told, when, page.said.timezone),
            over=over or noted.over,
            private=told.private or delicate,
            private_about=(told.private_about or matter_of(quote)) if told.private or delicate else None,
            ranked=max(0, told.ranked or 0) or None,
            confided=confided or not delicate,  # what only the model calls private was told in confidence
        )
        for noted in noted_of(told, quote, over)
    ]
    return [each for each in found if each is not None]


def _begun(told: ToldStatement, written: datetime) -> date | None:
    since = day_of(told.since)
    return since if since is not None and since < written.date() else None


def _ends(noted: Noted, told: ToldStatement, begun: datetime, timezone: str) -> datetime | None:
    """When it is over by its own word. No model ends an allergy."""
    if told.kind == "indifferent" and noted.kind is PreferenceKind.LIKE:
        return begun
    last = day_of(told.until)
    if last is None or last < begun.date() or noted.slot.startswith("allergy:"):
        return None
    return at_midnight(last + timedelta(days=1), timezone)


def _strength(noted: Noted, told: ToldStatement) -> float:
    """A veto's strength is the rules': the model does not decide how hard a limit is."""
    hard = noted.kind in (PreferenceKind.DEALBREAKER, PreferenceKind.FACT, PreferenceKind.RELATION)
    return round(noted.strength if hard else max(0.1, told.strength), 2)


@dataclass(frozen=True, slots=True)
class _Place:
    """Where a quote stands: chars [start, end), and the whole sentences `spans` that it is of, between two others."""

    own: Own
    start: int
    end: int
    spans: Sequence[tuple[int, int]]
    before: tuple[int, int]
    after: tuple[int, int]


def _places(page: _Page, passage: Sequence[_Piece], quote: str) -> Iterator[_Place]:
    """Everywhere the quote stands; line breaks and runs of spaces count as one space."""
    parts = quote.split()
    pattern = re.compile(r"\s+".join(map(re.escape, parts)))
    for piece in passage if parts else ():
        for found in pattern.finditer(page.text, piece.start, piece.end):
            all_of, start, end = piece.sentences, found.start(), found.end()
            first = bisect_right(all_of, start, key=lambda span: span[1])
            last = max(first + 1, bisect_left(all_of, end, key=lambda span: span[0]))
            spans = all_of[first:last] or [(start, end)]
            before = all_of[first - 1] if first else (start, start)
            yield _Place(piece.own, start, end, spans, before, all_of[last] if last < len(all_of) else (end, end))


def _evidence_start(page: _Page, place: _Place, told: ToldStatement) -> int:
    """Where the evidence begins: one sentence earlier where only that one names what "lovely" is said of."""
    start, end = place.before
    named = _named_in(told.object, page.text[start:end]) and not _named_in(
        told.object, page.text[place.start : place.end]
    )
    return start if named and _is_meant(page, place.before) else place.start


def _holds(page: _Page, place: _Place, told: ToldStatement) -> bool:
    """Whether the object is there, and the sentences of the quote mean it: no denial, report, joke or question."""
    if not _named_in(told.object, _up_to(page, place)):
        return False
    meant = [span for span in place.spans if _is_meant(page, span)]
    if not meant or retracts(page.flat[slice(*place.before)], joined=True):
        return False
    negative = told.kind in ("dislike", "refuse", "unskilled", "unavailable")
    quoted = Passage(page.flat, place.start, place.end)
    if is_cut_out(Passage(page.flat, *place.spans[0]), quoted, page.person, negative=negative) or any(
        retracts(page.flat[slice(*span)]) for span in (*place.spans[1:], place.after)
    ):
        return False
    doubtful = [span for span in place.spans if span not in meant and not page.flat[slice(*span)].endswith("?")]
    others = (clause for span in meant for clause in others_clauses(Passage(page.flat, *span), page.person))
    denied = [*doubtful, *((clause.start, clause.end) for clause in others)]
    left = quoted.text
    for start, end in ((max(start, place.start), min(end, place.end)) for start, end in denied):
        if start < end:
            left = left[: start - place.start] + "\x00" * (end - start) + left[end - place.start :]
    return "\x00" not in left or _named_in(told.object, left)


def _up_to(page: _Page, place: _Place) -> str:
    """The quote with what stands near before it, also what its block answers, as far as that was shown."""
    own, first = place.own, max(place.own.start, place.start - NEAR)
    answered = own.before[-BEFORE:] if first == own.start and not HIJACK.search(own.before) else ""
    return f"{answered} {page.text[first : place.end]}"


def _is_meant(page: _Page, span: tuple[int, int]) -> bool:
    sentence = Passage(page.flat, *span)
    short = len(sentence.text) <= LONGEST
    return short and is_meant(sentence) and not tells_of_other(sentence.text, page.person)


def _named_in(thing: str, text: str) -> bool:
    """Whether all words of a thing stand in the text, in any form. Word by word: a slot ends after 200 chars."""
    return set(slot_of(thing).split()) <= {stem for word in text.split() for stem in slot_of(word).split()}


def _without_twice(found: Sequence[Statement]) -> tuple[Statement, ...]:
    kept: dict[tuple[int, PreferenceKind, str], Statement] = {}
    for one in sorted(found, key=lambda one: one.start):
        kept.setdefault((one.start, one.kind, one.slot), one)
    return tuple(kept.values())
