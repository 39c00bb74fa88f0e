"""The votes that a round shows to its participants: those cast by hand in a public poll, and open ballots."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from functools import cached_property
from statistics import fmean

from negotiation.people.ballot_form import BallotAnswer, find_answer, list_ballot_issues
from negotiation.people.consent import Target
from negotiation.people.own_vote import OwnVote
from negotiation.people.own_vote import OwnInput
from negotiation.visibility import Visibility
from parley.ballots import Ballot, Rating
from parley.disclosure import seal_rating
from parley.options import NO_OPINION, Candidate, Option, make_option
from parley.proposals import Proposal, format_option
from parley.public.grid import GridCell, GridRow, VoteGrid
from parley.questions import Issue
from parley.rooms.submissions import MAX_SCORE

_RANKS: tuple[BallotAnswer | None, ...] = ("no", None, "if_need_be", "yes")


class PublicVotes:
    """Reads scores (0-5) that are public. The reader's own secret ballot is not among them.

    Args:
        visibility: What the reader may see of the round.
        proposal: What the round voted on.
    """

    def __init__(self, visibility: Visibility, proposal: Proposal) -> None:
        self._visibility, self._proposal = visibility, proposal
        self._config, self._record = visibility.config, visibility.record
        self._open_ratings: dict[str, dict[Target, Rating]] = {}

    def collect_answers(self, option: Option) -> dict[str, BallotAnswer]:
        """Return the public answers to a whole option, by person. A vote by hand comes before an open ballot."""
        answers: dict[str, BallotAnswer] = {}
        for person in self._proposal.participants:
            answer = self._combine_answers(person, option) or find_answer(self._find_open_score(person, option))
            if answer:
                answers[person] = answer
        return answers

    def find_part_score(self, person: str, issue: Issue, candidate: Candidate) -> float | None:
        """Return a participant's public score for one candidate. A twin's faint guess is neutral."""
        if person in self._config.removed:
            return None
        by_hand = self._find_score(person, issue, candidate)
        if person in self._cast and self._cast[person].scores:
            as_option = self._find_whole_score(person, make_option([issue.choose(candidate)]))
            by_hand = by_hand if as_option is None else as_option
        rating = self.find_open_rating(person, issue, candidate)
        if rating is None or (by_hand is not None and not rating.veto):
            return by_hand
        return rating.score if rating.is_clear else NO_OPINION

    def find_open_rating(self, person: str, issue: Issue, candidate: Candidate) -> Rating | None:
        """Return what an open ballot says about one candidate, with the reasons that may be named now."""
        if person not in self._open_ratings:
            self._open_ratings[person] = self._index_open_ratings(person)
        rating = self._open_ratings[person].get((issue.name, candidate.id))
        if rating and rating.grounds:
            return seal_rating(rating, self._visibility.get_permissions(person))
        return rating

    def _index_open_ratings(self, person: str) -> dict[Target, Rating]:
        """A position has the parts that a ballot scores only together."""
        ballot = self._record.counted.get(person)
        if ballot is None or not self._visibility.is_open(person):
            return {}
        position = self._record.positions.get(person) or Ballot(person=person)
        mandate = OwnVote(person, self._config, self._visibility.submissions)
        ratings = mandate.apply_to_position(position, self._proposal).index_ratings()
        for option in self._record.options:
            rating = ballot.find_rating(option.id)
            if rating and len(option.parts) == 1:
                ratings[min(option.parts)] = rating
        return ratings

    def find_mean(self, option: Option) -> float | None:
        """Return the mean score of a single candidate if every voter scored it by hand, or else None."""
        parts = self._proposal.list_parts(option)
        if len(parts) != 1:
            return None
        scores = [self._find_score(person, *parts[0]) for person in self._config.proposal.participants]
        given = [score for score in scores if score is not None]
        return round(fmean(given), 3) if given and given == scores else None

    def has_refused_time(self, person: str, option: Option) -> bool:
        """Return whether the grid shows the person's no to an option as a whole, or to its time."""
        scores = [self._find_whole_score(person, option)]
        for issue, candidate in self._proposal.list_parts(option):
            if issue.decides_time:
                scores.append(self._find_score(person, issue, candidate))
        return "no" in map(find_answer, scores)

    def build_grid(self) -> VoteGrid:
        """Return who answered what, with the counts."""
        rows = []
        for issue in list_ballot_issues(self._config.proposal, self._proposal.issues):
            for (id, label), scores in self._collect_rows(issue).items():
                cells = {person: _build_cell(score) for person, score in scores.items()}
                rows.append(_build_row(issue.name, id, label, cells))
        for option in self._record.options:
            scores = {who: own.scores[option.id].score for who, own in self._cast.items() if option.id in own.scores}
            if scores:
                cells = {person: _build_cell(score) for person, score in scores.items()}
                rows.append(_build_row("", option.id, format_option(option, self._proposal.issues), cells))
        return VoteGrid(voters=tuple(self._cast), rows=tuple(rows))

    @cached_property
    def _cast(self) -> dict[str, OwnInput]:
        """Only `cast` and `scores` of these are public. Their marks include the answers to private questions."""
        return {person: OwnInput(person, self._visibility.submissions) for person in self._visibility.public_voters}

    def _collect_rows(self, issue: Issue) -> dict[tuple[str, str], dict[str, float]]:
        """Return the scores by a row's ID and label, and by person."""
        rows = defaultdict[tuple[str, str], dict[str, float]](dict)
        for person in self._cast:
            on_ballot = issue.list_ballot_rows(person, self._proposal.participants)
            for candidate in issue.candidates:
                shown, score = on_ballot.get(candidate.id), self._find_score(person, issue, candidate)
                cell = {} if score is None else {person: score}
                if shown:
                    rows[shown.id, shown.label] |= cell
                elif cell and not issue.declines(candidate):  # such as a task for somebody else
                    rows[candidate.id, issue.describe_choice(issue.choose(candidate))] |= cell
        return rows

    def _find_score(self, person: str, issue: Issue, candidate: Candidate) -> float | None:
        if person not in self._cast:
            return None
        cast = self._cast[person].cast
        for id in (candidate.id, candidate.label.lower()):  # a person's idea may stand under a twin's ID
            if (issue.name, id) in cast:
                return cast[issue.name, id]
        for refusal in () if issue.judges_candidates or candidate.text else filter(issue.declines, issue.candidates):
            if (issue.name, refusal.id) in cast:
                return MAX_SCORE - cast[issue.name, refusal.id]
        return None

    def _find_whole_score(self, person: str, option: Option) -> float | None:
        scores = self._cast[person].scores if person in self._cast else {}
        return scores[option.id].score if option.id in scores else None

    def _find_open_score(self, person: str, option: Option) -> float | None:
        ballot = self._record.counted.get(person)
        rating = ballot.find_rating(option.id) if ballot and self._visibility.is_open(person) else None
        if rating and rating.veto:
            return 0
        return rating.score if rating and not (rating.predicted or rating.unknown_constraints) else None

    def _combine_answers(self, person: str, option: Option) -> BallotAnswer | None:
        """An option is as good as its worst issue."""
        if person not in self._cast:
            return None
        whole = self._find_whole_score(person, option)
        if whole is not None:
            return find_answer(whole)
        return min(self._answer_issues(person, option), key=_RANKS.index, default="yes")

    def _answer_issues(self, person: str, option: Option) -> Iterator[BallotAnswer | None]:
        """Yield an answer for each issue that asks something of the person. A set is as good as its best item."""
        answers = defaultdict[str, list[BallotAnswer | None]](list)
        for issue, candidate in self._proposal.list_parts(option):
            if issue.concerns(person) and (issue.commits(person, candidate) or candidate.given_up):
                answer = find_answer(self._find_score(person, issue, candidate))
                answers[issue.name].append(None if answer == "no" and self._abstains(person, issue) else answer)
        for given in answers.values():
            yield max(given, key=_RANKS.index)

    def _abstains(self, person: str, issue: Issue) -> bool:
        """Whether they accept only "Abstain", so that their other marks refuse nothing but a time."""
        accepted = set()
        for candidate in issue.candidates:
            score = self._cast[person].cast.get((issue.name, candidate.id), 0)
            if score > NO_OPINION and not issue.declines(candidate):
                accepted.add(candidate.attributes.stands_for)
        return accepted == {"abstention"} and not issue.offers_times


def _build_cell(score: float) -> GridCell:
    return GridCell(score=score, answer=find_answer(score))


def _build_row(issue: str, id: str, label: str, cells: Mapping[str, GridCell]) -> GridRow:
    counts = Counter(cell.answer for cell in cells.values())
    return GridRow(
        issue=issue,
        option=id,
        label=label,
        votes=dict(cells),
        yes=counts["yes"],
        if_need_be=counts["if_need_be"],
        no=counts["no"],
    )
