"""Who is publicly for and against each candidate, and the reasons that they have disclosed."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from parley.debate import DISLIKED_BELOW

from negotiation.results.votes import PublicVotes
from negotiation.results.wording import name_part, quote_briefly
from negotiation.visibility import Visibility
from parley.options import NO_OPINION, Candidate, Option, derive_option_id
from parley.proposals import Proposal
from parley.public.conversation import Remark
from parley.questions import Issue
from parley.rooms.submissions import MAX_SCORE


@dataclass(frozen=True)
class Reason:
    """Why one person is for or against a candidate.

    Attributes:
        words: A quote or, without a `remark`, a phrase from their ballot such as "loves sushi".
        remark: The ID of the remark that quotes them.
    """

    person: str
    is_for: bool
    words: str
    remark: str | None = None

    def attribute(self, name: str) -> str:
        """Return the reason as a sentence about the person with this name."""
        if self.remark:
            return f"{name} said {quote_briefly(self.words)}"
        return f"{name} {self.words.rstrip('.')}."


@dataclass(frozen=True)
class Sides:
    """How one candidate was received.

    Attributes:
        scores: The public ones (0-5), by person.
        reasons: At most one per person. Somebody with a secret ballot can have one too.
    """

    issue: Issue
    candidate: Candidate
    is_chosen: bool
    scores: Mapping[str, float]
    reasons: Sequence[Reason]

    @property
    def key(self) -> tuple[str, str]:
        """The issue's name and the candidate's ID."""
        return self.issue.name, self.candidate.id

    @property
    def label(self) -> str:
        """The candidate as it reads inside a sentence."""
        return name_part(self.issue, self.candidate)

    @property
    def supporters(self) -> list[str]:
        """Whose public vote is for it."""
        return [person for person, score in self.scores.items() if _find_side(score)]

    @property
    def opponents(self) -> list[str]:
        """Whose public vote is against it."""
        return [person for person, score in self.scores.items() if _find_side(score) is False]

    def list_reasons(self, *, is_for: bool) -> list[Reason]:
        """Return the reasons of one side."""
        return [each for each in self.reasons if each.is_for == is_for]


def _find_side(score: float) -> bool | None:
    """Return whether a score is in favour, or None if it is neutral."""
    return None if DISLIKED_BELOW <= score <= NO_OPINION else score > NO_OPINION


class SideFinder:
    """Sorts what a reader may see of the votes and `remarks` of some `people` by candidate."""

    def __init__(
        self, visibility: Visibility, votes: PublicVotes, remarks: Sequence[Remark], people: Sequence[str]
    ) -> None:
        self._people, self._votes = people, votes
        quoting = {each.id: each for each in remarks if each.author and each.quotes}
        self._moves = [(move, quoting[move.id]) for move in visibility.record.moves if move.id in quoting]

    def list_sides(self, proposal: Proposal, winner: Option | None) -> list[Sides]:
        """Return the sides on each candidate. Of a task, and of plain "yes" and "no", only the winner is listed."""
        chosen = winner.parts if winner else frozenset()
        listed = []
        for issue in proposal.issues:
            found = []
            for candidate in issue.candidates:
                is_chosen = (issue.name, candidate.id) in chosen
                if candidate.is_choice and (is_chosen or issue not in proposal.tasks):
                    found.append(self._find_sides(issue, candidate, is_chosen=is_chosen))
            listed += _join_yes_and_no(found)
        return listed

    def _find_sides(self, issue: Issue, candidate: Candidate, *, is_chosen: bool) -> Sides:
        scores, reasons = {}, []
        for person in filter(issue.concerns, self._people):
            if issue.subject_kind == "task" and not issue.commits(person, candidate):
                continue
            given = list(self._list_reasons(person, issue, candidate))
            score = self._votes.find_part_score(person, issue, candidate)
            if score is not None:
                scores[person] = score
                given = [each for each in given if each.is_for == _find_side(score)]
            reasons += given[:1]
        return Sides(issue, candidate, is_chosen, scores, reasons)

    def _list_reasons(self, person: str, issue: Issue, candidate: Candidate) -> Iterator[Reason]:
        """Yield the quotes behind their open ballot, then those of their arguments, then the ballot's own phrases."""
        moves = [(move, remark) for move, remark in self._moves if remark.author == person]
        rating = self._votes.find_open_rating(person, issue, candidate)
        grounds = rating.grounds if rating else ()
        is_for = rating is not None and rating.score > NO_OPINION
        for ground in grounds:
            for move, remark in moves:
                for source in move.argument.citations if move.argument else ():
                    if source.id == ground.evidence_id and source.text in remark.quotes:
                        yield Reason(person, is_for, source.text, remark.id)
        for move, remark in reversed(moves):
            about = move.candidates or (move.option,)
            if move.leaning and about in ((candidate.id,), (derive_option_id([issue.choose(candidate)]),)):
                yield Reason(person, move.leaning == "for", remark.quotes[0], remark.id)
        for ground in grounds:
            yield Reason(person, is_for, ground.text)


def _join_yes_and_no(found: Sequence[Sides]) -> Sequence[Sides]:
    """Whoever is against "yes" is for "no", so one of the two says it all, unless a written proposal has won."""
    written = [each for each in found if each.candidate.text]
    plain = [each for each in found if not each.candidate.text]
    refusals = [each for each in plain if each.issue.declines(each.candidate)]
    if len(plain) != 2 or len(refusals) != 1 or any(each.is_chosen for each in written):
        return found
    (no,) = refusals
    (yes,) = (each for each in plain if each is not no)
    reasons = {each.person: each for each in _reverse(no).reasons if each.person not in yes.scores}
    reasons |= {each.person: each for each in yes.reasons}
    yes = replace(yes, reasons=list(reasons.values()))
    if no.is_chosen:
        return [replace(_reverse(yes), candidate=no.candidate, is_chosen=True), *written]
    return [yes, *written]


def _reverse(sides: Sides) -> Sides:
    scores = dict.fromkeys(sides.scores, NO_OPINION)
    scores |= dict.fromkeys(sides.supporters, 0) | dict.fromkeys(sides.opponents, MAX_SCORE)
    return replace(sides, scores=scores, reasons=[replace(each, is_for=not each.is_for) for each in sides.reasons])
