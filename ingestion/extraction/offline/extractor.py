"""The offline implementation of `PreferenceExtractor`.

It reads plain statements in English, and allergies and diets in other languages too. Nothing is concluded from any
other sentence that mentions an allergy, a diet or access: its author is shown it, and enters what is a limit.
"""

import asyncio
import re
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from itertools import takewhile
from zoneinfo import ZoneInfo

from pydantic import ValidationError

from ingestion.extraction.attribution import refers_to_author
from ingestion.extraction.entry_dates import find_entry_dates
from ingestion.extraction.fields import is_field
from ingestion.extraction.offline.clauses import (
    AUXILIARIES,
    is_fragment,
    make_clause,
    make_word_set,
    split_clauses,
    tokenize,
)
from ingestion.extraction.offline.predicates import read_sentence, read_stated_allergies, split_reason
from ingestion.extraction.offline.segments import LayoutSegment, read_field, split_segments
from ingestion.extraction.offline.values import (
    CONDITION_NAME,
    ExtractionContext,
    Finding,
    join_readings,
    read_conditions,
)
from ingestion.extraction.privacy import PrivacyFilter
from ingestion.speakers.labels import is_about_others, is_person_name
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, Caution, ExtractedStatement, Extraction, SourceText
from parley.profile.food import Allergy, Diet
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.unread import Unread
from parley.profile.withheld import fingerprint_sentence
from parley.text.foods import (
    ALLERGIC,
    BUT,
    DIET,
    ENGLISH,
    FOOD,
    LIST,
    ME,
    MY,
    NOT,
    OTHERS,
    REFUSE,
    SMALL,
    STOP,
    UNKNOWN,
    WITH,
    FoodToken,
    Lexicon,
    detect_restriction_languages,
    find_foods,
    load_lexicons,
    mentions_allergy,
    mentions_food_limit,
)
from parley.text.quotation import FIRST_PERSON
from parley.text.sentences import ByteOffsets
from parley.text.words import fold_text, split_words

_CLAUSE = re.compile(f"(?:[^{STOP}{BUT}{LIST}]|{LIST}(?![{ME}{MY}{OTHERS}{NOT}]))+")
_OWN_DIET = re.compile(f"{ME}[{SMALL}{WITH}{NOT}]*{DIET}")
_ENGLISH_WORDS = (AUXILIARIES - {"am", "do", "was", "will"}) | make_word_set("the and with my allergic allergy you")

_LIMIT_WORD = re.compile(r"\b(?:allerg\w+|intoleran\w+|anaphyla\w+|epi ?pens?|dietary|stairs)\b")
_STATED_IN_QUESTION = re.compile(r"\b(?:i (?:am|have|can|do)|with my)\b")
_NO_LIMIT = re.compile(r"(?:i have )?(?:any )?(?:known |food )?(?:allergies|dietary \w+)")
_NO = make_word_set("no none nope nothing n na nil false nein keine")
_CONTEXT_SENTENCES = 2

type _SegmentReader = Callable[[LayoutSegment, ExtractionContext], list[Finding]]

_CHANGE_WORDS = make_word_set("anymore more longer again outgrew outgrown grew grown stopped mehr")
_FIRST_PERSON_VERBS = {"is": "am", "isn't": "am not", "has": "have", "does": "do", "doesn't": "don't", "was": "was"}
_OTHER_DAYS = (timedelta(weeks=-5), timedelta(weeks=5))
_LEAD_IN = re.compile(r"\s*(?P<lead>[^\n]{1,300}?(?::|\?[^\n]{0,100}\n))[ \r]*\n\s*(?![\s*•-]|\d+[.)] )")
_INLINE_LEAD_IN = re.compile(r"[^\n:.!]{1,120}: ")
_ENDING = re.compile(r"\n\n.*\?\Z|(?:,\r?\n|\n(?:\u2014|\u2013|--) ?)\w+(?: \w+)?\Z")  # A request or a signature.
_MAX_HEADING_WORDS = 6


def _read_other_languages(sentence: str, context: ExtractionContext, *, whole: bool = True) -> list[Finding]:
    """Read allergies and diets from a non-English sentence such as "Soy alérgica a los cacahuetes".

    Args:
        whole: Read it only if the lexicon knows every word, and every clause states something.
    """
    plain = fold_text(sentence)
    if any(token.word in _ENGLISH_WORDS for token in tokenize(plain)):
        return []

    # Close relatives such as Spanish and Portuguese can know equally many of the words.
    codes = takewhile(lambda code: code != ENGLISH, detect_restriction_languages(plain))
    lexicons = [load_lexicons()[code] for code in codes]
    candidates = [(lexicon, lexicon.tokenise(plain)) for lexicon in lexicons]
    unknown = [sum(token.role == UNKNOWN for token in tokens) for _, tokens in candidates]

    for (lexicon, tokens), count in zip(candidates, unknown, strict=True):
        if count == (0 if whole else min(unknown)):
            clauses = _read_clauses(lexicon, tokens, sentence, context)
            findings = join_readings(clauses) if whole else [finding for clause in clauses for finding in clause]
            if findings:
                return findings
    return []


def _read_clauses(
    lexicon: Lexicon, tokens: Sequence[FoodToken], sentence: str, context: ExtractionContext
) -> list[list[Finding]]:
    """Return what each clause states. A question and the past state nothing."""
    plain = fold_text(sentence)
    if any(phrase in plain for phrase in lexicon.once) and not any(phrase in plain for phrase in lexicon.still):
        return []

    roles = "".join(token.role for token in tokens)
    has_exception = not lexicon.instead.isdisjoint(plain.split())
    return [
        list(_read_clause(tokens[slice(*clause.span())], sentence, context, has_exception=has_exception))
        for clause in _CLAUSE.finditer(roles.rpartition(LIST)[0] if plain.endswith("?") else roles)
    ]


def _read_clause(
    tokens: Sequence[FoodToken], sentence: str, context: ExtractionContext, *, has_exception: bool
) -> Iterator[Finding]:
    """Yield the allergies and diets that a non-English clause states or denies about its author."""
    roles = "".join(token.role for token in tokens)
    is_own = ME in roles or any(token.own for token in tokens)
    if OTHERS in roles.partition(ME)[0] or (MY + UNKNOWN in roles and not is_own):
        return

    foods = [token.names[0] for token in tokens if token.role == FOOD]
    is_denied = NOT in roles
    if ALLERGIC in roles and foods:
        is_unclear = OTHERS in roles or (is_denied and (has_exception or LIST in roles))
        is_unclear |= not is_denied and f"{SMALL}{UNKNOWN}{WITH}{FOOD}" in roles  # "I have a son with a nut allergy"
        omits_subject = UNKNOWN not in roles or sentence[0] > "\u0900"  # most Asian languages omit "I"
        if not is_unclear and (is_own or omits_subject):
            yield from (Finding(Allergy(allergen=food), is_denied) for food in foods)
    elif REFUSE in roles and is_own:
        yield from (Finding(Diet(excludes=(food,))) for food in foods)

    for token in tokens:
        if token.role == DIET and (token.own or _OWN_DIET.search(roles)):
            is_diet_denied = NOT in roles.partition(DIET)[0]
            for found in read_conditions(token.names[0], context):
                yield Finding(found.value, is_diet_denied)


class UnreadFinder:
    """Finds the sentences of one text that may state a limit, but were not understood.

    It takes the segments in order, because a sentence is quoted with those that lead up to it.
    """

    def __init__(self, source: SourceText) -> None:
        self._text = source.text
        self._is_tweet = source.is_tweet
        self._before: list[LayoutSegment] = []

    def check(self, segment: LayoutSegment, findings: Sequence[Finding]) -> tuple[int, Unread] | None:
        """Take the next segment with its findings. If it is unread, return its quote's start and its value."""
        before = self._before if self._continues(segment) else []
        self._before = []
        if findings:  # Only its reason may be left.
            has_limit = any(finding.value.is_hard for finding in findings)
            is_listed = not has_limit and _mentions_limit(split_reason(segment.text)[1])
        else:
            is_listed = _may_state_limit(segment, before[-1].text if before else "")

        if is_listed and (not self._is_tweet or (mentions_allergy(segment.text) and FIRST_PERSON.search(segment.text))):
            fingerprint = fingerprint_sentence(f"{segment.label} {segment.text}")
            return [*before, segment][0].start, Unread(fingerprint=fingerprint)
        if not findings:
            self._before = [*before, segment][-_CONTEXT_SENTENCES:]
        return None

    def _continues(self, segment: LayoutSegment) -> bool:
        """Check whether a segment follows the last one directly: in its paragraph, or as the answer to it."""
        if not self._before or self._before[-1].end > segment.start:
            return False
        last = self._before[-1]
        gap = self._text[last.end : segment.start]
        return not gap.strip() and (gap.count("\n") < 2 or last.text.endswith("?"))


def _may_state_limit(segment: LayoutSegment, previous: str) -> bool:
    """Return whether a segment that was not understood may state an allergy, a diet or an access need.

    A mere question states nothing, and neither does "none". A short answer counts with what it answers.
    """
    text = segment.text
    if not (words := split_words(text)):
        return False

    clauses = split_clauses(text)
    if text.endswith("?") and clauses:
        last = clauses.pop()
        if _STATED_IN_QUESTION.search(" ".join(token.word for token in last.tokens)):
            clauses.append(last)
        return any(_mentions_limit(clause.text) for clause in clauses)

    if len(clauses) == 1 and _NO_LIMIT.fullmatch(clauses[0].normalized.removeprefix("no ")):
        return False
    if _mentions_limit(text):
        return True

    if words[0] in _NO and not find_foods(text):
        return False
    prompts = [segment.heading, previous if previous.endswith("?") else ""]
    return _mentions_limit(segment.label) or (any(map(_mentions_limit, prompts)) and is_fragment(text))


def _mentions_limit(text: str) -> bool:
    """Check for a word of the tables for an allergy, a diet or an access need, or for "not eat"."""
    words = " ".join(split_words(text))
    if not words:
        return False
    if _LIMIT_WORD.search(words) or CONDITION_NAME.search(words) or mentions_food_limit(text):
        return True
    return any(token.negated and token.word in ("eat", "drink") for token in make_clause(text).core)


class OfflineExtractor:
    """Extracts plain statements with tables, and marks the other sentences that may state a limit as `Unread`."""

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        """Run `extract_sync` in a worker thread."""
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
        return _extract(texts, author, known, _read_whole)


def find_plain_allergies(texts: Sequence[SourceText], author: Author) -> list[ExtractedStatement]:
    """Find the plainly stated allergies, as a check on an LLM. To be safe, a part of a sentence is enough."""
    extracted = _extract(texts, author, (), _read_allergies).statements
    return [
        found for found in extracted if isinstance(found.statement.value, Allergy) and not found.statement.is_ending
    ]


def _read_whole(segment: LayoutSegment, context: ExtractionContext) -> list[Finding]:
    """Read the field of a form, or a sentence in English or another language. Any other label may qualify it."""
    if findings := read_field(segment.label or segment.heading, segment.text, context):
        return findings
    if segment.label:
        return _read_other_languages(f"{segment.label}: {segment.text}", context)
    return _read_other_languages(segment.text, context) or read_sentence(segment.text, context)


def _read_allergies(segment: LayoutSegment, context: ExtractionContext) -> list[Finding]:
    """Read a segment whole or, failing that, take the allergies that any part of it states."""
    sentence = f"{segment.label}; {segment.text}" if segment.label else segment.text
    return (
        _read_whole(segment, context)
        or _read_other_languages(sentence, context, whole=False)
        or read_stated_allergies(sentence, context)
    )


def _extract(
    texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry], read: _SegmentReader
) -> Extraction:
    """Apply `read` to every segment of the texts, and return the statements with their privacy and byte offsets."""
    extracted: list[ExtractedStatement] = []
    cautions: set[Caution] = set()
    for index, source in enumerate(texts):
        unclear_start = _find_unclear_start(source, author)
        privacy = PrivacyFilter(source.text)
        offsets = ByteOffsets(source.text)
        for start, end, statement in _read_text(source, author, read, cautions):
            if start >= unclear_start:
                cautions.add("unclear_author")
                continue
            marked = privacy.apply(statement, start, end)
            extracted.append(ExtractedStatement(statement=marked, source=index, start=offsets[start], end=offsets[end]))
    return Extraction(statements=link_endings(extracted, texts, known), cautions=frozenset(cautions))


def _read_text(
    source: SourceText, author: Author, read: _SegmentReader, cautions: set[Caution]
) -> Iterator[tuple[int, int, Statement]]:
    """Yield each statement with the characters [start, end) of its quote."""
    dates = [] if source.dated_by == "message" else find_entry_dates(source.text, source.written_at, author.timezone)
    unread = UnreadFinder(source)
    for segment in split_segments(source, author):
        restated = _restate_third_person(segment.text, author)
        position = bisect_right(dates, segment.start, key=lambda entry: entry[0])
        stated_at = dates[position - 1][1] if position else source.written_at
        dated_by = "header" if position else source.dated_by
        context = ExtractionContext(stated_at, ZoneInfo(author.timezone), source.project, dict(author.projects))

        read_segment = partial(read, segment._replace(text=restated or segment.text))
        try:
            findings = _read_undated(read_segment, context, cautions) if dated_by == "upload" else read_segment(context)
        except ValidationError:  # an endless name or number fits no profile value
            findings = []

        state = partial(Statement, origin="offline", stated_at=stated_at, dated_by=dated_by, valid_from=stated_at)
        for finding in dict.fromkeys(findings):
            statement = state(
                value=finding.value,
                quote=source.text[segment.start : segment.end],
                valid_until=stated_at if finding.denied else finding.until,
                supersedes=_list_replaced(finding),
            )
            statement = source.assign_scope(statement, finding.scope, everywhere=finding.everywhere)
            yield segment.start, segment.end, statement

        if passage := unread.check(segment, findings):
            start, value = passage
            yield start, segment.end, state(value=value, quote=source.text[start : segment.end])


def _restate_third_person(sentence: str, author: Author) -> str | None:
    """Turn "Ana loves jazz" into "I love jazz" if Ana is the author."""
    for name in sorted(author.names, key=len, reverse=True):
        if sentence.lower().startswith(f"{name} ") and sentence[0].isupper():
            verb, _, rest = sentence[len(name) + 1 :].partition(" ")
            return f"I {_FIRST_PERSON_VERBS.get(verb, verb.removesuffix('s'))} {rest}" if verb.islower() else None
    return None


def _list_replaced(finding: Finding) -> tuple[str, ...]:
    """Return the keys of the entries that a finding replaces.

    Giving up a food for good ends an earlier taste for it.
    """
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
    read: Callable[[ExtractionContext], list[Finding]], context: ExtractionContext, cautions: set[Caution]
) -> list[Finding]:
    """Read a sentence, unless it has a date that depends on when it was written.

    Those are the dates that move both if it is read as older and as newer. "16 March" moves at most one way, to
    another year.

    Args:
        read: Reads the sentence as if it was written at a context's time.
        cautions: Gets `unknown_date` if it has such a date.
    """
    findings = read(context)
    if not (dates := _collect_dates(findings)):
        return findings

    for shift in _OTHER_DAYS:
        dates -= _collect_dates(read(replace(context, written_at=context.written_at + shift)))
    if dates:
        cautions.add("unknown_date")
        return []
    return findings


def _collect_dates(findings: list[Finding]) -> set[date]:
    """Collect the dates on which the findings, or the periods in them, end.

    Only ends count, because "until 3 March" starts on the day of writing.
    """
    ends: list[date | None] = []
    for finding in findings:
        ends.append(finding.until)
        if isinstance(finding.value, Availability):
            ends += [interval.end for interval in finding.value.intervals]
            ends += [recurrence.last_day for recurrence in finding.value.recurrences]
    return set(filter(None, ends))


# --- Recognise layouts in which only the meaning tells whose words a text holds. An LLM decides these cases. The
# offline extractor records nothing from them, and says so.


def _find_unclear_start(source: SourceText, author: Author) -> int:
    """Return the character offset from which a prompt may be pasted, or its length if there is no such sign.

    The signs are prose below a request, prose beside a request that names another person, and their signature.
    """
    text = source.text
    if not (source.to_twin or source.to_assistant):
        return len(text)
    if (match := _LEAD_IN.match(text)) and not _is_own_heading(match["lead"].strip()):
        return match.end()
    beside = (match[0] for match in (_INLINE_LEAD_IN.match(text), _ENDING.search(text.rstrip())) if match)
    return 0 if any(_names_another(words, author) for words in beside) else len(text)


def _is_own_heading(lead: str) -> bool:
    """Return True for a heading such as "Allergies:" or "A few things about me:"."""
    words = lead.rstrip(":?").split()
    if len(words) > _MAX_HEADING_WORDS or is_about_others(lead) or any(map(is_person_name, filter(str.istitle, words))):
        return False
    return lead.endswith(":") and bool(is_field(lead[:-1]) or FIRST_PERSON.search(lead))


def _names_another(text: str, author: Author) -> bool:
    """Return whether a text has the name of a person other than the author."""
    names = (word for word in text.split() if word[0].isupper() and is_person_name(word))
    return any(not refers_to_author(name, author) for name in names)
