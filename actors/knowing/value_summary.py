"""Gather the evidence for a new version of the value summary, and build its event."""

from collections import Counter
from collections.abc import Iterator, Sequence
from copy import replace
from datetime import datetime
from functools import partial
from typing import NamedTuple

from actors.knowing.passages import LoadNamespace, Passage, retrieve_passages
from actors.knowing.profile.citations import cite_decision, cite_entries
from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.value_summary import measure_strength
from actors.knowing.prompts import MAX_NEW_VALUES, VALUE_SUMMARY_PROMPT
from parley.events.twin import ValuesWritten
from parley.identity import derive_event_id, twin_address
from parley.iterables import interleave, take_fitting, take_turns
from parley.journal import NewEvent
from parley.llm.answers import ask_and_read, compose_prompt, get_numbered
from parley.llm.job import Job
from parley.llm.masking import mask_messages
from parley.ports import ChatMessage, ChatModel
from parley.profile.claims import identify_view, list_outdated
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.facts import Knowledge
from parley.profile.lines import describe_entry
from parley.profile.value_summary import MAX_VALUE_CHARS, MAX_VALUES, ValueStatement
from parley.profile.withheld import fingerprint_sentence, fingerprint_statements, fingerprint_texts
from parley.records import Evidence, Value
from parley.text.quotation import split_quotable

_MAX_CHARS = 22_000  # of evidence. With the instructions, that is about 6,000 tokens.
_FRAME_CHARS = 55  # of the JSON around each remark
_MAX_CHOICES = 20
_MAX_QUERIES = 8


class OwnWords(NamedTuple):
    """Words of the person. `context` is the question that they answer, or the entry that was recorded from them."""

    evidence: Evidence
    context: str = ""

    @property
    def size(self) -> int:
        """About how many characters they take in the prompt."""
        return len(self.evidence.quote) + len(self.context) + _FRAME_CHARS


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
    return mask_messages(compose_prompt(VALUE_SUMMARY_PROMPT, data))


WRITE_VALUES = Job("assist", llm=_write_with_llm, cached=False)
"""Its responses are not cached, so that the journal has the only copy."""


class ValueSummaryWriter:
    """Prepares one version, from the fold as it is now. It keeps the statements that the person has confirmed."""

    def __init__(self, fold: ProfileFold, now: datetime) -> None:
        self._fold = fold
        self._now = now
        self._state = fold.state.value_summary.model_copy()
        self._confirmed = [statement for statement in fold.profile.value_summary if statement.confirmed]

        policy = DisclosurePolicy.build(fold, "")
        unused = {entry.id for entry in policy.unused}
        self._profile = replace(
            policy.whole, entries=[entry for entry in policy.whole.entries if entry.id not in unused]
        )
        self._hidden = [*policy.unused, *(entry for entry in fold.profile.entries if entry.private)]
        self._withheld = self._state.misread | fold.state.forgotten_sentences | fingerprint_statements(self._hidden)
        self._ended = list_outdated(fold.profile)
        self._ended_sentences = fingerprint_statements(self._ended)

    async def gather(self, load_namespace: LoadNamespace) -> ValuesMaterial:
        """Collect what to write from: what counts in the rooms of any project, less all that is private or has ended.

        Entries and choices come first, and passages get the space that they leave. Passages alone are small talk.
        """
        entries = [entry for entry in _order_entries(self._profile) if self._may_show(entry.quote)]
        telling = [(id, choice) for id, choice in self._fold.profile.decisions.items() if choice.shows_values]
        choices = [OwnWords(cite_decision(id, choice)) for id, choice in telling[-_MAX_CHOICES:]]
        candidates = interleave([map(self._present_entry, entries), choices])
        sample = take_fitting(candidates, lambda remark: remark.size, _MAX_CHARS)
        if not sample:
            return ValuesMaterial((), (), ())

        space = _MAX_CHARS - sum(remark.size for remark in sample)
        passages = take_fitting(await self._find_passages(load_namespace, entries), _measure_passage, space)
        found = [*_split_passages(passages), *sample]

        remarks: list[OwnWords] = []
        covered: set[str] = set()
        for remark in found:
            sentences = fingerprint_texts([remark.evidence.quote])
            if (
                sentences - covered
                and sentences.isdisjoint(self._ended_sentences)
                and self._may_show(remark.evidence.quote)
            ):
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

    def _may_show(self, quote: str) -> bool:
        """Return whether a quote has no sentence that is private, silenced or was misread."""
        return self._withheld.isdisjoint(fingerprint_texts([quote]))

    async def _find_passages(self, load_namespace: LoadNamespace, entries: Sequence[ProfileEntry]) -> list[Passage]:
        """Find the person's texts around the first entries, among those written since a view last ended.

        An older text may state that view in other words.
        """
        queries = ["what matters to me, and why", *(entry.quote for entry in entries[:_MAX_QUERIES])]
        passages = await retrieve_passages(
            load_namespace, self._fold, queries, self._now, use="value_summary", unused=self._hidden
        )
        if not self._ended:
            return list(passages)

        since = max(max(entry.stated_at, entry.superseded_at) for entry in self._ended if entry.superseded_at)
        return [passage for passage in passages if passage.evidence.valid_from and passage.evidence.valid_from > since]

    def _present_entry(self, entry: ProfileEntry) -> OwnWords:
        """Return an entry's quote, with its description as context where that adds something.

        If the quote also states a view that has ended, the description takes its place.
        """
        if not self._ended_sentences.isdisjoint(fingerprint_texts([entry.quote])):
            entry = entry.hide_words(self._fold.timezone)
        context = "" if entry.origin == "form" and not entry.is_narrow else describe_entry(entry, self._fold.profile)
        return OwnWords(cite_entries([entry])[0], context)


def _order_entries(profile: Profile) -> list[ProfileEntry]:
    """Order the current entries about a person so that any first part is a fair sample. Hard limits are left out.

    Projects and categories take turns, and so do the years within each. The most telling entries of a year come first.
    """
    mentions = Counter(map(identify_view, profile.entries))

    def rank(entry: ProfileEntry) -> tuple[bool, float, str]:
        """Put lasting and general entries highest, then those that are repeated, reasoned or strongly felt."""
        weight = mentions[identify_view(entry)] + bool(entry.reason) + measure_strength(entry)
        return not entry.is_narrow, weight, fingerprint_sentence(entry.quote)  # A hash favours no part of the year.

    entries = [entry for entry in profile.current if not (entry.value.is_hard or isinstance(entry.value, Knowledge))]
    entries.sort(key=rank, reverse=True)
    across_years = take_turns(entries, lambda entry: (entry.scope.project or entry.category, entry.stated_at.year))
    return take_turns(across_years, lambda entry: entry.scope.project or entry.category)


def _measure_passage(passage: Passage) -> int:
    """Return about how many characters a passage takes in the prompt."""
    return sum(remark.size for remark in _split_passages([passage]))


def _split_passages(passages: Sequence[Passage]) -> Iterator[OwnWords]:
    """Yield the passages sentence by sentence. The first of each comes with the question that it answers.

    Each sentence is cited alone, so that the person can see at a glance what a statement rests on.
    """
    for passage in passages:
        question = passage.question
        for sentence in split_quotable(passage.evidence.quote):
            yield OwnWords(replace(passage.evidence, quote=sentence.strip()), question)
            question = ""
