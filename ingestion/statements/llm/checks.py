"""Whether the text bears out what a model tells of it (pure).

The quote stands in the owner's words, the thing in what was shown, and neither is cut out of a denial, a report or a
joke.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from ingestion.statements.denials import (
    before_question,
    early_ends,
    is_cut_out,
    is_meant,
    may_be_meant,
    others_clauses,
    sounds_against,
)
from ingestion.statements.grammar.non_assertions import HEDGE, IF_I, IRONY, WISH, retracts
from ingestion.statements.grammar.objects import slot_of
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import KIN, tells_of_other
from ingestion.statements.llm.passages import Piece, SourceText, shown
from ingestion.statements.llm.prompt import ToldStatement
from ingestion.statements.structure.speaker_turns import FIRST, is_called
from parley.language.amounts import amounts

_RUN_ON = 200  # chars of a sentence that is many: dictated, or typed without stops
_REACH = 40  # chars around a quote that bear on it there
_FULL_STOP = re.compile(r"\w\.[\s\"\u201c\u201d»«]+$")
_CLAUSES = re.compile(r".*(?:[,;]| and| und) ", re.DOTALL)
_BEFORE_A_QUOTATION = re.compile(r"[^\x00]+(?= (?:and |und |\()[^\x00]*\x00)")
_KIN = re.compile(rf"\b{KIN}\b")
_AROUND_A_SKILL = re.compile(r"^(?:speak\w*|how to) | language$", re.IGNORECASE)
_AGAINST = ("dislike", "refuse", "unskilled", "unavailable")
_OF_TIME = ("available", "unavailable", "ended")
_YEAR = re.compile(r"(?<=[a-z]),? (20\d\d)\b")
_ALIKE = ("'\u2018\u2019", '"\u201c\u201d\u201e', "-\u2013\u2014")  # marks that models copy as one another


@dataclass(frozen=True, slots=True)
class QuotePlace:
    """Where a quote stands: chars [start, end), and the whole sentences `spans` that it is of, between two others."""

    piece: Piece
    start: int
    end: int
    spans: Sequence[tuple[int, int]]
    before: tuple[int, int]
    after: tuple[int, int]


def in_the_texts_words(passage: Sequence[Piece], told: ToldStatement) -> ToldStatement:
    """Without what a model adds of its own accord: "speaking Italian", "Italian (fluent)", an undated text's year."""
    if told.english and told.kind in _OF_TIME and not any(piece.day for piece in passage):
        english = _YEAR.sub(lambda year: year[0] if year[1] in shown(passage) else "", told.english)
        return told.model_copy(update={"english": english})
    if told.kind != "skill":
        return told
    skill = _AROUND_A_SKILL.sub("", told.object)
    return told.model_copy(update={"object": skill if named_in(skill, shown(passage)) else skill.partition(" (")[0]})


def borne_out(passage: Sequence[Piece], told: ToldStatement) -> QuotePlace | None:
    """The first place that says it. Of a quote that runs over several blocks: the part that names the thing."""
    if not named_in(told.object, shown(passage)):
        return None
    places = list(_places(passage, told.quote))
    own = "\n".join(each.page.text[each.start : each.end] for each in passage)
    if not places and (whole := _pattern(told.quote).search(own)):
        lines = map(Passage.whole, re.split(r"\n|(?<=:)\s", whole[0]))
        parts = [sentence.text for line in lines for sentence in line.sentences()]
        parts.sort(key=lambda part: not named_in(told.object, part))
        places = [place for part in parts for place in _places(passage, part)]
    return next((place for place in places if any(_holds(each, told) for each in _with_shorter(place, told))), None)


def _with_shorter(place: QuotePlace, told: ToldStatement) -> Iterator[QuotePlace]:
    """The quote, and each beginning of it that names the thing: what a later clause guesses or asks undoes nothing."""
    yield place
    page = place.piece.page
    for at, (start, stop) in enumerate(place.spans):
        for end in early_ends(Passage(page.flat, start, stop)):
            if end <= place.end and named_in(told.object, page.text[max(start, place.start) : end]):
                yield replace(place, end=end, spans=[*place.spans[:at], (start, end)])


def _pattern(quote: str) -> re.Pattern[str]:
    """Line breaks, letter case, emphasis and the shapes of marks aside."""
    marks = {mark: f"[{alike}]" for alike in _ALIKE for mark in alike}
    spelled = ([marks.get(char) or re.escape(char) for char in word] for word in quote.replace("*", "").split())
    return re.compile(r"[\s*]+".join(map(r"\**".join, spelled)) or "(?!)", re.IGNORECASE)


def _places(passage: Sequence[Piece], quote: str) -> Iterator[QuotePlace]:
    pattern = _pattern(quote)
    for piece in passage:
        for found in pattern.finditer(piece.page.text, piece.start, piece.end):
            all_of, (start, end) = piece.sentences, found.span()
            first = bisect_right(all_of, start, key=lambda span: span[1])
            last = max(first + 1, bisect_left(all_of, end, key=lambda span: span[0]))
            spans = [_bearing(span, found) for span in all_of[first:last] or [(start, end)]]
            before = all_of[first - 1] if first else (start, start)
            yield QuotePlace(piece, start, end, spans, before, all_of[last] if last < len(all_of) else (end, end))


def _bearing(sentence: tuple[int, int], quote: re.Match[str]) -> tuple[int, int]:
    """What of a sentence bears on a quote. Sentences are cut with caution, and run on after "No." or a quotation."""
    (left, right), (start, end) = sentence, quote.span()
    if right - left > _RUN_ON:
        left, right = max(left, start - _REACH), min(right, end + _REACH // 2)
    if _FULL_STOP.search(quote.string, left, start):
        left = start
    return left, min(right, end) if quote[0].endswith(".") else right


def evidence_start(place: QuotePlace, told: ToldStatement) -> int:
    """Where the evidence begins: one sentence earlier where only that one names what "lovely" is said of.

    That of a sentence's second price begins with its clause: two entries of one slot cannot begin at one place.
    """
    page, (start, end) = place.piece.page, place.before
    lead, price, _ = page.text[place.start : place.end].partition(told.object)
    if amounts(price) and (clauses := _CLAUSES.match(lead)) and any(each.is_money for each in amounts(clauses[0])):
        return place.start + clauses.end()
    named = named_in(told.object, page.text[start:end]) and not named_in(
        told.object, page.text[place.start : place.end]
    )
    return start if named and _is_meant(page, place.before) else place.start


def _holds(place: QuotePlace, told: ToldStatement) -> bool:
    """Whether the sentences of the quote mean it. Praise that is a joke tells a dislike, and nothing harder."""
    page = place.piece.page
    quoted = Passage(page.flat, place.start, place.end)
    joke = retracts(page.flat[slice(*place.before)], joined=True) or any(
        retracts(page.flat[slice(*span)]) for span in (*place.spans[1:], place.after)
    )
    if told.kind == "dislike" and (joke or IRONY.search(quoted.text)) and not sounds_against(quoted):
        return "\x00" not in quoted.text
    if told.kind == "dislike" and not joke and _is_owners_irony(place):
        return True
    meant = [span for span in place.spans if _is_meant(page, span)]
    if joke or not meant:
        return False
    sentence = Passage(page.flat, *place.spans[0])
    if is_cut_out(sentence, quoted, page.person, negative=told.kind in _AGAINST):
        return False
    doubtful = [span for span in place.spans if span not in meant and not page.flat[slice(*span)].endswith("?")]
    clauses = (clause for span in meant for clause in others_clauses(Passage(page.flat, *span), page.person))
    others = (_from_its_quotation(clause, page) for clause in clauses)
    left = quoted.text
    for begin, stop in (*doubtful, *((clause.start, clause.end) for clause in others)):
        if (start := max(begin, place.start)) < (end := min(stop, place.end)):
            left = left[: start - place.start] + "\x00" * (end - start) + left[end - place.start :]
    own_verdict = any(_is_left(left, place, span) for span in meant)
    return "\x00" not in left or own_verdict or named_in(told.object, left)


def _from_its_quotation(clause: Passage, page: SourceText) -> Passage:
    """In `I am vegan and still Tom said "..."` the words before the last "and", or a bracket, stay the owner's."""
    if (lead := _BEFORE_A_QUOTATION.match(clause.text)) is None:
        return clause
    end = clause.start + lead.end()
    return clause if any(others_clauses(clause.part(clause.start, end), page.person)) else clause.part(end)


def _is_owners_irony(place: QuotePlace) -> bool:
    """Whether a sentence tells what the owner said, by name and of nobody else, in words that are against nothing.

    Minutes do. A dislike that is read in it is read as irony, so it is no fault that the words are not meant.
    """
    page = place.piece.page
    start, end = place.spans[0][0], place.spans[-1][1]
    own = "|".join(map(re.escape, sorted(page.person.names, key=len, reverse=True)))
    subject = re.search(rf"(?:^\W*|, )(?=[A-Z])(?i:{own}) (?=[a-z])", flat := page.flat[start:end])
    if subject is None or FIRST.search(flat) or sounds_against(Passage.whole(page.text[start:end])):
        return False
    return not (any(map(is_called, re.findall(r"\b[A-Z]\w+", flat[subject.end() :]))) or _KIN.search(flat))


def _is_left(left: str, place: QuotePlace, span: tuple[int, int]) -> bool:
    """Whether a sentence after the first is all the owner's: "Tom says I should try golf. Never."."""
    return span[0] > place.start and "\x00" not in left[span[0] - place.start :]


def _is_meant(page: SourceText, span: tuple[int, int]) -> bool:
    """What only sounds like a question or a dream is the model's to judge: "Would sail daily if I could"."""
    sentence = before_question(Passage(page.flat, *span))
    guessed = (
        HEDGE.search(sentence.norm) or WISH.search(sentence.norm) or IF_I.search(sentence.norm.partition("would")[0])
    )
    meant = is_meant(sentence) or (may_be_meant(sentence) and not guessed)
    return meant and not tells_of_other(sentence.text, page.person)


def named_in(thing: str, text: str) -> bool:
    """Whether all words of a thing stand in the text, in any form. Word by word: a slot ends after 200 chars."""
    thing, text = (each.replace("\u2019", "'") for each in (thing, text))
    stems, letters = {stem for word in text.split() for stem in slot_of(word).split()}, text.lower()
    return all(stem in stems or (len(stem) > 3 and stem in letters) for stem in slot_of(thing).split())
