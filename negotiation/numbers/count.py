"""Combine what people and their twins have given for a round's numbers and dates."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from zoneinfo import ZoneInfo

from negotiation.numbers.median import take_median
from negotiation.people.mandate import Mandate
from negotiation.people.own_input import OwnInput
from negotiation.state import RoomHistory, RoundRecord
from parley.ballots import IssueStance, SealedPosition, SealedStance
from parley.figures import DATE, Figure, Median
from parley.options import EVEN_ODDS, NO_OPINION
from parley.questions.number import NumberIssue


class NumberCount:
    """The figures of one round. All that it returns is sealed, but only a `Median` is for every reader."""

    def __init__(self, history: RoomHistory, record: RoundRecord) -> None:
        self._history, self._record = history, record
        self._config, self._submissions = history.get_config(record), history.get_submissions(record)
        self._proposal = self._config.proposal
        self._sizes = {x.name: x.count_people(self._proposal.participants) for x in self._proposal.numbers}

    def take_median(self, issue: NumberIssue, now: datetime) -> Median:
        """Count an issue. A date is never before `now`."""
        figures, bounds, rules = list[Figure](), issue.bounds, self._proposal.project_context.rules
        for person in self._config.veto_holders:
            figures += self.list_figures(person, issue)
        for rule in rules:
            bounds += issue.read_rule(rule, self._sizes[issue.name])
        if issue.unit == DATE:
            today = now.astimezone(ZoneInfo(self._proposal.timezone)).date()
            bounds.append(Figure(issue=issue.name, role="at_least", amount=today.toordinal()))
            bounds.append(Figure(issue=issue.name, role="at_most", amount=date.max.toordinal()))
        return take_median(issue.name, figures, bounds, [issue.find_excluded(rule) for rule in rules])

    def list_figures(self, person: str, issue: NumberIssue) -> list[Figure]:
        """Return a person's value, if one counts, and their limits, in the issue's unit."""
        if not issue.concerns(person):
            return []
        given = self._select(OwnInput(person, self._submissions).figures, issue)
        own = [issue.convert(each, self._sizes[issue.name]) for each in given]
        twins = [issue.convert(each, self._sizes[issue.name]) for each in self._select(self._recall(person), issue)]
        values = [each for each in (*own, *twins) if each.role == "value" and each.amount is not None]
        if Mandate(person, self._config, self._submissions).ignores_scores:
            values = []

        limits, known = [_widen(each, given) for each in own], self._list_known_limits(person, given)
        replaced = {each.role for each in own if each.is_certain and each.amount is not None}
        for limit in twins:
            if limit.evidence_id not in known:
                limits.append(limit)
            elif limit.role not in replaced:
                limits.append(_widen(limit, given))
        return [*values[:1], *(each for each in limits if each.role != "value")]

    def complete(self, position: SealedPosition) -> SealedPosition:
        """Add to a twin's position whether its person has values, and which limits the results may break."""
        person, valued = position.person, []
        stances = [each for each in position.stances if each.issue not in self._sizes]
        for issue in self._proposal.numbers:
            figures, result = self.list_figures(person, issue), self._record.medians[issue.name].amount
            if result is None or not issue.concerns(person):
                continue
            if any(each.role == "value" for each in figures):
                valued.append(issue.name)
            doubts = {each.evidence_id for each in figures if not each.allows(result)}
            given = self._select(OwnInput(person, self._submissions).figures, issue)
            if any(x.is_public and (x.role, x.amount, x.unit) == ("value", result, issue.unit) for x in given):
                doubts -= self._list_known_limits(person, given)  # it is what they asked for
            if person not in self._record.candidates:
                doubts.add("absent")
            elif self._record.candidates[person].importing:
                doubts.add("import")
            stance = SealedStance(option=issue.build_candidate(result).id, score=NO_OPINION, confidence=EVEN_ODDS)
            stance = stance.replace(evidence=sorted({each.evidence_id for each in figures} - self._submissions.keys()))
            stances.append(IssueStance(issue=issue.name, stances=(stance.add_unknown_constraints(doubts),)))
        return position.replace(stances=stances, valued=valued)

    def _select(self, figures: Iterable[Figure], issue: NumberIssue) -> list[Figure]:
        """The organiser cannot shed a limit by renaming its issue: it then may apply to any."""
        selected = []
        for figure in figures:
            if self._config.is_secret:
                figure = figure.replace(is_public=False)
            if figure.issue == issue.name:
                selected.append(figure)
            elif figure.issue not in self._sizes and figure.role != "value":
                selected.append(figure.replace(is_certain=False))
        return selected

    def _recall(self, person: str) -> list[Figure]:
        """If a twin or its LLM has failed, what it last said still counts, as a secret."""
        figures = list[Figure]()
        for record in reversed(self._history.rounds[: self._record.number]):
            answer = record.candidates.get(person)
            if answer is None:
                continue
            if record.number == self._record.number:
                figures += answer.figures
            else:
                figures += [each.replace(is_public=False) for each in answer.figures]
            if not answer.fallback:
                break
        return figures

    def _list_known_limits(self, person: str, given: Sequence[Figure]) -> set[str]:
        """Return the evidence that the person's ballot showed when they voted. A vote lifts no later limit."""
        known = set[str]()
        for record in self._history.rounds if given else ():
            if given[-1].evidence_id in self._history.get_submissions(record):
                break
            if person in record.candidates:
                known = {each.evidence_id for each in record.candidates[person].figures}
        return known


def _widen(limit: Figure, given: Sequence[Figure]) -> Figure:
    """A person accepts the value that they gave by hand, even beyond their twin's limit or their own rounded one."""
    for figure in given:
        if figure.role == "value" and limit.amount is not None:
            accepted = figure.replace(role=limit.role).convert(limit.unit).amount
            if accepted is not None and not limit.allows(accepted):
                return limit.replace(amount=accepted, is_public=False)
    return limit
