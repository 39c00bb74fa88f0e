"""Gather the evidence for a new version of the value summary, and build its event."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from functools import partial
from typing import NamedTuple

from actors.profile.citations import cite_decision, cite_entries
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.prompts import MAX_NEW_VALUES, VALUE_SUMMARY_PROMPT
from actors.rating.passages import LoadNamespace, retrieve_passages
from parley.events.twin import ValuesWritten
from parley.identity import derive_event_id, twin_address
from parley.journal import NewEvent
from parley.llm.answers import ask_and_read, compose_prompt, get_numbered
from parley.llm.job import Job
from parley.ports import ChatMessage, ChatModel
from parley.profile.entries import ProfileEntry
from parley.profile.facts import PersonalFact
from parley.profile.lines import describe_entry
from parley.profile.matching import Passage
from parley.profile.tastes import Leaning
from parley.profile.value_summary import MAX_VALUE_CHARS, MAX_VALUES, ValueStatement
from parley.profile.withheld import fingerprint_statements, fingerprint_texts
from parley.profile.work import Skill
from parley.records import Evidence, Value
from parley.text.credentials import has_credentials
from parley.text.quotation import split_quotable

_MAX_ENTRIES = 60
_MAX_BACKGROUND = 10
_MAX_CHOICES = 20
_MAX_QUERIES = 8


class OwnWords(NamedTuple):
    """Words of the person. `context` is the question that they answer, or the entry that was recorded from them."""

    evidence: Evidence
    context: str = ""


class ValuesMaterial(NamedTuple):
    """All that the writer sees: `remarks`, and what the person wrote or confirmed (`own`), or `rejected`."""

    remarks: Sequence[OwnWords]
    own: Sequence[str]
    rejected: Sequence[str]


class CitedValue(Value):
    """One statement, and the numbers of its evidence."""

    text: str
    cites: tuple[int, ...]


class WrittenValues(Value):
    """The person's values and trade-offs."""

    values: tuple[CitedValue, ...]


type CitedTexts = dict[str, tuple[Evidence, ...]]
"""Statements, most important first, each with its evidence."""


async def _write_with_llm(model: ChatModel, material: ValuesMaterial) -> CitedTexts:
    """Have the LLM write statements of the person's values, each with its evidence. Without remarks, return none."""
    if not material.remarks:
        return {}
    return await ask_and_read(model, _build_prompt(material), WrittenValues, partial(_read_values, material.remarks))


def _read_values(remarks: Sequence[OwnWords], written: WrittenValues) -> CitedTexts:
    """Map the LLM's statements to the evidence that they cite. Raises ValueError for a bad text or citation."""
    checked: CitedTexts = {}
    for value in written.values[:MAX_NEW_VALUES]:
        text = " ".join(value.text.split())
        cites = sorted(set(value.cites))
        if not (0 < len(text) <= MAX_VALUE_CHARS and cites):
            raise ValueError("each statement needs a text of at most 25 words, and `cites`")
        checked[text] = tuple(get_numbered(remarks, number, "evidence").evidence for number in cites)
    return checked


def _build_prompt(material: ValuesMaterial) -> list[ChatMessage]:
    """Build the messages that ask for a value summary, with the remarks as numbered evidence."""
    evidence = []
    for number, remark in enumerate(material.remarks, 1):
        day = remark.evidence.valid_from and f"{remark.evidence.valid_from:%Y-%m-%d}"
        fields = {"n": number, "date": day, "context": remark.context, "said": remark.evidence.quote}
        evidence.append({name: value for name, value in fields.items() if value})
    data = {"evidence": evidence, "own": material.own, "rejected": material.rejected}
    return compose_prompt(VALUE_SUMMARY_PROMPT, data)


WRITE_VALUES = Job("answer", llm=_write_with_llm, cached=False)
"""Its responses are not cached, so that the journal has the only copy. Offline, code words the account instead."""


class ValueSummaryWriter:
    """Prepares one version, from the fold as it is now. It keeps the statements that the person has confirmed."""

    def __init__(self, fold: ProfileFold, now: datetime) -> None:
        self._fold = fold
        self._now = now
        self._state = fold.state.value_summary.model_copy()
        self._confirmed = [statement for statement in fold.profile.value_summary if statement.confirmed]

    async def gather(self, load_namespace: LoadNamespace) -> ValuesMaterial:
        """Collect the passages, entries and choices to write from: what counts in rooms, less all that is private."""
        policy = DisclosurePolicy(self._fold, "")
        whole = self._fold.profile
        hidden = [*policy.unused, *(entry for entry in whole.entries if entry.private)]

        entries = _select_entries(policy.profile.current)
        queries = ["what matters to me, and why", *(entry.quote for entry in entries[:_MAX_QUERIES])]
        passages = await retrieve_passages(
            load_namespace, self._fold, queries, self._now, use="value_summary", unused=hidden
        )

        telling = {id: choice for id, choice in whole.decisions.items() if choice.shows_values}
        choices = [OwnWords(cite_decision(id, choice)) for id, choice in telling.items()]
        found = [*_split_passages(passages), *map(self._present_entry, entries), *choices[-_MAX_CHOICES:]]

        excluded = self._state.misread | self._fold.state.silenced | fingerprint_statements(hidden)
        remarks: list[OwnWords] = []
        covered: set[str] = set()
        for remark in found:
            sentences = fingerprint_texts([remark.evidence.quote])
            if sentences - covered and sentences.isdisjoint(excluded) and not has_credentials(remark.evidence.quote):
                remarks.append(remark)
                covered |= sentences
        return ValuesMaterial(remarks, [statement.text for statement in self._confirmed], self._state.rejected_texts)

    def build_event(self, material: ValuesMaterial, written: CitedTexts, transaction: str) -> NewEvent[ValuesWritten]:
        """Build the event for the statements that were `written` from the material, with a key from `transaction`."""
        stream = twin_address(self._fold.person)
        key = f"values:{transaction}"
        event_id = derive_event_id(stream, key)

        kept = {statement.text: statement.evidence for statement in self._confirmed if statement.origin == "llm"}
        statements = [
            ValueStatement(id=f"{event_id}:{part}", text=text, origin="llm", evidence=evidence, confirmed=text in kept)
            for part, (text, evidence) in enumerate((kept | written).items())
        ]

        seen = {remark.evidence.id.partition(":")[0] for remark in material.remarks}
        if kept and self._state.written:
            seen.update(self._state.written.seen)
        event = ValuesWritten(
            statements=tuple(statements[:MAX_VALUES]),
            seen=tuple(sorted(seen.union(self._state.own))),
            epoch=self._state.epoch,
            evidence_count=self._state.evidence_count,
        )
        return NewEvent(stream=stream, key=key, occurred_at=self._now, event=event)

    def _present_entry(self, entry: ProfileEntry) -> OwnWords:
        """Return an entry's quote, with its description as context where that adds something."""
        context = "" if entry.origin == "form" and not entry.is_narrow else describe_entry(entry, self._fold.profile)
        return OwnWords(cite_entries([entry])[0], context)


def _select_entries(entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
    """Choose tastes, opinions and soft limits, those with a reason first and then the newest; then skills and facts."""
    wishes = [entry for entry in entries if isinstance(entry.value, Leaning) or entry.value.is_soft_limit]
    wishes.sort(
        key=lambda entry: (entry.reason is not None, entry.stated_at, entry.quote, entry.value.key), reverse=True
    )
    background = [entry for entry in reversed(entries) if isinstance(entry.value, Skill | PersonalFact)]
    return wishes[:_MAX_ENTRIES] + background[:_MAX_BACKGROUND]


def _split_passages(passages: Sequence[Passage]) -> Iterator[OwnWords]:
    """Yield the passages sentence by sentence. The first of each comes with the question that it answers.

    Each sentence is cited alone, so that the person can see at a glance what a statement rests on.
    """
    for passage in passages:
        question = passage.question
        for sentence in split_quotable(passage.evidence.quote):
            yield OwnWords(passage.evidence.replace(quote=sentence.strip()), question)
            question = ""
