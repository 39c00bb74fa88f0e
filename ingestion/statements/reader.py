"""What a text says about its owner, without a language model: kinds, objects, polarity, strength, since when.

Structure is read by rule, sentences by the tagger; what must not be missed in them by rule too (`certainties`).
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from typing import Self

from ingestion.statements.allergies import beside, is_anothers_condition, plainly_said
from ingestion.statements.certainties import read_certain
from ingestion.statements.conditions.affirmed import Affirmed
from ingestion.statements.conditions.bearers import is_not_theirs
from ingestion.statements.denials import (
    before_question,
    is_denied_condition,
    is_meant,
    others_clauses,
    stated_condition,
)
from ingestion.statements.endings import Endings
from ingestion.statements.grammar.coreference import as_owner
from ingestion.statements.grammar.english import plain
from ingestion.statements.grammar.non_assertions import HIJACK, PERSONAL, retracts, without_quotations, without_struck
from ingestion.statements.grammar.noted import Noted
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.schedules import read_schedule
from ingestion.statements.grammar.speakers import Speaker, tells_of_other
from ingestion.statements.merge import is_bygone, is_looked_back_on, together, with_schedule
from ingestion.statements.privacy import confided_spans, matter_of, private_spans
from ingestion.statements.provenance.entries import Dated, EntryDates
from ingestion.statements.statement import Own, Said, Statement
from ingestion.statements.structure.attribution import Authors
from ingestion.statements.structure.interviews import read_answer
from ingestion.statements.structure.lists import DOES_NOT_APPLY, read_entry, read_item, read_pairs
from ingestion.statements.structure.sections import MIXED, grade_in, is_caption, is_next_question, is_title, section_of
from ingestion.statements.structure.speaker_turns import is_about_owner, is_called
from ingestion.statements.structure.tables import cells_of, read_row
from ingestion.statements.tagger import LONGEST, SentenceInContext, wishes, worth_asking
from parley.language.sentences import UNDER, Block, BlockKind, ByteOffsets, blocks
from parley.language.temporal.dates import read_days
from parley.language.temporal.written_dates import at_midnight, since_date
from parley.preferences import PreferenceKind


def own_words(text: str, person: Speaker, said: Said) -> list[Own]:
    """The blocks of a text that its owner wrote or said, in order; none that gives orders to whatever reads it."""
    return _Reader(text, person, said).attributed().harmless


def others_and_entries(
    text: str, person: Speaker, said: Said
) -> tuple[list[tuple[int, int]], list[tuple[int, datetime]]]:
    """Chars [start, end) where somebody else speaks; and where an entry of another day begins, with its date."""
    reader = _Reader(text, person, said).attributed()
    return reader.authors.others, reader.days.entries


def statements(text: str, person: Speaker, said: Said) -> list[Statement]:
    """Everything the text says about `person`, in order. Pure: same text, same statements."""
    reader = _Reader(text, person, said)
    affirmed = Affirmed(text, reader.flat, person, said, lambda told, when: _Reader(told, person, when).read())
    return affirmed.among(reader.read(), reader.harmless)


@dataclass(slots=True)
class _Section:
    """What the blocks below a heading are."""

    title: str = ""
    level: int = 0


def _quiet(flat: str, parts: Sequence[Block]) -> str:
    """The flattened text with other people's quoted words blanked, block by block, char for char."""
    pieces: list[str] = []
    position = 0
    for block in parts:
        pieces += [flat[position : block.start], without_quotations(flat[block.start : block.end])]
        position = block.end
    return "".join([*pieces, flat[position:]])


class _Reader:
    """Walks the blocks of one text and keeps what earlier blocks mean for later ones: section, date, speaker."""

    def __init__(self, text: str, person: Speaker, said: Said) -> None:
        self.text = text
        self.blocks = blocks(text)
        self.flat = _quiet(plain(without_struck(text)), self.blocks)
        self.person = person
        self.said = said
        self.bytes = ByteOffsets(text)
        self.section = self.outer = _Section()
        self.days = EntryDates(text, said)
        self.own: list[Own] = []
        self.asked: list[tuple[SentenceInContext, Dated]] = []
        self.needs: list[tuple[Noted, Dated]] = []  # allergies and diets, which rest on no tagger
        self.before = said.before  # the line before the block at hand, whoever wrote it
        self.authors = Authors(text, self.flat, person, letters=not said.turn, hearsay=said.hearsay)
        self.head: list[Passage] = []  # of the table at hand
        self.last = said.before  # the same for the next block
        self.lead, self.led = "", BlockKind.ITEM  # what introduces the list at hand, and what that is made of
        self.endings = Endings(person)
        self.third = is_about_owner(text, person)
        self.named = False  # the text speaks of its owner in the third person: "she" may be the owner

    def attributed(self) -> Self:
        """Settle whose each block is and of which day, and read none."""
        for block in self.blocks:
            self._settle(block)
        return self

    @property
    def harmless(self) -> list[Own]:
        return [own for own in self.own if not HIJACK.search(self.flat, own.start, own.end)]

    def read(self) -> list[Statement]:
        found: list[Statement] = []
        seen: set[tuple[int, str, str]] = set()
        once: set[tuple[str, str]] = set()
        told = self._noted()
        for noted, dated in beside(self.needs, told):
            said, thing = self.flat[noted.start : noted.end], noted.object
            if noted.polarity and (is_denied_condition(said, thing) or is_anothers_condition(said, thing, self.person)):
                continue
            if noted.kind is PreferenceKind.DEALBREAKER and is_not_theirs(self.text, noted.start, thing, self.person):
                continue
            if (statement := self._found(noted, dated)) is None:
                continue
            key = (statement.start, statement.kind, statement.slot)
            repeated = (statement.kind, statement.slot)
            if key in seen or (statement.kind is PreferenceKind.RELATION and repeated in once):
                continue
            seen.add(key)
            once.add(repeated)
            found.append(statement)
        return found

    def _noted(self) -> list[tuple[Noted, Dated]]:
        """What the structure notes block by block, and what the sentences that it hands on say."""
        found = [(noted, self.dated) for block in self.blocks for noted in self._read_block(block)]
        asked = [each for each, _ in self.asked]
        told = (wishes(asked, self.person, addressed=self.said.turn) if asked else None) or [[] for _ in asked]
        for (each, dated), heard in zip(self.asked, told, strict=True):
            stated = stated_condition(before_question(each.sentence))
            certain = read_certain(stated, self.person, pronouns=each.pronouns)
            if certain and not (is_meant(stated) and worth_asking(stated.text, self.person, named=each.pronouns)):
                certain = []
            noted = together(each, certain, heard) if certain or heard else []
            if (
                (schedule := read_schedule(stated))
                and is_meant(stated)
                and not any(others_clauses(stated, self.person))
            ):
                noted = with_schedule(noted, schedule)
                certain = schedule if certain else []
            noted = self.endings.hear(each.sentence, noted, dated[0], lambda said: _overlaps(self._confided, said))
            found += [(one, dated) for one in noted if one in certain or not is_bygone(one, dated[0].date())]
        found = [(one, dated) for one, dated in found if not is_looked_back_on(one, self.flat, dated[0].date())]
        return sorted(found, key=lambda pair: pair[0].start)

    def _read_block(self, block: Block) -> Iterator[Noted]:
        if (start := self._settle(block)) is not None:
            yield from self._own(block.kind, start > block.start, Passage(self.flat, start, block.end, block.line))

    def _settle(self, block: Block) -> int | None:
        """Where the owner's words begin in it, if any. Headings, dates and speakers change what later blocks mean."""
        if block.kind in (BlockKind.CODE, BlockKind.QUOTE):
            self.authors.quoted(block)
            return None
        line = self.flat[block.start : block.end]
        self._follow_lead(block, line)
        if block.kind is not BlockKind.ROW:
            self.head = []
        if (post := self.authors.posted(block)) is not None:
            self.days.posted(post)
        if not self.authors.heads_post(block) and self._heads(block, line):
            return None
        if block.kind is BlockKind.ITEM and UNDER + block.level <= self.section.level:
            self.section = self.outer  # the next item after one that had a list of its own
        start, owned = self.authors.owns(block)
        self.before, self.last = self.lead or self.last, line[-200:]
        if not owned:
            return None
        self._keep(block.line if block.kind is BlockKind.ITEM and start == block.start else start, block.end)
        return start

    def _heads(self, block: Block, line: str) -> bool:
        """Take a date or a heading. True when the block is nothing else."""
        listing = self._lists_times() or bool(self.lead)
        if self.days.take(block, line, lists_times=listing) or grade_in(line, self.section.title) == len(line):
            return True
        if not self.section.level and self.last != self.section.title and is_next_question(self.text, block):
            self.section = self.outer = _Section()
        captioned = self.section.title and is_caption(self.text, block, line)
        if not (block.kind is BlockKind.HEADING or is_title(block, line) or captioned):
            return False
        if self.section.level < UNDER:
            self.outer = self.section
        self.section, self.last = _Section(line, block.level), line
        if self.authors.heading(block, line):
            self._keep(block.start, block.end)
        return True

    def _follow_lead(self, block: Block, line: str) -> None:
        """ "I'm allergic to these:" stands before each of the items, or of the short lines, that end it."""
        if self.last.rstrip("*_").endswith(":") and PERSONAL.search(self.last):
            self.lead, self.led = self.last, block.kind
        apart = self.text.endswith(("\n\n", "\n\r\n"), 0, block.line) or len(line) > 40 or PERSONAL.search(line)
        if block.kind is not self.led or (apart and block.kind is not BlockKind.ITEM):
            self.lead = ""

    def _keep(self, start: int, end: int) -> None:
        self.own.append(Own(start=start, end=end, valid_from=self.dated[0], dated_by=self.dated[1]))

    def _own(self, kind: BlockKind, spoken: bool, block: Passage) -> Iterator[Noted]:
        """What a block notes that is the owner's; nothing where it gives orders to a machine.

        `spoken`: a name stood before it.
        """
        if HIJACK.search(block.text) or DOES_NOT_APPLY.fullmatch(block.text):
            return
        self.needs += [(need, self.dated) for need in plainly_said(block, self.person)]
        if grade := grade_in(block.text, self.section.title):
            kind, block = BlockKind.ITEM, block.part(block.start + grade)
        if (kind is BlockKind.ENTRY and not spoken) or self._is_keyed(kind, block.text):
            noted = read_entry(block, self._ask)
            yield from self._prose(kind, block) if noted is None else noted
            return
        section = section_of(self.section.title) if self.section.title else None
        if kind in (BlockKind.PARAGRAPH, BlockKind.ITEM) and not self.said.turn:
            answers = read_answer(block, section, self._ask)
            if answers is not None:
                yield from answers
                return
        if kind is BlockKind.ROW:
            self.head = self.head or cells_of(block)
            yield from read_row(block, section, self.head, self.person)
            return
        listed = section is not None and section is not MIXED
        if kind is BlockKind.ITEM or listed:
            noted = read_item(block, self.section.title if listed else "", self._ask)
            if noted is not None:
                yield from noted
                return
        yield from self._prose(kind, block)

    def _ask(self, sentence: Passage, before: str | None = None, lead: str = "") -> None:
        """Let the tagger read this too. `before`: the sentence before it in its block."""
        if not 1 < len(sentence.text) <= LONGEST or not any(map(str.isalpha, sentence.text)):
            return
        context = self.before if before is None else before
        follows = before is not None and self._goes_on(sentence)
        self.asked.append((SentenceInContext(sentence, context, lead, self.named, follows), self.dated))

    def _goes_on(self, sentence: Passage) -> bool:
        """Whether it may be read together with the last one: a verdict in confidence colours nothing that is open."""
        last = self.asked[-1][0].sentence if self.asked else None
        if last is None or self.flat[last.end : sentence.start].strip():
            return False
        return _overlaps(self._confided, last) == _overlaps(self._confided, sentence)

    def _is_keyed(self, kind: BlockKind, line: str) -> bool:
        """An item that brings its own key: "- must have: a balcony"."""
        key, colon, value = line.partition(": ")
        keyed = kind is BlockKind.ITEM and bool(colon and value.strip()) and len(key) < 40
        return keyed and section_of(key) not in (None, MIXED)

    def _prose(self, kind: BlockKind, block: Passage) -> Iterator[Noted]:
        spoken = list(block.sentences())
        for number, sentence in enumerate(spoken):
            following = spoken[number + 1].text if number + 1 < len(spoken) else ""
            before = spoken[number - 1].text if number else ""
            if retracts(following) or retracts(before, joined=True) or tells_of_other(sentence.text, self.person):
                continue
            if keyed := self._keyed_sentence(sentence) or read_pairs(sentence):
                yield from keyed
                continue
            lead = "- " if kind is BlockKind.ITEM and not number else ""
            self._ask(sentence, before if number else None, lead)
            self.named = self.third and self._is_named(sentence)

    def _is_named(self, sentence: Passage) -> bool:
        """Whether "she" after a sentence means the owner: it names them, or nobody new."""
        if not (self.named or any(name in sentence.text.lower() for name in self.person.names)):
            return False
        _, named = as_owner(sentence.words, self.person, pronouns=False)
        first = sentence.words[0].raw if sentence.words else ""
        return named or (self.named and not (first[:1].isupper() and first.isalpha() and is_called(first)))

    def _keyed_sentence(self, sentence: Passage) -> list[Noted] | None:
        """A sentence inside a paragraph that is a line of a form: "Loves: Bach, cold brew."; None for any other."""
        key, colon, value = sentence.text.partition(": ")
        if not (colon and value.strip()) or len(key) > 40 or section_of(key) in (None, MIXED):
            return None
        return read_entry(sentence, self._ask)

    @property
    def dated(self) -> Dated:
        return self.days.dated

    def _lists_times(self) -> bool:
        """Below "Not available" a date is no heading of what follows."""
        attitude = section_of(self.section.title) if self.section.title else None
        return attitude is not None and attitude.axis == "availability"

    def _found(self, noted: Noted, dated: Dated) -> Statement | None:
        when, by = self._when(noted, dated)
        return Statement.of(
            noted,
            strength=round(noted.strength, 2),
            quote=self.text[noted.start : noted.end],
            start=self.bytes[noted.start],
            end=self.bytes[noted.end],
            valid_from=when,
            written_at=None if when == dated[0] else dated[0],
            valid_until=self.endings.of(noted, self.flat[noted.start : noted.end], dated[0]),
            dated_by=by,
            private=(private := _overlaps(self._private, noted)),
            private_about=matter_of(self.flat[noted.start : noted.end]) if private else None,
            confided=not private or _overlaps(self._confided, noted),
        )

    @cached_property
    def _private(self) -> list[tuple[int, int]]:
        return private_spans(self.text)

    @cached_property
    def _confided(self) -> list[tuple[int, int]]:
        return confided_spans(self.text) if self._private else []

    def _when(self, noted: Noted, dated: Dated) -> Dated:
        when, by = dated
        if noted.kind is PreferenceKind.AVAILABILITY and read_days(noted.object, when.date())[0]:
            return dated  # "away from 8 January to 12 January" is the time itself, and still to come
        since: date | datetime | None = since_date(self.flat[noted.start : noted.end], when.date())
        return (at_midnight(since, self.said.timezone), "header") if since is not None else (when, by)


def _overlaps(spans: Sequence[tuple[int, int]], noted: Noted | Passage) -> bool:
    """Whether one of the spans, which are in order and apart from each other, reaches into what was said."""
    last = bisect_left(spans, (noted.end, 0)) - 1
    return last >= 0 and spans[last][1] > noted.start


__all__ = ["Own", "Said", "Speaker", "Statement", "others_and_entries", "own_words", "statements"]
