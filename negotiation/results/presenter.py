"""How a kind of question shows its result to one reader."""

from dataclasses import dataclass

from negotiation.results.votes import PublicVotes
from negotiation.state import RoomHistory
from negotiation.visibility import Visibility
from parley.options import Choice
from parley.public.pictures import Picture
from parley.public.verdicts import VerdictSummary
from parley.questions import Issue
from parley.verdicts import Verdict


@dataclass(frozen=True)
class Presenter[Kind: Issue]:
    """Adds nothing to what is said of any vote. A kind with a result of its own overrides `draw` and `reword`.

    Attributes:
        verdict: It is sealed: pass on only what `visibility` allows.
        is_open: The count only says what leads.
        history: The whole room, which is sealed too.
    """

    issue: Kind
    verdict: Verdict
    visibility: Visibility
    votes: PublicVotes
    is_open: bool
    history: RoomHistory

    @property
    def choice(self) -> Choice | None:
        """The winner's choice for the issue, if there is a winner."""
        choices = self.verdict.winner.choices if self.verdict.winner else ()
        return next((each for each in choices if each.issue == self.issue.name), None)

    def draw(self) -> Picture | None:
        """Return what the page shows in place of the winner's label."""
        return None

    def write_note(self) -> str:
        """Return what a reader of the summary or the record must know to understand the result, if anything."""
        return ""

    def reword(self, summary: VerdictSummary) -> VerdictSummary:
        """Return the room's summary in words that fit the kind. The room may have other issues too."""
        return summary

    def describe_lead(self) -> str:
        """Say where an open room stands, or return "" to name the option that leads."""
        return ""
