"""Whether single entries of a card bear on a room: asked by its audit, and before it is counted again."""

import asyncio
import logging
from collections.abc import Collection

from actors.dependencies import Counsel
from actors.matching.availability import availability
from actors.matching.similarity import Similarity
from actors.voting.cues.relations import rules_out
from actors.voting.cues.subjects import subject_of
from actors.voting.frame import frame_of
from actors.voting.positions import hours_offered, open_candidates
from actors.voting.stance import issue_stance, judge
from parley.ballots import Choice, Proposal
from parley.errors import LlmError
from parley.preferences import KnownPreference, Preference, PreferenceCard

log = logging.getLogger(__name__)


def is_in_the_way(said: Preference, choice: Choice, proposal: Proposal, whose: PreferenceCard) -> bool:
    """In doubt yes, so that no true veto is lost. Of `whose` only the name and the time zone are read.

    It is enough that the entry would veto at either end of nearness in meaning, or takes a part of the time: two
    appointments may fill a day that neither fills alone.
    """
    alone = (KnownPreference(evidence_id="audited", preference=said),)
    card = PreferenceCard(person=whose.person, name=whose.name, timezone=whose.timezone, position=0, preferences=alone)
    frame = frame_of(card, proposal, next(each for each in proposal.issues if each.name == choice.issue))
    stances = (judge(card, each, frame, near) for near in (_far, _near) for each in choice.candidates)
    if any(each.veto or each.engaged for each in stances):
        return True
    elsewhere = (choice.issue, proposal.question) if frame.answers else (choice.issue,)  # a task's time, a yes's
    times = (each.model_copy(update={"label": text}) for each in choice.candidates for text in (each.label, *elsewhere))
    return any(availability(card, each, frame.said).status == "partly" for each in times)


async def is_related(
    counsel: Counsel, said: Preference, choice: Choice, proposal: Proposal, whose: PreferenceCard
) -> bool:
    """Whether the model says that it rules the choice out; yes if it fails, for an outage must cost no true veto.

    An honest twin asked the same: that is cached.
    """
    frame = frame_of(whose, proposal, next(each for each in proposal.issues if each.name == choice.issue))
    try:
        async with asyncio.timeout(counsel.patience_s / 4):
            for candidate in choice.candidates:
                own = not frame.work or frame.falls_to(whose, candidate)
                if (
                    own
                    and frame.answers.get(candidate.id) != "no"
                    and await rules_out(counsel.model, said, subject_of(whose, frame, candidate), whose.timezone)
                ):
                    return True
    except (LlmError, TimeoutError) as error:
        log.warning("a veto stands unchecked: the model failed", extra={"error": type(error).__name__})
        return True
    return False


def vetoed_by_words(card: PreferenceCard, proposal: Proposal) -> set[tuple[str, str]]:
    """The keys of what the card rules out without a model."""
    frames = (frame_of(card, proposal, issue) for issue in proposal.issues)
    return {
        frame.key(each) for frame in frames for each in frame.issue.candidates if judge(card, each, frame, _far).veto
    }


def bear_on(entries: Collection[str], card: PreferenceCard, proposal: Proposal, similarity: Similarity) -> bool:
    """Whether these entries alone, by evidence id, make another position than knowing nothing does."""
    blank = PreferenceCard(person=card.person, name=card.name, timezone=card.timezone, position=0)
    told = blank.model_copy(update={"preferences": tuple(each for each in card.current if each.evidence_id in entries)})
    judged = (issue_stance(told, frame_of(told, proposal, issue), similarity) for issue in proposal.issues)
    return (
        any(stance.evidence for issue in judged for stance in issue.stances)
        or open_candidates(told, proposal, similarity) != open_candidates(blank, proposal, similarity)
        or hours_offered(told, proposal) != hours_offered(blank, proposal)
    )


def _far(a: str, b: str, /) -> float:
    return 0.0


def _near(a: str, b: str, /) -> float:
    return 1.0
