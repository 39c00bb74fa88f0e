"""Find the issues that a typed entry binds, by comparing names. What an LLM finds takes precedence."""

from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.offline.parser import parse_question
from parley.context import ContextValue, ProjectBudget, ProjectDecision, ProjectExclusion, ProjectFact
from parley.errors import RequestError
from parley.proposals import Proposal
from parley.text.words import collect_name_stems


def binds_everything(value: ContextValue) -> bool:
    """Return whether an entry applies whatever the question is about."""
    return isinstance(value, ProjectExclusion | ProjectFact) or (isinstance(value, ProjectBudget) and not value.topic)


def find_issues(value: ContextValue, proposal: Proposal) -> tuple[str, ...]:
    """Return the names of the issues that an entry binds; none if its topic is not recognised."""
    issues = proposal.shared_issues
    if isinstance(value, ProjectExclusion | ProjectFact) or binds_everything(value):
        return tuple(issue.name for issue in issues)
    topic, question = collect_name_stems(value.topic or value.type), collect_name_stems(proposal.question)
    named = [issue for issue in issues if topic <= collect_name_stems(issue.name)]
    if isinstance(value, ProjectBudget):
        return tuple(issue.name for issue in named or (issues if topic <= question else ()))
    listed = set(map(collect_name_stems, value.options))
    found = named or [one for one in issues if any(collect_name_stems(x.label) in listed for x in one.candidates)]
    if not found and not isinstance(value, ProjectDecision) and {value.type, *topic} <= question:
        found = [issue for issue in issues if issue.subject_kind != "time"][:1]
    return tuple(issue.name for issue in found if issue.judges_candidates)


def name_issue(proposal: Proposal) -> Proposal:
    """Name a proposal's only issue as a room would, so that the same topics match it."""
    try:
        name = parse_question(ParseRequest(question=proposal.question, asked_at=proposal.asked_at)).issues[0].name
    except RequestError:
        return proposal
    return proposal.with_issues((proposal.issues[0].replace(name=name),))
