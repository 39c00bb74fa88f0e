"""The offline implementation of `PreferenceExtractor`.

It reads plain statements in English, and allergies and diets in other languages too. Nothing is concluded from any
other sentence: it is reported as unread, and its author is asked to confirm their limits.
"""

import asyncio
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from zoneinfo import ZoneInfo

from pydantic import ValidationError

from ingestion.extraction.entry_dates import find_entry_dates
from ingestion.extraction.privacy import PrivacyFilter
from ingestion.extraction.spans import CharSpan
from offline.extraction.clauses import make_word_set
from offline.extraction.descriptions import SubjectTracker
from offline.extraction.languages import read_other_languages
from offline.extraction.pasted import find_unclear_start
from offline.extraction.segments import LayoutSegment, read_field, split_segments
from offline.extraction.sentences import read_sentence, read_stated_allergies
from offline.extraction.unread import find_unread
from offline.extraction.values import ExtractionContext, Finding, Reading
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, Caution, ExtractedStatement, Extraction, SourceText
from parley.profile.food import Allergy, Diet
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.text.sentences import ByteOffsets
from parley.text.words import split_words

type _SegmentReader = Callable[[LayoutSegment, ExtractionContext], Reading]

_CHANGE_WORDS = make_word_set("anymore more longer again outgrew outgrown grew grown stopped mehr")
_OTHER_DAYS = (timedelta(weeks=-5), timedelta(weeks=5))


class OfflineExtractor:
    """Extracts plain statements with tables, and reports all other sentences as unread."""

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        """Find what the author states about themselves, without an LLM, by `extract_sync` in a worker thread."""
        return await asyncio.to_thread(self.extract_sync, texts, author, known)

    def extract_sync(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        """Find what the author states about themselves, without an LLM.

        Args:
            texts: Texts of any length, oldest first.
            author: Whose statements to find.
            known: The author's current entries, which new statements may supersede.
        """
        return _extract(texts, author, known)


def find_plain_allergies(texts: Sequence[SourceText], author: Author) -> list[ExtractedStatement]:
    """Find the plainly stated allergies, as a check on an LLM. To be safe, a part of a sentence is enough.

    Of a document, only the sentences that begin in its `part` are read.
    """
    found: list[ExtractedStatement] = []
    for index, source in enumerate(texts):
        read = partial(_read_allergies, range(*source.part) if source.part else range(len(source.text)))
        stated = _read_text(source, author, read, set(), {})
        allergies = [(start, end, statement) for start, end, statement in stated if _states_allergy(statement)]
        if not allergies:
            continue

        unclear_start = find_unclear_start(source, author)
        privacy = PrivacyFilter(source.text)
        offsets = ByteOffsets(source.text)
        for start, end, statement in allergies:
            if start < unclear_start:
                marked = privacy.apply(statement, start, end)
                found.append(ExtractedStatement(statement=marked, source=index, start=offsets[start], end=offsets[end]))
    return found


def _states_allergy(statement: Statement) -> bool:
    """Return whether a statement gives an allergy, rather than ending one."""
    return isinstance(statement.value, Allergy) and not statement.is_ending


def _read_segment(segment: LayoutSegment, context: ExtractionContext) -> Reading:
    """Read a form field or a sentence.

    English text after an unknown label is not read, because the label may qualify it.
    """
    field = read_field(segment.label or segment.heading, segment.text, context)
    if field.findings:
        return field

    line = f"{segment.label}: {segment.text}" if segment.label else segment.text
    if findings := read_other_languages(line, context):
        return Reading(findings, is_whole=True)
    return Reading() if segment.label else read_sentence(segment.text, context)


def _read_allergies(wanted: range, segment: LayoutSegment, context: ExtractionContext) -> Reading:
    """Read a `wanted` segment, and add the allergies that any part of it states. Short forms are left to the LLM."""
    if segment.start not in wanted:
        return Reading()

    context = replace(context, is_description=False)
    reading = _read_segment(segment, context)
    if reading.is_whole:
        return reading

    sentence = f"{segment.label}; {segment.text}" if segment.label else segment.text
    allergies = read_other_languages(sentence, context, whole=False) or read_stated_allergies(sentence, context)
    return Reading([*reading.findings, *allergies])


def _extract(texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry]) -> Extraction:
    """Read every segment of the texts, and return the statements with their privacy and byte offsets."""
    extracted: list[ExtractedStatement] = []
    unread: dict[int, list[CharSpan]] = {}
    cautions: set[Caution] = set()
    for index, source in enumerate(texts):
        unclear_start = find_unclear_start(source, author)
        privacy = PrivacyFilter(source.text)
        offsets = ByteOffsets(source.text)
        is_whole: dict[CharSpan, bool] = {}
        for start, end, statement in _read_text(source, author, _read_segment, cautions, is_whole):
            if start >= unclear_start:
                cautions.add("unclear_author")
                continue
            marked = privacy.apply(statement, start, end)
            extracted.append(ExtractedStatement(statement=marked, source=index, start=offsets[start], end=offsets[end]))

        understood = [(start, end) for start, end in is_whole if is_whole[start, end] and start < unclear_start]
        if sentences := list(find_unread(source.text, understood, source.written_at.date())):
            unread[index] = sentences
    return Extraction(statements=link_endings(extracted, texts, known), unread=unread, cautions=frozenset(cautions))


def _read_text(
    source: SourceText, author: Author, read: _SegmentReader, cautions: set[Caution], is_whole: dict[CharSpan, bool]
) -> Iterator[tuple[int, int, Statement]]:
    """Yield (start, end, statement), in characters, for what `read` finds.

    Args:
        cautions: Gets `unknown_date` if an undated text has a relative date.
        is_whole: Gets whether each segment was wholly understood. The cells of a row share one span.
    """
    dates = [] if source.dated_by == "message" else find_entry_dates(source.text, source.written_at, author.timezone)
    subject = SubjectTracker(source, author)
    for segment in split_segments(source, author):
        restated = subject.restate(segment)
        position = bisect_right(dates, segment.start, key=lambda entry: entry[0])
        stated_at = dates[position - 1][1] if position else source.written_at
        dated_by = "header" if position else source.dated_by
        context = ExtractionContext(
            stated_at,
            ZoneInfo(author.timezone),
            source.project,
            dict(author.projects),
            is_description=subject.allows_short_forms(segment),
        )

        read_segment = partial(read, restated)
        try:
            reading = _read_undated(read_segment, context, cautions) if dated_by == "upload" else read_segment(context)
        except ValidationError:  # an endless name or number fits no profile value
            reading = Reading()
        subject.advance(restated, reading)

        state = partial(Statement, origin="offline", stated_at=stated_at, dated_by=dated_by, valid_from=stated_at)
        for finding in dict.fromkeys(reading.findings):
            statement = state(
                value=finding.value,
                quote=source.text[segment.start : segment.end],
                valid_until=stated_at if finding.denied else finding.until,
                supersedes=_list_replaced(finding),
            )
            statement = source.assign_scope(statement, finding.scope, everywhere=finding.everywhere)
            yield segment.start, segment.end, statement

        span = segment.start, segment.end
        is_whole[span] = reading.is_whole and is_whole.get(span, True)


def _list_replaced(finding: Finding) -> tuple[str, ...]:
    """Return the keys of the tastes for the foods that a lasting diet excludes. Other findings replace nothing."""
    if not isinstance(finding.value, Diet) or finding.until or finding.denied:
        return ()
    return tuple(Preference(subject=food, score=0).key for food in finding.value.excludes)


def link_endings(
    found: Sequence[ExtractedStatement], texts: Sequence[SourceText], known: Sequence[Statement]
) -> list[ExtractedStatement]:
    """Make each ending that was `found` in the texts as private as the earlier or `known` value that it ends.

    A denial also ends its value in narrower scopes. It is dropped if it ends nothing and announces no change, unless
    older texts are still to be read.
    """
    earlier = list(known)
    linked: list[ExtractedStatement] = []
    for extracted in found:
        statement = extracted.statement
        ended = [other for other in earlier if other.value == statement.value] if statement.is_ending else []
        if statement.valid_until == statement.stated_at:
            announces_change = not _CHANGE_WORDS.isdisjoint(split_words(statement.quote))
            if not (ended or announces_change or texts[extracted.source].ahead_of_history):
                continue
            statement = statement.replace(supersedes=[other.key for other in ended if other.scope.conditions])
        earlier.append(statement.inherit_privacy(ended))
        linked.append(extracted.replace(statement=earlier[-1]))
    return linked


def _read_undated(
    read: Callable[[ExtractionContext], Reading], context: ExtractionContext, cautions: set[Caution]
) -> Reading:
    """Read a sentence, unless it has a date that depends on when it was written.

    Those are the dates that move both if it is read as older and as newer. "16 March" moves at most one way, to
    another year.

    Args:
        read: Reads the sentence as if it was written at a context's time.
        cautions: Gets `unknown_date` if it has such a date.
    """
    reading = read(context)
    if not (dates := _collect_dates(reading)):
        return reading

    for shift in _OTHER_DAYS:
        dates -= _collect_dates(read(replace(context, written_at=context.written_at + shift)))
    if dates:
        cautions.add("unknown_date")
        return Reading()
    return reading


def _collect_dates(reading: Reading) -> set[date]:
    """Collect the dates on which the findings, or the periods in them, end.

    Only ends count, because "until 3 March" starts on the day of writing.
    """
    ends: list[date | None] = []
    for finding in reading.findings:
        ends.append(finding.until)
        if isinstance(finding.value, Availability):
            ends += [interval.end for interval in finding.value.intervals]
            ends += [recurrence.last_day for recurrence in finding.value.recurrences]
    return set(filter(None, ends))
