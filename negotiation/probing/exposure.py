"""What a question asks, and whose answers could be told apart in its result."""

from collections.abc import Collection, Iterable

from negotiation.parsing.offline.completion import complete_proposal
from parley.arguments import Comment
from parley.identity import derive_id
from parley.options import Candidate
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue
from parley.rooms.submissions import CandidateAnswer, Joined, Submission, Vote
from parley.text.foods import find_foods

MAX_COMPANY = 1
"""With more other people beside them and the asker, a veto no longer points to one person."""


def list_exposed(proposal: Proposal, issue: Issue, asker: str | None, suspects: Collection[str]) -> dict[str, int]:
    """Return who answers an issue in little company, each with the number of others who could be behind a veto.

    Args:
        asker: Who wrote the options. None for a program.
        suspects: Accounts that the asker may have made. They are no company.
    """
    asked = {person for person in proposal.participants if person != asker and issue.concerns(person)}
    independent = asked.difference(suspects)
    company = {person: len(independent) - (person in independent) for person in asked}
    return {person: count for person, count in company.items() if count <= MAX_COMPANY}


def list_link_users(submissions: Iterable[Submission]) -> set[str]:
    """Return who came into a room through a link."""
    return {each.person for each in submissions if isinstance(each, Joined) and each.link}


def add_ideas(proposal: Proposal, submissions: Iterable[Submission]) -> Proposal:
    """Return the proposal with the options that people proposed, and the times and prices that those state."""
    issues = proposal.issues
    for submission in submissions:
        if isinstance(submission, Vote | CandidateAnswer | Comment) and submission.proposed:
            issues = [issue.extend(submission.proposed.get(issue.name, ())) for issue in issues]
    return complete_proposal(proposal.with_issues(issues), proposal.issues)


def hash_subject(issue: Issue, subject: Candidate) -> str:
    """Hash all that a twin checks of a subject. Asking about the same again reveals nothing new."""
    demands = issue.demands if isinstance(issue, AssignmentIssue) else None
    return derive_id("subject", subject.model_dump_json(exclude={"id"}), str(demands), issue.goal).hex[:16]


def hash_subjects(proposal: Proposal) -> set[str]:
    """Return the hashes of everything that a proposal asks about."""
    return {hash_subject(issue, subject) for issue in proposal.issues for subject in issue.as_listed().list_subjects()}


def is_bare_time(issue: Issue, subject: Candidate) -> bool:
    """Return whether a subject only asks if somebody is free, which is what a date poll is for."""
    stated = subject.attributes
    if stated.prices or stated.contains or stated.diets or stated.access:
        return False
    return subject.is_only_a_time(issue.subject_kind) and not find_foods(subject.description)


def list_prices(subjects: Iterable[Candidate]) -> list[float]:
    """Return the distinct amounts that the subjects cost, in any currency or unit, in ascending order."""
    amounts = set[float]()
    for subject in subjects:
        amounts.update(float(price.amount) for price in subject.attributes.prices)
        amounts.update(filter(None, (subject.price, subject.ceiling)))
    return sorted(amounts)
