"""Gather the evidence for a new version of the account, and build its event."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from actors.profile.citations import cite_decision, cite_entries, describe_entry
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.rating.passages import LoadNamespace, retrieve_passages
from actors.values.llm import CitedTexts, OwnWords, ValuesMaterial
from parley.events.twin import ValuesWritten
from parley.identity import derive_id, twin_address
from parley.journal import Draft
from parley.matching import Passage
from parley.profile.account import ValueStatement
from parley.profile.entries import ProfileEntry
from parley.profile.tastes import Leaning
from parley.profile.withheld import fingerprint_statements, fingerprint_texts
from parley.text.credentials import has_credentials
from parley.text.quotation import split_quotable

_MAX_ENTRIES, _MAX_CHOICES, _MAX_QUERIES = 60, 20, 8


class AccountWriter:
    """Prepares one version, from the fold as it is now."""

    def __init__(self, fold: ProfileFold, now: datetime) -> None:
        self._fold, self._now = fold, now
        self._state = fold.state.account.model_copy()

    async def gather(self, load_namespace: LoadNamespace) -> ValuesMaterial:
        """Collect what counts in rooms, less all that is private."""
        policy, whole = DisclosurePolicy(self._fold, ""), self._fold.profile
        hidden = [*policy.unused, *(each for each in whole.entries if each.private)]
        entries = _select_entries(policy.profile.current)
        queries = ["what matters to me, and why", *(each.quote for each in entries[:_MAX_QUERIES])]
        passages = await retrieve_passages(load_namespace, self._fold, queries, self._now, use="account", unused=hidden)
        choices = [OwnWords(cite_decision(id, each)) for id, each in whole.decisions.items() if each.shows_values]
        found = [*_split_passages(passages), *map(self._present_entry, entries), *choices[-_MAX_CHOICES:]]

        excluded = self._state.misread | self._fold.state.silenced | fingerprint_statements(hidden)
        remarks, covered = list[OwnWords](), set[str]()
        for remark in found:
            sentences = fingerprint_texts([remark.evidence.quote])
            if sentences - covered and sentences.isdisjoint(excluded) and not has_credentials(remark.evidence.quote):
                remarks.append(remark)
                covered |= sentences
        own = [each.text for each in whole.account if each.origin == "person"]
        return ValuesMaterial(remarks, own, self._state.rejected_texts)

    def build_draft(self, material: ValuesMaterial, written: CitedTexts, transaction: str) -> Draft[ValuesWritten]:
        """Build the event for the statements that were `written` from the material, with a key from `transaction`."""
        stream, key = twin_address(self._fold.person), f"values:{transaction}"
        event_id = derive_id("episode", stream, key)
        statements = [
            ValueStatement(id=f"{event_id}:{part}", text=text, origin="llm", evidence=evidence)
            for part, (text, evidence) in enumerate(written.items())
        ]
        seen = {remark.evidence.id.partition(":")[0] for remark in material.remarks}
        event = ValuesWritten(
            statements=tuple(statements),
            seen=tuple(sorted(seen.union(self._state.own))),
            epoch=self._state.epoch,
            evidence_count=self._state.evidence_count,
        )
        return Draft(stream=stream, key=key, occurred_at=self._now, event=event)

    def _present_entry(self, entry: ProfileEntry) -> OwnWords:
        context = "" if entry.origin == "form" and not entry.is_narrow else describe_entry(entry, self._fold.profile)
        return OwnWords(cite_entries([entry])[0], context)


def _select_entries(entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
    """Choose tastes, opinions and soft limits: those with a reason first, then the newest."""
    wishes = [each for each in entries if isinstance(each.value, Leaning) or each.value.is_soft_limit]
    wishes.sort(key=lambda each: (each.reason is not None, each.stated_at, each.quote, each.value.key), reverse=True)
    return wishes[:_MAX_ENTRIES]


def _split_passages(passages: Sequence[Passage]) -> Iterator[OwnWords]:
    """Each sentence is cited alone, so that the person can see at a glance what a statement rests on."""
    for passage in passages:
        question = passage.question
        for sentence in split_quotable(passage.evidence.quote):
            yield OwnWords(passage.evidence.replace(quote=sentence.strip()), question)
            question = ""
