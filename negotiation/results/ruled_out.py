"""Reduce vetoes to the smallest parts that they are about."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass

from negotiation.people.consent import Target
from negotiation.results.wording import format_by_issue, join_some
from parley.options import Option
from parley.proposals import Proposal, format_option
from parley.results import VetoRecord


@dataclass(frozen=True)
class RuledOut:
    """What is not possible for somebody.

    Attributes:
        parts: The vetoed candidates of `proposal`.
        combinations: The labels of the vetoed options without such a part, for example because of their total price.
    """

    proposal: Proposal
    parts: Collection[Target] = ()
    combinations: Sequence[str] = ()

    def covers(self, option: Option) -> bool:
        """Return whether an option is ruled out, or has a part that is."""
        is_listed = format_option(option, self.proposal.issues) in self.combinations
        return is_listed or not option.parts.isdisjoint(self.parts)

    def list_labels(self) -> list[str]:
        """Return the label of each part and combination, sorted."""
        candidates = (self.proposal.find_candidate(*part) for part in self.parts)
        return sorted({*(each.label for each in candidates if each), *self.combinations})

    def describe(self) -> str:
        """Return one sentence, or "" if nothing is ruled out."""
        phrases = [format_by_issue(self.parts, self.proposal)]
        if self.combinations:
            phrases.append(f"{join_some(self.combinations)} (in combination)")
        listed = "; ".join(filter(None, phrases))
        return f"Not possible for somebody: {listed}." if listed else ""


def find_ruled_out(vetoes: Iterable[VetoRecord], proposal: Proposal, options: Sequence[Option]) -> RuledOut:
    """Reduce the vetoes against `options` and candidates.

    Tasks are left out: people veto only their own, so the part would name the voter.
    """
    by_id = {option.id: option for option in options}
    parts, wholes = set[Target](), dict[str, Option]()
    for record in vetoes:
        parts.update((part.issue, part.candidate) for part in record.parts)
        if not (record.parts or proposal.tasks):
            wholes[record.label] = by_id[record.option]
    tasks = {task.name for task in proposal.tasks}
    named = {(issue, candidate) for issue, candidate in parts if issue not in tasks}
    combinations = [label for label, option in wholes.items() if named.isdisjoint(option.parts)]
    return RuledOut(proposal, named, sorted(combinations))
