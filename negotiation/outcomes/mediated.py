"""The rule by which the mediator's proposal wins. It stands outside the room's voting rule.

It must keep the terms of the question and be possible for everybody, most must rate it 3 or more, and its product of
(rating + 1) must beat that of the leading listed option. The product (Nash, 1950) favours what nobody rates low.
One that gives the leading day its hours need not beat that day, as long as nobody is against the hours.
The mediator reads the sentences here, so none says whose ballot or limit is in the way.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from itertools import combinations
from math import log1p
from statistics import fmean

from negotiation.options.candidates import resolve_option
from negotiation.options.opinions import Opinions, has_passed
from negotiation.options.pool import exceeds_ceiling, overlaps
from negotiation.options.tasks.planning import plan_split
from negotiation.outcomes.winner import TallyInput
from negotiation.rules.methods import APPROVAL_THRESHOLD
from parley.issues import Issue
from parley.issues.base import ListIssue
from parley.issues.choice import SubsetIssue
from parley.issues.time import TimeIssue
from parley.options import MEDIATED, NO_OPINION, Candidate, Choice, Option
from parley.rooms.ballots import Rating
from parley.rooms.context_checks import keeps_context
from parley.rooms.question import RoomQuestion
from parley.schedule import Interval

_PLAUSIBLE_SCORES = (1.0, 4.0)
"""The lowest and the highest rating that is tried in place of a guess."""


def is_known(rating: Rating) -> bool:
    """Return whether a rating is more than a guess: a clear opinion, or based on what the person stated."""
    return rating.is_clear or (rating.basis == "stated" and not rating.predicted)


def admit_mediated(opinions: Opinions) -> tuple[Option | None, str]:
    """Check the mediator's proposal against the question's issues, rules, times and budgets.

    Return it with dates for its tasks and "", or else None and a sentence on what it breaks.
    """
    proposal = opinions.proposal
    if proposal.mediated is None:
        return None, "It must answer every issue, with options that are still on offer."

    option = resolve_option(proposal.mediated, proposal)
    if option is None or not keeps_context(proposal, option.choices):
        return None, "It breaks a rule or a budget of the project."
    if has_passed(option, opinions):
        return None, "Its time has passed."
    if breach := _find_breach(option, proposal):
        return None, breach

    tasks = plan_split(opinions, option.choices) if proposal.tasks else ()
    if tasks is None:
        return None, "Its split of the tasks does not fit the rules, the hours or the dates."
    dated = {task.issue: task for task in tasks}
    return option.replace(choices=[dated.get(choice.issue, choice) for choice in option.choices]), ""


def sets_hours(proposed: Option, listed: Option) -> bool:
    """Return whether a proposal chooses what a listed option does, and gives it a time."""
    return proposed.with_listed_ids().parts == listed.parts and proposed.parts != listed.parts


def _find_breach(option: Option, proposal: RoomQuestion) -> str:
    """Return a sentence on the first term of the question that an option breaks, or "" if it keeps them all."""
    if not option.is_choice:
        return "An abstention or “none of these” is no decision."

    chosen = {choice.issue: choice for choice in option.choices}
    has_ceiling = any(candidate.ceiling is not None for _, candidate in proposal.list_parts(option))
    for issue in proposal.issues:
        if breach := _check_choice(chosen[issue.name], issue, has_ceiling=has_ceiling):
            return breach

    for first, second in combinations(proposal.shared_issues, 2):
        if exceeds_ceiling(chosen[first.name], chosen[second.name]):
            return "It costs more than the budget that it chooses."
        are_times = first.without_mediated().offers_times and second.without_mediated().offers_times
        if are_times and overlaps(chosen[first.name], chosen[second.name]):
            return f"Its times for “{first.name}” and “{second.name}” overlap."
    return ""


def _check_choice(choice: Choice, issue: Issue, *, has_ceiling: bool) -> str:
    """Return a sentence on how a choice breaks its issue's seats, time or budget, or "" if it does not.

    `has_ceiling` says that the option also chooses a budget, so that a new candidate among priced ones needs a price.
    """
    seats = issue.seats if isinstance(issue, SubsetIssue) else 1
    if seats and not min(seats, len(issue.candidates)) <= len(choice.candidates) <= seats:
        return f"It must choose exactly {seats} for “{issue.name}”."
    if not isinstance(issue, ListIssue):
        return ""

    needs_price = issue.budget is not None or (has_ceiling and issue.without_mediated().is_priced)
    for new in (candidate for candidate in choice.candidates if candidate.is_mediated):
        if not _keeps_window(new, issue):
            return f"“{new.label}” must be within the time that the question sets."
        if needs_price and new.price is None and new.ceiling is None and issue.subject_kind != "time":
            return (
                f"“{new.label}” needs a price, in the unit of the other prices or of the budget. "
                "If none is known, decide the most that may be spent on it, or choose something else."
            )

    total = round(sum(candidate.price or 0 for candidate in choice.candidates), 9)
    if issue.budget is not None and total > issue.budget:
        return f"It exceeds the budget for “{issue.name}”."
    return ""


def _keeps_window(new: Candidate, issue: ListIssue) -> bool:
    """Return whether a new candidate starts within the time that its issue sets, if it sets one."""
    first = None
    last = None
    if isinstance(issue, TimeIssue):
        first = issue.not_before
        last = issue.not_after
    elif isinstance(issue.occasion, Interval):
        first = issue.occasion.start
        last = issue.occasion.end

    if new.start is None or new.end is None:
        return first is None and last is None
    return (first is None or first <= new.start) and (last is None or new.start < last)


@dataclass(frozen=True)
class Challenge:
    """The mediator's proposal, `option`, against the `leader` among the listed options. `inputs` has both."""

    inputs: TallyInput
    option: Option
    leader: Option | None

    @property
    def is_possible(self) -> bool:
        """Whether the proposal is neither vetoed nor past."""
        return self.option.id in self.inputs.viable

    @property
    def awaits_consent(self) -> bool:
        """Whether nothing else can win, and the proposal would if those whose twins are unsure of a veto said yes."""
        vetoes = {person: rating for person, rating in self.inputs.collect_ratings(self.option).items() if rating.veto}
        if self.leader or not vetoes or not all(rating.is_disputed for rating in vetoes.values()):
            return False
        return not self._compare_scores(dict.fromkeys(vetoes, APPROVAL_THRESHOLD))

    def find_failure(self, supposed: Mapping[str, float] | None = None) -> str:
        """Return why the proposal does not win, or "" if it does: a veto, no majority, or a better liked leader.

        `supposed` has scores, by person, to use in place of their ratings of the proposal.
        """
        if not self.is_possible:
            return "It is not possible for everybody."
        return self._compare_scores(supposed or {})

    def _compare_scores(self, supposed: Mapping[str, float]) -> str:
        """Return why the ratings, with the `supposed` ones in their place, do not let the proposal win, or ""."""
        scores = self._collect_scores(self.option) | dict(supposed)
        opinions = self.inputs.opinions
        voters = {*opinions.voters, *opinions.get_agreeing(MEDIATED, self.option.id), *supposed}
        if 2 * sum(score >= APPROVAL_THRESHOLD for score in scores.values()) <= len(voters):
            return "Too few members support it."

        if self.leader is None or len(self.leader.choices) < len(self.option.choices):  # it leaves an issue open
            return ""

        rival = self._score_rival(self.leader)
        is_opposed = any(score < min(NO_OPINION, rival[person]) for person, score in scores.items())
        if sets_hours(self.option, self.leader) and not is_opposed:
            return ""
        if _compute_log_product(scores) <= _compute_log_product(rival):
            return "The members do not prefer it to the leading option."
        return ""

    def list_decisive_guesses(self) -> list[str]:
        """Return all whose rating of the proposal is a guess, if together they could tip the result. Else nobody."""
        ratings = self.inputs.collect_ratings(self.option)
        unsure = [person for person, rating in ratings.items() if not is_known(rating)]
        failures = {bool(self.find_failure(dict.fromkeys(unsure, score))) for score in _PLAUSIBLE_SCORES}
        return unsure if len(failures) > 1 else []

    def _score_rival(self, leader: Option) -> dict[str, float]:
        """Return the scores of the leading listed option, by person.

        A few liked items add up to nearly 5, which no text could beat. So a twin's set counts by its mean item.
        """
        scores = self._collect_scores(leader)
        if any(len(choice.candidates) > 1 for choice in leader.choices):
            for person, rating in self.inputs.collect_ratings(leader).items():
                if not rating.is_own and self.inputs.ballots[person].scored_by != "person":
                    scores[person] = fmean(self.inputs.opinions.get_score(person, *part) for part in leader.parts)
        return scores

    def _collect_scores(self, option: Option) -> dict[str, float]:
        """Return an option's scores by person, with a neutral one where nothing is known."""
        ratings = self.inputs.collect_ratings(option)
        return {person: NO_OPINION if rating.basis == "unknown" else rating.score for person, rating in ratings.items()}


def _compute_log_product(scores: Mapping[str, float]) -> float:
    """Return the logarithm of the product of (score + 1), rounded so that the order cannot break a tie."""
    return round(sum(map(log1p, scores.values())), 9)
