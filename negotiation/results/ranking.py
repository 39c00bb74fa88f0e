"""Show the group's order beside the reader's own."""

from typing import override

from negotiation.people.own_input import OwnInput
from negotiation.results.presenter import Presenter
from parley.public.pictures import RankedItem, RankingPicture
from parley.public.verdicts import VerdictSummary
from parley.questions.ranking import RankingIssue


class RankingPresenter(Presenter[RankingIssue]):
    """Shows places, but no pairwise counts, from which a secret ballot could be subtracted."""

    @override
    def draw(self) -> RankingPicture | None:
        choice, own = self.choice, self._find_own_places()
        if choice is None:
            return None
        items = []
        for item, place in zip(choice.candidates, choice.places, strict=False):
            items.append(RankedItem(id=item.id, label=item.label, place=place, own_place=own.get(item.id)))
        (asked,) = self.visibility.config.proposal.issues
        labels = {each.id: each.label for each in (*asked.candidates, *self.issue.candidates) if each.is_choice}
        listed = {each.id for each in choice.candidates}
        return RankingPicture(
            issue=self.issue.name,
            items=tuple(items),
            unrated=tuple(each.label for each in choice.candidates[len(items) :]),
            ruled_out=tuple(label for id, label in labels.items() if id not in listed),
        )

    @override
    def reword(self, summary: VerdictSummary) -> VerdictSummary:
        if self.choice is None:
            return summary
        for_you = summary.for_you and self._address_reader()
        return summary.replace(works_for="", for_you=for_you)

    @override
    def describe_lead(self) -> str:
        if self.choice is None:
            return ""
        first, *tied = self.choice.leaders
        return f"So far, {len(tied) + 1} items share first place." if tied else f"So far, “{first.label}” comes first."

    def _address_reader(self) -> str:
        if any(each.person == self.visibility.reader.person for each in self.verdict.pending):
            return "It needs your confirmation: please answer the room's question."
        if self._find_own_places():
            return "Your own order was counted."
        return "You gave no order of your own, so what your twin knows of you stood in for it."

    def _find_own_places(self) -> dict[str, int]:
        person = self.visibility.reader.person
        return OwnInput(person, self.visibility.submissions).find_places(self.issue.name) if person else {}
