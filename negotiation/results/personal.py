"""Tell one participant what they got and gave up, from their own ballot alone."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from negotiation.options.opinions import Opinions
from negotiation.people.ballot_form import CLEAR_YES
from negotiation.people.consent import Target
from negotiation.people.own_vote import OwnVote
from negotiation.people.own_vote import OwnInput
from negotiation.people.submissions import Submissions
from negotiation.results.wording import format_by_issue, join_all, join_some, name_part
from negotiation.outcomes.winner import TallyInput
from parley.ballots import Ballot
from parley.options import NO_OPINION, REFUSED_BELOW, Option
from parley.questions import Issue
from parley.results import Result


@dataclass
class _Balance:
    """Labels, by what a result means for one person."""

    wanted: list[str] = field(default_factory=list)
    accepted: list[str] = field(default_factory=list)
    opposed: list[str] = field(default_factory=list)
    given_up: list[str] = field(default_factory=list)
    kept: list[str] = field(default_factory=list)
    tasks: list[str] = field(default_factory=list)

    def add(
        self,
        scores: Mapping[str, float],
        chosen: Collection[str],
        vetoed: Collection[str] = (),
        *,
        picks_several: bool = False,
    ) -> None:
        """Add one issue.

        Args:
            scores: The person's scores (0-5), by label.
            chosen: The labels of what they get.
            vetoed: Those that could not win. Losing one of these is not being outvoted.
            picks_several: It is a set, so they want all that they like.
        """
        best = max(scores.values())
        wanted = [label for label, score in scores.items() if score > NO_OPINION and (picks_several or score == best)]
        had_no_chance = wanted and set(wanted).issubset(vetoed)
        for label in chosen:
            if label in wanted:
                self.wanted.append(label)
            elif scores[label] < REFUSED_BELOW and not had_no_chance:
                self.opposed.append(label)
            elif scores[label] != NO_OPINION:
                self.accepted.append(label)
        if picks_several or set(wanted).isdisjoint(chosen):
            self.given_up += [label for label in wanted if label not in chosen]

    def list_clauses(self) -> list[str]:
        """Return what completes the sentence "You ..."."""
        templates = {
            "take on {}": self.tasks,
            "get what you wanted ({})": self.wanted,
            "keep {}": self.kept,
            "settle for {}": self.accepted,
            "are outvoted in favour of {}": self.opposed,
            "give up {}": self.given_up,
        }
        return [template.format(join_some(labels)) for template, labels in templates.items() if labels]


class PersonalResult:
    """A verdict as it affects one person.

    Args:
        person: A participant's ID.
        inputs: What they may see of the round.
        submissions: Those that the round includes.
        verdict: Its result. Of other people, only what they rule out is used.
    """

    def __init__(self, person: str, inputs: TallyInput, submissions: Submissions, verdict: Result) -> None:
        self._person, self._inputs, self._verdict = person, inputs, verdict
        self._own = OwnInput(person, submissions)
        twin = inputs.positions.get(person, Ballot(person=person))
        position = OwnVote(person, inputs.config, submissions).apply_to_position(twin, inputs.proposal)
        self._opinions = Opinions(inputs.proposal, {person: position})
        self._vetoers: dict[Target, set[str]] = {}
        for record in verdict.certificate.vetoes:
            for part in record.parts:
                self._vetoers.setdefault((part.issue, part.candidate), set()).add(record.person)

    def describe(self, *, is_open: bool) -> str:
        """Return the line for the person. While the room `is_open`, it says what would happen."""
        verdict = self._verdict
        lead = "If it stays so, you" if is_open else "You"
        if verdict.winner is None:
            return self._describe_vetoes()
        if self._person in verdict.not_attending:
            return f"{lead} miss it, and nothing is booked for you."
        clauses = self._list_clauses(verdict.winner)
        has_vetoes = bool(self._describe_vetoes())
        indifferent = "You avoid what is not possible for you." if has_vetoes else "You have stated no preference."
        sentences = [f"{lead} {join_all(clauses)}." if clauses else indifferent]
        has_card = any(each.person == self._person and each.kind == "rating" for each in verdict.questions)
        if clauses and not self._own.has_voted:
            sentences.append("That is your twin's guess." if has_card else "Your twin answered for you.")
        reasons = {each.kind for each in verdict.pending if each.person == self._person}
        if reasons - {"unread"}:
            sentences.append("It needs your confirmation: please answer the room's question.")
        elif has_card:
            sentences.append("The room asks for your ratings.")
        if "unread" in reasons:
            sentences.append("It is provisional until you have checked the sentences that your twin could not read.")
        return " ".join(sentences)

    def _describe_vetoes(self) -> str:
        parts = {part for part, people in self._vetoers.items() if self._person in people}
        listed = format_by_issue(parts, self._inputs.proposal)
        return f"Not possible for you: {listed}." if listed else ""

    def _list_clauses(self, winner: Option) -> list[str]:
        proposal, labels, balance = self._inputs.proposal, self._inputs.labels, _Balance()
        wholes = {labels[id]: own.score for id, own in self._own.scores.items() if id in labels}
        missed = {(each.issue, each.candidate) for each in self._verdict.missed if self._person in each.people}
        if wholes:
            balance.add({labels[winner.id]: NO_OPINION} | wholes, [labels[winner.id]])
        for issue in proposal.issues:
            if issue.subject_kind == "task":
                self._weigh_task(issue, winner, balance)
            elif issue.concerns(self._person) and not wholes:
                self._weigh_issue(issue, winner.parts - missed, balance)
        clauses = balance.list_clauses()
        if proposal.tasks and not balance.tasks:
            clauses.insert(0, "have no task")
        if missed:
            clauses.append(f"are not booked for {format_by_issue(missed, proposal)}")
        return clauses

    def _weigh_task(self, task: Issue, winner: Option, balance: _Balance) -> None:
        if (task.name, self._person) in winner.parts:
            balance.tasks.append(f"“{task.name}”")
        elif self._opinions.get_score(self._person, task.name, self._person) >= CLEAR_YES:
            balance.given_up.append(f"“{task.name}”")

    def _weigh_issue(self, issue: Issue, won: Collection[Target], balance: _Balance) -> None:
        """An optional item is there for those who want it, and is imposed on nobody."""
        optional = {each.id for each in self._verdict.members if each.issue == issue.name and each.status == "optional"}
        scores, chosen, vetoed = {}, [], []
        for candidate in issue.candidates:
            label = name_part(issue, candidate)
            if len(self._inputs.proposal.issues) > 1 and not issue.judges_candidates:
                label += f" to “{issue.name}”"
            score = self._opinions.get_score(self._person, issue.name, candidate.id)
            scores[label] = score if candidate.is_choice else NO_OPINION
            if (issue.name, candidate.id) in won or (candidate.id in optional and score > NO_OPINION):
                chosen.append(label)
            elif candidate.given_up and issue.judges_candidates and score < NO_OPINION:
                balance.kept.append(candidate.given_up.label)
            if (issue.name, candidate.id) in self._vetoers:
                vetoed.append(label)
        balance.add(scores, chosen, vetoed, picks_several=issue.picks_several)
