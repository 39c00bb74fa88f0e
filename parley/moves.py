"""What claims mean for candidates, and the standard wording of moves. Twins and rooms use the same rules."""

from collections.abc import Iterable, Sequence
from datetime import timedelta
from textwrap import shorten
from zoneinfo import ZoneInfo

from parley.attributes import Price
from parley.ballots import Move
from parley.headlines import name_candidate, write_headline
from parley.identity import derive_id
from parley.options import Candidate, Option
from parley.profile.facts import Knowledge
from parley.proposals import Proposal
from parley.schedule import Interval, expand
from parley.text.words import split_words, stem

MAX_MOVE_LENGTH = 600


_SAMPLE_PERIOD = timedelta(weeks=4)


def names_candidate(subject: str, candidate: Candidate) -> bool:
    """Return whether the candidate's label has every word of `subject`."""
    wanted, label = (
        set(map(stem, split_words(each.removeprefix("the ")))) for each in (subject.lower(), candidate.label)
    )
    return bool(wanted) and wanted <= label


def rules_out(fact: Knowledge | None, parts: Iterable[Candidate], proposal: Proposal) -> bool:
    """Return whether a fact rules its subject out, always or for the whole time of one of `parts`."""
    if fact is None or not fact.is_obstacle:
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
    """Return the candidate as it would be described if the facts were true, apart from what they rule out."""
    texts, attributes = list(candidate.facts), candidate.attributes
    for fact in facts:
        if fact.text and not fact.is_obstacle and fact.text not in texts:
            texts.append(fact.text)
        if fact.price is not None:
            attributes = attributes.replace(prices=(Price(amount=fact.price, currency=fact.currency, per="person"),))
    return candidate.replace(facts=tuple(texts), attributes=attributes)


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


def describe_move(move: Move, proposal: Proposal, options: Iterable[Option], *, is_named: bool = True) -> str:
    """Write a move's headline from its typed fields.

    Args:
        proposal: The room's question, which supplies the candidates' labels.
        options: The complete answers under debate, in which `move.option` is looked up.
        is_named: The words of its claim or commitment may be used.
    """
    if term := move.term:
        text = _describe_term(move, proposal.find_target(term), proposal.timezone, is_named=is_named)
    else:
        text = write_headline(move, proposal, next((each for each in options if each.id == move.option), None))
    return shorten(text, MAX_MOVE_LENGTH, placeholder="…")


def _describe_term(move: Move, candidate: Candidate | None, timezone: str, *, is_named: bool) -> str:
    label = name_candidate(candidate) if candidate else "an option"
    if move.commitment:
        promise = move.commitment.text if is_named else move.commitment.redact().text
        return f"If we choose {label}, I can {promise.rstrip('.')}."
    if move.need:
        return f"{label} works for me only if {move.need.condition}."
    claim = move.claim
    if claim and not is_named:
        claim = claim.redact(candidate)
    if claim and claim.describe(timezone):
        report = f"“{claim.excerpt}”" if claim.excerpt else f"{claim.describe(timezone).rstrip('.')}."
        return f"I dispute that. {report}" if claim.denies else report
    return f"I know something that affects {label}."
