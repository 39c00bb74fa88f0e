"""A twin asks its model about a room's options, and code decides what each answer may count for."""

import asyncio
import logging
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import chain, zip_longest

from actors.dependencies import Counsel
from actors.matching.availability import zone_of
from actors.matching.similarity import Similarity
from actors.matching.words import overlap
from actors.voting.cues.engagements import engagements_in, touching
from actors.voting.cues.mentions import mentions_of
from actors.voting.cues.relations import Related, Relation, batches, note_of, related, rules_out
from actors.voting.cues.remarks import Remark
from actors.voting.cues.subjects import Subject
from actors.voting.relevance import vetoed_by_words
from parley.ballots import Proposal
from parley.errors import LlmError
from parley.preferences import BINDING, Cue, KnownPreference, PreferenceCard, PreferenceKind

log = logging.getLogger(__name__)

_WEIGHTS: Mapping[Relation, float] = {"rules_out": -1.0, "against": -0.65, "for": 0.45, "favourite": 0.85}
_ENTRIES, _REMARKS, _REQUESTS = 48, 16, 12  # at most, for one room

type Note = KnownPreference | Remark


def notes_for(
    card: PreferenceCard, subjects: Sequence[Subject], remarks: Sequence[Remark], similarity: Similarity
) -> list[Note]:
    """What the model is shown: of many entries the limits and the nearest, and the latest mentions of each option.

    No time that was told in private: code holds it against the options, and no question can draw out its reason.
    """
    entries = [
        known
        for known in card.current
        if (said := known.preference).polarity or said.kind is PreferenceKind.FACT
        if not (said.private and said.kind is PreferenceKind.AVAILABILITY)
    ]
    if len(entries) > _ENTRIES:
        entries = sorted(entries, key=lambda known: -_bearing(known, subjects, similarity))[:_ENTRIES]
    quoted = " ".join(word for known in entries for word in known.preference.quote.split())
    unread, zone = [each for each in remarks if not each.private and each.text not in quoted], zone_of(card.timezone)
    engagements = engagements_in(unread, zone)
    mentions = [[remark for remark, _ in reversed(found)] for found in mentions_of(subjects, unread)]
    mentions += [[one.remark for one in reversed(touching(each, engagements, zone))] for each in subjects]
    in_turn = dict.fromkeys(filter(None, chain(*zip_longest(*mentions))))
    return [*entries, *sorted(list(in_turn)[:_REMARKS])]


def _bearing(known: KnownPreference, subjects: Sequence[Subject], similarity: Similarity) -> float:
    near = max((similarity(known.preference.object, each.text) for each in subjects), default=0.0)
    return near + 0.3 * (known.preference.kind is PreferenceKind.DEALBREAKER)


class Consultation:
    """A link becomes a veto only from a limit on the card, and if the model says so again of that pair alone."""

    def __init__(self, counsel: Counsel, card: PreferenceCard, proposal: Proposal, notes: Sequence[Note]) -> None:
        self._counsel, self._card, self._proposal, self._notes = counsel, card, proposal, notes
        self._found: dict[tuple[str, str], list[Cue]] = {}

    async def held(self, subjects: Sequence[Subject]) -> dict[tuple[str, str], list[Cue]]:
        """By subject, for those that the model has answered on in time. What the card vetoes is not asked."""
        settled = await asyncio.to_thread(vetoed_by_words, self._card, self._proposal)
        asked = batches([each for each in subjects if each.key not in settled])[:_REQUESTS] if self._notes else ()
        try:
            await asyncio.wait_for(asyncio.gather(*map(self._ask, asked)), self._counsel.patience_s)
        except TimeoutError:
            log.warning("the model is too slow for a room (PARLEY_ROOM__ANSWER_S): voting on what has come")
        return self._found

    async def _ask(self, subjects: Sequence[Subject]) -> None:
        said = (each if isinstance(each, Remark) else each.preference for each in self._notes)
        try:
            links = await related(self._counsel.model, [note_of(each, self._card.timezone) for each in said], subjects)
        except LlmError as error:
            log.warning("the model failed, voting without it", extra={"code": error.code})
            return
        for subject in subjects:
            own = [each for each in links if each.subject is subject]
            self._found[subject.key] = [*map(self._cue, own), *self._passed_over(subject, own)]
        await asyncio.gather(*(self._confirm([each for each in links if each.subject is one]) for one in subjects))

    def _cue(self, link: Related) -> Cue:
        note, weight = self._notes[link.note], _WEIGHTS[link.relation]
        if isinstance(note, Remark):
            return Cue(evidence=note.evidence, weight=weight, said_at=note.at)
        return Cue(evidence=note.evidence_id, weight=weight, said_at=note.preference.valid_from)

    def _passed_over(self, subject: Subject, links: Sequence[Related]) -> Iterator[Cue]:
        """Of no weight: the entries that the model saw and did not link, unless the option has their very words."""
        linked = {link.note for link in links}
        for at, note in enumerate(self._notes):
            if at not in linked and isinstance(note, KnownPreference):
                said = note.preference
                if all(overlap(name, subject.text) < 1 for name in said.object.split("(")):
                    yield Cue(evidence=note.evidence_id, weight=0, said_at=said.valid_from)

    async def _confirm(self, links: Sequence[Related]) -> None:
        """Of one subject's links, the first that could be a veto. The room's audit asks the very same."""
        for at, link in enumerate(links):
            note = self._notes[link.note]
            if link.relation == "rules_out" and isinstance(note, KnownPreference) and note.preference.kind in BINDING:
                with suppress(LlmError):
                    vetoes = await rules_out(self._counsel.model, note.preference, link.subject, self._card.timezone)
                    self._found[link.subject.key][at] = self._cue(link).model_copy(update={"vetoes": vetoes})
                return
