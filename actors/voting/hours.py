"""Keep decisions out of the night of a person who has not said when they sleep."""

from collections.abc import Sequence
from datetime import time

from parley.attributes import ConstraintCheck
from parley.night import AWAKE, NIGHT_EVIDENCE, list_outside, list_sittings
from parley.options import Candidate
from parley.profile.agenda import has_stated_hours
from parley.profile.assessment import Assessment
from parley.profile.entries import Profile
from parley.proposals import Proposal
from parley.schedule import Interval, load_zone

_CONVENIENT = (time(8), time(21, 30))


def add_night_checks(
    assessments: Sequence[Assessment], subjects: Sequence[Candidate], profile: Profile, proposal: Proposal
) -> list[Assessment]:
    """Add a check to each of an issue's candidates that starts in, or runs far into, the person's night.

    The night is only assumed, so the person is always asked. It is a veto if the issue has another time. If all of its
    times are at night on the organiser's clock too, they were meant to be, and nothing is added.

    Args:
        assessments: The assessments so far, one for each of `subjects`.
        subjects: What is scored for each of the issue's candidates: a task, a yes/no plan or the candidate itself.
    """
    nights = [_list_unstated(AWAKE, each, profile, proposal) for each in subjects]
    if all(each and list_outside(AWAKE, each, load_zone(proposal.timezone)) for each in nights):
        return list(assessments)
    check = ConstraintCheck(
        evidence_id=NIGHT_EVIDENCE,
        status="unknown" if all(nights) else "violated",
        reason="may be asleep then",
        question="Does this work for you, although it is at night in your time zone?",
    )
    return [
        each.model_copy(update={"checks": (*each.checks, check)}) if night else each
        for each, night in zip(assessments, nights, strict=True)
    ]


def find_inconvenient(candidates: Sequence[Candidate], profile: Profile, proposal: Proposal) -> list[bool]:
    """Return for each candidate whether it is very early or late for the person, while another one is not."""
    found = [bool(_list_unstated(_CONVENIENT, each, profile, proposal)) for each in candidates]
    return [each and not all(found) for each in found]


def _list_unstated(
    hours: tuple[time, time], candidate: Candidate, profile: Profile, proposal: Proposal
) -> list[Interval]:
    times = list_outside(hours, list_sittings(candidate, proposal), load_zone(profile.timezone))
    return [] if times and has_stated_hours(profile, times[0]) else times
