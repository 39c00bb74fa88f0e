"""What may win at all: no past time, no abstention, and nothing that most people refuse.

This step precedes every voting rule. A rule only compares options with each other, so it always finds a winner.
"""

from collections.abc import Iterator, Sequence
from zoneinfo import ZoneInfo

from negotiation.options.opinions import Opinions
from parley.ballots import CountedBallot
from parley.options import NO_OPINION, Candidate, Option, make_option
from parley.outcomes import Ineligible, IneligibleReason
from parley.profile.bookings import build_slot
from parley.proposals import format_option
from parley.questions import Issue


class Eligibility:
    """Which options of a ballot may win, vetoes aside.

    Attributes:
        options: Those that may.
        ineligible: The smallest parts that keep the others from winning, without abstentions.
    """

    def __init__(self, opinions: Opinions, options: Sequence[Option], ballots: Sequence[CountedBallot]) -> None:
        self.options: list[Option] = []
        self.ineligible = list(_list_ineligible_candidates(opinions))
        barred = {(each.issue, each.id) for each in self.ineligible}
        for option in options:
            if option.parts & barred or not option.is_choice:
                continue
            reason = _judge_whole(option, opinions, ballots)
            if reason:
                label = format_option(option, opinions.proposal.issues)
                self.ineligible.append(Ineligible(issue="", id=option.id, label=label, reason=reason))
            else:
                self.options.append(option)

    @property
    def ids(self) -> list[str]:
        """The IDs of the options that may win."""
        return [option.id for option in self.options]


def judge_candidate(issue: Issue, candidate: Candidate, opinions: Opinions) -> IneligibleReason | None:
    """Return why a candidate cannot win, or None. Others cannot refuse a task for somebody, nor refuse a "no"."""
    if _has_passed(issue, candidate, None, opinions):
        return "past"
    if issue.subject_kind == "task" or issue.declines(candidate):
        return None
    voters = _list_voters(issue, opinions)
    refusals = sum(opinions.refuses(person, issue.name, candidate.id) for person in voters)
    if 2 * refusals > len(voters) or _loses_to_none(issue, candidate, voters, opinions):
        return "refused"
    return None


def has_passed(option: Option, opinions: Opinions) -> bool:
    """Return whether it is too late for a part of the option, at the hour that another part may choose."""
    parts = opinions.proposal.list_parts(option)
    return any(_has_passed(issue, candidate, option, opinions) for issue, candidate in parts)


def list_acceptable(issue: Issue, opinions: Opinions) -> tuple[Candidate, ...]:
    """Return the eligible candidates without a veto, sorted by ID.

    If there are none, return those that come closest, so that the verdict can report them.
    """

    def measure_distance(candidate: Candidate) -> tuple[bool, bool, int]:
        is_barred = not candidate.is_choice or judge_candidate(issue, candidate, opinions) is not None
        vetoes = opinions.collect_vetoes(issue, candidate.id).values()
        return is_barred, not all(veto.skippable for veto in vetoes), len(vetoes)

    distances = {candidate.id: measure_distance(candidate) for candidate in issue.candidates}
    least = min(distances.values(), default=None)
    return tuple(sorted((each for each in issue.candidates if distances[each.id] == least), key=lambda each: each.id))


def _list_ineligible_candidates(opinions: Opinions) -> Iterator[Ineligible]:
    for issue in opinions.proposal.issues:
        for candidate in issue.candidates:
            reason = judge_candidate(issue, candidate, opinions)
            if reason and candidate.is_choice:
                label = issue.find_subject(candidate).label
                yield Ineligible(issue=issue.name, id=candidate.id, label=label, reason=reason)


def _judge_whole(option: Option, opinions: Opinions, ballots: Sequence[CountedBallot]) -> IneligibleReason | None:
    """Refusals of different parts do not add up: with many issues, most people refuse a part of any compromise."""
    if has_passed(option, opinions):
        return "past"
    refusers = set[str]()
    for ballot in ballots:
        rating = ballot.find_rating(option.id)
        if rating and rating.refuses:
            refusers.add(ballot.person)
    if not refusers:
        return None
    for issue, candidate in opinions.proposal.list_parts(option):
        voters = _list_voters(issue, opinions)
        refusals = sum(person in refusers or opinions.refuses(person, issue.name, candidate.id) for person in voters)
        if 2 * refusals > len(voters) and not issue.declines(candidate):
            return "refused"
    return None


def _list_voters(issue: Issue, opinions: Opinions) -> list[str]:
    """Return those of whom "most" are counted. Optional people who cannot come do not keep the others from meeting."""
    voters = [person for person in opinions.voters if issue.concerns(person)]
    optional = set(opinions.proposal.optional)
    if issue.offers_times and not optional.issuperset(opinions.proposal.participants):
        return [person for person in voters if person not in optional]
    return voters


def _loses_to_none(issue: Issue, candidate: Candidate, voters: Sequence[str], opinions: Opinions) -> bool:
    """Whether more people want a listed "none of these" than the candidate, as with Debian's default option."""
    none = next((each for each in issue.candidates if each.attributes.stands_for == "none"), None)
    if none is None:
        return False
    lead = 0
    for person in voters:
        score, rival = (max(NO_OPINION, opinions.get_score(person, issue.name, each.id)) for each in (candidate, none))
        lead += (score > rival) - (score < rival)
    return lead < 0


def _has_passed(issue: Issue, candidate: Candidate, option: Option | None, opinions: Opinions) -> bool:
    """A time passes when it starts, whole days when they end, and a series with its last occurrence.

    The details of a fixed occasion can be settled until it ends. Its mere date, such as a deadline, never passes.
    """
    subject = issue.find_booked(candidate)
    if not subject.is_dated:
        return False
    zone, now = ZoneInfo(opinions.proposal.timezone), opinions.now
    for interval in subject.list_times(zone, now):
        slot = build_slot(interval, option or make_option(()), zone)
        if slot.all_day and not issue.decides_time:
            return False
        lasts_until_end = slot.all_day or not issue.decides_time
        if now <= slot.start or (lasts_until_end and now < slot.end):
            return False
    return True
