"""For a room's audit: can this one entry stand in the way of that choice? Asked without the twin (pure)."""

from actors.matching.availability import availability
from actors.voting.stance import frame_of, judge
from parley.ballots import Choice, Proposal
from parley.preferences import KnownPreference, Preference, PreferenceCard


def is_in_the_way(said: Preference, choice: Choice, proposal: Proposal, whose: PreferenceCard) -> bool:
    """In doubt yes, so that no true veto is lost. Of `whose` only the name and the time zone are read.

    It is enough that the entry would veto at either end of nearness in meaning, or takes a part of the time: two
    appointments may fill a day that neither fills alone.
    """
    alone = (KnownPreference(evidence_id="audited", preference=said),)
    card = PreferenceCard(person=whose.person, name=whose.name, timezone=whose.timezone, position=0, preferences=alone)
    frame = frame_of(card, proposal, next(each for each in proposal.issues if each.name == choice.issue))
    if any(judge(card, each, frame, near).veto for near in (_far, _near) for each in choice.candidates):
        return True
    elsewhere = (choice.issue, proposal.question) if frame.answers else (choice.issue,)  # a task's time, a yes's
    times = (each.model_copy(update={"label": text}) for each in choice.candidates for text in (each.label, *elsewhere))
    return any(availability(card, each, frame.said).status == "partly" for each in times)


def _far(a: str, b: str, /) -> float:
    return 0.0


def _near(a: str, b: str, /) -> float:
    return 1.0
