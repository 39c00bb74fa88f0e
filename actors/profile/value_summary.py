"""Fold the summary of a person's values.

An LLM may draw on more than it cites. So whenever the person takes anything back, all that it wrote is withdrawn.
"""

from collections.abc import Iterator
from itertools import islice

from pydantic import BaseModel, Field

from actors.profile.citations import cite_decision, cite_entries
from parley.events.base import Event
from parley.events.chat import MessageSent
from parley.events.twin import (
    ChoiceMade,
    Corrected,
    Forgotten,
    PreferenceStated,
    Retracted,
    ValueRejected,
    ValueStated,
    ValuesWritten,
)
from parley.profile.claims import find_earlier_reasons, list_outdated
from parley.profile.entries import Profile, Statement
from parley.profile.tastes import Leaning
from parley.profile.value_summary import MAX_VALUES, ValueStatement
from parley.profile.withheld import fingerprint_sentence, fingerprint_statements, fingerprint_texts

_FIRST_EVIDENCE, _FURTHER_EVIDENCE = 3, 5  # tastes, opinions and reasons, before the value summary is written (again)


class ValueSummaryState(BaseModel):
    """What the journal says of the value summary.

    Attributes:
        written: The LLM's latest version, unless it was withdrawn.
        own: The person's own statements, by journal ID.
        rejected: Fingerprints of the statements that they deleted or rewrote.
        rejected_texts: Their wording, for the writer to avoid. It is withdrawn like a version.
        misread: Fingerprints of the sentences that those cited, which the writer no longer gets.
        epoch: It grows whenever something is taken back. A version that was begun before that is ignored.
        evidence_count: How many tastes, opinions and reasons for choices there have been.
        has_begun: The value summary may have had a statement that is not the person's own.
    """

    written: ValuesWritten | None = None
    own: dict[str, str] = Field(default_factory=dict)
    rejected: frozenset[str] = frozenset()
    rejected_texts: tuple[str, ...] = ()
    misread: frozenset[str] = frozenset()
    epoch: int = 0
    evidence_count: int = 0
    has_begun: bool = False

    @property
    def is_due(self) -> bool:
        """Whether enough evidence has arrived for a new version."""
        if self.written is None:
            return self.evidence_count >= _FIRST_EVIDENCE
        return self.evidence_count >= self.written.evidence_count + _FURTHER_EVIDENCE

    def apply(self, event_id: str, event: Event) -> None:
        """Read the next event of the person's journal."""
        if self._takes_back(event):
            self.written, self.rejected_texts = None, ()
            self.epoch += 1
        match event:
            case ValuesWritten() if event.epoch == self.epoch:
                self.written, self.has_begun = event, True
            case ValueStated():
                self.own[event_id] = event.text
            case ValueRejected():
                self._reject(event)
            case Retracted():
                self.own = {id: text for id, text in self.own.items() if id not in event.ids}
                self.epoch += 1  # A version that is being written may have seen them.
            case PreferenceStated() if isinstance(event.statement.value, Leaning):
                self.evidence_count += 1
                self.has_begun |= _shows_values(event.statement)
            case ChoiceMade() if event.decision.why:
                self.evidence_count += 1
                self.has_begun = True

    def list_statements(self, profile: Profile, forgotten: frozenset[str]) -> tuple[ValueStatement, ...]:
        """Return the person's own statements, then the LLM's or, without those, the reasons that the person gave."""
        own = [
            ValueStatement(id=id, text=text, origin="person") for id, text in self.own.items() if id not in forgotten
        ]
        found = _drop_outdated(self.written, profile) if self.written else _quote_reasons(profile)
        kept = (each for each in found if fingerprint_sentence(each.text) not in self.rejected)
        return (*own, *islice(kept, MAX_VALUES))

    def _takes_back(self, event: Event) -> bool:
        match event:
            case Forgotten():
                return True
            case Corrected():
                return event.change != "confirm"
            case MessageSent():
                return event.role == "person" and event.requests_secrecy
            case PreferenceStated(statement=statement):
                # The writer may have read a file before its extraction, or a secret in other words.
                return statement.private and (statement.span is not None or statement.confidential)
            case Retracted():
                return self.written is not None and not set(event.ids).isdisjoint(self.written.seen)
            case _:
                return False

    def _reject(self, event: ValueRejected) -> None:
        self.rejected |= {event.statement}
        self.misread |= set(event.cited)
        for each in self.written.statements if self.written else ():
            if fingerprint_sentence(each.text) == event.statement:
                self.rejected_texts += (each.text,)


def _drop_outdated(written: ValuesWritten, profile: Profile) -> Iterator[ValueStatement]:
    """A change of mind ends the statements that cite the old view, without waiting for the next version."""
    outdated = fingerprint_statements(list_outdated(profile))
    standing = {entry.id for entry in profile.entries} | profile.decisions.keys()
    for statement in written.statements:
        if any(each.source == "preference" and each.id not in standing for each in statement.evidence):
            continue
        if outdated.isdisjoint(fingerprint_texts(each.quote for each in statement.evidence)):
            yield statement


def _shows_values(statement: Statement) -> bool:
    value = statement.value
    return isinstance(value, Leaning) and bool(statement.reason or value.importance == "high")


def _quote_reasons(profile: Profile) -> Iterator[ValueStatement]:
    """Yield the entries with a reason or a high importance, then the choices with a reason, each newest first."""
    earlier = find_earlier_reasons(profile)
    views = [earlier.get(each.id, each) for each in reversed(profile.current)]
    usable = [each for each in views if not (each.private or each.unused or each.is_narrow)]
    evidence = list(cite_entries(filter(_shows_values, usable)))
    evidence += [
        cite_decision(id, each) for id, each in reversed(profile.decisions.items()) if each.shows_values and each.why
    ]
    for text, cited in {each.quote: each for each in evidence}.items():
        yield ValueStatement(id=cited.id, text=text, origin="quote", evidence=(cited,))
