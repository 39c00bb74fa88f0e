"""Word the moves that propose something or take a side, from their typed fields alone."""

from collections.abc import Sequence

from parley.ballots import Move
from parley.options import Candidate, Option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.yes_no import Motion
from parley.text.quotation import escape_label

type _Part = tuple[Issue, Candidate]

_MAX_RECITED_ITEMS = 3
_TEMPLATES = {
    "propose": "I propose {}.",
    "amend": "I propose {} instead.",
    "object": "I object to {}.",
    "offer": "I offer a deal: {}.",
    "accept": "I accept {}.",
}


def write_headline(move: Move, proposal: Proposal, option: Option | None) -> str:
    """Say what a move without a claim, need or commitment does. `option` is the one that it is about."""
    if move.choices:
        return _describe_package(move, proposal, option)
    parts = proposal.find_parts(move.candidates)
    if option and (not parts or move.kind == "accept"):
        parts = proposal.list_parts(option)
    if not move.leaning:
        return _describe_remark(move, parts, proposal)
    answer = _find_answer(move, parts)
    if answer:
        named = _name_parts([answer], proposal)
        return f"A reason for {named}." if move.kind == "argue" else f"I am for {named}."
    if move.kind != "argue":
        return _TEMPLATES[move.kind].format(_name_own_share(parts, move.speaker, proposal) or "this")
    return f"A reason {move.side} {_name_parts(parts, proposal)}." if parts else "On the question."


def name_candidate(candidate: Candidate) -> str:
    """Return a label for use inside a sentence. The title of a written proposal is a sentence itself."""
    label = escape_label(candidate.label)
    is_quoted = label != candidate.label
    return f"“{label}”" if candidate.text and not is_quoted else label


def _describe_package(move: Move, proposal: Proposal, amended: Option | None) -> str:
    """Name only what an amendment changes, and both sides of a trade."""
    kept = amended.choices if amended and move.kind == "amend" else ()
    changed = [each for each in move.choices if each not in kept] or move.choices
    parts = proposal.list_parts(Option(id="", choices=tuple(changed)))
    given = [part for part in parts if part[0].name in move.concedes]
    wanted = [part for part in parts if part not in given]
    if given and wanted:
        return f"I offer to accept {_name_parts(given, proposal)} in exchange for {_name_parts(wanted, proposal)}."
    return _TEMPLATES[move.kind].format(_name_parts(parts, proposal) or "this")


def _describe_remark(move: Move, parts: Sequence[_Part], proposal: Proposal) -> str:
    subjects = [each for issue, each in parts if issue.find_subject(each) == each]
    topic = ", ".join(map(name_candidate, subjects))
    argument = move.argument
    if move.kind == "ask":
        if argument and argument.text:
            return f"A question about {topic}." if topic else "A question."
        return f"Does anybody know more about {topic or 'this'}?"
    if move.kind == "answer":
        if argument and not argument.citations:
            return f"{proposal.get_name(move.speaker)} has shared nothing that answers this."
        return "In reply."
    return f"On {topic}." if 0 < len(subjects) <= _MAX_RECITED_ITEMS else "On the question."


def _is_yes_or_no(issue: Issue, candidate: Candidate) -> bool:
    return isinstance(issue, Motion) and candidate.original.label.casefold() in ("yes", "no")


def _find_answer(move: Move, parts: Sequence[_Part]) -> _Part | None:
    """Return the answer that a move on a yes/no issue favours: to be against one is to be for the other."""
    if len(parts) != 1 or not move.leaning or not _is_yes_or_no(*parts[0]):
        return None
    issue, candidate = parts[0]
    if move.leaning == "for":
        return issue, candidate
    others = [each for each in issue.candidates if each.is_choice and each.id != candidate.id]
    return (issue, others[0]) if len(others) == 1 else None


def _name_own_share(parts: Sequence[_Part], speaker: str, proposal: Proposal) -> str:
    """Name the shared parts and, of a division of work, only the speaker's tasks."""
    tasks = [part for part in parts if part[0] in proposal.tasks]
    if not tasks:
        return _name_parts(parts, proposal, is_brief=True)
    own = " and ".join(f"“{issue.name}”" for issue, each in tasks if issue.commits(speaker, each))
    shared = _name_parts([part for part in parts if part not in tasks], proposal, is_brief=True)
    return " · ".join(filter(None, [shared, f"taking on {own}" if own else "having no task"]))


def _name_parts(parts: Sequence[_Part], proposal: Proposal, *, is_brief: bool = False) -> str:
    names = list[str]()
    for issue in proposal.issues:
        chosen = [each for one, each in parts if one.name == issue.name]
        if len(chosen) == 1 and _is_yes_or_no(issue, chosen[0]):
            about = f" on “{issue.name}”" if len(proposal.issues) > 1 else ""
            names.append(f"the answer “{chosen[0].label}”{about}")
        elif is_brief and len(chosen) > _MAX_RECITED_ITEMS:
            names.append(escape_label(f"{issue.name} ({len(chosen)} items)"))
        elif any(each.text for each in chosen):
            names.append(", ".join(map(name_candidate, chosen)))
        elif chosen:
            names.append(escape_label(issue.describe_choice(issue.choose(*chosen))))
    return " · ".join(names)
