"""Say for how many people a winner works. Only public votes are counted exactly."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from math import prod

from negotiation.people.ballot_form import BallotAnswer
from negotiation.results.votes import PublicVotes
from negotiation.outcomes.winner import TallyInput
from parley.options import Option
from parley.results import Result
from parley.rooms.config import RoomConfig


def describe_reach(inputs: TallyInput, votes: PublicVotes, verdict: Result) -> str:
    """Say for how many the winner works, or return "" without one.

    Of the hidden ballots, this tells only whether somebody is left out: never who, or how many.
    """
    config, winner = inputs.config, verdict.winner
    if winner is None:
        return ""
    if is_refusal(inputs, winner):
        return _describe_refusal(inputs, votes, winner)
    answers = votes.collect_answers(winner)
    against = {person for person, answer in answers.items() if answer == "no"}
    in_favour = answers.keys() - against
    may_stay_away = set(config.optional) - in_favour
    leaves_out_others = bool(set(verdict.not_attending) - against - may_stay_away)

    if in_favour:
        is_firm = not (verdict.provisional or leaves_out_others)
        sentences = [_count_support(config, in_favour, answers, is_firm=is_firm)]
    else:
        sentences = [] if against or leaves_out_others else [_describe_possibility(config, verdict)]
    if against:
        sentences.append(f"It does not suit {config.format_names(against)}.")
    if leaves_out_others:
        sentences.append("Not everybody can take part.")
    return " ".join(sentences)


def compare_support(inputs: TallyInput, votes: PublicVotes, winner: Option, others: Sequence[Option]) -> str:
    """Explain why the winner beat the `others`. Empty unless the public votes are complete, and favour it."""
    if len(inputs.options) != prod(len(issue.candidates) for issue in inputs.proposal.issues):
        return ""  # not every combination was put to the vote
    people = len(inputs.proposal.participants)
    counts = {}
    for option in (winner, *others):
        counts[option.id] = Counter(votes.collect_answers(option).values())
        if counts[option.id].total() < people:
            return ""
    won = counts.pop(winner.id)
    rivals = [each for each in counts.values() if each["no"] <= won["no"]]
    if not rivals and won["no"]:
        return "No other option works for as many."
    if not rivals:
        return "It is the only option that works for everybody."
    if all(each["no"] == won["no"] and each["yes"] < won["yes"] for each in rivals):
        return "Of the options that work for as many, it got a clear yes most often."
    return ""


def _count_support(
    config: RoomConfig, in_favour: Collection[str], answers: Mapping[str, BallotAnswer], *, is_firm: bool
) -> str:
    people = len(config.proposal.participants)
    share = f"{len(in_favour)} of {people}"
    if len(answers) < people:
        share = f"at least {share}"
    return f"It works for {share}." if is_firm else f"It has the support of {share}."


def _describe_possibility(config: RoomConfig, verdict: Result) -> str:
    required = len(set(config.proposal.participants) - set(config.optional))
    people = {1: "the one", 2: "both"}.get(required, f"all {required}")
    if verdict.provisional or all(issue.goal == "give_up" for issue in config.proposal.issues):
        return ""
    if config.optional:
        people += " who must attend"
    elif required == 1:
        people += " participant"
    return f"As far as is known, it is possible for {people}."


def is_refusal(inputs: TallyInput, option: Option) -> bool:
    """Return whether an option is the "no" to everything that was asked."""
    return all(issue.declines(candidate) for issue, candidate in inputs.proposal.list_parts(option))


def _describe_refusal(inputs: TallyInput, votes: PublicVotes, refusal: Option) -> str:
    """Doing nothing is possible for everybody, so count who refused the thing itself."""
    others = [option for option in inputs.options if option.id != refusal.id]
    answers = votes.collect_answers(others[0]) if len(others) == 1 else {}
    against, people = Counter(answers.values())["no"], len(inputs.proposal.participants)
    if not against:
        return ""
    bound = "At least " if len(answers) < people else ""
    return f"{bound}{against} of {people} said no."
