"""Find the sentences that were not understood but may state a limit, so that their author can be asked."""

import re

from ingestion.extraction.offline.clauses import is_fragment, make_clause, make_word_set, split_clauses
from ingestion.extraction.offline.segments import LayoutSegment
from ingestion.extraction.offline.values import CONDITION_NAME, Reading
from parley.profile.extraction import SourceText
from parley.profile.unread import Unread
from parley.profile.withheld import fingerprint_sentence
from parley.text.foods import find_foods, mentions_allergy, mentions_food_limit
from parley.text.quotation import FIRST_PERSON
from parley.text.words import split_words

_LIMIT_WORD = re.compile(r"\b(?:allerg\w+|intoleran\w+|anaphyla\w+|epi ?pens?|dietary|stairs)\b")
_STATED_IN_QUESTION = re.compile(r"\b(?:i (?:am|have|can|do)|with my)\b")
_NO_LIMIT = re.compile(r"(?:i have )?(?:any )?(?:known |food )?(?:allergies|dietary \w+)")
_NO = make_word_set("no none nope nothing n na nil false nein keine")
_CONTEXT_SENTENCES = 2


class UnreadFinder:
    """Finds the sentences of one text that may state a limit, but were not understood.

    It takes the segments in order, because a sentence is quoted with those that lead up to it.
    """

    def __init__(self, source: SourceText) -> None:
        self._text = source.text
        self._is_tweet = source.is_tweet
        self._before: list[LayoutSegment] = []

    def check(self, segment: LayoutSegment, reading: Reading) -> tuple[int, Unread] | None:
        """Check whether the next segment may state an allergy, diet or access need that its `reading` lacks.

        If so, return the character at which to start quoting, and an `Unread` value. Otherwise return None; a segment
        without findings is remembered as context for the next.
        """
        before = self._before if self._continues(segment) else []
        self._before = []
        is_listed = not reading.is_whole and _may_state_limit(segment, before[-1].text if before else "")

        if is_listed and (not self._is_tweet or (mentions_allergy(segment.text) and FIRST_PERSON.search(segment.text))):
            fingerprint = fingerprint_sentence(f"{segment.label} {segment.text}")
            return [*before, segment][0].start, Unread(fingerprint=fingerprint)
        if not reading.findings:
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
    """Check whether a text has a word for an allergy, a diet or an access need, or a negated "eat" or "drink"."""
    words = " ".join(split_words(text))
    if not words:
        return False
    if _LIMIT_WORD.search(words) or CONDITION_NAME.search(words) or mentions_food_limit(text):
        return True
    return any(token.negated and token.word in ("eat", "drink") for token in make_clause(text).core)
