"""Lists and labels for the sentences of a result."""

from collections import defaultdict
from collections.abc import Collection, Sequence

from negotiation.people.consent import Target
from parley.options import Candidate
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.yes_no import Motion
from parley.text.quotation import quote_text

MAX_LISTED = 3
_MAX_QUOTE_LENGTH = 300


def join_all(items: Sequence[str]) -> str:
    """Join one or more items: "a, b and c"."""
    *others, last = items
    return f"{', '.join(others)} and {last}" if others else last


def join_some(items: Sequence[str]) -> str:
    """Join one or more items, and only count the end of a long list: "a, b, c and 2 more"."""
    more = len(items) - MAX_LISTED
    return join_all([*items[:MAX_LISTED], f"{more} more"] if more > 1 else items)


def capitalise(label: str) -> str:
    """Return a label as it begins a sentence. "iPad" keeps its spelling."""
    return label[0].upper() + label[1:] if label.partition(" ")[0].islower() else label


def abridge(text: str, length: int) -> str:
    """Put text on one line of about `length` characters at most, cut between words where there are any."""
    line = " ".join(text.split())
    return line if len(line) <= length else f"{line[:length].rsplit(' ', 1)[0]}…"


def quote_briefly(text: str) -> str:
    """Quote somebody's words, or the beginning of a long passage. They cannot end the quotation."""
    return quote_text(abridge(text, _MAX_QUOTE_LENGTH))


def name_part(issue: Issue, candidate: Candidate) -> str:
    """Return a candidate as it reads inside a sentence."""
    if isinstance(issue, Motion) or candidate.text:
        return f"“{candidate.label}”"
    return issue.describe_choice(issue.choose(candidate))


def format_by_issue(parts: Collection[Target], proposal: Proposal) -> str:
    """Return a phrase such as "Friday (day); satay and sushi (food)". A lone issue is not named."""
    labels = defaultdict[str, list[str]](list)
    for issue in proposal.issues:
        for candidate in issue.candidates:
            if (issue.name, candidate.id) in parts:
                labels[issue.name].append(name_part(issue, candidate))
    if len(proposal.issues) == 1:
        return "".join(map(join_some, labels.values()))
    phrases = {name: f"{join_some(listed)} ({name})" for name, listed in labels.items()}
    phrases |= {task.name: f"“{task.name}”" for task in proposal.tasks if task.name in labels}
    return "; ".join(phrases.values())
