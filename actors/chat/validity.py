"""Temporal validity of evidence: what was superseded or forgotten is dropped, relative days get their dates.

A statement is overtaken wherever it still stands: on the card, in a message, a file, a memory, a fact of the graph.
The card knows by its slots; of the rest the later sentence is judged beside the earlier one, as examples teach it.
"""

import logging
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta, tzinfo
from functools import lru_cache
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from actors.card.asking import asks
from actors.card.attribution import may_answer_for_owner, sentences
from actors.card.card import CardFold
from actors.card.corrections import fingerprint
from actors.card.supersession import is_overtaken
from actors.chat.corrected import amended, as_corrected
from actors.chat.finding.outline import entry_day
from actors.chat.overtaking import ends, leaves_alone, tells_a_change
from actors.chat.question_context import Asked
from actors.matching.availability import zone_of
from actors.matching.judgements import Judgements, Vector
from actors.matching.similarity import Meaning
from memory.recall.keyword_index import terms
from memory.recall.query import first_person
from parley.errors import RetrievalError
from parley.language.temporal.told_days import told_later
from parley.language.words import words
from parley.preferences import KnownPreference, PreferenceCard, PreferenceKind
from parley.records import Evidence, Fact

log = logging.getLogger(__name__)

SURE, PLAIN = 0.3, 0.9
"""Scores from which what was said later ends what was said before: if it answers the question as well, and anyhow."""

PASSING = 0.3
"""Score from which a sentence is a mood or a moment, and is over the next day."""
_EVENING = timedelta(hours=16)

NEAR = 0.25
"""Cosine below which two sentences are about different things, whatever else is judged of them."""

_ONE_TRAIT, _ONE_MATTER = 0.4, 0.65  # the same in files: of two sentences about oneself, and of any two
_STATEMENT = range(4, 21)  # words
_OF_ONESELF = re.compile(r"(?:\S+ ){0,3}?(?:i|my|we|our|ich|mein\w*|wir|unser\w*)\b")
_IN_UTC = re.compile(r"from ([\d-]{10} [\d:]{5}) to ([\d-]{10} [\d:]{5}) UTC")
_AS_WELL = 0.15
_ANSWERS = 0.55  # cosine beyond which a sentence answers no better: it only repeats the question
_WEIGHED = 40  # of the card's plain statements, the latest: a portrait is drawn from them
_KEPT = (PreferenceKind.DEALBREAKER, PreferenceKind.AVAILABILITY)
"""Only a statement of the same slot ends these: they are vetoes, and no likeness may lift one."""


class DatedSentence(NamedTuple):
    """One sentence: whose, and when it was said. `turn`: its place in a message, whose later sentences correct it."""

    text: str
    whose: str
    at: datetime
    turn: int
    in_file: bool = False


async def as_of_now(asked: Asked, meaning: Meaning, fold: CardFold) -> Asked:
    """The same question on what still holds. Without an embedder, only the card tells what was overtaken.

    A model reads dates itself and is asked about the past too: what files say is left to it, marked by the prompt.
    """
    asked = _unrepeated(_remembered(as_corrected(asked, fold), fold))
    asked, slips = amended(asked)
    ended = _ended_by_slot(asked.card) | {_bare(text): at for text, at in slips.items()}
    plain = [known for known in asked.card.current if known.preference.kind is PreferenceKind.FACT][-_WEIGHED:]
    said = [*_told(asked.evidence), *(_stated(known) for known in plain), *_just_said(asked)]
    kept = {_bare(each.preference.quote) for each in asked.card.current if each.preference.kind in _KEPT}
    judged = [each for each in said if not each.in_file] if asked.showing else _in_question(said)
    later = await _ended_by_meaning(judged, meaning, asked)
    ended = {text: at for text, at in (later | _given_up(said)).items() if text not in kept} | ended
    card = _settled(asked.card, ended)
    return _dated(_without(asked._replace(card=card, replaced=_replaced(said, ended)), ended), fold.undated)


def _in_question(said: Sequence[DatedSentence]) -> list[DatedSentence]:
    """What is worth embedding. Most of a file is not about its person, and is like no sentence of another day."""
    stems, columns = [_stems(each.text) for each in said], dict[str, int]()
    rows = [[columns.setdefault(stem, len(columns)) for stem in some] for some in stems]
    having = np.zeros((len(said), len(columns)), np.float32)
    for row, some in zip(having, rows, strict=True):
        row[some] = 1
    whose, at = _ranks([each.whose for each in said]), _ranks([each.at for each in said])
    shared = ((having @ having.T) * (whose == whose[:, None]) * (at != at[:, None])).max(axis=1, initial=0)
    talked = {stem for each, some in zip(said, stems, strict=True) if not each.in_file for stem in some}
    return [
        each
        for each, some, most in zip(said, stems, shared.tolist(), strict=True)
        if not each.in_file or _is_of_oneself(_bare(each.text)) or some & talked or 2 * most >= len(some)
    ]


def _ranks[T: (str, datetime, tuple[datetime, int])](values: Sequence[T]) -> NDArray[np.intp]:
    """Numbers that are equal, and in order, as the values are."""
    rank = {value: place for place, value in enumerate(sorted(set(values)))}
    return np.array([rank[value] for value in values], np.intp)


def _replaced(said: Sequence[DatedSentence], ended: Mapping[str, datetime]) -> tuple[tuple[datetime, str], ...]:
    return tuple((at, each.text) for each in said if (at := ended.get(_bare(each.text))) and at > each.at)


def _given_up(said: Sequence[DatedSentence]) -> dict[str, datetime]:
    return {
        _bare(before.text): after.at
        for after in said
        if tells_a_change(after.text)
        for before in said
        if before.whose == after.whose and before.at < after.at and ends(after.text, before.text)
    }


def _ended_by_slot(card: PreferenceCard) -> dict[str, datetime]:
    """Bare sentence -> since when the card holds something else, for sentences that state nothing else that holds."""
    holds = {_bare(known.preference.quote) for known in card.preferences if not is_overtaken(known, card)}
    return {
        bare: known.superseded_at
        for known in card.preferences
        if known.superseded_at is not None and (bare := _bare(known.preference.quote)) not in holds
    }


def _remembered(asked: Asked, fold: CardFold) -> Asked:
    """Without what its person asked to forget: the views may still have it."""
    if not fold.forgotten and not fold.silenced:
        return asked
    evidence = [each for each in asked.evidence if each.id.split(":")[0] not in fold.forgotten]
    hushed = {
        bare for each in evidence for part in sentences(each) if fingerprint(bare := _bare(part)) in fold.silenced
    }
    facts = [fact for fact in asked.facts if fact.evidence_id not in fold.forgotten]
    return asked._replace(evidence=list(_cut_out(evidence, dict.fromkeys(hushed, asked.now))), facts=facts)


async def _ended_by_meaning(said: Sequence[DatedSentence], meaning: Meaning, asked: Asked) -> dict[str, datetime]:
    """Bare sentence -> when a later one of the same speaker ended it. Nothing without an embedder that is known."""
    try:
        if (judgements := await meaning.judgements()) is not None:
            question = first_person(asked.question, [asked.card.name])
            vectors = await meaning.vectors([question, *(each.text for each in said)])
            return _judged(said, vectors, judgements, _Question(vectors[question], asked.now))
    except RetrievalError:
        log.warning("the embedder is away: what was overtaken is known by the card alone")
    return {}


def _unrepeated(asked: Asked) -> Asked:
    """Without the same question from another day, which many write without its mark; what states something stays."""
    question = _bare(asked.question)
    if any(_bare(known.preference.quote) == question for known in asked.card.current):
        return asked
    return asked._replace(evidence=[each for each in asked.evidence if _bare(each.quote) != question])


class _Question(NamedTuple):
    vector: Vector
    at: datetime


def _judged(
    said: Sequence[DatedSentence], vectors: Mapping[str, Vector], judgements: Judgements, question: _Question
) -> dict[str, datetime]:
    """Who says a thing again means it: each sentence counts from the last time it was said. A mood ends by itself.

    In doubt, what comes later ends only what it answers about as well: a late bus is no other way to work.
    """
    last = {(each.whose, _bare(each.text)): each for each in sorted(said, key=lambda each: (each.at, each.turn))}
    moods = {key for key, each in last.items() if judgements.passing(vectors[each.text]) >= PASSING}
    moods = {key for key in moods if not last[key].in_file or _is_of_oneself(key[1])}
    ended = {bare: last[whose, bare].at for whose, bare in moods if question.at - last[whose, bare].at > _EVENING}
    lasting = [each for key, each in last.items() if key not in moods]
    if len(lasting) < 2:
        return ended
    rows = np.stack([vectors[each.text] for each in lasting])
    answering = np.minimum(rows @ question.vector, _ANSWERS)
    near, least = rows @ rows.T, np.where([each.in_file for each in lasting], min(_ONE_TRAIT, _ONE_MATTER), NEAR)
    whose, order = _ranks([each.whose for each in lasting]), _ranks([(each.at, each.turn) for each in lasting])
    follows = (whose == whose[:, None]) & (order > order[:, None])
    for old, new in np.argwhere(follows & (near > least)).tolist():
        before, after = lasting[old], lasting[new]
        if after.in_file and not _comparable(_bare(before.text), _bare(after.text), float(near[old, new])):
            continue
        if before.in_file and len(after.text.split()) < 3:  # "Go on." corrects no file
            continue
        bound = SURE if answering[new] > answering[old] - _AS_WELL else PLAIN
        if judgements.overtaken(rows[old], rows[new]) >= bound and not leaves_alone(after.text, before.text):
            ended[_bare(before.text)] = min(after.at, ended.get(_bare(before.text), after.at))
    return ended


def _comparable(before: str, after: str, near: float) -> bool:
    """Whether two bare sentences are statements of one matter, the only kind that the judgement has learned.

    Files are full of other things, and among thousands of pairs one in seven sentences found another that "ended" it.
    """
    own = _is_of_oneself(before) and _is_of_oneself(after)
    if near < (_ONE_TRAIT if own else _ONE_MATTER) or before in after or after in before:
        return False
    return all(len(each.split()) in _STATEMENT for each in (before, after))


@lru_cache(maxsize=20_000)
def _is_of_oneself(bare: str) -> bool:
    return _OF_ONESELF.match(bare) is not None


def _told(found: Iterable[Evidence]) -> Iterable[DatedSentence]:
    """What was stated in the evidence, sentence by sentence; questions state nothing."""
    for evidence in found:
        if evidence.valid_from is None or evidence.whose == "record":
            continue
        whose = "" if may_answer_for_owner(evidence) else evidence.speaker or "?"
        for number, sentence in enumerate(sentences(evidence)):
            if sentence.strip() and not asks(sentence):
                turn = number if evidence.source == "chat" else 0
                yield DatedSentence(sentence, whose, evidence.valid_from, turn, evidence.source_file is not None)


def _just_said(asked: Asked) -> list[DatedSentence]:
    """A message that states something is no evidence for its own answer, but it ends what was so before.

    The card tells whether it states anything: many ask without a question mark.
    """
    message = _bare(asked.question)
    own = asked.asker == asked.card.person and not asked.question.rstrip().endswith("?")
    stated = own and any(_bare(known.preference.quote) in message for known in asked.card.current)
    return [DatedSentence(asked.question, "", asked.now, 0)] if stated else []


def _stated(known: KnownPreference) -> DatedSentence:
    return DatedSentence(
        known.preference.quote, "", known.preference.valid_from, 0, known.preference.source_file is not None
    )


def _settled(card: PreferenceCard, ended: dict[str, datetime]) -> PreferenceCard:
    """The card with what was overtaken marked as such."""
    settled = [
        known.model_copy(update={"superseded_at": ended[bare]})
        if known.superseded_at is None
        and known.preference.kind not in _KEPT
        and (bare := _bare(known.preference.quote)) in ended
        else known
        for known in card.preferences
    ]
    return card.model_copy(update={"preferences": tuple(settled)})


def _without(asked: Asked, ended: dict[str, datetime]) -> Asked:
    """Evidence and facts without the sentences that were overtaken; what says nothing else is left out."""
    gone = {known.evidence_id for known in asked.card.preferences if is_overtaken(known, asked.card)}
    history = _ended_by_slot(asked.card) if asked.showing else {}
    in_files = {bare: at for bare, at in ended.items() if bare not in history}
    held = (each for each in asked.evidence if each.id not in gone)
    evidence = [left for each in held for left in _cut_out([each], in_files if each.source_file else ended)]
    return asked._replace(evidence=evidence, facts=[fact for fact in asked.facts if fact.evidence_id not in gone])


def _cut_out(found: Iterable[Evidence], ended: Mapping[str, datetime]) -> Iterator[Evidence]:
    """Evidence without the sentences that ended after it; none of which nothing is left."""
    for each in found:
        text = each.quote
        for sentence in sentences(each):
            until = ended.get(_bare(sentence))
            if until is not None and (each.valid_from is None or each.valid_from <= until):
                text = text.replace(sentence, "", 1)
        if text == each.quote:
            yield each
        elif _bare(text):
            yield each.model_copy(update={"quote": text.strip()})


def _dated(asked: Asked, undated: Mapping[str, datetime]) -> Asked:
    """Own words with the days they meant. Others' stay as they wrote them, and are told with their date."""
    zone = zone_of(asked.card.timezone)
    today = asked.now.astimezone(zone).date()

    def told(text: str, at: datetime | None, document: str | None) -> str:
        said: date | None = None if at is None or undated.get(document or "") == at else at.astimezone(zone).date()
        return text if said is None else _with_days(text, said, today, document is not None)

    def of_evidence(each: Evidence) -> Evidence:
        if not may_answer_for_owner(each) or (asked.showing and each.source_file):
            return each
        text = told(each.quote, each.valid_from, each.span.document if each.span else None)
        return each if text == each.quote else each.model_copy(update={"quote": text})

    def of_card(known: KnownPreference) -> KnownPreference:
        said = known.preference
        if said.dated_by == "upload" or (asked.showing and said.source_file):
            return known
        new = {name: told(getattr(said, name), said.valid_from, None) for name in ("quote", "object")}
        if new == {"quote": said.quote, "object": said.object}:
            return known
        return known.model_copy(update={"preference": said.model_copy(update=new)})

    def of_fact(fact: Fact) -> Fact:
        busy = fact.attributes.get("kind") == "busy"
        text = _IN_UTC.sub(lambda hit: _local(hit, zone), fact.text, count=1) if busy else fact.text
        return fact.model_copy(update={"text": told(text, fact.valid_at, None)})

    card = asked.card.model_copy(update={"preferences": tuple(map(of_card, asked.card.preferences))})
    return asked._replace(
        card=card,
        evidence=[of_evidence(each) for each in asked.evidence],
        facts=[of_fact(each) for each in asked.facts],
    )


def _local(times: re.Match[str], zone: tzinfo) -> str:
    """The graph knows nobody's zone."""
    start, end = (datetime.fromisoformat(f"{each}Z").astimezone(zone) for each in times.groups())
    return f"from {start:%Y-%m-%d %H:%M} to {end:%Y-%m-%d %H:%M}"


@lru_cache(maxsize=8192)
def _with_days(text: str, said: date, today: date, in_file: bool) -> str:
    """A diary's words count from the day of their entry; above a passage's first entry that day is not known."""
    lines = text.splitlines(keepends=True)
    days = [entry_day(line.strip(), today) for line in lines] if in_file else []
    if not any(days):
        return text if said == today else told_later(text, said)
    day: date | None = None
    for number, own in enumerate(days):
        if (day := own or day) and day != today:
            lines[number] = told_later(lines[number], day)
    return "".join(lines)


@lru_cache(maxsize=20_000)
def _stems(text: str) -> frozenset[str]:
    return frozenset(terms(text))


@lru_cache(maxsize=20_000)
def _bare(text: str) -> str:
    return " ".join(words(text))
