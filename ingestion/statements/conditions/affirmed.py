"""The limits that the owner's replies state, among what else was read in their text."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import islice

from ingestion.statements.conditions.bearers import is_anothers
from ingestion.statements.conditions.replies import FormReply, replies
from ingestion.statements.conditions.restating import restated
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.privacy import confided_spans, matter_of, private_spans
from ingestion.statements.statement import Own, Said, Statement
from parley.language.sentences import ByteOffsets
from parley.preferences import PreferenceKind

_MOST = 200  # replies of one text: each is read by the tagger, and held against all that was found


@dataclass
class Affirmed:
    """`flat`: the text with others' words blanked. `read`: what any text says of the person."""

    text: str
    flat: str
    person: Speaker
    said: Said
    read: Callable[[str, Said], Sequence[Statement]]

    def among(self, found: list[Statement], owned: Sequence[Own]) -> list[Statement]:
        """In the order of the text."""
        given = replies(self.text, self.person, self.said.before if self.said.turn else "")
        for reply in islice((each for each in given if each.sign < 0 or any(restated(each))), _MOST):
            own = next((own for own in owned if own.start <= reply.at < own.end), None)
            if own is not None and "\x00" not in self.flat[reply.at : reply.whole.end]:
                found = self._settled(found, reply, list(self._limits(reply, own)))
        return found

    def _limits(self, reply: FormReply, own: Own) -> Iterator[Statement]:
        """Only limits: a "no" on a form ends no allergy that was told elsewhere."""
        said = Said(at=own.valid_from, by=own.dated_by, timezone=self.said.timezone)
        for told in (each for statement in restated(reply) for each in self.read(statement, said)):
            if told.kind is PreferenceKind.DEALBREAKER and not is_anothers(self.text, reply.whole.start, self.person):
                yield self._placed(told, reply)

    def _placed(self, told: Statement, reply: FormReply) -> Statement:
        """Private as its place in the text is, or as what it states: a bare "yes" may tell of an illness."""
        whole = reply.whole
        hushed, confided = (any(a < whole.end and whole.start < b for a, b in spans) for spans in self._secrets)
        private = hushed or told.private
        place = {"quote": whole.text, "start": self._bytes[whole.start], "end": self._bytes[whole.end]}
        about = told.private_about or (matter_of(whole.text) if private else None)
        secrecy = {"private": private, "private_about": about, "confided": confided or not private}
        return told.model_copy(update=place | secrecy)

    def _settled(self, found: list[Statement], reply: FormReply, limits: Sequence[Statement]) -> list[Statement]:
        """They take the place of what was made of the question's words. After a bare "no" these refuse nothing."""
        start, end = self._bytes[reply.whole.start], self._bytes[reply.whole.end]
        asked, denied = " ".join([reply.asked, "yes ja", *(each.object for each in limits)]).lower(), reply.sign < 0

        def is_mistaken(each: Statement) -> bool:
            named = each.object.lower().partition(" (")[0].partition(":")[0]
            if each.end <= start or end <= each.start or named not in asked:
                return False
            return bool(limits) or (denied and not reply.more and each.kind is PreferenceKind.DEALBREAKER)

        kept = [each for each in found if not is_mistaken(each)]
        for limit in limits:
            if not any(each.slot == limit.slot and start < each.end and each.start < end for each in kept):
                kept.append(limit)
        return sorted(kept, key=lambda each: each.start)

    @cached_property
    def _bytes(self) -> ByteOffsets:
        return ByteOffsets(self.text)

    @cached_property
    def _secrets(self) -> tuple[list[tuple[int, int]], list[tuple[int, int]]]:
        return private_spans(self.text), confided_spans(self.text)
