"""All that a record is written from: the public part of one count."""

from collections import defaultdict
from dataclasses import dataclass, field
from functools import cached_property

from negotiation.people.ballot_form import CLEAR_YES
from negotiation.results.sides import Sides
from negotiation.view import RoundView
from parley.text.tables import load_tables, normalise

_CLEAR_GAP = 0.5  # between two scores from 0 to 5, beyond which one is preferred


@dataclass
class Dissent:
    """One person's public votes `against` parts of the winner, and for the candidates that they `preferred`."""

    against: list[Sides] = field(default_factory=list)
    preferred: list[Sides] = field(default_factory=list)


class Proceedings:
    """A round with a verdict, seen by a reader who is nobody in particular.

    Attributes:
        remarks: The conversation without what was withdrawn, by ID and oldest first.
        chosen: The sides on each part of the winner.
        optional: Those on what is only for the people who want it.
        adopted: Those from which somebody can dissent: the chosen ones, and the optional items of a set.
        rejected: Those on the other candidates.
    """

    def __init__(self, view: RoundView) -> None:
        verdict = view.record.verdict
        assert verdict is not None and view.visibility.reader.person is None
        self.view, self.config = view, view.visibility.config
        self.verdict = view.publish_verdict(verdict)
        self.explanation = view.explain_verdict(verdict, self.verdict)
        self.remarks = {each.id: each for each in view.list_remarks() if not each.is_withdrawn}
        self.sides = view.list_sides(verdict, self.config.proposal.participants)
        self.chosen = [each for each in self.sides if each.is_chosen]
        kept = {(each.issue, each.id) for each in verdict.members if each.status == "optional"}
        self.optional = [each for each in self.sides if not each.is_chosen and each.key in kept]
        self.adopted = self.chosen + self.optional
        self.rejected = [each for each in self.sides if not each.is_chosen and each.key not in kept]

    def get_name(self, person: str) -> str:
        """Return the name of the person with this ID."""
        return self.config.format_names([person])

    def list_named(self, text: str) -> list[Sides]:
        """Return the candidates of whose label a text has every word, or a synonym from the offline tables."""
        words = _collect_words(text)
        return [each for each in self.sides if _collect_words(each.candidate.label) <= words]

    @cached_property
    def dissent(self) -> dict[str, Dissent]:
        """By person, from the last ballot alone. Whoever gave the winner a clear yes is content with it."""
        found = defaultdict[str, Dissent](Dissent)
        for sides in self.adopted:
            for person in sides.opponents:
                found[person].against.append(sides)
        for sides in self.rejected if self.adopted else ():
            for person in self.list_preferring(sides):
                is_content = self._find_winning_score(person, sides) >= CLEAR_YES
                if sides.issue.picks_several or not is_content:
                    found[person].preferred.append(sides)
        return dict(sorted(found.items()))

    def list_preferring(self, rejected: Sides) -> list[str]:
        """Return whose first choice a rejected candidate was or, in a set, who clearly wanted it."""
        if rejected.issue.picks_several:
            return [person for person, score in rejected.scores.items() if score >= CLEAR_YES]
        rivals = [each for each in self.sides if each.issue.name == rejected.issue.name]
        people = []
        for person in rejected.supporters:
            best = max(each.scores.get(person, 0) for each in rivals)
            if rejected.scores[person] == best >= self._find_winning_score(person, rejected) + _CLEAR_GAP:
                people.append(person)
        return people

    def _find_winning_score(self, person: str, rejected: Sides) -> float:
        winners = (each for each in self.chosen if each.issue.name == rejected.issue.name)
        return max((each.scores.get(person, 0) for each in winners), default=0)


def _collect_words(text: str) -> set[str]:
    return {load_tables().terms.get(word, word) for word in normalise(text).split()}
