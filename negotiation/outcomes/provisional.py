"""When a verdict is provisional, and the one question that each person has to answer to make it firm.

A room knows a constraint only by its evidence ID, so nothing here can name a need.
"""

from collections.abc import Collection, Iterator, Sequence

from negotiation.outcomes.classification import Ending
from negotiation.people.listings import index_listings
from negotiation.people.mandate import build_own_votes
from negotiation.people.own_input import OwnInput
from negotiation.people.submissions import NO, SKIP, YES, Submissions, format_refusal
from negotiation.tally.explanation import PENDING_SENTENCES
from negotiation.tally.inputs import TallyInput
from parley.ballots import Rating
from parley.context import ContextCheck
from parley.identity import derive_id
from parley.night import NIGHT_EVIDENCE
from parley.options import Candidate, Option
from parley.outcomes import Member, PendingCheck, PendingReason, Question, QuestionPart
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue

_QUESTION_HINTS: dict[PendingReason, str] = {
    "constraint": "It may conflict with one of your constraints.",
    "import": "Your twin had not read all your files and messages yet.",
    "unrated": "Your twin got no answer from the LLM.",
    "unchecked": "Your twin could not check all of the plan, so please read it.",
    "absent": "Your twin did not answer.",
}


class Confirmations:
    """The parts of a round's result that people have yet to confirm.

    Args:
        members: The result for each item of a set. An optional one is there too, so it has to be safe.
        not_attending: The people who stay away, and so have nothing to confirm.
    """

    def __init__(
        self,
        inputs: TallyInput,
        ending: Ending,
        submissions: Submissions,
        members: Sequence[Member],
        not_attending: Collection[str],
    ) -> None:
        self._offered = {(each.issue, each.id) for each in members if each.status == "optional"}
        self._inputs, self._ending, self._submissions = inputs, ending, submissions
        self._opinions = inputs.opinions
        self._ballots = {ballot.person: ballot for ballot in inputs.ballots}
        self._mandates = build_own_votes(inputs.proposal.participants, inputs.config, submissions)
        self._listings = index_listings(inputs.proposal.issues)
        self._absent = {each.person for each in inputs.absences if each.phase == "positions"}
        self._parts: dict[str, list[QuestionPart]] = {}
        for person in inputs.proposal.participants:
            if ending.winner and person not in not_attending:
                self._parts[person] = self._find_unconfirmed(person, ending.winner)

    def list_pending(self, context: Sequence[ContextCheck]) -> Iterator[PendingCheck]:
        """Yield what makes the result provisional, given what the project's `context` says about it."""
        for reason in PENDING_SENTENCES:
            for person in self._mandates:
                if reason in _list_reasons(self._parts.get(person, ())) or reason in self._list_missing_views(person):
                    yield PendingCheck(kind=reason, person=person)
        for person in self._parts:
            position = self._inputs.positions.get(person)
            if position and position.has_unread:
                yield PendingCheck(kind="unread", person=person)
        if self._inputs.config.unused and self._ending.winner:
            yield PendingCheck(kind="unused")
        if any(each.status == "unknown" for each in context) and not self._submissions.has_confirmed_context:
            yield PendingCheck(kind="context")

    def list_questions(self) -> list[Question]:
        """Return at most one question per person: about the result, an added time, or a disputed veto of theirs."""
        questions = {person: self._build_question(person, parts) for person, parts in self._parts.items() if parts}
        for question in (*self._ask_about_added_times(), *self._ask_about_disputed_vetoes()):
            questions.setdefault(question.person, question)
        return list(questions.values())

    def list_blind_questions(self) -> tuple[Question, ...]:
        """Ask each person about an added time, or else about their best liked candidate in doubt, whatever leads."""
        questions = {question.person: question for question in self._ask_about_added_times()}
        for person in self._mandates:
            doubts = []
            for target, listing in self._listings.items():
                rating = self._opinions.find_rating(person, *target)
                if rating and _is_in_doubt(rating):
                    doubts.append((rating, self._build_part(*listing, rating.unknown_constraints)))
            if doubts and person not in questions:
                rating, part = max(doubts, key=lambda each: (each[0].is_disputed, each[0].score))
                questions[person] = self._build_question(person, [part], rating.veto.evidence_id if rating.veto else "")
        return tuple(questions.values())

    def _find_unconfirmed(self, person: str, option: Option) -> list[QuestionPart]:
        own = [(*part, self._find_unknown(person, *part)) for part in self._list_commitments(person, option)]
        rating = self._ballots[person].find_rating(option.id) if person in self._ballots else None
        option_unknowns = set(rating.unknown_constraints if rating else ()).difference(*(ids for _, _, ids in own))
        option_unknowns.update(self._list_gaps(person))
        mandate = self._mandates[person]
        joint = {  # asked about all parts at once, even those that the person has accepted alone
            id
            for id in (rating.joint_constraints if rating else ())
            if not all(mandate.has_cleared(option.id, issue.name, each.id, id) for issue, each, _ in own)
        }
        parts: list[QuestionPart] = []
        for issue, candidate, ids in own:
            unsettled = (
                id for id in ids | option_unknowns if not mandate.has_cleared(option.id, issue.name, candidate.id, id)
            )
            if left := sorted(joint.union(unsettled)):
                parts.append(self._build_part(issue, candidate, left))
        return parts

    def _list_commitments(self, person: str, option: Option) -> Iterator[tuple[Issue, Candidate]]:
        """Yield the parts of an option that ask something of the person."""
        proposal = self._inputs.proposal
        issues = {issue.name: issue for issue in proposal.issues if issue.concerns(person)}
        for choice in option.choices:
            for candidate in choice.candidates if choice.issue in issues else ():
                if issues[choice.issue].commits(person, candidate):
                    yield issues[choice.issue], candidate
        for name, id in sorted(self._offered - option.parts):
            candidate = proposal.find_candidate(name, id)
            if name in issues and candidate and self._find_unknown(person, issues[name], candidate):
                yield issues[name], candidate

    def _find_unknown(self, person: str, issue: Issue, candidate: Candidate) -> set[str]:
        rating = self._opinions.find_rating(person, issue.name, candidate.id)
        ids = set(rating.unknown_constraints if rating else ())
        if rating and rating.veto and rating.veto.skippable:  # it goes ahead without them
            return set()
        if rating and rating.veto:  # the ballot disagrees with the position
            ids.add(rating.veto.evidence_id)
        if isinstance(issue, AssignmentIssue) and issue.hours is None and person in self._inputs.proposal.hours:
            ids.add("constraint")  # the planner's limit on hours has no evidence ID
        return ids

    def _list_gaps(self, person: str) -> Iterator[PendingReason]:
        """Yield the reasons why the room may not know all of the person's constraints."""
        proposal = self._inputs.proposal
        if person in proposal.optional and all(issue.subject_kind == "time" for issue in proposal.issues):
            return
        if person in self._absent or person not in self._ballots:
            yield "absent"
        elif person in self._inputs.positions:
            yield from self._inputs.positions[person].gaps

    def _list_missing_views(self, person: str) -> Sequence[PendingReason]:
        """A twin's gaps bear on any result, even one that asks nothing of its person, until they answer themselves."""
        position = self._inputs.positions.get(person)
        return position.gaps if position and not self._mandates[person].has_input else ()

    def _ask_about_added_times(self) -> Iterator[Question]:
        for person, mandate in self._mandates.items():
            parts = []
            for target in sorted(mandate.unseen_times & self._listings.keys()):
                rating = self._opinions.find_rating(person, *target)
                parts.append(self._build_part(*self._listings[target], rating.unknown_constraints if rating else ()))
            if parts:
                yield self._build_question(person, parts)

    def _build_question(self, person: str, parts: Sequence[QuestionPart], disputed_evidence: str = "") -> Question:
        """A question about another version of its parts has another ID, so an earlier answer does not settle it."""
        *others, last = (f"“{part.label}”" for part in parts)
        asked = f"Are {', '.join(others)} and {last} all" if others else f"Is {last}"
        key = person, self._submissions.version, disputed_evidence, *(part.model_dump_json() for part in parts)
        answers = [YES, *map(format_refusal, parts if others else ()), NO]
        skippable = {issue.name for issue in self._inputs.proposal.issues if issue.may_be_skipped}
        if all(part.issue in skippable for part in parts):
            answers.insert(1, SKIP)
        hints = [self._explain_question(person, parts, disputed_evidence), *self._name_items(person, parts)]
        return Question(
            id=derive_id("question", *key).hex[:16],
            person=person,
            kind="unknown",
            text=f"{asked} possible for you? {' '.join(hints)}",
            answers=tuple(answers),
            issue=parts[0].issue,
            candidate=parts[0].candidate,
            disputed_evidence=disputed_evidence,
            parts=tuple(parts),
        )

    def _explain_question(self, person: str, parts: Sequence[QuestionPart], disputed_evidence: str) -> str:
        targets, own = [(part.issue, part.candidate) for part in parts], OwnInput(person, self._submissions)
        if not own.unseen_times.isdisjoint(targets):
            return "The options were changed after you answered."
        if all(part.evidence == (NIGHT_EVIDENCE,) for part in parts):
            return "It is at night in your time zone."
        if not disputed_evidence:
            return _QUESTION_HINTS[_list_reasons(parts)[0]]
        if any(map(own.favours, targets)):
            return "You voted for it, but your twin has found a conflict. It is ruled out unless you say yes."
        return "Your twin ruled it out, but is not sure."

    def _name_items(self, person: str, parts: Sequence[QuestionPart]) -> list[str]:
        """Say which items of a plan are in doubt."""
        plan, position = self._inputs.proposal.plan, self._inputs.positions.get(person)
        if plan is None or position is None:
            return []
        doubted = {each.candidate for each in position.objections if each.evidence_id in parts[0].evidence}
        labels = [f"“{each.label}”" for each in plan.items if each.id in doubted]
        return [f"Check {', '.join(labels)}."] if labels else []

    def _ask_about_disputed_vetoes(self) -> Iterator[Question]:
        """Ask about the candidates that only disputed vetoes rule out, the best liked first."""
        opinions = self._opinions
        ineligible = {(each.issue, each.id) for each in self._inputs.eligibility.ineligible}
        for issue in self._inputs.proposal.issues:
            totals = {
                each.id: sum(opinions.get_score(person, issue.name, each.id) for person in opinions.people)
                for each in issue.candidates
            }
            for candidate in sorted(issue.candidates, key=lambda each: -totals[each.id]):
                if (issue.name, candidate.id) in ineligible:
                    continue
                vetoers = opinions.list_vetoers(issue, candidate.id)
                ratings = {person: opinions.find_rating(person, issue.name, candidate.id) for person in vetoers}
                if not all(each and each.is_disputed and not each.refuses for each in ratings.values()):
                    continue
                for person, rating in ratings.items():
                    if rating and rating.veto and person in self._mandates:
                        part = self._build_part(issue, candidate, rating.unknown_constraints)
                        yield self._build_question(person, [part], disputed_evidence=rating.veto.evidence_id)

    def _build_part(self, issue: Issue, candidate: Candidate, ids: Sequence[str]) -> QuestionPart:
        label = issue.find_subject(candidate).label
        return QuestionPart(issue=issue.name, candidate=candidate.id, label=label, evidence=tuple(sorted(ids)))


def _is_in_doubt(rating: Rating) -> bool:
    return rating.is_disputed if rating.veto else bool(rating.unknown_constraints)


def _list_reasons(parts: Sequence[QuestionPart]) -> list[PendingReason]:
    found = {id if id in PENDING_SENTENCES else "constraint" for part in parts for id in part.evidence}
    return [reason for reason in PENDING_SENTENCES if reason in found]
