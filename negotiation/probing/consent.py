"""Hold a very small room until its people agree to a revealing question or a very long booking."""

from collections.abc import Collection, Mapping, Sequence
from datetime import timedelta
from heapq import nlargest
from zoneinfo import ZoneInfo

from negotiation.people.participation import apply_submissions
from negotiation.people.submissions import NO, YES
from negotiation.probing.exposure import (
    add_ideas,
    hash_subject,
    hash_subjects,
    is_bare_time,
    list_exposed,
    list_link_users,
    list_prices,
)
from negotiation.state import RoomHistory
from parley.arguments import Comment
from parley.identity import derive_id
from parley.options import Candidate, Choice, make_option
from parley.outcomes import Question
from parley.pricing import MAX_FIXED_PERIOD
from parley.profile.bookings import build_slot
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.subset import SubsetIssue
from parley.rooms.submissions import CandidateAnswer, ConfirmationAnswer, Joined, Submission, Vote

_MAX_CHECKS = (12, 20)  # options plus prices: alone with the asker, and with one more person
_LADDER_STEPS, _LADDER_RATIO = 4, 1.12  # so many prices within this ratio measure a limit
_MAX_BOOKING = timedelta(days=15, hours=1)  # a fortnight with both days of travel, and a change of the clocks

_REVEALING = (
    "This poll puts many options or close prices to very few people, so its result could show what you have kept "
    "private, such as an allergy or a budget."
)
_REQUEST = "May your twin take part? Unless you say yes, it is not asked and nothing is decided."


def list_consent_questions(history: RoomHistory, present: Collection[str]) -> list[Question]:
    """Return a question for everybody whose consent the current round lacks, even if they have declined.

    Args:
        present: The people whose twins the room would ask.
    """
    config = history.get_config(history.current)
    if not config.is_guarded:
        return []
    submissions = list(history.get_submissions(history.current).values())
    proposal = add_ideas(config.proposal, submissions)
    questions = []
    for person, company in sorted(_count_company(proposal, submissions).items()):
        if person not in present:
            continue
        reasons = _list_reasons(proposal, company, _list_accepted(history, person, submissions))
        if reasons:
            id = derive_id("consent", person, *sorted(hash_subjects(proposal))).hex[:16]
            text = " ".join([*reasons, _REQUEST])
            questions.append(Question(id=id, person=person, kind="consent", text=text, answers=(YES, NO)))
    return questions


def _count_company(proposal: Proposal, submissions: Sequence[Submission]) -> dict[str, dict[str, int]]:
    """Return each exposed person's company by issue name. Those who came by a link are company only for each other.

    The opener is exposed too, to whoever else adds an idea.
    """
    link_users, opener = list_link_users(submissions), proposal.opened_by
    authors = (
        each.person for each in submissions if isinstance(each, Vote | CandidateAnswer | Comment) and each.proposed
    )
    other_asker = next((person for person in authors if person != opener), opener)
    company: dict[str, dict[str, int]] = {}
    for issue in proposal.issues:
        among_all = list_exposed(proposal, issue, opener, ())
        among_invited = list_exposed(proposal, issue, opener, link_users)
        for person in proposal.participants:
            exposed = among_all if person in link_users else among_invited
            if person == opener:
                exposed = list_exposed(proposal, issue, other_asker, ())
            if person in exposed:
                company.setdefault(person, {})[issue.name] = exposed[person]
    return company


def _list_accepted(history: RoomHistory, person: str, submissions: Sequence[Submission]) -> set[str]:
    """Return the hashes of what a person wrote, saw when they followed a link, or was asked about and accepted."""
    assert history.opening is not None
    seen: list[Sequence[Submission]] = []
    answers: dict[str, bool] = {}
    for index, submission in enumerate(submissions):
        if isinstance(submission, Joined) and submission.person == person and submission.link:
            last = submission.seen_version or history.version
            seen.append([each.event.submission for each in history.submissions[:index] if each.version <= last])
        elif isinstance(submission, ConfirmationAnswer) and submission.person == person:
            answers[submission.question] = submission.confirms
    for record in history.rounds:
        ids = [each.id for each in record.questions.values() if each.kind == "consent"]
        if any(answers.get(id) for id in ids):
            seen.append(list(history.get_submissions(record).values()))

    asked = history.get_config(history.current).proposal
    accepted = hash_subjects(add_ideas(asked, (each for each in submissions if each.person == person)))
    if person != asked.opened_by:
        accepted -= hash_subjects(asked)
    for earlier in seen:
        accepted |= hash_subjects(add_ideas(apply_submissions(history.opening, earlier).proposal, earlier))
    return accepted


def _list_reasons(proposal: Proposal, company: Mapping[str, int], accepted: Collection[str]) -> list[str]:
    """Say why one person has to be asked. A task reveals little, because a secret veto of it is not published."""
    checked, booked = list[Candidate](), timedelta()
    for issue in proposal.issues:
        if issue.name not in company:
            continue
        new = [each for each in issue.as_listed().list_subjects() if hash_subject(issue, each) not in accepted]
        if issue.subject_kind != "task":
            checked += [each for each in new if not is_bare_time(issue, each)]
        if issue.goal == "take":
            booked += _measure_booking(proposal, issue, new)
    reasons = []
    if _is_revealing(checked, min(company.values()), is_plan=proposal.plan is not None):
        reasons.append(_REVEALING)
    if booked > _MAX_BOOKING:
        reasons.append(f"This poll could book {round(booked / timedelta(days=1))} days of your time.")
    return reasons


def _is_revealing(subjects: Sequence[Candidate], company: int, *, is_plan: bool) -> bool:
    """It is normal for a plan to have many items, each with a price."""
    if is_plan:
        return company == 0 and len(subjects) > _MAX_CHECKS[0]
    prices = list_prices(subjects)
    spans = zip(prices, prices[_LADDER_STEPS - 1 :], strict=False)
    is_ladder = any(highest <= lowest * _LADDER_RATIO for lowest, highest in spans)
    return is_ladder or len(subjects) + len(prices) > _MAX_CHECKS[company]


def _measure_booking(proposal: Proposal, issue: Issue, subjects: Sequence[Candidate]) -> timedelta:
    """Return the most time that an issue's result can take. A month, or the date of a fixed occasion, takes none."""
    zone, totals = ZoneInfo(proposal.timezone), [timedelta()]
    for subject in subjects:
        option = make_option([Choice(issue=issue.name, candidates=(subject,))])
        slots = [build_slot(each, option, zone) for each in subject.list_times(zone, proposal.asked_at)]
        lengths = [each.end - each.start for each in slots if issue.decides_time or not each.all_day]
        totals.append(sum((each for each in lengths if each <= MAX_FIXED_PERIOD), timedelta()))
    if isinstance(issue, SubsetIssue) and issue.decides_time:
        return sum(nlargest(issue.seats or len(totals), totals), timedelta())
    return max(totals)
