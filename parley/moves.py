"""What claims mean for candidates, and the standard wording of moves. Twins and rooms use the same rules."""

from collections.abc import Iterable, Sequence
from datetime import timedelta
from textwrap import shorten
from zoneinfo import ZoneInfo

from parley.attributes import Price
from parley.ballots import Move
from parley.identity import derive_id
from parley.options import Candidate, Option, make_option
from parley.profile.conditions import HelpKind
from parley.profile.facts import Knowledge
from parley.proposals import Proposal, format_option
from parley.schedule import Interval, expand
from parley.text.quotation import escape_label
from parley.text.words import split_words, stem

MAX_MOVE_LENGTH = 600

HELP_PHRASES: dict[HelpKind, str] = {
    "lift": "give a lift",
    "lodging": "provide a place to stay",
    "childcare": "look after children",
    "equipment": "lend equipment",
    "other": "help",
}

_MAX_RECITED_ITEMS = 3
_SAMPLE_PERIOD = timedelta(weeks=4)


def names_candidate(subject: str, candidate: Candidate) -> bool:
    """Return whether the candidate's label has every word of `subject`."""
    wanted, label = (
        set(map(stem, split_words(each.removeprefix("the ")))) for each in (subject.lower(), candidate.label)
    )
    return bool(wanted) and wanted <= label


def rules_out(fact: Knowledge | None, parts: Iterable[Candidate], proposal: Proposal) -> bool:
    """Return whether a fact says that its subject is unavailable, always or for the whole time of one of `parts`."""
    if fact is None or fact.available is not False:
        return False
    if not (fact.intervals or fact.recurrences):
        return True
    zone = ZoneInfo(proposal.timezone)

    def covers(time: Interval) -> bool:
        closed = [*fact.intervals, *(one for each in fact.recurrences for one in expand(each, time, zone) or ())]
        return any(each.start <= time.start and time.end <= each.end for each in closed)

    return any(times and all(map(covers, times)) for times in (_list_times(each, proposal) for each in parts))


def _list_times(candidate: Candidate, proposal: Proposal) -> list[Interval]:
    if candidate.start and candidate.end and candidate.start < candidate.end:
        return [Interval(start=candidate.start, end=candidate.end)]
    if (rule := candidate.attributes.recurrence) is None:
        return []
    window = Interval(start=proposal.asked_at, end=proposal.asked_at + _SAMPLE_PERIOD)
    return expand(rule, window, ZoneInfo(proposal.timezone)) or []


def add_facts(candidate: Candidate, facts: Iterable[Knowledge]) -> Candidate:
    """Return the candidate as it would be described if the facts were true, leaving out its availability."""
    texts, attributes = list(candidate.facts), candidate.attributes
    for fact in facts:
        if fact.text and fact.available is not False and fact.text not in texts:
            texts.append(fact.text)
        if fact.price is not None:
            attributes = attributes.replace(prices=(Price(amount=fact.price, currency=fact.currency, per="person"),))
    return candidate.replace(facts=tuple(texts), attributes=attributes)


def redact_fact(fact: Knowledge, candidate: Candidate) -> Knowledge | None:
    """Return what counts of a fact that may not be named: like a veto, only that it rules the candidate out."""
    if fact.available is not False:
        return None
    return Knowledge(subject=candidate.label, available=False, intervals=fact.intervals, recurrences=fact.recurrences)


def redact_promise(text: str) -> str:
    """Return what may be said of a commitment whose entry may not be named: only a standard phrase."""
    return text if text in HELP_PHRASES.values() else HELP_PHRASES["other"]


def label_move(move: Move, proposal: Proposal, options: Iterable[Option]) -> Move:
    """Give a checked move its headline and its ID. The ID of an anonymous proposal does not depend on its speaker."""
    signature = "" if move.secret else move.speaker
    id = derive_id("move", proposal.room, signature, repr(move.key))
    return move.replace(id=str(id), text=describe_move(move, proposal, options))


def order_moves(moves: Sequence[Move]) -> list[Move]:
    """Put each version's anonymous moves first, by ID, so that none is next to its speaker's signed moves."""
    anonymous = sorted((move for move in moves if move.secret), key=lambda move: (bool(move.commitment), move.id))
    signed = [move for move in moves if not move.secret]
    return sorted([*anonymous, *signed], key=lambda move: move.version)


def describe_move(
    move: Move, proposal: Proposal, options: Iterable[Option], reason: str = "", *, is_named: bool = True
) -> str:
    """Write the sentence that expresses a debate move, from its typed fields.

    Args:
        proposal: The room's question, which supplies the candidates' labels.
        options: The complete answers under debate, in which `move.option` is looked up.
        reason: A sentence that follows an objection or an acceptance.
        is_named: The words of its claim or commitment may be used.
    """
    if term := move.term:
        text = _describe_term(move, proposal.find_target(term), proposal.timezone, is_named=is_named)
    else:
        option = next((each for each in options if each.id == move.option), None)
        listed = (each for issue in proposal.issues for each in issue.candidates)
        parts = ", ".join(dict.fromkeys(escape_label(each.label) for each in listed if each.id in move.candidates))
        template = _TEMPLATES.get(move.kind, "I can support {}.")
        text = template.format(parts or _name_option(move, option, proposal))
    return shorten(f"{text} {reason}", MAX_MOVE_LENGTH, placeholder="…")


_TEMPLATES = {
    "propose": "I propose {}.",
    "amend": "I propose {} instead.",
    "argue": "About {}:",
    "ask": "Does anybody know more about {}?",
    "object": "I object to {}.",
    "offer": "I offer a deal: {}.",
    "accept": "I accept {}.",
}


def _name_option(move: Move, option: Option | None, proposal: Proposal) -> str:
    """Name only what an amendment changes. A reply gives the speaker's own tasks, and the size of a long set."""
    if move.choices:
        kept = option.choices if option and move.kind == "amend" else ()
        changed = [each for each in move.choices if each not in kept]
        return escape_label(format_option(make_option(changed or move.choices), proposal.issues))
    if option is None or proposal.bargaining:
        return escape_label(format_option(option, proposal.issues)) if option else "this"
    tasks = {issue.name: issue for issue in proposal.tasks}
    parts, own = list[str](), list[str]()
    for choice in option.choices:
        if choice.issue not in tasks:
            size = len(choice.candidates)
            parts.append(escape_label(choice.label if size <= _MAX_RECITED_ITEMS else f"{choice.issue} ({size} items)"))
        elif any(tasks[choice.issue].commits(move.speaker, each) for each in choice.candidates):
            own.append(f"“{choice.issue}”")
    if tasks:
        parts.append(f"taking on {' and '.join(own)}" if own else "having no task")
    return " · ".join(parts)


def _describe_term(move: Move, candidate: Candidate | None, timezone: str, *, is_named: bool) -> str:
    label = escape_label(candidate.label) if candidate else "an option"
    if move.commitment:
        promise = move.commitment.text if is_named else redact_promise(move.commitment.text)
        return f"If we choose {label}, I can {promise.rstrip('.')}."
    if move.need:
        condition = move.need.text.rstrip(".") or f"somebody can {HELP_PHRASES[move.need.kind]}"
        return f"{label} works for me only if {condition}."
    fact = move.claim and move.claim.fact
    if fact and not is_named:
        fact = candidate and redact_fact(fact, candidate)
    if fact:
        return f"{label}: {fact.describe_details(timezone).rstrip('.')}."
    return f"I know something that affects {label}."
