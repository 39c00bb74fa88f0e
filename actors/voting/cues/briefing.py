"""A twin prepares for a room: it looks up what its person wrote of the options, and asks its model if it has one."""

import logging
from collections.abc import Awaitable, Callable, Sequence
from typing import NamedTuple

from actors.card.card import CardFold
from actors.dependencies import Counsel
from actors.matching.availability import zone_of
from actors.matching.similarity import Meaning
from actors.voting.cues.cancellations import in_doubt, matters, weakened
from actors.voting.cues.consultation import Consultation, notes_for
from actors.voting.cues.engagements import engagements_in, not_read_as_free, taken, touching
from actors.voting.cues.mentions import mentioned
from actors.voting.cues.remarks import Remark, is_own_writing, remarks_in, withheld_by
from actors.voting.cues.subjects import Subject, subjects_of
from actors.voting.cues.troubles import troubled
from actors.voting.cues.verification import challenges, doubts
from parley.ballots import IssueKind, Proposal
from parley.errors import RetrievalError
from parley.log import bound
from parley.preferences import Cues, PreferenceCard
from parley.records import Memory

log = logging.getLogger(__name__)

type Mentioning = Callable[[str, Callable[[Memory], bool]], Awaitable[Sequence[Memory]]]
"""(words, which memories may be found) -> those that have most of the words. Raises RetrievalError."""
type CuesByKey = dict[tuple[str, str], Cues]

_ROOMS = 32  # whose briefs are kept from the position to the ballot


class Brief(NamedTuple):
    """`weaker`: the strength that is left of entries which a later sentence calls off."""

    cues: CuesByKey
    weaker: dict[str, float]


class Briefing:
    def __init__(self, fold: CardFold, mentioning: Mentioning, meaning: Meaning, counsel: Counsel | None) -> None:
        self._fold, self._mentioning, self._meaning, self._counsel = fold, mentioning, meaning, counsel
        self._briefs: dict[int, Brief] = {}

    async def briefed(self, card: PreferenceCard, proposal: Proposal, *, anew: bool = False) -> PreferenceCard:
        """The card with its cues: those of the last call unless `anew`, so that a ballot agrees with its position.

        What Mem0 or the model fails to give is done without. Raises RetrievalError when the embedder is away.
        """
        if not all(issue.candidates for issue in proposal.issues):
            return card
        asked = hash((proposal.id, proposal.issues))
        if anew or (brief := self._briefs.get(asked)) is None:
            with bound(room=proposal.room):
                brief = await self._brief(card, proposal)
            self._briefs = dict([*self._briefs.items(), (asked, brief)][-_ROOMS:])
        return weakened(card, brief.weaker).model_copy(update={"cues": brief.cues})

    async def _brief(self, card: PreferenceCard, proposal: Proposal) -> Brief:
        subjects = await self._meaning.worked_out(subjects_of, card, proposal)
        challenged = () if self._counsel else await self._meaning.worked_out(challenges, card, proposal)
        days = (f"{day:%A %a %B %b}" for each in subjects for span in each.spans for day in span)
        taking = await self._meaning.worked_out(matters, card) if any(map(_is_timed, subjects)) else ()
        limits = (each.known.preference.quote for each in challenged)
        remarks = await self._remarks(" ".join([*(each.text for each in subjects), *days, *taking, *limits]))
        cues = await self._meaning.worked_out(_guessed, card, subjects, remarks)
        if self._counsel is not None:
            notes = await self._meaning.judge(lambda similarity: notes_for(card, subjects, remarks, similarity))
            related = await Consultation(self._counsel, card, proposal, notes).held(subjects)
            cues |= {key: Cues(related=tuple(links)) for key, links in related.items()}
        for key, found in (await self._meaning.worked_out(doubts, challenged, remarks)).items():
            cues[key] = cues.get(key, Cues()).model_copy(update={"doubts": found})
        return Brief(cues, await self._meaning.worked_out(in_doubt, card, remarks))

    async def _remarks(self, sought: str) -> list[Remark]:
        try:
            passages = await self._mentioning(sought, is_own_writing)
        except RetrievalError:
            log.warning("the memories are away: the card alone votes")
            return []
        fold = self._fold
        return await self._meaning.worked_out(remarks_in, passages, withheld_by(fold), fold.undated) if passages else []


def _is_timed(subject: Subject) -> bool:
    return bool(subject.spans) or subject.kind is IssueKind.DAY


def _guessed(card: PreferenceCard, subjects: Sequence[Subject], remarks: Sequence[Remark]) -> CuesByKey:
    zone = zone_of(card.timezone)
    timed = any(map(_is_timed, subjects))
    engagements = not_read_as_free(engagements_in(remarks, zone), card, zone) if timed else ()
    entries = ((known.evidence_id, known.preference) for known in card.current if not known.preference.private)
    said = sorted([*remarks, *(Remark(each.valid_from, 0, id, "", each.quote, "") for id, each in entries)])
    return {
        each.key: Cues(guessed=(*cues, *taken(touching(each, engagements, zone)), *troubled(each, said)))
        for each, cues in zip(subjects, mentioned(subjects, remarks), strict=True)
    }
