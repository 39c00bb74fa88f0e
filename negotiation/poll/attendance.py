"""Who can come: the best attended times if none suits everybody, and the people who are not booked."""

from collections.abc import Collection
from dataclasses import replace

from negotiation.poll.rules.methods import TieBreaker, build_matrix
from negotiation.poll.rules.registry import select_winner
from negotiation.poll.winner import TallyInput
from parley.issues import Issue
from parley.options import REFUSED_BELOW, Candidate, Option
from parley.rooms.ballots import CountedBallot
from parley.rooms.outcomes import Attendance, MissedTime

MAX_BEST_ATTENDED = 3


def list_best_attended(inputs: TallyInput) -> tuple[Attendance, ...]:
    """Return the eligible options that the fewest required people would miss, ranked by the room's voting rule."""
    possible = list(filter(None, (_count_attendance(inputs, option) for option in inputs.eligibility.options)))
    fewest = min((len(attendance.cannot_come) for attendance in possible), default=0)
    left = {attendance.option: attendance for attendance in possible if len(attendance.cannot_come) == fewest}

    ballots = [_excuse(ballot, left) for ballot in inputs.counted]
    tie_breaker = TieBreaker([option.id for option in inputs.options], inputs.config.make_rng("lot"))
    ranked = []
    for _ in range(MAX_BEST_ATTENDED):
        result = select_winner(build_matrix(list(left), ballots), inputs.config.rule, tie_breaker)
        if result:
            ranked.append(left.pop(result.winner))
    return tuple(ranked)


def confirm_acceptance(inputs: TallyInput, accepted: Attendance) -> Attendance | None:
    """Count an accepted option's attendance again. None if it cannot win any more, or somebody else would miss it."""
    for option in inputs.eligibility.options:
        current = _count_attendance(inputs, option) if option.id == accepted.option else None
        if current and set(current.cannot_come) <= set(accepted.cannot_come):
            return current
    return None


def excuse_absences(inputs: TallyInput, accepted: Attendance) -> TallyInput:
    """Return the inputs without the vetoes against an accepted option."""
    return replace(inputs, counted=[_excuse(ballot, [accepted.option]) for ballot in inputs.counted])


def list_missed_times(inputs: TallyInput, winner: Option) -> tuple[MissedTime, ...]:
    """Return who stays away from each dated part of the winner. Missing its undated hour means missing all of them."""
    parts = inputs.proposal.list_parts(winner)
    dated = [(issue, part) for issue, part in parts if issue.find_subject(part).is_dated and not issue.declines(part)]

    from_all = _list_absent_from_whole(inputs, winner)
    for issue, candidate in parts:
        if (issue, candidate) in dated:
            continue
        from_all.update(inputs.opinions.list_vetoers(issue, candidate.id))
        if issue.is_time(candidate):
            from_all |= _list_absent(inputs, issue, candidate)

    missed = []
    for issue, candidate in dated:
        people = from_all | _list_absent(inputs, issue, candidate)
        missed.append(MissedTime(issue=issue.name, candidate=candidate.id, people=tuple(sorted(people))))
    return tuple(missed)


def list_not_attending(inputs: TallyInput, winner: Option, accepted: Attendance | None) -> tuple[str, ...]:
    """Return who takes no part in the winner: they miss all of its times."""
    missed = [set(time.people) for time in list_missed_times(inputs, winner)]
    if missed:
        return tuple(sorted(set.intersection(*missed)))
    return tuple(sorted(accepted.cannot_come)) if accepted else ()


def _excuse(ballot: CountedBallot, options: Collection[str]) -> CountedBallot:
    """Return the ballot with a score of 0 in place of its vetoes against these option IDs."""
    ratings = []
    for rating in ballot.ratings:
        if rating.veto and rating.option in options:
            rating = rating.replace(veto=None, score=0.0, unknown_limits=(), joint_limits=(), unknowns=())
        ratings.append(rating)
    return ballot.replace(ratings=ratings)


def _count_attendance(inputs: TallyInput, option: Option) -> Attendance | None:
    """Return who cannot come to an option, if it could take place without them.

    Return None unless only its time is in the way, for at most half of the required people, none of whom has a task.
    """
    opinions = inputs.opinions
    parts = inputs.proposal.list_parts(option)
    absent: set[str] = set()
    for ballot in inputs.counted:
        rating = ballot.find_rating(option.id)
        if rating and rating.veto:
            if not rating.veto.skippable:
                return None
            absent.add(ballot.person)

    for issue, candidate in parts:
        if issue.subject_kind == "task" and candidate.id in absent:
            return None
        is_about_time = issue.is_time(candidate) or not issue.picks_several
        if not all(veto.skippable and is_about_time for veto in opinions.collect_vetoes(issue, candidate.id).values()):
            return None

    required = set(inputs.proposal.participants).difference(inputs.proposal.optional)
    if not absent or 2 * len(absent) > len(required | absent):
        return None
    return Attendance(option=option.id, label=inputs.labels[option.id], cannot_come=tuple(sorted(absent)))


def _list_absent(inputs: TallyInput, issue: Issue, candidate: Candidate) -> set[str]:
    """Return who stays away if a candidate wins: who vetoes or refuses it, or may miss it and is against it.

    At a fixed occasion, a required person who is outvoted still comes, unless they refused every candidate.
    """
    opinions = inputs.opinions
    alternatives = [other for other in issue.candidates if other.is_choice]
    if issue.decides_time:
        alternatives = [candidate]

    absent = set(opinions.list_vetoers(issue, candidate.id))
    for person in opinions.people:
        is_against = opinions.get_score(person, issue.name, candidate.id) < REFUSED_BELOW
        refuses_all = all(opinions.refuses(person, issue.name, other.id) for other in alternatives)
        if issue.decides_time:  # A twin refuses only what is planned, which its person may still join.
            refuses_all &= opinions.get_rating(person, issue.name, candidate.id).is_own
        if refuses_all or (is_against and inputs.proposal.may_miss(person, issue)):
            absent.add(person)
    return absent


def _list_absent_from_whole(inputs: TallyInput, option: Option) -> set[str]:
    """Return who is busy at the option's hour on its day and has not accepted that."""
    if not any(issue.decides_time for issue in inputs.proposal.issues):
        return set()

    absent: set[str] = set()
    for ballot in inputs.counted:
        rating = ballot.find_rating(option.id)
        if rating and rating.has_clash and rating.score == 0 and not rating.joint_limits:  # else they are asked
            absent.add(ballot.person)
    return absent
